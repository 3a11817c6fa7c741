//! Exit notices: what this node does with those about other processes.

use super::Node;
use crate::core::types::time::Now;
use crate::wire::ExitNotice;

/// Exit notices.
impl Node {
    /// Handles a notice that did not come in a datagram, such as that about this node's previous
    /// process. If that was a voter with a [store](crate::store), no takeover has to wait a grace
    /// period for it.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn handle_exit(&mut self, now: Now, notice: &ExitNotice) {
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
