//! The task's side of pools and of watches on views and lease holders: it keeps their values
//! current, so that handles read them without asking.
//!
//! While there are none, a round of the task costs one comparison here. Otherwise the members are
//! read when they have changed, with a pause between two readings that grows with their number.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{oneshot, watch};

use crate::core::Node as Core;
use crate::core::driver_api::pool::{Snapshot, Tracker};
use crate::core::driver_api::{ClusterId, Epoch, Holder, LeaseName, QuorumStatus, View};

/// The pause after reading the members: this much for each member, within the bounds below. Shorter
/// pauses spend more CPU time on scans while the cluster changes, and longer ones leave a failed
/// member in a pool for longer.
const PAUSE_PER_MEMBER: Duration = Duration::from_micros(25);
const PAUSE_MIN: Duration = Duration::from_millis(5);
const PAUSE_MAX: Duration = Duration::from_millis(250);
/// In heartbeat intervals: how long pools keep their members while a new incarnation of this node
/// rejoins. With less, a pool would empty before the member list has arrived. With more, it would
/// offer members that have failed meanwhile.
const REJOIN_INTERVALS: u32 = 10;

/// What a handle asks of the feeds.
pub(crate) enum Request {
    /// Keep this pool current.
    Pool(Box<Tracker>, oneshot::Sender<watch::Receiver<Snapshot>>),
    /// Keep the holder of this lease current.
    Holder(LeaseName, oneshot::Sender<watch::Receiver<Option<Holder>>>),
    /// Keep the view current.
    View(oneshot::Sender<watch::Receiver<Option<Arc<View>>>>),
    /// Publish what has changed without waiting for the pause to end, and say when that is done.
    Flush(oneshot::Sender<()>),
}

/// All pools and watches of a node. Dropping this empties and closes them.
#[derive(Debug, Default)]
pub(super) struct Feeds {
    pools: Vec<(Tracker, watch::Sender<Snapshot>)>,
    holders: Vec<(LeaseName, watch::Sender<Option<Holder>>)>,
    /// All watches of the view share one channel.
    views: Option<watch::Sender<Option<Arc<View>>>>,
    /// The state of the core that was last published.
    published: Option<Stamp>,
    /// The newest view that holders were read from. After a failed write, a new incarnation
    /// starts with an older one.
    view: Option<(ClusterId, Epoch)>,
    pause_until: Duration,
    /// Whether the node has been ready. Until then it would be alone in its pools, and own every
    /// key.
    is_ready: bool,
}

/// Changes whenever a pool or a holder may have.
type Stamp = (u64, Option<Epoch>, QuorumStatus);

fn stamp(core: &Core) -> Stamp {
    (core.revision(), core.shared_view().map(|view| view.epoch), core.standing().quorum_status)
}

impl Feeds {
    /// A failed send means that the caller has stopped waiting. Its feed is dropped with the next
    /// request or change.
    pub(super) fn handle(&mut self, core: &Core, now: Duration, request: Request) {
        self.drop_unused();
        match request {
            Request::Pool(mut tracker, answer) => {
                if self.is_ready {
                    tracker.update_from(now, core);
                }
                let (sender, receiver) = watch::channel(tracker.snapshot().clone());
                self.pools.push((*tracker, sender));
                _ = answer.send(receiver);
            }
            Request::Holder(lease, answer) => {
                let (sender, receiver) = watch::channel(core.holder(&lease));
                self.note_view(core);
                self.holders.push((lease, sender));
                _ = answer.send(receiver);
            }
            Request::View(answer) => {
                let receiver = self.views.get_or_insert_default().subscribe();
                self.refresh_view(core);
                _ = answer.send(receiver);
            }
            Request::Flush(done) => {
                self.pause_until = Duration::ZERO;
                self.refresh(core, || now);
                _ = done.send(());
            }
        }
    }

    /// Makes the next [`refresh`](Self::refresh) fill the pools at once.
    pub(super) fn handle_ready(&mut self) {
        (self.is_ready, self.published, self.pause_until) = (true, None, Duration::ZERO);
    }

