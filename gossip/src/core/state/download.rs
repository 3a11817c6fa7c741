//! The receiving side of one transfer: which pieces to ask for, which are lost, and their
//! reassembly.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use super::compression::{self, Unpacker};
use super::flow_control::{RoundTrip, Window};
use crate::wire::state::{Lane, Message, Piece, Position};

/// How many pieces a pull asks for, before the receiver knows how many there are. A small write
/// then arrives in one round trip. More would reserve much of the window for pieces that may not
/// exist.
const PULL_CREDIT: usize = 4;
/// A transfer is given up after this many timeouts in a row without a sign of the sender. With
/// fewer, random loss would abort transfers. With more, a crashed sender would keep its copies from
/// being pulled elsewhere for longer.
const TIMEOUTS_MAX: u32 = 6;
/// The limit while the sender is preparing the reply, or has begun to send it and its heartbeats
/// still arrive. It is a round multiple of [`TIMEOUTS_MAX`], because starting again elsewhere
/// wastes the work so far. It is finite, because a path may pass heartbeats and drop full
/// datagrams.
const HEARD_TIMEOUTS_MAX: u32 = 24;
/// Stamps are rounded down to this unit, so comparisons with them allow for that error.
const STAMP_UNIT: Duration = Duration::from_micros(1);
/// Requests are not spaced more finely than timers can.
const PACING_SLACK: Duration = Duration::from_millis(1);
/// The timeout doubles at most this often. Eight times the timeout outlasts a queue that has built
/// up suddenly. More would leave a transfer idle for long after the link has recovered.
const BACKOFF_MAX: u32 = 3;

/// The most pieces in flight from a sender that has timed out repeatedly. Two can show that it is
/// back even if one is lost.
const STALLED_IN_FLIGHT_MAX: usize = 2;
/// A request asks for at most this fraction of the window. Smaller parts need more requests, and
/// larger ones make longer bursts.
const REQUESTS_PER_WINDOW: usize = 8;

/// A pull or a fetch whose pieces have not all arrived.
#[derive(Debug, Clone)]
struct Request {
    missing: Vec<u32>,
    sent: Duration,
    /// When it was sent, or when a piece of it or of an earlier request last arrived.
    active: Duration,
    arrived: usize,
    is_pull: bool,
}

pub(super) enum Progress {
    Pending,
    /// The whole reply, decompressed.
    Done(Vec<u8>),
    /// The sender no longer has the reply.
    Cancelled,
    Invalid,
}

/// A whole reply, as far as it has not been applied.
#[derive(Debug, Clone)]
pub(super) struct Received {
    /// The positions whose deltas begin at `offset`.
    pub(super) after: VecDeque<Position>,
    pub(super) reply: Vec<u8>,
    pub(super) offset: usize,
}

/// The transfer from one neighbour in one lane. It is first a download, and then waits to be
/// applied.
#[derive(Debug, Clone, Default)]
pub(super) struct Incoming {
    pub(super) download: Option<Download>,
    pub(super) received: Option<Received>,
    /// After a failed transfer, other neighbours are asked until then.
    pub(super) avoided_until: Duration,
}

impl Incoming {
    pub(super) fn is_busy(&self) -> bool {
        self.download.is_some() || self.received.is_some()
    }

    /// The positions of the transfer.
    pub(super) fn pulled(&self) -> impl Iterator<Item = &Position> {
        let downloading = self.download.iter().flat_map(|download| &download.after);
        downloading.chain(self.received.iter().flat_map(|received| &received.after))
    }
}

#[derive(Debug, Clone)]
pub(super) struct Download {
    lane: Lane,
    pub(super) transfer: u32,
    pub(super) after: Vec<Position>,
    /// The most plain bytes that the reply may have.
    plain_max: usize,
    /// The reply's id and number of pieces, once a piece has arrived.
    reply: Option<(u32, u32)>,
    began: Duration,
    first_piece: Duration,
    requested_at: Duration,
    /// When `unpacked` last grew.
    advanced_at: Duration,
    /// The pieces below `unpacked` are in `unpacker`, and those from `requested` on were never
    /// asked for.
    unpacked: u32,
    requested: u32,
    early: BTreeMap<u32, Vec<u8>>,
    lost: BTreeSet<u32>,
    requests: VecDeque<Request>,
    /// Timeouts since the last piece, and since the last piece or heartbeat.
    timeouts: u32,
    unheard_timeouts: u32,
    paced_until: Duration,
    unpacker: Unpacker,
}

