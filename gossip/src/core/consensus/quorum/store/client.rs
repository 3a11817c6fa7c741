//! The requests to the store: one at a time, with a backoff after errors.

use std::sync::Arc;
use std::time::Duration;

use super::record::Record;
use crate::core::consensus::quorum::context::Context;
use crate::core::events::event::Event;
use crate::core::types::store::{StoreCounters, StoreError, StoreReply, StoreRequest, Version};
use crate::core::types::time::Moment;
use crate::core::types::view::View;

/// The delay after a first error, which doubles with each further one. A store that fails at once
/// is not asked in a tight loop, and a single error hardly delays a decision.
const BACKOFF_MIN: Duration = Duration::from_millis(100);
/// The longest such delay. It comes off the outage that leases outlast, while a shorter one would
/// burden a store that is recovering.
const BACKOFF_MAX: Duration = Duration::from_secs(1);
/// The fraction of that delay that is random, so that nodes which failed together do not retry
/// together. The rest is always waited.
const BACKOFF_SPREAD: f64 = 0.5;
/// The longest delay that the store can ask for. It is half the default grace period, so that one
/// such reply ends no lease.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(30);
/// How many swaps in a row may conflict before the node backs off. A few conflicts are normal when
/// several voters act at once, and must not delay a failover.
const CONFLICTS_WITHOUT_BACKOFF: u64 = 4;
/// For how long a failed write counts as the store's state, although reads succeed. It spans
/// several retries, so that the state does not flap between them. A longer time would report an
/// error that is over.
const WRITE_ERROR_KEPT: Duration = Duration::from_secs(5);

#[derive(Debug, Clone, Default)]
pub(super) struct Client {
    /// The request that the driver has yet to take.
    unsent: Option<StoreRequest>,
    pending: Option<Pending>,
    not_before: Duration,
    backoff: Duration,
    /// How long the latest answered read and swap took.
    read_took: Duration,
    swap_took: Duration,
    /// The conflicts and the latest failed write since the last successful one.
    conflicts: u64,
    write_failed: Option<Duration>,
    /// The latest error, until the store works again.
    pub(super) error: Option<StoreError>,
    pub(super) last_success: Option<Duration>,
    pub(super) record_len: usize,
    pub(super) counters: StoreCounters,
}

/// The request that is in progress.
#[derive(Debug, Clone)]
struct Pending {
    sent: Moment,
    view: Option<Arc<View>>,
    /// The record of a swap.
    written: Option<Record>,
}

/// What the store held at some moment between a request and its reply.
#[derive(Debug)]
pub(super) struct Observed {
    /// `None` if there was no record.
    pub(super) found: Option<(Version, Record)>,
    /// When the request was made, and this node's view at that time.
    pub(super) sent: Moment,
    pub(super) view: Option<Arc<View>>,
    /// Whether this request wrote the record.
    pub(super) written: bool,
}

impl Client {
    pub(super) fn is_ready(&self, now: Duration) -> bool {
        self.pending.is_none() && now >= self.not_before
    }

    /// The longest of the latest read, the latest swap and the request in progress.
    pub(super) fn latency(&self, now: Duration) -> Duration {
        let sent = self.pending.as_ref().map_or(now, |pending| pending.sent.boot);
        now.saturating_sub(sent).max(self.read_took).max(self.swap_took)
    }

    pub(super) fn read(&mut self, cx: &Context) {
        self.counters.reads += 1;
        self.begin(cx, StoreRequest::Read, None);
    }

    pub(super) fn swap(&mut self, cx: &Context, expected: Option<Version>, record: Record) {
        self.counters.writes += 1;
        let bytes = record.encode();
        self.record_len = bytes.len();
        self.begin(cx, StoreRequest::Swap { expected, record: bytes }, Some(record));
    }

    fn begin(&mut self, cx: &Context, request: StoreRequest, written: Option<Record>) {
        debug_assert!(
            self.pending.is_none(),
            "a node makes one request at a time, so each reply has the time of its own request \
             (K2)"
        );
        self.unsent = Some(request);
        self.pending = Some(Pending { sent: cx.now.into(), view: cx.view().cloned(), written });
    }

