//! The exit notice: a report from a node's host that the node's process has ended.

use super::identity::Identity;

/// A report that a process has ended (rule X1 in `docs/design/protocol.md`).
///
/// It names the whole identity, so it stays true for ever, and a delayed or replayed copy does no
/// harm.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct ExitNotice {
    /// The process that has ended. No other process continues its incarnation.
    pub process: Identity,
    /// Whether all work under its leases has ended with it. Only then do the voters free them
    /// early.
    pub frees_leases: bool,
}

impl ExitNotice {
    /// Creates a notice. **A notice that frees the leases of a running process gives them two
    /// holders.**
    pub fn new(process: Identity, frees_leases: bool) -> Self {
        Self { process, frees_leases }
    }
}
