//! Voting through an external store: what the engine is told, and whether this node is fit to vote.

use std::net::SocketAddr;
use std::time::Duration;

use super::auto_voters::{LEAVING, NO_STORE, SHORT_GRACE, voter_mark};
use super::{Surroundings, Voting};
use crate::core::consensus::quorum::{Mismatch, Situation, StoreEngine, read_period};
use crate::core::context::Context;
use crate::core::lifecycle::End;
use crate::core::membership::Membership;
use crate::core::types::identity::Identity;
use crate::core::types::metadata::Metadata;
use crate::core::types::store::{StoreReply, StoreRequest, StoreStatus};
use crate::core::types::view::Epoch;
use crate::input_error::CommandError;

/// For how many intervals a node must know of no majority before it turns to the store (K3). With
/// fewer, a brief loss of heartbeats would cause a claim. More delay a takeover.
const NO_MAJORITY_INTERVALS: u32 = 10;
/// The same after its start. It is longer, because the node must first join and hear the voters.
const JOIN_INTERVALS: u32 = 20;

/// This incarnation's part in the store engine.
#[derive(Debug, Clone, Default)]
pub(super) struct StoreState {
    /// While no majority of this voter configuration is known: when this node turns to the store.
    lacks_voters_at: Option<(Option<Epoch>, Duration)>,
}

impl Voting {
    /// Decides views in a store from the start. The engine of this process's `previous`
    /// incarnation, if any, continues.
    pub(crate) fn use_store(&mut self, cx: &Context, addr: SocketAddr, previous: Option<&Self>) {
        let engine = match previous.and_then(|voting| voting.quorum.store()) {
            Some(engine) => engine.clone(),
            None => StoreEngine::new(cx.config.cluster.name.clone(), cx.config.store_grace, addr),
        };
        self.quorum.use_store(Box::new(engine));
        self.store.lacks_voters_at =
            Some((None, cx.now.boot + JOIN_INTERVALS * cx.config.interval));
    }

    pub(crate) fn poll_store(&mut self) -> Option<StoreRequest> {
        self.quorum.store_mut()?.poll_request()
    }

    pub(crate) fn handle_store(&mut self, env: &Surroundings<'_>, reply: StoreReply) {
        let (quorum, observations) = self.quorum_and_observations(env);
        quorum.handle_store(env.cx.now, &observations, reply);
    }

    pub(crate) fn store_status(&self, now: Duration) -> Option<StoreStatus> {
        self.quorum.store_status(now)
    }

    /// Whether the store keeps this node from getting a decision, as far as it knows.
    pub(crate) fn is_store_unavailable(&self, cx: &Context, membership: &Membership) -> bool {
        let Some(view) = self.view() else { return false };
        let voters = &view.voter_config.voters;
        let marked =
            voters.iter().filter(|(_, name)| voter_mark(membership, name) == Some(NO_STORE));
        // A node that does not vote needs the store itself only for a takeover.
        let needs_store =
            self.is_voter(cx) || self.quorum.store().is_some_and(StoreEngine::lacks_voters);
        let fails = self.store_status(cx.now.boot).is_some_and(|status| status.error.is_some());
        (needs_store && fails) || 2 * marked.count() > voters.len()
    }

    /// How this node must stop, if the record in the store is not its cluster's.
    pub(crate) fn store_mismatch(&self) -> Option<End> {
        Some(match self.quorum.store()?.mismatch()? {
            Mismatch::Replaced(cluster_id) => End::StoreReplaced { cluster_id },
            Mismatch::WrongStore(cluster_id) => End::WrongStore { cluster_id },
        })
    }

    /// The addresses in the store's record, and whether this node lacks a majority of the voters.
    pub(crate) fn store_contacts(&self) -> Option<(impl Iterator<Item = SocketAddr>, bool)> {
        let store = self.quorum.store()?;
        Some((store.addrs(), store.lacks_voters()))
    }

    pub(crate) fn note_wall_clock(&mut self, wall: Option<Duration>, boot: Duration) {
        if let Some(store) = self.quorum.store_mut() {
            store.note_wall_clock(wall, boot);
        }
    }

    /// Orders a takeover without a grace period, unless this node hears a majority of the voters.
    pub(crate) fn force_takeover(
        &mut self,
        env: &mut Surroundings<'_>,
    ) -> Result<(), CommandError> {
        self.quorum.store().ok_or(CommandError::NoStore)?;
        if self.known_cluster(env.cx, env.membership, env.detection).has_majority() {
            return Err(CommandError::VotersAlive);
        }
        if !may_be_ordered(env) {
            return Err(CommandError::Unwilling);
        }
        let configuration = self.voter_configuration();
        if let Some(store) = self.quorum.store_mut() {
            store.order_takeover(configuration, env.cx.now.into());
        }
        Ok(())
    }

    /// Tells the engine that a process has ended, if it was an earlier one of this node (K9).
    pub(crate) fn note_predecessor(&mut self, env: &Surroundings<'_>, ended: &Identity) {
        let own = &env.cx.identity;
        if ended.id == own.id
            && ended.storage != own.storage
            && let Some(store) = self.quorum.store_mut()
        {
            store.note_predecessor(ended.storage, env.cx.now.into());
        }
    }

