//! The events that tell the user why a bootstrap does not finish.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::consensus::quorum::context::Context;
use crate::core::consensus::quorum::message::{Message, Recipient};
use crate::core::events::event::Event;
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::view::{InitialVoters, LeaseLength, Names};

/// The time between two checks: long enough for nodes that are started together, by hand or by a
/// supervisor. A longer time would leave the operator without an explanation.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// Conflicts with at most this many storage ids are reported, so that the reports end. It is above
/// the number of voters.
const CONFLICTS_MAX: usize = 16;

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
    /// The storage ids whose different lists were reported, and whether the report included the
    /// lease length.
    conflicts: BTreeMap<StorageId, bool>,
}

impl Diagnostics {
    pub(super) fn is_due(&self, cx: &Context) -> bool {
        cx.now.boot >= self.next_check
    }

    /// Reports what has been missing at two consecutive checks, and again when the names change.
    pub(super) fn report_missing(
        &mut self,
        cx: &mut Context,
        missing: Option<Vec<NodeId>>,
        awaits_view: bool,
    ) {
        self.next_check = cx.now.boot + CHECK_INTERVAL;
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
        // A report of names alone explains nothing if the names agree, so another follows once the
        // whole list is known.
        let due = match self.conflicts.get(&by) {
            None => self.conflicts.len() < CONFLICTS_MAX,
            Some(whole) => !whole && their_lease.is_some() && theirs == ours,
        };
        if due {
            self.conflicts.insert(by, their_lease.is_some());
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
