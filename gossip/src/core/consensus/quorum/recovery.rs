//! What keeps a voter from deciding views that exist already (R1, R2).
//!
//! A voter cannot tell whether its storage was restored from a backup. If it was, running members
//! know views that the voter has forgotten, so it listens for them and fetches what they have.

use std::hash::{Hash, Hasher};
use std::time::Duration;

use super::settings::Settings;
use crate::core::types::view::Epoch;

/// After giving up on a view, a voter waits for no other for this many fetch timeouts. So a member
/// that announces views without serving them delays decisions for at most a tenth of the time.
const PAUSE_TIMEOUTS: u32 = 9;

#[derive(Debug, Clone)]
pub(super) struct Recovery {
    /// When this process started, and until when it listens.
    started: Duration,
    listens_until: Option<Duration>,
    /// Whether this process has taken part in a decision. The views that it lacks cannot be from
    /// before its start then, unless there are two histories.
    has_voted: bool,
    awaited: Option<Awaited>,
    /// Until when no view is awaited.
    paused_until: Duration,
}

/// A later view that another node has announced.
#[derive(Debug, Clone, Copy)]
struct Awaited {
    epoch: Epoch,
    /// When the wait ends, unless the fetch makes progress.
    until: Duration,
    /// The most bytes of a snapshot that have arrived since the last new view.
    received: u32,
}

impl Recovery {
    /// A node without a stored view has taken part in no decision, and so does not listen.
    /// Without a listening time, the voter assumes that its storage is never restored.
    pub(super) fn new(now: Duration, settings: &Settings, has_view: bool) -> Self {
        let listens = has_view && !settings.listen_for.is_zero() && !mutant!(SkipsListening);
        Self {
            started: now,
            listens_until: listens.then(|| now.saturating_add(settings.listen_for)),
            has_voted: settings.listen_for.is_zero(),
            awaited: None,
            paused_until: Duration::ZERO,
        }
    }

    pub(super) fn may_decide(&self) -> bool {
        self.listens_until.is_none() && self.awaited.is_none()
    }

    /// When this process started, if it is still listening.
    pub(super) fn listens_since(&self) -> Option<Duration> {
        self.listens_until.map(|_| self.started)
    }

    pub(super) fn stop_listening(&mut self) {
        self.listens_until = None;
    }

    pub(super) fn has_voted(&self) -> bool {
        self.has_voted
    }

    pub(super) fn note_vote(&mut self) {
        self.has_voted = true;
    }

    /// A paused process hears nothing, so the pause does not count.
    pub(super) fn on_local_pause(&mut self, length: Duration) {
        if let Some(until) = &mut self.listens_until {
            *until = until.saturating_add(length);
        }
        if let Some(awaited) = &mut self.awaited {
            awaited.until = awaited.until.saturating_add(length);
        }
    }

    /// Handles the announcement of a view after the `newest` one that this voter knows.
    pub(super) fn on_later_view(
        &mut self,
        now: Duration,
        settings: &Settings,
        newest: Epoch,
        epoch: Epoch,
    ) {
        // A ballot on the newest view finds the value that was decided (P4). That is how the voters
        // learn it if the announcer crashes, so a failover must not wait for the fetch.
        let can_complete = self.has_voted && epoch == newest.next();
        if can_complete || now < self.paused_until || mutant!(IgnoresLaterViews) {
            return;
        }
        let until = now.saturating_add(settings.fetch_timeout);
        let awaited = self.awaited.get_or_insert(Awaited { epoch, until, received: 0 });
        awaited.epoch = awaited.epoch.max(epoch);
    }

    /// Handles a part of a snapshot, of which so many bytes have arrived now. A download that
    /// starts again and again is no progress.
    pub(super) fn on_part(&mut self, now: Duration, settings: &Settings, received: u32) {
        if let Some(awaited) = &mut self.awaited
            && received > awaited.received
        {
            awaited.received = received;
            awaited.until = now.saturating_add(settings.fetch_timeout);
        }
    }

    /// Handles a view that this voter has learnt.
    pub(super) fn on_learned(&mut self, now: Duration, settings: &Settings, learnt: Epoch) {
        let until = now.saturating_add(settings.fetch_timeout);
        let still_awaited = self.awaited.filter(|awaited| awaited.epoch > learnt);
        self.awaited = still_awaited.map(|awaited| Awaited { until, received: 0, ..awaited });
    }

    /// Ends the waits that are over. Returns the epoch of the view that it gives up on, if any.
    pub(super) fn handle_timeout(&mut self, now: Duration, settings: &Settings) -> Option<Epoch> {
        self.listens_until = self.listens_until.filter(|until| now < *until);
        let abandoned = self.awaited.take_if(|awaited| now >= awaited.until)?;
        let pause = settings.fetch_timeout.saturating_mul(PAUSE_TIMEOUTS);
        self.paused_until = now.saturating_add(pause);
        Some(abandoned.epoch)
    }

    pub(super) fn hash_state(&self, into: &mut impl Hasher) {
        let awaited = self.awaited.map(|awaited| awaited.epoch);
        (self.listens_until.is_some(), self.has_voted, awaited).hash(into);
    }
}
