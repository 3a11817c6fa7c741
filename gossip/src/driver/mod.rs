//! Runs one core on tokio.
//!
//! Everything that touches the host is here: the socket, the clocks, the task, name lookups, the state file, the key file. The driver
//! hands commands, datagrams and time to the core, sends the datagrams that the core produces, and publishes events and
//! the revision that subscribers watch. It decides nothing about the cluster: the core does.

mod advice;
mod alarm;
mod attention;
mod batch;
mod blocked;
pub(crate) mod board;
pub(crate) mod clock;
pub(crate) mod command;
pub(crate) mod error;
#[cfg(feature = "faults")]
pub(crate) mod faults;
pub(crate) mod feeds;
pub(crate) mod handover;
pub(crate) mod keeper;
pub(crate) mod key_file;
pub(crate) mod leases;
mod link;
mod names;
mod no_voters;
#[cfg(unix)]
mod readable;
pub(crate) mod sealing;
pub(crate) mod seeds;
pub(crate) mod socket;
pub(crate) mod sorter;
#[cfg(unix)]
mod stamp;
pub(crate) mod storage;
mod task;
mod throttle;
pub(crate) mod udp;
pub(crate) mod worker;
mod wrong_clock;

pub(crate) use command::{Command, ask};
pub use task::OnEviction;
pub(crate) use task::{Handles, Launch, Status, start};
pub use wrong_clock::OnWrongClock;
