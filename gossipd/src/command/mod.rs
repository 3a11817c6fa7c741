//! The commands, a file each: arguments, what they ask the agent, and how they print its answer.

pub(crate) mod doctor;
pub(crate) mod keys;
pub(crate) mod lease;
pub(crate) mod members;
pub(crate) mod own;
pub(crate) mod settings;
pub(crate) mod voters;
pub(crate) mod wait;
pub(crate) mod watch;
pub(crate) mod why;

use std::path::PathBuf;
use std::process::ExitCode;

use crate::args::{Args, Command};
use crate::client::{Answer, Client};
use crate::failure::Failure;
use crate::settings::Settings;
use crate::{print, run, socket};

/// What a command needs to ask the agent, and to print.
#[derive(Debug)]
pub(crate) struct Shell {
    /// The socket of the agent.
    pub(crate) socket: PathBuf,
    /// Whether to print JSON.
    pub(crate) json: bool,
}

impl Shell {
    pub(crate) async fn agent(&self) -> Result<Client, Failure> {
        Client::connect(&self.socket).await
    }

    /// Prints an answer as it is, or in words.
    pub(crate) fn print<T: serde::de::DeserializeOwned>(
        &self,
        answer: &Answer,
        in_words: impl FnOnce(T) -> String,
    ) -> Result<(), Failure> {
        if self.json { print::line(&answer.0) } else { print::line(in_words(answer.parse()?)) }
    }

    /// Prints an answer that says nothing to people but that it is done.
    pub(crate) fn done(&self, answer: &Answer) -> Result<(), Failure> {
        if self.json { print::line(&answer.0) } else { Ok(()) }
    }
}

/// Does what the command line says, and returns the exit status.
pub(crate) fn dispatch(args: Args, settings: Settings) -> Result<ExitCode, Failure> {
    // One thread is enough, and idle ones have a cost. The member has its own.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(Failure::system("cannot start the tokio runtime"))?;
    runtime.block_on(async {
        let given = args.common.socket;
        if let Command::Run(run) = args.command {
            return run::run(&run, given, settings).await.map(|()| ExitCode::SUCCESS);
        }
        let shell = Shell { socket: socket::to_ask(given), json: args.common.json };
        match args.command {
            Command::Run(_) => {}
            Command::Settings(of) => of.run(&shell, settings).await?,
            Command::Members(members) => members.run(&shell).await?,
            Command::Why(why) => why.run(&shell).await?,
            Command::Doctor => return doctor::run(&shell).await,
            Command::Watch(watch) => watch.run(&shell).await?,
            Command::Wait(wait) => wait.run(&shell).await?,
            Command::Lease(lease) => return lease.run(&shell).await,
            Command::Voters(voters) => voters.run(&shell).await?,
            Command::Keys(keys) => keys.run(&shell).await?,
            Command::Meta(meta) => meta.run(&shell).await?,
            Command::Pause(pause) => pause.run(&shell).await?,
            Command::Resume => own::resume(&shell).await?,
            Command::Leave => own::leave(&shell).await?,
            Command::Level { raise } => voters::level(raise, &shell).await?,
        }
        Ok(ExitCode::SUCCESS)
    })
}
