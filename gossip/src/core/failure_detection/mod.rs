//! Failure detection: what one node finds out about the others by itself. It makes no verdicts.
//!
//! | module | finds out |
//! | --- | --- |
//! | `heartbeats` | which neighbours are silent |
//! | `reachability` | which members answer probes |
//! | `flaps` | whether this node keeps failing |
//! | `mass_failure` | whether many members have failed together |
//! | `health` | each member's health and suspicion level, from the findings of the others |
//!
//! `probing` sends and relays their probes, and `known_cluster` is what they read of the rest of the
//! node.

pub(crate) mod flaps;
pub(crate) mod health;
pub(crate) mod heartbeats;
pub(crate) mod known_cluster;
pub(crate) mod mass_failure;
pub(crate) mod probing;
pub(crate) mod reachability;
