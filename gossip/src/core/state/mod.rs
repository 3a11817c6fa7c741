//! Key/value state with one writer for each member, and its replication.
//! `docs/how-to/share-state.md` and `docs/design/state.md` describe them.
//!
//! | files | contents |
//! | --- | --- |
//! | `write_batch`, `snapshot`, `changes`, `stats` | the public types for writers and readers |
//! | `sorted_map`, `replica`, `key_expiry` | one member's keys, the deltas between their versions, and times to live |
//! | `copies`, `dropped_versions` | all copies, their limits, the log of their changes, and the versions of former ones |
//! | `announcements`, `return_path` | offers: which neighbour has what; and whether it receives at its address |
//! | `flush` | asking whether the neighbours have this node's own state |
//! | `lag` | which copies are behind, and whether they make progress |
//! | `caught_up` | whether a node that has joined has the state of the cluster |
//! | `download_scheduler`, `download`, `upload`, `compression`, `flow_control` | transfers |
//! | `zones` | waiting for a source in the same zone |
//! | `replicator` | the state machine that `Node` drives |

mod announcements;
mod caught_up;
mod changes;
mod compression;
mod copies;
mod download;
mod download_scheduler;
mod dropped_versions;
mod flow_control;
mod flush;
mod key_expiry;
mod lag;
mod replica;
mod replicator;
mod return_path;
mod size_limits;
mod snapshot;
mod sorted_map;
mod stats;
mod upload;
mod write_batch;
mod zones;

use std::time::Duration;

pub(crate) use self::announcements::Zone;
pub(crate) use self::caught_up::CatchUp;
pub use self::changes::{Change, Cursor};
pub(crate) use self::copies::Members;
pub use self::flush::FlushOutcome;
pub(crate) use self::flush::Flushed;
pub(crate) use self::replicator::{Cluster, Replicator};
pub(crate) use self::return_path::cookie;
pub use self::size_limits::{KEY_MAX, VALUE_MAX};
pub use self::snapshot::{MemberState, Snapshot, Status};
pub use self::sorted_map::KEY_OVERHEAD;
pub use self::stats::Stats;
pub use self::write_batch::{Batch, WriteError};
pub(crate) use self::zones::Topology;

/// The earlier of two deadlines, either of which may be absent.
fn earliest(a: Option<Duration>, b: Option<Duration>) -> Option<Duration> {
    a.into_iter().chain(b).min()
}

#[cfg(test)]
mod tests;
