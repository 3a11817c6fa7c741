//! Spreads calls over upstreams on tokio, and repeats those that fail or are slow.
//!
//! This file runs the attempts of one call. `balancer` decides where they go, from what is known of
//! each `upstream`, the hedging `delay` and the `budget`. All of that is behind one lock, which is
//! never held while a request is created or polled.

mod balancer;
mod budget;
mod delay;
mod upstream;

use crate::ConfigError;
use balancer::{Attempt, Balancer};
use core::future::poll_fn;
use core::hash::{BuildHasher as _, Hash};
use core::ops::RangeInclusive;
use core::pin::Pin;
use core::task::{Context, Poll};
use core::time::Duration;
use core::{error, fmt};
use delay::Delay;
use std::boxed::Box;
use std::hash::RandomState;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::vec::Vec;
use tokio::time::timeout;

/// The most attempts of one call. The third is for a call whose second attempt has bad luck too.
const ATTEMPTS_MAX: usize = 3;

/// Spreads calls over upstreams, and avoids those that hang, fail or are slow. Each upstream has a
/// key `K`, such as its name, and a client `C` that is cheap to clone. Clones share the same set.
///
/// ```
/// use phi_detector::UpstreamSet;
/// use std::time::Duration;
/// use tokio::time::timeout;
///
/// # async fn fetch(url: &str) -> Result<u16, std::io::Error> { Ok(200) }
/// # #[tokio::main(flavor = "current_thread", start_paused = true)]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// let upstreams = UpstreamSet::new([("a", "http://10.0.0.1"), ("b", "http://10.0.0.2")]);
///
/// let is_unavailable = |status: &Result<u16, _>| !matches!(status, Ok(..500));
/// let call = upstreams.call_hedged(|url| fetch(url), is_unavailable);
/// let status = timeout(Duration::from_secs(10), call).await???;
/// # assert_eq!(status, 200);
/// # Ok(())
/// # }
/// ```
///
/// **Requests must be safe to repeat.** Use one set for each kind of request, because the set
/// learns one distribution of response times. `docs/how-to/time-out-requests.md` in the repository
/// is the guide.
///
/// # How calls are spread
///
/// A call goes to the better of two random upstreams, by response time and waiting requests. If it
/// fails there, or takes longer than 99 % of the responses do, it is also sent to another. That
/// wait is the *hedging delay*. Repeats have a budget of one for every ten calls, so they cannot
/// overload upstreams that are all slow.
///
/// An upstream that has failed a call, or has been silent for a hedging delay, is *suspected* until
/// it next responds. Unless all are suspected, it gets only trials, 16 to 4,096 calls apart. A call
/// that leaves a silent or suspected upstream needs no budget, so a trial costs at most one hedging
/// delay.
///
/// The set starts no task. It needs tokio's timers, and works on paused time.
pub struct UpstreamSet<K, C> {
    balancer: Arc<Mutex<Balancer<K, C>>>,
}

impl<K: Eq + Hash, C: Clone> UpstreamSet<K, C> {
    /// Creates a set from pairs of a key and a client. It may be empty.
    pub fn new(upstreams: impl IntoIterator<Item = (K, C)>) -> Self {
        let balancer = Balancer::new(RandomState::new().hash_one(()));
        let set = Self { balancer: Arc::new(Mutex::new(balancer)) };
        set.set(upstreams);
        set
    }

    /// Sets the shortest and the longest hedging delay. The default is 5 ms to 10 s.
    ///
    /// Until the first response, the delay is 1 s or the longest one, so keep that well below the
    /// deadline of your calls. Raise the shortest if opening a connection takes longer than a slow
    /// response. Otherwise an upstream without a connection loses every race, and its attempt is
    /// dropped before it has one.
    ///
    /// # Errors
    ///
    /// As [`RequestTimeout::new`](crate::RequestTimeout::new).
    pub fn with_delays(self, range: RangeInclusive<Duration>) -> Result<Self, ConfigError> {
        self.lock().set_delay(Delay::new(range)?);
        Ok(self)
    }

