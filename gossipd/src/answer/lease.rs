//! Leases.

use std::time::Duration;

use gossip::NodeId;
use gossip::lease::{Epoch, LeaseName};
use serde::{Deserialize, Serialize};

use crate::clock::{Moment, seconds};

/// The leases that the voters have granted.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Leases {
    pub(crate) leases: Vec<Lease>,
    /// Whether the member has no current view, so that the list may be out of date.
    #[serde(default)]
    pub(crate) last_known: bool,
    /// How long a lease lasts without renewal by the voters, in seconds. Null before there are any.
    pub(crate) length: Option<f64>,
    /// The leases that a client of this agent waits for, and that none holds here.
    pub(crate) awaited_here: Vec<LeaseName>,
}

impl Leases {
    /// How long a lease lasts.
    pub(crate) fn length(&self) -> Option<Duration> {
        self.length.and_then(|length| Duration::try_from_secs_f64(length).ok())
    }
}

/// A lease that a node owns.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Lease {
    pub(crate) lease: LeaseName,
    pub(crate) owner: NodeId,
    pub(crate) token: Epoch,
    pub(crate) genesis: String,
    /// Whether a client holds it through this agent, and may act under it now.
    pub(crate) held_here: bool,
    /// For how many seconds that is certain, counted from before the question was sent. Null if it
    /// is not held here.
    pub(crate) good_for: Option<f64>,
    /// Whether its holder here was asked to finish, and give it back.
    pub(crate) recalled: bool,
    /// Whether the owner's incarnation is known to have ended.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) ended: bool,
}

/// One line of the stream that the agent sends to the holder of a lease.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Held {
    pub(crate) state: HeldState,
    pub(crate) lease: LeaseName,
    pub(crate) token: Epoch,
    pub(crate) genesis: String,
    /// How long a lease lasts without renewal by the voters, in seconds. A longer length appears
    /// only together with a renewal of that length.
    #[serde(with = "seconds")]
    pub(crate) length: Duration,
    /// For how many seconds the lease is certain, counted from when the line was written. It may
    /// have waited since.
    #[serde(with = "seconds")]
    pub(crate) good_for: Duration,
    /// The same as a moment on the clocks of the host.
    pub(crate) until: Moment,
    /// Whether the holder has failed to check the lease in time. Nothing more is promised then.
    pub(crate) watchdog_expired: bool,
}

impl Held {
    /// The variable in which a command of `lease hold` finds the lease length. It has no `GOSSIP_`
    /// prefix, which would make it a setting.
    pub(crate) const LENGTH_VARIABLE: &str = "GOSSIPD_LEASE_LENGTH";

    /// The length that goes with a renewal, if the voters have `decided` another than the
    /// `previous`.
    ///
    /// The grace period grows with the length, and would already have begun in an old, short
    /// renewal.
    pub(crate) fn length_of(good_for: Duration, previous: Duration, decided: Duration) -> Duration {
        if good_for >= decided * 2 / 3 { decided } else { previous.min(decided) }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum HeldState {
    /// The lease is valid.
    Held,
    /// A client has recalled it, the agent is leaving, or the watchdog has expired: finish, and
    /// release it.
    Recalled,
    /// It is over.
    Lost,
}

/// Whether a lease has been given back.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Released {
    pub(crate) released: bool,
}
