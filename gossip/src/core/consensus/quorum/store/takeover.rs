//! Replacing all voters without their agreement: the claim, the wait and the new view (K3, K4).

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::record::{Claim, Record, Registration};
use crate::codec::Minor;
use crate::core::consensus::quorum::context::Context;
use crate::core::events::event::Event;
use crate::core::types::identity::NodeId;
use crate::core::types::store::PendingTakeover;
use crate::core::types::time::Moment;
use crate::core::types::view::{ClusterId, Epoch, Table, View, VoterConfig, Voters};

/// How often voters read in a grace period. The time between two reads comes off the outage that
/// leases outlast, while more reads burden the store.
const READS_PER_GRACE: u32 = 10;
/// The longest time between two reads, which is that of the default grace period. With a longer
/// one, voters would be slow to notice a claim or a deleted record.
pub(super) const READ_PERIOD_MAX: Duration = Duration::from_secs(6);
/// After how many of the voters' read periods a claim counts as unopposed. They need one to see it,
/// and some time to remove it. More would only delay the report that they are lost.
const UNOPPOSED_PERIODS: u32 = 2;
/// The longest time for which a node makes no claim after it has seen one removed. It is the
/// default grace period. Less would let a node that is cut off write more often, and more would
/// delay a real takeover (K3).
const CLAIM_PAUSE_MAX: Duration = Duration::from_mins(1);
/// The highest epoch that a wall clock can cause, so that a wrong clock leaves half of the range.
const CLOCK_EPOCH_MAX: u64 = Epoch::MAX.get() / 2;

/// The claim in the record, as this node has seen it.
#[derive(Debug, Clone, Default)]
pub(super) struct ClaimWatch {
    /// The claim, and the end of the wait that began when this node first saw it.
    seen: Option<(Claim, Moment)>,
    /// When this node first saw the claim.
    first_seen: Duration,
    /// When it made the latest request that showed the claim.
    last_asked: Duration,
    /// Whether the voters have ever removed a claim that this node has seen.
    was_removed: bool,
    /// Until when this node makes no claim, because the voters have removed one.
    pause_until: Duration,
}

impl ClaimWatch {
    /// Notes the claim of a record that the store has just returned. The wait counts from this
    /// reply, not from the request, because a write may take effect at any time between the two.
    pub(super) fn observe(
        &mut self,
        cx: &mut Context,
        grace: Duration,
        sent: Duration,
        (before, record): (&Record, &Record),
    ) {
        self.last_asked = sent;
        // The wait continues only for the very same claim. Voters may have been confirmed between
        // two different ones (K4).
        if self.seen.as_ref().map(|(claim, _)| claim.id)
            == record.claim.as_ref().map(|claim| claim.id)
        {
            return;
        }
        let earlier = self.seen.take();
        if let Some(claim) = &record.claim {
            let wait = with_drift(claim.grace.max(grace), cx.settings.rho);
            self.seen = Some((claim.clone(), Moment::from(cx.now).plus(wait)));
            self.first_seen = cx.now.boot;
            cx.emit(Event::TakeoverPending {
                by: claim.by.clone(),
                wait: finite(wait),
                record_lost: claim.record_lost,
            });
        } else if let Some((claim, _)) = earlier
            && before.last_takeover == record.last_takeover
        {
            // The claim has ended without a takeover, so the voters have removed it.
            self.pause_until = cx.now.boot + grace.min(CLAIM_PAUSE_MAX);
            self.was_removed = true;
            cx.emit(Event::TakeoverCancelled { by: claim.by });
        }
    }

    pub(super) fn is_pending(&self) -> bool {
        self.seen.is_some()
    }

    /// Whether the claim has stood for two of the voters' read periods. Running voters would have
    /// removed it by then.
    pub(super) fn is_unopposed(&self) -> bool {
        let Some((claim, _)) = &self.seen else { return false };
        self.last_asked >= self.first_seen + UNOPPOSED_PERIODS * read_period(claim.grace)
    }

