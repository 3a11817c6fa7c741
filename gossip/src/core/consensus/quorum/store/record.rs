//! The record that an external store holds, and its encoding.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::codec::{self, Minor};
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::view::{
    Delta, Epoch, LeaseLength, Setting, Table, VOTERS_MAX, View, majority,
};

/// The record of a cluster that has never run. It is ASCII text, and the same for all clusters and
/// settings.
///
/// Write it once, and only if the store has no record. The first node then starts the cluster at
/// once. Without any record it must wait for the grace period, because the record of a running
/// cluster may have been deleted. For the same reason, **writing it over a record, or in place of a
/// deleted one, counts as a restore of the store**: a lease may then have two holders for a while.
pub const INITIAL_RECORD: &str = "gossip-initial-record";

/// Every other record starts with these bytes and the number of its format.
const MAGIC: &[u8] = b"gossip-record";
const FORMAT: u8 = 1;
/// The maximum number of decisions in a record. A reader that is further behind adopts the view as
/// a snapshot. Every write carries them all, and a record with more is rejected.
const DECISIONS_MAX: usize = 8;
/// The maximum number of registrations: the current voters, the next ones, and as many candidates.
const REGISTRATIONS_MAX: usize = 3 * VOTERS_MAX;

/// The key of the registration that notes the longest lease length. No process has this storage id.
const LONGEST_LEASE: StorageId = StorageId([0; 16]);

/// The content of a [`Store`](crate::store::Store). The default is the [initial
/// record](INITIAL_RECORD).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Record {
    /// The name of the cluster. `None` in the initial record.
    pub cluster: Option<NodeId>,
    /// The newest view. `None` until a node has taken over.
    pub view: Option<Arc<View>>,
    /// The epoch of the view that the latest takeover created.
    pub last_takeover: Epoch,
    /// The decisions that led to the view, oldest first, each with the hash of the view that it
    /// followed.
    pub decisions: Vec<(u64, Delta)>,
    /// The processes that vote or are about to, by storage id. Once the lease length has changed,
    /// there is also a retired entry with the id zero, whose `grace` is the longest lease length
    /// since the last takeover.
    pub voters: Table<StorageId, Registration, REGISTRATIONS_MAX>,
    /// The announcement of a takeover, if there is one.
    pub claim: Option<Claim>,
}

/// What a process writes into the [`Record`] before it becomes a voter.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Registration {
    /// Its address, which other nodes use as a seed.
    pub addr: SocketAddr,
    /// Its [grace period](crate::ConfigBuilder::store_grace).
    pub grace: Duration,
    /// Whether all its vouchers have expired, and it will give no more.
    pub retired: bool,
}

/// The announcement of a takeover. While it is in the [`Record`], no voter can extend the time for
/// which it vouches.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Claim {
    /// A random number that distinguishes this claim from all others.
    pub id: u64,
    /// The node that wrote the claim.
    pub by: NodeId,
    /// The address of that node, which other nodes use as a seed.
    pub addr: SocketAddr,
    /// The longest grace period of any voter that the node knew of. [`Duration::MAX`] if only an
    /// operator may take over.
    pub grace: Duration,
    /// Whether the record was missing, or older than a view that the node knew. Voters cannot
    /// remove such a claim.
    pub record_lost: bool,
}

/// Why bytes are not a [`Record`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RecordError {
    /// Another program wrote the bytes.
    #[error("the store holds something that is not a record of gossip: use another key or object")]
    Foreign,
    /// A later release wrote the record.
    #[error("a later release has written the record in the store: upgrade this node")]
    Newer,
    /// The checksum or the content is wrong.
    #[error("the record in the store is corrupt: delete it, and the nodes write a new one")]
    Corrupt,
}

impl View {
    /// The view in a record of a [store](crate::store). `None` if the record has no view yet, or if
    /// this release cannot read it.
    pub fn from_record(record: &[u8]) -> Option<Arc<Self>> {
        Record::decode(record).ok()?.view
    }
}

impl Record {
    /// The bytes of this record: a prefix, the format, the fields in the encoding of the wire
    /// format, and a CRC-32C.
    pub fn encode(&self) -> Vec<u8> {
        if *self == Self::default() {
            return INITIAL_RECORD.into();
        }
        let mut bytes = [MAGIC, &[FORMAT], &codec::pack(self)].concat();
        bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
        bytes
    }

    /// Reads what [`encode`](Self::encode) wrote.
    ///
    /// # Errors
    ///
    /// [`RecordError`] for any other bytes.
    pub fn decode(bytes: &[u8]) -> Result<Self, RecordError> {
        if bytes == INITIAL_RECORD.as_bytes() {
            return Ok(Self::default());
        }
        // The checksum is verified before the format, so that a corrupt record is not taken for one
        // of a later release.
        let rest = bytes.strip_prefix(MAGIC).ok_or(RecordError::Foreign)?;
        let (rest, checksum) = rest.split_last_chunk().ok_or(RecordError::Corrupt)?;
        if crc32c::crc32c(&bytes[..bytes.len() - checksum.len()]) != u32::from_le_bytes(*checksum) {
            return Err(RecordError::Corrupt);
        }
        let record: Self = match rest.split_first() {
            // Bytes that match their checksum and cannot be read hold a view of a later cluster
            // version.
            Some((&FORMAT, fields)) => codec::unpack(fields).map_err(|_| RecordError::Newer)?,
            Some((&format, _)) if format > FORMAT => return Err(RecordError::Newer),
            _ => return Err(RecordError::Corrupt),
        };
        if record.view.as_ref().is_some_and(|view| view.cluster_version() > Minor::CLUSTER_VERSION)
        {
            return Err(RecordError::Newer);
        }
        if record.is_plausible() { Ok(record) } else { Err(RecordError::Corrupt) }
    }

