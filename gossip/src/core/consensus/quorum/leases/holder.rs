//! This node's own leases, and its other pending requests to the voters.
//!
//! A lease has two parts (T1). The entry in the view is removed only by a release, an eviction or a
//! graceful leave. The handle in this process becomes invalid as soon as no majority vouches for
//! the node, and never becomes valid again.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::mem::discriminant;
use std::time::Duration;

use super::announcements::Announcements;
use crate::core::consensus::quorum::context::Context;
use crate::core::consensus::quorum::message::{Message, Recipient, RequestKind};
use crate::core::consensus::quorum::observations::Observations;
use crate::core::events::event::Event;
use crate::core::types::identity::Identity;
use crate::core::types::quorum_status::{Denial, LeaseState, QuorumStatus};
use crate::core::types::view::{
    Epoch, Grant, LEASES_MAX, LeaseLength, LeaseName, Names, Setting, View, Voters,
};

/// A request for other voters or for a higher cluster version expires after this time, so that it
/// cannot take effect when the operator no longer expects it. It leaves time for a candidate to
/// start, or for a voter to restart.
const REQUEST_TIMEOUT: Duration = Duration::from_mins(1);
/// It is denied so many ballot timeouts after it was last sent. A voter keeps a request for eight,
/// and its proposal for eight more.
const DENIAL_DELAY_TIMEOUTS: u32 = 16;

/// After how many ballot timeouts a node repeats its requests, to the next voter. That allows one
/// for each phase of a ballot. With fewer, two voters would compete for one request. With more, a
/// dead voter would delay it for longer (L3).
const RETRY_TIMEOUTS: u32 = 2;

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
    /// The node is leaving, and lets the lease expire because work may still rely on it. The handle
    /// is invalid.
    Abandoned {
        /// The fencing token of the lease.
        token: Epoch,
    },
}

