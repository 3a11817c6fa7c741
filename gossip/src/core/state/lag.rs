//! Follows the copies that are behind what the neighbours offer: how far, for how long, and whether
//! they make progress.

use std::collections::BTreeMap;
use std::time::Duration;

use super::copies::{Members, Need, Store, is_reachable};
use super::download_scheduler::Links;
use super::snapshot::Behind;
use crate::core::types::identity::Key;
use crate::wire::state::{Lane, Position};

/// How long a copy waits before it is asked for in the express lane, and again. It is longer than
/// a usual transfer, so that few changes arrive twice. With more, a small change behind bulk would
/// take longer than two seconds.
const EXPRESS_AFTER: Duration = Duration::from_millis(500);
/// A copy is stale after this long without progress. That is time enough to give up a silent
/// neighbour and to ask another.
const STALLED_AFTER: Duration = Duration::from_secs(3);

#[derive(Debug, Clone, Copy)]
struct Lag {
    /// The version that this node has.
    held: Position,
    /// Since when that version is known to be outdated.
    since: Duration,
    advanced_at: Duration,
    express_due: Duration,
    /// It stays so until a version arrives, so that a failing transfer does not make it flap.
    is_stalled: bool,
}

impl Lag {
    fn new(now: Duration, held: Position) -> Self {
        let express_due = now + EXPRESS_AFTER;
        Self { held, since: now, advanced_at: now, express_due, is_stalled: false }
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Lags(BTreeMap<Key, Lag>);

impl Lags {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// When to ask for a copy in the express lane, if it is behind.
    pub(super) fn express_due(&self, owner: Key) -> Option<Duration> {
        self.0.get(&owner).map(|lag| lag.express_due)
    }

    pub(super) fn note_express(&mut self, now: Duration, owner: Key) {
        if let Some(lag) = self.0.get_mut(&owner) {
            lag.express_due = now + EXPRESS_AFTER;
        }
    }

    /// Compares the copies with the offers, and tells the store how far each is behind.
    pub(super) fn update(
        &mut self,
        now: Duration,
        links: &Links,
        store: &mut Store,
        members: &impl Members,
    ) {
        let newest = newest_offers(links, store, members);
        for (_, lag) in self.0.extract_if(.., |owner, _| !newest.contains_key(owner)) {
            store.set_behind(lag.held, Behind::default(), members);
        }
        let any_advanced_at = self.note_progress(links);
        for (owner, offered) in newest {
            let held = Position { version: store.version(offered).unwrap_or(0), ..offered };
            let lag = self.0.entry(owner).or_insert(Lag::new(now, held));
            if lag.held != held {
                *lag = Lag::new(now, held);
            }
            // A newcomer's missing copies only wait for their turn while others arrive.
            if held.version == 0 {
                lag.advanced_at = lag.advanced_at.max(any_advanced_at);
            }
            lag.is_stalled |= now >= lag.advanced_at + STALLED_AFTER;
            let behind = Behind {
                versions: offered.version.saturating_sub(held.version),
                seconds: now.saturating_sub(lag.since).as_secs(),
                is_stalled: lag.is_stalled,
            };
            store.set_behind(held, behind, members);
        }
    }

    /// Credits each transfer's progress to its copies, and returns the latest of all. The express
    /// lane does not count, because its reply may only say that a change is too large.
    fn note_progress(&mut self, links: &Links) -> Duration {
        let mut latest = Duration::ZERO;
        for link in links.values() {
            let Some(download) = &link.lanes[Lane::Main as usize].download else { continue };
            latest = latest.max(download.advanced_at());
            for at in &download.after {
                if let Some(lag) = self.0.get_mut(&at.owner) {
                    lag.advanced_at = lag.advanced_at.max(download.advanced_at());
                }
            }
        }
        latest
    }
}

/// The newest offer of each reachable member's state, if this node lacks it.
fn newest_offers(links: &Links, store: &Store, members: &impl Members) -> BTreeMap<Key, Position> {
    let mut newest = BTreeMap::new();
    for link in links.values() {
        for copy in link.offers() {
            if matches!(store.need(copy, members), Need::After(_) | Need::TooLarge)
                && is_reachable(members, copy.at)
            {
                let known: &mut Position = newest.entry(copy.at.owner).or_insert(copy.at);
                known.version = known.version.max(copy.at.version);
            }
        }
    }
    newest
}
