//! What follows from the member list, this node's opinions and the view together: whom to believe,
//! and whether verdicts can be expected.

use std::collections::BTreeSet;
use std::net::SocketAddr;

use crate::core::context::Route;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::membership::Membership;
use crate::core::membership::members::Members;
use crate::core::types::identity::Key;
use crate::core::types::record::Record;
use crate::core::types::view::InTouch;
use crate::core::types::view::View;

/// With more members in doubt, they are reviewed once an interval instead of at each change.
const REVIEWED_AT_ONCE_MAX: usize = 64;

/// Read access to what this node knows about the others.
#[derive(Clone, Copy)]
pub(crate) struct KnownCluster<'a> {
    pub(crate) own: Key,
    pub(crate) membership: &'a Membership,
    pub(crate) detection: &'a Detection,
    pub(crate) view: Option<&'a View>,
    pub(crate) in_touch: InTouch,
}

impl<'a> KnownCluster<'a> {
    pub(crate) fn members(self) -> &'a Members {
        &self.membership.members
    }

    /// The address in use for a peer, or the one in the record of another member.
    pub(crate) fn addr_of(self, key: Key, record: &Record) -> SocketAddr {
        self.detection.peers().get(key).map_or(record.addr, |peer| peer.addr)
    }

    /// Where to send a datagram for a listed member.
    pub(crate) fn route_to(self, key: Key) -> Option<Route> {
        let record = &self.members().listed(key)?.record;
        Some((self.addr_of(key, record), record.identity.instance_id().tag()))
    }

    /// The current and the next voters. None before the bootstrap.
    pub(crate) fn voter_keys(self) -> Vec<Key> {
        self.view.map(voter_keys).unwrap_or_default()
    }

    /// Whether the probes of all nodes together could keep a member busy that is short of CPU time.
    pub(crate) fn is_large_cluster(self) -> bool {
        /// A check by so many takes about a thousand probes.
        const SMALL_MAX: usize = 128;
        self.members().len() > SMALL_MAX
    }

    /// Whether a majority of the voters has been alive lately and is not accused, so that verdicts
    /// can be expected.
    pub(crate) fn has_majority(self) -> bool {
        let Some(view) = self.view else { return false };
        let voters = &view.voter_config.voters;
        let mut available = 0;
        for (at, (_, name)) in voters.iter().enumerate() {
            if self.in_touch.has(at) && (name.key() == self.own || self.is_unaccused(name.key())) {
                available += 1;
            }
        }
        2 * available > voters.len()
    }

    /// Whether a member is reachable, and neither this node nor two others have anything against
    /// it.
    fn is_unaccused(self, key: Key) -> bool {
        let members = self.members();
        members.of(key).is_some()
            && !members.is_accused(key, |_| true)
            && !self.detection.doubts(key)
    }

    /// Whether the voters have suspended the listed incarnation of a member.
    pub(crate) fn is_suspended(self, key: Key) -> bool {
        let Some((view, slot)) = self.view.zip(self.members().listed(key)) else { return false };
        view.suspension(&slot.record.identity.id, slot.incarnation()).is_some()
    }

    pub(crate) fn suspended(self) -> impl Iterator<Item = Key> {
        let names = self.view.into_iter().flat_map(|view| view.suspended.keys());
        names.map(|id| id.key()).filter(move |&key| self.is_suspended(key))
    }

    /// Whether an observer's opinions may be current: neither this node nor two others doubt the
    /// observer.
    pub(crate) fn is_credible(self, observer: Key) -> bool {
        self.members().of(observer).is_some_and(|slot| slot.doubted_by < 2)
            && !self.detection.doubts(observer)
    }

    /// Whether at least half of a member's credible observers trust it. For a full mesh, where
    /// every node knows all opinions.
    pub(crate) fn is_trusted(self, member: Key) -> bool {
        let mut trusting = 0;
        let mut doubting = 0;
        for observer in self.membership.observers_of(member) {
            if !self.is_credible(observer) {
                continue;
            }
            let doubts = if observer == self.own {
                self.detection.doubts(member)
            } else {
                self.members().doubt(observer, member).is_some()
            };
            if doubts {
                doubting += 1;
            } else {
                trusting += 1;
            }
        }
        trusting > 0 && trusting >= doubting
    }

    /// The members whose processes are known to have ended.
    pub(crate) fn ended(self) -> BTreeSet<Key> {
        self.members().ended(|observer| self.is_credible(observer))
    }

    /// Whether so few members are in doubt that they can be reviewed at each change.
    pub(crate) fn has_few_doubts(self) -> bool {
        self.members().doubt_targets().len() + self.members().reports().len()
            <= REVIEWED_AT_ONCE_MAX
    }
}

/// The current and the next voters of a view.
pub(crate) fn voter_keys(view: &View) -> Vec<Key> {
    let config = &view.voter_config;
    let next = config.next.iter().flat_map(|next| next.iter());
    config.voters.iter().chain(next).map(|(_, name)| name.key()).collect()
}
