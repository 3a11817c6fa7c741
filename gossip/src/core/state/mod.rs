//! Key/value state with one writer for each member, and its replication. `docs/state.md` describes both.
//!
//! | files | contents |
//! | --- | --- |
//! | `batch`, `snapshot`, `changes`, `stats` | the public types for writers and readers |
//! | `table`, `replica`, `expiry` | one member's keys, the deltas between their versions, and times to live |
//! | `store` | all copies, their limits, and the log of their changes |
//! | `link` | offers: which neighbour has what |
//! | `pull`, `download`, `upload`, `compression`, `congestion` | transfers |
//! | `replicator` | the state machine that `Node` drives |

mod batch;
mod changes;
mod compression;
mod congestion;
mod download;
mod expiry;
mod link;
mod pull;
mod replica;
mod replicator;
mod snapshot;
mod stats;
mod store;
mod table;
mod upload;

pub use self::batch::{Batch, KEY_MAX, VALUE_MAX, WriteError};
pub use self::changes::{Change, Cursor};
pub(crate) use self::replicator::{Cluster, Replicator};
pub use self::snapshot::{MemberState, Snapshot, Status};
pub use self::stats::Stats;
pub(crate) use self::store::Members;
pub use self::table::KEY_OVERHEAD;

#[cfg(test)]
mod tests;
