//! This node's own leases, and its other pending requests to the voters.
//!
//! A lease has two parts (T1). The entry in the view is removed only by a release, an eviction or a graceful leave. The
//! handle in this process becomes invalid as soon as no majority vouches for the node, and never becomes valid again.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::events::event::Event;
use crate::core::quorum::context::Context;
use crate::core::quorum::message::{Message, Recipient, RequestKind};
use crate::core::quorum::observations::Observations;
use crate::core::types::identity::{Identity, NodeId, StorageId};
use crate::core::types::quorum_status::{Denial, LeaseState, QuorumStatus};
use crate::core::view::{Epoch, Grant, LEASES_MAX, LeaseLength, LeaseName, Names, View, Voters};

/// A request for other voters or for a higher cluster version expires after this time, so that it cannot take effect
/// when the operator no longer expects it.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(60);

/// How often a node tells all voters that it waits for a held lease, so that one lost datagram does not cost its place.
const ANNOUNCEMENTS: u8 = 3;

/// The local state of a lease.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Wanted {
    /// The node is waiting to be granted the lease.
    Grant {
        /// The number of its request.
        request: u64,
    },
    /// The node holds the lease.
    Held {
        /// The fencing token of the lease.
        token: Epoch,
    },
    /// The node is releasing the lease. The handle is invalid.
    Return {
        /// The fencing token of the lease.
        token: Epoch,
        /// Whether to request the lease again afterwards.
        again: bool,
    },
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Leases {
    wanted: BTreeMap<LeaseName, Wanted>,
    /// The requests that are not about a lease: to leave, to change the voters (or abort a change), to change the lease
    /// length, and to raise the cluster version. There is at most one of each.
    pending: Vec<PendingRequest>,
    /// For each recently requested lease: how many announcements are left, and the earliest time of the next.
    announcements: BTreeMap<LeaseName, (u8, Duration)>,
    last_number: u64,
    /// When to send the requests again.
    due: Option<Duration>,
    /// The position of the voter that gets requests first.
    first_voter: usize,
    /// How many voters have been tried without success, and since when the current one has been tried.
    tries: usize,
    tried_since: Option<Duration>,
}

#[derive(Debug, Clone)]
struct PendingRequest {
    number: u64,
    kind: RequestKind,
    /// The voters and the time when the request was submitted.
    voters: Option<Voters>,
    since: Duration,
}

/// Commands and queries.
impl Leases {
    /// Request numbers start at a random value, so that a denial for a previous incarnation matches no request.
    pub(crate) fn new(last_number: u64) -> Self {
        Self { last_number, ..Self::default() }
    }

    pub(crate) fn acquire(&mut self, cx: &mut Context, standing: QuorumStatus, lease: &LeaseName) -> bool {
        let full = self.wanted.len() >= LEASES_MAX;
        match self.wanted.get_mut(lease) {
            Some(Wanted::Return { again, .. }) => !std::mem::replace(again, true),
            None if !full => {
                self.want(lease.clone());
                self.send_now(cx, standing);
                true
            }
            _ => false,
        }
    }

    pub(crate) fn release(&mut self, cx: &mut Context, standing: QuorumStatus, lease: &LeaseName) -> bool {
        match self.wanted.get_mut(lease) {
            // If the lease is granted after all, the grant matches no request and is released at once.
            Some(Wanted::Grant { .. }) => self.wanted.remove(lease).is_some(),
            Some(&mut Wanted::Held { token }) => {
                self.wanted.insert(lease.clone(), Wanted::Return { token, again: false });
                self.send_now(cx, standing);
                true
            }
            Some(Wanted::Return { again, .. }) => std::mem::take(again),
            None => false,
        }
    }

    /// Releases all leases, and drops all other requests.
    pub(crate) fn cancel_all(&mut self, cx: &mut Context, standing: QuorumStatus) {
        for lease in self.wanted.keys().cloned().collect::<Vec<_>>() {
            self.release(cx, standing, &lease);
        }
        self.pending.clear();
    }

    pub(crate) fn set_length(&mut self, cx: &mut Context, standing: QuorumStatus, length: LeaseLength) {
        // A request for the current length would never complete, since no view follows from it. It would stay pending
        // and undo a later change by another node.
        if cx.view().is_some_and(|view| view.vouch_for == length) {
            self.pending
                .retain(|p| !matches!(p.kind, RequestKind::SetVouch { .. }) || p.kind.raises_to().is_some());
            cx.emit(Event::RequestDenied { reason: Denial::Unchanged });
        } else {
            self.submit(cx, standing, RequestKind::SetVouch { length });
        }
    }

