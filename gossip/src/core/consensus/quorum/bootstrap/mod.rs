//! Bootstrapping a cluster: all initial voters must persist the same list before any of them votes
//! (I1). They first compare their lists, so that a wrong setting leaves nothing on their disks.

mod diagnostics;

use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

use self::diagnostics::Diagnostics;
use super::context::Context;
use super::message::{Envelope, Message, Recipient};
use super::observations::Observations;
use super::output::Output;
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::view::{ClusterId, Epoch, InitialVoters, Names, View, Voters};

/// For how many intervals a sole initial voter listens for an existing cluster before it creates
/// one (I5). The voters of such a cluster contact it every five intervals, so this allows for one
/// lost request. It delays every first start.
const LISTEN_INTERVALS: u32 = 10;
/// The number of intervals between two announcements of the list. It sets what a lost one costs.
const ANNOUNCE_INTERVALS: u32 = 2;

#[derive(Debug, Clone, Default)]
pub(super) struct Bootstrap {
    /// The list that this node offers before it agrees to one, and the storage ids whose
    /// configurations have matched it.
    offer: Option<(InitialVoters, BTreeSet<StorageId>)>,
    /// The storage ids that are known to have the same list.
    agreed: BTreeSet<StorageId>,
    /// When to announce the list again.
    next_announcement: Duration,
    /// Whether another node has shown that a cluster exists. This node then bootstraps none.
    cluster_exists: bool,
    /// Whether this node still waits for its seeds, which may know of a cluster.
    waiting: bool,
    /// Set if this node's list is void: the other cluster id that a storage id on the list is bound
    /// to.
    void: Option<ClusterId>,
    diagnostics: Diagnostics,
}

impl Bootstrap {
    pub(super) fn set_waiting(&mut self, waiting: bool) {
        self.waiting = waiting;
    }

    pub(super) fn note_epoch(&mut self, epoch: Option<Epoch>) {
        self.cluster_exists |= epoch.is_some();
    }

    /// Whether the bootstrap has finished or can no longer succeed.
    fn is_over(&self, cx: &Context) -> bool {
        cx.newest_view().is_some() || cx.hard_state.is_broken() || self.void.is_some()
    }

    /// Until there is a cluster: offers the list of initial voters to the others, or announces it
    /// if it is persisted.
    pub(super) fn handle_timeout(&mut self, cx: &mut Context, observations: &dyn Observations) {
        if self.is_over(cx)
            || cx.settings.initial_voters.is_empty()
            || cx.now.boot < self.next_announcement
        {
            return;
        }
        if cx.settings.initial_voters.len() == 1
            && cx.now.boot < cx.started + LISTEN_INTERVALS * cx.settings.interval
        {
            return;
        }
        self.next_announcement = cx.now.boot + ANNOUNCE_INTERVALS * cx.settings.interval;
        if own_list(cx).is_none() {
            // An existing cluster has priority, and a seed that has not answered yet may know of
            // one (I1).
            if self.cluster_exists || self.waiting {
                return;
            }
            let Some(list) = gather(cx, observations) else { return };
            if list.voters.len() > 1 {
                return self.make_offer(cx, list);
            }
            self.agree(cx, list);
        }
        announce(cx, None);
        self.try_create_view(cx);
    }

    /// Asks the other nodes on the list whether it matches their configurations.
    fn make_offer(&mut self, cx: &mut Context, list: InitialVoters) {
        let offer = Message::BootstrapOffer { initial_voters: list.clone(), is_reply: false };
        send_to_others(cx, &list, &offer);
        if self.offer.as_ref().is_none_or(|(earlier, _)| *earlier != list) {
            self.offer = Some((list, BTreeSet::from([cx.identity.storage])));
        }
    }

    /// Replies to an offer that matches, and agrees to this node's own offer once all have replied.
    pub(super) fn on_offer(
        &mut self,
        cx: &mut Context,
        sender: Recipient,
        from: StorageId,
        list: &InitialVoters,
        is_reply: bool,
    ) {
        let is_acceptable = self.check_list(cx, sender, from, list);
        if !is_acceptable {
            return;
        }
        if own_list(cx).is_some() {
            return announce(cx, Some(sender));
        }
        if self.cluster_exists || self.is_over(cx) {
            return;
        }
        if !is_reply {
            let reply = Message::BootstrapOffer { initial_voters: list.clone(), is_reply: true };
            cx.send(sender, reply);
        }
        let Some((_, matched)) = self.offer.as_mut().filter(|(ours, _)| ours == list) else {
            return;
        };
        matched.insert(from);
        if matched.len() == list.voters.len() {
            self.agree(cx, list.clone());
            announce(cx, None);
        }
    }

