//! Deltas: the changes that the voters can decide, each leading from one view to the next.

use serde::{Deserialize, Deserializer, Serialize, de};

use super::bounded_map::Table;
use super::epoch::Epoch;
use super::setting::Setting;
use super::voters::Voters;
use crate::codec::{Minor, pack};
use crate::core::types::identity::{Identity, Incarnation, NodeId};

/// All incarnations of a node up to and including a given one (X@i in `docs/design/protocol.md`).
/// Suspensions, vouchers, certificates and evictions apply to this whole range.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Subject {
    /// The name of the node.
    pub id: NodeId,
    /// The highest incarnation in the range.
    pub incarnation: Incarnation,
}

/// The subjects of one delta, limited to what fits in a datagram. Eight always do. From cluster
/// version 2 on, the voters decide deltas with up to 64, if their names are short enough.
pub type Subjects = Table<NodeId, Incarnation, SMALL_MAX>;

/// So many subjects fit in a datagram whatever their names. Releases before cluster version 2
/// reject more.
const SMALL_MAX: usize = 8;
/// As many as can be suspended at once. That is less than the half of the tombstones that an
/// eviction leaves alone.
const LARGE_MAX: usize = 64;
/// The most bytes that the subjects of a delta take. A promise that repeats them then fits in an
/// encrypted datagram.
const BYTES_MAX: usize = 1_000;

impl Subjects {
    /// The first of `subjects` that fit in one delta at this cluster version.
    pub(crate) fn first_of<'a>(
        subjects: impl IntoIterator<Item = &'a Subject>,
        version: Minor,
    ) -> Self {
        let mut chosen = Table::<_, _, LARGE_MAX>::default();
        let mut bytes = 0;
        for Subject { id, incarnation } in subjects.into_iter().take(Self::max_at(version)) {
            bytes += pack(&(id, incarnation)).len();
            if bytes >= BYTES_MAX {
                break;
            }
            let fits = chosen.insert(id.clone(), *incarnation);
            debug_assert!(
                fits,
                "no cluster version allows more subjects than the table holds (M3)"
            );
        }
        chosen.with_limit()
    }

    pub(crate) fn max_at(version: Minor) -> usize {
        if version >= Minor::LARGE_DELTAS { LARGE_MAX } else { SMALL_MAX }
    }
}

fn deserialize_subjects<'de, D: Deserializer<'de>>(from: D) -> Result<Subjects, D::Error> {
    let subjects = Table::<NodeId, Incarnation, LARGE_MAX>::deserialize(from)?;
    let fits = subjects.len() <= SMALL_MAX || pack(&subjects).len() <= BYTES_MAX;
    if fits {
        Ok(subjects.with_limit())
    } else {
        Err(de::Error::custom("the subjects of a delta are too long"))
    }
}

/// The name of a lease: 1 to 64 bytes of UTF-8 without control characters, like a [`NodeId`].
pub type LeaseName = NodeId;

/// One decided change to the view.
///
/// The proposer ([`Quorum`](crate::core::quorum::Quorum)) checks that it has the evidence needed to
/// propose a delta. [`View::after`](super::View::after) checks that the delta is valid for the
/// view.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Delta {
    /// Voters that have stored this stop vouching for these subjects.
    Suspend(#[serde(deserialize_with = "deserialize_subjects")] Subjects),
    /// Voters vouch for this subject again.
    Restore(Subject),
    /// Declares these subjects permanently dead, and frees their leases.
    Evict(#[serde(deserialize_with = "deserialize_subjects")] Subjects),
    /// Grants a lease. Its fencing token is the epoch of the resulting view.
    Acquire {
        /// The lease.
        lease: LeaseName,
        /// The process that gets the lease.
        owner: Identity,
        /// The number of the request that is granted.
        request: u64,
    },
    /// Releases a lease.
    Release {
        /// The lease.
        lease: LeaseName,
        /// The process that releases it.
        owner: Identity,
        /// The token that the lease was granted with.
        token: Epoch,
    },
    /// Records the graceful leave of this subject, which is as final as an eviction.
    Leave(Subject),
    /// Enters a joint configuration with these next voters. A lease then needs a majority of both
    /// the current and the next voters.
    #[serde(rename = "Seal")]
    EnterJoint(Voters),
    /// Aborts the joint configuration. The current voters remain.
    #[serde(rename = "Unseal")]
    AbortJoint,
    /// Completes the joint configuration: the next voters replace the current ones.
    #[serde(rename = "Change")]
    LeaveJoint,
    /// Changes the lease length, or raises the cluster version.
    #[serde(rename = "SetVouch")]
    Set(Setting),
}

impl Delta {
    /// Whether this delta evicts `node` or records its leave, either directly or through a later
    /// incarnation of the same name.
    pub(crate) fn ends(&self, node: &Identity) -> bool {
        match self {
            Self::Evict(subjects) => {
                subjects.get(&node.id).is_some_and(|highest| node.incarnation <= *highest)
            }
            Self::Leave(subject) => {
                subject.id == node.id && node.incarnation <= subject.incarnation
            }
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec::unpack;

    #[test]
    fn a_delta_takes_as_many_subjects_as_its_version_and_a_datagram_allow() {
        for (version, width, count) in [
            (Minor::FIRST, 4, 8),
            (Minor::CLUSTER_VERSION, 4, 64),
            (Minor::CLUSTER_VERSION, 64, 13),
        ] {
            let subject = |number| Subject {
                id: NodeId::new(format!("{number:0width$}")).expect("a name"),
                incarnation: Incarnation::MAX,
            };
            let subjects = Subjects::first_of(&(0..100).map(subject).collect::<Vec<_>>(), version);
            assert_eq!(subjects.len(), count);
            let delta = Delta::Evict(subjects);
            assert_eq!(unpack(&pack(&delta)), Ok(delta));
        }
    }
}