impl Download {
    pub(super) fn new(
        now: Duration,
        lane: Lane,
        transfer: u32,
        after: Vec<Position>,
        plain_max: usize,
    ) -> Self {
        Self {
            lane,
            transfer,
            after,
            plain_max,
            reply: None,
            began: now,
            first_piece: Duration::MAX,
            requested_at: Duration::ZERO,
            advanced_at: Duration::ZERO,
            unpacked: 0,
            requested: 0,
            early: BTreeMap::new(),
            lost: BTreeSet::new(),
            requests: VecDeque::new(),
            timeouts: 0,
            unheard_timeouts: 0,
            paced_until: Duration::ZERO,
            unpacker: Unpacker::default(),
        }
    }

    pub(super) fn in_flight(&self) -> usize {
        self.requests.iter().map(|request| request.missing.len()).sum()
    }

    /// When it last asked for pieces. Zero before that.
    pub(super) fn requested_at(&self) -> Duration {
        self.requested_at
    }

    /// When the next piece in order last arrived. Zero before that. Other pieces are no progress,
    /// because a path that drops full datagrams still passes the short last one.
    pub(super) fn advanced_at(&self) -> Duration {
        self.advanced_at
    }

    pub(super) fn has_begun(&self) -> bool {
        self.reply.is_some()
    }

    /// Whether a request has timed out since the last piece.
    pub(super) fn is_stalled(&self) -> bool {
        self.timeouts > 0
    }

    /// Whether the reply is large enough that the sender should be told when to free it.
    pub(super) fn is_large(&self) -> bool {
        self.requested as usize > Message::FETCH_MAX
    }

    /// How many pieces the next request would have if `free` may be added to those in flight. Zero
    /// if none is due.
    pub(super) fn wants(&self, now: Duration, free: usize, window: usize) -> usize {
        let Some((_, count)) = self.reply else {
            // Small writes must not wait for a full window.
            return if self.requests.is_empty() { free.clamp(1, PULL_CREDIT) } else { 0 };
        };
        // A sender that has stopped answering must not occupy the window.
        let limit = if self.timeouts > 1 {
            STALLED_IN_FLIGHT_MAX.saturating_sub(self.in_flight())
        } else {
            Message::FETCH_MAX
        };
        let remaining = self.lost.len() + (count - self.requested) as usize;
        let next = remaining.min(limit).min(window.div_ceil(REQUESTS_PER_WINDOW));
        // The request waits until all of it fits, so that the window does not break up into
        // requests for single pieces.
        if free >= next && self.paused_until(now).is_none() { next } else { 0 }
    }

    /// Delays the next request.
    pub(super) fn pause(&mut self, now: Duration, length: Duration) {
        self.paced_until = self.paced_until.max(now) + length;
    }

    pub(super) fn paused_until(&self, now: Duration) -> Option<Duration> {
        (self.paced_until > now + PACING_SLACK).then_some(self.paced_until)
    }

    /// Asks for `count` pieces, the lost ones first.
    pub(super) fn request(&mut self, now: Duration, count: usize) -> Message {
        self.requested_at = now;
        let Self { lane, transfer, .. } = *self;
        let stamp = now.as_micros() as u32;
        // Until a piece has arrived, the sender may not know of the transfer, so the pull itself is
        // repeated.
        let is_pull = self.reply.is_none();
        let mut missing: Vec<u32> =
            std::iter::from_fn(|| self.lost.pop_first()).take(count).collect();
        let fresh = (count - missing.len()) as u32;
        missing.extend(self.requested..self.requested + fresh);
        self.requested += fresh;
        let message = if is_pull {
            Message::Pull { lane, transfer, stamp, credit: count as u32, after: self.after.clone() }
        } else {
            Message::Fetch { transfer, stamp, pieces: missing.clone() }
        };
        self.requests.push_back(Request { missing, sent: now, active: now, arrived: 0, is_pull });
        message
    }

    /// Takes a piece of this transfer. `in_flight` counts the pieces of all transfers.
    pub(super) fn on_piece(
        &mut self,
        now: Duration,
        piece: &Piece,
        round_trip: &mut RoundTrip,
        window: &mut Window,
        in_flight: usize,
    ) -> Progress {
        let &Piece { reply, count, index, ref bytes, .. } = piece;
        if count == 0 && index == Piece::PREPARING {
            self.unheard_timeouts = 0;
            return Progress::Pending;
        }
        if count == 0 {
            return Progress::Cancelled;
        }
        // These checks bound the memory that a sender can make this node use.
        let is_whole = bytes.len() == Message::PIECE_LEN || index.checked_add(1) == Some(count);
        let count_max = compression::packed_max(self.plain_max).div_ceil(Message::PIECE_LEN);
        if index >= count || !is_whole || count as usize > count_max {
            return Progress::Invalid;
        }
        self.measure(now, piece.stamp, round_trip, window, in_flight);
        let is_awaited =
            (self.unpacked..self.requested).contains(&index) && !self.early.contains_key(&index);
        // A repeated pull may get a newer reply, whose pieces must not be mixed with those of the
        // first.
        if !is_awaited || self.reply.is_some_and(|known| known != (reply, count)) {
            return Progress::Pending;
        }
        if self.reply.is_none() {
            self.begin(reply, count);
        }
        self.timeouts = 0;
        self.unheard_timeouts = 0;
        self.mark_arrived(now, index, window);
        // The unpacker needs the pieces in order.
        self.early.insert(index, bytes.clone());
        while let Some(bytes) = self.early.remove(&self.unpacked) {
            self.unpacked += 1;
            self.advanced_at = now;
            if self.unpacker.push(&bytes, self.plain_max).is_none() {
                return Progress::Invalid;
            }
        }
        debug_assert!(self.unpacked <= self.requested, "only requested pieces are unpacked");
        if self.unpacked != count {
            return Progress::Pending;
        }
        std::mem::take(&mut self.unpacker).finish().map_or(Progress::Invalid, Progress::Done)
    }

