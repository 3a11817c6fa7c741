//! Anti-entropy: compares member tables to repair updates that dissemination missed.
//!
//! Every fourth heartbeat carries a digest of the sender's table. If two digests differ for longer
//! than dissemination takes, one node sends the digests of its 64 buckets. For each bucket that
//! differs, the other replies with the digests of its 64 parts, or with its versions if there are
//! few. Then each sends what the other lacks. No datagram grows with the cluster, and agreement
//! costs four bytes.
//!
//! That takes up to five datagrams in a row, and repairs a few parts at a time. While members join
//! over a lossy network, it is too slow, so a node *walks* through its table and sends the versions
//! at once.

use std::time::Duration;

use super::anti_entropy_table::Table;
use super::stale_records::StaleRecords;
use crate::core::context::{Context, Route};
use crate::core::types::identity::Key;
use crate::wire::{Bucket, DATAGRAM_MAX, Encoder, Head, Item, Stamp, Sums};

#[derive(Debug, Clone, Default)]
pub(crate) struct AntiEntropy {
    next: Duration,
    /// The time between two exchanges. It doubles with each one, until the table changes.
    gap_intervals: u32,
    /// Until when more new members are expected.
    growing_until: Duration,
    /// Where the walk goes on.
    walk_from: u64,
}

impl AntiEntropy {
    /// A difference that cannot be repaired costs one exchange in this time. A longer gap would
    /// delay the repair of the next difference.
    const GAP_INTERVALS_MAX: u32 = 64;

    pub(super) fn reset_backoff(&mut self) {
        self.gap_intervals = 0;
    }

    pub(super) fn note_new_member(&mut self, cx: &Context) {
        self.growing_until = cx.now.boot + GROWING_INTERVALS * cx.config.interval;
    }

    /// Whether this node has learnt of a new member lately, and so may have missed others.
    pub(crate) fn is_growing(&self, cx: &Context) -> bool {
        cx.now.boot < self.growing_until
    }

    /// Sends the next versions of the table to a peer whose digest differs, once in an interval.
    pub(crate) fn walk(&mut self, cx: &mut Context, members: Table<'_>, route: Route) {
        if cx.now.boot < self.next {
            return;
        }
        self.next = cx.now.boot + cx.config.interval;
        cx.counters.syncs += 1;
        for _ in 0..WALK_DATAGRAMS_MAX {
            let last = send_versions(cx, members, route, Key(self.walk_from), Key(u64::MAX));
            self.walk_from = last.0.wrapping_add(1);
            if self.walk_from == 0 {
                break;
            }
        }
    }

    /// Starts an exchange if the peer's digest has differed since `since` for longer than the grace
    /// period. A node that is not `ready` has no grace period, and a `flood` of updates extends it.
    pub(crate) fn on_difference(
        &mut self,
        cx: &mut Context,
        members: Table<'_>,
        route: Route,
        since: Duration,
        (ready, flood): (bool, bool),
    ) {
        let now = cx.now.boot;
        let interval = cx.config.interval;
        let grace = interval * if flood { FLOOD_GRACE_INTERVALS } else { GRACE_INTERVALS };
        if (ready && now < since + grace) || now < self.next {
            return;
        }
        self.gap_intervals = (2 * self.gap_intervals).clamp(1, Self::GAP_INTERVALS_MAX);
        self.next = now + self.gap_intervals * interval;
        cx.counters.syncs += 1;
        compare(cx, members, route, None);
    }
}

