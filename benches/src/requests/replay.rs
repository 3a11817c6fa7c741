//! Replays requests to one way of choosing their timeout.
//!
//! A request that times out is cancelled, so the method never learns its response time.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::ops::RangeInclusive;
use std::time::Duration;

use phi_detector::RequestTimeout;
use recordings::Request;

const SHORTEST: Duration = Duration::from_millis(1);
const LONGEST: Duration = Duration::from_secs(10);

/// A way to choose the timeout of a request.
pub trait Method {
    /// The timeout of a request that is sent now.
    fn timeout(&self) -> Duration;
    /// Records that a response has arrived.
    fn answered(&mut self, _elapsed: Duration) {}
    /// Records that a request was cancelled.
    fn timed_out(&mut self, _waited: Duration) {}
}

/// The same timeout for every request.
#[derive(Debug)]
pub struct Fixed(pub Duration);

impl Method for Fixed {
    fn timeout(&self) -> Duration {
        self.0
    }
}

impl Method for RequestTimeout {
    fn timeout(&self) -> Duration {
        self.current()
    }

    fn answered(&mut self, elapsed: Duration) {
        self.answered(elapsed);
    }

    fn timed_out(&mut self, waited: Duration) {
        self.timed_out(waited);
    }
}

/// How a method has done after the warm-up.
#[derive(Debug, Clone, Copy)]
pub struct Score {
    /// The share of the requests that timed out, of those whose response was coming.
    pub cancelled: f64,
    /// The mean timeout in seconds.
    pub mean: f64,
    /// Its geometric mean, in which the long timeouts during outages weigh less.
    pub geometric_mean: f64,
}

/// A series of requests, and the rules by which it is replayed.
#[derive(Debug)]
pub struct Replay {
    requests: Vec<Request>,
    /// The longest timeout. A response that takes longer counts as lost.
    longest: Duration,
    /// So many of the requests that are sent first are not judged.
    warm_up: usize,
    is_concurrent: bool,
}

impl Replay {
    /// Sends each request at its recorded time. The longest timeout is 10 s or the slowest
    /// response, and the first fifth of the requests is the warm-up.
    pub fn concurrent(requests: Vec<Request>) -> Self {
        let slowest_ns = requests.iter().filter_map(|request| request.response_ns).max();
        let longest = LONGEST.max(Duration::from_nanos(slowest_ns.unwrap_or(0)));
        Self { longest, warm_up: requests.len() / 5, is_concurrent: true, requests }
    }

    /// Skips a request while an earlier one is waiting. The longest timeout is 10 s, and the first
    /// 200 requests are the warm-up.
    pub fn one_at_a_time(requests: Vec<Request>) -> Self {
        Self { longest: LONGEST, warm_up: 200, is_concurrent: false, requests }
    }

    /// The range within which every timeout is kept.
    pub fn range(&self) -> RangeInclusive<Duration> {
        SHORTEST..=self.longest
    }

    /// How many of the first requests are not judged.
    pub(super) fn warm_up(&self) -> usize {
        self.warm_up
    }

    /// The response times that a concurrent replay judges.
    pub(super) fn judged_ns(&self) -> impl Iterator<Item = u64> {
        self.requests.iter().skip(self.warm_up).filter_map(|request| request.response_ns)
    }

    /// The time from the end of the warm-up to the last request.
    pub(super) fn judged_length(&self) -> Duration {
        let sent_ns = |request: Option<&Request>| request.map_or(0, |it| it.sent_ns);
        Duration::from_nanos(
            sent_ns(self.requests.last()) - sent_ns(self.requests.get(self.warm_up)),
        )
    }

    /// Replays all requests.
    pub fn score(&self, mut method: impl Method) -> Score {
        // For each waiting request: when it ends, its number, its wait, and whether it is answered.
        let mut waiting = BinaryHeap::<Reverse<(Duration, usize, Duration, bool)>>::new();
        let (mut sent, mut tally) = (0, Tally::default());
        for request in &self.requests {
            let now = Duration::from_nanos(request.sent_ns);
            while let Some(&Reverse((end, _, wait, is_answered))) = waiting.peek()
                && end <= now
            {
                waiting.pop();
                if is_answered { method.answered(wait) } else { method.timed_out(wait) }
            }
            if !self.is_concurrent && !waiting.is_empty() {
                continue;
            }
            let timeout = method.timeout().clamp(SHORTEST, self.longest);
            let response = request.response_ns.map(Duration::from_nanos);
            let in_time = response.filter(|elapsed| *elapsed <= timeout);
            let wait = in_time.unwrap_or(timeout);
            waiting.push(Reverse((now + wait, sent, wait, in_time.is_some())));
            sent += 1;
            if sent > self.warm_up {
                tally.add(timeout, response.filter(|elapsed| *elapsed <= self.longest));
            }
        }
        tally.score()
    }
}

#[derive(Default)]
struct Tally {
    requests: u32,
    responses: u32,
    cancelled: u32,
    seconds: f64,
    logarithms: f64,
}

impl Tally {
    fn add(&mut self, timeout: Duration, response: Option<Duration>) {
        self.requests += 1;
        self.responses += u32::from(response.is_some());
        self.cancelled += u32::from(response > Some(timeout));
        self.seconds += timeout.as_secs_f64();
        self.logarithms += libm::log(timeout.as_secs_f64());
    }

    fn score(&self) -> Score {
        let requests = f64::from(self.requests);
        Score {
            cancelled: f64::from(self.cancelled) / f64::from(self.responses.max(1)),
            mean: self.seconds / requests,
            geometric_mean: libm::exp(self.logarithms / requests),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use recordings::Hints;

    const MS: Duration = Duration::from_millis(1);

    /// A request every 10 ms. Those that are sent in the 100 ms from 5 s on wait until its end.
    fn stall() -> Vec<Request> {
        let request = |sent_ms: u64| Request {
            sent_ns: sent_ms * 1_000_000,
            response_ns: Some(match sent_ms {
                5_000..5_100 => (5_105 - sent_ms) * 1_000_000,
                _ => 5_000_000,
            }),
        };
        (0..1_000).map(|number| request(number * 10)).collect()
    }

    #[test]
    fn a_stall_cancels_all_requests_in_flight_or_the_only_one() {
        let score = Replay::concurrent(stall()).score(Fixed(MS * 50));
        assert_eq!(score.cancelled, 6.0 / 800.0);
        assert!((score.mean - 0.05).abs() < 1e-9 && (score.geometric_mean - 0.05).abs() < 1e-9);
        // The requests at 5,000 and 5,050 ms are cancelled, and the eight in between are skipped.
        assert_eq!(Replay::one_at_a_time(stall()).score(Fixed(MS * 50)).cancelled, 2.0 / 792.0);
    }

    #[test]
    fn a_threshold_of_two_keeps_its_promise_on_real_services() {
        let hints =
            Hints { columns: "sent=sent_us,rtt=response_us".parse().ok(), ..Hints::default() };
        for name in ["azure-e", "haproxy-gateway", "lambda-cold", "yandex-tank"] {
            let path = format!("{}/traces/responses/{name}.csv.gz", env!("CARGO_MANIFEST_DIR"));
            let replay = Replay::concurrent(recordings::requests(path.as_ref(), &hints).unwrap());
            let score = replay.score(RequestTimeout::new(replay.range(), 2.0).unwrap());
            assert!(score.cancelled <= 0.015, "{name}: {score:?}");
        }
    }
}
