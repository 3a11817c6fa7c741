//! Events and states as text, as JSON lines, and as warnings in the log.
//!
//! A new event needs its text and advice in `text/event.rs`, its line in `report/line.rs`, and the conversion in `report/event.rs`.

pub mod report;
mod text;

#[cfg(feature = "tokio")]
pub(crate) use text::event::log_problem;