    pub(super) fn poll(&mut self) -> Option<StoreRequest> {
        self.unsent.take()
    }

    /// Completes the request. Returns `None` after a conflict or an error.
    pub(super) fn on_reply(
        &mut self,
        cx: &mut Context,
        cluster: &str,
        reply: StoreReply,
    ) -> Option<Observed> {
        // A reply cannot belong to a request that the driver has not taken yet.
        if self.unsent.is_some() {
            return None;
        }
        let Pending { sent, view, written } = self.pending.take()?;
        let wrote = written.is_some();
        let took = cx.now.boot.saturating_sub(sent.boot);
        match reply {
            StoreReply::Read(_) => self.read_took = took,
            StoreReply::Swapped(_) => self.swap_took = took,
            StoreReply::Failed(_) => {}
        }
        let found = match (reply, written) {
            (StoreReply::Read(None), None) => Ok(None),
            (StoreReply::Read(Some((version, bytes))), None) => {
                self.record_len = bytes.len();
                decode(cluster, &bytes).map(|record| Some((version, record)))
            }
            (StoreReply::Swapped(Some(version)), Some(record)) => Ok(Some((version, record))),
            (StoreReply::Swapped(None), Some(_)) => {
                self.on_conflict(cx);
                return None;
            }
            (StoreReply::Failed(error), _) => Err(error),
            _ => Err(StoreError::new(
                "the driver has answered another kind of request than it was given",
            )),
        };
        match found {
            Ok(found) => {
                self.on_success(cx, wrote);
                Some(Observed { found, sent, view, written: wrote })
            }
            Err(error) => {
                self.on_error(cx, error, wrote);
                None
            }
        }
    }

    /// A conflict usually means that another node has made progress, so this one reads at once. A
    /// long series gets a backoff.
    fn on_conflict(&mut self, cx: &mut Context) {
        self.counters.conflicts += 1;
        self.conflicts += 1;
        if self.conflicts > CONFLICTS_WITHOUT_BACKOFF {
            self.not_before = cx.now.boot + BACKOFF_MIN.mul_f64(cx.rng.unit());
        }
    }

    /// A read that succeeds does not end a series of failed writes, as with a missing permission or
    /// a full store.
    fn on_success(&mut self, cx: &mut Context, wrote: bool) {
        self.last_success = Some(cx.now.boot);
        if wrote {
            self.conflicts = 0;
            self.write_failed = None;
        }
        if self.write_failed.is_none_or(|at| cx.now.boot >= at + WRITE_ERROR_KEPT) {
            self.backoff = Duration::ZERO;
            if self.error.is_some() {
                self.error = None;
                cx.emit(Event::StoreRecovered);
            }
        }
    }

    fn on_error(&mut self, cx: &mut Context, error: StoreError, wrote: bool) {
        self.counters.errors += 1;
        if wrote {
            self.write_failed = Some(cx.now.boot);
        }
        self.backoff = (2 * self.backoff).clamp(BACKOFF_MIN, BACKOFF_MAX);
        let asked = error.retry_after().unwrap_or_default().min(RETRY_AFTER_MAX);
        let fraction = 1.0 - BACKOFF_SPREAD + BACKOFF_SPREAD * cx.rng.unit();
        self.not_before = cx.now.boot + asked.max(self.backoff.mul_f64(fraction));
        // The user hears of an outage once, not of every retry.
        let earlier = self.error.replace(error.clone());
        if earlier.is_none() {
            cx.emit(Event::StoreFailed { error });
        }
    }
}

/// A record that this node cannot use is an error, so it is never overwritten.
fn decode(cluster: &str, bytes: &[u8]) -> Result<Record, StoreError> {
    let record = Record::decode(bytes).map_err(StoreError::new)?;
    match &record.cluster {
        Some(other) if other.as_str() != cluster => Err(StoreError::new(format_args!(
            "the record in the store belongs to cluster {:?}, not {cluster:?}: correct the name, \
             or use another key or object",
            other.as_str()
        ))),
        _ => Ok(record),
    }
}
