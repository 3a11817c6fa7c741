//! The JSON of the agent's answers. The agent writes these types, and the command line reads them.
//!
//! Members, views and events look as in `gossip::report`. Later versions add fields and change
//! none.

mod about;
mod lease;
mod own;
mod pool;
mod state;
mod store;

use std::collections::BTreeMap;
use std::fmt;
use std::net::SocketAddr;
use std::str::FromStr;

use axum::Json;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use gossip::NodeId;
use gossip::error::{NodeError, Stopped};
use gossip::member::{DetectorReading, Health};
use gossip::pool::Filter;
use gossip::report::{self, Line};
use gossip::state::WriteError;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

pub(crate) use about::{About, DescribedEvent, ObserverOpinion};
pub(crate) use lease::{Held, HeldState, Lease, Leases, Released};
pub(crate) use own::Own;
pub(crate) use pool::{Exclusion, LeaseHolder, Peer, Peers};
pub(crate) use state::{Entries, Entry, StateChange, StateSize, StateSizes, Value, Written};
pub(crate) use store::{Store, Takeover};

/// Why a request was refused: an error code for programs, and advice for people.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Problem {
    pub(crate) error: String,
    pub(crate) message: String,
    #[serde(skip)]
    pub(crate) status: StatusCode,
}

impl Problem {
    /// The time that the request gave has run out.
    pub(crate) const LATE: &str = "late";
    pub(crate) const PEERS_LOST: &str = "peers_lost";
    const NOT_FOUND: &str = "not_found";
    const NO_VOTERS: &str = "no_voters";

    pub(crate) fn new(status: StatusCode, error: &str, message: impl Into<String>) -> Self {
        Self { status, error: error.to_owned(), message: message.into() }
    }

    /// A name, parameter or value that cannot be used.
    pub(crate) fn invalid(message: impl Into<String>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, "invalid", message)
    }

    pub(crate) fn not_found(message: impl Into<String>) -> Self {
        Self::new(StatusCode::NOT_FOUND, Self::NOT_FOUND, message)
    }

    pub(crate) fn no_voters() -> Self {
        let message = "this cluster has no voters, so it has no leases and no verdicts: for \
                       those, start 1, 3 or 5 members with --data and the same --voters, or give \
                       all members a --store. If you have, `gossipd doctor` says what is missing";
        Self::new(StatusCode::NOT_FOUND, Self::NO_VOTERS, message)
    }

    pub(crate) fn joining() -> Self {
        let message = "this member has not caught up with the cluster yet: if that lasts, run \
                       `gossipd doctor`";
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "joining", message)
    }

    pub(crate) fn alone() -> Self {
        let message = "this member has started alone, and its cluster may exist elsewhere: start \
                       another member, or run `gossipd doctor`";
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "joining", message)
    }

    pub(crate) fn isolated() -> Self {
        let message = "this member cannot reach a majority of the voters or is behind their \
                       decisions, so it does not know who holds a lease: ask on another host, or \
                       run `gossipd doctor`";
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "isolated", message)
    }

    /// Whether the agent cannot tell who holds a lease.
    pub(crate) fn is_uninformed(&self) -> bool {
        ["joining", "isolated"].contains(&&*self.error)
    }

    /// Whether the agent has not started yet, is cut off, or is about to end.
    pub(crate) fn is_temporary(&self) -> bool {
        ["starting", "joining", "isolated", "leaving", "stopped", "connections", "streams"]
            .contains(&&*self.error)
    }

    /// Whether the agent answers that there is no such thing.
    pub(crate) fn is_not_found(&self) -> bool {
        [Self::NOT_FOUND, Self::NO_VOTERS].contains(&&*self.error)
    }

    pub(crate) fn leaving() -> Self {
        let message = "this agent is leaving the cluster: ask again after its restart";
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "leaving", message)
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        (self.status, [(header::CACHE_CONTROL, "no-store")], Json(self)).into_response()
    }
}

impl From<Stopped> for Problem {
    fn from(stopped: Stopped) -> Self {
        Self::new(StatusCode::SERVICE_UNAVAILABLE, "stopped", stopped.to_string())
    }
}

