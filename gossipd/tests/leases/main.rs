//! Leases, with the program itself and agents on loopback.
#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

mod cluster;
mod commands;
mod gate;
mod http;
mod leaders;
mod process;
mod round;
mod rounds;
mod terminal;
mod writer;
