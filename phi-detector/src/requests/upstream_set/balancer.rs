//! Chooses the upstream of each attempt, and decides whether a call may be repeated.

use super::attempt::{Attempt, CallKind, Choice, Progress};
use super::budget::Budget;
use super::delay::Delay;
use super::promptness::Promptness;
use super::status::{CallCounts, UpstreamStatus};
use super::table::Table;
use super::trials::Trials;
use super::upstream::{STRIKES_MAX, Upstream};
use crate::random::Random;
use core::hash::Hash;
use core::time::Duration;
use std::vec::Vec;
use tokio::time::Instant;

/// The most attempts of one call. A client with few calls needs so many if a third of its upstreams
/// fail, because it has not met all of those yet.
pub(super) const ATTEMPTS_MAX: usize = 5;
/// With fewer hedges left, the delay is the cautious one.
const HEDGES_AMPLE: u32 = 4;
/// A trial needs one hedge for itself, and leaves one for a new fault.
const HEDGES_FOR_TRIAL: u32 = 2;
/// An attempt that runs beside an earlier one has so many delays before a third is added.
const DELAYS_BEFORE_THIRD: u32 = 4;

/// The budget that pays for a repeat.
#[derive(Clone, Copy)]
pub(super) enum Repeat {
    Hedge,
    Retry,
}

pub(super) struct Balancer<K, C> {
    table: Table<K, C>,
    delay: Delay,
    promptness: Promptness,
    hedges: Budget,
    retries: Budget,
    trials: Trials,
    last_call: Option<Instant>,
    counts: CallCounts,
    random: Random,
}

