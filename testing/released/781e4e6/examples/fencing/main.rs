//! Why a lease alone is not enough: the story of the paused client (Kleppmann, *How to do distributed locking*, 2016), with real
//! processes and a real pause.
//!
//! ```text
//! cargo run --release --example fencing
//! ```
//!
//! The story is told twice. Without a gate in front of the storage, an update is lost; with a gate, it is not. The exit status is
//! 0 only if both versions end like that.

#[cfg(unix)]
mod client;
#[cfg(unix)]
#[path = "../stage/mod.rs"]
mod stage;
#[cfg(unix)]
mod storage;
#[cfg(unix)]
mod story;

#[cfg(unix)]
mod program {
    use std::process::ExitCode;

    use anyhow::Context;
    use clap::{Parser, Subcommand};

    use crate::stage::{self, Member};
    use crate::{client, storage, story};

    /// Shows with real processes why a storage must check fencing tokens: without them, a paused client overwrites newer data
    ///
    /// Starts a storage and two clients, and tells the story twice: without a gate in front of the storage, and with one. Takes
    /// no options.
    ///
    /// Exit status: 0 if both versions end as expected, 1 if not, 130 if interrupted.
    #[derive(Debug, Parser)]
    #[command(name = "fencing", version)]
    struct Args {
        #[command(subcommand)]
        role: Option<Role>,
    }

    /// The roles in which the program starts itself.
    #[derive(Debug, Subcommand)]
    enum Role {
        /// Be the storage
        #[command(hide = true)]
        Storage {
            #[command(flatten)]
            member: Member,
            /// Accept every write, without checking tokens
            #[arg(long)]
            without_gate: bool,
        },
        /// Be one of the clients
        #[command(hide = true)]
        Client {
            #[command(flatten)]
            member: Member,
            /// Amount to add to the balance
            #[arg(long)]
            deposit: i64,
        },
    }

    pub(crate) fn run() -> ExitCode {
        let args = Args::parse();
        // The runtime uses the main thread only: on Linux, the other processes die with the thread that started them.
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let outcome = runtime.context("cannot start the tokio runtime").and_then(|runtime| {
            let outcome = runtime.block_on(play(args));
            // The thread that reads standard input cannot be interrupted. Do not wait for it.
            runtime.shutdown_background();
            outcome
        });
        match outcome {
            Ok(Some(true)) => ExitCode::SUCCESS,
            Ok(Some(false)) => ExitCode::FAILURE,
            Ok(None) => ExitCode::from(130),
            Err(error) => {
                eprintln!("error: {error:#}");
                ExitCode::FAILURE
            }
        }
    }

    async fn play(args: Args) -> anyhow::Result<Option<bool>> {
        match args.role {
            None => stage::act_until_interrupted(story::tell()).await,
            Some(role) => {
                stage::die_with_parent()?;
                match role {
                    Role::Storage { member, without_gate } => storage::run(&member, !without_gate).await?,
                    Role::Client { member, deposit } => client::run(&member, deposit).await?,
                }
                Ok(Some(true))
            }
        }
    }
}

#[cfg(unix)]
fn main() -> std::process::ExitCode {
    program::run()
}

#[cfg(not(unix))]
fn main() {
    eprintln!("error: this example pauses processes, which only works on Unix");
    std::process::exit(1);
}
