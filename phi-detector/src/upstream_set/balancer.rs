//! Chooses the upstream of each attempt, and decides whether a call may be repeated.

use super::budget::Budget;
use super::delay::Delay;
use super::upstream::{Ticket, Upstream};
use crate::random::Random;
use core::hash::Hash;
use core::time::Duration;
use std::collections::HashMap;
use std::vec::Vec;
use tokio::time::Instant;

/// How many random upstreams are tried in search of one that is not suspected, before all are.
const DRAWS_MAX: usize = 8;

pub(super) struct Balancer<K, C> {
    /// The place of each key in `upstreams` and `clients`.
    places: HashMap<K, usize>,
    upstreams: Vec<Upstream>,
    clients: Vec<C>,
    delay: Delay,
    budget: Budget,
    calls: u64,
    random: Random,
}

/// One request of a call.
pub(super) struct Attempt {
    ticket: Ticket,
    /// The upstream's place when the request was sent.
    place: usize,
    sent: Instant,
    delay: Duration,
    /// Whether it has failed or was overdue, which counts against its upstream only once.
    is_blamed: bool,
    /// Whether its upstream was silent, suspected or gone by then, so that one repeat needs no budget.
    is_stranded: bool,
}

impl Attempt {
    pub(super) const fn delay(&self) -> Duration {
        self.delay
    }
}

impl<K: Eq + Hash, C: Clone> Balancer<K, C> {
    pub(super) fn new(seed: u64) -> Self {
        Self {
            places: HashMap::new(),
            upstreams: Vec::new(),
            clients: Vec::new(),
            delay: Delay::default(),
            budget: Budget::new(),
            calls: 0,
            random: Random::new(seed),
        }
    }

    pub(super) fn set_delay(&mut self, delay: Delay) {
        self.delay = delay;
    }

    pub(super) fn set_seed(&mut self, seed: u64) {
        self.random = Random::new(seed);
    }

    /// Replaces the upstreams, and returns the old clients. A repeated key gets its last client.
    pub(super) fn replace(&mut self, pairs: Vec<(K, C)>) -> Vec<C> {
        let latencies = self.upstreams.iter().map(Upstream::latency);
        let usual_latency = latencies.sum::<f64>() / self.upstreams.len().max(1) as f64;
        let (mut places, mut upstreams, mut clients) = (HashMap::new(), Vec::new(), Vec::new());
        for (key, client) in pairs {
            if let Some(&place) = places.get(&key) {
                clients[place] = client;
                continue;
            }
            let known = self.places.get(&key).map(|&place| self.upstreams[place].clone());
            let mut upstream = known.unwrap_or_else(|| Upstream::new(usual_latency));
            upstream.hasten_trial(self.calls);
            places.insert(key, upstreams.len());
            upstreams.push(upstream);
            clients.push(client);
        }
        (self.places, self.upstreams) = (places, upstreams);
        core::mem::replace(&mut self.clients, clients)
    }

    /// Begins a call. `None` if there is no upstream.
    pub(super) fn first_attempt(&mut self) -> Option<(Attempt, C)> {
        if self.upstreams.is_empty() {
            return None;
        }
        let now = Instant::now();
        self.calls += 1;
        self.budget.record_call(now);
        let place = self.choose_first();
        Some(self.begin(place, now))
    }

    /// A suspect whose trial is due, or else the cheaper of two random upstreams.
    fn choose_first(&mut self) -> usize {
        let count = self.upstreams.len();
        let Some(one) = self.draw_trusted(None) else { return self.random.below(count) };
        let in_turn = (self.calls % count as u64) as usize;
        if self.upstreams[in_turn].take_trial(self.calls) {
            return in_turn;
        }
        let Some(other) = self.draw_trusted(Some(one)) else { return one };
        let is_other_cheaper = self.upstreams[other].cost() < self.upstreams[one].cost();
        let (winner, loser) = if is_other_cheaper { (other, one) } else { (one, other) };
        self.upstreams[loser].pass_over();
        winner
    }

