//! The table of settings: type, default, range and documentation. `table.rs` explains a row.
//!
//! A new setting needs a row here, the code that uses it, and a row in
//! `docs/reference/settings.md`.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::Cluster;
use super::check::{duration_or_never, factor, initial_voters, up_to_threshold, whole_millis};
use super::table::settings;
use super::text::{ClusterIdText, Time, TimeOrNever, present};
use crate::core::types::identity::NodeId;
use crate::core::types::view::{ClusterId, LeaseLength};
use crate::input_error::ConfigError;
use crate::range::{count, duration, number};

const KIB: usize = 1 << 10;
const MIB: usize = 1 << 20;
const MS: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_mins(1);
const HOUR: Duration = Duration::from_hours(1);

settings! {
    /// Sets the time between two heartbeats to the same neighbour. Default 100 ms; 10 ms to 60 s,
    /// in whole milliseconds.
    ///
    /// A shorter interval detects failures sooner and allows shorter leases, but costs more. Links
    /// that carry no lease renewals use a [reduced rate](Self::watch_interval).
    ///
    /// Nodes with different intervals work together, because every heartbeat states its sender's
    /// interval. But the lease length is the same for the whole cluster, and must be at least five
    /// intervals of each node: with less, a healthy node may lose its leases
    /// ([`Event::LeaseLengthUnfit`](crate::Event::LeaseLengthUnfit)). If the [initial
    /// voters](Self::voters) have different intervals, set the same [`lease`](Self::lease) on all
    /// of them, because its default depends on the interval.
    interval: Duration as Time = 100 * MS, check whole_millis(10 * MS, MINUTE);

    /// Sets the time between two heartbeats at the reduced rate. Default 4 intervals, but at most
    /// 400 ms; 1 to 4 intervals. It is rounded down to whole intervals, and limited to a tenth of
    /// [`deaf_after`](Self::deaf_after).
    ///
    /// Neighbours get these heartbeats in turns, so a crash is detected about as soon as at the
    /// full rate. A node uses the full rate between a voter and the nodes that get its renewals,
    /// while it has updates to send, on links that are new or have lost a heartbeat, if it has few
    /// neighbours, and towards nodes with another interval.
    watch_interval: Duration as Time = (400 * MS).clamp(interval, 4 * interval),
        check duration(interval, 4 * interval);

    /// Sets the suspicion level φ at which an observer suspects a node. Default 5; 1 to 100.
    ///
    /// At level 5, one heartbeat in 10⁵ from a live node comes too late. An unanswered probe raises
    /// the level too. A node that is short of CPU time raises its own threshold by up to half.
    ///
    /// To get about one false suspicion per neighbour in time T, use log₁₀(T / interval). Outages
    /// beyond [`silence_max`](Self::silence_max) come on top of that, at any threshold. Processes
    /// that stall were suspected several times as often, and adding 2 only about halved that.
    ///
    /// Beyond the threshold, a member's level rises with time and is no probability.
    threshold: f64 = 5.0, check number(1.0, 100.0);

    /// Sets the suspicion level at which an observer starts indirect probes. Default 0.5 ×
    /// `threshold`; 0.5 up to `threshold`.
    ///
    /// The further this is below `threshold`, the more time the replies have to arrive, but the
    /// more probes are unnecessary. They are also sent below this level, once direct probes have
    /// gone unanswered for about 75 ms.
    ///
    /// A direct probe is sent earlier: once a heartbeat is later than nine in ten, and late by
    /// 12.5 ms, or by an eighth of an interval if that is shorter.
    probe_threshold: f64 = 0.5 * threshold, check up_to_threshold(0.5, threshold);

    /// Sets the longest silence that is tolerated, whatever its suspicion level. Default 50
    /// intervals, but at least 5 s; 5 intervals to 24 h.
    ///
    /// The suspicion level is based on the delays seen so far. When the network changes abruptly,
    /// as at the start of heavy congestion, the level rises only slowly. Without this limit, a node
    /// that crashed at that time might never be suspected.
    silence_max: Duration as Time = (50 * interval).max(5 * SECOND),
        check duration(5 * interval, 24 * HOUR);

    /// Sets how many other nodes probe a silent node at a time on this node's behalf (SWIM's
    /// ping-req). Default 3; 0 (no indirect probes) to 8.
    indirect_probes: usize = 3, check count(0, 8), key "probe_relays";

    /// Sets whether ICMP "port unreachable" counts as evidence of a crash. Default true. Only Linux
    /// reports it to the node.
    ///
    /// A killed process is then [suspected](crate::member::SuspicionReason::Refused) as soon as a
    /// neighbour sends it a datagram. Voters ignore such a suspicion until the node has also been
    /// silent, but then wait no longer than a lease length. So on a good link, a firewall that
    /// rejects datagrams costs no more leases than one that drops them.
    icmp: bool = true;

    /// Sets the largest number of members at which every node observes every other *(same on all)*.
    /// Default 16; 2 to 48.
    ///
    /// In a larger cluster, a node is observed only by its neighbours on hash
    /// [`rings`](Self::rings).
    ///
    /// A node's cost grows with its number of neighbours, because a heartbeat costs mostly kernel
    /// time. On the default rings a node has ten neighbours, however large the cluster is; in a
    /// full mesh of 32 it has 31.
    ///
    /// In return, every node in a full mesh observes every other node itself, and the voters give
    /// renewals to all nodes. On rings, the voters send renewals only to each other and to nodes
    /// that hold or want a lease, and the other nodes learn the health of the voters from their
    /// neighbours.
    full_mesh_max: usize = 16, check count(2, 48);

    /// Sets the number of hash rings, each of which gives a node two neighbours in a large cluster
    /// *(same on all)*. Default 5; 2 to 16.
    ///
    /// Fewer rings cost less but leave fewer observers: with 2 rings, a node has 4.
    rings: usize = 5, check count(2, 16);

    /// Sets how often a node retransmits an update, as a multiple of ⌈log₂(members + 1)⌉. Default
    /// 4; 1 to 16.
    ///
    /// Nodes that still miss the update get it later through anti-entropy. While more opinions are
    /// queued than fit in a heartbeat, each is sent only as often as the node has neighbours.
    retransmit: u32 = 4, check factor(1, 16);

    /// Sets the largest size of the member list, this node included. Default 16,384; 2 to
    /// 1,000,000.
    ///
    /// At the limit, a cluster without voters forgets the member that has been unreachable longest.
    /// If there is none, or if the cluster has voters, new nodes are refused and counted. So memory
    /// stays bounded whatever the node receives.
    members_max: usize = 16_384, check count(2, 1_000_000);

    /// Sets the largest number of events that wait to be polled. Default 4,096; 16 to 1,000,000.
    ///
    /// Beyond it, the oldest events are dropped, and an event
    /// ([`Event::Lagged`](crate::Event::Lagged)) says how many.
    events_max: usize = 4_096, check count(16, 1_000_000);

    /// Sets the longest pause that this node accepts when another node announces one. Default 5
    /// min; 0 to 1 h.
    ///
    /// Of a longer pause, only this much is tolerated.
    pause_max: Duration as Time = 5 * MINUTE, check duration(Duration::ZERO, HOUR);

    /// Sets the shortest local pause that is reported as an event. Default 3 intervals; 1 interval
    /// to 1 h.
    ///
    /// Shorter pauses are not reported, but are still taken into account.
    pause_reported: Duration as Time = 3 * interval, check duration(interval, HOUR);

    /// Sets the longest time between two join requests to a seed. Default 10 s, but at least 1
    /// interval; 1 interval to 1 h.
    ///
    /// The first requests are two intervals apart. They back off to this period, and never stop.
    /// Once the node has joined, it contacts seeds and unreachable members with this period, so
    /// that a partitioned cluster merges again. While no member seems unreachable, only about eight
    /// members of the whole cluster contact a seed in each period, however many members there are.
    seed_retry_max: Duration as Time = interval.max(10 * SECOND), check duration(interval, HOUR);

    /// Sets how long a leaving node waits at each step of [`Node::leave`](crate::Node::leave).
    /// Default 20 intervals; 1 interval to 1 h.
    ///
    /// Whatever this setting is, the node waits for a lease's permit that ends within 10 s.
    leave_timeout: Duration as Time = 20 * interval, check duration(interval, HOUR);

    /// Sets how long the record of a node that has left is kept, in order to reject stale updates
    /// about it. Default 24 h; 1 min to 30 days.
    ///
    /// Make it longer than any partition that you expect to heal. Otherwise nodes that left during
    /// the partition may reappear in the member list.
    left_kept: Duration as Time = 24 * HOUR, check duration(MINUTE, 720 * HOUR);

    /// Sets how long an unreachable member stays listed in a cluster without voters. Default 15
    /// min; 1 s to 30 days.
    ///
    /// The member is then forgotten ([`Event::Forgotten`](crate::Event::Forgotten)), and rejoins by
    /// itself if it is alive. The setting has no effect in a cluster with voters.
    forget_after: Duration as Time = 15 * MINUTE, check duration(SECOND, 720 * HOUR);

    /// Sets the largest key/value [state](crate::state) of one member, in bytes *(same on all)*.
    /// Default 4 MiB; 1 KiB to 16 MiB.
    ///
    /// Each key counts with its value and 32 bytes more. A write beyond the limit is refused. Of
    /// another member whose state is larger, this node keeps the last copy that fitted, as
    /// [stale](crate::state::Status::Stale).
    state_member_max: usize = 4 * MIB, check count(KIB, 16 * MIB);

    /// Sets the largest key/value state of all members together, in bytes. Default 256 MiB;
    /// `state_member_max` to 4,095 MiB.
    ///
    /// Each member counts with 512 bytes more. At the limit, the node first drops the state of
    /// members that are gone, and then lets no copy grow: it keeps the last that fitted, as
    /// [stale](crate::state::Status::Stale). Its own writes are not affected.
    state_total_max: usize = 256 * MIB, check count(state_member_max, 4095 * MIB);

    /// Sets how long the key/value state of a member stays readable after it has left, was declared
    /// dead, was forgotten or was restarted. Default 15 min; 0 to 30 days.
    state_kept: Duration as Time = 15 * MINUTE, check duration(Duration::ZERO, 720 * HOUR);

    /// Sets how many bytes of key/value state a node sends in a second, at most. Default 16 MiB;
    /// 16 KiB to 256 MiB.
    ///
    /// Below this rate, transfers adapt to the network by themselves.
    state_rate: usize = 16 * MIB, check count(16 * KIB, 256 * MIB);

    // `build` checks `lease` and `lease_margin` together, as a running node does for a new lease
    // length.

    /// Sets the lease length: how long a renewal lasts *(same on all initial voters)*. Default 10
    /// intervals; at least 5 intervals and 50 ms, at most 10 min, in whole milliseconds.
    ///
    /// Initial voters with different intervals must set it. After subtracting `clock_drift_max` and
    /// `lease_margin`, at least 3 intervals must remain.
    ///
    /// The setting applies only when the cluster is bootstrapped. From then on the view states the
    /// length, and only [`change_lease_length`](crate::Node::change_lease_length) changes it. A
    /// node whose setting differs logs `gossip.lease_length_ignored`. Raise the length before you
    /// raise the [`interval`](Self::interval) of a cluster that is in use.
    ///
    /// A longer lease makes verdicts slower: no node is declared dead sooner than this after its
    /// last heartbeat. A node that hears no majority steps down slightly earlier, by
    /// `clock_drift_max` and `lease_margin`.
    lease: Duration as Time = (10 * interval).max(LeaseLength::MIN);

    /// Sets the largest relative error that the rate of any node's monotonic clock may have.
    /// Default 10⁻³; 10⁻³ to 0.1.
    ///
    /// On Linux and macOS the default is ten times the usual error, because one of the two clocks
    /// that a node reads is never slewed. Elsewhere, raise it if your time daemon slews clocks by
    /// more than that.
    clock_drift_max: f64 = 1e-3, check number(1e-3, 0.1);

    /// Sets how far a wall clock may be from the cluster time before it is reported as wrong
    /// ([`Event::ClockOff`](crate::Event::ClockOff)). Default 250 ms; 1 ms to 1 h.
    ///
    /// Only an offset that is certain is reported, so a limit below the round-trip times between
    /// the nodes misses some.
    clock_offset_max: Duration as Time = 250 * MS, check duration(MS, HOUR);

    /// Sets how much of a lease its holder leaves unused. Default an eighth of an interval; 0 to a
    /// quarter of `lease`.
    lease_margin: Duration as Time = interval / 8;

    /// Sets the unit of the voters' retries and waits. Default 2 intervals, but at least 100 ms and
    /// at most 60 s; 10 ms to 60 s.
    ///
    /// A ballot has no deadline, so the default also suits distant voters and slow disks.
    ballot_timeout: Duration as Time = (2 * interval).clamp(100 * MS, MINUTE),
        check duration(10 * MS, MINUTE);

    /// Sets how long a node whose heartbeats still arrive may hear no other node, or have no
    /// majority, before it counts as silent. Default 40 intervals; 5 intervals to 1 h. The lease
    /// length applies instead if it is longer.
    deaf_after: Duration as Time = 40 * interval, check duration(5 * interval, HOUR);

    /// Sets whether a voter that lost its data directory is readmitted automatically. Once a
    /// majority of the voters agrees for ten intervals that the node with a voter's name has
    /// another storage id, that storage id gets the vote. Default false: an operator checks what
    /// has happened ([`Event::Votes`](crate::Event::Votes)) and calls
    /// [`change_voters`](crate::core::Node::change_voters).
    ///
    /// If the old directory comes back after that, it has no vote. It is enough that one voter has
    /// this setting.
    readmit_voters: bool = false;

    /// Sets whether the voters are chosen and replaced automatically after the bootstrap. Default
    /// false; always on with a [store](crate::store).
    ///
    /// The number of voters grows to three and then five as members with a data directory join, and
    /// never shrinks. They are spread over the [zones](crate::Metadata::ZONE) and
    /// [hosts](crate::Metadata::HOST) in the members' metadata. A lost majority still needs an
    /// operator. Set this on every node that [may vote](crate::Metadata::VOTER).
    auto_voters: bool = false;

    /// Sets how long a voter must be unhealthy before [`auto_voters`](Self::auto_voters) replaces
    /// it. Default 5 min, but at least 20 intervals; 20 intervals to 30 days. With a store, a voter
    /// is replaced soon after its eviction instead.
    replace_voter_after: Duration as Time = (5 * MINUTE).max(20 * interval),
        check duration(20 * interval, 720 * HOUR);

    /// Sets the grace period of a node with a [store](crate::store). Default 60 s, but at least 10
    /// lease lengths; 10 lease lengths to 24 h, or [`Duration::MAX`] for never.
    ///
    /// A voter that cannot reach the store renews leases for this long after its last read, so they
    /// outlast an outage of about three quarters of it, or three fifths if requests get no answer.
    /// If a majority of the voters is lost, the other nodes wait this long before one of them takes
    /// over. With "never", leases outlast any outage, and only
    /// [`force_takeover`](crate::core::Node::force_takeover) replaces lost voters.
    ///
    /// Nodes may differ: a takeover waits for the longest grace period of any voter.
    store_grace: Duration as TimeOrNever = MINUTE.max(10 * lease.min(LeaseLength::MAX)),
        check duration_or_never(10 * lease.min(LeaseLength::MAX), 24 * HOUR);

    /// Sets how long a node waits for its [store](crate::store) to answer one request. Default a
    /// third of `store_grace`, at most 12 s; 100 ms to 10 min, and at most half of `store_grace`,
    /// so that one unanswered request ends no lease.
    store_timeout: Duration as Time = (store_grace / 3).min(12 * SECOND),
        check duration(100 * MS, (store_grace / 2).min(10 * MINUTE));

    /// Sets how long all members must support a higher cluster version
    /// ([`View::cluster_version`](crate::voters::View::cluster_version)) before the voters raise
    /// it. Default 1 h; 1 interval to 10,000 h, or [`Duration::MAX`] to leave it to
    /// [`raise_cluster_version`](crate::core::Node::raise_cluster_version).
    ///
    /// Until then, each node can be rolled back to its previous release. To keep the version, set
    /// this on all voters, because the first voter whose time has passed raises it. A new cluster
    /// does not wait for a version that all supported releases have.
    raise_after: Duration as TimeOrNever = HOUR, check duration_or_never(interval, 10_000 * HOUR);

    /// Sets whether the node leaves room in its datagrams for the overhead of encryption. Default
    /// false; a node with keys sets it automatically.
    sealed: bool = false;
}
