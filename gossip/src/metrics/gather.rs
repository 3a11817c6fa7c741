//! The definitions of all metrics, and their collection from a node.

use std::time::{Duration, UNIX_EPOCH};

use super::{Kind, Metric, Metrics};
use crate::core::driver_api::state::Status;
use crate::core::driver_api::{
    Counters, Exclusion, Gauges, QuorumStatus, Standing, StorageState, VoterCondition,
};
use crate::core::{Node, Now};
use crate::report;
use crate::store::StoreStatus;
use crate::wire::Reject;

/// The name, help text and source of a counter without labels.
type CounterMetric = (&'static str, &'static str, fn(&Counters) -> u64);

const COUNTERS: [CounterMetric; 19] = [
    ("gossip_suspicions_total", "Suspicions raised by this node", |c| c.suspicions),
    ("gossip_evictions_total", "Evictions of this node while it was running", |c| c.evictions),
    ("gossip_leases_lost_total", "Leases of this node that expired or were lost", |c| {
        c.leases_lost
    }),
    ("gossip_pauses_total", "Pauses of this process", |c| c.pauses),
    ("gossip_heartbeats_total", "Fresh heartbeats received", |c| c.heartbeats),
    ("gossip_heartbeats_stale_total", "Duplicate or reordered heartbeats", |c| c.heartbeats_stale),
    ("gossip_strangers_total", "Heartbeats from unknown incarnations", |c| c.strangers),
    ("gossip_senseless_total", "Messages that are invalid from their sender", |c| c.senseless),
    ("gossip_members_refused_total", "New members refused at the member limit", |c| {
        c.members_refused
    }),
    ("gossip_conflicts_total", "Records whose name belongs to another process", |c| c.conflicts),
    ("gossip_syncs_total", "Anti-entropy exchanges", |c| c.syncs),
    ("gossip_probes_total", "Direct probes sent, mostly to silent members", |c| c.probes),
    ("gossip_news_dropped_total", "Updates dropped from the dissemination queue", |c| {
        c.news_dropped
    }),
    ("gossip_sends_dropped_total", "Datagrams that were not sent in time", |c| c.sends_dropped),
    ("gossip_send_errors_total", "Datagrams that the operating system refused to send", |c| {
        c.send_errors
    }),
    ("gossip_sends_throttled_total", "Datagrams dropped to spare the send buffer", |c| {
        c.sends_throttled
    }),
    ("gossip_refusals_total", "Datagrams refused with ICMP port unreachable", |c| c.refusals),
    ("gossip_refusals_wrong_total", "Refusals after which the neighbour proved alive", |c| {
        c.refusals_wrong
    }),
    ("gossip_refusals_unmatched_total", "Refusals that quote no datagram sent", |c| {
        c.refusals_unmatched
    }),
];

const DATAGRAMS: (&str, &str) = ("gossip_datagrams_total", "Datagrams");
const BYTES: (&str, &str) = ("gossip_bytes_total", "Bytes in datagrams, without their headers");
const REJECTED: (&str, &str) =
    ("gossip_datagrams_rejected_total", "Datagrams rejected before processing");
const QUORUM_STATUS: (&str, &str) = ("gossip_standing", "1 for this node's current quorum status");
const STORAGE: (&str, &str) = ("gossip_storage", "1 for the current state of this node's storage");
const CLOCK: (&str, &str) = (
    "gossip_clock_ahead_seconds",
    "Lower and upper bound on how far this host's wall clock is ahead of the voters' median",
);
const EXCLUDED: (&str, &str) =
    ("gossip_members_excluded", "Members that the default pool keeps out as a precaution");
