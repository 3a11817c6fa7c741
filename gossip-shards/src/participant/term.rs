//! A *term*: the time for which a participant holds one lease.

use std::future::pending;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use gossip::lease::Lease;
use tokio::time::{Instant, sleep_until, timeout};

use super::arrivals::Arrivals;
use super::assignment::Assignment;
use super::context::Context;
use super::count;
use super::new_view::NewView;
use crate::error::Error;
use crate::handler::{Deadlines, Handler};
use crate::observer::Observer;
use crate::record::Record;
use crate::roster::Roster;

/// The task checks its lease so often within the stall deadline.
const CHECKS_PER_STALL: u32 = 4;

pub(super) enum End {
    Drained,
    /// The oldest participant has another shard count, or this node has an older lease in the
    /// group.
    Conflict,
    /// The handler fails for most of the shards.
    Failing,
    /// The participant has lost its lease or has released it, for this reason.
    GaveUp(&'static str),
}

pub(super) struct Term<'a, H: Handler> {
    context: &'a Context,
    lease: Arc<Lease>,
    assignment: Assignment<'a, H>,
    published: Option<Record>,
    /// The wait for other nodes to have a record, and whether a newer one has been written since.
    flush: Option<Flush>,
    has_unflushed: bool,
    /// The wait for the nodes that join together with this one, until it is over.
    arrivals: Option<Arrivals>,
    new_view: NewView,
}

/// Yields whether the flush has ended in time.
type Flush = Pin<Box<dyn Future<Output = bool> + Send>>;

impl<'a, H: Handler> Term<'a, H> {
    pub(super) fn new(context: &'a Context, handler: &'a Arc<H>, lease: Lease) -> Self {
        lease.end_unless_checked(context.deadlines.stall);
        let lease = Arc::new(lease);
        Self {
            context,
            assignment: Assignment::new(context, handler, lease.clone()),
            arrivals: Some(Arrivals::new(lease.token())),
            lease,
            published: None,
            flush: None,
            has_unflushed: false,
            new_view: NewView::default(),
        }
    }

    pub(super) async fn run(mut self, observer: &mut Observer) -> Result<End, Error> {
        let end = self.serve(observer).await;
        self.stop_all().await;
        // Handles may outlive the term, so dropping the lease would not release it. Once it has
        // ended, its name may be that of another.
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
            let (wake_at, flush) = (self.next_deadline(), &mut self.flush);
            let flushed = async {
                match flush {
                    Some(flush) => flush.await,
                    None => pending().await,
                }
            };
            tokio::select! {
                biased;
                _ = self.lease.expired() => {}
                () = self.context.drain_requested(), if !self.assignment.is_draining() => {
                    self.assignment.begin_drain();
                }
                () = self.new_view.run() => {}
                changed = observer.changed() => changed?,
                () = self.assignment.call_ended() => {}
                is_flushed = flushed => {
                    // The others would wait for its records for ever.
                    if !is_flushed && observer.roster().members().len() > 1 {
                        return Ok(End::GaveUp("its record does not get to other nodes"));
                    }
                    self.flush = None;
                }
                () = sleep_until(wake_at) => {}
            }
        }
    }

    /// Acts on the roster, and publishes the result. Returns how the term ends, if it does.
    async fn step(&mut self, roster: &Roster) -> Result<Option<End>, Error> {
        if self.lease.check().is_err() {
            return Ok(Some(End::GaveUp("its lease has ended")));
        }
        // The view with the grant may not have arrived. An older one lacks participants.
        let Some(view) = roster.view().filter(|_| roster.lists(&self.lease)) else {
            return Ok(self.assignment.is_draining().then_some(End::Drained));
        };
        if self.has_conflict(roster) {
            return Ok(Some(End::Conflict));
        }
        if self.published.is_none() {
            self.context.note_joined(&self.lease);
            count::remember(self.context, roster).await?;
            self.publish(self.assignment.record(roster)).await?;
        }
        if let Some(arrivals) = &mut self.arrivals {
            let have_all_arrived = arrivals.update(self.context, roster);
            if !have_all_arrived && !self.assignment.is_draining() {
                return Ok(None);
            }
            self.arrivals = None;
        }
        self.assignment.update(roster, view.epoch());
        self.new_view.set_wanted(self.context, self.assignment.needs_new_view());

        if self.assignment.has_drained() {
            return Ok(Some(End::Drained));
        }
        // If all fail, as in an outage of their database, moving the shards would not help.
        if self.assignment.keeps_failing() && roster.has_sound_others(self.context.node.id()) {
            return Ok(Some(End::Failing));
        }
        let now = Instant::now();
        // By then a sound participant has handed over, and any other has lost its lease. So the
        // fault is that this node does not get their records.
        let Deadlines { prepare, stop, stall } = self.context.deadlines;
        let patience = prepare + stop + 2 * stall + 2 * view.lease_length();
        if self.assignment.blocked_since().is_some_and(|since| now >= since + patience) {
            return Ok(Some(End::GaveUp("the records of other participants do not arrive")));
        }
        self.publish(self.assignment.record(roster)).await?;
        Ok(None)
    }

    /// Two participants on one node would overwrite each other's records.
    fn has_conflict(&self, roster: &Roster) -> bool {
        let oldest_here = roster.members_on(self.context.node.id()).next();
        count::check(&self.context.group, roster).is_err()
            || oldest_here.is_some_and(|oldest| oldest.token < self.lease.token())
    }

    async fn publish(&mut self, record: Record) -> Result<(), Error> {
        let state = self.context.node.state();
        if self.published.as_ref() != Some(&record) {
            state.set(self.context.group.record_key(), record.encode()).await?;
            (self.published, self.has_unflushed) = (Some(record), true);
        }
        if self.flush.is_none() && std::mem::take(&mut self.has_unflushed) {
            let stall = self.context.deadlines.stall;
            self.flush = Some(Box::pin(async move { timeout(stall, state.flush()).await.is_ok() }));
        }
        Ok(())
    }

    /// Stops all shards, and waits until their handlers have returned or have missed the deadline.
    async fn stop_all(&mut self) {
        (self.arrivals, self.new_view) = Default::default();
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
        // Until the view lists the lease, the wait cannot end.
        let arrivals = self.published.as_ref().and(self.arrivals.as_ref()).map(Arrivals::deadline);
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
