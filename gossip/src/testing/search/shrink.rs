//! Removes the faults that a failure does not need.

use crate::testing::fault::{Effect, Ending, Fault, Target};
use crate::testing::moments::Moment;
use crate::testing::schedule::{Numbered, Schedule};
use crate::testing::timeline::Failure;

/// The most runs that shrinking may take.
const RUNS_MAX: usize = 200;
/// So many of the last faults are tried alone, each in so many variants.
const LAST_FAULTS: usize = 6;
const VARIANTS: u64 = 16;
/// The least length of a variant that is longer than its fault.
const LONG_MS: u64 = 10_000;
/// The step between the times of two variants. It is a prime, so that it is no multiple of an
/// application's period.
const VARIANT_STEP_MS: u64 = 37;

/// A run that has failed.
pub(super) struct Failed {
    pub(super) failure: Failure,
    pub(super) schedule: Schedule,
}

struct Shrinker<R> {
    smallest: Failed,
    /// Runs the test with these faults.
    run: R,
    tried: Vec<Vec<Numbered>>,
}

/// The smallest failed run that was found, and whether any run has failed again.
pub(super) async fn shrink(
    first: Failed,
    run: impl AsyncFn(Vec<Numbered>) -> Option<Failed>,
) -> (Failed, bool) {
    let (planned, begun) = (first.schedule.planned.clone(), first.schedule.begun.clone());
    let mut shrinker = Shrinker { smallest: first, run, tried: Vec::new() };
    if !shrinker.fails_with(begun).await && !shrinker.fails_with(planned).await {
        return (shrinker.smallest, false);
    }
    if !shrinker.fails_with(Vec::new()).await {
        while shrinker.try_each_alone(2).await
            || shrinker.remove_some().await
            || shrinker.try_each_alone(VARIANTS).await
        {}
    }
    (shrinker.smallest, true)
}

impl<R: AsyncFn(Vec<Numbered>) -> Option<Failed>> Shrinker<R> {
    fn faults(&self) -> Vec<Numbered> {
        self.smallest.schedule.planned.clone()
    }

    /// Runs the test, and keeps the run if it fails.
    async fn fails_with(&mut self, faults: Vec<Numbered>) -> bool {
        if self.tried.len() >= RUNS_MAX || self.tried.contains(&faults) {
            return false;
        }
        self.tried.push(faults.clone());
        let Some(failed) = (self.run)(faults).await else { return false };
        self.smallest = failed;
        true
    }

    /// Most failures need one fault, and it is one of the last.
    async fn try_each_alone(&mut self, variants: u64) -> bool {
        let faults = self.faults();
        if faults.len() < 2 {
            return false;
        }
        for variant in 0..variants {
            for (call, fault) in faults.iter().rev().take(LAST_FAULTS) {
                if self.fails_with(vec![(*call, vary(fault, variant))]).await {
                    return true;
                }
            }
        }
        false
    }

    /// Removes a half, or else a quarter, and so on (Zeller and Hildebrandt's delta debugging).
    async fn remove_some(&mut self) -> bool {
        let faults = self.faults();
        let mut count = faults.len() / 2;
        while count > 0 {
            for start in (0..faults.len()).step_by(count) {
                let mut rest = faults.clone();
                rest.drain(start..faults.len().min(start + count));
                if self.fails_with(rest).await {
                    return true;
                }
            }
            count /= 2;
        }
        false
    }
}

/// Variant 0 is the fault itself. The other faults may only have moved a lease to its host, or have
/// made it begin or end at the right moment, or have prolonged its effect. So odd variants aim it
/// at the holder, and later ones change its times. Loss and delay hold up all hosts, and a pause
/// does that to the holder alone.
fn vary(fault: &Fault, variant: u64) -> Fault {
    let mut fault = fault.clone();
    if variant % 2 == 1 {
        fault.effect = match fault.effect {
            Effect::Pause(_) | Effect::Loss { .. } | Effect::Delay { .. } => {
                Effect::Pause(Target::Holder)
            }
            Effect::Crash(_) => Effect::Crash(Target::Holder),
            Effect::Isolate(_) | Effect::Partition(_) => Effect::Isolate(Target::Holder),
            Effect::Cut(_, to) => Effect::Cut(Target::Holder, to),
            other => other,
        };
    }
    let step = variant / 2;
    if step > 0 {
        fault.at_ms += step * VARIANT_STEP_MS;
        fault.until = fault.until.map(|(ending, _)| (ending, 1 << step));
    }
    if step > 0 && fault.until.is_none() {
        fault.for_ms = fault.for_ms.saturating_mul(2).max(LONG_MS);
        fault.until = step.is_multiple_of(2).then_some((Ending::Takeover, 1 << step));
    }
    if variant > 1 && variant % 8 != 7 && fault.effect.target() == Some(&Target::Holder) {
        fault.after = Some(Moment::WorkerCheck);
    }
    fault
}
