//! Consensus: `quorum` has the rules for what the voters propose, and `paxos` decides each view.
//! Neither knows members or addresses; `core::voting` connects them to the node.

pub(crate) mod paxos;
pub(crate) mod quorum;