    /// Submits a request, which replaces any earlier one about the same thing.
    pub(crate) fn submit(&mut self, cx: &mut Context, standing: QuorumStatus, kind: RequestKind) {
        let of_voters =
            |kind: &RequestKind| matches!(kind, RequestKind::Change { .. } | RequestKind::Unseal { .. });
        let class = |kind: &RequestKind| (std::mem::discriminant(kind), kind.raises_to().is_some());
        self.pending.retain(|p| !(of_voters(&p.kind) && of_voters(&kind) || class(&p.kind) == class(&kind)));
        let (number, voters) = (self.next_number(), cx.view().map(|view| view.electorate.voters.clone()));
        self.pending.push(PendingRequest { number, kind, voters, since: cx.now.boot });
        self.send_now(cx, standing);
    }

    /// Continues with the leases of the previous process of this incarnation (H1).
    pub(crate) fn take_over(&mut self, leases: Vec<(LeaseName, Epoch)>) {
        self.wanted.extend(leases.into_iter().map(|(lease, token)| (lease, Wanted::Held { token })));
    }

    pub(crate) fn token(&self, lease: &LeaseName) -> Option<Epoch> {
        if let Wanted::Held { token } = self.wanted.get(lease)? { Some(*token) } else { None }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&LeaseName, Wanted)> {
        self.wanted.iter().map(|(lease, wanted)| (lease, *wanted))
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.wanted.is_empty() && self.pending.is_empty()
    }

    pub(crate) fn needs_vouchers(&self) -> bool {
        !self.wanted.is_empty()
    }

    pub(crate) fn requested_voters(&self) -> Option<(&Names, Duration)> {
        self.pending.iter().find_map(|request| match &request.kind {
            RequestKind::Change { voters, .. } => Some((voters, request.since)),
            _ => None,
        })
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        self.due
    }

    pub(crate) fn hash_state(&self, into: &mut impl Hasher) {
        (&self.wanted, self.last_number).hash(into);
        self.pending.iter().for_each(|p| (p.number, &p.kind, &p.voters).hash(into));
    }

    fn want(&mut self, lease: LeaseName) {
        let request = self.next_number();
        self.announcements.insert(lease.clone(), (ANNOUNCEMENTS, Duration::ZERO));
        self.wanted.insert(lease, Wanted::Grant { request });
    }

    fn next_number(&mut self) -> u64 {
        self.last_number = self.last_number.wrapping_add(1);
        self.last_number
    }
}

/// The effects of the quorum status and of new views.
impl Leases {
    /// Handles a change of the quorum status. Outside the quorum, all handles become invalid for good.
    pub(crate) fn on_standing(&mut self, cx: &mut Context, standing: QuorumStatus) {
        let how = if standing == QuorumStatus::Evicted { LeaseState::Lost } else { LeaseState::Expired };
        for (lease, wanted) in self.wanted.iter_mut().filter(|_| standing != QuorumStatus::InQuorum) {
            if let Wanted::Held { token } = *wanted {
                *wanted = Wanted::Return { token, again: false };
                report(cx, lease, Some(token), how);
            }
        }
        self.due = Some(cx.now.boot);
    }

    /// Warns that all held leases expire in `remaining`. With `None`, withdraws that warning.
    pub(crate) fn report_danger(&self, cx: &mut Context, remaining: Option<Duration>) {
        for (lease, wanted) in self.iter() {
            let Wanted::Held { token } = wanted else { continue };
            match remaining {
                Some(remaining) => report(cx, lease, Some(token), LeaseState::Endangered { remaining }),
                None => cx.emit(Event::LeaseSafe { lease: lease.clone(), token }),
            }
        }
    }

