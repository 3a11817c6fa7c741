//! Exit notices: who must get the one about this node, and what this node does with those about
//! others.

use std::net::SocketAddr;

use super::Node;
use crate::core::types::time::Now;
use crate::wire::ExitNotice;

/// Exit notices.
impl Node {
    /// The addresses to which to send an [`ExitNotice`] about this node: those of its peers and of
    /// the voters.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn exit_recipients(&self) -> impl Iterator<Item = SocketAddr> {
        let peers = self.detection.peers();
        let voters = self.view().into_iter().flat_map(|view| view.voter_config.voters.iter());
        // A voter that is a peer is listed once, at the address at which it was heard.
        let other_voters = voters.filter_map(|(_, name)| {
            let key = name.key();
            let record = self.membership.members.record(key)?;
            let is_other = key != self.cx.key && peers.get(key).is_none();
            is_other.then_some(record.addr)
        });
        peers
            .iter()
            .map(|peer| peer.addr)
            .chain(other_voters)
            .filter(|addr| !addr.ip().is_unspecified())
    }

    /// Handles a notice that did not come in a datagram, such as that about this node's previous
    /// process. If that was a voter with a [store](crate::store), no takeover has to wait a grace
    /// period for it.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn handle_exit(&mut self, now: Now, notice: &ExitNotice) {
        self.advance(now);
        if !self.is_stopped() {
            let (voting, env) = self.voting_and_surroundings();
            voting.note_predecessor(&env, &notice.process);
            self.on_exit(notice);
            self.update_health();
        }
    }

    /// The notice is not forwarded: the suspicion broadcast informs the other nodes.
    pub(super) fn on_exit(&mut self, notice: &ExitNotice) {
        self.detection.on_exit(&mut self.cx, notice.process.instance_id());
        self.publish_opinions();
        self.with_voting(|voting, env| voting.handle_exit(env, notice));
    }
}