    fn is_plausible(&self) -> bool {
        // Each decision has made one view, so there cannot be more of them than the epoch says.
        let decided = self.epoch().map_or(0, Epoch::get);
        let complete = match &self.view {
            Some(view) => !view.voter_config.voters.is_empty(),
            // Otherwise the record would allow a takeover at once, as only the initial one may.
            None => self.is_lost(),
        };
        self.cluster.is_some()
            && complete
            && self.decisions.len() as u64 <= decided.min(DECISIONS_MAX as u64)
    }

    /// The epoch of the record's view.
    pub(super) fn epoch(&self) -> Option<Epoch> {
        Some(self.view.as_ref()?.epoch)
    }

    /// Whether the record stands in for one that was deleted or rolled back.
    pub(super) fn is_lost(&self) -> bool {
        self.claim.as_ref().is_some_and(|claim| claim.record_lost)
    }

    /// Whether the voters that may still vouch are no majority (K5).
    pub(super) fn is_vacant(&self) -> bool {
        self.is_vacant_without(None)
    }

    /// Whether the record is vacant once this process has retired too.
    pub(super) fn is_vacant_without(&self, ended: Option<&StorageId>) -> bool {
        // A voter without a registration has not retired, so it counts as one that may vouch.
        let active = |voter: &StorageId| {
            Some(voter) != ended && self.voters.get(voter).is_none_or(|voter| !voter.retired)
        };
        !self.is_lost()
            && self.view.as_ref().is_none_or(|view| !majority(&view.voter_config.voters, active))
    }

    /// The longest grace period of a registered process that has not retired.
    pub(super) fn longest_grace(&self) -> Duration {
        let active = self.voters.iter().filter(|(_, voter)| !voter.retired);
        active.map(|(_, voter)| voter.grace).max().unwrap_or_default()
    }

    /// The longest lease length for which a voter may have given a voucher since the last takeover.
    /// `None` without a view.
    pub(super) fn longest_lease(&self) -> Option<Duration> {
        let current = self.view.as_ref()?.lease_length.get();
        Some(match self.voters.get(&LONGEST_LEASE) {
            // A voter of 0.3.0 may have made further changes since the note.
            Some(note) => {
                let listed = self.decisions.iter().filter_map(|(_, delta)| lease_length_of(delta));
                listed.fold(note.grace.max(current), Duration::max)
            }
            // A voter of 0.3.0 has changed the length, and has not noted the earlier one. No
            // voucher outlasts its grace period (K2).
            None if self.decisions.iter().any(|(_, delta)| lease_length_of(delta).is_some()) => {
                self.longest_grace().min(LeaseLength::MAX).max(current)
            }
            None => current,
        })
    }

    /// The decisions that follow `view`. `None` if the record does not go back that far.
    pub(super) fn decisions_after(&self, view: &View) -> Option<&[(u64, Delta)]> {
        let ahead = self.epoch()?.get().checked_sub(view.epoch.get())?;
        self.decisions.get(self.decisions.len().checked_sub(usize::try_from(ahead).ok()?)?..)
    }

    /// The record with the next view. `hash` is that of the current one.
    pub(super) fn after(&self, hash: u64, delta: Delta) -> Option<Self> {
        let before = self.view.as_ref()?;
        let view = before.after(&delta).ok()?;
        let mut next = self.clone();
        if view.voter_config.since != before.voter_config.since {
            // Former voters and candidates that were not chosen must not lengthen the wait of a
            // takeover.
            next.voters
                .retain(|voter, _| *voter == LONGEST_LEASE || view.voter_config.vouches(voter));
        }
        if lease_length_of(&delta).is_some() {
            // 0.3.0 reads no further field, but ignores a retired registration.
            let note = Registration {
                addr: (Ipv4Addr::UNSPECIFIED, 0).into(),
                grace: self.longest_lease()?,
                retired: true,
            };
            next = next.with_voter(LONGEST_LEASE, note);
        }
        next.decisions.drain(..(self.decisions.len() + 1).saturating_sub(DECISIONS_MAX));
        next.decisions.push((hash, delta));
        Some(Self { view: Some(view), ..next })
    }

    /// The record with this registration. If there is no room, other candidates must register
    /// again.
    pub(super) fn with_voter(&self, storage: StorageId, registration: Registration) -> Self {
        let mut next = self.clone();
        if next.voters.is_full() {
            next.voters.retain(|voter, _| {
                *voter == LONGEST_LEASE
                    || self.view.as_ref().is_some_and(|view| view.voter_config.vouches(voter))
            });
        }
        let fits = next.voters.insert(storage, registration);
        debug_assert!(fits, "current and next voters take at most two thirds of the table");
        next
    }
}

/// The lease length that this decision sets, if any. The same kind of delta also raises the cluster
/// version, and then sets none.
fn lease_length_of(delta: &Delta) -> Option<Duration> {
    match delta {
        Delta::Set(Setting::LeaseLength(length)) => Some(length.get()),
        _ => None,
    }
}
