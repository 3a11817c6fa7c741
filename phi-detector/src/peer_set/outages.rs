//! Recognises that most peers have missed a heartbeat together. The cause is then more likely the
//! server, its network or a whole region than the peers.
//!
//! Time is divided into slots. Each peer that is not suspected is counted in the slot in which its
//! next heartbeat is due, so no call depends on the number of peers.

pub(super) const SLOTS_PER_INTERVAL: u64 = 8;

/// How many slots before and after the current one are kept.
const REACH: u64 = 2 * SLOTS_PER_INTERVAL;

/// A heartbeat is missed so many slots after its own, so it may be at least one slot late.
const MISSED_AFTER: u64 = 2;

/// With fewer peers, the fault is as likely to be theirs.
const PEERS_MIN: usize = 4;

#[derive(Debug, Clone, Copy, Default)]
struct Slot {
    /// The heartbeats that are due in this slot, and those of them that have not arrived.
    due: usize,
    missing: usize,
}

#[derive(Debug, Clone)]
pub(super) struct Outages {
    slot_ns: u64,
    /// The number of the current slot, and when it ends. The clock's origin is in slot 0.
    current: u64,
    end_ns: u64,
    slots: [Slot; 2 * REACH as usize],
    /// The peers that are counted, and those of them that have missed a heartbeat.
    peers: usize,
    overdue: usize,
    /// When the latest outage was first and last seen, or 0.
    began_ns: u64,
    seen_ns: u64,
    is_ongoing: bool,
}

impl Outages {
    pub(super) fn new(interval_ns: u64) -> Self {
        let slot_ns = interval_ns / SLOTS_PER_INTERVAL;
        let slots = [Slot::default(); 2 * REACH as usize];
        Self {
            slot_ns,
            current: 0,
            end_ns: slot_ns,
            slots,
            peers: 0,
            overdue: 0,
            began_ns: 0,
            seen_ns: 0,
            is_ongoing: false,
        }
    }

    /// When an outage was last seen, or 0.
    pub(super) const fn seen_ns(&self) -> u64 {
        self.seen_ns
    }

    /// Whether the latest outage was seen between these two times.
    #[inline]
    pub(super) const fn overlaps(&self, from_ns: u64, until_ns: u64) -> bool {
        from_ns < self.seen_ns && self.began_ns <= until_ns
    }

    /// Counts a peer whose next heartbeat is due in so many slots, and returns that slot.
    #[inline]
    pub(super) fn expect(&mut self, slots: u64) -> u64 {
        debug_assert!(slots < REACH);
        let number = self.current + slots;
        let slot = self.slot(number);
        slot.due += 1;
        slot.missing += 1;
        self.peers += 1;
        number
    }

    /// Stops counting a peer in the slot `number`, because it was heard or because it is gone.
    #[inline]
    pub(super) fn stop_expecting(&mut self, number: u64, was_heard: bool) {
        self.peers -= 1;
        self.overdue -= usize::from(number + MISSED_AFTER <= self.current);
        if number + REACH > self.current {
            let slot = self.slot(number);
            slot.missing -= 1;
            slot.due -= usize::from(!was_heard);
        }
    }

    /// Moves on to `now_ns`. Returns whether there was an outage on the way.
    ///
    /// A set that `is_patient` only waits longer if it is wrong about an outage. Another set would
    /// fail to learn and make false suspicions, so it needs three peers in four to be overdue.
    #[inline]
    pub(super) fn advance(&mut self, now_ns: u64, is_patient: bool) -> bool {
        now_ns >= self.end_ns && self.end_slots(now_ns, is_patient)
    }

    #[cold]
    fn end_slots(&mut self, now_ns: u64, is_patient: bool) -> bool {
        let (target, seen_before_ns) = (now_ns / self.slot_ns, self.seen_ns);
        for _ in 0..(target - self.current).min(2 * REACH) {
            self.current += 1;
            *self.slot(self.current + REACH) = Slot::default();
            self.overdue += self.slot(self.current.wrapping_sub(MISSED_AFTER)).missing;
            self.look_for_outage(is_patient);
        }
        // If that has not reached the target, all slots are empty by now.
        self.current = target;
        self.look_for_outage(is_patient);
        self.end_ns = (target * self.slot_ns).saturating_add(self.slot_ns);
        self.seen_ns != seen_before_ns
    }

    fn look_for_outage(&mut self, is_patient: bool) {
        let is_outage = if is_patient {
            self.are_most_missing()
        } else {
            self.overdue >= PEERS_MIN && 4 * self.overdue > 3 * self.peers
        };
        if is_outage {
            self.seen_ns = self.current * self.slot_ns;
            if !self.is_ongoing {
                self.began_ns = self.seen_ns;
            }
        }
        self.is_ongoing = is_outage;
    }

    /// Most peers are overdue only half an interval into an outage, when the shortest timeouts may
    /// have ended. So it is enough that most of the latest heartbeats are missing, if they are at
    /// least half of what an average slot has.
    fn are_most_missing(&mut self) -> bool {
        let is_most = |missing: usize, all: usize| missing >= PEERS_MIN && 2 * missing > all;
        let average = self.peers / SLOTS_PER_INTERVAL as usize;
        let mut latest = Slot::default();
        is_most(self.overdue, self.peers)
            || (MISSED_AFTER..MISSED_AFTER + SLOTS_PER_INTERVAL).any(|age| {
                let slot = *self.slot(self.current.wrapping_sub(age));
                latest =
                    Slot { due: latest.due + slot.due, missing: latest.missing + slot.missing };
                is_most(latest.missing, latest.due.max(average))
            })
    }

    #[inline]
    fn slot(&mut self, number: u64) -> &mut Slot {
        &mut self.slots[(number % (2 * REACH)) as usize]
    }
}