const EXCLUDED_UNTIL: (&str, &str) = (
    "gossip_excluded_until_seconds",
    "The Unix time at which an excluded member returns, or 0 if that is not known",
);
/// The most members that get a sample of their own, so that a fault cannot flood the monitoring.
const EXCLUSIONS_MAX: usize = 32;
const RTT: (&str, &str) = ("gossip_rtt_seconds", "Round-trip time to neighbours");
const MEMBER_LEVEL: (&str, &str) = (
    "gossip_member_suspicion_level",
    "Suspicion level of a member, which keeps rising after a crash",
);
const MEMBER_PHI: (&str, &str) = ("gossip_member_phi", "Phi of the link to a neighbour");
const MEMBER_TIMEOUT: (&str, &str) =
    ("gossip_member_timeout_seconds", "The silence after which this node would doubt a neighbour");

/// The `reason` labels of rejected datagrams. All kinds of corruption share one label.
const REASONS: [(&str, &[Reject]); 5] = [
    ("cluster", &[Reject::Cluster]),
    ("version", &[Reject::Version, Reject::Newer]),
    ("key", &[Reject::Key]),
    ("replay", &[Reject::Replay]),
    (
        "damaged",
        &[
            Reject::Size,
            Reject::Magic,
            Reject::Flags,
            Reject::Checksum,
            Reject::Malformed,
            Reject::Range,
            Reject::Misplaced,
        ],
    ),
];

impl Node {
    /// A snapshot of this node's metrics. The call scans all members once.
    pub fn metrics(&self, now: Now) -> Metrics {
        let mut all = Collector::default();
        let labels = [("version", env!("CARGO_PKG_VERSION"))];
        let info = ("gossip_info", "The cluster, name and version of this node");
        all.add(Kind::Gauge, info, &labels, 1.0);
        let gauges = self.gauges(now.boot);
        self.collect_members(&mut all, &gauges);
        self.collect_detectors(&mut all, &gauges, now);
        self.collect_quorum(&mut all, now);
        if let Some(status) = self.store_status(now) {
            collect_store(&mut all, &status);
        }
        self.collect_state(&mut all);
        if let Some(ahead) = self.clock().ahead(now) {
            for (bound, micros) in [("least", ahead.at_least), ("most", ahead.at_most)] {
                all.add(Kind::Gauge, CLOCK, &[("bound", bound)], micros as f64 / 1e6);
            }
        }
        collect_counters(&mut all, &self.counters());
        all.finish(self.config().cluster(), self.identity().id.as_str())
    }

    fn collect_members(&self, all: &mut Collector, gauges: &Gauges<'_>) {
        let mut members = 0_u32;
        let mut usable = 0_u32;
        let mut rtts = Vec::new();
        for member in self.members() {
            members += 1;
            usable += u32::from(member.takes_work());
            rtts.extend(member.link.and_then(|link| link.rtt));
        }
        all.gauge("gossip_members", "Members, this node included", members.into());
        all.gauge(
            "gossip_members_usable",
            "Members that can receive requests, this node included",
            usable.into(),
        );
        let exclusions = self.exclusions();
        for reason in Exclusion::REASONS {
            let count = exclusions.values().filter(|it| it.reason() == reason).count();
            all.add(Kind::Gauge, EXCLUDED, &[("reason", reason)], count as f64);
        }
        for (member, exclusion) in exclusions.iter().take(EXCLUSIONS_MAX) {
            let labels = [("member", member.as_str()), ("reason", exclusion.reason())];
            let until = exclusion.until().and_then(|until| until.duration_since(UNIX_EPOCH).ok());
            all.add(Kind::Gauge, EXCLUDED_UNTIL, &labels, until.unwrap_or_default().as_secs_f64());
        }
        all.gauge("gossip_accusers", "Nodes that suspect this one", gauges.accusers as f64);
        all.gauge(
            "gossip_phi_max",
            "Highest phi of the links to current neighbours",
            gauges.phi_max,
        );
        rtts.sort_unstable();
        for (of, rtt) in [("median", rtts.get(rtts.len() / 2)), ("slowest", rtts.last())] {
            if let Some(rtt) = rtt {
                all.add(Kind::Gauge, RTT, &[("of", of)], rtt.as_secs_f64());
            }
        }
    }

