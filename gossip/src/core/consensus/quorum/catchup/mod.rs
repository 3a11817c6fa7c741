//! Fetching and serving decisions: delta by delta, or as a snapshot of the view for a node that is
//! too far behind.

mod snapshot;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use self::snapshot::{Download, Header, Snapshots};
use super::context::Context;
use super::message::{Message, Recipient};
use crate::codec::{self, Bytes, Minor};
use crate::core::events::event::Event;
use crate::core::types::identity::Identity;
use crate::core::types::view::{ClusterId, Delta, Epoch, View};
use crate::hash;

/// The maximum number of decisions kept. A node that is further behind gets a snapshot. Fewer would
/// send snapshots, which can end an incarnation, after short gaps. More cost memory on every node.
const LOG_MAX: usize = 64;
/// The maximum number of decisions sent in reply to one fetch.
/// Fewer would take more round trips, and more would let one small datagram cause a large burst.
const BATCH_MAX: usize = 8;
/// How far ahead of the newest view a decision may be in order to be kept. It covers two bursts of
/// views (M4), and bounds the memory that decisions which cannot be checked yet take.
const EARLY_MAX: u64 = 32;
/// For how many ballot timeouts a node looks for deltas before it accepts a snapshot or refusal
/// that ends its incarnation. That is time to try many peers, while an incarnation that has really
/// ended rejoins only that much later.
const DELTA_WAIT_TIMEOUTS: u32 = 10;
/// A node fetches at most this often in a ballot timeout unless it gets a reply. Every heartbeat
/// may show a higher epoch, so a higher rate would fetch the same views from many peers. A lower
/// one would make a lost fetch cost more.
const FETCHES_PER_TIMEOUT: u32 = 2;

#[derive(Debug, Clone, Default)]
pub(super) struct Catchup {
    /// The latest decisions, oldest first.
    log: VecDeque<Decision>,
    /// Decisions that have overtaken earlier ones on the way, each with the hash of the previous
    /// view.
    early: BTreeMap<Epoch, (u64, Delta)>,
    snapshots: Snapshots,
    /// Until when this node rejects snapshots that would end its incarnation. The first such
    /// snapshot sets it.
    snapshot_wait_until: Option<Duration>,
    /// Until when this node ignores refusals by members that may be a view ahead. The first such
    /// refusal sets it.
    refusal_wait_until: Option<Duration>,
    /// The earliest time of the next fetch. A reply to the last one lifts this limit.
    not_before: Duration,
}

#[derive(Debug, Clone)]
struct Decision {
    epoch: Epoch,
    /// The hash of the previous view.
    before: u64,
    delta: Delta,
}

impl Decision {
    fn message(&self) -> Message {
        Message::Decided { epoch: self.epoch, before: self.before, delta: self.delta.clone() }
    }
}

/// Fetching.
impl Catchup {
    /// Requests the missing views, unless this node has only just done so.
    pub(super) fn fetch(&mut self, cx: &mut Context, from: Recipient) {
        if cx.now.boot >= self.not_before && !cx.outdated && !cx.diverged {
            self.not_before = cx.now.boot + cx.settings.ballot_timeout / FETCHES_PER_TIMEOUT;
            cx.send(
                from,
                Message::Fetch {
                    after: cx.hard_state.newest_epoch(),
                    snapshot: self.snapshots.position(),
                },
            );
        }
    }

    /// Fetches from one voter. When thousands of nodes die, a node without neighbours would
    /// otherwise miss so many views that it could not tell whether one of them evicted it.
    pub(super) fn poll_voter(&mut self, cx: &mut Context, turn: u64) {
        let Some(view) = cx.view() else { return };
        let voters = &view.voter_config.voters;
        let Some(&voter) = voters.keys().nth(turn as usize % voters.len().max(1)) else { return };
        // This fetch is speculative, so it must not delay one from a node that is known to have a
        // newer view.
        let not_before = std::mem::take(&mut self.not_before);
        self.fetch(cx, Recipient::Voter(voter));
        self.not_before = not_before;
    }

