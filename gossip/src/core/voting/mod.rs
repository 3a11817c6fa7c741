//! This node's part in voting, as one component: the quorum, and all that connects it to the member
//! list and the failure detector.
//!
//! Input comes through the methods of [`Voting`], most of which borrow the node's other components
//! as [`Surroundings`]. Voting sends its own messages and reports its own events. It never adds or
//! removes a member or a neighbour: it returns [`Effect`]s, and the node applies them.
//!
//! The rules on which safety rests are in [`quorum`](super::quorum), which knows neither members
//! nor addresses.

mod auto_voters;
mod batches;
mod contact;
mod dissemination;
mod histories;
mod incarnation;
mod listening;
mod messages;
mod observations;
mod requests;
mod restorations;
pub(crate) mod status;
mod store;
pub(crate) mod verdict_requests;
mod verdicts;
mod view_tree;
mod voter_leave;
mod voters;
mod vouchers;

use std::sync::Arc;
use std::time::Duration;

use self::auto_voters::AutoVoters;
use self::batches::Batches;
use self::restorations::Restorations;
use self::store::StoreState;
use self::verdict_requests::VerdictRequests;
use self::view_tree::ViewTree;
pub(crate) use self::voter_leave::LeaveStep;
use self::voter_leave::VoterLeave;
use crate::core::consensus::paxos::Paxos;
use crate::core::consensus::quorum::{Durable, Output, Quorum, QuorumStatus, Start};
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::mass_failure::MassFailure;
use crate::core::lifecycle::Lifecycle;
use crate::core::membership::Membership;
use crate::core::types::exit_notice::ExitNotice;
use crate::core::types::identity::Incarnation;
use crate::core::types::time::Now;
use crate::core::types::view::{Subject, View};
use crate::core::voting::status::cluster_version::VersionUpgrade;
use crate::core::voting::status::currency::Currency;
use crate::core::voting::status::verdicts::Verdicts;
use crate::core::voting::status::voter_monitor::VoterMonitor;

/// The shortest time between two runs of the quorum's timer. With none, a deadline that has passed
/// would make the driver spin. More would delay ballots.
const TIMER_GAP_MIN: Duration = Duration::from_millis(1);

#[derive(Debug, Clone)]
pub(crate) struct Voting {
    quorum: Quorum,
    verdicts: Verdicts,
    currency: Currency,
    verdict_requests: VerdictRequests,
    restorations: Restorations,
    health: VoterMonitor,
    auto_voters: AutoVoters,
    voter_leave: VoterLeave,
    store: StoreState,
    upgrade: VersionUpgrade,
    view_tree: ViewTree,
    batches: Batches,
    /// Whether a peer has another history. Only the voters can say which one counts.
    has_dispute: bool,
}

/// The other components that voting reads or calls.
pub(crate) struct Surroundings<'a> {
    pub(crate) cx: &'a mut Context,
    pub(crate) lifecycle: &'a mut Lifecycle,
    pub(crate) membership: &'a mut Membership,
    pub(crate) detection: &'a mut Detection,
    pub(crate) mass_failure: &'a MassFailure,
}

impl Surroundings<'_> {
    fn is_leaving(&self) -> bool {
        self.lifecycle.check_running().is_err()
    }
}

/// A result of voting that the rest of the node must act on.
pub(crate) enum Effect {
    /// A new view has been stored.
    Adopted { view: Arc<View>, before: Option<Arc<View>>, decided_here: bool },
    /// The low-water mark has passed this incarnation, which may have been evicted.
    BelowLowWaterMark { low_water_mark: Incarnation },
}

impl Voting {
    /// Starts from the state that was `found` in storage.
    pub(crate) fn new(cx: &Context, found: Durable, rng_seed: u64) -> Self {
        let start = Start {
            identity: cx.identity.clone(),
            settings: cx.config.quorum_settings(),
            found,
            register: Paxos::new(cx.config.ballot_timeout),
            // The quorum draws from a sequence of its own.
            rng_seed: rng_seed ^ 1,
        };
        let quorum = Quorum::new(cx.now, start);
        Self {
            verdicts: Verdicts::new(quorum.view().map(|view| view.epoch)),
            quorum,
            currency: Currency::default(),
            verdict_requests: VerdictRequests::default(),
            restorations: Restorations::default(),
            health: VoterMonitor::default(),
            auto_voters: AutoVoters::default(),
            voter_leave: VoterLeave::default(),
            store: StoreState::default(),
            upgrade: VersionUpgrade::default(),
            view_tree: ViewTree::default(),
            batches: Batches::default(),
            has_dispute: false,
        }
    }