impl From<NodeError> for Problem {
    fn from(error: NodeError) -> Self {
        let (status, word) = match &error {
            NodeError::Stopped(_) => (StatusCode::SERVICE_UNAVAILABLE, "stopped"),
            NodeError::Held { .. } => (StatusCode::CONFLICT, "held"),
            NodeError::Leases { .. } => (StatusCode::CONFLICT, "leases"),
            NodeError::Denied { .. } => (StatusCode::CONFLICT, "denied"),
            NodeError::Released { .. } => (StatusCode::CONFLICT, "released"),
            NodeError::Command(gossip::error::CommandError::Voters) => {
                (StatusCode::BAD_REQUEST, "invalid")
            }
            NodeError::Command(gossip::error::CommandError::NoSuchMember) => {
                (StatusCode::NOT_FOUND, Self::NOT_FOUND)
            }
            NodeError::State(WriteError::Full { .. }) => (StatusCode::CONFLICT, "full"),
            NodeError::State(WriteError::NotRunning) => {
                (StatusCode::SERVICE_UNAVAILABLE, "leaving")
            }
            NodeError::Command(_) => (StatusCode::CONFLICT, "refused"),
            _ => (StatusCode::BAD_REQUEST, "invalid"),
        };
        Self::new(status, word, error.to_string())
    }
}

/// The id of an event: its process, and its sequence number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct EventId {
    pub(crate) boot: u64,
    pub(crate) number: u64,
}

impl fmt::Display for EventId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}-{}", self.boot, self.number)
    }
}

impl FromStr for EventId {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let id = text.split_once('-').and_then(|(boot, number)| {
            Some(Self { boot: u64::from_str_radix(boot, 16).ok()?, number: number.parse().ok()? })
        });
        id.ok_or_else(|| {
            "this is not the id of an event: give back the `id` of the last one that you have read"
                .to_owned()
        })
    }
}

impl Serialize for EventId {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for EventId {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        String::deserialize(from)?.parse().map_err(de::Error::custom)
    }
}

/// An event with its id and time.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct EventRecord {
    pub(crate) id: EventId,
    /// Seconds since the Unix epoch, by the wall clock of the agent's host.
    pub(crate) time: f64,
    #[serde(flatten)]
    pub(crate) line: Line,
}

/// A member.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Member {
    #[serde(flatten)]
    pub(crate) member: report::Member,
    /// Whether it may be sent work: it is heard, ready, not draining and not excluded.
    pub(crate) usable: bool,
    /// Null if it has only just stopped being a member.
    pub(crate) health: Option<report::Health>,
    /// Whether it answers no direct probe.
    pub(crate) unreachable: bool,
    pub(crate) exclusion: Option<Exclusion>,
    #[serde(flatten)]
    pub(crate) level: Level,
    /// The φ of the agent's detector for it. Null unless the agent observes it and has heard it.
    pub(crate) phi: Option<f64>,
    /// After how many seconds of silence the agent would doubt it. Null if `phi` is.
    pub(crate) timeout: Option<f64>,
    /// Where the agent reaches it, if it did not reply at its advertised address.
    pub(crate) reached_at: Option<SocketAddr>,
}

impl Member {
    pub(crate) fn new(
        member: &gossip::Member,
        exclusions: &BTreeMap<NodeId, gossip::pool::Exclusion>,
        reading: Option<&DetectorReading>,
        (health, level): (Option<Health>, Level),
        reached_at: Option<SocketAddr>,
    ) -> Self {
        let unreachable = matches!(health, Some(Health::Unreachable | Health::Partitioned));
        let health = health.map(report::Health::from);
        let exclusion = exclusions.get(&member.record.identity.id).copied().map(Exclusion::from);
        let usable = Filter::default().admits(member) && exclusion.is_none();
        let phi = reading.map(|reading| finite_phi(reading.phi));
        let timeout = reading.map(|reading| reading.timeout.as_secs_f64());
        Self {
            member: member.into(),
            usable,
            health,
            unreachable,
            exclusion,
            level,
            phi,
            timeout,
            reached_at,
        }
    }
}

/// The agent's suspicion level for a node. Both are null for itself, and for a node that has left.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Level {
    pub(crate) suspicion_level: Option<f64>,
    pub(crate) suspicion_source: Option<report::LevelSource>,
}

impl From<Option<gossip::SuspicionLevel>> for Level {
    fn from(level: Option<gossip::SuspicionLevel>) -> Self {
        Self {
            suspicion_level: level.map(|level| level.value),
            suspicion_source: level.map(|level| level.source.into()),
        }
    }
}

/// JSON has only finite numbers. Any other would be written as null, which means "not observed".
pub(crate) fn finite_phi(phi: f64) -> f64 {
    if phi.is_finite() { phi } else { f64::MAX }
}

/// All members, or some, sorted by name.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Members {
    pub(crate) members: Vec<Member>,
}

/// Whether a request has changed anything.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Changed {
    pub(crate) changed: bool,
}

/// The new voter configuration.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Voters {
    pub(crate) voters: Vec<String>,
}

/// The new seeds, each as `HOST:PORT`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Seeds {
    pub(crate) seeds: Vec<String>,
}

/// A duration, with its unit: `{"length":"15s"}`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Length {
    pub(crate) length: String,
}