impl Wanted {
    fn is_abandoned(&self) -> bool {
        matches!(self, Self::Abandoned { .. })
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Leases {
    wanted: BTreeMap<LeaseName, Wanted>,
    /// The requests that are not about a lease: to leave, to change the voters (or abort a change),
    /// to change the lease length, and to raise the cluster version. There is at most one of each.
    pending: Vec<PendingRequest>,
    announcements: Announcements,
    last_number: u64,
    /// When to send the requests again.
    due: Option<Duration>,
    /// The position of the voter that gets requests first.
    first_voter: usize,
    /// How many voters have been tried without success, and since when the current one has been
    /// tried.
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
    /// Request numbers start at a random value, so that a denial for a previous incarnation matches
    /// no request.
    pub(crate) fn new(last_number: u64) -> Self {
        Self { last_number, ..Self::default() }
    }

    pub(crate) fn acquire(
        &mut self,
        cx: &mut Context,
        status: QuorumStatus,
        lease: &LeaseName,
    ) -> bool {
        let full = self.wanted.len() >= LEASES_MAX;
        match self.wanted.get_mut(lease) {
            Some(Wanted::Return { again: again @ false, .. }) => {
                *again = true;
                true
            }
            None if !full => {
                self.want(lease.clone());
                self.send_now(cx, status);
                true
            }
            _ => false,
        }
    }

    pub(crate) fn release(
        &mut self,
        cx: &mut Context,
        status: QuorumStatus,
        lease: &LeaseName,
    ) -> bool {
        match self.wanted.get_mut(lease) {
            // If the lease is granted after all, the grant matches no request and is released at
            // once.
            Some(Wanted::Grant { .. }) => {
                self.wanted.remove(lease);
                true
            }
            Some(&mut Wanted::Held { token }) => {
                // The handle ends before any other node is told that the lease is free (T1).
                self.wanted.insert(lease.clone(), Wanted::Return { token, again: false });
                self.send_now(cx, status);
                true
            }
            Some(Wanted::Return { again, .. }) => std::mem::take(again),
            Some(Wanted::Abandoned { .. }) | None => false,
        }
    }

    /// Ends the handle of a held lease without releasing it. Only an eviction frees it then (T1).
    pub(crate) fn abandon(&mut self, cx: &mut Context, lease: &LeaseName) {
        if let Some(token) = self.token(lease) {
            self.wanted.insert(lease.clone(), Wanted::Abandoned { token });
            report(cx, lease, Some(token), LeaseState::Expired);
        }
    }

    pub(crate) fn has_abandoned(&self) -> bool {
        self.wanted.values().any(Wanted::is_abandoned)
    }

    /// Whether the release of a lease has been sent to no voter but this node itself, so that it
    /// would end with this process.
    pub(crate) fn is_releasing_here(&self, cx: &Context, lease: &LeaseName) -> bool {
        let Some(view) = cx.view() else { return false };
        matches!(self.wanted.get(lease), Some(Wanted::Return { .. }))
            && self.tries == 0
            && view.voter_config.voters.keys().nth(self.first_voter) == Some(&cx.identity.storage)
    }

    /// Releases all leases, and drops all other requests.
    pub(crate) fn cancel_all(&mut self, cx: &mut Context, status: QuorumStatus) {
        for lease in self.wanted.keys().cloned().collect::<Vec<_>>() {
            self.release(cx, status, &lease);
        }
        self.pending.clear();
    }

    pub(crate) fn set_length(
        &mut self,
        cx: &mut Context,
        status: QuorumStatus,
        length: LeaseLength,
    ) {
        // A request for the current length would never complete, since no view follows from it. It
        // would stay pending and undo a later change by another node.
        if cx.view().is_some_and(|view| view.lease_length == length) {
            self.pending.retain(|it| !matches!(it.kind, RequestKind::Set(Setting::LeaseLength(_))));
            cx.emit(Event::RequestDenied { reason: Denial::Unchanged });
        } else {
            self.submit(cx, status, RequestKind::Set(Setting::LeaseLength(length)));
        }
    }

    /// Submits a request, which replaces any earlier one about the same thing.
    pub(crate) fn submit(&mut self, cx: &mut Context, status: QuorumStatus, kind: RequestKind) {
        self.pending.retain(|earlier| !replaces(&kind, &earlier.kind));
        let number = self.next_number();
        let voters = cx.view().map(|view| view.voter_config.voters.clone());
        self.pending.push(PendingRequest { number, kind, voters, since: cx.now.boot });
        self.send_now(cx, status);
    }

    /// Continues with the leases of the previous process of this incarnation (H1).
    pub(crate) fn take_over(&mut self, leases: Vec<(LeaseName, Epoch)>) {
        for (lease, token) in leases {
            self.wanted.insert(lease, Wanted::Held { token });
        }
    }

    pub(crate) fn token(&self, lease: &LeaseName) -> Option<Epoch> {
        if let Wanted::Held { token } = self.wanted.get(lease)? { Some(*token) } else { None }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&LeaseName, Wanted)> {
        self.wanted.iter().map(|(lease, wanted)| (lease, *wanted))
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.wanted.values().all(Wanted::is_abandoned) && self.pending.is_empty()
    }

    pub(crate) fn needs_vouchers(&self) -> bool {
        !self.wanted.is_empty()
    }

    pub(crate) fn requested_voters(&self) -> Option<(&Names, Duration)> {
        for request in &self.pending {
            if let RequestKind::Change { voters, .. } = &request.kind {
                return Some((voters, request.since));
            }
        }
        None
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        self.due
    }

    pub(crate) fn hash_state(&self, into: &mut impl Hasher) {
        (&self.wanted, self.last_number).hash(into);
        for request in &self.pending {
            (request.number, &request.kind, &request.voters).hash(into);
        }
    }

    fn want(&mut self, lease: LeaseName) {
        let request = self.next_number();
        self.announcements.begin(lease.clone());
        self.wanted.insert(lease, Wanted::Grant { request });
    }

    fn next_number(&mut self) -> u64 {
        self.last_number = self.last_number.wrapping_add(1);
        self.last_number
    }
}

/// The effects of the quorum status and of new views.
impl Leases {
    /// Handles a change of the quorum status. Outside the quorum, all handles become invalid for
    /// good.
    pub(crate) fn on_status(&mut self, cx: &mut Context, status: QuorumStatus) {
        // A change can make a request due: a release outside the quorum, or a request for a lease
        // in it.
        self.due = Some(cx.now.boot);
        let how = match status {
            QuorumStatus::InQuorum => return,
            QuorumStatus::Evicted => LeaseState::Lost,
            _ => LeaseState::Expired,
        };
        for (lease, wanted) in &mut self.wanted {
            if let Wanted::Held { token } = *wanted {
                *wanted = Wanted::Return { token, again: false };
                report(cx, lease, Some(token), how);
            }
        }
    }

    /// Warns that all held leases expire in `remaining`. With `None`, withdraws that warning.
    pub(crate) fn report_danger(&self, cx: &mut Context, remaining: Option<Duration>) {
        for (lease, wanted) in self.iter() {
            let Wanted::Held { token } = wanted else { continue };
            match remaining {
                Some(remaining) => {
                    report(cx, lease, Some(token), LeaseState::Endangered { remaining });
                }
                None => cx.emit(Event::LeaseSafe { lease: lease.clone(), token }),
            }
        }
    }

    /// Applies a newly stored view, which may grant, revoke or release leases, and complete other
    /// requests.
    pub(crate) fn on_stored(&mut self, cx: &mut Context, view: &View, status: QuorumStatus) {
        let own = cx.identity.clone();
        for (lease, grant) in view.leases.iter() {
            if grant.owner == own {
                self.on_grant(cx, status, lease, grant);
            }
        }
        let owns = |lease: &LeaseName, token: Epoch| {
            view.leases.get(lease).is_some_and(|grant| grant.owner == own && grant.token == token)
        };
        let ended = self.wanted.extract_if(.., |lease, wanted| match *wanted {
            Wanted::Grant { .. } => false,
            Wanted::Held { token } | Wanted::Return { token, .. } | Wanted::Abandoned { token } => {
                !owns(lease, token)
            }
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
                Wanted::Grant { .. } | Wanted::Abandoned { .. } => {}
            }
        }
        debug_assert!(
            self.iter().all(|(lease, wanted)| match wanted {
                Wanted::Held { token } => status == QuorumStatus::InQuorum && owns(lease, token),
                _ => true,
            }),
            "a handle is valid only in quorum, and while the stored view has its grant (T1)"
        );
        self.pending.retain(|request| !request.is_done(&own, view));
        self.drop_superseded(cx, view);
        if self.is_idle() {
            self.reset_voter();
        } else {
            // The view may have removed an obstacle, so retry. Keep the current voter: otherwise
            // every decision would send this node back to the first voter, even if that one is
            // unreachable (L3).
            self.due = Some(cx.now.boot);
        }
    }

    /// Handles a lease that the view grants to this process. Any grant but the requested one is
    /// released at once.
    fn on_grant(
        &mut self,
        cx: &mut Context,
        status: QuorumStatus,
        lease: &LeaseName,
        grant: &Grant,
    ) {
        let token = grant.token;
        let next = match self.wanted.get(lease) {
            Some(&Wanted::Grant { request })
                if request == grant.request && status == QuorumStatus::InQuorum =>
            {
                report(cx, lease, Some(token), LeaseState::Granted);
                Wanted::Held { token }
            }
            Some(
                Wanted::Held { token } | Wanted::Return { token, .. } | Wanted::Abandoned { token },
            ) if *token == grant.token => {
                return;
            }
            // The grant came too late to be used, or answers an earlier request. Request the lease
            // again if it is wanted.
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
    fn deny(
        &mut self,
        cx: &mut Context,
        reason: Denial,
        matches: impl Fn(&PendingRequest) -> bool,
    ) {
        let before = self.pending.len();
        self.pending.retain(|request| !matches(request));
        if self.pending.len() < before {
            cx.emit(Event::RequestDenied { reason });
        }
    }

    /// Drops a request for other voters once the voters have changed in another way. The newest
    /// decision stands.
    fn drop_superseded(&mut self, cx: &mut Context, view: &View) {
        let Some(request) = self.pending.iter_mut().find(|request| request.changes_voters()) else {
            return;
        };
        // A request that was made before the first view refers to the voters of that view.
        let voters = request.voters.get_or_insert_with(|| view.voter_config.voters.clone());
        if view.voter_config.next.is_none() && *voters != view.voter_config.voters {
            self.deny(cx, Denial::Overtaken, PendingRequest::changes_voters);
        }
    }

    fn drop_expired(&mut self, cx: &mut Context) {
        let delay = DENIAL_DELAY_TIMEOUTS * cx.settings.ballot_timeout;
        let (time, is_joint) = (cx.now.boot.saturating_sub(delay), cx.is_joint());
        self.deny(cx, Denial::Lapsed, |it| it.changes_voters() && it.has_expired(time, is_joint));
        self.deny(cx, Denial::Lapsed, |request| request.has_expired(time, is_joint));
    }
}

/// Sending requests.
impl Leases {
    fn send_now(&mut self, cx: &mut Context, status: QuorumStatus) {
        self.due = Some(cx.now.boot);
        self.send_requests(cx, status);
    }

    /// Sends all requests that can be granted now to one voter, if the retry timer is due.
    pub(crate) fn send_requests(&mut self, cx: &mut Context, status: QuorumStatus) {
        let now = cx.now.boot;
        let timeout = RETRY_TIMEOUTS * cx.settings.ballot_timeout;
        self.announcements.send(cx, status, |lease| match self.wanted.get(lease)? {
            Wanted::Grant { request } => Some(*request),
            _ => None,
        });
        if self.due.is_none_or(|due| now < due) {
            return;
        }
        self.due = None;
        self.drop_expired(cx);
        let Some(view) = cx.view().cloned() else {
            // The voters are not known yet.
            self.due = (!self.is_idle()).then_some(now + timeout);
            return;
        };
        let requests = self.requests(&view, status, now);
        if requests.is_empty() && self.pending.is_empty() {
            return self.reset_voter();
        }
        // Voters ignore an evicted incarnation, and the eviction has freed its leases.
        if status == QuorumStatus::Evicted {
            return;
        }
        self.due = Some(now + timeout);
        // Each new view makes the requests due too, so a timer of its own says when to try the next
        // voter (L3).
        let tried_since = *self.tried_since.get_or_insert(now);
        if tried_since + timeout <= now {
            self.tries += 1;
            self.tried_since = Some(now);
        }
        let voters = &view.voter_config.voters;
        let turn = (self.first_voter + self.tries) % voters.len().max(1);
        let Some(&voter) = voters.keys().nth(turn) else {
            return;
        };
        for (number, kind) in requests {
            // These do not wait for this node's write. After a slow one, a request that lapses
            // might leave when it has been denied already, and the process may end before a release
            // leaves.
            let is_urgent = kind.raises_to().is_some()
                || matches!(kind, RequestKind::Change { .. } | RequestKind::Release { .. });
            let request = Message::Request { owner: cx.identity.clone(), number, kind };
            if is_urgent {
                cx.send_at_once(Recipient::Voter(voter), request);
            } else {
                cx.send(Recipient::Voter(voter), request);
            }
        }
    }

    /// Announces all waits again if a voter is new or has restarted, because it knows no waiters
    /// (T5).
    pub(crate) fn watch_voters(&mut self, cx: &Context, observations: &dyn Observations) {
        let is_waiting = |wanted: &Wanted| matches!(wanted, Wanted::Grant { .. });
        if !self.wanted.values().any(is_waiting) {
            return;
        }
        let has_new_voter = self.announcements.note_voters(cx, observations);
        if has_new_voter {
            for (lease, _) in self.wanted.iter().filter(|(_, wanted)| is_waiting(wanted)) {
                self.announcements.begin(lease.clone());
            }
        }
    }

    fn requests(
        &self,
        view: &View,
        status: QuorumStatus,
        now: Duration,
    ) -> Vec<(u64, RequestKind)> {
        let mut requests = Vec::new();
        for (lease, wanted) in self.iter() {
            match wanted {
                // Request only a free lease, and only in quorum: a grant that arrives outside the
                // quorum is lost.
                Wanted::Grant { request }
                    if status == QuorumStatus::InQuorum && !view.leases.contains(lease) =>
                {
                    requests.push((request, RequestKind::Acquire { lease: lease.clone() }));
                }
                // A release needs no number, because its token identifies it.
                Wanted::Return { token, .. } => {
                    requests.push((0, RequestKind::Release { lease: lease.clone(), token }));
                }
                Wanted::Grant { .. } | Wanted::Held { .. } | Wanted::Abandoned { .. } => {}
            }
        }
        // Name the current voter configuration each time, since a request may outlive the one that
        // it began under.
        let is_joint = view.voter_config.next.is_some();
        for request in self.pending.iter().filter(|it| !it.has_expired(now, is_joint)) {
            requests.push((request.number, request.kind.clone().bound_to(view.voter_config.since)));
        }
        requests
    }

    /// Chooses the voter that gets requests first: the first that this node trusts and that is not
    /// suspended, as in D4.
    pub(crate) fn choose_first_voter(&mut self, cx: &Context, observations: &dyn Observations) {
        // Changing the order during an attempt could skip a voter again and again (L3).
        if self.tried_since.is_some() {
            return;
        }
        let Some(view) = cx.view() else { return };
        let first_up = view.voter_config.voters.iter().position(|(storage, name)| {
            !view.suspended.contains(name)
                && (*storage == cx.identity.storage || observations.trusts(storage, name))
        });
        self.first_voter = first_up.unwrap_or_default();
    }

    /// Sends the next request to the first voter again, which so receives the requests of all
    /// nodes.
    fn reset_voter(&mut self) {
        self.tries = 0;
        self.tried_since = None;
    }
}

impl PendingRequest {
    /// A request for a higher cluster version expires, and one for other voters unless the change
    /// is in progress.
    fn has_expired(&self, now: Duration, is_joint: bool) -> bool {
        let expires = self.kind.raises_to().is_some() || (self.changes_voters() && !is_joint);
        expires && now >= self.since + REQUEST_TIMEOUT
    }

    fn changes_voters(&self) -> bool {
        matches!(self.kind, RequestKind::Change { .. })
    }

    fn is_done(&self, own: &Identity, view: &View) -> bool {
        let config = &view.voter_config;
        match &self.kind {
            RequestKind::Leave => view.has_tombstone(&own.id, own.incarnation),
            RequestKind::Set(Setting::LeaseLength(length)) => view.lease_length == *length,
            RequestKind::Set(Setting::ClusterVersion { version, .. }) => {
                view.cluster_version >= *version
            }
            RequestKind::AbortJoint { .. } => config.next.is_none(),
            // The same names may stand for new storage ids, so the ids must have changed. An abort
            // changes neither.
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

/// Whether two requests are about the same thing, so that the later one replaces the earlier.
fn replaces(later: &RequestKind, earlier: &RequestKind) -> bool {
    use RequestKind::{AbortJoint, Change, Set};
    match (later, earlier) {
        (Change { .. } | AbortJoint { .. }, Change { .. } | AbortJoint { .. }) => true,
        (Set(later), Set(earlier)) => discriminant(later) == discriminant(earlier),
        _ => discriminant(later) == discriminant(earlier),
    }
}

fn report(cx: &mut Context, lease: &LeaseName, token: Option<Epoch>, state: LeaseState) {
    cx.emit(Event::Lease { lease: lease.clone(), token, state });
}