    /// Whether a decision directly follows the newest view. If there is a gap, keeps the decision
    /// and fetches the missing ones.
    pub(super) fn accepts_decision(
        &mut self,
        cx: &mut Context,
        from: Recipient,
        (epoch, before): (Epoch, u64),
        delta: &Delta,
    ) -> bool {
        match cx.hard_state.newest_epoch() {
            Some(known) if epoch <= known => {}
            Some(known) if epoch == known.next() && before == cx.newest_hash => {
                self.not_before = Duration::ZERO;
                return true;
            }
            // The decision belongs to another cluster, or is corrupt.
            Some(known) if epoch == known.next() => cx.refused += 1,
            Some(known) if epoch.get() - known.get() <= EARLY_MAX => {
                self.fetch(cx, from);
                self.early.insert(epoch, (before, delta.clone()));
            }
            _ => self.fetch(cx, from),
        }
        false
    }

    /// The kept decision that directly follows the newest view, if any.
    pub(super) fn take_early(&mut self, cx: &Context) -> Option<Delta> {
        let next = cx.hard_state.newest_epoch()?.next();
        self.early.retain(|epoch, _| *epoch >= next);
        let (before, delta) = self.early.remove(&next)?;
        // The hash could not be checked when the decision arrived.
        (before == cx.newest_hash).then_some(delta)
    }

    /// Logs a decision about the newest view, and returns the next view.
    pub(super) fn append(&mut self, cx: &mut Context, delta: &Delta) -> Option<Arc<View>> {
        let Ok(view) = cx.newest_view()?.after(delta) else {
            // A decided delta always applies, so the local view must be corrupt.
            cx.refused += 1;
            return None;
        };
        if view.cluster_version() > Minor::CLUSTER_VERSION {
            self.mark_outdated(cx);
            return None;
        }
        debug_assert!(
            self.log.back().is_none_or(|last| last.epoch.next() == view.epoch),
            "the log has no gaps, so it shows every eviction since its first entry (V2)"
        );
        if self.log.len() >= LOG_MAX {
            self.log.pop_front();
        }
        self.log.push_back(Decision {
            epoch: view.epoch,
            before: cx.newest_hash,
            delta: delta.clone(),
        });
        Some(view)
    }

    /// Handles a part of a snapshot. Returns the view once it is complete and verified. `cluster`
    /// is the cluster id that the bootstrap has bound this node to, if any (I1).
    pub(super) fn on_part(
        &mut self,
        cx: &mut Context,
        from: Recipient,
        header: Header,
        at: u32,
        part: &Bytes,
        cluster: Option<ClusterId>,
    ) -> Option<View> {
        if !self.snapshots.add_part(cx, header, at, part) {
            return None;
        }
        if let Some((_, received)) = self.snapshots.position() {
            cx.recovery.on_part(cx.now.boot, &cx.settings, received);
        }
        let Some(Download { header: (epoch, hash, _), bytes, .. }) = self.snapshots.take_complete()
        else {
            self.not_before = Duration::ZERO;
            self.fetch(cx, from);
            return None;
        };
        let view: Option<View> = codec::unpack(&bytes).ok();
        // A snapshot that matches its hash and cannot be read is not corrupt: a later release has
        // written it.
        if view.as_ref().is_none_or(|view| view.cluster_version() > Minor::CLUSTER_VERSION)
            && hash::bytes(&bytes) == hash
        {
            self.mark_outdated(cx);
            return None;
        }
        // A node that is bound to no cluster yet follows the first that it meets, and no other
        // (I1).
        let cluster = cx.newest_view().map(|known| known.cluster_id).or(cluster);
        if let Some(view) = view
            && view.epoch == epoch
            && view.hash() == hash
            && cluster.is_none_or(|id| id == view.cluster_id)
        {
            return Some(view);
        }
        cx.refused += 1;
        None
    }

    /// Stays at the current view, because this release cannot read the next one.
    fn mark_outdated(&mut self, cx: &mut Context) {
        if !cx.outdated {
            cx.outdated = true;
            self.snapshots.cancel_download();
            cx.emit(Event::Outdated { id: cx.identity.id.clone(), reads: Minor::OURS });
        }
    }

