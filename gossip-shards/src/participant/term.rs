//! A *term*: the time for which a participant holds one lease.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use gossip::lease::Lease;
use tokio::time::{Instant, sleep_until, timeout};

use super::arrivals::Arrivals;
use super::assignment::Assignment;
use super::context::Context;
use super::count;
use super::new_view::NewView;
use super::publisher::Publisher;
use crate::error::Error;
use crate::handler::{Deadlines, Handler};
use crate::observer::Observer;
use crate::roster::Roster;

/// The task checks its lease so often within the stall deadline.
const CHECKS_PER_STALL: u32 = 4;

pub(super) enum End {
    Drained,
    /// The oldest participant has another shard count, or this node has an older lease in the
    /// group.
    Conflict,
    /// The participant has lost its lease or has released it.
    GaveUp(Reason),
}

#[derive(Clone, Copy)]
pub(super) enum Reason {
    LeaseEnded,
    HandlerFails,
    RecordNotDelivered,
    RecordsMissing,
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::LeaseEnded => "its lease has ended",
            Self::HandlerFails => "its handler fails for most of its shards",
            Self::RecordNotDelivered => "its record does not get to other nodes",
            Self::RecordsMissing => "the records of other participants do not arrive",
        })
    }
}

pub(super) struct Term<'a, H: Handler> {
    context: &'a Context,
    lease: Arc<Lease>,
    phase: Phase,
    assignment: Assignment<'a, H>,
    publisher: Publisher,
    new_view: NewView,
}

#[derive(Clone, Copy)]
enum Phase {
    /// The view with the grant has not arrived yet. An older one lacks participants.
    AwaitingView(Arrivals),
    /// The first record is published, and other nodes may be about to join too.
    AwaitingArrivals(Arrivals),
    Serving,
    Stopping,
}

impl<'a, H: Handler> Term<'a, H> {
    pub(super) fn new(context: &'a Context, handler: &'a Arc<H>, lease: Lease) -> Self {
        lease.end_unless_checked(context.deadlines.stall);
        let lease = Arc::new(lease);
        Self {
            context,
            assignment: Assignment::new(context, handler, lease.clone()),
            phase: Phase::AwaitingView(Arrivals::new(lease.token())),
            lease,
            publisher: Publisher::default(),
            new_view: NewView::default(),
        }
    }

    pub(super) async fn run(mut self, observer: &mut Observer) -> Result<End, Error> {
        let end = self.serve(observer).await;
        self.stop_all().await;
        // The handlers may still have references to the lease, so it is released by name. If it has
        // already ended, this node may hold a newer lease of that name, which must stay.
        if self.lease.peek().is_some() {
            // An error means that the node has stopped, and the lease with it.
            _ = self.context.node.release(self.lease.name().as_str()).await;
        }
        if matches!(end, Ok(End::Drained)) {
            // The process may be about to end, and the voters must have the release by then.
            let lease = &self.lease;
            let released = async {
                while observer.roster().lists(lease) && observer.changed().await.is_ok() {}
            };
            _ = timeout(self.context.deadlines.stall, released).await;
        }
        end
    }

    async fn serve(&mut self, observer: &mut Observer) -> Result<End, Error> {
        loop {
            if let Some(end) = self.step(observer.roster()).await? {
                return Ok(end);
            }
            let wake_at = self.next_deadline();
            tokio::select! {
                biased;
                _ = self.lease.expired() => {}
                () = self.context.drain_requested(), if !self.assignment.is_draining() => {
                    self.assignment.begin_drain();
                }
                () = self.new_view.run() => {}
                changed = observer.changed() => changed?,
                () = self.assignment.call_ended() => {}
                is_flushed = self.publisher.flushed() => {
                    // The other participants would wait for its record for ever.
                    if !is_flushed && observer.roster().members().len() > 1 {
                        return Ok(End::GaveUp(Reason::RecordNotDelivered));
                    }
                }
                () = sleep_until(wake_at) => {}
            }
        }
    }

