//! Whether this node is in contact with the voters, and whether its view is current (E5).
//!
//! This is the only place that decides either. News of the voters counts only once this node has
//! stored the views that were announced with it. Otherwise a node that has just started or returned
//! would take its old view for the present.

use std::time::Duration;

use super::verdicts::{IN_TOUCH_INTERVALS, News};
use crate::core::context::Context;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::view::Epoch;

/// The deadlines on the `boot` clock until which the news so far counts. Handles compare them with
/// the clock themselves, so that their answers are right while the node's task does not run.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct VoterContact {
    in_contact_until: Duration,
    /// Never later than `in_contact_until`.
    current_until: Duration,
}

impl VoterContact {
    /// A node that knows of no voters has none to lose, and no view to miss.
    const NO_VOTERS: Self = Self { in_contact_until: Duration::MAX, current_until: Duration::MAX };

    pub(crate) fn without_current_view(self) -> Self {
        Self { current_until: Duration::ZERO, ..self }
    }

    pub(crate) fn is_cut_off(self, now: Duration, status: QuorumStatus) -> bool {
        now >= self.in_contact_until
            || matches!(status, QuorumStatus::Isolated | QuorumStatus::Evicted)
    }

    pub(crate) fn has_current_view(self, now: Duration, status: QuorumStatus) -> bool {
        now < self.current_until && !self.is_cut_off(now, status)
    }
}

/// How far this node follows the voters' views.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Progress {
    pub(crate) stored: Epoch,
    /// Whether a later view waits for the disk.
    pub(crate) is_writing: bool,
    /// Whether the later views need a newer release.
    pub(crate) is_outdated: bool,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Currency {
    contact: VoterContact,
    /// News that counts once its view is stored. Later news does not replace it, so that a node that
    /// is always a little behind is current too.
    awaited: Option<News>,
    /// The stored epoch, and since when a later view has been waiting for the disk.
    writing_since: Option<(Epoch, Duration)>,
    /// Whether an earlier incarnation of this process knew of voters.
    knew_of_voters: bool,
}

impl Currency {
    pub(crate) fn contact(&self, knows_of_voters: bool) -> VoterContact {
        if knows_of_voters || self.knew_of_voters { self.contact } else { VoterContact::NO_VOTERS }
    }

    pub(crate) fn is_current(&self, now: Duration) -> bool {
        now < self.contact.current_until
    }

    /// A node that drops its view at a rejoin must not conclude that there are no voters.
    pub(crate) fn inherit(&mut self, previous: &Self, had_view: bool) {
        self.knew_of_voters = previous.knew_of_voters || had_view;
    }

    /// Notes that this node serves in a cluster without voters. If that cluster bootstraps, the first
    /// news gets as long to arrive as any other, or distant members would be cut off for a moment.
    pub(crate) fn note_no_voters(&mut self, cx: &Context) {
        if !self.knew_of_voters {
            self.contact.in_contact_until = cx.now.boot + IN_TOUCH_INTERVALS * cx.config.interval;
        }
    }

    /// Counts the latest news and the awaited one, as far as the stored view allows.
    pub(crate) fn update(&mut self, cx: &Context, latest: News, progress: Progress) {
        let now = cx.now.boot;
        self.writing_since = match self.writing_since {
            _ if !progress.is_writing => None,
            Some((stored, since)) if stored == progress.stored => Some((stored, since)),
            _ => Some((progress.stored, now)),
        };
        // Former voters may not know how far their successors have got.
        let earlier = self.awaited.take().filter(|news| news.voter_config == latest.voter_config);
        for news in earlier.into_iter().chain([latest]) {
            if news.epoch <= Some(progress.stored) || mutant!(CountsNewsWithoutViews) {
                self.contact.current_until = self.contact.current_until.max(news.until);
            } else if now < news.until {
                self.awaited.get_or_insert(news);
            }
        }
        let counted = if self.cannot_follow(cx, progress) {
            latest.until
        } else {
            self.contact.current_until
        };
        self.contact.in_contact_until = self.contact.in_contact_until.max(counted);
    }

    /// Whether only its release or its own disk keeps this node behind. The voters give no verdict
    /// on such a node, so it must not count as cut off: nobody would take over its work.
    fn cannot_follow(&self, cx: &Context, progress: Progress) -> bool {
        let now = cx.now.boot;
        // A node that is catching up writes too, so contact that was lost needs a write that hangs.
        let waits_for_disk = self.writing_since.is_some_and(|(_, since)| {
            now < self.contact.in_contact_until
                || now >= since + IN_TOUCH_INTERVALS * cx.config.interval
        });
        progress.is_outdated || waits_for_disk
    }
}
