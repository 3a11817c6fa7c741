//! Adapts the timeout of requests to their response times.

mod episode;
mod estimate;
mod losses;
mod margin;
mod slowest;

use crate::error::ConfigError;
use crate::estimator::bounds::Bounds;
use crate::estimator::interval::{INTERVAL_MAX, INTERVAL_MIN};
use crate::estimator::limit::Limit;
use crate::sampler::Sampler;
use crate::time::{from_ns, to_ns};
use core::ops::RangeInclusive;
use core::time::Duration;
use episode::Episode;
use estimate::Estimate;
use losses::Losses;

/// A request counts as lost only after so many responses in a row. Otherwise it may be one of the
/// many concurrent requests that an outage has left behind.
const RESPONSES_BEFORE_LOSS: u8 = 16;

/// Learns how long to wait for the response to a request.
///
/// With a threshold of 3, about one request in 1,000 takes longer than the timeout although its
/// response is coming, and with 2 about one in 100. So use it for requests that are safe to repeat,
/// and use one `RequestTimeout` for each upstream and kind of request.
///
/// ```
/// use core::time::Duration;
/// use phi_detector::RequestTimeout;
///
/// let ms = Duration::from_millis;
/// let mut timeout = RequestTimeout::new(ms(1)..=ms(10_000), 3.0)?;
/// assert_eq!(timeout.current(), ms(10_000), "it has no data yet");
///
/// for request in 0..10_000 {
///     timeout.answered(ms(20 + request % 10));
/// }
/// let wait = timeout.current();
/// assert!(ms(29) < wait && wait < ms(60));
///
/// // The upstream hangs.
/// assert!(timeout.phi(wait * 2) > 3.0);
/// timeout.timed_out(wait);
/// assert_eq!(timeout.current(), wait * 2);
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
///
/// It never allocates, and reads no clock. Concurrent requests can share it behind a `Mutex`.
/// A client that repeats a request after a timeout needs a budget for that, or a slow server is
/// overloaded for good. On tokio, `UpstreamSet` has one.
///
/// # Timeouts and lost requests
///
/// A cancelled request never shows its response time, so it is learnt as a response that took half
/// as long again. The timeout then doubles until a response arrives. A stall cancels all requests
/// in flight, so the timeout is also corrected by the share of requests that miss it.
///
/// An outage is forgotten once about two dozen responses are as fast as before, even if up to
/// 10,000 of its requests were answered late. The timeout is then at most twice what it was. After
/// more, or after a period in which only some requests were slow, it takes up to 6,000 requests to
/// fall at a threshold of 3.
///
/// If requests keep getting lost even with the longest timeout, waiting does not help them. One
/// request in sixteen then gets the longest timeout, to find out how many of the timeouts are
/// mistakes, and the others get one that suits the responses that do arrive.
#[derive(Debug, Clone)]
pub struct RequestTimeout {
    shortest_ns: u64,
    longest_ns: u64,
    threshold: f64,
    estimate: Estimate,
    episode: Option<Episode>,
    /// The wait at which the level reaches the threshold.
    learnt_ns: u64,
    /// Twice the longest wait that has timed out since the last response, or zero.
    backoff_ns: u64,
    responses_in_row: u8,
    losses: Losses,
    sampler: Sampler,
    is_sample: bool,
}

impl RequestTimeout {
    /// Creates a timeout that stays within `range`, and starts at its end. Use your present fixed
    /// timeout as that end.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] if the end of `range` is not between 1 µs and 365 days, if its start is zero
    /// or after its end, or if `threshold` is not between 0.01 and 1,000,000.
    pub fn new(range: RangeInclusive<Duration>, threshold: f64) -> Result<Self, ConfigError> {
        let (shortest, longest) = range.into_inner();
        ConfigError::check_duration("longest", longest, INTERVAL_MIN, INTERVAL_MAX)?;
        ConfigError::check_duration("shortest", shortest, Duration::from_nanos(1), longest)?;
        ConfigError::check_threshold(threshold)?;
        Ok(Self::unchecked(shortest, longest, threshold))
    }

    pub(crate) fn unchecked(shortest: Duration, longest: Duration, threshold: f64) -> Self {
        Self {
            shortest_ns: to_ns(shortest),
            longest_ns: to_ns(longest),
            threshold,
            estimate: Estimate::new(shortest, longest, threshold),
            episode: None,
            learnt_ns: to_ns(longest),
            backoff_ns: 0,
            responses_in_row: 0,
            losses: Losses::new(threshold),
            sampler: Sampler::default(),
            is_sample: false,
        }
    }

