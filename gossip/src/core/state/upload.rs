//! The sending side of transfers: it prepares replies, and sends exactly the pieces that receivers
//! ask for.
//!
//! A reply has one delta for each position of the pull, in order, each after its length as four
//! little-endian bytes. The length is zero if this node has nothing newer. The reply may end early,
//! and the receiver then pulls the rest again. In the express lane, it has only the smallest
//! deltas, and [`OMITTED`] as the length of the others.

use std::collections::BTreeMap;
use std::time::Duration;

use super::compression::{self, BLOCK_LEN};
use super::copies::Store;
use super::earliest;
use super::flow_control::{Pacer, Steps};
use crate::core::types::identity::InstanceId;
use crate::wire::state::{Lane, Message, Piece, Position};

/// A reply takes no further delta once it has this many plain bytes. Smaller replies cost a
/// newcomer more round trips. Larger ones take more memory on both sides, and a receiver applies
/// nothing until it has all of one. Receivers limit replies by this value, so it must not grow.
pub(super) const REPLY_TARGET: usize = 1 << 19;
/// While the replies in memory have more bytes than this, pulls that need another are ignored.
/// Their senders try again. It is eight copies of the default `state_member_max`. With less,
/// newcomers would wait for each other.
const REPLIES_MAX: usize = 32 << 20;
/// The most pieces that one receiver may have waiting. No window is larger.
const QUEUED_MAX: usize = 1024;
/// Plain bytes per second. Compression shares a thread with heartbeats, so it proceeds in short
/// steps. Three times the default `state_rate` keeps the sender busy even with state that
/// compresses well. A much higher rate would leave no pause between blocks.
const COMPRESSION_RATE: usize = 48 << 20;
/// A transfer is kept for at least this long after its last request. It is above a receiver's
/// longest usual timeout. With less, a transfer would start again after a few losses. With more,
/// abandoned replies would use up [`REPLIES_MAX`].
const IDLE_MAX: Duration = Duration::from_secs(5);
/// On a slow link, a transfer is kept for this many of the link's timeouts. In the smallest window,
/// it waits for up to five turns of the receiver's other transfers, and a turn can take eight
/// timeouts. If it were dropped meanwhile, the transfers would start again for ever.
const IDLE_TIMEOUTS_MAX: u32 = 64;
/// A pull whose number is less than this behind the present transfer was delayed. Numbers wrap and
/// start at random, so one that is further behind is taken as new. Any value works that is far
/// above the transfers during one delay, and far below 2³².
const DELAYED_TRANSFERS_MAX: u32 = 1 << 16;
/// The bytes of the length that precedes each delta.
pub(super) const DELTA_PREFIX_LEN: usize = 4;
/// The most that the changed keys in an express reply may have together. A link of 2 Mbit/s carries
/// it in less than a second while all other transfers share it. With less, fewer changes would
/// count as small.
pub(super) const EXPRESS_MAX: usize = 16 << 10;
/// In place of the length of a delta that did not fit into an express reply.
pub(super) const OMITTED: u32 = u32::MAX;

/// The positions of a pull, each with the version that this node had, or `None` if its delta is
/// omitted.
type Contents = Vec<(Position, Option<u64>)>;

fn contents(lane: Lane, after: &[Position], store: &Store) -> Contents {
    let mut contents: Contents =
        after.iter().map(|&at| (at, Some(store.version(at).unwrap_or(0)))).collect();
    if lane == Lane::Main {
        return contents;
    }
    let mut sizes = Vec::new();
    for (index, &at) in after.iter().enumerate() {
        let size = match store.replica(at) {
            Some(replica) => replica.changed_size(at.version, EXPRESS_MAX).unwrap_or(usize::MAX),
            None => 0,
        };
        sizes.push((size, index));
    }
    sizes.sort_unstable();
    let mut total = 0_usize;
    for (size, index) in sizes {
        total = total.saturating_add(size);
        if total > EXPRESS_MAX {
            contents[index].1 = None;
        }
    }
    contents
}

/// The reply to a pull. Neighbours usually ask for the same changes, and then share it.
#[derive(Debug, Clone)]
struct Reply {
    contents: Contents,
    /// Empty once it is all packed.
    plain: Vec<u8>,
    packed_until: usize,
    packed: Vec<u8>,
}

impl Reply {
    fn new(contents: Contents, store: &Store) -> Self {
        let mut plain = Vec::new();
        for &(at, version) in &contents {
            let Some(version) = version else {
                plain.extend(OMITTED.to_le_bytes());
                continue;
            };
            let start = plain.len();
            // The length is filled in once the delta is encoded.
            plain.extend([0; DELTA_PREFIX_LEN]);
            if version > at.version
                && let Some(replica) = store.replica(at)
            {
                replica.encode(at.version, &mut plain);
            }
            let len = (plain.len() - start - DELTA_PREFIX_LEN) as u32;
            plain[start..start + DELTA_PREFIX_LEN].copy_from_slice(&len.to_le_bytes());
            if plain.len() >= REPLY_TARGET {
                break;
            }
        }
        Self { contents, plain, packed_until: 0, packed: Vec::new() }
    }

