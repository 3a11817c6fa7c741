//! Anti-entropy: compares member tables to repair updates that dissemination missed.
//!
//! Every fourth heartbeat carries a digest of the sender's table. If two digests differ for longer than dissemination
//! takes, one node sends the digests of its 64 buckets. For each bucket that differs, the other replies with the
//! digests of its 64 parts, or with its versions if there are few. Then each sends what the other lacks. No datagram
//! grows with the cluster, and agreement costs four bytes.

use std::net::SocketAddr;
use std::time::Duration;

use super::table::Table;
use crate::core::context::Context;
use crate::core::context::outbox::Outgoing;
use crate::core::types::identity::Key;
use crate::wire::{Bucket, DATAGRAM_MAX, Encoder, Head, Item, Stamp, Sums, Tag};

#[derive(Debug, Clone, Default)]
pub(crate) struct AntiEntropy {
    next: Duration,
    /// The time between two exchanges. It doubles with each one, until the table changes.
    gap_intervals: u32,
}

impl AntiEntropy {
    const GAP_INTERVALS_MAX: u32 = 64;

    pub(super) fn reset_backoff(&mut self) {
        self.gap_intervals = 0;
    }

    /// Starts an exchange if the peer's digest has differed since `since` for longer than the grace period. A node that
    /// is not `ready` has no grace period, and a `flood` of updates extends it.
    pub(crate) fn on_difference(
        &mut self,
        cx: &mut Context,
        members: Table<'_>,
        (to, tag): (SocketAddr, Tag),
        since: Duration,
        (ready, flood): (bool, bool),
    ) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let grace = interval * if flood { FLOOD_GRACE_INTERVALS } else { GRACE_INTERVALS };
        if (ready && now < since + grace) || now < self.next {
            return;
        }
        self.gap_intervals = (2 * self.gap_intervals).clamp(1, AntiEntropy::GAP_INTERVALS_MAX);
        self.next = now + self.gap_intervals * interval;
        cx.counters.syncs += 1;
        compare(cx, members, (to, tag), None);
    }
}

/// Up to this many versions, which fill one datagram, are sent instead of digests.
const VERSIONS_MAX: usize = 40;
/// How many differing parts are followed up at once.
const PARTS_MAX: usize = 4;
const REPLY_DATAGRAMS_MAX: usize = 8;
/// How long dissemination gets to resolve a difference.
const GRACE_INTERVALS: u32 = 3;
const FLOOD_GRACE_INTERVALS: u32 = 100;

/// Sends the versions in the table or `bucket` if there are few, and otherwise the digests.
fn compare(cx: &mut Context, members: Table<'_>, (to, tag): (SocketAddr, Tag), bucket: Option<Bucket>) {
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
    (to, tag): (SocketAddr, Tag),
    bucket: Option<Bucket>,
    sums: &Sums,
) {
    let own = members.sums(bucket);
    let mut parts: Vec<usize> =
        own.iter().zip(sums.iter()).enumerate().filter(|(_, (a, b))| a != b).map(|(i, _)| i).collect();
    if !parts.is_empty() {
        // Start at a random part, so that an irreparable difference does not starve the others.
        let start = cx.rng.below(parts.len());
        parts.rotate_left(start);
    }
    for &part in parts.iter().take(PARTS_MAX) {
        match bucket {
            None => compare(cx, members, (to, tag), Some(Bucket::of(part))),
            Some(bucket) => {
                let (first, last) = span(Some(bucket), Some(part));
                send_versions(cx, members, (to, tag), first, last);
            }
        }
    }
}

/// Sends the versions in a range of keys. If not all fit, the range is shortened to end at the last one that does.
fn send_versions(
    cx: &mut Context,
    members: Table<'_>,
    (to, tag): (SocketAddr, Tag),
    first: Key,
    mut last: Key,
) {
    let stamps: Vec<Stamp> = members.stamps(first, last).take(2 * VERSIONS_MAX).collect();
    loop {
        let fitting: Vec<Item> =
            stamps.iter().take_while(|s| s.key <= last).map(|&s| Item::Stamp(s)).collect();
        let mut buf = [0; DATAGRAM_MAX];
        let head = Head::Versions { first, last };
        let mut encoder = Encoder::new(&cx.config, &mut buf, cx.instance, tag, &head);
        let fitted = fitting.iter().take_while(|item| encoder.push(item)).count();
        let len = encoder.finish();
        let cut = fitted < fitting.len() || (stamps.len() == 2 * VERSIONS_MAX && fitted == stamps.len());
        if !cut || fitted == 0 || stamps[fitted - 1].key == last {
            cx.outbox.push(Outgoing::Written(to, buf[..len].into()));
            return;
        }
        last = stamps[fitted - 1].key;
    }
}

