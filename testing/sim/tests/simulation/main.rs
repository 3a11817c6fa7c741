//! Runs the real core in a simulated world of hosts, networks and faults. The crate `gossip-sim` is
//! the simulator.
//!
//! These tests assert. The program `simulate` in `lab` measures, and runs larger clusters.
//!
//! - `SIM_SEEDS=n`: how many seeds each test runs, if it has a range of them.
//! - `SIM_FIRST=n`: the first of them. With `SIM_SEEDS=1`, this replays one seed.
//! - `SIM_LOG=file`: where a failed seed writes its whole log. Otherwise only the end is printed.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod address_changes;
mod broadcasts;
mod bursts;
mod caught_mutants;
mod checkers;
mod churn;
mod clocks;
mod cluster_version;
mod current_views;
mod detection_time;
mod exits;
mod flapping_and_forgetting;
mod floating_source;
mod frequent_stalls;
mod full_disks;
mod full_tombstones;
mod handover;
mod heartbeat_rate;
mod held_leases;
mod joining;
mod lapsed_requests;
mod lasting;
mod lease_order;
mod lease_traffic;
mod levels;
mod link_memory;
mod local_verdicts;
mod lone_voter;
mod lost_disks;
mod mass;
mod membership;
mod minimum_silence;
mod names;
mod old_evidence;
mod ordinary_networks;
mod overload;
mod partition_recovery;
mod pools;
mod racks;
mod random_schedules;
mod rare_cases;
mod reconfiguration;
mod refusals;
mod rejoin_backoff;
mod restores;
mod rollback;
mod scale;
mod sealed;
mod short_outages;
mod slow_disks;
mod state;
mod store;
mod support;
mod targets;
mod usable_members;
mod verdict_events;
mod verdict_requests;
mod verdicts;
mod without_relays;
mod zone;
