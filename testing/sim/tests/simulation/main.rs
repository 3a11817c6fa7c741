//! Runs the real core in a simulated world of hosts, networks and faults. The crate `gossip-sim` is
//! the simulator.
//!
//! `SIM_SEEDS=200000 cargo test --release -p gossip-sim --test simulation seeds` runs that many
//! random schedules. In each one with voters, the power may fail at some host's next write. More
//! variables:
//!
//! - `SIM_FIRST=n`: the first seed.
//! - `SIM_THREADS=n`: the number of threads.
//! - `SIM_HOSTS=n`: leave out seeds with more hosts. They have more writes, and longer runs from
//!   each.
//! - `SIM_RECORD=1`: leave out seeds that begin without tombstones.
//! - `SIM_WRITES=n`: for up to n writes of each seed, chosen at random, go on with a crash before
//!   the disk has the write, and with one right after, until the cluster has recovered.
//!   `SIM_WRITES=all` does so for every write.
//! - `SIM_LOG=file`: write the whole log of the last failed seed to this file. Otherwise only its
//!   end is printed.
//!
//! `fingerprint.rs` detects whether a code change alters the nodes' behaviour.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod address_changes;
mod broadcasts;
mod bursts;
mod caught_mutants;
mod checkers;
mod churn;
mod clocks;
mod cluster_version;
mod detection_time;
mod exits;
mod fingerprint;
mod full_tombstones;
mod handover;
mod heartbeat_rate;
mod held_leases;
mod joining;
mod lasting;
mod lease_fairness;
mod lease_order;
mod lease_traffic;
mod local_verdicts;
mod lone_founder;
mod lost_disks;
mod mass;
mod membership;
mod minimum_silence;
mod names;
mod partition_recovery;
mod pools;
mod random_schedules;
mod reconfiguration;
mod refusals;
mod regions;
mod rejoin_backoff;
mod rollback;
mod scale;
mod sealed;
mod state;
mod store;
mod support;
mod switch;
mod targets;
mod usable_members;
mod verdicts;
mod zone;
