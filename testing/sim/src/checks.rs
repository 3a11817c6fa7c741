//! All checkers together, in the order in which they run.

use gossip::Event;

use super::Nanos;
use super::bounds::{FewDatagrams, FewSuspensions, NothingRefused};
use super::check::{Check, HonestOpinions, OwnPause, OwnerWrites};
use super::clocks::TruthInside;
use super::commands::CommandsAreAlone;
use super::decided::{NoTwoInQuorum, OneViewChain, SuspectedByMajority};
use super::forgotten::ForgottenStayOut;
use super::observed::SuspectedByObservers;
use super::state::{CopiesWereStates, LeaversHandOver};
use super::told::SameOrder;
use super::world::World;

#[derive(Debug, Clone)]
pub struct Checks {
    owner_writes: OwnerWrites,
    honest_opinions: HonestOpinions,
    own_pause: OwnPause,
    forgotten_stay_out: ForgottenStayOut,
    one_view_chain: OneViewChain,
    no_two_in_quorum: NoTwoInQuorum,
    suspected_by_majority: SuspectedByMajority,
    suspected_by_observers: SuspectedByObservers,
    same_order: SameOrder,
    few_datagrams: FewDatagrams,
    few_suspensions: FewSuspensions,
    nothing_refused: NothingRefused,
    truth_inside: TruthInside,
    copies_were_states: CopiesWereStates,
    leavers_hand_over: LeaversHandOver,
}

impl Checks {
    pub fn new(interval: Nanos) -> Self {
        Self {
            owner_writes: OwnerWrites::default(),
            honest_opinions: HonestOpinions::default(),
            own_pause: OwnPause::new(interval),
            forgotten_stay_out: ForgottenStayOut::default(),
            one_view_chain: OneViewChain::default(),
            no_two_in_quorum: NoTwoInQuorum::default(),
            suspected_by_majority: SuspectedByMajority::default(),
            suspected_by_observers: SuspectedByObservers::default(),
            same_order: SameOrder::default(),
            few_datagrams: FewDatagrams::default(),
            few_suspensions: FewSuspensions::default(),
            nothing_refused: NothingRefused,
            truth_inside: TruthInside::now_and_then(),
            copies_were_states: CopiesWereStates::default(),
            leavers_hand_over: LeaversHandOver::default(),
        }
    }
}

impl Check for Checks {
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String> {
        let all: [&mut dyn Check; _] = [
            &mut self.owner_writes,
            &mut self.honest_opinions,
            &mut self.own_pause,
            &mut self.forgotten_stay_out,
            &mut self.one_view_chain,
            &mut self.no_two_in_quorum,
            &mut self.suspected_by_majority,
            &mut self.suspected_by_observers,
            &mut self.same_order,
            &mut self.few_datagrams,
            &mut self.few_suspensions,
            &mut self.nothing_refused,
            &mut self.truth_inside,
            &mut self.copies_were_states,
            &mut self.leavers_hand_over,
        ];
        CommandsAreAlone.after(world, host, events)?;
        all.into_iter().try_for_each(|check| check.after(world, host, events))
    }
}