/// Up to this many versions, which fill one datagram, are sent instead of digests. Fewer would cost
/// a further round trip, and more would not fit.
const VERSIONS_MAX: usize = 40;
/// The most versions that are read for one datagram. Their size varies, so this leaves room for
/// short ones.
const STAMPS_READ_MAX: usize = 2 * VERSIONS_MAX;
/// How many differing parts are followed up at once. Each level multiplies the replies by this
/// number, so more would cause bursts, and fewer would need more exchanges.
const PARTS_MAX: usize = 4;
/// The most datagrams that answer a peer's versions. More could overflow its receive buffer, and
/// what is left out waits for the next exchange.
const REPLY_DATAGRAMS_MAX: usize = 8;
/// Collecting items for those datagrams stops here, so that a wide range of keys does not copy the
/// whole table.
const OFFERS_MAX: usize = 4 * VERSIONS_MAX;
/// The most datagrams in one step of a walk. They hold the versions of over a hundred members. With
/// fewer, so many would not find each other within seconds at 50 % loss.
const WALK_DATAGRAMS_MAX: usize = 3;
/// For how long after the latest new member a node may walk. At 50 % loss, it has then asked for
/// each of a hundred members so often that none is missing. With more, loss would cost traffic for
/// longer.
const GROWING_INTERVALS: u32 = 100;
/// How long dissemination gets to resolve a difference. With less, most updates would start
/// needless exchanges. With more, a missed update stays missing longer.
const GRACE_INTERVALS: u32 = 3;
/// The same in a flood of updates. Tables differ until the flood has passed, and exchanges would
/// only add to it.
const FLOOD_GRACE_INTERVALS: u32 = 100;

/// Sends the versions in the table or `bucket` if there are few, and otherwise the digests.
fn compare(cx: &mut Context, members: Table<'_>, (to, tag): Route, bucket: Option<Bucket>) {
    let (first, last) = span(bucket, None);
    if members.stamps(first, last).nth(VERSIONS_MAX).is_none() {
        send_versions(cx, members, (to, tag), first, last);
    } else {
        let sums = members.sums(bucket);
        cx.send(to, tag, &Head::Summary { bucket, sums }, &[]);
    }
}

/// Handles a peer's digests, and descends into the parts that differ.
pub(crate) fn on_summary(
    cx: &mut Context,
    members: Table<'_>,
    route: Route,
    bucket: Option<Bucket>,
    sums: &Sums,
) {
    let own = members.sums(bucket);
    let mut parts = Vec::new();
    for (part, (ours, theirs)) in own.iter().zip(sums.iter()).enumerate() {
        if ours != theirs {
            parts.push(part);
        }
    }
    if !parts.is_empty() {
        // Start at a random part, so that an irreparable difference does not starve the others.
        let start = cx.rng.below(parts.len());
        parts.rotate_left(start);
    }
    for &part in parts.iter().take(PARTS_MAX) {
        match bucket {
            None => compare(cx, members, route, Some(Bucket::of(part))),
            Some(bucket) => {
                let (first, last) = span(Some(bucket), Some(part));
                send_versions(cx, members, route, first, last);
            }
        }
    }
}

/// Sends the versions in a range of keys. If not all fit, the range is shortened to end at the last
/// one that does. Returns the end of the range.
fn send_versions(
    cx: &mut Context,
    members: Table<'_>,
    (to, tag): Route,
    first: Key,
    mut last: Key,
) -> Key {
    let stamps: Vec<Stamp> = members.stamps(first, last).take(STAMPS_READ_MAX).collect();
    loop {
        let fitting: Vec<Item> =
            stamps.iter().take_while(|s| s.key <= last).map(|&s| Item::Stamp(s)).collect();
        let mut buf = [0; DATAGRAM_MAX];
        let head = Head::Versions { first, last };
        let mut encoder = Encoder::new(&cx.config, &mut buf, cx.instance, tag, &head);
        let fitted = fitting.iter().take_while(|item| encoder.push(item)).count();
        let len = encoder.finish();
        // The peer takes a key that is in the range but not listed as unknown here. So a cut list
        // needs a shorter range, and since the range is in the head, the datagram is encoded again.
        let cut = fitted < fitting.len() || fitted == STAMPS_READ_MAX;
        if !cut || fitted == 0 || stamps[fitted - 1].key == last {
            cx.send_encoded(to, &buf[..len]);
            return last;
        }
        last = stamps[fitted - 1].key;
    }
}

