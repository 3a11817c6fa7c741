//! Which peers are asked to probe a silent neighbour indirectly.

use super::schedule::missed_at;
use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::types::identity::InstanceId;

impl Detection {
    /// Picks relays at random among the other trusted peers, `preferred` and punctual ones first.
    /// Also returns the number of candidates.
    pub(crate) fn pick_relays(
        &self,
        cx: &mut Context,
        target: InstanceId,
        preferred: fn(&Peer) -> bool,
    ) -> (Vec<&Peer>, usize) {
        let mut relays: Vec<_> = self.relay_candidates(target).collect();
        let candidates = relays.len();
        // A Fisher-Yates shuffle. The sort is stable, so it keeps that order among equals.
        for at in 0..candidates {
            let other = at + cx.rng.below(candidates - at);
            relays.swap(at, other);
        }
        relays.sort_by_key(|relay| {
            (!preferred(relay), cx.now.boot >= missed_at(relay, cx.config.interval))
        });
        relays.truncate(cx.config.indirect_probes);
        (relays, candidates)
    }

    /// Whether any peer can be asked to probe `target`.
    pub(crate) fn has_relays(&self, cx: &Context, target: InstanceId) -> bool {
        cx.config.indirect_probes > 0 && self.relay_candidates(target).next().is_some()
    }

    fn relay_candidates(&self, target: InstanceId) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(move |peer| peer.is_trusted() && peer.instance != target)
    }
}
