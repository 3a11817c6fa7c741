//! Limits how many calls are put at risk as trials of suspects. Each suspect also has gaps in time
//! between its own trials.

use super::attempt::{CallKind, Choice};

/// A hedged call becomes a trial only if the budgets could rescue it, or else after so many calls.
/// Without that limit, the suspects of an overload would not be tried until the overload had ended.
const HEDGED_CALLS_MAX: u32 = 50;
/// Nothing rescues a call that is sent once, so there are at least so many of these calls for each
/// trial that fails. That leaves some of the promised 2 % for the calls that discover a fault.
const ONCE_CALLS_MIN: u32 = 64;

/// For each kind of call, how many more have to be made before one is risked on a trial.
pub(super) struct Trials {
    hedged_calls_left: u32,
    once_calls_left: u32,
}

impl Trials {
    pub(super) const fn new() -> Self {
        Self { hedged_calls_left: HEDGED_CALLS_MAX, once_calls_left: ONCE_CALLS_MIN }
    }

    pub(super) const fn record_call(&mut self, kind: CallKind, can_rescue: bool) {
        self.hedged_calls_left =
            if can_rescue { HEDGED_CALLS_MAX } else { self.hedged_calls_left.saturating_sub(1) };
        if matches!(kind, CallKind::Once) {
            self.once_calls_left = self.once_calls_left.saturating_sub(1);
        }
    }

    pub(super) const fn allows(&self, kind: CallKind, can_rescue: bool) -> bool {
        match kind {
            CallKind::Hedged => can_rescue || self.hedged_calls_left == 0,
            CallKind::Once => self.once_calls_left == 0,
        }
    }

    pub(super) const fn record_trial(&mut self, kind: CallKind) {
        match kind {
            CallKind::Hedged => self.hedged_calls_left = HEDGED_CALLS_MAX,
            CallKind::Once => self.once_calls_left = ONCE_CALLS_MIN,
        }
    }

    /// If a suspect responds, others may have recovered too. It gets all their calls until they are
    /// tried, so the next trial need not wait.
    pub(super) fn record_response(&mut self, choice: Choice) {
        if choice != Choice::Trusted {
            self.hedged_calls_left = 0;
        }
        if choice == Choice::Trial(CallKind::Once) {
            self.once_calls_left = 0;
        }
    }
}