    /// Applies a newly stored view, which may grant, revoke or release leases, and complete other requests.
    pub(crate) fn on_stored(&mut self, cx: &mut Context, view: &View, standing: QuorumStatus) {
        let own = cx.identity.clone();
        for (lease, grant) in view.leases.iter().filter(|(_, grant)| grant.owner == own) {
            self.on_grant(cx, standing, lease, grant);
        }
        let owns = |lease: &LeaseName, token: Epoch| {
            view.leases.get(lease).is_some_and(|grant| grant.owner == own && grant.token == token)
        };
        let ended = self.wanted.extract_if(.., |lease, wanted| match *wanted {
            Wanted::Grant { .. } => false,
            Wanted::Held { token } | Wanted::Return { token, .. } => !owns(lease, token),
        });
        for (lease, wanted) in ended.collect::<Vec<_>>() {
            match wanted {
                Wanted::Held { token } => report(cx, &lease, Some(token), LeaseState::Lost),
                Wanted::Return { token, again } => {
                    report(cx, &lease, Some(token), LeaseState::Released);
                    if again {
                        self.want(lease);
                    }
                }
                Wanted::Grant { .. } => {}
            }
        }
        self.pending.retain(|request| !request.is_done(&own, view));
        self.drop_superseded(cx, view);
        if self.is_idle() {
            self.reset_voter();
        } else {
            // The view may have removed an obstacle, so retry. Keep the current voter: otherwise every decision would
            // send this node back to the first voter, even if that one is unreachable (L3).
            self.due = Some(cx.now.boot);
        }
    }

    /// Handles a lease that the view grants to this process. Any grant but the requested one is released at once.
    fn on_grant(&mut self, cx: &mut Context, standing: QuorumStatus, lease: &LeaseName, grant: &Grant) {
        let token = grant.token;
        let next = match self.wanted.get(lease) {
            Some(&Wanted::Grant { request })
                if request == grant.request && standing == QuorumStatus::InQuorum =>
            {
                report(cx, lease, Some(token), LeaseState::Granted);
                Wanted::Held { token }
            }
            Some(Wanted::Held { token } | Wanted::Return { token, .. }) if *token == grant.token => return,
            // The grant came too late to be used, or answers an earlier request. Request the lease again if it is
            // wanted.
            Some(Wanted::Grant { .. } | Wanted::Return { again: true, .. }) => {
                Wanted::Return { token, again: true }
            }
            _ => Wanted::Return { token, again: false },
        };
        self.wanted.insert(lease.clone(), next);
    }

    pub(crate) fn on_denied(&mut self, cx: &mut Context, number: u64, reason: Denial) {
        let denied = Wanted::Grant { request: number };
        if let Some((lease, _)) = self.wanted.extract_if(.., |_, wanted| *wanted == denied).next() {
            report(cx, &lease, None, LeaseState::Denied(reason));
        }
        self.deny(cx, reason, |request| request.number == number);
    }

    /// Drops the pending requests that match, and reports the reason if there were any.
    fn deny(&mut self, cx: &mut Context, reason: Denial, matches: impl Fn(&PendingRequest) -> bool) {
        if self.pending.extract_if(.., |request| matches(request)).count() > 0 {
            cx.emit(Event::RequestDenied { reason });
        }
    }

    /// Drops a request for other voters once the voters have changed in another way. The newest decision stands.
    fn drop_superseded(&mut self, cx: &mut Context, view: &View) {
        let Some(request) = self.pending.iter_mut().find(|request| request.changes_voters()) else { return };
        let voters = request.voters.get_or_insert_with(|| view.electorate.voters.clone());
        if view.electorate.next.is_none() && *voters != view.electorate.voters {
            self.deny(cx, Denial::Overtaken, PendingRequest::changes_voters);
        }
    }

    /// Drops expired requests for a higher cluster version, and for other voters unless the change is in progress.
    fn drop_expired(&mut self, cx: &mut Context) {
        let (now, joint) = (cx.now.boot, cx.view().is_some_and(|view| view.electorate.next.is_some()));
        let expired = |request: &PendingRequest| now >= request.since + REQUEST_TIMEOUT;
        self.deny(cx, Denial::Lapsed, |request| !joint && request.changes_voters() && expired(request));
        self.deny(cx, Denial::Lapsed, |request| request.kind.raises_to().is_some() && expired(request));
    }
}

/// Sending requests.
impl Leases {
    fn send_now(&mut self, cx: &mut Context, standing: QuorumStatus) {
        self.due = Some(cx.now.boot);
        self.send_requests(cx, standing);
    }

