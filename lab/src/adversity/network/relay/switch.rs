//! Decides what happens to each frame: it is passed on, lost, delayed, duplicated or overtaken.
//! There is no I/O, and the time is an argument.
//!
//! Faults work exactly as in a node's own driver, as both use [`FaultyLink`].

use std::collections::{BTreeSet, HashMap};
use std::rc::Rc;
use std::time::Instant;

use gossip::faults::{Fault, FaultyLink};

use super::super::{Impairment, Links};

/// A link: sender and receiver.
type Link = (usize, usize);
type Frame = Rc<[u8]>;

/// The most memory for all frames on their way. Further frames are lost. If a hundred nodes send
/// each other ten small frames a second and each is delayed by 400 ms, 10 MB are needed.
const UNDER_WAY_MAX_BYTES: usize = 64 << 20;
/// The approximate memory that a frame needs in addition to its bytes.
const FRAME_OVERHEAD_BYTES: usize = 100;

/// The links between all nodes.
#[derive(Debug)]
pub(super) struct Switch {
    links: Links,
    seed: u64,
    /// How often the links have changed.
    version: u64,
    /// All links with a fault that have been used since the fault began.
    faulty: HashMap<Link, FaultyLink<Frame>>,
    /// When each faulty link next delivers a frame. Links without a frame on its way have no entry.
    agenda: BTreeSet<(Instant, Link)>,
    under_way_bytes: usize,
    no_room: u64,
}

impl Switch {
    pub(super) fn new(links: Links, seed: u64) -> Self {
        Self {
            links,
            seed,
            version: 0,
            faulty: HashMap::new(),
            agenda: BTreeSet::new(),
            under_way_bytes: 0,
            no_room: 0,
        }
    }

    /// Changes the links. Frames on their way over links that had a fault are lost.
    pub(super) fn set(&mut self, links: Links) {
        self.links = links;
        self.version += 1;
        self.faulty.clear();
        self.agenda.clear();
        self.under_way_bytes = 0;
    }

    /// Accepts a frame if its link has a fault; [`Self::poll`] returns it later, if at all. Returns
    /// `false` if the link has no fault.
    pub(super) fn take(&mut self, now: Instant, link: Link, bytes: &[u8]) -> bool {
        let Some(impairment) = self.links.between(link.0, link.1) else { return false };
        // The frame may be duplicated.
        if self.under_way_bytes + 2 * cost(bytes) > UNDER_WAY_MAX_BYTES {
            self.no_room += 1;
            return true;
        }
        let seed = self.seed ^ self.version << 32 ^ self.faulty.len() as u64;
        let faulty =
            self.faulty.entry(link).or_insert_with(|| FaultyLink::new(&fault(impairment), seed));
        let (before, due_before) = (faulty.under_way(), faulty.due());
        faulty.put(now, bytes.into());
        self.under_way_bytes += (faulty.under_way() - before) * cost(bytes);
        let due = faulty.due();
        self.reschedule(link, due_before, due);
        true
    }

    /// Returns the next frame that has arrived by now, and its receiver.
    pub(super) fn poll(&mut self, now: Instant) -> Option<(usize, Frame)> {
        let (due, link) = *self.agenda.first().filter(|(due, _)| *due <= now)?;
        let faulty = self.faulty.get_mut(&link)?;
        let frame = faulty.poll(now);
        let next = faulty.due();
        self.reschedule(link, Some(due), next);
        let frame = frame?;
        self.under_way_bytes = self.under_way_bytes.saturating_sub(cost(&frame));
        Some((link.1, frame))
    }

    fn reschedule(&mut self, link: Link, before: Option<Instant>, after: Option<Instant>) {
        if before != after {
            before.map(|due| self.agenda.remove(&(due, link)));
            after.map(|due| self.agenda.insert((due, link)));
        }
    }

    /// When the next frame arrives.
    pub(super) fn due(&self) -> Option<Instant> {
        self.agenda.first().map(|(due, _)| *due)
    }

    /// How many frames were lost because too many were on their way.
    pub(super) fn no_room(&self) -> u64 {
        self.no_room
    }
}

fn cost(frame: &[u8]) -> usize {
    frame.len() + FRAME_OVERHEAD_BYTES
}

/// The same fault that a node creates for the emulator's command.
fn fault(impairment: Impairment) -> Fault {
    let none = Fault::default();
    match impairment {
        Impairment::Cut | Impairment::Reject => Fault::CUT,
        Impairment::Loss(loss) => Fault { loss, ..none },
        Impairment::Burst { loss, length } => Fault { loss, burst: length, ..none },
        Impairment::Delay(delay) => Fault { delay, ..none },
        Impairment::LossAndDelay { loss, delay } => Fault { loss, delay, ..none },
        Impairment::Duplicate(duplicate) => Fault { duplicate, ..none },
        Impairment::Reorder { every, delay } => Fault { overtake: every, delay, ..none },
    }
}

#[cfg(test)]
mod tests;