/// Handles a peer's versions in a range of keys: sends what the peer lacks, and requests what this
/// node lacks. Returns the members that it has held back because their records are `stale`.
pub(crate) fn on_versions(
    cx: &mut Context,
    (members, stale): (Table<'_>, &StaleRecords),
    (to, tag): Route,
    (first, last): (Key, Key),
    items: &[Item],
) -> Vec<Key> {
    let mut theirs = Vec::new();
    for item in items {
        if let Item::Stamp(stamp) = item {
            theirs.push(*stamp);
        }
    }
    // The binary search below relies on this order.
    let sorted = theirs.array_windows().all(|[a, b]| a.key < b.key);
    let within = theirs.iter().all(|s| first <= s.key && s.key <= last);
    if !sorted || !within || first > last {
        cx.counters.senseless += 1;
        return Vec::new();
    }
    let (mut offers, mut held) = (Vec::new(), Vec::new());
    for (key, slot) in members.range(first, last) {
        let own = slot.stamp(key);
        let their = theirs.binary_search_by_key(&key, |stamp| stamp.key).ok().map(|at| theirs[at]);
        if their.is_none_or(|their| their.record < own.record) {
            if stale.contains(key) {
                held.push(key);
            } else {
                offers.push(Item::Record(slot.record.clone()));
            }
        }
        if let Some(opinions) = &slot.opinions
            && their.is_none_or(|their| their.opinions < own.opinions)
        {
            offers.push(Item::Opinions(opinions.clone()));
        }
        if offers.len() + held.len() >= OFFERS_MAX {
            break;
        }
    }
    let mut wants = Vec::new();
    for their in &theirs {
        if lacks(members, their) {
            wants.push(Item::Want(their.key));
        }
    }
    cx.send_all(to, tag, &Head::Delta, &offers, REPLY_DATAGRAMS_MAX);
    cx.send_all(to, tag, &Head::Want, &wants, 1);
    held
}

fn lacks(members: Table<'_>, their: &Stamp) -> bool {
    // Also request members that left, or are unreachable or forgotten here. This node then corrects
    // the peer's record.
    let Some(slot) = members.of(their.key) else { return true };
    let own = slot.stamp(their.key);
    own.record < their.record || own.opinions < their.opinions
}

/// Sends the records and opinions that a peer requested. Returns the members that it has held back
/// because their records are `stale`.
pub(crate) fn on_want(
    cx: &mut Context,
    (members, stale): (Table<'_>, &StaleRecords),
    (to, tag): Route,
    items: &[Item],
) -> Vec<Key> {
    let (mut wanted, mut held) = (Vec::new(), Vec::new());
    for item in items {
        if let Item::Want(key) = item
            && let Some(slot) = members.of(*key)
        {
            if stale.contains(*key) {
                held.push(*key);
            } else {
                wanted.push(Item::Record(slot.record.clone()));
            }
            wanted.extend(slot.opinions.clone().map(Item::Opinions));
        }
    }
    cx.send_all(to, tag, &Head::Delta, &wanted, 2 * REPLY_DATAGRAMS_MAX);
    held
}

/// The first and the last key of the whole table, of a bucket, or of a part of one.
fn span(bucket: Option<Bucket>, part: Option<usize>) -> (Key, Key) {
    let Some(bucket) = bucket else { return (Key(0), Key(u64::MAX)) };
    // The upper six bits of a key select the bucket, and the next six the part.
    let bucket = (bucket.index() as u64) << 58;
    match part {
        None => (Key(bucket), Key(bucket | (u64::MAX >> 6))),
        Some(part) => {
            let leaf = bucket | ((part as u64) << 52);
            (Key(leaf), Key(leaf | (u64::MAX >> 12)))
        }
    }
}