impl<K, C> Balancer<K, C> {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            table: Table::new(),
            delay: Delay::default(),
            promptness: Promptness::default(),
            hedges: Budget::HEDGES,
            retries: Budget::RETRIES,
            trials: Trials::new(),
            last_call: None,
            counts: CallCounts::default(),
            random: Random::new(seed),
        }
    }

    pub(super) fn set_delay(&mut self, delay: Delay) {
        self.delay = delay;
    }

    pub(super) fn set_seed(&mut self, seed: u64) {
        self.random = Random::new(seed);
    }

    /// Replaces the upstreams, and returns the old ones.
    pub(super) fn replace(&mut self, pairs: Vec<(K, C)>) -> Table<K, C>
    where
        K: Eq + Hash,
    {
        self.table.replace(pairs)
    }

    pub(super) fn statuses(&self) -> impl Iterator<Item = (&K, UpstreamStatus)> {
        self.table.statuses()
    }

    pub(super) const fn counts(&self) -> CallCounts {
        self.counts
    }

    pub(super) fn delay(&self) -> Duration {
        if self.hedges.has(HEDGES_AMPLE) { self.delay.usual() } else { self.delay.cautious() }
    }

    /// Begins a call. `None` if there is no upstream.
    pub(super) fn first_attempt(&mut self, kind: CallKind, now: Instant) -> Option<(Attempt, C)>
    where
        C: Clone,
    {
        let preferred = self.better_of_two()?;
        let since_last_call = self.last_call.map_or(Duration::ZERO, |last| now - last);
        self.last_call = self.last_call.max(Some(now));
        self.counts.calls += 1;
        self.hedges.record_call(since_last_call);
        self.retries.record_call(since_last_call);
        let delay = self.delay();

        let can_rescue = self.hedges.has(HEDGES_FOR_TRIAL) && self.retries.has(1);
        self.trials.record_call(kind, can_rescue);
        if self.trials.allows(kind, can_rescue) {
            // Drawing from all upstreams keeps a suspect below its share in a round robin.
            let place = self.random.below(self.table.len());
            if self.table.get(place).is_trial_due(now, delay) {
                self.trials.record_trial(kind);
                self.table.update(place, |upstream| upstream.record_trial(now));
                return Some(self.begin(place, Choice::Trial(kind), now, delay));
            }
        }
        Some(self.begin(preferred, self.ordinary_choice(preferred), now, delay))
    }

    /// The better of two random upstreams among those with the fewest strikes.
    fn better_of_two(&mut self) -> Option<usize> {
        let group = self.table.groups().next()?;
        let first = self.random.below(group.len());
        let second = (first + 1 + self.random.below(group.len() - 1)) % group.len();
        let (one, other) = (group[first], group[second]);
        for (winner, loser) in [(one, other), (other, one)] {
            if self.table.get(winner).beats(self.table.get(loser)) {
                self.table.update(loser, Upstream::pass_over);
                return Some(winner);
            }
        }
        Some(one)
    }

    /// Repeats a call, if that can help and the budget allows it.
    pub(super) fn next_attempt(
        &mut self,
        earlier: &mut [Attempt],
        repeat: Repeat,
    ) -> Option<(Attempt, C)>
    where
        C: Clone,
    {
        if !self.is_worth_repeating(earlier) {
            return None;
        }
        if !self.budget(repeat).has(1) {
            if let Some(latest) = earlier.last_mut().filter(|latest| !latest.was_denied) {
                latest.was_denied = true;
                self.counts.denied += 1;
            }
            return None;
        }
        // An only upstream gets a second attempt.
        let place = self.best_untried(earlier).unwrap_or(0);
        self.budget(repeat).withdraw();
        match repeat {
            Repeat::Hedge => self.counts.hedges += 1,
            Repeat::Retry => self.counts.retries += 1,
        }
        Some(self.begin(place, self.ordinary_choice(place), Instant::now(), self.delay()))
    }

    fn is_worth_repeating(&self, earlier: &[Attempt]) -> bool {
        let has_upstream = match earlier {
            [_] => self.table.len() > 0,
            _ => (0..self.table.len()).any(|place| !is_tried(&self.table, earlier, place)),
        };
        // If two attempts are slow although one of their upstreams responds to other calls, the
        // request itself is costly.
        let waiting = || earlier.iter().filter(|attempt| attempt.is_waiting());
        let is_costly = waiting().count() >= 2 && waiting().any(|it| self.is_overtaken(it));
        earlier.len() < ATTEMPTS_MAX && has_upstream && !is_costly
    }

    /// Among the untried upstreams with the fewest strikes, the one that has responded last. It is
    /// the least likely to share the fate of the earlier ones.
    ///
    /// Among those that have reached `STRIKES_MAX`, the choice is random. Their failures no longer
    /// count against them, so the one that responded last would get every repeat.
    fn best_untried(&mut self, earlier: &[Attempt]) -> Option<usize> {
        let table = &self.table;
        let is_untried = |place: &usize| !is_tried(table, earlier, *place);
        let group = table.groups().find(|group| group.iter().any(is_untried))?;
        let mut untried = group.iter().copied().filter(is_untried);
        if table.get(group[0]).strikes() == STRIKES_MAX {
            untried.nth(self.random.below(untried.clone().count()))
        } else {
            untried.max_by_key(|&place| table.get(place).responded_at())
        }
    }

    /// Whether the attempt's upstream has responded to another attempt since this one was sent.
    fn is_overtaken(&self, attempt: &Attempt) -> bool {
        let place = self.table.find(attempt.upstream);
        place.is_some_and(|place| self.table.get(place).responded_at() > Some(attempt.sent))
    }

    const fn budget(&mut self, repeat: Repeat) -> &mut Budget {
        match repeat {
            Repeat::Hedge => &mut self.hedges,
            Repeat::Retry => &mut self.retries,
        }
    }

    fn ordinary_choice(&self, place: usize) -> Choice {
        if self.table.get(place).strikes() == 0 { Choice::Trusted } else { Choice::LastResort }
    }

    fn begin(&mut self, place: usize, choice: Choice, now: Instant, delay: Duration) -> (Attempt, C)
    where
        C: Clone,
    {
        let client = self.table.client(place).clone();
        self.table.update(place, Upstream::begin_attempt);
        let attempt = Attempt {
            upstream: self.table.handle(place),
            choice,
            sent: now,
            delay,
            progress: Progress::OnTime,
            was_denied: false,
        };
        (attempt, client)
    }

    /// Returns how long a call's latest attempt may still take, or `None` if it has failed or is
    /// overdue. The delay may have grown since it was sent, which stops most hedges in an overload.
    pub(super) fn check_latest(&mut self, attempts: &mut [Attempt]) -> Option<Duration> {
        let (latest, earlier) = attempts.split_last_mut()?;
        if latest.progress != Progress::OnTime {
            return None;
        }
        let delays = if earlier.iter().any(Attempt::is_waiting) { DELAYS_BEFORE_THIRD } else { 1 };
        let now = Instant::now();
        let left = self.delay().saturating_mul(delays).saturating_sub(now - latest.sent);
        if !left.is_zero() {
            return Some(left);
        }
        latest.progress = Progress::Overdue;
        let is_silent = !self.is_overtaken(latest);
        self.update(latest, |upstream| {
            upstream.record_miss(latest.delay);
            if is_silent {
                upstream.strike(now);
            }
        });
        None
    }

    /// Records a failure, and returns which kind of repeat may follow it.
    pub(super) fn record_failure(&mut self, attempt: &mut Attempt) -> Repeat {
        let now = Instant::now();
        let was_overdue = attempt.progress == Progress::Overdue;
        attempt.progress = Progress::Failed;
        self.update(attempt, |upstream| {
            upstream.end_attempt();
            upstream.record_miss(attempt.delay);
            upstream.strike(now);
        });
        let is_prompt = self.promptness.is_prompt((now - attempt.sent).as_secs_f64());
        if is_prompt && !was_overdue { Repeat::Retry } else { Repeat::Hedge }
    }

    /// Records the good result that ends a call.
    pub(super) fn record_response(&mut self, attempts: &[Attempt], winner: &Attempt, now: Instant) {
        let elapsed = now - winner.sent;
        self.delay.learn(elapsed);
        self.promptness.record_response(elapsed.as_secs_f64(), now);
        self.trials.record_response(winner.choice);
        // One late response must not keep calls away for long.
        let latency = elapsed.min(winner.delay.saturating_mul(2));
        self.update(winner, |upstream| upstream.record_response(latency, now));
        self.end_attempts(attempts);
    }

    /// Records that the caller has dropped a call.
    pub(super) fn record_abandoned(&mut self, attempts: &[Attempt]) {
        if let Some(latest) = attempts.last().filter(|it| it.progress == Progress::OnTime) {
            self.update(latest, |upstream| upstream.record_abandoned(latest.sent.elapsed()));
        }
        self.end_attempts(attempts);
    }

    fn end_attempts(&mut self, attempts: &[Attempt]) {
        for attempt in attempts.iter().filter(|attempt| attempt.is_waiting()) {
            self.update(attempt, Upstream::end_attempt);
        }
    }

    /// Changes the upstream of an attempt, unless it has been removed.
    fn update(&mut self, attempt: &Attempt, change: impl FnOnce(&mut Upstream)) {
        if let Some(place) = self.table.find(attempt.upstream) {
            self.table.update(place, change);
        }
    }
}

fn is_tried<K, C>(table: &Table<K, C>, earlier: &[Attempt], place: usize) -> bool {
    earlier.iter().any(|attempt| table.is_at(attempt.upstream, place))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_that_comes_out_of_order_sets_nothing_back() {
        let mut balancer = Balancer::new(1);
        balancer.replace(Vec::from([("a", ())]));
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);

        let attempts =
            [2, 1].map(|sent| balancer.first_attempt(CallKind::Once, at(sent)).unwrap().0);
        // Otherwise the budget would be refilled twice for the same second.
        assert_eq!(balancer.last_call, Some(at(2)));

        balancer.record_response(&attempts[..1], &attempts[0], at(4));
        balancer.record_response(&attempts[1..], &attempts[1], at(3));
        assert_eq!(balancer.table.get(0).responded_at(), Some(at(4)));
    }
}
