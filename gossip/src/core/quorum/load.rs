//! How much is under way, for tests that check the limits.

use super::machine::Quorum;
use super::register::Register;

/// How much a node keeps in memory about views and verdicts. All of it is bounded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Load {
    /// Outputs that wait for the disk.
    pub outputs: usize,
    /// Views among these outputs.
    pub adopted: usize,
    /// Nodes under suspicion, if this node votes.
    pub cases: usize,
    /// Open inquiries to observers, if this node votes.
    pub inquiries: usize,
    /// Requests of other nodes that wait for this voter.
    pub requests: usize,
    /// Decisions kept for nodes that are behind.
    pub steps: usize,
    /// The size of the snapshots being read and served, in bytes.
    pub snapshots: usize,
}

impl<R: Register> Quorum<R> {
    /// How much is under way.
    pub fn load(&self) -> Load {
        Load {
            outputs: self.outputs.len(),
            adopted: self.outputs.adopted(),
            cases: self.cases.open.len(),
            inquiries: self.inquiries.len(),
            requests: self.requests.len(),
            steps: self.catchup.steps(),
            snapshots: self.catchup.snapshots(),
        }
    }
}
