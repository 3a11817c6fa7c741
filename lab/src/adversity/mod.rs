//! Tests real processes under faults, and watches them from outside.
//!
//! A `scenario` states beforehand what must and must not happen. A `fleet` runs the processes, ours
//! or a peer's, which all print the JSON lines of `docs/reference/events.md`. A `network` breaks
//! the links between them. What the processes print and what is done to them becomes one log
//! (`observe`). Each `claim` judges this log, and the `report` writes the results as Markdown, CSV,
//! time lines (SVG) and raw lines.
//!
//! Nothing here looks inside a process: only its output and `/proc` are known. Claims never decide
//! what happens next, and scenarios never judge.

mod claim;
mod failover;
mod fleet;
mod load;
mod network;
mod observe;
mod program;
mod report;
mod run;
mod scenario;
mod soak;

pub use program::{Arguments, run};
