//! `GET /v1/store`

use std::time::Duration;

use gossip::NodeId;
use gossip::store::StoreStatus;
use serde::{Deserialize, Serialize};

/// What the member knows about its store. Times are in seconds.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Store {
    /// As `--store` gives it.
    pub(crate) store: String,
    /// Null if it is `never`.
    pub(crate) grace: Option<f64>,
    /// The latest error, until the store works again.
    pub(crate) error: Option<String>,
    /// How long ago a request last succeeded.
    pub(crate) last_success: Option<f64>,
    pub(crate) voter: bool,
    /// How long this voter can still renew leases without the store. Null if it is no voter, or has
    /// no limit.
    pub(crate) vouches_for: Option<f64>,
    pub(crate) takeover: Option<Takeover>,
    /// Whether the record names voters, and this member hears no majority of them.
    pub(crate) voters_unheard: bool,
    /// Whether the store shows that they have ended, and are not only out of this member's reach.
    pub(crate) voters_lost: bool,
    pub(crate) record_bytes: usize,
    pub(crate) reads: u64,
    pub(crate) writes: u64,
    pub(crate) conflicts: u64,
    pub(crate) errors: u64,
    pub(crate) claims_removed: u64,
    pub(crate) takeovers: u64,
}

/// A takeover that a member has announced.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Takeover {
    pub(crate) by: NodeId,
    /// Null if it waits for an operator.
    pub(crate) remaining: Option<f64>,
    /// Whether the cause is a deleted or restored record, and not a lost majority.
    pub(crate) record_lost: bool,
}

impl Store {
    pub(crate) fn new(store: &str, status: &StoreStatus) -> Self {
        let seconds = |time: Option<Duration>| time.map(|time| time.as_secs_f64());
        Self {
            store: store.to_owned(),
            grace: seconds(status.grace),
            error: status.error.as_ref().map(ToString::to_string),
            last_success: seconds(status.last_success),
            voter: status.voter,
            vouches_for: seconds(status.vouches_for),
            takeover: status.takeover.as_ref().map(|takeover| Takeover {
                by: takeover.by.clone(),
                remaining: seconds(takeover.remaining),
                record_lost: takeover.record_lost,
            }),
            voters_unheard: status.voters_unheard,
            voters_lost: status.voters_lost,
            record_bytes: status.record_len,
            reads: status.counters.reads,
            writes: status.counters.writes,
            conflicts: status.counters.conflicts,
            errors: status.counters.errors,
            claims_removed: status.counters.claims_removed,
            takeovers: status.counters.takeovers,
        }
    }
}

impl Takeover {
    /// Its cause, and what follows or what to do.
    pub(crate) fn describe(&self) -> String {
        let cause = if self.record_lost {
            "found the record missing or rolled back"
        } else {
            "hears no majority of the voters"
        };
        let outlook = match self.remaining {
            Some(remaining) => {
                format!("a member takes over in {remaining:.0} s, and all leases end before that")
            }
            None => "once you know that the old voters have ended, run `gossipd store take-over`"
                .to_owned(),
        };
        format!("{} {cause}: {outlook}", self.by)
    }
}
