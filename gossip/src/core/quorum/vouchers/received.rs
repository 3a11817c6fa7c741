//! A holder's side of vouchers: who vouches for this node, and until when a majority does.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::chain::{Electorate, Epoch, VOTERS_MAX, View, Voters};
use crate::core::clock::Moment;
use crate::core::identity::StorageId;

/// The vouchers that this life of this node has received.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Vouched {
    /// Until when each voucher is good, counted from this node's own send, by voter and by the electorate it is bound
    /// to. A voter that vouches by another electorate later takes nothing back.
    vouchers: BTreeMap<(StorageId, Epoch), Promise>,
    /// The electorates whose vouchers may still count, newest last.
    electorates: Vec<Electorate>,
    /// Until when a majority vouches, computed from the other two fields.
    until: Moment,
    /// The shortest promise that this majority relies on.
    length: Duration,
}

/// How long a node may rely on a voter's last voucher.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Promise {
    until: Moment,
    /// The whole length, from the heartbeat that was acknowledged.
    length: Duration,
}

impl Vouched {
    /// The most electorates remembered. The vouchers of earlier ones have run out.
    const ELECTORATES_MAX: usize = 4;
    /// The most vouchers remembered: enough for two full electorates and their successors.
    const VOUCHERS_MAX: usize = 4 * VOTERS_MAX;

    /// Takes note of the electorate of a newly stored view.
    pub fn adopt(&mut self, view: &View) {
        if self.electorates.last().is_some_and(|last| last.since == view.electorate.since) {
            return;
        }
        if self.electorates.len() >= Self::ELECTORATES_MAX {
            self.electorates.remove(0);
        }
        self.electorates.push(view.electorate.clone());
        self.renew();
    }

    /// Counts a voucher for a heartbeat sent at `sent`. This node may rely on it for `lease`.
    pub fn count(&mut self, voter: StorageId, electorate: Epoch, sent: Moment, lease: Duration) {
        let (key, until) = ((voter, electorate), sent.plus(lease));
        if self.vouchers.len() >= Self::VOUCHERS_MAX && !self.vouchers.contains_key(&key) {
            let oldest = self.vouchers.iter().min_by_key(|(_, promise)| promise.until).map(|(key, _)| *key);
            oldest.map(|key| self.vouchers.remove(&key));
        }
        let known = self.vouchers.entry(key).or_default();
        if until > known.until {
            *known = Promise { until, length: lease };
            self.renew();
        }
    }

    fn renew(&mut self) {
        self.until = self.compute_until();
        let counts = self.vouchers.values().filter(|promise| promise.until.boot >= self.until.boot);
        self.length = counts.map(|promise| promise.length).min().unwrap_or_default();
    }

    /// How long the promises last that a majority has given, from the heartbeats that they acknowledge.
    pub(crate) fn length(&self) -> Duration {
        self.length
    }

    /// Until when a majority vouches for this node if no more vouchers come. In the past if none does.
    pub fn until(&self) -> Moment {
        self.until
    }

    /// Until when there is a majority in some electorate of the chain, by vouchers bound to it or to an earlier one
    /// (V5). A sealed electorate needs a majority of the next voters too.
    fn compute_until(&self) -> Moment {
        let of = |electorate: &Electorate| {
            let given = self.majority_until(&electorate.voters, electorate.since);
            let next = electorate.next.as_ref().map(|next| self.majority_until(next, electorate.since));
            next.map_or(given, |next| Moment {
                boot: given.boot.min(next.boot),
                raw: given.raw.min(next.raw),
            })
        };
        self.electorates.iter().map(of).fold(Moment::default(), Moment::max)
    }

    /// Until when a majority of these voters vouches.
    fn majority_until(&self, voters: &Voters, since: Epoch) -> Moment {
        // This runs with every heartbeat, and allocates nothing.
        let mut until = [Moment::default(); VOTERS_MAX];
        let mut count = 0;
        for (slot, good_until) in
            until.iter_mut().zip(voters.keys().filter_map(|voter| self.last_of(voter, since)))
        {
            *slot = good_until;
            count += 1;
        }
        let needed = voters.len() / 2 + 1;
        if count < needed {
            return Moment::default();
        }
        // The same vouchers must be good on both clocks. Choose those that last longest on one clock, and see when the
        // first of them ends on the other.
        until.sort_unstable_by(|a, b| b.cmp(a));
        let chosen = &until[..needed];
        let raw = chosen.iter().map(|until| until.raw).min().unwrap_or_default();
        Moment { boot: chosen[needed - 1].boot, raw }
    }

    /// Whether a voter's word still counts for the electorate that began at `since`.
    pub(crate) fn counts(&self, voter: &StorageId, since: Epoch, now: Moment) -> bool {
        self.last_of(voter, since).is_some_and(|until| !until.passed_on_either(now))
    }

    /// Until when a voter vouches, by vouchers that count for the electorate that began at `since`.
    fn last_of(&self, voter: &StorageId, since: Epoch) -> Option<Moment> {
        self.vouchers
            .range((*voter, Epoch::GENESIS)..=(*voter, since))
            .map(|(_, promise)| promise.until)
            .max()
    }
}

impl Vouched {
    /// The electorates whose vouchers may still count.
    pub(crate) fn electorates(&self) -> &[Electorate] {
        &self.electorates
    }

    /// All vouchers for a handover, each with its end on both clocks and its length.
    pub(crate) fn export(&self) -> impl Iterator<Item = ((StorageId, Epoch), [Duration; 3])> {
        self.vouchers.iter().map(|(key, Promise { until, length })| (*key, [until.boot, until.raw, *length]))
    }

    /// The inverse of [`electorates`](Self::electorates) and [`export`](Self::export).
    pub(crate) fn import(
        electorates: Vec<Electorate>,
        vouchers: Vec<((StorageId, Epoch), [Duration; 3])>,
    ) -> Self {
        let promise =
            |(key, [boot, raw, length]): (_, [_; 3])| (key, Promise { until: Moment { boot, raw }, length });
        let mut vouched =
            Self { vouchers: vouchers.into_iter().map(promise).collect(), electorates, ..Self::default() };
        vouched.renew();
        vouched
    }

    /// Hashes the vouchers that have not run out.
    pub(crate) fn gist(&self, now: Moment, into: &mut impl Hasher) {
        self.electorates.hash(into);
        for (key, Promise { until, .. }) in &self.vouchers {
            if now.boot < until.boot {
                (key, until.left(now)).hash(into);
            }
        }
    }
}
