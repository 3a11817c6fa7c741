//! Recognises that most peers have missed a heartbeat together. The cause is then more likely the
//! server, its network or a whole region than the peers.
//!
//! Time is divided into slots. Each peer that is not suspected is counted in the slot in which its
//! next heartbeat is due, so no call depends on the number of peers. A peer whose slot is out of
//! reach no longer counts, even if nobody has polled for its suspicion.

pub(super) const SLOTS_PER_INTERVAL: u64 = 8;

/// How many slots before and after the current one are kept.
const REACH: u64 = 3 * SLOTS_PER_INTERVAL;

/// A heartbeat is missed so many slots after its own, so it may be at least one slot late.
const MISSED_AFTER: u64 = 2;

/// Jitter and bursts often make heartbeats late, but seldom by a whole interval for most peers.
const LONG_MISSED_AFTER: u64 = SLOTS_PER_INTERVAL + 1;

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
    /// The number of peers that are counted.
    peers: usize,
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
        if number + REACH > self.current {
            self.peers -= 1;
            let slot = self.slot(number);
            slot.missing -= 1;
            slot.due -= usize::from(!was_heard);
        }
    }

    /// Moves on to `now_ns`. Returns whether there was an outage on the way that is so clear that
    /// the set must not learn from it. A wrong `true` causes false suspicions.
    ///
    /// A set that `is_patient` also notes likely outages, because it only waits longer if it is
    /// wrong about one.
    #[inline]
    pub(super) fn advance(&mut self, now_ns: u64, is_patient: bool) -> bool {
        now_ns >= self.end_ns && self.end_slots(now_ns, is_patient)
    }

    #[cold]
    fn end_slots(&mut self, now_ns: u64, is_patient: bool) -> bool {
        let target = now_ns / self.slot_ns;
        let mut was_clear = false;
        for _ in 0..(target - self.current).min(2 * REACH) {
            self.current += 1;
            self.peers -= core::mem::take(self.slot(self.current + REACH)).missing;
            was_clear |= self.look_for_outage(is_patient);
        }
        // If that has not reached the target, all slots are empty by now.
        self.current = target;
        self.end_ns = (target * self.slot_ns).saturating_add(self.slot_ns);
        was_clear
    }

    /// Notes whether there is an outage now, and returns whether it is a clear one.
    fn look_for_outage(&mut self, is_patient: bool) -> bool {
        let long_overdue = self.overdue(LONG_MISSED_AFTER);
        let quarters = if is_patient { 2 } else { 3 };
        let is_clear = long_overdue >= PEERS_MIN && 4 * long_overdue > quarters * self.peers;
        let is_outage = is_clear || (is_patient && self.are_most_missing());
        if is_outage {
            self.seen_ns = self.current * self.slot_ns;
            if !self.is_ongoing {
                self.began_ns = self.seen_ns;
            }
        }
        self.is_ongoing = is_outage;
        is_clear
    }

    /// The number of peers whose heartbeat was due at least so many `slots` ago.
    fn overdue(&mut self, slots: u64) -> usize {
        (slots..REACH).map(|age| self.slot_before(age).missing).sum()
    }

    /// Most peers are overdue only half an interval into an outage, when the shortest timeouts may
    /// have ended. So it is enough that most of the latest heartbeats are missing, if they are at
    /// least half of what an average slot has.
    fn are_most_missing(&mut self) -> bool {
        let is_most = |missing: usize, all: usize| missing >= PEERS_MIN && 2 * missing > all;
        let average = self.peers / SLOTS_PER_INTERVAL as usize;
        let mut latest = Slot::default();
        is_most(self.overdue(MISSED_AFTER), self.peers)
            || (MISSED_AFTER..MISSED_AFTER + SLOTS_PER_INTERVAL).any(|age| {
                let slot = *self.slot_before(age);
                latest =
                    Slot { due: latest.due + slot.due, missing: latest.missing + slot.missing };
                is_most(latest.missing, latest.due.max(average))
            })
    }

    fn slot_before(&mut self, age: u64) -> &mut Slot {
        self.slot(self.current + 2 * REACH - age)
    }

    #[inline]
    fn slot(&mut self, number: u64) -> &mut Slot {
        &mut self.slots[(number % (2 * REACH)) as usize]
    }
}
