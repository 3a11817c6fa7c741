//! Real agents as processes on loopback, asked as a user asks them.
#![cfg(target_os = "linux")]
#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

mod agents;
mod commands;
mod deadlines;
mod doctor;
mod events;
mod forget;
mod hostile;
mod idle;
mod limits;
mod metadata;
mod pool;
mod proxies;
mod released;
mod state;
mod store;
