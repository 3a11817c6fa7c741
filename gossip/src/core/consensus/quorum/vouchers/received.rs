//! The vouchers that a node has received, and until when they form a majority.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use crate::core::types::identity::StorageId;
use crate::core::types::time::Moment;
use crate::core::types::view::{Epoch, VOTERS_MAX, View, VoterConfig, Voters};

/// The vouchers that this incarnation has received.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct Vouched {
    /// The expiry of each voucher, counted from when this node sent the heartbeat, by voter and
    /// voter configuration. A voucher under a later configuration does not revoke an earlier one.
    vouchers: BTreeMap<(StorageId, Epoch), Voucher>,
    /// The voter configurations whose vouchers may still count, newest last.
    voter_configs: Vec<VoterConfig>,
    /// Until when a majority vouches, computed from the other two fields.
    until: Moment,
    /// The length of the shortest voucher in that majority.
    length: Duration,
}

/// How long a node may rely on a voter's last voucher.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
struct Voucher {
    until: Moment,
    /// The whole length, from the heartbeat that was acknowledged.
    length: Duration,
}

/// [`Vouched`] in a handover: the voter configurations, and each voucher's key, expiry on both
/// clocks and length.
pub(crate) type Exported = (Vec<VoterConfig>, Vec<((StorageId, Epoch), [Duration; 3])>);

impl Vouched {
    /// The maximum number of configurations kept. The vouchers of earlier ones have expired. A
    /// change of voters passes through three. Dropping one too early is safe, but can end a lease.
    /// Each costs time with every voucher.
    const VOTER_CONFIGS_MAX: usize = 4;
    /// The maximum number of vouchers kept: enough for two full joint configurations. With fewer, a
    /// voucher that a majority needs could be dropped.
    const VOUCHERS_MAX: usize = 4 * VOTERS_MAX;

    /// Records the voter configuration of a newly stored view.
    pub fn adopt(&mut self, view: &View) {
        if self.voter_configs.last().is_some_and(|last| last.since == view.voter_config.since) {
            return;
        }
        if self.voter_configs.len() >= Self::VOTER_CONFIGS_MAX {
            self.voter_configs.remove(0);
        }
        self.voter_configs.push(view.voter_config.clone());
        self.recompute();
    }

    /// Counts a voucher for a heartbeat sent at `sent`. This node may rely on it for `lease`.
    pub fn count(&mut self, voter: StorageId, voter_config: Epoch, sent: Moment, lease: Duration) {
        let key = (voter, voter_config);
        let until = sent.plus(lease);
        if self.vouchers.len() >= Self::VOUCHERS_MAX
            && !self.vouchers.contains_key(&key)
            && let Some((&oldest, _)) =
                self.vouchers.iter().min_by_key(|(_, voucher)| voucher.until)
        {
            // Dropping a voucher is safe, because it can only shorten the time in quorum.
            self.vouchers.remove(&oldest);
        }
        let known = self.vouchers.entry(key).or_default();
        // Acknowledgements can be reordered, and a late one must not shorten what is known.
        if until > known.until {
            *known = Voucher { until, length: lease };
            self.recompute();
        }
    }

    fn recompute(&mut self) {
        self.until = self.compute_until();
        let counts = self.vouchers.values().filter(|voucher| voucher.until.boot >= self.until.boot);
        self.length = counts.map(|voucher| voucher.length).min().unwrap_or_default();
    }

    /// The length of the majority's vouchers, counted from the heartbeats that they acknowledge.
    pub(crate) fn length(&self) -> Duration {
        self.length
    }

    /// Until when a majority vouches for this node if no more vouchers come. In the past if none
    /// does.
    pub fn until(&self) -> Moment {
        self.until
    }

    /// Until when some configuration has a majority of vouchers that are bound to it or to an
    /// earlier one (V5). A joint configuration also needs a majority of the new voters.
    fn compute_until(&self) -> Moment {
        let mut latest = Moment::default();
        for config in &self.voter_configs {
            let mut until = self.majority_until(&config.voters, config.since);
            if let Some(next) = &config.next {
                let next = self.majority_until(next, config.since);
                until.boot = until.boot.min(next.boot);
                until.raw = until.raw.min(next.raw);
            }
            latest = latest.max(until);
        }
        latest
    }

    /// Until when a majority of these voters vouches.
    fn majority_until(&self, voters: &Voters, since: Epoch) -> Moment {
        // This runs with every heartbeat, and allocates nothing. A voter without a voucher keeps
        // the earliest moment.
        let mut until = [Moment::default(); VOTERS_MAX];
        for ((voter, voter_config), voucher) in &self.vouchers {
            if *voter_config <= since
                && let Some(at) = voters.keys().position(|it| it == voter)
            {
                until[at] = until[at].max(voucher.until);
            }
        }
        let needed = voters.len() / 2 + 1;
        // The same vouchers must be valid on both clocks. Choose those that last longest on one
        // clock, and take their earliest expiry on the other.
        until[..voters.len()].sort_unstable_by(|a, b| b.cmp(a));
        let chosen = &until[..needed];
        let raw = chosen.iter().map(|until| until.raw).min().unwrap_or_default();
        Moment { boot: chosen[needed - 1].boot, raw }
    }

    /// Whether a voter has an unexpired voucher for the configuration that began at `since`.
    pub(crate) fn counts(&self, voter: &StorageId, since: Epoch, now: Moment) -> bool {
        self.last_of(voter, since).is_some_and(|until| !until.passed_on_either(now))
    }

    /// Until when a voter vouches under the configuration that began at `since`.
    fn last_of(&self, voter: &StorageId, since: Epoch) -> Option<Moment> {
        self.vouchers
            .range((*voter, Epoch::FIRST)..=(*voter, since))
            .map(|(_, voucher)| voucher.until)
            .max()
    }

    pub(crate) fn export(&self) -> Exported {
        let vouchers =
            self.vouchers.iter().map(|(key, v)| (*key, [v.until.boot, v.until.raw, v.length]));
        (self.voter_configs.clone(), vouchers.collect())
    }

    pub(crate) fn import((voter_configs, vouchers): Exported) -> Self {
        let mut vouched = Self { voter_configs, ..Self::default() };
        for (key, [boot, raw, length]) in vouchers {
            vouched.vouchers.insert(key, Voucher { until: Moment { boot, raw }, length });
        }
        vouched.recompute();
        vouched
    }

    /// Hashes the unexpired vouchers.
    pub(crate) fn hash_state(&self, now: Moment, into: &mut impl Hasher) {
        self.voter_configs.hash(into);
        for (key, Voucher { until, .. }) in &self.vouchers {
            if now.boot < until.boot {
                (key, until.left(now)).hash(into);
            }
        }
    }
}
