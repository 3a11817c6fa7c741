//! Runs one core on tokio.
//!
//! All I/O is here: sockets, clocks, DNS lookups, the state file and the key file. The driver
//! passes commands, datagrams and time to the core, sends the core's datagrams, and publishes its
//! events and status. All protocol decisions belong to the core.
//!
//! A node on a test network gets all of these from its [`platform`] instead of the operating
//! system.

mod address_log;
mod blocked_runtime;
pub(crate) mod clock;
pub(crate) mod command;
pub(crate) mod contact;
pub(crate) mod disk_thread;
pub(crate) mod dns;
pub(crate) mod encryption;
pub(crate) mod end_waits;
pub(crate) mod error;
mod exclusion_log;
pub(crate) mod exit;
pub(crate) mod feeds;
pub(crate) mod first_node;
pub(crate) mod handover;
mod incidents;
mod initial_voters_log;
mod join_log;
pub(crate) mod joining;
pub(crate) mod key_file;
mod lease_length_log;
pub(crate) mod leases;
pub(crate) mod level_waits;
pub(crate) mod net;
mod no_voters;
mod on_eviction;
mod overload_log;
pub(crate) mod platform;
pub(crate) mod probe;
pub(crate) mod seed_parsing;
pub(crate) mod seeds;
mod send_waits;
pub(crate) mod shared_status;
pub(crate) mod state_feed;
pub(crate) mod storage;
pub(crate) mod storage_writer;
pub(crate) mod store_thread;
mod task;
mod timed_readiness;
mod timer;
mod wakeups;
pub(crate) mod write_queue;
mod wrong_clock;

pub(crate) use command::{Command, ask};
pub use on_eviction::OnEviction;
pub(crate) use task::Handles;
pub(crate) use task::publisher::Status;
pub(crate) use task::start::{Launch, start};
pub use wrong_clock::OnWrongClock;
