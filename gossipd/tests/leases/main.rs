//! Leases, with the program itself and agents on loopback.
#![cfg(target_os = "linux")]
#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

mod cluster;
mod commands;
mod deadlines;
mod exits;
mod gate;
mod handover;
mod http;
mod leaders;
mod process;
mod process_tree;
mod round;
mod rounds;
mod systemd;
mod terminal;
mod writer;
