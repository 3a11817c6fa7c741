//! Emulates a network link that loses, delays, duplicates and reorders datagrams. **For tests and
//! demonstrations only.**
//!
//! A [`Fault`] describes how the link misbehaves, and a [`FaultyLink`] applies it to the datagrams
//! that you pass in. The link has no socket and reads no clock, so you also pass in the time.

use std::fmt;
use std::time::{Duration, Instant};

use str0m_netem::{GilbertElliot, Input, Netem, NetemConfig, Output, Probability, RandomLoss};

#[cfg(feature = "faults")]
pub use crate::driver::net::faults::{Direction, LinkFaults};

/// The faults of a link.
///
/// ```
/// use gossip::faults::Fault;
///
/// let poor = Fault { loss: 0.1, delay: std::time::Duration::from_millis(50), ..Fault::default() };
/// assert!(poor.loss < Fault::CUT.loss);
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Fault {
    /// Probability that a datagram is lost, clamped to 0 to 1.
    pub loss: f64,
    /// Mean number of consecutive losses, in a Gilbert-Elliott model whose good state loses nothing
    /// and whose bad state loses everything. At 1 or below, losses are independent.
    pub burst: f64,
    /// Probability that a datagram arrives twice, 0 to 1.
    pub duplicate: f64,
    /// The delay of every datagram, at most a day.
    pub delay: Duration,
    /// By how much `delay` varies, up and down, at most a day. Datagrams stay in order.
    pub jitter: Duration,
    /// Every nth datagram overtakes its predecessor, provided that `delay` exceeds the gap between
    /// them. 0 disables reordering.
    pub overtake: u32,
}

impl Fault {
    /// Drops every datagram.
    pub const CUT: Self = Self {
        loss: 1.0,
        burst: 0.0,
        duplicate: 0.0,
        delay: Duration::ZERO,
        jitter: Duration::ZERO,
        overtake: 0,
    };
}

/// One direction of a faulty link, which delays, duplicates, reorders or drops datagrams.
///
/// ```
/// use std::time::{Duration, Instant};
///
/// use gossip::faults::{Fault, FaultyLink};
///
/// let delay = Duration::from_millis(50);
/// let mut link = FaultyLink::new(&Fault { delay, ..Fault::default() }, 1);
/// let now = Instant::now();
/// link.put(now, b"late".to_vec());
/// assert_eq!(link.poll(now), None);
/// assert_eq!(link.poll(now + delay), Some(b"late".to_vec()));
/// ```
pub struct FaultyLink<T> {
    netem: Netem<T>,
}

impl<T> fmt::Debug for FaultyLink<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FaultyLink").finish_non_exhaustive()
    }
}

impl<T: Clone + AsRef<[u8]>> FaultyLink<T> {
    /// Creates an empty link. Links with the same seed and the same input drop the same datagrams.
    pub fn new(fault: &Fault, seed: u64) -> Self {
        Self { netem: Netem::new(netem_config(fault, seed)) }
    }

    /// Sends a datagram over the link. The number in flight is unlimited.
    pub fn put(&mut self, now: Instant, datagram: T) {
        self.netem.handle_input(Input::Packet(now, datagram));
    }

    /// The next datagram that has arrived by now.
    pub fn poll(&mut self, now: Instant) -> Option<T> {
        self.netem.handle_input(Input::Timeout(now));
        match self.netem.poll_output() {
            Some(Output::Packet(datagram)) => Some(datagram),
            _ => None,
        }
    }

    /// When the next datagram arrives.
    pub fn due(&self) -> Option<Instant> {
        (!self.netem.is_empty()).then(|| self.netem.poll_timeout())
    }

    /// How many datagrams are in flight, including duplicates.
    pub fn under_way(&self) -> usize {
        self.netem.queue_len()
    }
}

/// The longest delay, small enough not to overflow an [`Instant`].
pub(crate) const DELAY_MAX: Duration = Duration::from_hours(24);

fn netem_config(fault: &Fault, seed: u64) -> NetemConfig {
    let probability = |p: f64| Probability::new(p.clamp(0.0, 1.0) as f32);
    let config = NetemConfig::new()
        .latency(fault.delay.min(DELAY_MAX))
        .jitter(fault.jitter.min(DELAY_MAX))
        .duplicate(probability(fault.duplicate))
        .seed(seed);
    let config = match fault.overtake {
        0 => config,
        every => config.reorder_gap(every),
    };
    // A link that loses everything has no good state.
    if fault.burst > 1.0 && fault.loss > 0.0 && fault.loss < 1.0 {
        let good = fault.burst * (1.0 - fault.loss) / fault.loss;
        // The good state lasts at least one datagram. To keep the loss rate, bursts may then be
        // longer than requested.
        let (good, bad) = (good.max(1.0), fault.burst.max(fault.loss / (1.0 - fault.loss)));
        return config
            .loss(GilbertElliot::new().good_duration(good as f32).bad_duration(bad as f32));
    }
    config.loss(RandomLoss::new(probability(fault.loss)))
}
