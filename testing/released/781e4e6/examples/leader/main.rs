//! Leader election with a lease: the process that holds the lease is the leader.
//!
//! ```text
//! cargo run --release --example leader            a demonstration with three processes that checks itself
//! cargo run --release --example leader -- run …   one candidate, to be started by hand
//! ```

#[cfg(unix)]
mod candidate;
#[cfg(unix)]
#[path = "../stage/mod.rs"]
mod stage;
#[cfg(unix)]
mod tour;

#[cfg(unix)]
mod program {
    use std::process::ExitCode;

    use anyhow::Context;
    use clap::{Parser, Subcommand};

    use crate::stage::{self, Member};
    use crate::{candidate, tour};

    /// Elects a leader among several processes by means of a lease
    ///
    /// Without a command, starts three candidates, kills one leader, pauses the next, and checks that there is never more than
    /// one leader at work.
    ///
    /// Exit status: 0 if all checks passed, 1 if not, 130 if interrupted.
    #[derive(Debug, Parser)]
    #[command(name = "leader", version)]
    struct Args {
        #[command(subcommand)]
        role: Option<Role>,
    }

    #[derive(Debug, Subcommand)]
    enum Role {
        /// Run one candidate until interrupted: it waits for its turn, then leads as long as it holds the lease
        Run {
            #[command(flatten)]
            member: Member,
            /// Exit when the parent process exits, even if that crashes (Linux only). For scripts that start candidates
            #[arg(long)]
            exit_with_parent: bool,
        },
    }

    pub(crate) fn run() -> ExitCode {
        let args = Args::parse();
        // The runtime uses the main thread only: on Linux, the other processes die with the thread that started them.
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let outcome = runtime
            .context("cannot start the tokio runtime")
            .and_then(|runtime| runtime.block_on(play(args)));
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
            None => stage::act_until_interrupted(tour::play()).await,
            Some(Role::Run { member, exit_with_parent }) => {
                if exit_with_parent {
                    stage::die_with_parent()?;
                }
                stage::act_until_interrupted(async { candidate::run(&member).await.map(|()| true) }).await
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
