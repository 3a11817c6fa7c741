//! Follows the copies that are behind what the neighbours offer: how far, for how long, and whether
//! they make progress.
//!
//! A node offers only what it has. If no neighbour of an owner gets its writes, the other nodes
//! would not even hear of them, so a node also reports the versions that it does not get.

use std::collections::BTreeMap;
use std::time::Duration;

use super::announcements::{Link, Links};
use super::copies::{Members, Need, Store, is_reachable};
use super::snapshot::Behind;
use crate::core::types::identity::Key;
use crate::wire::state::{Lane, Message, Offered, Position};

/// How long a copy waits before it is asked for in the express lane, and again. It is longer than
/// a usual transfer, so that few changes arrive twice. With more, a small change behind bulk would
/// take longer than two seconds.
const EXPRESS_AFTER: Duration = Duration::from_millis(500);
/// A copy is stale after this long without progress. That is time enough to give up a silent
/// neighbour and to ask another.
const STALLED_AFTER: Duration = Duration::from_secs(3);
/// A version is reported as missing after this long without progress, and again. With less, reports
/// would add to the load of a slow link. Each link that they cross takes this long.
const REPORT_EVERY: Duration = Duration::from_secs(1);
/// A report holds until this many more were due, so that a lost one does not make a copy flap.
const REPORTS_AWAITED: u32 = 3;

#[derive(Debug, Clone, Copy)]
struct Lag {
    /// The version that this node has.
    held: Position,
    /// Since when that version is known to be outdated.
    since: Duration,
    advanced_at: Duration,
    express_due: Duration,
    reported_at: Duration,
    /// It stays so until a version arrives, so that a failing transfer does not make it flap.
    is_stalled: bool,
}

impl Lag {
    fn new(now: Duration, held: Position) -> Self {
        let express_due = now + EXPRESS_AFTER;
        Self {
            held,
            since: now,
            advanced_at: now,
            express_due,
            reported_at: now,
            is_stalled: false,
        }
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Lags {
    lags: BTreeMap<Key, Lag>,
    /// The newest version of each member that a neighbour has reported as missing, and until when
    /// that report holds.
    reported: BTreeMap<Key, (Offered, Duration)>,
    report_at: Duration,
}

impl Lags {
    pub(super) fn is_empty(&self) -> bool {
        self.lags.is_empty()
    }

    /// When to ask for a copy in the express lane, if it is behind.
    pub(super) fn express_due(&self, owner: Key) -> Option<Duration> {
        self.lags.get(&owner).map(|lag| lag.express_due)
    }

    pub(super) fn note_express(&mut self, now: Duration, owner: Key) {
        if let Some(lag) = self.lags.get_mut(&owner) {
            lag.express_due = now + EXPRESS_AFTER;
        }
    }

    /// Takes a neighbour's report of the versions that it does not get.
    pub(super) fn on_missing(
        &mut self,
        now: Duration,
        from: &Link,
        copies: &[Offered],
        store: &Store,
        members: &impl Members,
    ) {
        let holds_until = now + REPORTS_AWAITED * REPORT_EVERY.max(from.report_gap());
        for &copy in copies {
            if is_lacked(copy, store, members) {
                let (known, until) = self.reported.entry(copy.at.owner).or_insert((copy, now));
                if copy.at.version > known.at.version {
                    *known = copy;
                }
                *until = holds_until.max(*until);
            }
        }
    }

    /// Compares the copies with the offers and reports, and tells the store how far each is behind.
    /// Returns the versions to report as missing.
    pub(super) fn update(
        &mut self,
        now: Duration,
        links: &Links,
        store: &mut Store,
        members: &impl Members,
    ) -> Vec<Offered> {
        self.reported.retain(|_, (copy, until)| now < *until && is_lacked(*copy, store, members));
        let newest = self.newest(links, store, members);
        let mut missing = Vec::new();
        for (_, lag) in self.lags.extract_if(.., |owner, _| !newest.contains_key(owner)) {
            store.set_behind(lag.held, Behind::default(), members);
        }
        let any_advanced_at = self.note_progress(links);
        for (owner, copy) in newest {
            let offered = copy.at;
            let held = Position { version: store.version(offered).unwrap_or(0), ..offered };
            let lag = self.lags.entry(owner).or_insert(Lag::new(now, held));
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
            // A state that does not fit is no fault of the path, and would be reported for ever.
            if now >= lag.advanced_at + REPORT_EVERY && store.need(copy, members) != Need::TooLarge
            {
                missing.push((lag.reported_at, copy));
            }
        }
        self.choose_report(now, missing)
    }

    /// As many of the missing versions as one message holds, if one is due. They take turns.
    fn choose_report(
        &mut self,
        now: Duration,
        mut missing: Vec<(Duration, Offered)>,
    ) -> Vec<Offered> {
        if missing.is_empty() || now < self.report_at {
            return Vec::new();
        }
        self.report_at = now + REPORT_EVERY;
        missing.sort_by_key(|(reported_at, _)| *reported_at);
        missing.truncate(Message::COPIES_MAX);
        for (_, copy) in &missing {
            if let Some(lag) = self.lags.get_mut(&copy.at.owner) {
                lag.reported_at = now;
            }
        }
        missing.into_iter().map(|(_, copy)| copy).collect()
    }

    /// The newest known version of each reachable member's state, if this node lacks it.
    fn newest(
        &self,
        links: &Links,
        store: &Store,
        members: &impl Members,
    ) -> BTreeMap<Key, Offered> {
        let mut newest = BTreeMap::new();
        let reported = self.reported.values().map(|(copy, _)| *copy);
        for copy in links.values().flat_map(Link::offers).chain(reported) {
            if is_lacked(copy, store, members) {
                let known: &mut Offered = newest.entry(copy.at.owner).or_insert(copy);
                if copy.at.version > known.at.version {
                    *known = copy;
                }
            }
        }
        newest
    }

    /// Credits each transfer's progress to its copies, and returns the latest of all. The express
    /// lane does not count, because its reply may only say that a change is too large.
    fn note_progress(&mut self, links: &Links) -> Duration {
        let mut latest = Duration::ZERO;
        for link in links.values() {
            let Some(download) = &link.lanes[Lane::Main as usize].download else { continue };
            latest = latest.max(download.advanced_at());
            for at in &download.after {
                if let Some(lag) = self.lags.get_mut(&at.owner) {
                    lag.advanced_at = lag.advanced_at.max(download.advanced_at());
                }
            }
        }
        latest
    }
}

/// Whether `copy` is a version of a reachable member's state that this node lacks.
fn is_lacked(copy: Offered, store: &Store, members: &impl Members) -> bool {
    matches!(store.need(copy, members), Need::After(_) | Need::TooLarge)
        && is_reachable(members, copy.at)
}