    /// Acts on the roster, and publishes the result. Returns how the term ends, if it does.
    async fn step(&mut self, roster: &Roster) -> Result<Option<End>, Error> {
        if self.lease.check().is_err() {
            return Ok(Some(End::GaveUp(Reason::LeaseEnded)));
        }
        let Some(view) = roster.view().filter(|_| roster.lists(&self.lease)) else {
            return Ok(self.assignment.is_draining().then_some(End::Drained));
        };
        if self.has_conflict(roster) {
            return Ok(Some(End::Conflict));
        }
        if let Phase::AwaitingView(arrivals) = self.phase {
            self.context.note_joined(&self.lease);
            count::remember(self.context, roster).await?;
            self.publisher.publish(self.context, self.assignment.record(roster)).await?;
            self.phase = Phase::AwaitingArrivals(arrivals);
        }
        if let Phase::AwaitingArrivals(arrivals) = &mut self.phase {
            let have_all_arrived = arrivals.update(self.context, roster);
            if !have_all_arrived && !self.assignment.is_draining() {
                return Ok(None);
            }
            self.phase = Phase::Serving;
        }
        self.assignment.update(roster, view.epoch());
        self.new_view.set_wanted(self.context, self.assignment.needs_new_view());

        if self.assignment.has_drained() {
            return Ok(Some(End::Drained));
        }
        // If the handlers of all participants fail, as in an outage of their database, moving the
        // shards would not help.
        if self.assignment.keeps_failing() && roster.has_sound_others(self.context.node.id()) {
            return Ok(Some(End::GaveUp(Reason::HandlerFails)));
        }
        let now = Instant::now();
        // Within this time, a shard's previous owner either hands it over or loses its lease. If the
        // shard is still blocked after that, this node is not receiving the others' records.
        let Deadlines { prepare, stop, stall } = self.context.deadlines;
        let patience = prepare + stop + 2 * stall + 2 * view.lease_length();
        if self.assignment.blocked_since().is_some_and(|since| now >= since + patience) {
            return Ok(Some(End::GaveUp(Reason::RecordsMissing)));
        }
        self.publisher.publish(self.context, self.assignment.record(roster)).await?;
        Ok(None)
    }

    /// Two participants on one node would overwrite each other's records.
    fn has_conflict(&self, roster: &Roster) -> bool {
        let oldest_here = roster.members_on(self.context.node.id()).next();
        count::check(&self.context.group, roster).is_err()
            || oldest_here.is_some_and(|oldest| oldest.token < self.lease.token())
    }

    /// Stops all shards, and waits until their handlers have returned or have missed the deadline.
    async fn stop_all(&mut self) {
        self.phase = Phase::Stopping;
        self.new_view = NewView::default();
        self.assignment.close();
        loop {
            // A handler that stops in time must find its lease still valid.
            _ = self.lease.check();
            self.assignment.collect_results(Instant::now());
            if self.assignment.runs_nothing() {
                return;
            }
            tokio::select! {
                biased;
                () = self.assignment.call_ended() => {}
                () = sleep_until(self.next_deadline()) => {}
            }
        }
    }

    fn next_deadline(&self) -> Instant {
        let check = Instant::now() + self.context.deadlines.stall / CHECKS_PER_STALL;
        let arrivals = match &self.phase {
            Phase::AwaitingArrivals(arrivals) => Some(arrivals.deadline()),
            Phase::AwaitingView(_) | Phase::Serving | Phase::Stopping => None,
        };
        self.assignment.next_deadline().into_iter().chain(arrivals).fold(check, Instant::min)
    }
}

impl<H: Handler> Drop for Term<'_, H> {
    /// Ends the lease although handlers may still have handles. Otherwise it would stay held if the
    /// participant's future is dropped, and a later leave would wait for its last permit.
    fn drop(&mut self) {
        self.lease.end_unless_checked(Duration::ZERO);
    }
}

/// Waits until other nodes get this node's state, or no other participant would wait for it.
pub(super) async fn wait_until_state_flows(
    context: &Context,
    observer: &mut Observer,
) -> Result<(), Error> {
    let state = context.node.state();
    let mut flush = std::pin::pin!(state.flush_with_outcome());
    while observer.roster().has_others(context.node.id()) {
        tokio::select! {
            biased;
            flushed = &mut flush => return Ok(flushed.map(drop)?),
            changed = observer.changed() => changed?,
        }
    }
    Ok(())
}
