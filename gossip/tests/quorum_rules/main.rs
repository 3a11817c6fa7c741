//! Tests of one quorum state machine in isolation, with a disk whose writes take time.
//!
//! Each test is an execution that once broke it, or that would if a rule were removed.
#![allow(unreachable_pub, reason = "a program of its own, in several files")]
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod ballots;
mod bench;
mod cases;
mod catchup;
mod changes;
mod deaths;
mod founders;
mod founding;
mod leases;
mod leaves;
mod levels;
mod names;
mod opinions;
mod requests;
mod rest;
mod sees;
mod standing;
mod turns;
mod verdicts;
mod views;
mod writes;
