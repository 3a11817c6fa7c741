//! The safety and reachability properties.

use gossip::core::quorum::QuorumStatus;
use stateright::Property;

use super::actors::Leases;
use super::names::voters;
use super::state::State;

pub const S4: &str = "S4: an evicted node is not in quorum";

impl Leases {
    pub fn claims(&self) -> Vec<Property<Self>> {
        let mut properties = vec![
            Property::always(S4, |model: &Self, state: &State| {
                let tip = &state.tip().view;
                (0_u8..).zip(&state.hosts).filter(|(host, _)| model.is_holder(*host)).all(
                    |(host, it)| {
                        let own = model.identity(host);
                        let in_quorum = it.quorum.quorum_status() == QuorumStatus::InQuorum
                            && !model.has_ended(state, host);
                        !tip.has_tombstone(&own.id, own.incarnation) || !in_quorum
                    },
                )
            }),
            Property::always("S2: death is for ever", |_, state: &State| {
                state.chain.array_windows().all(|[before, after]| {
                    let (before, after) = (&before.view, &after.view);
                    before
                        .tombstones
                        .iter()
                        .all(|(id, gone)| after.has_tombstone(id, gone.incarnation))
                })
            }),
            Property::sometimes("a node is in quorum", |model: &Self, state: &State| {
                let mut holders =
                    (0_u8..).zip(&state.hosts).filter(|(host, _)| model.is_holder(*host));
                holders.any(|(_, it)| it.quorum.quorum_status() == QuorumStatus::InQuorum)
            }),
            Property::sometimes("a node is evicted", |_, state: &State| {
                !state.tip().view.tombstones.is_empty()
            }),
        ];
        properties.extend(self.claims_of_holders());
        if self.scope.lease_length.len() > 1 {
            let has_shortened = |_: &Self, state: &State| {
                let longest = Some(state.chain[0].view.lease_length);
                state.hosts[0].quorum.stored().lease_length_max < longest
            };
            properties.push(Property::sometimes("a voter shortens its amnesty", has_shortened));
        }
        if !self.scope.seals.is_empty() {
            properties.push(Property::sometimes(
                "voters are changed",
                |model: &Self, state: &State| {
                    state.tip().view.voter_config.voters != voters(&model.scope.voters)
                },
            ));
        }
        properties
    }
}
