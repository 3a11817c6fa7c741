//! Decides what to pull from which neighbour, shares the window between the transfers, and applies
//! their replies.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::announcements::Link;
use super::congestion::{Steps, Window};
use super::copies::{Members, Need, Store};
use super::download::{Download, Progress, Received};
use super::replica::{Header, Replica};
use super::stats::Stats;
use super::upload::{DELTA_PREFIX_LEN, REPLY_TARGET};
use crate::config::Config;
use crate::core::types::identity::{InstanceId, Key};
use crate::wire::state::{Message, Offered, Piece, Position};
use crate::wire::varint::Reader;

/// The most transfers at a time. Each buffers at most one member's state and [`REPLY_TARGET`]. With
/// fewer, a few slow neighbours could hold up all copies. More would take memory and gain nothing,
/// because all transfers share one window.
const DOWNLOADS_MAX: usize = 8;
/// How long a neighbour is not asked after a failed transfer. It is a round figure: long enough for
/// another neighbour to take over, and short enough if this one is the only source.
const AVOIDED: Duration = Duration::from_secs(1);

pub(super) type Links = BTreeMap<InstanceId, Link>;

#[derive(Debug, Clone)]
pub(super) struct Puller {
    pub(super) window: Window,
    next_transfer: u32,
    plain_max: usize,
}

impl Puller {
    pub(super) fn new(config: &Config, first_transfer: u32) -> Self {
        // A reply that is just below its target takes one more delta.
        let plain_max =
            REPLY_TARGET + DELTA_PREFIX_LEN + Replica::delta_max(config.state_member_max);
        Self { window: Window::new(config.interval), next_transfer: first_transfer, plain_max }
    }

    /// Starts transfers from idle neighbours, the nearest first. Each owner's state comes from one
    /// neighbour at a time.
    ///
    /// Missing copies go first, and then those that changed longest ago. Members that keep writing
    /// could otherwise fill all transfers.
    pub(super) fn start(
        &mut self,
        now: Duration,
        links: &mut Links,
        store: &mut Store,
        members: &impl Members,
    ) {
        let mut free = DOWNLOADS_MAX
            .saturating_sub(links.values().filter(|link| link.is_transferring()).count());
        let mut pulled: BTreeSet<Key> =
            links.values().flat_map(Link::pulled).map(|at| at.owner).collect();
        let mut idle: Vec<&mut Link> =
            links.values_mut().filter(|link| link.can_pull(now)).collect();
        idle.sort_by_key(|link| link.round_trip.mean());
        for link in idle {
            if free == 0 {
                break;
            }
            let after = choose_copies(link, &mut pulled, store, members);
            if !after.is_empty() {
                self.next_transfer = self.next_transfer.wrapping_add(1);
                link.download = Some(Download::new(now, self.next_transfer, after, self.plain_max));
                free -= 1;
            }
        }
    }

    /// The next request. The transfer with the fewest pieces in flight goes first.
    pub(super) fn poll(
        &mut self,
        now: Duration,
        links: &mut Links,
    ) -> Option<(InstanceId, Message)> {
        let window = self.window.size();
        let free = window.saturating_sub(in_flight(links));
        let (to, download, round_trip) = links
            .iter_mut()
            .filter_map(|(to, link)| Some((*to, link.download.as_mut()?, &link.round_trip)))
            .filter(|(_, download, _)| download.wants(now, free, window) > 0)
            .min_by_key(|(_, download, _)| download.in_flight())?;
        let mut count = download.wants(now, free, window);
        if download.has_begun() {
            // The window may shrink here.
            self.window.on_request(now);
            count = count.min(self.window.size());
            download.pause(now, self.window.spacing(count, round_trip));
        }
        Some((to, download.request(now, count)))
    }

    /// Takes a piece. Returns whether its transfer has ended.
    pub(super) fn on_piece(
        &mut self,
        now: Duration,
        from: InstanceId,
        piece: &Piece,
        links: &mut Links,
        stats: &mut Stats,
    ) -> bool {
        let in_flight = in_flight(links);
        let Some(link) = links.get_mut(&from) else { return false };
        let Some(mut download) =
            link.download.take_if(|download| download.transfer == piece.transfer)
        else {
            return false;
        };
        match download.on_piece(now, piece, &mut link.round_trip, &mut self.window, in_flight) {
            Progress::Pending => link.download = Some(download),
            Progress::Done(reply) => {
                // A small reply is not worth a datagram to free it. The sender drops it once it is
                // idle.
                link.finished = download.is_large().then_some(download.transfer);
                link.received = Some(Received { after: download.after.into(), reply, offset: 0 });
            }
            Progress::Cancelled => {}
            Progress::Invalid => fail(now, link, stats),
        }
        !link.is_transferring()
    }

