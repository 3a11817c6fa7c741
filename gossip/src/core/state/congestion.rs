//! How fast state may flow: the receiver's window, its round-trip estimates, the sender's pacing, and the steps of the work.
//!
//! The window yields to queueing delay, as LEDBAT does (RFC 6817), because heartbeats wait in the same queues. Light loss only causes
//! retransmission: a window that halved at each loss would stay at a few pieces on a link that loses one datagram in twenty.

use std::time::Duration;

const MS: Duration = Duration::from_millis(1);

/// The round trips to one neighbour, estimated as in RFC 6298.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct RoundTrip {
    /// The smoothed round trip, and its mean deviation.
    estimate: Option<(Duration, Duration)>,
    /// The shortest round trip, which is taken to include no queueing.
    base: Option<Duration>,
}

impl RoundTrip {
    const INITIAL: Duration = Duration::from_millis(100);
    /// Covers the time that the sender needs to be scheduled and to prepare a reply.
    const MARGIN_MIN: Duration = Duration::from_millis(20);

    /// Records a round trip, and returns how much of it was spent in queues.
    pub(super) fn record(&mut self, sample: Duration) -> Duration {
        self.estimate = Some(match self.estimate {
            None => (sample, sample / 2),
            Some((mean, deviation)) => ((7 * mean + sample) / 8, (3 * deviation + mean.abs_diff(sample)) / 4),
        });
        sample - *self.base.insert(self.base.map_or(sample, |base| base.min(sample)))
    }

    pub(super) fn is_known(&self) -> bool {
        self.estimate.is_some()
    }

    pub(super) fn mean(&self) -> Duration {
        self.estimate.map_or(Self::INITIAL, |(mean, _)| mean)
    }

    /// After how long a request counts as lost.
    pub(super) fn timeout(&self) -> Duration {
        self.mean()
            + self.estimate.map_or(Self::INITIAL, |(_, deviation)| 4 * deviation).max(Self::MARGIN_MIN)
    }

    /// Measures the base anew, because the route may have become longer.
    pub(super) fn forget_base(&mut self) {
        self.base = None;
    }
}

/// How many pieces this node may have requested and not received, from all neighbours together.
#[derive(Debug, Clone)]
pub(super) struct Window {
    size: usize,
    /// Half of what the socket's receive buffer holds, so that probes and ballots always find room.
    max: usize,
    /// The queueing delay above which the window shrinks.
    target: Duration,
    /// The window grows by one for this many pieces: 1 in slow start, which doubles it in each round trip.
    pieces_per_step: usize,
    /// Pieces since the window last grew, and consecutive pieces that were delayed by more than `target`.
    credited: usize,
    delayed: usize,
    /// The outcomes in the current sample of the loss rate.
    arrived: usize,
    lost: usize,
    /// Requests from before this time say nothing about the present size.
    reduced_at: Duration,
    used_at: Duration,
    pub(super) reductions: u64,
}

impl Window {
    const MIN: usize = 2;
    const INITIAL: usize = 4;
    const MAX: usize = 1024;
    /// Linux's default buffer holds about a hundred datagrams.
    const MAX_DEFAULT: usize = 48;
    /// This many delayed pieces in a row are a queue, and not jitter.
    const DELAYED_MAX: usize = 4;
    /// Loss is heavy from one piece in eight.
    const LOSS_SAMPLE: usize = 128;
    const LOST_MAX: usize = 16;
    const IDLE: Duration = Duration::from_secs(1);

    pub(super) fn new(interval: Duration) -> Self {
        Self {
            size: Self::INITIAL,
            max: Self::MAX_DEFAULT,
            target: (interval / 4).clamp(5 * MS, 25 * MS),
            pieces_per_step: 1,
            credited: 0,
            delayed: 0,
            arrived: 0,
            lost: 0,
            reduced_at: Duration::ZERO,
            used_at: Duration::ZERO,
            reductions: 0,
        }
    }

    pub(super) fn size(&self) -> usize {
        self.size.min(self.max)
    }

    pub(super) fn set_receive_capacity(&mut self, datagrams: usize) {
        self.max = (datagrams / 2).clamp(1, Self::MAX);
    }