    /// Sends all requests that can be granted now to one voter, if the retry timer is due.
    pub(crate) fn send_requests(&mut self, cx: &mut Context, standing: QuorumStatus) {
        let (now, timeout) = (cx.now.boot, 2 * cx.settings.ballot_timeout);
        self.announce(cx, standing);
        if self.due.take_if(|due| *due <= now).is_none() {
            return;
        }
        self.drop_expired(cx);
        let Some(view) = cx.view().cloned() else {
            self.due = (!self.is_idle()).then_some(now + timeout);
            return;
        };
        let requests = self.requests(&view, standing);
        if requests.is_empty() {
            return self.reset_voter();
        }
        if standing == QuorumStatus::Evicted {
            return;
        }
        self.due = Some(now + timeout);
        if *self.tried_since.get_or_insert(now) + timeout <= now {
            (self.tries, self.tried_since) = (self.tries + 1, Some(now));
        }
        let voters = &view.electorate.voters;
        let turn = (self.first_voter + self.tries) % voters.len().max(1);
        let Some(&voter) = voters.keys().nth(turn) else {
            return;
        };
        for (number, wish) in requests {
            cx.send(Recipient::Voter(voter), Message::Request { owner: cx.identity.clone(), number, wish });
        }
    }

    /// Sends the request for a lease that another node holds to all voters, which record its place in the queue (T5).
    fn announce(&mut self, cx: &mut Context, standing: QuorumStatus) {
        self.announcements.retain(|lease, (left, not_before)| {
            let Some(&Wanted::Grant { request: number }) = self.wanted.get(lease) else { return false };
            // The lease may be free by the time that the request arrives, and a grant outside the quorum is lost.
            let due = standing == QuorumStatus::InQuorum && cx.now.boot >= *not_before;
            if let Some(view) = cx.view().filter(|view| due && view.leases.contains(lease)).cloned() {
                let (owner, wish) = (cx.identity.clone(), RequestKind::Acquire { lease: lease.clone() });
                cx.send_voters(&view, &Message::Request { owner, number, wish });
                (*left, *not_before) = (*left - 1, cx.now.boot + cx.settings.ballot_timeout);
            }
            *left > 0
        });
    }

    fn requests(&self, view: &View, standing: QuorumStatus) -> Vec<(u64, RequestKind)> {
        let leases = self.iter().filter_map(|(lease, wanted)| match wanted {
            // Request only a free lease, and only in quorum: a grant that arrives outside the quorum is lost.
            Wanted::Grant { request }
                if standing == QuorumStatus::InQuorum && !view.leases.contains(lease) =>
            {
                Some((request, RequestKind::Acquire { lease: lease.clone() }))
            }
            Wanted::Return { token, .. } => Some((0, RequestKind::Release { lease: lease.clone(), token })),
            Wanted::Grant { .. } | Wanted::Held { .. } => None,
        });
        // Name the current voter configuration each time, since a request may outlive the one that it began under.
        let others = self.pending.iter().map(|p| (p.number, p.kind.clone().bound_to(view.electorate.since)));
        leases.chain(others).collect()
    }

    /// Chooses the voter that gets requests first: the first that this node trusts and that is not suspended, as in D4.
    pub(crate) fn choose_first_voter(&mut self, cx: &Context, seen: &dyn Observations) {
        // Changing the order during an attempt could skip a voter again and again (L3).
        let Some(view) = cx.view().filter(|_| self.tried_since.is_none()) else { return };
        let is_up = |(storage, name): (&StorageId, &NodeId)| {
            !view.suspended.contains(name) && (*storage == cx.identity.storage || seen.trusts(storage, name))
        };
        self.first_voter = view.electorate.voters.iter().position(is_up).unwrap_or_default();
    }

    /// Sends the next request to the first voter again, which so receives the requests of all nodes.
    fn reset_voter(&mut self) {
        (self.tries, self.tried_since) = (0, None);
    }
}

impl PendingRequest {
    fn changes_voters(&self) -> bool {
        matches!(self.kind, RequestKind::Change { .. })
    }

    fn is_done(&self, own: &Identity, view: &View) -> bool {
        let config = &view.electorate;
        match &self.kind {
            RequestKind::Leave => view.is_gone(&own.id, own.incarnation),
            RequestKind::SetVouch { length } => match self.kind.raises_to() {
                Some(version) => view.cluster_version() >= version,
                None => view.vouch_for == *length,
            },
            RequestKind::Unseal { .. } => config.next.is_none(),
            // The same names may stand for new storage ids, so the ids must have changed. An abort changes neither.
            RequestKind::Change { voters, .. } => {
                self.voters.as_ref() != Some(&config.voters)
                    && config.next.is_none()
                    && config.voters.len() == voters.len()
                    && config.voters.iter().all(|(_, name)| voters.contains(name))
            }
            RequestKind::Acquire { .. } | RequestKind::Release { .. } => false,
        }
    }
}

fn report(cx: &mut Context, lease: &LeaseName, token: Option<Epoch>, state: LeaseState) {
    cx.emit(Event::Lease { lease: lease.clone(), token, state });
}