    fn is_packed(&self) -> bool {
        self.plain.is_empty()
    }

    /// Packs the next block, and returns its plain length.
    fn pack_block(&mut self) -> usize {
        let len = BLOCK_LEN.min(self.plain.len() - self.packed_until);
        compression::pack(&self.plain[self.packed_until..][..len], &mut self.packed);
        self.packed_until += len;
        if self.packed_until == self.plain.len() {
            // This frees the memory, which `clear` would keep.
            self.plain = Vec::new();
        }
        len
    }
}

#[derive(Debug, Clone)]
struct Upload {
    transfer: u32,
    /// The positions of the pull, until its reply is encoded.
    waiting: Option<Vec<Position>>,
    /// `None` after that if the receiver has asked for a transfer that this node does not have, and
    /// is told so.
    reply: Option<u32>,
    /// The pieces to send, each with the stamp of its request.
    queued: BTreeMap<u32, u32>,
    asked_at: Duration,
}

impl Upload {
    /// Whether a piece is asked for and can be sent. The number of pieces is known only once the
    /// whole reply is packed.
    fn is_ready(&self, replies: &BTreeMap<u32, Reply>) -> bool {
        if self.queued.is_empty() || self.waiting.is_some() {
            return false;
        }
        // Without a reply, the receiver is told at once that it is gone.
        let Some(id) = self.reply else { return true };
        replies.get(&id).is_none_or(Reply::is_packed)
    }
}

/// At most one transfer to each neighbour in each lane.
#[derive(Debug, Clone)]
pub(super) struct Uploads {
    uploads: BTreeMap<(InstanceId, Lane), Upload>,
    replies: BTreeMap<u32, Reply>,
    next_reply: u32,
    /// The receiver of the last piece. Receivers take turns.
    last: InstanceId,
    sending: Pacer,
    packing: Pacer,
    /// The receivers that are to be told that their reply is being prepared, each with the transfer
    /// and the stamp of its pull.
    preparing: BTreeMap<InstanceId, (u32, u32)>,
}

impl Uploads {
    pub(super) fn new(rate: usize, first_reply: u32) -> Self {
        Self {
            uploads: BTreeMap::new(),
            replies: BTreeMap::new(),
            next_reply: first_reply,
            last: InstanceId(0),
            sending: Pacer::new(rate),
            packing: Pacer::new(COMPRESSION_RATE),
            preparing: BTreeMap::new(),
        }
    }

    #[cfg(test)]
    pub(super) fn set_compression_rate(&mut self, bytes_per_second: usize) {
        self.packing = Pacer::new(bytes_per_second);
    }

    pub(super) fn on_pull(
        &mut self,
        now: Duration,
        (from, lane): (InstanceId, Lane),
        transfer: u32,
        stamp: u32,
        credit: u32,
        after: &[Position],
    ) {
        let pieces = (0..credit).map(|index| (index, stamp));
        if let Some(upload) = self.uploads.get_mut(&(from, lane))
            && (upload.reply.is_some() || upload.waiting.is_some())
        {
            if upload.transfer == transfer {
                upload.queued.extend(pieces);
                upload.asked_at = now;
                // The receiver would otherwise give up, and have another neighbour do the same
                // work.
                if !upload.is_ready(&self.replies) {
                    self.preparing.insert(from, (transfer, stamp));
                }
                return;
            }
            // An earlier pull that the network has delayed must not replace the present transfer.
            if upload.transfer.wrapping_sub(transfer) < DELAYED_TRANSFERS_MAX {
                return;
            }
        }
        let upload = Upload {
            transfer,
            waiting: Some(after.to_vec()),
            reply: None,
            queued: pieces.collect(),
            asked_at: now,
        };
        self.uploads.insert((from, lane), upload);
    }

    /// Encodes as many replies as one step allows.
    pub(super) fn encode(&mut self, now: Duration, steps: &mut Steps, store: &Store) {
        while steps.allows(now)
            && let Some((to, after)) =
                self.uploads.iter_mut().find_map(|(to, upload)| Some((*to, upload.waiting.take()?)))
        {
            let (_, lane) = to;
            let contents = contents(lane, &after, store);
            // The same positions and versions give the same bytes, so an existing reply is shared.
            let mut id = self
                .replies
                .iter()
                .find(|(_, reply)| reply.contents == contents)
                .map(|(id, _)| *id);
            if id.is_none() {
                self.drop_unused_replies();
                let held: usize =
                    self.replies.values().map(|reply| reply.plain.len() + reply.packed.len()).sum();
                // The receiver gets no answer, and repeats its pull after a timeout.
                if (held > REPLIES_MAX && lane == Lane::Main) || contents.is_empty() {
                    self.uploads.remove(&to);
                    continue;
                }
                let reply = Reply::new(contents, store);
                steps.spend(now, reply.plain.len());
                self.next_reply = self.next_reply.wrapping_add(1);
                self.replies.insert(self.next_reply, reply);
                id = Some(self.next_reply);
            }
            if let Some(upload) = self.uploads.get_mut(&to) {
                upload.reply = id;
            }
        }
    }