    /// Notes a request for more than the first pieces of a reply. After an idle time, the window starts small again.
    pub(super) fn on_request(&mut self, now: Duration) {
        if now > self.used_at + Self::IDLE {
            (self.size, self.pieces_per_step) = (self.size.min(Self::INITIAL), 1);
        }
        self.used_at = now;
    }

    /// How long to wait after a request for `count` pieces, so that a window's requests are spread over a round trip.
    pub(super) fn spacing(&self, count: usize, round_trip: &RoundTrip) -> Duration {
        // A little faster than the window alone allows, so that it can grow.
        let eighths = if self.pieces_per_step == 1 { 16 } else { 10 };
        round_trip.mean() * (8 * count) as u32 / (eighths * self.size()) as u32
    }

    /// Notes a piece that was requested at `sent` and spent `queued` in queues. Returns whether the delay persists at the smallest
    /// window, so that this node's transfers cannot be its cause.
    pub(super) fn on_piece(
        &mut self,
        now: Duration,
        sent: Duration,
        queued: Duration,
        in_flight: usize,
    ) -> bool {
        self.used_at = now;
        if sent < self.reduced_at {
            return false;
        }
        self.delayed = if queued > self.target { self.delayed + 1 } else { 0 };
        if self.delayed >= Self::DELAYED_MAX {
            let was_smallest = self.size == Self::MIN;
            self.reduce(now, 8);
            return was_smallest;
        }
        // The window grows only while it is used.
        self.credited += usize::from(queued <= self.target / 2 && 2 * in_flight >= self.size);
        if self.credited >= self.pieces_per_step {
            (self.size, self.credited) = ((self.size + 1).min(self.max.max(Self::MIN)), 0);
        }
        false
    }

    /// Notes how many pieces of a request from `sent` have arrived, and how many never will.
    pub(super) fn on_outcome(&mut self, now: Duration, sent: Duration, arrived: usize, lost: usize) {
        if sent < self.reduced_at {
            return;
        }
        (self.arrived, self.lost) = (self.arrived + arrived, self.lost + lost);
        if self.lost >= Self::LOST_MAX {
            // This link gives no warning by delay, so its limit is approached slowly.
            self.reduce(now, self.size().max(8));
        } else if self.arrived + self.lost >= Self::LOSS_SAMPLE {
            (self.arrived, self.lost) = (0, 0);
        }
    }

    fn reduce(&mut self, now: Duration, pieces_per_step: usize) {
        self.size = (self.size() / 2).max(Self::MIN);
        (self.pieces_per_step, self.reduced_at) = (pieces_per_step, now);
        (self.credited, self.delayed, self.arrived, self.lost) = (0, 0, 0, 0);
        self.reductions += 1;
    }
}

/// A token bucket that holds two milliseconds of its rate.
#[derive(Debug, Clone)]
pub(super) struct Pacer {
    bytes_per_second: u64,
    /// When all bytes so far have been paid for.
    free_at: Duration,
}

impl Pacer {
    pub(super) fn new(bytes_per_second: usize) -> Self {
        Self { bytes_per_second: bytes_per_second as u64, free_at: Duration::ZERO }
    }

    pub(super) fn allows(&self, now: Duration) -> bool {
        self.free_at < now + 2 * MS
    }

    pub(super) fn spend(&mut self, now: Duration, bytes: usize) {
        self.free_at = self.free_at.max(now)
            + Duration::from_nanos(bytes as u64 * 1_000_000_000 / self.bytes_per_second);
    }

    /// When the bucket is half full again.
    pub(super) fn ready_at(&self) -> Duration {
        self.free_at.saturating_sub(MS)
    }
}

/// Divides the encoding and applying of copies into steps, between which the node handles its timers and datagrams.
#[derive(Debug, Clone)]
pub(super) struct Steps(Pacer);

impl Steps {
    /// A step takes no further copy once it has handled this many bytes of them.
    pub(super) const BYTES: usize = 1 << 20;

    pub(super) fn new() -> Self {
        Self(Pacer::new(Self::BYTES * 500))
    }

    pub(super) fn allows(&self, now: Duration) -> bool {
        self.0.allows(now)
    }

    /// The pause after a large copy is no longer than that after any full step, because it only has to let other work in.
    pub(super) fn spend(&mut self, now: Duration, bytes: usize) {
        self.0.spend(now, bytes.min(Self::BYTES));
    }

    pub(super) fn ready_at(&self) -> Duration {
        self.0.ready_at()
    }
}
