//! The events that tell the user why a bootstrap does not finish.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::core::consensus::quorum::context::Context;
use crate::core::consensus::quorum::message::{Message, Recipient};
use crate::core::events::event::Event;
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::view::{InitialVoters, LeaseLength, Names};

/// The time between two checks: long enough for nodes that are started together, by hand or by a
/// supervisor. A longer time would leave the operator without an explanation.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// At most this many conflicts are reported, so that the reports end. It is above two for each
/// voter.
const CONFLICTS_MAX: usize = 32;

#[derive(Debug, Clone, Default)]
pub(super) struct Diagnostics {
    next_check: Duration,
    /// The initial voters that were missing at the last check. `None` if the node was not waiting
    /// for any.
    missing: Option<Vec<NodeId>>,
    /// The missing names that were last reported.
    reported: Option<Vec<NodeId>>,
    /// At how many consecutive checks the node was waiting for the view of an existing cluster.
    view_awaited: u8,
    /// The different lists that were reported.
    conflicts: Vec<Conflict>,
    /// The storage ids that have shown a different list since the last check.
    disagreeing: BTreeSet<StorageId>,
}

/// What is known of another node's list.
#[derive(Debug, Clone)]
struct Conflict {
    by: StorageId,
    names: Vec<NodeId>,
    lease_length: Option<LeaseLength>,
}

impl Diagnostics {
    pub(super) fn is_due(&self, cx: &Context) -> bool {
        cx.now.boot >= self.next_check
    }

    /// Whether a node has recently shown a different list. It then runs, and is not missing.
    pub(super) fn disagrees(&self, storage: &StorageId) -> bool {
        self.disagreeing.contains(storage)
    }

    /// Reports what has been missing at two consecutive checks, and again when the names change.
    pub(super) fn report_missing(
        &mut self,
        cx: &mut Context,
        missing: Option<Vec<NodeId>>,
        awaits_view: bool,
    ) {
        self.next_check = cx.now.boot + CHECK_INTERVAL;
        self.disagreeing.clear();
        self.view_awaited = if awaits_view { self.view_awaited.saturating_add(1) } else { 0 };
        // This is reported once, at the second check in a row.
        if self.view_awaited == 2 {
            return cx.emit(Event::HistoryAwaited);
        }
        let before = std::mem::replace(&mut self.missing, missing.clone());
        let (Some(before), Some(mut names)) = (before, missing) else { return };
        let none_configured = before.is_empty() && names.is_empty();
        names.retain(|name| before.contains(name));
        names.sort_unstable();
        if (none_configured || !names.is_empty()) && self.reported.as_ref() != Some(&names) {
            self.reported = Some(names.clone());
            cx.emit(Event::FoundersMissing { names });
        }
    }

    /// Tells the sender of another list that the lists differ, and reports that to the user.
    pub(super) fn reject(
        &mut self,
        cx: &mut Context,
        sender: Recipient,
        from: StorageId,
        theirs: &InitialVoters,
    ) {
        let mut names = Names::default();
        for name in expected(cx).0 {
            let _ = names.insert(name, ());
        }
        cx.send(sender, Message::BootstrapConflict { names });
        self.report_conflict(cx, from, theirs.names(), Some(theirs.lease_length));
    }

    pub(super) fn report_conflict(
        &mut self,
        cx: &mut Context,
        by: StorageId,
        mut theirs: Vec<NodeId>,
        their_lease: Option<LeaseLength>,
    ) {
        let (mut ours, our_lease) = expected(cx);
        theirs.sort_unstable();
        ours.sort_unstable();
        if self.disagreeing.len() < CONFLICTS_MAX {
            self.disagreeing.insert(by);
        }
        // A report of names alone explains nothing if the names agree, so another follows once the
        // lease length is known. So does one when the other node has changed its list.
        let is_told = self.conflicts.iter().any(|told| {
            told.by == by
                && told.names == theirs
                && (theirs != ours || their_lease.is_none() || their_lease == told.lease_length)
        });
        if !is_told && self.conflicts.len() < CONFLICTS_MAX {
            self.conflicts.push(Conflict { by, names: theirs.clone(), lease_length: their_lease });
            cx.emit(Event::FoundersDiffer {
                by,
                theirs,
                ours,
                their_lease: their_lease.map(LeaseLength::get),
                our_lease: our_lease.get(),
            });
        }
    }
}

/// The names and the lease length that this node has agreed to or, before that, was configured
/// with.
fn expected(cx: &Context) -> (Vec<NodeId>, LeaseLength) {
    match &cx.hard_state.newest().initial_voters {
        Some(agreed) => (agreed.names(), agreed.lease_length),
        None => (cx.settings.initial_voters.clone(), cx.settings.lease_length),
    }
}
