//! Forming this node's opinion of each neighbour, and publishing it.

pub(super) mod broadcast;
pub(super) mod opinions;
pub(super) mod reading;
pub(super) mod recent_lateness;
mod suspicion;