    /// Only present neighbours have samples, so their number does not grow with the cluster.
    fn collect_detectors(&self, all: &mut Collector, gauges: &Gauges<'_>, now: Now) {
        for &(member, level) in &gauges.levels {
            all.add(Kind::Gauge, MEMBER_LEVEL, &[("member", member.as_str())], level);
        }
        let readings = self.detectors(now.boot);
        // Two loops, because samples of the same name must be adjacent.
        for (member, reading) in &readings {
            all.add(Kind::Gauge, MEMBER_PHI, &[("member", member.as_str())], reading.phi);
        }
        for (member, reading) in &readings {
            let timeout = reading.timeout.as_secs_f64();
            all.add(Kind::Gauge, MEMBER_TIMEOUT, &[("member", member.as_str())], timeout);
        }
    }

    /// A node that knows of no key/value state has none of these metrics.
    fn collect_state(&self, all: &mut Collector) {
        let Some(snapshot) = self.state() else { return };
        for status in [Status::Live, Status::Stale, Status::Gone] {
            let count = snapshot.iter().filter(|(_, state)| state.status() == status).count();
            let members = ("gossip_state_members", "Members whose key/value state this node holds");
            all.add(Kind::Gauge, members, &[("status", &status.to_string())], count as f64);
        }
        let versions = snapshot.iter().map(|(_, state)| state.versions_behind()).max();
        let help = "The most versions by which a copy of key/value state is behind";
        all.gauge("gossip_state_behind_versions", help, versions.unwrap_or(0) as f64);
        let longest = snapshot.iter().map(|(_, state)| state.behind_for()).max();
        let help = "The longest that a copy of key/value state has waited for a newer version";
        all.gauge("gossip_state_behind_seconds", help, longest.unwrap_or_default().as_secs_f64());
        let (own_keys, own_size) =
            snapshot.of(&self.identity().id).map_or((0, 0), |own| (own.len(), own.size()));
        let (total_keys, total_size) = snapshot
            .iter()
            .fold((0, 0), |(keys, size), (_, of)| (keys + of.len(), size + of.size()));
        let limits = self.config();
        let keys = ("gossip_state_keys", "Keys in key/value state");
        let size = ("gossip_state_bytes", "Size of key/value state, as its limits count it");
        let limit = ("gossip_state_limit_bytes", "Limit on the size of key/value state");
        for (metric, of_own, of_all) in [
            (keys, own_keys, total_keys),
            (size, own_size, total_size),
            (limit, limits.state_member_max, limits.state_total_max),
        ] {
            all.add(Kind::Gauge, metric, &[("of", "own")], of_own as f64);
            all.add(Kind::Gauge, metric, &[("of", "all")], of_all as f64);
        }
        let stats = self.state_stats();
        for (direction, bytes) in [("received", stats.received_bytes), ("sent", stats.sent_bytes)] {
            let transferred =
                ("gossip_state_transfer_bytes_total", "Compressed bytes of key/value state");
            all.add(Kind::Counter, transferred, &[("direction", direction)], bytes as f64);
        }
        all.counter(
            "gossip_state_pieces_lost_total",
            "Pieces of state that were requested again",
            stats.pieces_lost,
        );
        all.counter(
            "gossip_state_backoffs_total",
            "Slowdowns of transfers for delay or heavy loss",
            stats.backoffs,
        );
        all.counter(
            "gossip_state_transfers_failed_total",
            "Transfers that were given up",
            stats.transfers_failed,
        );
    }