    /// Read access for the driver.
    pub(crate) fn quorum(&self) -> &Quorum {
        &self.quorum
    }

    /// The stored view. `None` before bootstrap.
    pub(crate) fn view(&self) -> Option<&View> {
        self.quorum.view().map(Arc::as_ref)
    }

    pub(crate) fn quorum_status(&self) -> QuorumStatus {
        self.quorum.quorum_status()
    }

    /// Takes a reading of the clocks, which ends the leases that have expired.
    pub(crate) fn advance(&mut self, now: Now) {
        self.quorum.advance(now);
    }

    pub(crate) fn note_view(&mut self, view: &View) {
        self.upgrade.on_view(view);
    }

    pub(crate) fn note_restored(&mut self, cx: &Context, subject: Subject) {
        self.restorations.note(cx, subject);
    }

    pub(crate) fn handle_local_pause(&mut self, length: Duration) {
        self.quorum.handle_local_pause(length);
    }

    /// Runs once per interval, in place of [`handle_timeout`](Self::handle_timeout).
    pub(crate) fn tick(&mut self, env: &mut Surroundings<'_>) {
        // Views arrive through the neighbours, so a node that has lost them asks the voters.
        if !env.membership.is_full_mesh()
            && !self.is_voter(env.cx)
            && env.detection.is_cut_off_but_for(1)
        {
            self.quorum.poll_voters(env.detection.schedule.seq().wrapping_add(env.cx.instance.0));
        }
        self.tick_verdict_requests(env);
        self.quorum.vouch_for_self(env.cx.now.into());
        self.handle_timeout(env);
    }

    /// Runs the quorum, when its timer is due or an opinion has changed.
    pub(crate) fn handle_timeout(&mut self, env: &mut Surroundings<'_>) {
        let (quorum, observations) = self.quorum_and_observations(env);
        quorum.handle_timeout(env.cx.now, &observations);
    }

    /// Handles a report that a process has ended. Detection must have seen it first.
    pub(crate) fn handle_exit(&mut self, env: &Surroundings<'_>, notice: &ExitNotice) {
        let (quorum, observations) = self.quorum_and_observations(env);
        quorum.handle_exit(env.cx.now, &observations, notice);
    }

    pub(crate) fn poll_write(&mut self) -> Option<&Durable> {
        self.quorum.poll_write()
    }

    pub(crate) fn retry_write(&mut self) -> bool {
        self.quorum.retry_write()
    }

    pub(crate) fn handle_written(&mut self, env: &Surroundings<'_>, succeeded: bool) {
        let (quorum, observations) = self.quorum_and_observations(env);
        quorum.handle_written(env.cx.now, &observations, succeeded);
    }

    /// Sends messages and reports events, up to the next effect. After an input, call this and
    /// apply the effect until there is none: the last call sets the timer.
    pub(crate) fn poll_effect(&mut self, env: &mut Surroundings<'_>) -> Option<Effect> {
        // Messages to this node itself are handled at once and add outputs. That ends after a few
        // rounds.
        while let Some(output) = self.quorum.poll_output() {
            match output {
                Output::Adopted { view, before, decided_here } => {
                    return Some(Effect::Adopted { view, before, decided_here });
                }
                Output::BelowLowWaterMark { low_water_mark } => {
                    return Some(Effect::BelowLowWaterMark { low_water_mark });
                }
                Output::Send { to, message } => self.send_quorum(env, to, message),
                Output::Probe { member, question } => self.probe_for_poll(env, member, question),
                Output::Event(event) => {
                    env.cx.counters.note(&event);
                    env.cx.events.push(event);
                }
            }
        }
        self.batches.send(env.cx, &self.quorum);
        match self.quorum.poll_timeout() {
            // Everything that is due now has just been handled.
            Some(at) if env.lifecycle.end().is_none() => {
                env.cx.timers.set(Timer::Quorum, at.max(env.cx.now.boot + TIMER_GAP_MIN));
            }
            _ => env.cx.timers.unset(Timer::Quorum),
        }
        None
    }
}
