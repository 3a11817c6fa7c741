//! Which of the reachable members to check.
//!
//! While a majority of the voters is available, they remove crashed members, and hardly any check
//! starts here.

use super::scheduler::{Cause, Target};
use super::{MEMBERS_MAX, ReachabilityTracker, Surroundings};
use crate::core::budget::Work;
use crate::core::failure_detection::known_cluster::KnownCluster;
use crate::core::failure_detection::mass_failure::thresholds::observers_may_be_lost;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;
use crate::core::types::record::Status;

/// A neighbour that is not trusted is checked after this much silence. By then the detector's own
/// probes have failed, which takes two and a half intervals.
pub(crate) const CHECK_AFTER_INTERVALS: u32 = 3;
/// While a majority of the voters is available, they get a lease length and this much more to
/// decide before a check starts. It is far more than any verdict takes, so it matters only if they
/// are heard but cannot write.
const VERDICT_TIMEOUT_INTERVALS: u32 = 300;
/// The same if they have decided nothing at all in that time.
const STALLED_INTERVALS: u32 = 100;
/// How many members a new node probes as it learns of them. That covers a small cluster, and keeps
/// a join to a large one cheap.
const NEW_MEMBERS_PROBED_MAX: u32 = 32;

impl ReachabilityTracker {
    /// Once an interval: starts the checks that are called for. Returns whether any neighbour is
    /// silent.
    pub(crate) fn start_checks(&mut self, env: &mut Surroundings<'_>) -> bool {
        let silence = CHECK_AFTER_INTERVALS * env.cx.config.interval;
        let has_silent_neighbours =
            env.known.detection.silent_neighbours(env.cx, silence).next().is_some();
        if has_silent_neighbours {
            self.check_silent_neighbours(env);
        }
        self.check_formerly_suspected(env);
        self.retry_queued(env);
        self.retry_unreachable(env);
        has_silent_neighbours
    }

    pub(crate) fn note_view(&mut self) {
        self.view_since = self.tick;
    }

    fn check_silent_neighbours(&mut self, env: &mut Surroundings<'_>) {
        let (known, interval) = (env.known, env.cx.config.interval);
        let has_majority = known.has_majority();
        let silence = match known.view {
            // A verdict needs the observers' records of the silence, which end when the member is
            // marked.
            Some(view) if has_majority => {
                let is_stalled = self.tick >= self.view_since + u64::from(STALLED_INTERVALS)
                    && !env.cx.budget.is_overloaded();
                let intervals =
                    if is_stalled { STALLED_INTERVALS } else { VERDICT_TIMEOUT_INTERVALS };
                view.lease_length.get() + intervals * interval
            }
            _ => CHECK_AFTER_INTERVALS * interval,
        };
        let silent: Vec<Key> = known.detection.silent_neighbours(env.cx, silence).collect();
        for key in silent {
            self.check(env, key, Cause::Silent);
        }
        if !has_majority
            && !known.membership.is_full_mesh()
            && observers_may_be_lost(env.cx, known.members(), known.detection.peers(), |key| {
                self.checks.get(&key).is_some_and(|check| check.rounds > 2)
            })
        {
            self.check_unobserved(env);
        }
    }

    /// Checks the next members that this node does not observe, because their observers may have
    /// failed with them.
    fn check_unobserved(&mut self, env: &mut Surroundings<'_>) {
        let members = env.known.members();
        // Nodes start at random places, so that together they cover the list sooner.
        let mut from = match self.unobserved_from {
            Some(from) => from,
            None => Key(env.cx.rng.word()),
        };
        for _ in 0..MEMBERS_MAX.min(members.len()) {
            // New checks would keep the open ones from ending.
            if !env.cx.budget.allows(Work::Checks) {
                break;
            }
            let Some((key, _)) = members.at_or_after(from) else { break };
            from = Key(key.0.wrapping_add(1));
            if runs_unobserved(env.known, key) {
                self.check(env, key, Cause::Silent);
            }
        }
        self.unobserved_from = Some(from);
    }

    /// A suspicion also ends when its observer crashes or gets other neighbours. So without a
    /// majority, a suspected member has to answer a check before it takes work again.
    fn check_formerly_suspected(&mut self, env: &mut Surroundings<'_>) {
        let (known, members) = (env.known, env.known.members());
        if self.table.is_empty()
            && members.doubt_targets().len() == 0
            && members.reports().is_empty()
        {
            return;
        }
        let has_majority = known.has_majority();
        let waiting =
            self.table.iter().filter(|(_, entry)| entry.needs_reply && !entry.is_broken());
        for key in Vec::from_iter(waiting.map(|(&key, _)| key)) {
            if members.of(key).is_none() || known.detection.trusts(key) {
                self.set_needs_reply(env.cx, key, false);
            } else if !self.is_suspected(known, key) {
                // With a majority, it is for the voters to give the member up.
                let cause = if has_majority { Cause::Unconfirmed } else { Cause::Silent };
                self.check(env, key, cause);
            }
        }
        if has_majority {
            return;
        }
        for key in members.doubt_targets().chain(members.reported().map(|(key, _)| key)) {
            if self.is_suspected(known, key) && !members.reports().is_refuted(key) {
                self.set_needs_reply(env.cx, key, true);
            }
        }
    }

    fn is_suspected(&self, known: KnownCluster<'_>, key: Key) -> bool {
        match known.detection.neighbour(key) {
            Some(peer) => peer.opinion() == Opinion::Suspect,
            None => self.accusations.is_accused(known, key),
        }
    }

    /// Without voters, probes each of the first members that this node learns of. One
    /// that has just been killed was suspected before this node could hear of it.
    pub(crate) fn probe_new_member(&mut self, env: &mut Surroundings<'_>, key: Key) {
        if self.new_members_probed < NEW_MEMBERS_PROBED_MAX
            && env.cx.config.icmp
            && !env.known.membership.has_voters(env.cx)
        {
            self.new_members_probed += 1;
            self.check(env, key, Cause::New);
        }
    }

    /// Checks a missing member against which nothing speaks any more.
    pub(crate) fn check_cleared(&mut self, env: &mut Surroundings<'_>, key: Key) {
        self.check(env, key, Cause::Unconfirmed);
    }

    /// Starts a check of a member that counts as reachable.
    pub(super) fn check(&mut self, env: &mut Surroundings<'_>, key: Key, cause: Cause) {
        let known = env.known;
        let Some(slot) = known.members().of(key) else { return };
        let is_needless = match cause {
            // The member becomes unreachable unless its reports are refuted.
            Cause::Silent => {
                known.members().reports().is_reported_twice(key) && !known.has_majority()
            }
            // This node knows better than the one that reports it.
            _ => known.detection.trusts(key),
        };
        if key != env.cx.key && !is_needless {
            let (instance, addr) =
                (slot.record.identity.instance_id(), known.addr_of(key, &slot.record));
            self.start_check(env, Target { key, instance, addr, cause });
        }
    }
}

/// Whether a member says that it runs, and is no neighbour of this node.
fn runs_unobserved(known: KnownCluster<'_>, key: Key) -> bool {
    known.detection.neighbour(key).is_none()
        && known.members().of(key).is_some_and(|slot| slot.record.status == Status::Running)
}
