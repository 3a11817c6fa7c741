//! Decides when signs of congestion count. Ordinary networks have loss and delay too, so they count
//! only while there is more trouble than one or two crashes explain, or for a trial.

/// So many neighbours can be silent or doubted without an alarm, unless a queue has filled since.
pub(super) const FEW_NEIGHBOURS: usize = 2;
/// A longer route looks like a full queue for half a minute, with gaps. So a delay that is seen at
/// low traffic and without trouble explains any queue for this long.
const HARMLESS_DELAY_INTERVALS: u32 = 50;
const LOW_LOAD_MAX: f64 = 2.0;
/// Traffic beyond this multiple of the idle rate raises the alarm. Full-rate heartbeats are four.
const LOAD_MAX: f64 = 7.0;
/// The traffic is averaged over about this time. With 10, the alarm comes too late to save a lease.
const LOAD_INTERVALS: f64 = 3.0;
/// For how long an alarm outlasts its cause.
const ALARM_INTERVALS: u32 = 10;
/// A cause that lasts this long in an overload *confirms* the alarm, which then stays raised for
/// much longer. The bottleneck is still there when the traffic has fallen.
const CONFIRMED_AFTER_INTERVALS: u32 = 8;
const CONFIRMED_INTERVALS: u32 = 600;
/// Full-rate heartbeats alone can fill a link, and their loss then keeps them at the full rate. So
/// after an excess of this length the node tries an overload, which ends unless an alarm follows.
const TRIAL_AFTER_INTERVALS: f64 = 30.0;
/// Each trial multiplies the wait for the next. The addition decays while traffic is normal.
const BACKOFF: f64 = 4.0;
const BACKOFF_INTERVALS_MAX: f64 = 1200.0;
const BACKOFF_DECAY: f64 = 0.99;

/// What the failure detector finds in an interval.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Trouble {
    /// The neighbours that are silent or not trusted, and not yet unreachable.
    pub(crate) neighbours: usize,
    /// Those that are heard and trusted.
    pub(crate) working: usize,
    pub(crate) is_starved: bool,
}

/// Times are in intervals.
#[derive(Debug, Clone, Default)]
pub(super) struct Alarm {
    load: f64,
    /// For how long it has had a cause during an overload.
    cause_for: u32,
    /// For how much longer it is raised.
    raised_for: u32,
    /// For how much longer a delay is taken to be harmless.
    harmless_delay_for: u32,
    excess_for: f64,
    backoff: f64,
}

impl Alarm {
    pub(super) fn is_raised(&self) -> bool {
        self.raised_for > 0
    }

    pub(super) fn has_high_load(&self) -> bool {
        self.load > LOAD_MAX
    }

    pub(super) fn allows_overload(&self) -> bool {
        self.is_raised() || self.excess_for >= TRIAL_AFTER_INTERVALS + self.backoff
    }

    /// Ends an interval in which the node has sent `load` times its idle traffic.
    pub(super) fn tick(
        &mut self,
        load: f64,
        has_full_queue: bool,
        trouble: Trouble,
        is_overloaded: bool,
    ) {
        self.load += (load - self.load) / LOAD_INTERVALS;
        self.harmless_delay_for = self.harmless_delay_for.saturating_sub(1);
        if has_full_queue && trouble.neighbours == 0 && self.load < LOW_LOAD_MAX {
            self.harmless_delay_for = HARMLESS_DELAY_INTERVALS;
        }
        let has_new_queue = has_full_queue && self.harmless_delay_for == 0;
        let has_cause =
            trouble.neighbours > FEW_NEIGHBOURS || self.has_high_load() || trouble.is_starved;
        self.cause_for =
            if has_cause && is_overloaded { self.cause_for.saturating_add(1) } else { 0 };
        self.raised_for = self.raised_for.saturating_sub(1);
        if self.cause_for >= CONFIRMED_AFTER_INTERVALS {
            self.raised_for = CONFIRMED_INTERVALS;
        } else if has_cause || (has_new_queue && trouble.neighbours > 0) {
            // In a small cluster, the traffic after one fault can fill a queue and cost a lease.
            // That confirms nothing, because the fault may also have made a route longer.
            self.raised_for = self.raised_for.max(ALARM_INTERVALS);
        }
    }

    /// Notes an interval outside an overload.
    pub(super) fn note_excess(&mut self, has_excess: bool) {
        if has_excess {
            self.excess_for += 1.0;
        } else {
            self.excess_for = 0.0;
            self.backoff *= BACKOFF_DECAY;
        }
    }

    pub(super) fn on_overload(&mut self) {
        self.excess_for = 0.0;
        if !self.is_raised() {
            let wait = BACKOFF * (TRIAL_AFTER_INTERVALS + self.backoff);
            self.backoff = (wait - TRIAL_AFTER_INTERVALS).min(BACKOFF_INTERVALS_MAX);
        }
    }
}
