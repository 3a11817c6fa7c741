//! The metrics of a node that has an external store.

use super::Kind;
use super::collector::{Collector, flag};
use crate::store::StoreStatus;

const REQUESTS: (&str, &str) = ("gossip_store_requests_total", "Requests to the store");

pub(super) fn collect(all: &mut Collector, status: &StoreStatus) {
    all.gauge(
        "gossip_store_up",
        "0 while this node's requests to the store fail",
        flag(status.error.is_none()),
    );
    if let Some(left) = status.vouches_for {
        let help = "How long this voter can still give vouchers without reaching the store";
        all.gauge("gossip_store_vouching_left_seconds", help, left.as_secs_f64());
    }
    let help = "1 while the record in the store announces a takeover";
    all.gauge("gossip_store_takeover_pending", help, flag(status.takeover.is_some()));
    all.gauge(
        "gossip_store_record_bytes",
        "The size of the record in the store",
        status.record_len as f64,
    );
    let counters = &status.counters;
    all.add(Kind::Counter, REQUESTS, &[("kind", "read")], counters.reads as f64);
    all.add(Kind::Counter, REQUESTS, &[("kind", "write")], counters.writes as f64);
    all.counter(
        "gossip_store_conflicts_total",
        "Writes that found another version of the record",
        counters.conflicts,
    );
    all.counter("gossip_store_errors_total", "Requests to the store that failed", counters.errors);
    all.counter(
        "gossip_store_claims_removed_total",
        "Takeovers that this voter has cancelled",
        counters.claims_removed,
    );
    all.counter("gossip_store_takeovers_total", "Takeovers by this node", counters.takeovers);
}