    /// Handles timeouts. Returns whether a transfer has failed.
    pub(super) fn expire(&mut self, now: Duration, links: &mut Links, stats: &mut Stats) -> bool {
        let before = stats.transfers_failed;
        for link in links.values_mut() {
            let Some(download) = &mut link.download else { continue };
            let lost = download.expire(now, &link.round_trip, &mut self.window);
            stats.pieces_lost += lost as u64;
            if download.has_failed() {
                fail(now, link, stats);
            }
        }
        stats.transfers_failed > before
    }
}

/// Chooses the positions to pull from one neighbour, and adds their owners to `pulled`. Marks the
/// copies that do not fit as stale.
fn choose_copies(
    link: &Link,
    pulled: &mut BTreeSet<Key>,
    store: &mut Store,
    members: &impl Members,
) -> Vec<Position> {
    let mut wanted: Vec<Offered> = link
        .offers()
        .filter(|copy| {
            !pulled.contains(&copy.at.owner) && store.need(*copy, members) != Need::Nothing
        })
        .collect();
    // A missing copy has the key `None`, which sorts first.
    wanted.sort_by_cached_key(|copy| {
        store.replica(copy.at).map(|_| store.last_change(copy.at.owner))
    });
    let mut after = Vec::new();
    let mut expected = 0;
    for copy in wanted {
        if after.len() == Message::COPIES_MAX || expected >= REPLY_TARGET {
            break;
        }
        // The need is determined again, because marking a copy as stale changes the free space.
        match store.need(copy, members) {
            Need::After(version) => {
                pulled.insert(copy.at.owner);
                // The growth of the copy is the only estimate of its delta that an offer allows.
                let held = store.replica(copy.at).map_or(0, |replica| replica.table.size());
                expected += (copy.size as usize).saturating_sub(held);
                after.push(Position { version, ..copy.at });
            }
            Need::TooLarge => store.mark_stale(copy.at, members),
            Need::Nothing | Need::Unknown => {}
        }
    }
    after
}

fn in_flight(links: &Links) -> usize {
    links.values().filter_map(|link| link.download.as_ref()).map(Download::in_flight).sum()
}

fn fail(now: Duration, link: &mut Link, stats: &mut Stats) {
    link.download = None;
    link.avoided_until = now + AVOIDED;
    // The offers stay, so the same copies are pulled again, from another neighbour if one has
    // offered them.
    stats.transfers_failed += 1;
}

/// Applies as many received deltas as one step allows. Returns whether a transfer has ended.
pub(super) fn apply(
    now: Duration,
    steps: &mut Steps,
    links: &mut Links,
    store: &mut Store,
    members: &impl Members,
    stats: &mut Stats,
) -> bool {
    let mut has_ended = false;
    for link in links.values_mut() {
        while steps.allows(now)
            && let Some(mut received) = link.received.take()
        {
            match apply_next(&mut received, link, store, members) {
                Some(bytes) => {
                    steps.spend(now, bytes);
                    if received.offset < received.reply.len() {
                        link.received = Some(received);
                    }
                }
                None => fail(now, link, stats),
            }
            has_ended |= link.received.is_none();
        }
    }
    has_ended
}

/// Applies the next delta of a reply. Returns the size of the copy, all of which it may have
/// rewritten, or `None` if it is invalid.
fn apply_next(
    received: &mut Received,
    link: &mut Link,
    store: &mut Store,
    members: &impl Members,
) -> Option<usize> {
    let at = received.after.pop_front()?;
    let (len, deltas) = received.reply[received.offset..].split_first_chunk()?;
    let delta = deltas.get(..u32::from_le_bytes(*len) as usize)?;
    received.offset += len.len() + delta.len();
    // The neighbour has dropped the copy since it offered it, or has nothing newer.
    if delta.is_empty() {
        link.retract(at.owner);
        return Some(0);
    }
    let mut delta = Reader(delta);
    let Header { version, size } = Header::read(&mut delta)?;
    if version <= at.version {
        return None;
    }
    let copy = Offered { at: Position { version, ..at }, size };
    // Without the true version and size, a copy that has outgrown the limits would be pulled again
    // and again.
    link.correct(copy);
    // The copy may have grown since it was offered, and this node's members and free space may have
    // changed.
    if store.need(copy, members) == Need::After(at.version) {
        store.apply(copy, delta, members)?;
    }
    Some(size as usize)
}