    /// Seeds the random choices, so that a test can be repeated.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        self.lock().set_seed(seed);
        self
    }

    /// Replaces the upstreams. A known key gets the new client, and keeps what was learnt about it.
    /// If it is suspected, it soon gets a trial. Calls that are waiting go on.
    pub fn set(&self, upstreams: impl IntoIterator<Item = (K, C)>) {
        let upstreams = upstreams.into_iter().collect();
        let replaced = self.lock().replace(upstreams);
        // Dropping a client may close its connections, which must not happen under the lock.
        drop(replaced);
    }

    /// Calls `send` with the client of one upstream, and again with another if that attempt fails
    /// or is slow. It does so at most three times, and returns the first good result or else the
    /// last failure. The other attempts are dropped. A set with one upstream may call that twice.
    ///
    /// `is_unavailable` picks the results that another upstream could improve on, such as a refused
    /// connection or an HTTP status of 5xx. `Result::is_err` is seldom right: many clients return a
    /// 503 as `Ok`, and an error such as "not found" is a good result.
    ///
    /// The call has no deadline, so put a timeout around it.
    ///
    /// # Errors
    ///
    /// [`NoUpstream`] at once if the set is empty.
    ///
    /// # Cancel safety
    ///
    /// You can drop the call at any time. That drops its attempts. It counts against an upstream
    /// only if that has taken longer than usual.
    pub async fn call_hedged<F: Future>(
        &self,
        mut send: impl FnMut(C) -> F,
        is_unavailable: impl Fn(&F::Output) -> bool,
    ) -> Result<F::Output, NoUpstream> {
        let (attempt, client) = self.lock().first_attempt().ok_or(NoUpstream)?;
        let mut wait = attempt.delay();
        let mut call = Call { set: self, attempts: Vec::from([attempt]) };
        let attempts = &mut call.attempts;
        let mut requests = Vec::from([Some(Box::pin(send(client)))]);
        loop {
            let mut failure = None;
            match timeout(wait, poll_fn(|cx| poll_any(&mut requests, cx))).await {
                Ok((at, result)) if !is_unavailable(&result) => {
                    self.lock().record_response(&attempts[at]);
                    attempts.clear();
                    return Ok(result);
                }
                Ok((at, result)) => {
                    self.lock().record_failure(&mut attempts[at]);
                    failure = Some(result);
                }
                Err(_) => self.lock().record_overdue(attempts),
            }
            let may_repeat = attempts.len() < ATTEMPTS_MAX;
            let next = if may_repeat { self.lock().next_attempt(attempts) } else { None };
            if let Some((attempt, client)) = next {
                wait = attempt.delay();
                attempts.push(attempt);
                requests.push(Some(Box::pin(send(client))));
            } else if let Some(failure) = failure.filter(|_| requests.iter().all(Option::is_none)) {
                return Ok(failure);
            } else {
                // The budget may grow meanwhile. Asking ever less often keeps a long outage cheap.
                wait = wait.saturating_mul(2);
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, Balancer<K, C>> {
        // Only a key's or a client's own code can panic under the lock.
        self.balancer.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The attempts of a call that has no good result yet.
struct Call<'a, K: Eq + Hash, C: Clone> {
    set: &'a UpstreamSet<K, C>,
    attempts: Vec<Attempt>,
}

impl<K: Eq + Hash, C: Clone> Drop for Call<'_, K, C> {
    fn drop(&mut self) {
        if !self.attempts.is_empty() {
            self.set.lock().record_abandoned(&self.attempts);
        }
    }
}

/// Takes out a request that has ended, and returns its place and its result.
fn poll_any<F: Future>(
    requests: &mut [Option<Pin<Box<F>>>],
    cx: &mut Context<'_>,
) -> Poll<(usize, F::Output)> {
    for (at, place) in requests.iter_mut().enumerate() {
        if let Some(request) = place
            && let Poll::Ready(result) = request.as_mut().poll(cx)
        {
            *place = None;
            return Poll::Ready((at, result));
        }
    }
    Poll::Pending
}

impl<K, C> Clone for UpstreamSet<K, C> {
    fn clone(&self) -> Self {
        Self { balancer: self.balancer.clone() }
    }
}

impl<K, C> fmt::Debug for UpstreamSet<K, C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("UpstreamSet").finish_non_exhaustive()
    }
}

/// The error of a call to an [`UpstreamSet`] that is empty.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct NoUpstream;

/// Prints the same message as `Display`, so that it is readable when `main` returns this error.
impl fmt::Debug for NoUpstream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for NoUpstream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("there is no upstream to call: add one with `UpstreamSet::set`")
    }
}

impl error::Error for NoUpstream {}