    pub(super) fn has_replies_to_encode(&self) -> bool {
        self.uploads.values().any(|upload| upload.waiting.is_some())
    }

    pub(super) fn on_fetch(
        &mut self,
        now: Duration,
        from: InstanceId,
        transfer: u32,
        stamp: u32,
        pieces: &[u32],
    ) {
        let express = self.uploads.get(&(from, Lane::Express));
        let is_express = express.is_some_and(|upload| upload.transfer == transfer);
        let from = (from, if is_express { Lane::Express } else { Lane::Main });
        // An unknown transfer gets an entry without a reply, so that the receiver is told and need
        // not time out.
        let upload = self.uploads.entry(from).or_insert(Upload {
            transfer,
            waiting: None,
            reply: None,
            queued: BTreeMap::new(),
            asked_at: now,
        });
        // A delayed fetch of an earlier transfer must not disturb the present one.
        if upload.transfer != transfer {
            return;
        }
        let room = QUEUED_MAX.saturating_sub(upload.queued.len());
        for &index in pieces.iter().take(room) {
            upload.queued.insert(index, stamp);
        }
        upload.asked_at = now;
        // An empty fetch says that the receiver has the whole reply.
        if pieces.is_empty() {
            self.uploads.remove(&from);
            self.drop_unused_replies();
        }
    }

    /// Drops the transfers that are idle, or whose receiver is no neighbour any more. `timeout`
    /// gives the timeout of the link to a neighbour, and `None` for any other node.
    pub(super) fn tick(&mut self, now: Duration, timeout: impl Fn(InstanceId) -> Option<Duration>) {
        self.uploads.retain(|(to, _), upload| {
            let Some(timeout) = timeout(*to) else { return false };
            now < upload.asked_at + IDLE_MAX.max(IDLE_TIMEOUTS_MAX * timeout)
        });
        self.drop_unused_replies();
    }

    fn drop_unused_replies(&mut self) {
        self.replies.retain(|id, _| self.uploads.values().any(|upload| upload.reply == Some(*id)));
    }

    /// The next piece, if the rate allows one.
    pub(super) fn poll(&mut self, now: Duration) -> Option<(InstanceId, Piece)> {
        if let Some((to, (transfer, stamp))) = self.preparing.pop_first() {
            return Some((to, Piece::without_reply(transfer, stamp, Piece::PREPARING)));
        }
        while self.packing.allows(now) {
            // The shortest goes first, so that a small write does not wait for a newcomer's copy.
            let unpacked = self.replies.values_mut().filter(|reply| !reply.is_packed());
            let Some(reply) = unpacked.min_by_key(|reply| reply.plain.len() - reply.packed_until)
            else {
                break;
            };
            let plain_len = reply.pack_block();
            self.packing.spend(now, plain_len);
        }
        while self.sending.allows(now) {
            // Receivers take turns in the cyclic order of their ids, starting after the last one.
            let ready =
                self.uploads.iter_mut().filter(|(_, upload)| upload.is_ready(&self.replies));
            // Of one receiver's transfers, that in the express lane comes first.
            let (&(to, lane), upload) =
                ready.min_by_key(|((to, _), _)| to.0.wrapping_sub(self.last.0).wrapping_sub(1))?;
            self.last = to;
            let transfer = upload.transfer;
            let (index, stamp) = upload.queued.pop_first()?;
            let Some((&reply, Reply { packed, .. })) =
                upload.reply.and_then(|id| self.replies.get_key_value(&id))
            else {
                self.uploads.remove(&(to, lane));
                return Some((to, Piece::without_reply(transfer, stamp, Piece::GONE)));
            };
            // A pull may ask for more pieces than the reply has. Those are skipped.
            if let Some(bytes) = packed.chunks(Message::PIECE_LEN).nth(index as usize) {
                self.sending.spend(now, bytes.len());
                let count = packed.len().div_ceil(Message::PIECE_LEN) as u32;
                return Some((
                    to,
                    Piece { transfer, stamp, reply, count, index, bytes: bytes.to_vec() },
                ));
            }
        }
        None
    }

    /// When to [poll](Self::poll) again, after it has returned `None`.
    pub(super) fn next_poll(&self) -> Option<Duration> {
        let can_pack = !self.replies.values().all(Reply::is_packed);
        let can_send = self.uploads.values().any(|upload| upload.is_ready(&self.replies));
        earliest(
            can_pack.then_some(self.packing.ready_at()),
            can_send.then_some(self.sending.ready_at()),
        )
    }
}