    /// Returns whether another node's list is one that this node has, or could agree to. Reports
    /// any other.
    fn check_list(
        &mut self,
        cx: &mut Context,
        sender: Recipient,
        from: StorageId,
        list: &InitialVoters,
    ) -> bool {
        if !list.has(&from) {
            cx.refused += 1;
            return false;
        }
        // A view that is still being written counts too.
        let conflicts = match (cx.newest_view(), own_list(cx)) {
            (Some(view), _) => list.id() != view.cluster_id,
            (None, Some(ours)) => ours != list,
            (None, None) => cx.hard_state.is_broken() || !is_configured(cx, list),
        };
        if conflicts {
            self.diagnostics.reject(cx, sender, from, list);
        }
        !conflicts
    }

    /// Persists the list. This storage id will never agree to another.
    fn agree(&mut self, cx: &mut Context, list: InitialVoters) {
        debug_assert!(own_list(cx).is_none(), "a storage id agrees to at most one list (I1)");
        cx.hard_state.change(|durable| durable.initial_voters = Some(list));
        self.offer = None;
        self.agreed.clear();
    }

    /// Marks this node's list as void if a storage id on it is bound to another list or cluster
    /// (I1).
    ///
    /// No storage id agrees to a second list, so this one can never become complete. Nor was it
    /// complete before: a node that follows a cluster without having agreed to its list has agreed
    /// to none, or to a void one.
    pub(super) fn note_other_cluster(&mut self, cx: &Context, envelope: &Envelope) {
        let Some(ours) = own_list(cx) else { return };
        let bound_to = match &envelope.message {
            Message::Bootstrap { initial_voters, .. } => initial_voters.id(),
            _ => envelope.cluster_id,
        };
        if ours.has(&envelope.from) && bound_to != ours.id() && bound_to != ClusterId(0) {
            self.void = Some(bound_to);
        }
    }

    /// The only cluster that this node may follow, if it has agreed to a list: that of the list or,
    /// if the list is void, the one that made it void.
    pub(super) fn bound_cluster(&self, cx: &Context) -> Option<ClusterId> {
        let list = own_list(cx)?;
        Some(self.void.unwrap_or_else(|| list.id()))
    }

    pub(super) fn on_announcement(
        &mut self,
        cx: &mut Context,
        sender: Recipient,
        from: StorageId,
        list: &InitialVoters,
        complete: bool,
    ) {
        let is_acceptable = self.check_list(cx, sender, from, list);
        if !is_acceptable {
            return;
        }
        if cx.newest_view().is_some() {
            // The cluster exists. Tell an initial voter that does not know this yet.
            if !complete {
                announce(cx, Some(sender));
            }
            return;
        }
        if own_list(cx).is_none() {
            if self.cluster_exists {
                // The sender does not know of the existing cluster. This node follows that cluster
                // instead.
                return;
            }
            self.agree(cx, list.clone());
            announce(cx, Some(sender));
        }
        self.agreed.insert(from);
        if complete {
            // The sender has received the list from all nodes on it.
            self.agreed.extend(list.voters.keys().copied());
        }
        self.try_create_view(cx);
    }

    pub(super) fn on_conflict(&mut self, cx: &mut Context, from: StorageId, names: &Names) {
        if cx.view().is_none() {
            self.diagnostics.report_conflict(cx, from, names.keys().cloned().collect(), None);
        }
    }

    /// Whether this node has bootstrapped a cluster alone and is still its only voter, while the
    /// cluster `other`, which has these voters, lists its name too (I5). It has then most likely
    /// lost its storage and started with its old options.
    pub(super) fn is_duplicate(cx: &Context, other: ClusterId, voters: &Names) -> bool {
        let (Some(view), Some(list)) = (cx.voting(), own_list(cx)) else { return false };
        let alone = list.id() == view.cluster_id
            && list.voters.len() == 1
            && view.voter_config.voters == list.voters;
        alone
            && other != view.cluster_id
            && other != ClusterId(0)
            && voters.contains(&cx.identity.id)
    }

    /// Creates view 0 if all nodes on the list have agreed to it.
    fn try_create_view(&mut self, cx: &mut Context) {
        if self.is_over(cx) {
            return;
        }
        let Some(list) = own_list(cx) else { return };
        // This node's own agreement counts once it is persisted.
        let stored = cx.hard_state.stored().initial_voters.as_ref() == Some(list);
        if !list
            .voters
            .keys()
            .all(|id| *id == cx.identity.storage && stored || self.agreed.contains(id))
        {
            return;
        }
        let view = Arc::new(list.view());
        cx.newest_hash = View::hash(&view);
        cx.hard_state.change(|durable| {
            durable.lease_length_max = durable.lease_length_max.max(Some(view.lease_length));
            durable.view = Some(view.clone());
        });
        cx.push(Output::Adopted { view, before: None, decided_here: false });
        announce(cx, None);
    }