    /// When [`refresh`](Self::refresh) has something to do.
    pub(super) fn due(&self, core: &Core) -> Option<Duration> {
        if self.pools.is_empty() && self.holders.is_empty() {
            return None;
        }
        if self.published != Some(stamp(core)) {
            return Some(self.pause_until);
        }
        // The core has not changed, so only the passing of time can change a pool.
        let hold_ends =
            self.pools.iter().filter_map(|(tracker, _)| tracker.poll_timeout()).min()?;
        Some(hold_ends.max(self.pause_until))
    }

    /// Publishes what has changed, if that is due. The clock is read only if anything has.
    pub(super) fn refresh(&mut self, core: &Core, clock: impl FnOnce() -> Duration) {
        self.refresh_view(core);
        let Some(due) = self.due(core) else { return };
        // A new view does not wait for the pause, because it may already count as current.
        if self.view != core.view().map(|view| (view.cluster_id, view.epoch)) {
            self.refresh_holders(core);
        }
        let now = clock();
        if now < due {
            return;
        }
        self.drop_unused();
        self.published = Some(stamp(core));
        let members_read = self.refresh_pools(core, now);
        let members_read = u32::try_from(members_read).unwrap_or(u32::MAX);
        self.pause_until =
            now + PAUSE_PER_MEMBER.saturating_mul(members_read).clamp(PAUSE_MIN, PAUSE_MAX);
        self.refresh_holders(core);
    }

    /// Notes that the core was replaced by that of a new incarnation.
    pub(super) fn handle_rejoin(&mut self, core: &Core, now: Duration) {
        // The stamps of two cores are not comparable.
        self.published = None;
        for (tracker, _) in &mut self.pools {
            tracker.handle_rejoin(now, REJOIN_INTERVALS * core.config().interval());
        }
    }

    /// Returns how many members it has read.
    fn refresh_pools(&mut self, core: &Core, now: Duration) -> usize {
        if self.pools.is_empty() || !self.is_ready {
            return 0;
        }
        for (tracker, sender) in &mut self.pools {
            if tracker.update_from(now, core) {
                // The old snapshot is freed after the lock that readers take is released.
                drop(sender.send_replace(tracker.snapshot().clone()));
            }
        }
        core.join_progress().members
    }

    /// This takes no scan, and so does not wait for the pause. After a failed write, a new
    /// incarnation starts with an older view.
    fn refresh_view(&self, core: &Core) {
        if let Some(views) = &self.views
            && let Some(view) = core.shared_view()
            && views
                .borrow()
                .as_ref()
                .is_none_or(|it| it.cluster_id != view.cluster_id || it.epoch < view.epoch)
        {
            views.send_replace(Some(view.clone()));
        }
    }

    fn refresh_holders(&mut self, core: &Core) {
        let is_current = self.note_view(core);
        if !is_current {
            return;
        }
        for (lease, sender) in &self.holders {
            let mut holder = core.holder(lease);
            sender.send_if_modified(|known| {
                // A new incarnation of this node may have the view before it has the members.
                if let (Some(holder), Some(known)) = (&mut holder, &*known)
                    && holder.peer.is_none()
                    && !holder.has_ended
                    && holder.identity == known.identity
                {
                    holder.peer.clone_from(&known.peer);
                    holder.has_ended = known.has_ended;
                }
                let changed = *known != holder;
                *known = holder;
                changed
            });
        }
    }

    /// Returns false if the core has no view, or an older one than holders were read from.
    fn note_view(&mut self, core: &Core) -> bool {
        let Some(view) = core.shared_view() else { return false };
        let older = self
            .view
            .is_some_and(|(cluster_id, epoch)| cluster_id == view.cluster_id && view.epoch < epoch);
        if !older {
            self.view = Some((view.cluster_id, view.epoch));
        }
        !older
    }

    fn drop_unused(&mut self) {
        self.pools.retain(|(_, sender)| !sender.is_closed());
        self.holders.retain(|(_, sender)| !sender.is_closed());
    }
}

impl Drop for Feeds {
    /// A node that has stopped cannot tell who is running, so it offers no members and no holders.
    fn drop(&mut self) {
        for (tracker, sender) in &self.pools {
            if !tracker.snapshot().is_empty() {
                sender.send_replace(Snapshot::default());
            }
        }
        for (_, sender) in &self.holders {
            sender.send_if_modified(|holder| holder.take().is_some());
        }
    }
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::driver::no_voters::NoVotersWarning;
    use crate::member::{BootId, StorageId, Version};
    use crate::pool::{Filter, HOLD_DEFAULT};
    use crate::{Identity, Incarnation, Metadata, NodeId, Record, Status};

