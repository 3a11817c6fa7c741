//! Measures how the cost of a cluster and the speed of updates depend on its size, on virtual time.
//!
//! The simulator (`gossip_sim::scale`) measures each size, and `report` writes CSV and Markdown.
//! The results do not depend on the machine: the same seed gives the same figures everywhere.

mod program;
mod progress;
mod report;

pub use program::{Arguments, run};
