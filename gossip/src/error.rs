//! What can go wrong, with one enum per area. Every error says what was given and what would have been accepted.

use std::error::Error;
use std::fmt;
use std::time::Duration;

/// A name or a counter that cannot be used.
#[derive(Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum IdError {
    /// The name is empty or too long.
    #[error("a name must have 1 to 64 bytes, this one has {len}")]
    Length {
        /// The length of the name, in bytes.
        len: usize,
    },
    /// The name has control characters, which would garble a log.
    #[error("a name must not hold control characters")]
    Control,
    /// This is not the number of a history.
    #[error("a history is 16 hexadecimal digits, as `genesis` in a view, not \"{text}\"")]
    History {
        /// What was given.
        text: String,
    },
    /// The number is outside its range.
    #[error("an incarnation or version must be 1 to 2^48, not {value}")]
    Counter {
        /// The number that was given.
        value: u64,
    },
}

/// Metadata that breaks a limit. Nothing was changed.
#[derive(Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum MetadataError {
    /// A key is empty or too long.
    #[error("a metadata key must have 1 to 32 bytes, this one has {len}")]
    Key {
        /// The length of the key, in bytes.
        len: usize,
    },
    /// A value is too long.
    #[error("a metadata value must have at most 256 bytes, this one has {len}")]
    Value {
        /// The length of the value, in bytes.
        len: usize,
    },
    /// There are too many entries.
    #[error("a node may have at most 16 metadata entries")]
    Count,
    /// All entries together are too long for one datagram.
    #[error("all metadata of a node must fit in 512 bytes (keys and values), this needs {len}")]
    Total {
        /// The size that all keys and values would have had, in bytes.
        len: usize,
    },
    /// The keys are not sorted, or one is there twice. Only metadata from the network can have this error.
    #[error("metadata keys must be sorted and unique")]
    Order,
}

/// A configuration that was refused by [`ConfigBuilder::build`](crate::ConfigBuilder::build), or a lease length that
/// does not fit one.
#[derive(Clone, PartialEq, thiserror::Error)]
#[non_exhaustive]
pub enum ConfigError {
    /// The name of the cluster cannot be used.
    #[error("cluster: {0}")]
    Cluster(#[from] IdError),
    /// The name of a voter cannot be used.
    #[error("voters: {0}")]
    Voter(#[source] IdError),
    /// A voter is listed twice.
    #[error("voters: a name is listed twice")]
    VoterTwice,
    /// A duration is outside its range.
    #[error("{field} = {value:?} is outside {min:?}..={max:?}")]
    Duration {
        /// The name of the setting.
        field: &'static str,
        /// The value that was given.
        value: Duration,
        /// The smallest value that is accepted.
        min: Duration,
        /// The largest value that is accepted.
        max: Duration,
    },
    /// A number is outside its range.
    #[error("{field} = {value} is outside {min}..={max}")]
    Number {
        /// The name of the setting.
        field: &'static str,
        /// The value that was given.
        value: f64,
        /// The smallest value that is accepted.
        min: f64,
        /// The largest value that is accepted.
        max: f64,
    },
    /// A duration is not a whole number of milliseconds.
    #[error("{field} = {value:?} must be a whole number of milliseconds: it is sent to others as such")]
    Millis {
        /// The name of the setting.
        field: &'static str,
        /// The value that was given.
        value: Duration,
    },
    /// Two settings contradict each other.
    #[error("{field} = {value} must not be {relation} {other} = {bound}")]
    Relation {
        /// The name of the setting.
        field: &'static str,
        /// The value that was given.
        value: String,
        /// How the value relates to that of the other setting, for example `above`.
        relation: &'static str,
        /// The name of the other setting.
        other: &'static str,
        /// The value of the other setting.
        bound: String,
    },
}

/// A command that the node cannot obey.
#[derive(Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CommandError {
    /// The node has left the cluster, or is leaving it.
    #[error("the node has left the cluster, or is leaving: start it again if it is to come back")]
    Left,
    /// A node of the same name with a higher incarnation has taken its place.
    #[error("a later start of this node has taken its place: this process must stop")]
    Superseded,
    /// The list of voters cannot be used.
    #[error("a list of voters has 1 to 9 different names")]
    Voters,
    /// The level of views cannot be raised yet.
    #[error(
        "a voter runs an earlier release, or is away, or there are no voters yet: the level can be raised once all are there with a \
         release that follows it (`level` names those that are in the way)"
    )]
    Behind,
    /// No other member has this name.
    #[error("no other member has this name: compare it with the list of members")]
    NoSuchMember,
    /// A member cannot be forgotten, because the cluster has voters.
    #[error(
        "this cluster has voters, and only they remove a crashed member: start a majority of them, and they will"
    )]
    HasVoters,
    /// A member cannot be forgotten, because another one runs a release that would keep it.
    #[error("a running member has a release before 0.3.0, which cannot forget members: upgrade it first")]
    LegacyMember,
}

/// A message to all members that was not sent.
#[derive(Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TellError {
    /// The topic cannot be used.
    #[error(
        "the topic of a message must have 1 to 32 bytes without control characters, this one has {len} bytes"
    )]
    Topic {
        /// The length of the topic, in bytes.
        len: usize,
    },
    /// The message is too long.
    #[error(
        "a message to all members may have 256 bytes with its topic, this one has {len}: say in it where the rest is"
    )]
    Length {
        /// The length of the topic and the body, in bytes.
        len: usize,
    },
    /// The node has sent too many messages within a second.
    #[error(
        "a node may send {max} messages a second to all members: collect several in one, or put state into metadata"
    )]
    Rate {
        /// How many messages it may send.
        max: usize,
    },
    /// The node has stopped.
    #[error(transparent)]
    Command(#[from] CommandError),
}

/// Why something could not be set. Nothing was changed.
#[derive(Clone, PartialEq, thiserror::Error)]
#[non_exhaustive]
pub enum SetError {
    /// The metadata breaks a limit.
    #[error(transparent)]
    Metadata(#[from] MetadataError),
    /// The lease length does not fit this node's configuration.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The node has stopped.
    #[error(transparent)]
    Command(#[from] CommandError),
}

/// Gives errors their message as `Debug` form. That is what a `main` prints that returns one, and what `unwrap` says.
macro_rules! shown_as_messages {
    ($($error:ty),* $(,)?) => {$(
        /// The message, with what lies behind it.
        impl std::fmt::Debug for $error {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                crate::error::write_message(self, f)
            }
        }
    )*};
}
#[cfg(feature = "tokio")]
pub(crate) use shown_as_messages;

shown_as_messages!(IdError, MetadataError, ConfigError, CommandError, TellError, SetError);

/// Writes the message of an error, and those of its sources that it does not repeat itself.
pub(crate) fn write_message(error: &dyn Error, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let mut said = error.to_string();
    let mut source = error.source();
    while let Some(error) = source {
        let message = error.to_string();
        if !said.contains(&message) {
            said = format!("{said}: {message}");
        }
        source = error.source();
    }
    f.write_str(&said)
}