    /// Runs once per interval.
    pub(crate) fn tick_store(&mut self, env: &mut Surroundings<'_>) {
        if !self.has_store() {
            return;
        }
        // A forced takeover lapses once the conditions under which it was accepted no longer hold.
        if (self.known_cluster(env.cx, env.membership, env.detection).has_majority()
            || !may_be_ordered(env))
            && let Some(store) = self.quorum.store_mut()
        {
            store.cancel_order();
        }
        self.update_voter_mark(env);
        self.update_situation(env);
    }

    pub(crate) fn has_store(&self) -> bool {
        self.quorum.store().is_some()
    }

    /// How long a request to the store takes at present. Zero without a store.
    pub(super) fn store_latency(&self, cx: &Context) -> Duration {
        let Some(store) = self.quorum.store() else { return Duration::ZERO };
        // Anything longer was a pause of this process.
        store.latency(cx.now.boot).min(cx.config.store_timeout)
    }

    /// The epoch at which the current voter configuration began.
    fn voter_configuration(&self) -> Option<Epoch> {
        Some(self.view()?.voter_config.since)
    }

    /// Tells the engine whether this node is willing to vote, and whether it lacks a majority of
    /// willing voters (K3).
    pub(crate) fn update_situation(&mut self, env: &mut Surroundings<'_>) {
        let now = env.cx.now.boot;
        let interval = env.cx.config.interval;
        // However large the cluster is, the nodes that lack voters together read only a few times
        // in an interval.
        let jitter = interval / 2 * env.membership.members.len() as u32;
        let configuration = self.voter_configuration();
        self.store.lacks_voters_at = match self.store.lacks_voters_at {
            _ if self.hears_willing_majority(env) => None,
            // New voters get the full time to be heard. The first view does not cut short the wait
            // after the start.
            Some((of, at)) if of == configuration || (of.is_none() && now < at) => {
                Some((configuration, at))
            }
            _ => Some((
                configuration,
                now + NO_MAJORITY_INTERVALS * interval + jitter.mul_f64(env.cx.rng.unit()),
            )),
        };
        let situation = Situation {
            addr: env.membership.own().addr,
            willing: is_willing(env),
            lacks_voters: self.store.lacks_voters_at.is_some_and(|(_, at)| now >= at),
            jitter,
        };
        if let Some(store) = self.quorum.store_mut() {
            store.set_situation(situation);
        }
    }

    fn hears_willing_majority(&self, env: &Surroundings<'_>) -> bool {
        let Some(view) = self.view() else { return false };
        let voters = &view.voter_config.voters;
        let willing = voters.iter().enumerate().filter(|(at, (_, name))| {
            // A voter with a full table of peers never answers this node, although it runs. The
            // neighbours' reports then decide.
            let neighbour = env.detection.neighbour(name.key());
            let has_gone_silent =
                neighbour.is_some_and(|peer| peer.is_heard() && !peer.is_trusted());
            self.verdicts.in_touch.has(*at)
                && !has_gone_silent
                && voter_mark(env.membership, name) != Some(NO_STORE)
        });
        2 * willing.count() > voters.len()
    }

    /// Publishes whether this node should be replaced as a voter (K6). A value that the user has
    /// set stays, except during a leave.
    pub(super) fn update_voter_mark(&mut self, env: &mut Surroundings<'_>) {
        let unconfirmed =
            self.quorum.store().is_some_and(|store| store.is_unconfirmed(env.cx.now.boot));
        // Between two reads, such a node could give no voucher that ends within its grace period
        // (K2).
        let grace = env.cx.config.store_grace;
        let is_unfit = self.has_store()
            && self
                .view()
                .is_some_and(|view| view.lease_length.get() + 2 * read_period(grace) > grace);
        let current = env.membership.own().metadata.value(Metadata::VOTER);
        let wanted = match current {
            _ if env.is_leaving() && self.is_voter(env.cx) => Some(LEAVING),
            None | Some(NO_STORE | SHORT_GRACE) if unconfirmed && self.is_voter(env.cx) => {
                Some(NO_STORE)
            }
            None | Some(NO_STORE | SHORT_GRACE) => is_unfit.then_some(SHORT_GRACE),
            Some(_) => return,
        };
        if wanted == current {
            return;
        }
        if let Some(value) = wanted {
            // If the metadata is full, other voters replace this one only after it has stopped
            // vouching.
            let _ = env.membership.set_metadata(env.cx, Metadata::VOTER, value);
        } else {
            env.membership.remove_metadata(env.cx, Metadata::VOTER);
        }
    }
}

fn is_willing(env: &Surroundings<'_>) -> bool {
    !env.is_leaving()
        && matches!(env.membership.own().metadata.value(Metadata::VOTER), None | Some(NO_STORE))
}

/// Whether an operator may make this node take over. If the lease length is too long for the grace
/// periods of all nodes, only such a takeover gives them a voter that can shorten it (K9).
fn may_be_ordered(env: &Surroundings<'_>) -> bool {
    let mark = env.membership.own().metadata.value(Metadata::VOTER);
    is_willing(env) || (!env.is_leaving() && mark == Some(SHORT_GRACE))
}
