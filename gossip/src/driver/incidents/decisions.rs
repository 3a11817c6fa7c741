//! Logs what the voters have decided about themselves, the lease length and the leases of other
//! nodes, and the end of trouble with the voters.

use std::sync::Arc;
use std::time::Duration;

use tracing::Level;

use super::lines::{Kind, Lines, Subject};
use crate::core::driver_api::View;
use crate::{Event, NodeId};

#[derive(Debug, Default)]
pub(super) struct Decisions {
    view: Option<Arc<View>>,
    /// Whether the last line about the voters' health was a warning.
    has_warned: bool,
}

impl Decisions {
    pub(super) fn handle_event(
        &mut self,
        lines: &mut Lines,
        own: Subject<'_>,
        event: &Event,
        now: Duration,
    ) {
        let mut log = |words: std::fmt::Arguments<'_>| {
            lines.write(Level::INFO, Kind::Voters, own, words, now);
        };
        match event {
            Event::Votes { votes } if !votes.all_well() => self.has_warned = true,
            Event::Votes { votes } if std::mem::take(&mut self.has_warned) => {
                log(format_args!("{votes} again"));
            }
            Event::StoreRecovered | Event::TakenOver { .. } => log(format_args!("{event}")),
            Event::View { view } => {
                let before = self.view.replace(view.clone());
                let before = before.filter(|before| before.cluster_id == view.cluster_id);
                if before
                    .as_ref()
                    .is_none_or(|it| it.voter_config.voters != view.voter_config.voters)
                {
                    let mut names =
                        Vec::from_iter(view.voter_config.voters.iter().map(|(_, name)| name));
                    names.sort_unstable();
                    let names = Vec::from_iter(names.into_iter().map(NodeId::as_str)).join(", ");
                    let (names, cluster) = (names.escape_debug(), view.cluster_id);
                    log(format_args!("the voters of cluster {cluster} are {names}"));
                }
                if let Some(before) = before.filter(|before| before.epoch < view.epoch) {
                    let (from, to) = (before.lease_length(), view.lease_length());
                    if from != to {
                        log(format_args!("the lease length has changed from {from:?} to {to:?}"));
                    }
                    log_holders(lines, own.member, &before, view, now);
                }
            }
            _ => {}
        }
    }
}

/// This node's own leases have events of their own.
fn log_holders(lines: &mut Lines, own: &NodeId, before: &View, view: &View, now: Duration) {
    let freed = before.leases.iter().filter(|(lease, _)| !view.leases.contains(lease));
    let granted = view.leases.iter().filter(|(_, grant)| grant.token > before.epoch);
    let changes =
        freed.map(|it| (it, "no longer held by")).chain(granted.map(|it| (it, "granted to")));
    for ((lease, grant), change) in changes.filter(|((_, grant), _)| grant.owner.id != *own) {
        let (member, token) = (&grant.owner.id, grant.token);
        let subject = Subject { member, incarnation: grant.owner.incarnation, lease: Some(lease) };
        let (name, holder) = (lease.as_str().escape_debug(), member.as_str().escape_debug());
        let words = format_args!("lease {name} with token {token}: {change} {holder}");
        lines.write(Level::INFO, Kind::Holders, subject, words, now);
    }
}