/// Handles a peer's versions in a range of keys: sends what the peer lacks, and requests what this node lacks.
pub(crate) fn on_versions(
    cx: &mut Context,
    members: Table<'_>,
    (to, tag): (SocketAddr, Tag),
    (first, last): (Key, Key),
    items: &[Item],
) {
    let theirs: Vec<Stamp> = items.iter().filter_map(stamp).collect();
    let sorted = theirs.windows(2).all(|pair| pair[0].key < pair[1].key);
    let within = theirs.iter().all(|s| first <= s.key && s.key <= last);
    if !sorted || !within || first > last {
        cx.counters.senseless += 1;
        return;
    }
    let of_theirs = |key| theirs.binary_search_by_key(&key, |s: &Stamp| s.key).ok().map(|at| theirs[at]);
    let mut offers = Vec::new();
    for own in members.stamps(first, last) {
        let their = of_theirs(own.key);
        let Some(slot) = members.of(own.key) else { continue };
        if their.is_none_or(|their| their.record < own.record) {
            offers.push(Item::Record(slot.record.clone()));
        }
        if let Some(opinions) = slot.opinions.as_ref().filter(|_| behind(their, own)) {
            offers.push(Item::Opinions(opinions.clone()));
        }
        if offers.len() >= 4 * VERSIONS_MAX {
            break;
        }
    }
    let wants: Vec<Item> =
        theirs.iter().filter(|their| lacks(members, their)).map(|s| Item::Want(s.key)).collect();
    cx.send_all(to, tag, &Head::Delta, &offers, REPLY_DATAGRAMS_MAX);
    cx.send_all(to, tag, &Head::Want, &wants, 1);
}

fn lacks(members: Table<'_>, their: &Stamp) -> bool {
    // Also request members that left, or are unreachable or forgotten here. This node then corrects the peer's record.
    let Some(slot) = members.of(their.key) else { return true };
    let own_opinions = slot.opinions.as_ref().map(|o| o.stamp());
    slot.record.stamp() < their.record || own_opinions < their.opinions
}

/// Sends the records and opinions that a peer requested.
pub(crate) fn on_want(cx: &mut Context, members: Table<'_>, (to, tag): (SocketAddr, Tag), items: &[Item]) {
    let mut wanted = Vec::new();
    for item in items {
        if let Item::Want(key) = item
            && let Some(slot) = members.of(*key)
        {
            wanted.push(Item::Record(slot.record.clone()));
            wanted.extend(slot.opinions.clone().map(Item::Opinions));
        }
    }
    cx.send_all(to, tag, &Head::Delta, &wanted, 2 * REPLY_DATAGRAMS_MAX);
}

fn stamp(item: &Item) -> Option<Stamp> {
    match item {
        Item::Stamp(stamp) => Some(*stamp),
        _ => None,
    }
}

/// Whether the peer has older opinions than this node, or none.
fn behind(their: Option<Stamp>, own: Stamp) -> bool {
    their.is_none_or(|their| their.opinions < own.opinions)
}

/// The first and the last key of the whole table, of a bucket, or of a part of one.
fn span(bucket: Option<Bucket>, part: Option<usize>) -> (Key, Key) {
    let Some(bucket) = bucket else { return (Key(0), Key(u64::MAX)) };
    let bucket = (bucket.index() as u64) << 58;
    match part {
        None => (Key(bucket), Key(bucket | (u64::MAX >> 6))),
        Some(part) => {
            let leaf = bucket | ((part as u64) << 52);
            (Key(leaf), Key(leaf | (u64::MAX >> 12)))
        }
    }
}
