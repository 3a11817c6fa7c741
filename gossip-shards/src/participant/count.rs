//! Which shard count a group has: that of its oldest lease or, for a while after all leases have
//! ended, the previous one.

use std::time::Duration;

use gossip::log;
use tokio::time::{Instant, timeout_at};

use super::context::Context;
use super::hint;
use crate::error::Error;
use crate::group::Group;
use crate::observer::Observer;
use crate::roster::Roster;

/// For how long a group without participants is left to its previous count. That covers a short
/// partition or a restart of all, and is the price of correcting a wrong first count.
const VACANCY_MAX: Duration = Duration::from_secs(30);

pub(super) fn check(group: &Group, roster: &Roster) -> Result<(), Error> {
    match roster.members().first() {
        Some(oldest) if oldest.count != group.count() => Err(Error::OtherCount {
            ours: group.count(),
            theirs: oldest.count,
            by: oldest.owner.id().clone(),
        }),
        _ => Ok(()),
    }
}

/// Waits until this node may join with its count.
pub(super) async fn wait_for_own(context: &Context, observer: &mut Observer) -> Result<(), Error> {
    loop {
        wait_for_other_leases(context, observer).await?;
        wait_out_vacancy(context, observer).await?;
        if check(&context.group, observer.roster()).is_ok() {
            return Ok(());
        }
    }
}

/// A lease with another count may be about to end: its holder may have crashed, or this node's view
/// may be the old one from its disk.
async fn wait_for_other_leases(context: &Context, observer: &mut Observer) -> Result<(), Error> {
    let lease_length = observer.roster().view().map(|view| view.lease_length()).unwrap_or_default();
    let deadline = Instant::now() + 2 * lease_length + context.deadlines.stall;
    while let Err(error) = check(&context.group, observer.roster()) {
        // If it was the only participant, this process is the correction of its previous one.
        if observer.roster().has_others(context.node.id()) {
            remember(context, observer.roster()).await?;
        }
        timeout_at(deadline, observer.changed()).await.map_err(|_| error)??;
    }
    Ok(())
}

async fn wait_out_vacancy(context: &Context, observer: &mut Observer) -> Result<(), Error> {
    let (deadline, mut has_warned) = (Instant::now() + VACANCY_MAX, false);
    while observer.roster().members().is_empty()
        && let Some(previous) = previous(context, observer.roster())
        && previous != context.group.count()
    {
        if !has_warned {
            has_warned = true;
            let group = context.group.label().to_owned();
            log::defer(move || tracing::warn!(group, previous, "gossip_shards.count_changed"));
        }
        let Ok(changed) = timeout_at(deadline, observer.changed()).await else { break };
        changed?;
    }
    Ok(())
}

/// Publishes the group's present count. Each node that has seen it does, since any may be cut off.
pub(super) async fn remember(context: &Context, roster: &Roster) -> Result<(), Error> {
    let (Some(view), Some(oldest)) = (roster.view(), roster.members().first()) else {
        return Ok(());
    };
    let (state, key) = (context.node.state(), context.group.count_key());
    let is_published = hint::all(&state.snapshot(), key.clone(), view).any(|(id, hint)| {
        id == context.node.id() && hint.count == oldest.count && hint.epoch >= oldest.token.get()
    });
    if !is_published {
        state.set(key, hint::encode(view, oldest.count)).await?;
    }
    Ok(())
}

fn previous(context: &Context, roster: &Roster) -> Option<usize> {
    let states = context.node.state().snapshot();
    let hints = hint::all(&states, context.group.count_key(), roster.view()?);
    hints.map(|(_, hint)| hint).max_by_key(|hint| hint.epoch).map(|hint| hint.count)
}