    /// Whether to keep looking for the deltas that lead to `view`. A node that has just started can
    /// serve only snapshots, but others may have the deltas.
    pub(super) fn prefers_deltas(&mut self, cx: &Context, view: &View) -> bool {
        let near = cx
            .newest_view()
            .is_some_and(|known| view.epoch.get() - known.epoch.get() <= LOG_MAX as u64);
        near && still_waits(cx, &mut self.snapshot_wait_until)
    }

    /// Whether this node still waits for deltas that a refusing member may already have.
    pub(super) fn awaits_low_water_mark(&mut self, cx: &Context) -> bool {
        still_waits(cx, &mut self.refusal_wait_until)
    }

    pub(super) fn on_learned(&mut self) {
        self.snapshots.cancel_download();
        self.snapshot_wait_until = None;
        self.refusal_wait_until = None;
    }

    pub(super) fn clear_log(&mut self) {
        self.log.clear();
    }

    /// Whether the log has all decisions after `from` up to `until`, and none of them ends the
    /// incarnation `whom`.
    pub(super) fn survives(&self, whom: &Identity, from: Epoch, until: Epoch) -> bool {
        let mut since =
            self.log.iter().filter(|entry| entry.epoch > from && entry.epoch <= until).peekable();
        since.peek().is_some_and(|first| first.epoch == from.next())
            && !since.any(|entry| entry.delta.ends(whom))
    }
}

/// Serving.
impl Catchup {
    pub(super) fn on_fetch(
        &mut self,
        cx: &mut Context,
        to: Recipient,
        after: Option<Epoch>,
        at: Option<(Epoch, u32)>,
    ) {
        match at {
            Some((epoch, at)) if self.snapshots.serves(epoch) && Some(epoch) > after => {
                self.snapshots.send_part(cx, to, after, at, LOG_MAX);
            }
            _ => self.serve(cx, to, after),
        }
    }

    /// Sends what follows the view `after`: the next decisions, or the first part of a snapshot.
    pub(super) fn serve(&mut self, cx: &mut Context, to: Recipient, after: Option<Epoch>) {
        // Only the stored view is served, because the newest one has not taken effect here yet
        // (section 14).
        let Some(stored) = cx.epoch() else { return };
        if Some(stored) <= after {
            return;
        }
        let next = after.map(Epoch::next);
        // The log has no gaps, so it has all that the node lacks if it has the next decision.
        if let Some(first) = self.log.iter().position(|entry| Some(entry.epoch) == next) {
            for entry in self.log.range(first..).take(BATCH_MAX) {
                if entry.epoch <= stored {
                    cx.send(to, entry.message());
                }
            }
        } else {
            self.snapshots.send_part(cx, to, after, 0, LOG_MAX);
        }
    }

    pub(super) fn newest_decision(&self) -> Option<Message> {
        self.log.back().map(Decision::message)
    }

    pub(super) fn decision(&self, epoch: Epoch) -> Option<Message> {
        self.log.iter().rev().find(|entry| entry.epoch == epoch).map(Decision::message)
    }

    /// The hash of the view of this epoch, if it is the newest or the log has its successor.
    pub(super) fn hash_at(&self, cx: &Context, epoch: Epoch) -> Option<u64> {
        if cx.hard_state.newest_epoch() == Some(epoch) {
            return Some(cx.newest_hash);
        }
        let next = self.log.iter().rev().find(|entry| entry.epoch == epoch.next());
        next.map(|entry| entry.before)
    }

    /// The length of the log, and the size of the snapshots in bytes.
    pub(super) fn sizes(&self) -> (usize, usize) {
        (self.log.len(), self.snapshots.size())
    }
}

/// Whether a wait for deltas is still running. The first call starts it.
fn still_waits(cx: &Context, until: &mut Option<Duration>) -> bool {
    let until =
        *until.get_or_insert(cx.now.boot + DELTA_WAIT_TIMEOUTS * cx.settings.ballot_timeout);
    cx.now.boot < until
}
