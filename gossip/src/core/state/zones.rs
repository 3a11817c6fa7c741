//! Keeps transfers within a zone, because clouds bill the traffic between zones.
//!
//! The members of a zone that are connected through neighbours in that zone form a *group*. For
//! each owner, one member of the group is the *importer*, which pulls from any neighbour. The
//! others wait for a neighbour in their own zone, but not for long once most of their neighbours in
//! other zones have the change. The wait thus adapts to the time that transfers take, and needs no
//! message of its own. `docs/design/state.md` has the rules.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::announcements::{Links, Zone};
use super::copies::{Members, Need, Store};
use super::earliest;
use crate::core::types::identity::Key;
use crate::hash;
use crate::wire::state::{Message, Position};

/// How long a node still waits once most of its neighbours in other zones have a change. With less,
/// a zone that is a few links behind would pull further copies. With more, a dead importer would
/// delay its zone for longer.
const GRACE: Duration = Duration::from_millis(150);
/// The longest wait, in case other zones wait too. It ends before a copy counts as stale, and
/// before the default `leave_timeout`.
const WAIT_MAX: Duration = Duration::from_millis(1500);

/// Who is whose neighbour. Each call may visit all members.
pub(crate) trait Topology: Members {
    /// This node's key.
    fn own(&self) -> Key;
    /// This node and the members of its zone that can pass on state, each with its neighbours.
    fn own_zone(&self) -> BTreeMap<Key, Vec<Key>>;
    /// The neighbours of a member. `None` if it is not reachable.
    fn neighbours_of(&self, member: Key) -> Option<Vec<Key>>;
}

#[derive(Debug, Clone, Copy)]
struct Wait {
    /// The version that this node has. A new one starts a new wait.
    held: Position,
    until: Duration,
}

/// The copies that other zones offer, and for how long this node waits for its own zone instead.
#[derive(Debug, Clone, Default)]
pub(super) struct ZoneWaits {
    waits: BTreeMap<Key, Wait>,
    next_end: Option<Duration>,
    /// This node's group, and whether it imports for each owner. Both are computed when they are
    /// needed, and kept until the members change.
    group: Option<BTreeSet<Key>>,
    is_importer: BTreeMap<Key, bool>,
}

impl ZoneWaits {
    /// The owners whose state is not yet to be pulled from another zone.
    pub(super) fn awaited(&self, now: Duration) -> BTreeSet<Key> {
        self.waits.iter().filter(|(_, wait)| now < wait.until).map(|(&owner, _)| owner).collect()
    }

    /// When the next wait ends, and [`update`](Self::update) is due.
    pub(super) fn next_end(&self) -> Option<Duration> {
        self.next_end
    }

    pub(super) fn on_members_changed(&mut self) {
        self.group = None;
        self.is_importer.clear();
    }

    /// Starts, shortens and drops waits according to the present offers.
    pub(super) fn update(
        &mut self,
        now: Duration,
        links: &Links,
        store: &Store,
        cluster: &impl Topology,
    ) {
        let before = std::mem::take(&mut self.waits);
        self.next_end = None;
        if !links.values().any(|link| link.zone == Zone::Same) {
            return;
        }
        let remote = links.values().filter(|link| link.zone == Zone::Other).count();
        for (owner, (held, sources)) in remote_offers(links, store, cluster) {
            let group = self.group.get_or_insert_with(|| own_group(cluster));
            let is_importer =
                *self.is_importer.entry(owner).or_insert_with(|| imports(owner, group, cluster));
            if is_importer {
                continue;
            }
            let mut wait = match before.get(&owner) {
                Some(wait) if wait.held == held => *wait,
                _ => Wait { held, until: now + WAIT_MAX },
            };
            if 2 * sources > remote {
                wait.until = wait.until.min(now + GRACE);
            }
            if now < wait.until {
                self.next_end = earliest(self.next_end, Some(wait.until));
            }
            self.waits.insert(owner, wait);
        }
    }
}

/// The members that this node reaches through neighbours in its zone, and itself.
fn own_group(cluster: &impl Topology) -> BTreeSet<Key> {
    let mut unvisited = cluster.own_zone();
    let mut group = BTreeSet::new();
    let mut next = vec![cluster.own()];
    while let Some(member) = next.pop() {
        if let Some(neighbours) = unvisited.remove(&member) {
            group.insert(member);
            next.extend(neighbours);
        }
    }
    group
}

/// Whether this node is the importer of its group for `owner`. That is a neighbour of the owner if
/// possible, which is offered each write at once. The hash spreads the work over the group.
fn imports(owner: Key, group: &BTreeSet<Key>, cluster: &impl Topology) -> bool {
    // The nodes that lack the last writes of a gone member may be anywhere.
    let Some(neighbours) = cluster.neighbours_of(owner) else { return true };
    let candidates = group.iter().filter(|&&member| member != owner);
    let importer = candidates
        .min_by_key(|member| (!neighbours.contains(member), hash::words(&[owner.0, member.0])));
    importer == Some(&cluster.own())
}

/// For each copy that is worth a wait: the version that this node has, and how many neighbours in
/// other zones offer a later one.
fn remote_offers(
    links: &Links,
    store: &Store,
    members: &impl Members,
) -> BTreeMap<Key, (Position, usize)> {
    let mut offers = BTreeMap::new();
    for link in links.values().filter(|link| link.zone == Zone::Other) {
        for copy in link.offers() {
            // A state that fits into one datagram costs little more than its offers.
            if copy.size as usize > Message::PIECE_LEN
                && let Need::After(version) = store.need(copy, members)
            {
                let held = Position { version, ..copy.at };
                let (_, sources) = offers.entry(copy.at.owner).or_insert((held, 0));
                *sources += 1;
            }
        }
    }
    offers
}