    /// How long to wait for the response to a request that is sent now.
    #[inline]
    pub fn current(&self) -> Duration {
        from_ns(if self.is_sample { self.longest_ns } else { self.usual_ns() })
    }

    /// The timeout of a request that is not a sample.
    fn usual_ns(&self) -> u64 {
        self.learnt_ns.max(self.backoff_ns)
    }

    /// Records that a response has arrived, `elapsed` after its request was sent.
    pub fn answered(&mut self, elapsed: Duration) {
        let elapsed_ns = to_ns(elapsed).min(self.longest_ns);
        let was_late = elapsed_ns > self.learnt_ns;
        let had_longest = if self.losses.is_lossy() {
            self.is_sample || was_late
        } else {
            self.is_near_longest()
        };
        if had_longest && self.responses_in_row == RESPONSES_BEFORE_LOSS {
            self.losses.record_response(was_late);
        }
        if elapsed_ns > self.usual_ns() {
            self.estimate.margin.record_miss();
        }
        self.estimate.margin.record_response();
        if was_late || self.episode.is_some() {
            self.continue_episode(elapsed_ns);
        }
        self.estimate.learn(elapsed_ns);
        self.backoff_ns = 0;
        self.responses_in_row = RESPONSES_BEFORE_LOSS.min(self.responses_in_row + 1);
        self.choose_timeout();
    }

    /// Records that a request was cancelled after it had `waited` in vain. Do not call this for a
    /// request that has failed in another way, such as with a refused connection.
    pub fn timed_out(&mut self, waited: Duration) {
        let waited_ns = to_ns(waited).min(self.longest_ns);
        let is_isolated = core::mem::take(&mut self.responses_in_row) == RESPONSES_BEFORE_LOSS;
        // Unless it is a sample, such a request was sent during an outage that has since ended.
        let is_outdated = waited_ns / 2 >= self.usual_ns();
        if !is_outdated {
            self.episode().record_miss();
        }
        if waited_ns == self.longest_ns {
            if is_isolated && (self.losses.is_lossy() || self.is_near_longest()) {
                self.record_loss();
            }
        } else if !is_outdated && self.losses.draw_slow() {
            self.estimate.margin.record_miss();
            if self.backoff_ns == 0 {
                self.estimate.learn(waited_ns + waited_ns / 2);
            }
        }
        if !is_outdated {
            self.backoff_ns = self.backoff_ns.max(waited_ns * 2).min(self.longest_ns);
        }
        self.choose_timeout();
    }

    /// The suspicion level of a request that has `waited` so long: -log10 of the probability that a
    /// healthy upstream takes longer. An upstream to which no request is waiting has no level.
    ///
    /// The level is zero below the range, and [`f64::MAX`] from its end on. It reaches the
    /// threshold at the learnt timeout, even while [`current`](Self::current) is longer.
    pub fn phi(&self, waited: Duration) -> f64 {
        let (shortest, longest) = (from_ns(self.shortest_ns), from_ns(self.longest_ns));
        let bounds = Bounds::new(Some(shortest), Some(longest), Limit::NONE);
        let waited_ns = to_ns(waited);
        let floor = if waited_ns >= self.learnt_ns { self.threshold } else { 0.0 };
        bounds.phi(waited_ns, || self.estimate.phi(waited_ns).max(floor))
    }

    /// The present episode, which begins now if there is none.
    fn episode(&mut self) -> &mut Episode {
        self.episode.get_or_insert_with(|| Episode::begin(self.estimate.clone(), self.learnt_ns))
    }

    fn continue_episode(&mut self, elapsed_ns: u64) {
        self.episode().record_response(elapsed_ns);
        let ended = self.episode.take_if(|episode| episode.is_over());
        if let Some(earlier) = ended.and_then(Episode::before_outage) {
            self.estimate.forget_outage(earlier);
        }
    }

    fn is_near_longest(&self) -> bool {
        self.learnt_ns >= self.longest_ns / 2
    }

    #[cold]
    fn record_loss(&mut self) {
        let was_lossy = self.losses.is_lossy();
        self.losses.record_loss();
        if self.losses.is_lossy() && !was_lossy {
            // So far, lost requests have been learnt as slow ones.
            let (shortest, longest) = (from_ns(self.shortest_ns), from_ns(self.longest_ns));
            (self.estimate, self.episode) =
                (Estimate::new(shortest, longest, self.threshold), None);
        }
    }

    fn choose_timeout(&mut self) {
        let wait_ns = self.estimate.choose_timeout_ns(self.threshold);
        self.learnt_ns = wait_ns.clamp(self.shortest_ns, self.longest_ns);
        self.is_sample = self.losses.is_lossy() && self.sampler.draw();
    }
}
