//! Tests of one quorum state machine in isolation, with a disk whose writes take time.
//!
//! Each test is an execution that once broke it, or that would if a rule were removed.
#![allow(unreachable_pub, reason = "all of it is private to the tests")]

mod ballots;
mod bench;
mod bootstrap;
mod catchup;
mod cluster_version;
mod evictions;
mod idle_timers;
mod initial_voters;
mod lease_order;
mod leases;
mod leaves;
mod names;
mod observations;
mod opinions;
mod quorum_status;
mod reconfiguration;
mod requests;
mod suspicion_rounds;
mod verdicts;
mod views;
mod writes;
