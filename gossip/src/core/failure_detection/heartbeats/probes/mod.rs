//! Probing a neighbour that is silent, or whose port seems closed.

mod port_unreachable;
mod relay_choice;
pub(crate) mod schedule;
mod silence;
