//! How the upstreams and the callers behave in each case. Times are in seconds.

use rand::RngExt as _;
use rand::rngs::Xoshiro256PlusPlus;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Reply {
    Response,
    Refused,
}

const HUNG: (f64, Reply) = (1e4, Reply::Response);
const REFUSED: (f64, Reply) = (0.001, Reply::Refused);

pub(crate) struct Case {
    pub(crate) name: &'static str,
    pub(crate) upstreams: usize,
    /// How many separate clients take turns to make the calls.
    pub(crate) clients: u64,
    /// How long a request takes, and its reply.
    pub(crate) behaviour: fn(Request<'_>) -> (f64, Reply),
    /// How many requests an upstream serves at once, if that is limited. The others wait in a
    /// queue, and are served even if the caller has dropped them.
    pub(crate) threads: Option<usize>,
    pub(crate) load: Load,
    pub(crate) warm_up: f64,
    pub(crate) length: f64,
}

#[derive(Clone, Copy)]
pub(crate) enum Load {
    /// Calls begin at random times.
    PerSecond(f64),
    /// One caller waits this long after each call.
    Pause(f64),
}

pub(crate) struct Request<'a> {
    pub(crate) upstream: usize,
    /// It is negative during the warm-up.
    pub(crate) now: f64,
    pub(crate) random: &'a mut Xoshiro256PlusPlus,
}

pub(crate) fn exponential(random: &mut Xoshiro256PlusPlus, mean: f64) -> f64 {
    -mean * libm::log(1.0 - random.random::<f64>())
}

impl Request<'_> {
    /// A healthy response. Its time is log-normal, with a median of 20 ms.
    fn usual(self) -> (f64, Reply) {
        let angle = std::f64::consts::TAU * self.random.random::<f64>();
        let normal = exponential(self.random, 2.0).sqrt() * libm::cos(angle);
        (0.02 * libm::exp(0.5 * normal), Reply::Response)
    }

    /// After the warm-up, the first `count` upstreams have this `fault`.
    fn broken(self, count: usize, fault: (f64, Reply)) -> (f64, Reply) {
        if self.upstream < count && self.now >= 0.0 { fault } else { self.usual() }
    }

    /// Each upstream pauses for 0.3 s in every 10 s.
    fn paused(self) -> (f64, Reply) {
        let pause_left = 0.3 - (self.now + 3.3 * self.upstream as f64).rem_euclid(10.0);
        (pause_left.max(0.0) + self.usual().0, Reply::Response)
    }

    fn slow(self) -> (f64, Reply) {
        let factor = if self.upstream == 0 && self.now >= 0.0 { 25.0 } else { 1.0 };
        (factor * self.usual().0, Reply::Response)
    }

    fn flaky(self) -> (f64, Reply) {
        if self.random.random_bool(0.1) { REFUSED } else { self.usual() }
    }

    /// Work of 20 ms on average, which takes twice as long for `slow_for`, from 5 s on.
    fn work(self, slow_for: f64) -> (f64, Reply) {
        let mean = if (5.0..5.0 + slow_for).contains(&self.now) { 0.04 } else { 0.02 };
        (exponential(self.random, mean), Reply::Response)
    }

    /// Work of 25 to 75 ms, which takes three times as long from 5 s to 10 s.
    fn overloaded(self) -> (f64, Reply) {
        let factor = if (5.0..10.0).contains(&self.now) { 3.0 } else { 1.0 };
        (factor * self.random.random_range(0.025..0.075), Reply::Response)
    }
}

const HEALTHY: Case = Case {
    name: "all are healthy",
    upstreams: 3,
    clients: 1,
    behaviour: |request| request.usual(),
    threads: None,
    load: Load::PerSecond(200.0),
    warm_up: 25.0,
    length: 60.0,
};
const HANGS: Case =
    Case { name: "one of three hangs", behaviour: |it| it.broken(1, HUNG), ..HEALTHY };
const LOADED: Case = Case {
    name: "all are at 90 % load",
    behaviour: |it| it.work(0.0),
    threads: Some(4),
    load: Load::PerSecond(540.0),
    ..HEALTHY
};

pub(crate) static CASES: [Case; 13] = [
    HEALTHY,
    Case { name: "one upstream at a time pauses", behaviour: |it| it.paused(), ..HEALTHY },
    Case { name: "one of three is 25 times slower", behaviour: |it| it.slow(), ..HEALTHY },
    Case { name: "one of three refuses", behaviour: |it| it.broken(1, REFUSED), ..HEALTHY },
    HANGS,
    Case { name: "three of six hang", upstreams: 6, behaviour: |it| it.broken(3, HUNG), ..HEALTHY },
    Case {
        name: "one hangs, with one call at a time",
        load: Load::Pause(0.0),
        length: 300.0,
        ..HANGS
    },
    Case {
        name: "one hangs, with a call every 15 s",
        load: Load::Pause(15.0),
        warm_up: 4_500.0,
        length: 30_000.0,
        ..HANGS
    },
    LOADED,
    Case {
        name: "all are at 90 % load, and half as fast for 2 s",
        behaviour: |it| it.work(2.0),
        ..LOADED
    },
    Case {
        name: "the same, with 200 clients",
        behaviour: |it| it.work(2.0),
        clients: 200,
        ..LOADED
    },
    Case {
        name: "20 are at 70 % load, and a third as fast for 5 s",
        upstreams: 20,
        clients: 20,
        behaviour: |it| it.overloaded(),
        threads: Some(1),
        load: Load::PerSecond(280.0),
        length: 120.0,
        ..HEALTHY
    },
    Case { name: "all refuse a tenth of the calls", behaviour: |it| it.flaky(), ..HEALTHY },
];
