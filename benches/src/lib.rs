//! Compares the [`accuracy`] of failure detectors: how often they are wrong, and how soon they
//! notice a crash, on recorded heartbeats. [`requests`] does the same for the timeouts of requests.
//!
//! The other modules format numbers, tables and charts. The programs in `lab` use them too.

pub mod accuracy;
pub mod command_line;
pub mod number;
pub mod plot;
pub mod requests;
pub mod table;
