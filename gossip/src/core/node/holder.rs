//! What the newest view says about a lease: who holds it, and why a request for it waits.

use std::fmt;

use super::Node as Core;
use crate::core::consensus::quorum::LEASES_MAX;
use crate::core::events::voter_health::{OTHER_HISTORY_ADVICE, OTHER_HISTORY_CAUSE, VoterHealth};
use crate::core::pool::Peer;
use crate::core::types::time::{Moment, Now};
use crate::core::types::view::{ClusterId, Epoch, LeaseName};
use crate::{Identity, NodeId, Status};

/// The holder of a lease, according to the newest view that the local node has.
///
/// Use it to route requests. It is no permission to act: the view may be out of date, and a holder
/// that has crashed is listed until the voters declare it dead. Only the holder's own
/// `Lease::check` says whether it may act.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Holder {
    /// The process that holds the lease.
    pub identity: Identity,
    /// The fencing token of the grant.
    pub token: Epoch,
    /// The cluster id, within which tokens can be compared.
    pub cluster_id: ClusterId,
    /// The holder's address and metadata. `None` if the local node does not know this incarnation
    /// of it.
    pub peer: Option<Peer>,
    /// Whether this incarnation is known to have ended: the node has restarted or left, its host
    /// has reported its exit, or two members find its port closed. Send it no requests. The lease
    /// is not free until the voters have decided that.
    pub has_ended: bool,
}

impl Holder {
    /// The holder's name.
    pub fn id(&self) -> &NodeId {
        &self.identity.id
    }
}

/// The name and the token: `n1 with token 7`, or `an ended incarnation of n1 with token 7`.
impl fmt::Display for Holder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ended = if self.has_ended { "an ended incarnation of " } else { "" };
        write!(f, "{ended}{} with token {}", self.id(), self.token)
    }
}

/// Why a request for a lease has to wait. Its `Display` form says what to do.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum LeaseWait {
    /// The node has not caught up with any of its seeds yet.
    Joining,
    /// The node has started alone. It takes no part in a bootstrap until a seed responds, because
    /// it may have lost its disk and its cluster may still exist.
    Alone,
    /// The node knows of no voters, and was told of no initial voters. It waits until other nodes
    /// bootstrap the cluster.
    NoVoters,
    /// The initial voters have not agreed on the first view, or this node has not received it yet.
    Bootstrapping {
        /// The initial voters that this node was told of.
        initial_voters: Vec<NodeId>,
    },
    /// No majority of the voters vouches for this node.
    NoQuorum,
    /// At least half of the voters have lost their data directories.
    VotersLost(VoterHealth),
    /// Another process holds the lease.
    Held(Holder),
    /// The node has no view from its [store](crate::store) yet.
    Store,
    /// The [store](crate::store) fails, so nothing can be decided. A voter learns that from its own
    /// requests. Another node learns it from the voters, after at most 30 s of the outage.
    StoreUnavailable,
    /// The cluster has the most leases that it can, so a request for another is denied.
    Full,
    /// The node has [another history](crate::Event::OtherHistory) than most voters.
    OtherHistory,
}

impl fmt::Display for LeaseWait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Joining => f.write_str(
                "this node has not joined its cluster yet: check that a seed is running and \
                 reachable",
            ),
            Self::Alone => f.write_str(
                "this node has started alone, and waits for a seed because its cluster may exist \
                 elsewhere: start a seed, or restart this node without seeds, but only if this \
                 cluster has never had another member",
            ),
            Self::VotersLost(health) => health.fmt(f),
            Self::OtherHistory => write!(
                f,
                "this node has another history of decisions than most voters, {OTHER_HISTORY_CAUSE}: \
                 {OTHER_HISTORY_ADVICE}"
            ),
            Self::Store => f.write_str(
                "this node has no view yet: it cannot use its store, or the record is missing and \
                 it waits for the grace period",
            ),
            Self::StoreUnavailable => f.write_str(
                "the store cannot be used, and no lease is granted without it: check that it is \
                 running, and that the members can reach it",
            ),
            Self::NoVoters => f.write_str(
                "this node knows of no voters, and only voters grant leases: start one, three or \
                 five nodes with a data directory and the same list of initial voters",
            ),
            Self::Bootstrapping { initial_voters } => {
                let names: Vec<&str> = initial_voters.iter().map(NodeId::as_str).collect();
                let names = names.join(", ");
                write!(
                    f,
                    "there are no voters yet: all initial voters ({names}) must run at the same \
                     time, each with a data directory and the same lease length"
                )
            }
            Self::NoQuorum => f.write_str(
                "no majority of the voters vouches for this node: check that they are running and \
                 reachable",
            ),
            Self::Full => write!(
                f,
                "the cluster has {LEASES_MAX} leases, which is the most: release some, or use one \
                 for several resources"
            ),
            Self::Held(holder) => write!(f, "the lease is held by {holder}"),
        }
    }
}

