//! Exit notices: who must get the one about this node, and what this node does with those about others.

use std::net::SocketAddr;

use super::Node;
use crate::core::types::time::Now;
use crate::wire::{ExitNotice, Minor};

/// Exit notices.
impl Node {
    /// The addresses to which to send an [`ExitNotice`] about this node: those of its peers and of the voters. Nodes of
    /// releases that know no notices are left out.
    pub fn exit_recipients(&self) -> impl Iterator<Item = SocketAddr> {
        let peers = self.detection.peers().iter().map(|peer| (peer.addr, peer.reads));
        let config = self.quorum.view().map(|view| &view.electorate);
        let voters = config.into_iter().flat_map(|config| config.voters.iter()).map(|(_, name)| name.key());
        let others = voters
            .filter(|&key| key != self.cx.key && self.detection.peers().iter().all(|peer| peer.key != key))
            .filter_map(|key| self.membership.members.record(key))
            .map(|record| (record.addr, Minor::announced(record.identity.boot)));
        peers.chain(others).filter(|(_, reads)| *reads >= Minor::REACHABILITY).map(|(addr, _)| addr)
    }

    /// Handles a notice that did not come in a datagram, such as that about this node's previous process. If that was a voter with a
    /// [store](crate::store), no takeover has to wait a grace period for it.
    pub fn handle_exit(&mut self, now: Now, notice: &ExitNotice) {
        self.advance(now);
        if !self.is_stopped() {
            self.note_predecessor(&notice.process);
            self.on_exit(notice);
        }
    }

    /// The notice is not forwarded: the suspicion broadcast informs the other nodes.
    pub(super) fn on_exit(&mut self, notice: &ExitNotice) {
        self.detection.on_exit(&mut self.cx, notice.process.instance_id());
        self.publish_opinions();
        let now = self.cx.now;
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_exit(now, &observations, notice);
        self.drain_quorum();
    }
}