    pub(super) fn was_removed(&self) -> bool {
        self.was_removed
    }

    /// Whether every voucher that was given on a confirmation from before the claim has expired.
    pub(super) fn has_waited(&self, now: Moment) -> bool {
        self.seen.as_ref().is_some_and(|(_, until)| until.passed_on_both(now))
    }

    pub(super) fn may_claim(&self, now: Duration) -> bool {
        now >= self.pause_until
    }

    /// Lifts the pause, because this node hears the voters, so that it does not delay the recovery
    /// from their loss.
    pub(super) fn end_pause(&mut self) {
        self.pause_until = Duration::ZERO;
    }

    pub(super) fn status(&self, now: Duration) -> Option<PendingTakeover> {
        let (claim, until) = self.seen.as_ref()?;
        Some(PendingTakeover {
            by: claim.by.clone(),
            remaining: finite(until.boot).map(|until| until.saturating_sub(now)),
            record_lost: claim.record_lost,
        })
    }
}

/// The longest time between two reads of a voter with this grace period.
pub(crate) fn read_period(grace: Duration) -> Duration {
    (grace / READS_PER_GRACE).min(READ_PERIOD_MAX)
}

/// How long one clock must run so that `length` has passed on any other, if both err by a rate of
/// `rho`.
pub(super) fn with_drift(length: Duration, rho: f64) -> Duration {
    Duration::try_from_secs_f64(length.as_secs_f64() * (1.0 + rho) / (1.0 - rho))
        .unwrap_or(Duration::MAX)
}

/// `None` for the value that stands for "never".
pub(super) fn finite(length: Duration) -> Option<Duration> {
    (length != Duration::MAX).then_some(length)
}

/// A new claim by this node.
pub(super) fn claim(
    cx: &mut Context,
    addr: SocketAddr,
    grace: Duration,
    record_lost: bool,
) -> Claim {
    Claim { id: cx.rng.word(), by: cx.identity.id.clone(), addr, grace, record_lost }
}

/// The record in which this node is the only voter, and no node holds a lease or is suspended.
///
/// The epoch jumps to the `wall` clock in milliseconds, so that tokens also exceed those of views
/// that a restore has lost.
pub(super) fn take_over(
    cx: &mut Context,
    cluster: NodeId,
    before: Option<&View>,
    own: Registration,
    wall: Option<Duration>,
) -> Record {
    let mut voters = Voters::default();
    let mut registrations = Table::default();
    let fits = voters.insert(cx.identity.storage, cx.identity.id.clone())
        && registrations.insert(cx.identity.storage, own);
    debug_assert!(fits, "both tables were empty");
    let before = before.cloned().unwrap_or_else(|| {
        // Zero stands for "no cluster id" on the wire.
        let id = ClusterId(cx.rng.word().max(1));
        let first = View::first(id, Voters::default(), cx.settings.lease_length);
        View { cluster_version: Minor::CLUSTER_VERSION, ..first }
    });
    let clock = wall.map_or(0, |wall| wall.as_millis().min(CLOCK_EPOCH_MAX.into()) as u64);
    let epoch = before
        .epoch
        .next()
        .max(Epoch::try_from(clock).unwrap_or_default())
        .max(Epoch::TAKEOVER_MIN);
    debug_assert!(
        epoch >= before.epoch.next() && epoch.is_from_store(),
        "a takeover continues above all earlier epochs, so tokens never go down (K4, S5)"
    );
    // No node is in quorum any more, so all handles are invalid and the leases can be freed.
    let view = View {
        epoch,
        voter_config: VoterConfig { since: epoch, voters, next: None },
        suspended: Table::default(),
        leases: Table::default(),
        ..before
    };
    Record {
        cluster: Some(cluster),
        view: Some(Arc::new(view)),
        last_takeover: epoch,
        voters: registrations,
        ..Record::default()
    }
}
