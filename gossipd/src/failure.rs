//! How a command fails: what it says, and with which exit status.

use std::error::Error;
use std::io;
use std::path::PathBuf;
use std::process::ExitCode;

use crate::answer::Problem;

/// Why a command did not do what it was asked to do.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Failure {
    /// It was tried, and did not work; or the answer is no.
    #[error("{0}")]
    Failed(String),
    /// The same, and the system has said why.
    #[error("{doing}")]
    System { doing: String, source: Box<dyn Error + Send + Sync> },
    /// The agent has refused it.
    #[error("{}", .0.message)]
    Refused(Problem),
    /// The arguments, or variables, make no sense.
    #[error("{0}")]
    Arguments(String),
    /// Nobody answers at the agent's socket.
    #[error(
        "no agent answers at {}: start one with `gossipd run`, or name the socket of yours with --socket",
        socket.display()
    )]
    NoAgent { socket: PathBuf, source: io::Error },
    /// The given time has run out.
    #[error("{0}")]
    Late(String),
    /// Whoever read the output has closed it, and wants no more.
    #[error("nobody reads the output")]
    Unread,
}

impl Failure {
    /// A failure for which the system, or a library, has the reason.
    pub(crate) fn system<E: Into<Box<dyn Error + Send + Sync>>>(
        doing: impl Into<String>,
    ) -> impl FnOnce(E) -> Self {
        move |source| Self::System { doing: doing.into(), source: source.into() }
    }

    /// Says on standard error what is wrong, and what to do.
    pub(crate) fn tell(&self) {
        if let Self::Unread = self {
            return;
        }
        let mut message = self.to_string();
        let mut source = self.source();
        while let Some(error) = source {
            message = format!("{message}: {error}");
            source = error.source();
        }
        eprintln!("error: {}", crate::print::plain(&message));
    }

    /// The exit status, as the manual lists them.
    pub(crate) fn status(&self) -> ExitCode {
        ExitCode::from(match self {
            Self::Unread => 0,
            Self::Refused(problem) if problem.error == Problem::LATE => 75,
            Self::Failed(_) | Self::Refused(_) | Self::System { .. } => 1,
            Self::Arguments(_) => 2,
            Self::NoAgent { .. } => 69,
            Self::Late(_) => 75,
        })
    }
}
