//! The receiving side of one transfer: which pieces to ask for, which are lost, and their reassembly.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;

use super::compression::{self, Unpacker};
use super::congestion::{RoundTrip, Window};
use crate::wire::state::{Message, Piece, Position};

/// How many pieces a pull asks for, before the receiver knows how many there are.
const PULL_CREDIT: usize = 4;
/// A transfer is given up after this many timeouts in a row; or after more, if the sender is preparing the reply, or has begun to send
/// it and its heartbeats still arrive.
const TIMEOUTS_MAX: u32 = 6;
const HEARD_TIMEOUTS_MAX: u32 = 24;
const STAMP_UNIT: Duration = Duration::from_micros(1);
/// Requests are not spaced more finely than timers can.
const PACING_SLACK: Duration = Duration::from_millis(1);
/// The timeout doubles at most this often.
const BACKOFF_MAX: u32 = 3;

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

#[derive(Debug, Clone)]
pub(super) struct Download {
    pub(super) transfer: u32,
    pub(super) after: Vec<Position>,
    /// The most plain bytes that the reply may have.
    plain_max: usize,
    /// The reply's id and number of pieces, once a piece has arrived.
    reply: Option<(u32, u32)>,
    began: Duration,
    first_piece: Duration,
    /// The pieces below `unpacked` are in `unpacker`, and those from `requested` on were never asked for.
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
    pub(super) fn new(now: Duration, transfer: u32, after: Vec<Position>, plain_max: usize) -> Self {
        Self {
            transfer,
            after,
            plain_max,
            reply: None,
            began: now,
            first_piece: Duration::MAX,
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

    pub(super) fn has_begun(&self) -> bool {
        self.reply.is_some()
    }

    /// Whether the reply is large enough that the sender should be told when to free it.
    pub(super) fn is_large(&self) -> bool {
        self.requested as usize > Message::FETCH_MAX
    }

    /// How many pieces the next request would have if `free` may be added to those in flight. Zero if none is due.
    pub(super) fn wants(&self, now: Duration, free: usize, window: usize) -> usize {
        let Some((_, count)) = self.reply else {
            // Small writes must not wait for a full window.
            return if self.requests.is_empty() { free.clamp(1, PULL_CREDIT) } else { 0 };
        };
        // A sender that has stopped answering must not occupy the window.
        let limit =
            if self.timeouts > 1 { 2_usize.saturating_sub(self.in_flight()) } else { Message::FETCH_MAX };
        // An eighth of the window at a time needs few requests, and makes short bursts.
        let next = (self.lost.len() + (count - self.requested) as usize).min(limit).min(window.div_ceil(8));
        if free >= next && self.paused_until(now).is_none() { next } else { 0 }
    }

    /// Delays the next request.
    pub(super) fn pause(&mut self, now: Duration, length: Duration) {
        self.paced_until = self.paced_until.max(now) + length;
    }

    pub(super) fn paused_until(&self, now: Duration) -> Option<Duration> {
        Some(self.paced_until).filter(|&until| until > now + PACING_SLACK)
    }

    /// Asks for `count` pieces, the lost ones first.
    pub(super) fn request(&mut self, now: Duration, count: usize) -> Message {
        let (transfer, stamp, is_pull) = (self.transfer, now.as_micros() as u32, self.reply.is_none());
        let mut missing: Vec<u32> = std::iter::from_fn(|| self.lost.pop_first()).take(count).collect();
        let fresh = (count - missing.len()) as u32;
        missing.extend(self.requested..self.requested + fresh);
        self.requested += fresh;
        let message = match is_pull {
            true => Message::Pull { transfer, stamp, credit: count as u32, after: self.after.clone() },
            false => Message::Fetch { transfer, stamp, pieces: missing.clone() },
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
        (window, in_flight): (&mut Window, usize),
    ) -> Progress {
        let &Piece { reply, count, index, ref bytes, .. } = piece;
        if (count, index) == (0, Piece::PREPARING) {
            self.unheard_timeouts = 0;
            return Progress::Pending;
        }
        if count == 0 {
            return Progress::Cancelled;
        }
        let is_whole = bytes.len() == Message::PIECE_LEN || index.checked_add(1) == Some(count);
        let count_max = compression::packed_max(self.plain_max).div_ceil(Message::PIECE_LEN);
        if index >= count || !is_whole || count as usize > count_max {
            return Progress::Invalid;
        }
        self.measure(now, piece.stamp, round_trip, (window, in_flight));
        let is_awaited = (self.unpacked..self.requested).contains(&index) && !self.early.contains_key(&index);
        if !is_awaited || self.reply.is_some_and(|known| known != (reply, count)) {
            return Progress::Pending;
        }
        if self.reply.replace((reply, count)).is_none() {
            self.requested = self.requested.min(count);
            self.lost.retain(|&index| index < count);
            self.requests.iter_mut().for_each(|request| request.missing.retain(|&index| index < count));
        }
        (self.timeouts, self.unheard_timeouts) = (0, 0);
        self.lost.remove(&index);
        if let Some(at) = self.requests.iter().position(|request| request.missing.contains(&index)) {
            let request = &mut self.requests[at];
            request.missing.retain(|&missing| missing != index);
            request.arrived += 1;
            if request.missing.is_empty() && !request.is_pull {
                window.on_outcome(now, request.sent, request.arrived, 0);
            }
        }
        self.requests.retain(|request| !request.missing.is_empty());
        self.early.insert(index, bytes.clone());
        while let Some(bytes) = self.early.remove(&self.unpacked) {
            self.unpacked += 1;
            if self.unpacker.push(&bytes, self.plain_max).is_none() {
                return Progress::Invalid;
            }
        }
        match self.unpacked == count {
            true => std::mem::take(&mut self.unpacker).finish().map_or(Progress::Invalid, Progress::Done),
            false => Progress::Pending,
        }
    }

    /// Takes the round trip of a piece, even of a late or duplicate one, which shows that the timeout is too short.
    fn measure(
        &mut self,
        now: Duration,
        stamp: u32,
        round_trip: &mut RoundTrip,
        (window, in_flight): (&mut Window, usize),
    ) {
        let sample = Duration::from_micros((now.as_micros() as u32).wrapping_sub(stamp).into());
        let Some(sent) = now.checked_sub(sample).filter(|&sent| sent + STAMP_UNIT >= self.began) else {
            return;
        };
        // Later requests wait behind this one.
        let later = self.requests.iter_mut().filter(|request| request.sent + STAMP_UNIT >= sent);
        later.for_each(|request| request.active = now);
        let queued = round_trip.record(sample);
        self.first_piece = self.first_piece.min(now);
        // The round trip of a pull includes the time to prepare the reply, which is no congestion.
        if sent + STAMP_UNIT >= self.first_piece && window.on_piece(now, sent, queued, in_flight) {
            round_trip.forget_base();
        }
    }

    /// When the oldest request times out.
    pub(super) fn deadline(&self, round_trip: &RoundTrip) -> Option<Duration> {
        Some(self.requests.front()?.active + round_trip.timeout() * (1 << self.timeouts.min(BACKOFF_MAX)))
    }

    /// Marks the pieces of overdue requests as lost, and returns their number.
    pub(super) fn expire(&mut self, now: Duration, round_trip: &RoundTrip, window: &mut Window) -> usize {
        let (mut lost, mut silent) = (0, false);
        while self.deadline(round_trip).is_some_and(|deadline| deadline <= now)
            && let Some(request) = self.requests.pop_front()
        {
            // If no piece has arrived, probably just the request was lost.
            let count = if request.arrived > 0 { request.missing.len() } else { 1 };
            if !request.is_pull {
                window.on_outcome(now, request.sent, request.arrived, count);
            }
            lost += if self.reply.is_some() { request.missing.len() } else { 1 };
            silent |= request.arrived == 0;
            self.lost.extend(request.missing);
        }
        self.timeouts += u32::from(silent);
        self.unheard_timeouts += u32::from(silent);
        lost
    }

    pub(super) fn on_heartbeat(&mut self) {
        if self.has_begun() {
            self.unheard_timeouts = 0;
        }
    }

    pub(super) fn has_failed(&self) -> bool {
        self.unheard_timeouts >= TIMEOUTS_MAX || self.timeouts >= HEARD_TIMEOUTS_MAX
    }
}
