//! The news of the voters: what heartbeats carry of it, and what it means for this node's view.

use std::time::Duration;

use super::status::currency::{Progress, VoterContact};
use super::{Surroundings, Voting};
use crate::core::context::Context;
use crate::core::membership::Membership;
use crate::wire::{Contact, Heartbeat};

impl Voting {
    /// Until when this node is in contact with the voters, and until when its view is current.
    pub(crate) fn voter_contact(&self, cx: &Context, membership: &Membership) -> VoterContact {
        if self.quorum.is_diverged() {
            return VoterContact::default();
        }
        let contact = self.currency.contact(self.knows_of_voters(cx, membership));
        let first_view_waits = self.view().is_none() && self.quorum.newest_epoch().is_some();
        if first_view_waits { contact.without_current_view() } else { contact }
    }

    pub(super) fn knows_of_voters(&self, cx: &Context, membership: &Membership) -> bool {
        self.view().is_some() || membership.has_voters(cx) || self.has_store()
    }

    /// Runs once per interval, after the verdicts have collected the news.
    pub(crate) fn tick_contact(&mut self, env: &Surroundings<'_>, is_ready: bool) {
        if is_ready && !self.knows_of_voters(env.cx, env.membership) {
            self.currency.note_no_voters(env.cx);
        }
        self.count_news(env.cx);
    }

    /// Runs after a heartbeat or a new view, so that a node is current again without waiting for its
    /// next interval.
    pub(crate) fn regain_contact(&mut self, env: &Surroundings<'_>) {
        if !self.currency.is_current(env.cx.now.boot)
            && let Some(view) = self.quorum.view()
        {
            self.verdicts.collect_news(env.cx, env.detection, view);
            self.count_news(env.cx);
        }
    }

    fn count_news(&mut self, cx: &Context) {
        let (Some(view), Some(news)) = (self.view(), self.verdicts.latest_news()) else { return };
        let progress = Progress {
            stored: view.epoch,
            is_writing: self.quorum.newest_epoch() > Some(view.epoch),
            is_outdated: self.quorum.is_outdated(),
        };
        self.currency.update(cx, news, progress);
    }

    /// When each voter was last known to be alive, for a heartbeat.
    pub(crate) fn write_contact(&self, interval: Duration, now: Duration) -> Option<Contact> {
        self.verdicts.contacts.report(interval, now)
    }

    /// Merges the same from the heartbeat of the peer `at`, which was `written` no earlier than that.
    pub(crate) fn on_contact(
        &mut self,
        env: &Surroundings<'_>,
        (at, heartbeat): (usize, &Heartbeat),
        contact: &Contact,
        written: Duration,
    ) {
        // The sender may be behind itself, so the views of all neighbours come with its report.
        let sender = &env.detection.peers()[at];
        let others = env.detection.trusted().filter_map(|peer| peer.notes.announced_epoch());
        let own = heartbeat.epoch.filter(|_| !sender.notes.history.differs());
        let announced = others.max().max(own);
        self.verdicts.contacts.merge(contact, heartbeat.interval.get(), (written, announced));
    }
}
