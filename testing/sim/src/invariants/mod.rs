//! The checkers of the invariants. Unlike a node, a checker sees the true state of all hosts.
//!
//! A checker reads the world and never changes it. Safety is checked after every step, by the types
//! that implement [`Check`]. Liveness is checked by functions, once the faults are over.

pub mod bounds;
mod check;
pub mod clocks;
pub mod commands;
pub mod current_views;
pub mod event_order;
pub mod forgotten;
pub mod histories;
pub mod large_clusters;
pub mod leases;
pub mod levels;
pub mod liveness;
pub mod membership;
#[cfg(feature = "lasting")]
pub mod pool_rules;
pub mod pools;
pub mod state;
pub(crate) mod store;
pub mod suspensions;
#[cfg(feature = "lasting")]
pub mod verdict_events;
pub mod views;
pub mod voter_health;

use gossip::Event;

use self::bounds::{FewDatagrams, FewSuspensions, NothingRefused};
pub use self::check::Check;
use self::clocks::ClockBounds;
use self::commands::CommandsAreAlone;
use self::current_views::{CurrentViewsAreRecent, ProcessesKeepViews};
use self::event_order::SameOrder;
use self::forgotten::ForgottenStayOut;
use self::large_clusters::SuspectedByObservers;
use self::leases::NoTwoInQuorum;
use self::membership::{HonestOpinions, OwnPause, OwnerWrites};
use self::state::{CopiesWereStates, LeaversHandOver};
use self::suspensions::SuspectedByMajority;
use self::views::OneViewChain;
use self::voter_health::NoFalseSpareVoter;
use crate::Nanos;
use crate::world::World;

/// All checkers of safety, in the order in which they run.
#[derive(Debug, Clone)]
pub struct Checks {
    owner_writes: OwnerWrites,
    honest_opinions: HonestOpinions,
    own_pause: OwnPause,
    forgotten_stay_out: ForgottenStayOut,
    one_view_chain: OneViewChain,
    current_views_are_recent: CurrentViewsAreRecent,
    processes_keep_views: ProcessesKeepViews,
    no_two_in_quorum: NoTwoInQuorum,
    suspected_by_majority: SuspectedByMajority,
    suspected_by_observers: SuspectedByObservers,
    same_order: SameOrder,
    few_datagrams: FewDatagrams,
    few_suspensions: FewSuspensions,
    nothing_refused: NothingRefused,
    clock_bounds: ClockBounds,
    copies_were_states: CopiesWereStates,
    leavers_hand_over: LeaversHandOver,
    no_false_spare_voter: NoFalseSpareVoter,
    #[cfg(feature = "lasting")]
    verdict_events: verdict_events::EventsFollowVerdicts,
}

impl Checks {
    pub fn new(interval: Nanos) -> Self {
        Self {
            owner_writes: OwnerWrites::default(),
            honest_opinions: HonestOpinions::default(),
            own_pause: OwnPause::new(interval),
            forgotten_stay_out: ForgottenStayOut::default(),
            one_view_chain: OneViewChain::default(),
            current_views_are_recent: CurrentViewsAreRecent::default(),
            processes_keep_views: ProcessesKeepViews::default(),
            no_two_in_quorum: NoTwoInQuorum::default(),
            suspected_by_majority: SuspectedByMajority::default(),
            suspected_by_observers: SuspectedByObservers::default(),
            same_order: SameOrder::default(),
            few_datagrams: FewDatagrams::default(),
            few_suspensions: FewSuspensions::default(),
            nothing_refused: NothingRefused,
            clock_bounds: ClockBounds::now_and_then(),
            copies_were_states: CopiesWereStates::default(),
            leavers_hand_over: LeaversHandOver::default(),
            no_false_spare_voter: NoFalseSpareVoter::default(),
            #[cfg(feature = "lasting")]
            verdict_events: Default::default(),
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
            &mut self.current_views_are_recent,
            &mut self.processes_keep_views,
            &mut self.no_two_in_quorum,
            &mut self.suspected_by_majority,
            &mut self.suspected_by_observers,
            &mut self.same_order,
            &mut self.few_datagrams,
            &mut self.few_suspensions,
            &mut self.nothing_refused,
            &mut self.clock_bounds,
            &mut self.copies_were_states,
            &mut self.leavers_hand_over,
            &mut self.no_false_spare_voter,
            #[cfg(feature = "lasting")]
            &mut self.verdict_events,
        ];
        CommandsAreAlone.after(world, host, events)?;
        all.into_iter().try_for_each(|check| check.after(world, host, events))
    }
}
