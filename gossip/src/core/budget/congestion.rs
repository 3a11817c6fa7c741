//! Sums up the signs of congestion: loss, queueing delay and a lack of CPU time.

use super::alarm::{FEW_NEIGHBOURS, Trouble};
use super::weak_links::WeakLinks;
use crate::core::types::identity::Key;

/// The weight that a heartbeat keeps from one interval to the next. At the reduced rate, about the
/// last eight count.
const DECAY: f64 = 0.7;
/// Signs are a share of at least so many heartbeats, so that a single one does not decide.
const HEARTBEATS_MIN: f64 = 4.0;
/// A queue is a surer sign than loss, which may be random.
const QUEUE_WEIGHT: f64 = 4.0;
/// The level for each interval by which a starved process is late, and the highest. A saturated CPU
/// loses nothing, so a short burst of work is best finished at once.
const LATENESS_WEIGHT: f64 = 0.25;
const LATENESS_LEVEL_MAX: f64 = 0.6;
/// Signs usually count only if several links have shown them within this time. So one member behind
/// a bad link does not slow down its neighbours.
const SIGN_INTERVALS: u64 = 10;
/// For how long a new process ignores loss. At 50 % loss, a hundred nodes need their full traffic
/// for that long to form a cluster.
const JOINING_INTERVALS: u64 = 150;
/// The usual loss is an average over about this time. At most the signs of 20 % loss in each
/// direction count as usual.
const USUAL_LOSS_INTERVALS: f64 = 100.0;
const USUAL_LOSS_MAX: f64 = 0.4;

/// What one heartbeat shows about its link.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Signs {
    pub(crate) losses: u8,
    pub(crate) was_queued: bool,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Congestion {
    tick: u64,
    /// Decaying sums.
    heartbeats: f64,
    losses: f64,
    queued: f64,
    /// The losses per heartbeat while all is well. They are no sign.
    usual_loss: f64,
    /// The local pauses since the last tick, in intervals.
    lateness: f64,
    /// The peers with the latest signs, each once, and the ticks of these.
    latest_signs: [Option<(Key, u64)>; 3],
    weak_links: WeakLinks,
}

impl Congestion {
    pub(super) fn note_heartbeat(&mut self, peer: Key, signs: Signs) {
        let has_sign = signs.losses > 0 || signs.was_queued;
        let is_weak = has_sign && self.weak_links.note_sign(peer);
        if is_weak {
            return;
        }
        self.heartbeats += 1.0;
        self.losses += f64::from(signs.losses);
        self.queued += f64::from(signs.was_queued);
        if has_sign {
            let signs = &mut self.latest_signs;
            let known = signs.iter().position(|sign| sign.is_some_and(|(key, _)| key == peer));
            let replaced = known.unwrap_or(signs.len() - 1);
            signs[..=replaced].rotate_right(1);
            signs[0] = Some((peer, self.tick));
        }
    }

    pub(super) fn note_pause(&mut self, intervals: f64) {
        self.lateness += intervals;
    }

    pub(super) fn is_used_to_loss(&self) -> bool {
        self.usual_loss > USUAL_LOSS_MAX / 8.0
    }

    /// Whether queueing alone is severe congestion.
    pub(super) fn has_full_queue(&self) -> bool {
        QUEUE_WEIGHT * self.queued >= self.heartbeats.max(HEARTBEATS_MIN)
    }

    /// Notes that the present loss causes no trouble.
    pub(super) fn learn_usual_loss(&mut self) {
        let loss = (self.losses / self.heartbeats.max(HEARTBEATS_MIN)).min(USUAL_LOSS_MAX);
        self.usual_loss += (loss - self.usual_loss) / USUAL_LOSS_INTERVALS;
    }

    /// Ends an interval, and returns its level: 0 without congestion, and 1 or more if it is severe.
    pub(super) fn tick(
        &mut self,
        trouble: Trouble,
        has_high_load: bool,
        has_bottleneck: bool,
    ) -> f64 {
        let mut level: f64 = 0.0;
        let signs = self.latest_signs.iter().flatten();
        let links = signs.filter(|(_, tick)| self.tick < tick + SIGN_INTERVALS).count();
        // A node that sends so much cannot blame the other ends.
        let working = if has_high_load { 0 } else { trouble.working };
        let are_many_troubled = trouble.neighbours > FEW_NEIGHBOURS;
        let needed = if are_many_troubled && has_high_load && self.heartbeats <= HEARTBEATS_MIN {
            // So few heartbeats arrive that a second link's sign may come too late to save a lease.
            1
        } else if are_many_troubled || working <= 2 || has_bottleneck {
            2
        } else {
            3
        };
        if links >= needed {
            let heartbeats = self.heartbeats.max(HEARTBEATS_MIN);
            level = QUEUE_WEIGHT * self.queued / heartbeats;
            if self.tick >= JOINING_INTERVALS {
                level = level.max((self.losses / heartbeats - self.usual_loss).min(1.0));
            }
        }
        if trouble.is_starved {
            level = level.max((LATENESS_WEIGHT * self.lateness).min(LATENESS_LEVEL_MAX));
        }
        self.weak_links.tick(working);
        self.tick += 1;
        self.lateness = 0.0;
        for sum in [&mut self.heartbeats, &mut self.losses, &mut self.queued] {
            *sum *= DECAY;
        }
        level
    }
}
