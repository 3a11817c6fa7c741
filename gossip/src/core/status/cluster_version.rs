//! Raising the level of views: when everybody can follow, and who cannot.
//!
//! A view of a higher level is the end of the way back: programs that read less can neither vote nor follow from then on. So the
//! voters raise it once all members have been able to follow for long enough, or when somebody asks.

use std::time::Duration;

use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::events::event::Event;
use crate::core::membership::Membership;
use crate::core::types::identity::{Identity, InstanceId, NodeId};
use crate::core::types::standing::Standing;
use crate::core::view::View;
use crate::wire::Minor;

/// In how many parts the time is divided after which the level is raised. At the end of each, a voter looks at all members.
const LOOKS: u32 = 64;

/// The level of the views, and who is in the way of a higher one.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ViewLevel {
    /// The level of the newest view that is stored here ([`View::level`]).
    pub decided: Minor,
    /// The level to which this release raises views. `None` if they have it.
    pub next: Option<Minor>,
    /// Who cannot follow views of the next level, or of the present one if there is no next: members that run an earlier release, and
    /// voters that are not there to be asked. Sorted.
    pub behind: Vec<NodeId>,
}

impl ViewLevel {
    pub(crate) fn of(view: &View, membership: &Membership) -> Self {
        let decided = view.level();
        let next = Some(Minor::LEVEL).filter(|next| *next > decided);
        let wanted = next.unwrap_or(decided);
        let listed = membership.members.iter().map(|(_, slot)| &slot.record.identity);
        let behind = listed.filter(|identity| !reads(identity, wanted)).map(|identity| &identity.id);
        let mut behind: Vec<NodeId> = behind.chain(voters_away(view, membership)).cloned().collect();
        behind.sort_unstable();
        behind.dedup();
        Self { decided, next, behind }
    }
}

/// Whether this process can follow views of this level.
pub(crate) fn reads(identity: &Identity, level: Minor) -> bool {
    Minor::announced(identity.boot) >= level
}

/// The voters whose disks no member runs from, so that nobody knows what they will read when they are back.
fn voters_away<'a>(view: &'a View, membership: &'a Membership) -> impl Iterator<Item = &'a NodeId> {
    let voters =
        view.electorate.voters.iter().chain(view.electorate.next.iter().flat_map(|next| next.iter()));
    voters.filter(|(disk, name)| !membership.runs_from(name.key(), **disk)).map(|(_, name)| name)
}

/// Whether all voters are there and can follow views of this level.
pub(crate) fn voters_read(view: &View, membership: &Membership, level: Minor) -> bool {
    let reads = |name: &NodeId| {
        membership.members.of(name.key()).is_some_and(|slot| reads(&slot.record.identity, level))
    };
    voters_away(view, membership).next().is_none()
        && view.electorate.voters.iter().all(|(_, name)| reads(name))
}

/// What this node has seen of the others' releases.
#[derive(Debug, Clone, Default)]
pub(crate) struct VersionUpgrade {
    /// Since when everybody has been able to follow the next level.
    able_since: Option<Duration>,
    /// When to look at all members again.
    look_at: Duration,
    /// The neighbours that were said to be outdated.
    told: Vec<InstanceId>,
}

impl VersionUpgrade {
    /// Whether everybody has been able to follow the next level for long enough. Voters ask once an interval.
    pub(crate) fn is_due(
        &mut self,
        cx: &Context,
        view: &View,
        membership: &Membership,
        standing: Standing,
    ) -> bool {
        if standing != Standing::InQuorum {
            // Who hears no majority does not know what the others run by now.
            self.able_since = None;
            return false;
        }
        let (now, after) = (cx.now.boot, cx.config.raise_after);
        if view.level() >= Minor::LEVEL || after == Duration::MAX || now < self.look_at {
            return false;
        }
        self.look_at = now + after / LOOKS;
        if view.electorate.next.is_some() || !ViewLevel::of(view, membership).behind.is_empty() {
            self.able_since = None;
            return false;
        }
        now >= *self.able_since.get_or_insert(now) + after
    }

    /// Tells which neighbours cannot follow the present view, once for each of their lives.
    pub(crate) fn report_outdated(
        &mut self,
        cx: &mut Context,
        view: &View,
        membership: &Membership,
        detection: &Detection,
    ) {
        let level = view.level();
        if level == Minor::FIRST {
            return;
        }
        self.told.retain(|instance| detection.peers.position(*instance).is_some());
        for peer in detection.peers.iter() {
            let identity = membership.members.record(peer.key).map(|record| &record.identity);
            let Some(identity) = identity.filter(|identity| !reads(identity, level)) else { continue };
            if !self.told.contains(&peer.instance) {
                self.told.push(peer.instance);
                let reads = Minor::announced(identity.boot);
                cx.events.push(Event::Outdated { id: identity.id.clone(), reads });
            }
        }
    }
}
