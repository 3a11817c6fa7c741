//! How a command fails: what it says, and with which exit status.

use std::error::Error;
use std::io;
use std::path::PathBuf;
use std::process::ExitCode;

use gossip::NodeId;
use gossip::lease::LeaseName;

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
    /// No process listens on the agent's socket.
    #[error(
        "no agent answers at {}: start one with `gossipd run`, or name the socket of yours with \
            --socket",
        socket.display()
    )]
    NoAgent { socket: PathBuf, source: io::Error },
    /// The permissions of the socket exclude this user.
    #[error(
        "the agent at {} is for root, its own user and its group: use sudo, or become one of them",
        socket.display()
    )]
    NoAccess { socket: PathBuf, source: io::Error },
    /// The agent closed the connection before its answer was complete.
    #[error("the agent at {} closed the connection before it answered", socket.display())]
    Disconnected { socket: PathBuf, source: Box<dyn Error + Send + Sync> },
    /// The agent accepted the connection, and did not answer in time.
    #[error(
        "the agent at {} did not answer in time: it may be stopped or overloaded", socket.display()
    )]
    NoAnswer { socket: PathBuf },
    /// The agent has ended a stream, because it stops.
    #[error("the agent has stopped: start this command again when the next one runs")]
    AgentStopped,
    /// The agent has joined its cluster, and knows no such node.
    #[error("the cluster knows no node called {0:?}: check the name with `gossipd members`")]
    UnknownNode(String),
    /// A lease is neither free nor in use.
    #[error(
        "the process on {node} that held lease \"{lease}\" has ended, and the voters have not \
         freed the lease yet: ask again, and run `gossipd doctor` if this lasts"
    )]
    HolderEnded { lease: LeaseName, node: NodeId },
    /// The given time has run out.
    #[error("{0}")]
    Late(String),
    /// The reader of standard output has closed it.
    #[error("standard output is closed")]
    Unread,
}

impl Failure {
    /// A failure for which the system, or a library, has the reason.
    pub(crate) fn system<E: Into<Box<dyn Error + Send + Sync>>>(
        doing: impl Into<String>,
    ) -> impl FnOnce(E) -> Self {
        move |source| Self::System { doing: doing.into(), source: source.into() }
    }

    /// Whether the agent could not be asked now, and a later attempt may succeed.
    pub(crate) fn is_temporary(&self) -> bool {
        match self {
            Self::NoAgent { .. } | Self::Disconnected { .. } | Self::NoAnswer { .. } => true,
            Self::Refused(problem) => problem.is_temporary(),
            _ => false,
        }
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
        // Behind the last lines of the log, and without waiting long for a reader that has stalled.
        gossip::log::defer(move || note!("error: {}", crate::escape::plain(&message)));
    }

    /// The exit status, as the manual lists them. "Could not ask" (69) is never reported as "no"
    /// (1).
    pub(crate) fn status(&self) -> ExitCode {
        ExitCode::from(match self {
            Self::Unread => 0,
            Self::Refused(problem) if problem.error == Problem::LATE => 75,
            Self::Refused(problem) if problem.error == Problem::PEERS_LOST => 75,
            Self::Refused(problem) if problem.is_temporary() => 69,
            Self::Failed(_) | Self::Refused(_) | Self::System { .. } => 1,
            Self::Arguments(_) => 2,
            Self::NoAgent { .. }
            | Self::NoAccess { .. }
            | Self::Disconnected { .. }
            | Self::NoAnswer { .. }
            | Self::AgentStopped
            | Self::HolderEnded { .. } => 69,
            Self::UnknownNode(_) => 68,
            Self::Late(_) => 75,
        })
    }
}