    /// Records what the first piece says about the reply.
    fn begin(&mut self, reply: u32, count: u32) {
        self.reply = Some((reply, count));
        // The pull may have asked for more pieces than the reply has.
        self.requested = self.requested.min(count);
        self.lost.retain(|&index| index < count);
        for request in &mut self.requests {
            request.missing.retain(|&index| index < count);
        }
    }

    /// Stops waiting for a piece, and drops the requests that are complete.
    fn mark_arrived(&mut self, now: Duration, index: u32, window: &mut Window) {
        self.lost.remove(&index);
        if let Some(request) =
            self.requests.iter_mut().find(|request| request.missing.contains(&index))
        {
            request.missing.retain(|&missing| missing != index);
            request.arrived += 1;
            if request.missing.is_empty() && !request.is_pull {
                window.on_outcome(now, request.sent, request.arrived, 0);
            }
        }
        self.requests.retain(|request| !request.missing.is_empty());
    }

    /// Takes the round trip of a piece, even of a late or duplicate one, which shows that the
    /// timeout is too short.
    fn measure(
        &mut self,
        now: Duration,
        stamp: u32,
        round_trip: &mut RoundTrip,
        window: &mut Window,
        in_flight: usize,
    ) {
        // Stamps wrap after 71 minutes, which the wrapping difference undoes.
        let sample = Duration::from_micros((now.as_micros() as u32).wrapping_sub(stamp).into());
        let Some(sent) = now.checked_sub(sample) else { return };
        // No request of this transfer can have had such a stamp.
        if sent + STAMP_UNIT < self.began {
            return;
        }
        // Later requests wait behind this one, so their timeouts start again.
        for request in &mut self.requests {
            if request.sent + STAMP_UNIT >= sent {
                request.active = now;
            }
        }
        let queued = round_trip.record(sample);
        self.first_piece = self.first_piece.min(now);
        // The round trip of a pull includes the time to prepare the reply, which is no congestion.
        if sent + STAMP_UNIT < self.first_piece {
            return;
        }
        let delay_persists = window.on_piece(now, sent, queued, in_flight);
        if delay_persists {
            round_trip.forget_base();
        }
    }

    /// When the oldest request times out.
    pub(super) fn deadline(&self, round_trip: &RoundTrip) -> Option<Duration> {
        Some(
            self.requests.front()?.active
                + round_trip.timeout() * (1 << self.timeouts.min(BACKOFF_MAX)),
        )
    }

    /// Marks the pieces of overdue requests as lost, and returns their number.
    pub(super) fn expire(
        &mut self,
        now: Duration,
        round_trip: &RoundTrip,
        window: &mut Window,
    ) -> usize {
        let mut lost = 0;
        let mut silent = false;
        while self.deadline(round_trip).is_some_and(|deadline| deadline <= now)
            && let Some(request) = self.requests.pop_front()
        {
            // If no piece has arrived, probably just the request was lost.
            let count = if request.arrived > 0 { request.missing.len() } else { 1 };
            if !request.is_pull {
                window.on_outcome(now, request.sent, request.arrived, count);
            }
            // Before the first piece, the number of pieces is unknown, so a pull counts as one.
            lost += if self.reply.is_some() { request.missing.len() } else { 1 };
            silent |= request.arrived == 0;
            self.lost.extend(request.missing);
        }
        // Requests that expire together count as one timeout.
        if silent {
            self.timeouts += 1;
            self.unheard_timeouts += 1;
        }
        lost
    }

    pub(super) fn on_heartbeat(&mut self) {
        // Heartbeats alone do not show that the sender will ever answer the pull.
        if self.has_begun() {
            self.unheard_timeouts = 0;
        }
    }

    pub(super) fn has_failed(&self) -> bool {
        self.unheard_timeouts >= TIMEOUTS_MAX || self.timeouts >= HEARD_TIMEOUTS_MAX
    }
}
