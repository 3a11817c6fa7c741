//! What this node can infer about the quorum without deciding anything: verdicts, the health of the
//! voters and the cluster version.

pub(crate) mod cluster_version;
pub(crate) mod currency;
pub(crate) mod verdicts;
pub(crate) mod voter_choice;
pub(crate) mod voter_monitor;
