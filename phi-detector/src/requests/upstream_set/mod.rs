//! Spreads calls over upstreams on tokio, and repeats those that fail or are slow.
//!
//! This file has the public interface, and `call` runs the attempts of one call. `balancer` decides
//! where they go, from the `table` of upstreams, the hedging `delay`, the two `budget`s and the
//! limit on `trials`. All of that is behind one lock.

mod attempt;
mod balancer;
mod budget;
mod call;
mod delay;
mod promptness;
mod status;
mod table;
mod trials;
mod upstream;

pub use status::{CallCounts, UpstreamStatus};

use crate::ConfigError;
use attempt::CallKind;
use balancer::Balancer;
use call::lock;
use core::hash::{BuildHasher as _, Hash};
use core::ops::RangeInclusive;
use core::time::Duration;
use core::{error, fmt};
use delay::Delay;
use std::format;
use std::hash::RandomState;
use std::sync::{Arc, Mutex};
use std::vec::Vec;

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
/// let is_unavailable = |status: &Result<u16, _>| matches!(status, Err(_) | Ok(429 | 500..));
/// let call = upstreams.call_hedged(|url| fetch(url), is_unavailable);
/// let status = timeout(Duration::from_secs(10), call).await???;
/// # assert_eq!(status, 200);
/// # Ok(())
/// # }
/// ```
///
/// [`call_hedged`](Self::call_hedged) is for requests that are safe to repeat, and
/// [`call_once`](Self::call_once) for all others. Use one set for each kind of request, because the
/// set learns one distribution of response times. `docs/how-to/time-out-requests.md` in the
/// repository is the guide.
///
/// # How calls are spread
///
/// The *hedging delay* is the time within which 99 % of the responses arrive. An upstream gets a
/// *strike* if it fails an attempt, or responds to nothing for a hedging delay. It has at most three
/// strikes, and a good response clears them.
///
/// A call goes to the better of two random upstreams among those with the fewest strikes, by
/// waiting requests and response time. The others get only *trials*. The gaps between an upstream's
/// trials double from one hedging delay to 5 s, and are longer if the set makes few calls.
///
/// # The bound on repeats
///
/// A repeat after a slow attempt is a *hedge*, and one after a prompt failure is a *retry*. A failure
/// may be a timeout if it takes twice as long as a usual response, or as long as the slowest one, so
/// it then counts as a slow attempt. Whatever happens, the set sends at most:
///
/// - 2 hedges, and one more for every 20 calls;
/// - 10 retries, one more for every 5 calls, and one more for every second.
///
/// What it saves beyond the first 2 and 10 fades within about 10 s. Once a budget is spent, a slow
/// call keeps waiting and a failed one returns its failure. While few hedges are left, as in any
/// client with few calls, the delay is at least four times the faster of the last two responses.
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

    /// Sets the shortest and the longest hedging delay. The default is 5 ms to 10 minutes.
    ///
    /// The delay starts at 1 s or the longest one, and falls with the first responses, so keep that
    /// well below the deadline of your calls. Raise the shortest if opening a connection takes longer than a slow
    /// response. Otherwise an upstream without a connection loses every race, and its attempt is
    /// dropped before it has one.
    ///
    /// # Errors
    ///
    /// As [`RequestTimeout::new`](crate::RequestTimeout::new).
    pub fn with_delays(self, range: RangeInclusive<Duration>) -> Result<Self, ConfigError> {
        lock(&self.balancer).set_delay(Delay::new(range)?);
        Ok(self)
    }

    /// Seeds the random choices, so that a test can be repeated.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        lock(&self.balancer).set_seed(seed);
        self
    }

    /// Replaces the upstreams. A known key gets the new client, and keeps what was learnt about it.
    ///
    /// Calls that are waiting go on. A hedged one looks for an upstream with a new key each time
    /// that its age has doubled.
    pub fn set(&self, upstreams: impl IntoIterator<Item = (K, C)>) {
        let upstreams = upstreams.into_iter().collect();
        let replaced = lock(&self.balancer).replace(upstreams);
        // Dropping a client may close its connections, which must not happen under the lock.
        drop(replaced);
    }

    /// Calls `send` with the client of one upstream, and again with another if that attempt fails
    /// or is slow. It makes at most five attempts, and returns the first good result or else the
    /// last failure. The other attempts are dropped. A set with one upstream may call that twice.
    ///
    /// **The request must be safe to repeat.** Even if all upstreams are healthy, about one call in a
    /// hundred is carried out twice.
    ///
    /// `is_unavailable` picks the results that another upstream could improve on, such as a refused
    /// or broken connection, or an HTTP status of 429 or 5xx. `Result::is_err` is seldom right: many
    /// clients return a 503 as `Ok`, and an error such as "not found" is a good result.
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
    /// only if it has waited for more than half of that upstream's usual response time.
    pub async fn call_hedged<F: Future>(
        &self,
        send: impl FnMut(C) -> F,
        is_unavailable: impl Fn(&F::Output) -> bool,
    ) -> Result<F::Output, NoUpstream> {
        let call = call::run(&self.balancer, CallKind::Hedged, send, is_unavailable, |_| true);
        call.await.ok_or(NoUpstream)
    }

    /// Makes a call that at most one upstream may carry out, such as a write.
    ///
    /// A slow attempt is never repeated. If `is_unavailable` picks the result of an attempt, as in
    /// [`call_hedged`](Self::call_hedged), the set asks `is_unsent` whether the request certainly did
    /// not reach the upstream, as after a refused connection. Only then does it try another one,
    /// or the only one a second time.
    /// With `|_| false`, it calls `send` exactly once.
    ///
    /// The call avoids suspected upstreams, unless it is a trial. Trials fail at most 2 % of these
    /// calls. The call has no deadline, so put a timeout around it.
    ///
    /// ```
    /// use phi_detector::UpstreamSet;
    /// use std::io;
    ///
    /// # async fn post(url: &str) -> io::Result<u16> { Ok(201) }
    /// # #[tokio::main(flavor = "current_thread", start_paused = true)]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// # let upstreams = UpstreamSet::new([("a", "http://10.0.0.1")]);
    /// let is_unavailable = |status: &io::Result<u16>| matches!(status, Err(_) | Ok(429 | 500..));
    /// let is_unsent = |status: &io::Result<u16>| {
    ///     status.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::ConnectionRefused)
    /// };
    /// let status = upstreams.call_once(|url| post(url), is_unavailable, is_unsent).await??;
    /// # assert_eq!(status, 201);
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NoUpstream`] at once if the set is empty.
    ///
    /// # Cancel safety
    ///
    /// As for [`call_hedged`](Self::call_hedged). The upstream may still carry out the request.
    pub async fn call_once<F: Future>(
        &self,
        send: impl FnMut(C) -> F,
        is_unavailable: impl Fn(&F::Output) -> bool,
        is_unsent: impl Fn(&F::Output) -> bool,
    ) -> Result<F::Output, NoUpstream> {
        let call = call::run(&self.balancer, CallKind::Once, send, is_unavailable, is_unsent);
        call.await.ok_or(NoUpstream)
    }

    /// What the set knows of each upstream, in the order of the list that it was given.
    pub fn upstreams(&self) -> Vec<(K, UpstreamStatus)>
    where
        K: Clone,
    {
        lock(&self.balancer).statuses().map(|(key, status)| (key.clone(), status)).collect()
    }

    /// The present hedging delay.
    pub fn delay(&self) -> Duration {
        lock(&self.balancer).delay()
    }

    /// How many calls the set has made, and how many repeats it has sent and denied.
    pub fn counts(&self) -> CallCounts {
        lock(&self.balancer).counts()
    }
}

impl<K, C> Clone for UpstreamSet<K, C> {
    fn clone(&self) -> Self {
        Self { balancer: self.balancer.clone() }
    }
}

/// Shows the upstreams, the delay and the counts. It leaves out the clients, which may hold secrets.
impl<K: fmt::Debug, C> fmt::Debug for UpstreamSet<K, C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Writing may block, so everything is copied first.
        let balancer = lock(&self.balancer);
        let statuses = balancer.statuses().map(|(key, status)| (format!("{key:?}"), status));
        let (statuses, delay, counts) =
            (Vec::from_iter(statuses), balancer.delay(), balancer.counts());
        drop(balancer);

        let upstreams = fmt::from_fn(|f| {
            let mut map = f.debug_map();
            for (key, status) in &statuses {
                map.entry(&format_args!("{key}"), status);
            }
            map.finish()
        });
        f.debug_struct("UpstreamSet")
            .field("upstreams", &upstreams)
            .field("delay", &delay)
            .field("counts", &counts)
            .finish()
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