    fn collect_quorum(&self, all: &mut Collector, now: Now) {
        let Standing { quorum_status: status, lease_until, storage, .. } = self.standing();
        // Every status has a sample, so that a query need not deal with series that come and go.
        for one in [
            QuorumStatus::Unvoted,
            QuorumStatus::InQuorum,
            QuorumStatus::Isolated,
            QuorumStatus::Evicted,
        ] {
            let label = report::QuorumStatus::from(one).to_string();
            all.add(Kind::Gauge, QUORUM_STATUS, &[("standing", &label)], flag(one == status));
        }
        for one in [StorageState::None, StorageState::Good, StorageState::Failed] {
            all.add(Kind::Gauge, STORAGE, &[("state", &one.to_string())], flag(one == storage));
        }
        let left = match status {
            QuorumStatus::InQuorum => lease_until.boot.saturating_sub(now.boot),
            _ => Duration::ZERO,
        };
        let help = "How long this node stays in quorum without further vouchers";
        all.gauge("gossip_quorum_left_seconds", help, left.as_secs_f64());
        let (Some(view), Some(health)) = (self.view(), self.voter_health()) else { return };
        let cluster_id = view.cluster_id.to_string();
        all.add(
            Kind::Gauge,
            ("gossip_view_info", "The id of this node's cluster"),
            &[("genesis", &cluster_id)],
            1.0,
        );
        all.gauge("gossip_view_epoch", "The epoch of the newest view", view.epoch.get() as f64);
        let healthy = health.count(VoterCondition::Healthy);
        all.gauge("gossip_voters", "Nodes that vote", health.voters.len() as f64);
        all.gauge(
            "gossip_voters_in_touch",
            "Healthy voters, as seen from this node",
            healthy as f64,
        );
        for (lease, _) in self.own_leases() {
            let Some((token, _)) = self.held_lease(lease) else { continue };
            let held = ("gossip_lease_token", "The fencing token of a lease that this node holds");
            all.add(Kind::Gauge, held, &[("lease", lease.as_str())], token.get() as f64);
        }
    }
}

pub(super) fn collect_counters(all: &mut Collector, counters: &Counters) {
    for (name, help, of) in COUNTERS {
        all.counter(name, help, of(counters));
    }
    let paused = ("gossip_paused_seconds_total", "Total duration of this process's pauses");
    all.add(Kind::Counter, paused, &[], counters.paused_us as f64 / 1e6);
    let overloaded =
        ("gossip_overloaded_seconds_total", "Time in which congestion limited traffic");
    all.add(Kind::Counter, overloaded, &[], counters.overloaded_us as f64 / 1e6);
    for (what, received, sent) in [
        (DATAGRAMS, counters.received, counters.sent),
        (BYTES, counters.received_bytes, counters.sent_bytes),
    ] {
        all.add(Kind::Counter, what, &[("direction", "received")], received as f64);
        all.add(Kind::Counter, what, &[("direction", "sent")], sent as f64);
    }
    for (label, reasons) in REASONS {
        let refused: u64 = reasons.iter().map(|&reason| counters.rejected(reason)).sum();
        all.add(Kind::Counter, REJECTED, &[("reason", label)], refused as f64);
    }
}

const REQUESTS: (&str, &str) = ("gossip_store_requests_total", "Requests to the store");

/// The metrics of a node that has an external store.
fn collect_store(all: &mut Collector, status: &StoreStatus) {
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

/// Builds a list of metrics.
#[derive(Default)]
pub(super) struct Collector(Vec<Metric>);

impl Collector {
    fn add(
        &mut self,
        kind: Kind,
        (name, help): (&'static str, &'static str),
        labels: &[(&'static str, &str)],
        value: f64,
    ) {
        let labels = labels.iter().map(|(label, of)| (*label, (*of).to_owned())).collect();
        self.0.push(Metric { name, help, kind, labels, value });
    }

    fn gauge(&mut self, name: &'static str, help: &'static str, value: f64) {
        self.add(Kind::Gauge, (name, help), &[], value);
    }

    fn counter(&mut self, name: &'static str, help: &'static str, count: u64) {
        self.add(Kind::Counter, (name, help), &[], count as f64);
    }

    pub(super) fn finish(self, cluster: &str, node: &str) -> Metrics {
        Metrics::of_node(cluster, node, self.0)
    }
}

fn flag(is: bool) -> f64 {
    f64::from(u8::from(is))
}