    const MS: Duration = Duration::from_millis(1);

    fn record(number: u16) -> Record {
        let id = NodeId::new(format!("n{number}")).expect("a name");
        Record {
            identity: Identity {
                id,
                storage: StorageId::default(),
                incarnation: Incarnation::FIRST,
                boot: BootId([1; 16]),
            },
            version: Version::FIRST,
            addr: ([10, 0, 0, 1], 7000 + number).into(),
            status: Status::Running,
            metadata: Metadata::default(),
        }
    }

    fn core(members: u16) -> Core {
        let mut core = Core::for_test(Duration::ZERO.into(), "n0");
        core.introduce(Duration::ZERO.into(), (1..members).map(|number| Arc::new(record(number))));
        core
    }

    fn pool(feeds: &mut Feeds, core: &Core) -> watch::Receiver<Snapshot> {
        let tracker = Tracker::new(core.identity().id.clone(), Filter::default(), HOLD_DEFAULT);
        feeds.handle_ready();
        let (answer, mut answered) = oneshot::channel();
        feeds.handle(core, Duration::ZERO, Request::Pool(Box::new(tracker), answer));
        answered.try_recv().expect("answered")
    }

    #[test]
    fn nothing_is_done_without_a_pool_or_without_a_change() {
        let (mut feeds, mut core) = (Feeds::default(), core(3));
        feeds.refresh(&core, || panic!("the clock was read"));
        let snapshots = pool(&mut feeds, &core);
        feeds.refresh(&core, || MS);
        feeds.refresh(&core, || panic!("the clock was read"));

        drop(snapshots);
        core.set_metadata(MS.into(), "a", "1").expect("fits");
        feeds.refresh(&core, || 100 * MS);
        core.set_metadata(MS.into(), "a", "2").expect("fits");
        assert_eq!(feeds.due(&core), None, "the dropped pool is no longer updated");
    }

    #[test]
    fn a_change_each_millisecond_among_thousands_is_published_in_batches_and_the_last_is_not_lost()
    {
        let (mut feeds, mut core) = (Feeds::default(), core(4000));
        let mut snapshots = pool(&mut feeds, &core);
        let mut published = 0;
        for step in 0..1000 {
            core.set_metadata((step * MS).into(), "step", &step.to_string()).expect("fits");
            feeds.refresh(&core, || step * MS);
            published += u32::from(snapshots.borrow_and_update().has_changed());
        }
        assert_eq!(published, 10);
        assert_eq!(feeds.due(&core), Some(1000 * MS));
        feeds.refresh(&core, || 1000 * MS);
        let snapshot = snapshots.borrow().clone();
        assert_eq!(
            snapshot.get(&core.identity().id).and_then(|own| own.value("step")),
            Some("999")
        );
    }

    #[test]
    fn members_are_kept_while_the_node_rejoins_but_not_for_ever() {
        let mut feeds = Feeds::default();
        let snapshots = pool(&mut feeds, &core(100));
        let before = snapshots.borrow().len();
        assert!(before > 1);
        let alone = core(1);
        feeds.handle_rejoin(&alone, 10 * MS);
        feeds.refresh(&alone, || 10 * MS);
        assert_eq!((snapshots.borrow().len(), feeds.due(&alone)), (before, Some(1010 * MS)));
        feeds.refresh(&alone, || 1010 * MS);
        assert_eq!((snapshots.borrow().len(), feeds.due(&alone)), (1, None));
    }

    #[test]
    fn a_request_for_a_lease_without_voters_is_warned_of_once() {
        let (mut warning, mut core) = (NoVotersWarning::default(), core(1));
        assert!(!warning.check(&core, || panic!("the clock was read")));
        core.acquire(MS.into(), &LeaseName::new("db").expect("a name")).expect("runs");
        let warned: Vec<u32> =
            (0..3000).filter(|&step| warning.check(&core, || (step * MS).into())).collect();
        assert_eq!(warned, [1000]);
    }
}