    /// Periodically tells the user what the bootstrap is waiting for. `has_requests` says whether
    /// this node needs voters.
    pub(super) fn report_missing(
        &mut self,
        cx: &mut Context,
        observations: &dyn Observations,
        has_requests: bool,
    ) {
        if self.diagnostics.is_due(cx) {
            let awaits_view = self.cluster_exists && cx.newest_view().is_none() && !cx.outdated;
            self.diagnostics.report_missing(
                cx,
                self.missing(cx, observations, has_requests),
                awaits_view,
            );
        }
    }

    /// The initial voters that the bootstrap waits for. `None` if there is a cluster, if something
    /// else prevents one, or if this node does not need one. A voter that has another list is
    /// reported as that instead.
    fn missing(
        &self,
        cx: &Context,
        observations: &dyn Observations,
        has_requests: bool,
    ) -> Option<Vec<NodeId>> {
        let configured = &cx.settings.initial_voters;
        let own = &cx.identity;
        if self.is_over(cx) || self.cluster_exists {
            return None;
        }
        let mut names = Vec::new();
        if let Some(list) = own_list(cx) {
            for (id, name) in list.voters.iter() {
                if !self.agreed.contains(id)
                    && *id != own.storage
                    && !self.diagnostics.disagrees(id)
                {
                    names.push(name.clone());
                }
            }
        } else if let Some((list, matched)) = &self.offer {
            for (id, name) in list.voters.iter() {
                if !matched.contains(id) && !self.diagnostics.disagrees(id) {
                    names.push(name.clone());
                }
            }
        } else if configured.contains(&own.id) {
            for name in configured {
                // A node without storage cannot vote, so it is as good as missing.
                if observations
                    .identity(name)
                    .is_none_or(|heard| heard.storage == StorageId::default())
                {
                    names.push(name.clone());
                }
            }
        } else {
            // A node that is not an initial voter cannot tell which of them are missing.
            return if has_requests { Some(configured.clone()) } else { None };
        }
        (!names.is_empty()).then_some(names)
    }

    pub(super) fn hash_state(&self, into: &mut impl Hasher) {
        (&self.offer, &self.agreed, self.void).hash(into);
    }
}

/// The list that this node has agreed to, which may not be persisted yet.
fn own_list(cx: &Context) -> Option<&InitialVoters> {
    cx.hard_state.newest().initial_voters.as_ref()
}

/// The list of initial voters, once this node has heard each of them directly and so knows their
/// storage ids.
fn gather(cx: &Context, observations: &dyn Observations) -> Option<InitialVoters> {
    let own = &cx.identity;
    let configured = &cx.settings.initial_voters;
    let mut voters = Voters::default();
    for name in configured {
        let storage =
            if *name == own.id { own.storage } else { observations.identity(name)?.storage };
        let fits = voters.insert(storage, name.clone());
        if !fits || storage == StorageId::default() {
            return None;
        }
    }
    // The list is shorter if two names have the same storage id, as after a data directory was
    // copied.
    let complete = configured.contains(&own.id) && voters.len() == configured.len();
    complete.then_some(InitialVoters { voters, lease_length: cx.settings.lease_length })
}

/// Whether a list matches this node's configuration, and has its storage id.
fn is_configured(cx: &Context, list: &InitialVoters) -> bool {
    let mut configured = cx.settings.initial_voters.clone();
    let mut names = list.names();
    configured.sort_unstable();
    names.sort_unstable();
    configured == names
        && list.voters.get(&cx.identity.storage) == Some(&cx.identity.id)
        && list.lease_length == cx.settings.lease_length
}

/// Announces this node's list to all other nodes on it, or only to `to`.
fn announce(cx: &mut Context, to: Option<Recipient>) {
    let cluster = cx.newest_view().map(|view| view.cluster_id);
    let Some(list) = own_list(cx) else { return };
    // If this node follows another cluster, its list was void and is no longer announced.
    if cluster.is_some_and(|id| id != list.id()) {
        return;
    }
    let message = Message::Bootstrap { initial_voters: list.clone(), complete: cluster.is_some() };
    if let Some(to) = to {
        return cx.send(to, message);
    }
    send_to_others(cx, &list.clone(), &message);
}

fn send_to_others(cx: &mut Context, list: &InitialVoters, message: &Message) {
    for (storage, name) in list.voters.iter() {
        if *storage != cx.identity.storage {
            cx.send(Recipient::Member(name.key()), message.clone());
        }
    }
}
