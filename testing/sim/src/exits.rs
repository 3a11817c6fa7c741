//! Processes that end on a host that stays up, the notices about them, and the commands that
//! outlive them.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use gossip::core::quorum::Moment;
use gossip::lease::{ClusterId, LeaseName};
use gossip::wire::ExitNotice;

#[derive(Debug, Clone, Default)]
pub struct Exits {
    /// The notice of each fault, and its recipients.
    pub(crate) notices: BTreeMap<usize, (ExitNotice, Vec<SocketAddr>)>,
    pub(crate) commands: Vec<Command>,
}

/// A command that outlives its agent, and works under a lease for as long as it was promised.
#[derive(Debug, Clone)]
pub(crate) struct Command {
    pub(crate) host: usize,
    pub(crate) cluster: ClusterId,
    pub(crate) lease: LeaseName,
    /// On the clocks of its host.
    pub(crate) until: Moment,
}
