//! Repairs what news has missed, by comparing member tables.
//!
//! Every fourth heartbeat carries a digest of all that its sender knows. If two digests differ for longer than news
//! needs, one of the two nodes sends digests of its 64 buckets. For each bucket that differs, the other answers with
//! digests of its 64 parts, or with the versions that it has if few members are concerned. Then each sends what the
//! other lacks. No datagram grows with the cluster, and agreement costs four bytes.

use std::net::SocketAddr;
use std::time::Duration;

use super::table::Table;
use crate::core::context::Context;
use crate::core::context::outbox::Outgoing;
use crate::core::types::identity::Key;
use crate::wire::{Bucket, DATAGRAM_MAX, Encoder, Head, Item, Stamp, Sums, Tag};

/// How often member tables are compared.
#[derive(Debug, Clone, Default)]
pub(crate) struct AntiEntropy {
    next: Duration,
    /// Intervals between two comparisons. Doubles with each one, until something changes.
    gap: u32,
}

impl AntiEntropy {
    const GAP_MAX: u32 = 64;

    /// Notes a change, after which it may be worthwhile to compare again.
    pub(super) fn hurry(&mut self) {
        self.gap = 0;
    }

    /// Handles the digest of a peer's table, which has differed since `since`. Begins to compare if that has been so for
    /// too long. A node that does not know the cluster yet is not patient. A `flood` of news takes longer to arrive.
    pub(crate) fn on_difference(
        &mut self,
        cx: &mut Context,
        members: Table<'_>,
        (to, tag): (SocketAddr, Tag),
        since: Duration,
        (ready, flood): (bool, bool),
    ) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let patient = ready && now < since + interval * if flood { PATIENCE_IN_FLOOD } else { PATIENCE };
        if patient || now < self.next {
            return;
        }
        self.gap = (2 * self.gap).clamp(1, AntiEntropy::GAP_MAX);
        self.next = now + self.gap * interval;
        cx.counters.syncs += 1;
        compare(cx, members, (to, tag), None);
    }
}

/// Up to this many versions are sent outright. They fill a datagram.
const VERSIONS_MAX: usize = 40;
/// How many of the parts in which two tables differ are followed up at once.
const PARTS_MAX: usize = 4;
/// How many datagrams may be sent in answer to one.
const ANSWERS_MAX: usize = 8;
/// Intervals for which a difference is left to news.
const PATIENCE: u32 = 3;
const PATIENCE_IN_FLOOD: u32 = 100;

/// Sends what the peer needs to find the differences: the versions of everything if that is little, else digests.
fn compare(cx: &mut Context, members: Table<'_>, (to, tag): (SocketAddr, Tag), bucket: Option<Bucket>) {
    let (first, last) = span(bucket, None);
    if members.stamps(first, last).nth(VERSIONS_MAX).is_none() {
        send_versions(cx, members, (to, tag), first, last);
    } else {
        let sums = members.sums(bucket);
        cx.send(to, tag, &Head::Summary { bucket, sums }, &[]);
    }
}

/// Handles a peer's digests: looks closer wherever they differ from this node's.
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
        // Begin with a random part: some difference may be beyond repair, and must not always come first.
        let turn = cx.rng.below(parts.len());
        parts.rotate_left(turn);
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

/// Sends the versions in a range of keys. If not all fit, the datagram says that its range ends with the last one
/// that does.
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
        // The datagram says nothing about what lies beyond the last version that fits.
        last = stamps[fitted - 1].key;
    }
}

/// Handles a peer's versions in a range of keys: sends what the peer lacks, and asks for what this node lacks.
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
    cx.send_all(to, tag, &Head::Delta, &offers, ANSWERS_MAX);
    cx.send_all(to, tag, &Head::Want, &wants, 1);
}

fn lacks(members: Table<'_>, their: &Stamp) -> bool {
    // A member that has left, or is unreachable or forgotten here, is asked for too. The peer answers with its record, and is
    // then told what this node knows.
    let Some(slot) = members.of(their.key) else { return true };
    let own_opinions = slot.opinions.as_ref().map(|o| o.stamp());
    slot.record.stamp() < their.record || own_opinions < their.opinions
}

/// Sends the members that a peer asks for.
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
    cx.send_all(to, tag, &Head::Delta, &wanted, 2 * ANSWERS_MAX);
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