/// Leases of any node.
impl Core {
    /// The fencing token of a lease that this node holds, and the moment from which it must not use
    /// the lease unless that is renewed. Both are as of the last call that took a time.
    pub fn held_lease(&self, lease: &LeaseName) -> Option<(Epoch, Moment)> {
        Some((self.quorum().holds(lease)?, self.quorum().lease_until()))
    }

    /// Who holds a lease. `None` if it is free, if this node has no view of the voters' history, or
    /// if the view names this process although its lease has ended.
    pub fn holder(&self, lease: &LeaseName) -> Option<Holder> {
        let view = self.quorum().view().filter(|_| !self.quorum().is_diverged())?;
        let grant = view.leases.get(lease)?;
        let own = self.identity();
        if (&grant.owner.id, grant.owner.boot) == (&own.id, own.boot)
            && self.quorum().holds(lease).is_none()
        {
            return None;
        }
        // The address of a later incarnation would lead to a process that does not hold the lease.
        let peer = match self.member(&grant.owner.id) {
            Some(member) if member.record.identity == grant.owner => Some(member.record.into()),
            _ => None,
        };
        Some(Holder {
            identity: grant.owner.clone(),
            token: grant.token,
            cluster_id: view.cluster_id,
            peer,
            has_ended: self.has_ended(&grant.owner),
        })
    }

    /// Whether this node knows that an incarnation no longer runs, even if the view does not say so
    /// yet.
    fn has_ended(&self, holder: &Identity) -> bool {
        let key = holder.id.key();
        let Some(record) = self.membership.members.record(key) else { return false };
        if record.identity == *holder {
            return record.status == Status::Left || self.ended_members().contains(&key);
        }
        // Another name may have the same hash.
        record.identity.id == holder.id && record.identity.incarnation > holder.incarnation
    }

    /// Why a request of this node for a lease has to wait at `now`. `None` if this node holds the
    /// lease or knows of no obstacle.
    pub fn why_waiting(&self, now: Now, lease: &LeaseName) -> Option<LeaseWait> {
        if self.quorum().is_diverged() {
            return Some(LeaseWait::OtherHistory);
        }
        if self.quorum().view().is_none() {
            return Some(match self.config().voters() {
                _ if self.quorum().store().is_some() => LeaseWait::Store,
                _ if !self.is_ready() => LeaseWait::Joining,
                [] => LeaseWait::NoVoters,
                initial_voters => {
                    LeaseWait::Bootstrapping { initial_voters: initial_voters.to_vec() }
                }
            });
        }
        // In a large cluster, the voters vouch only for nodes that vote or want a lease.
        let lacks_quorum = self.quorum().relies_on_vouchers()
            && self.quorum().lease_until().passed_on_either(now.into());
        // An outage also stops the vouchers and keeps a crashed holder listed, so it comes first.
        if (lacks_quorum || self.quorum().holds(lease).is_none())
            && self.voting.is_store_unavailable(&self.cx, &self.membership)
        {
            return Some(LeaseWait::StoreUnavailable);
        }
        if lacks_quorum {
            let lost = self.voter_health().filter(VoterHealth::is_lost);
            return Some(lost.map_or(LeaseWait::NoQuorum, LeaseWait::VotersLost));
        }
        let Some(holder) = self.holder(lease) else {
            return (self.quorum().view()?.leases.len() >= LEASES_MAX).then_some(LeaseWait::Full);
        };
        if holder.identity == *self.identity() { None } else { Some(LeaseWait::Held(holder)) }
    }
}
