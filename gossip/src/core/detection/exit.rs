//! The opinion of a peer whose process has ended by its host's report.

use super::Detection;
use crate::core::context::Context;
use crate::core::types::identity::InstanceId;
use crate::core::types::opinion::{Opinion, SuspicionReason};

impl Detection {
    /// Suspects a peer for good. Its datagrams that are still under way no longer count.
    pub(crate) fn on_exit(&mut self, cx: &mut Context, process: InstanceId) {
        let Some(at) = self.peers.position(process) else { return };
        let peer = self.peers.at(at);
        (peer.exited, peer.probe, peer.paused_until, peer.recovery_beats) = (true, None, None, 0);
        peer.refusals.cancel();
        self.form_opinion(cx, at, Opinion::Suspect);
        self.suspect_for(cx, at, SuspicionReason::Exited);
    }
}