    /// Repeats a call, if the budget allows. The upstream that has responded last is the least
    /// likely to share the fate of the earlier ones.
    pub(super) fn next_attempt(&mut self, earlier: &mut [Attempt]) -> Option<(Attempt, C)> {
        let is_tried = |upstream: &Upstream| {
            earlier.iter().any(|attempt| Ticket::ptr_eq(&attempt.ticket, upstream.ticket()))
        };
        // An only upstream gets a second attempt, but the third waits for a new one.
        let candidates = self.upstreams.iter().enumerate();
        let (place, upstream) = candidates
            .filter(|(_, upstream)| earlier.len() == 1 || !is_tried(upstream))
            .max_by_key(|(_, it)| (!is_tried(it), !it.is_suspected(), it.responded_at()))?;
        // A suspect gets no new calls, so those that it has stranded cannot add a lasting load. But
        // each has only this chance, or a long outage would flood the first upstream that returns.
        let is_stranded = earlier.last_mut().is_some_and(|it| core::mem::take(&mut it.is_stranded));
        let is_allowed = (is_stranded && !upstream.is_suspected()) || self.budget.withdraw();
        is_allowed.then(|| self.begin(place, Instant::now()))
    }

    pub(super) fn record_response(&mut self, attempt: &Attempt) {
        let now = Instant::now();
        let elapsed = now - attempt.sent;
        self.delay.learn(elapsed);
        if let Some(upstream) = self.upstream_of(attempt) {
            // One late response must not keep calls away for long.
            upstream.record_response(elapsed.min(attempt.delay * 2), now);
        }
    }

    pub(super) fn record_failure(&mut self, attempt: &mut Attempt) {
        self.blame(attempt, true);
    }

    /// Records that those of a call's attempts that are still waiting have had their delay.
    pub(super) fn record_overdue(&mut self, attempts: &mut [Attempt]) {
        for attempt in attempts.iter_mut().filter(|attempt| !attempt.is_blamed) {
            self.blame(attempt, false);
        }
    }

    /// Records that the caller has dropped a call.
    pub(super) fn record_abandoned(&mut self, attempts: &[Attempt]) {
        for attempt in attempts.iter().filter(|attempt| !attempt.is_blamed) {
            if let Some(upstream) = self.upstream_of(attempt) {
                upstream.record_abandoned(attempt.sent.elapsed());
            }
        }
    }

    fn blame(&mut self, attempt: &mut Attempt, has_failed: bool) {
        let calls = self.calls;
        (attempt.is_blamed, attempt.is_stranded) = (true, true);
        if let Some(upstream) = self.upstream_of(attempt).filter(|it| !it.is_suspected()) {
            let is_silent = upstream.responded_at().is_none_or(|at| at.elapsed() >= attempt.delay);
            attempt.is_stranded = is_silent;
            upstream.record_latency(attempt.delay);
            if has_failed || is_silent {
                upstream.suspect(calls);
            }
        }
    }

    /// A random upstream that is not suspected, other than `except`.
    fn draw_trusted(&mut self, except: Option<usize>) -> Option<usize> {
        let count = self.upstreams.len();
        let fits = |place: &usize| Some(*place) != except && !self.upstreams[*place].is_suspected();
        if let Some(place) = (0..DRAWS_MAX).map(|_| self.random.below(count)).find(fits) {
            return Some(place);
        }
        let fitting = (0..count).filter(fits).count();
        (0..count).filter(fits).nth(self.random.below(fitting))
    }

    fn begin(&self, place: usize, now: Instant) -> (Attempt, C) {
        let attempt = Attempt {
            ticket: self.upstreams[place].ticket().clone(),
            place,
            sent: now,
            delay: self.delay.current(),
            is_blamed: false,
            is_stranded: false,
        };
        (attempt, self.clients[place].clone())
    }

    /// The upstream of an attempt, unless it has been removed. A new list may have moved it.
    fn upstream_of(&mut self, attempt: &Attempt) -> Option<&mut Upstream> {
        let mut places = [attempt.place].into_iter().chain(0..self.upstreams.len());
        let is_it = |upstream: &Upstream| Ticket::ptr_eq(upstream.ticket(), &attempt.ticket);
        let place = places.find(|&place| self.upstreams.get(place).is_some_and(is_it))?;
        self.upstreams.get_mut(place)
    }
}
