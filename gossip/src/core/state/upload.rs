//! The sending side of transfers: it prepares replies, and sends exactly the pieces that receivers ask for.
//!
//! A reply has one delta for each position of the pull, in order, each after its length as four little-endian bytes. The length is
//! zero if this node has nothing newer. The reply may end early, and the receiver then pulls the rest again.

use std::collections::BTreeMap;
use std::time::Duration;

use super::compression::{self, BLOCK_LEN};
use super::congestion::{Pacer, Steps};
use super::store::Store;
use crate::core::types::identity::InstanceId;
use crate::wire::state::{Message, Piece, Position};

/// A reply takes no further delta once it has this many plain bytes.
pub(super) const REPLY_TARGET: usize = 1 << 19;
/// While the replies in memory have more bytes than this, pulls that need another are ignored. Their senders try again.
const REPLIES_MAX: usize = 32 << 20;
/// The most pieces that one receiver may have waiting. No window is larger.
const QUEUED_MAX: usize = 1024;
/// Plain bytes per second. Compression shares a thread with heartbeats, so it proceeds in short steps.
const COMPRESSION_RATE: usize = 48 << 20;
/// How long a transfer is kept after its last request.
const IDLE_MAX: Duration = Duration::from_secs(5);

/// The reply to a pull. Neighbours usually ask for the same changes, and then share it.
#[derive(Debug, Clone)]
struct Reply {
    /// The positions of the pull, each with the version that this node had.
    contents: Vec<(Position, u64)>,
    /// Empty once it is all packed.
    plain: Vec<u8>,
    packed_until: usize,
    packed: Vec<u8>,
}

impl Reply {
    fn new(contents: Vec<(Position, u64)>, store: &Store) -> Self {
        let mut plain = Vec::new();
        for &(at, version) in &contents {
            let start = plain.len();
            plain.extend([0; 4]);
            if let Some(replica) = store.replica(at).filter(|_| version > at.version) {
                replica.encode(at.version, &mut plain);
            }
            let len = (plain.len() - start - 4) as u32;
            plain[start..start + 4].copy_from_slice(&len.to_le_bytes());
            if plain.len() >= REPLY_TARGET {
                break;
            }
        }
        Self { contents, plain, packed_until: 0, packed: Vec::new() }
    }

    /// Packs the next block, and returns its plain length.
    fn pack_block(&mut self) -> usize {
        let len = BLOCK_LEN.min(self.plain.len() - self.packed_until);
        compression::pack(&self.plain[self.packed_until..][..len], &mut self.packed);
        self.packed_until += len;
        if self.packed_until == self.plain.len() {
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
    /// `None` after that if the receiver has asked for a transfer that this node does not have, and is told so.
    reply: Option<u32>,
    /// The pieces to send, each with the stamp of its request.
    queued: BTreeMap<u32, u32>,
    asked_at: Duration,
}

/// At most one transfer to each neighbour.
#[derive(Debug, Clone)]
pub(super) struct Uploads {
    uploads: BTreeMap<InstanceId, Upload>,
    replies: BTreeMap<u32, Reply>,
    next_reply: u32,
    /// The receiver of the last piece. Receivers take turns.
    last: InstanceId,
    sending: Pacer,
    packing: Pacer,
    /// The receivers that are to be told that their reply is being prepared, each with the transfer and the stamp of its pull.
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
        from: InstanceId,
        (transfer, stamp): (u32, u32),
        (credit, after): (u32, &[Position]),
    ) {
        let pieces = (0..credit).map(|index| (index, stamp));
        match self.uploads.get_mut(&from).filter(|upload| upload.reply.is_some() || upload.waiting.is_some())
        {
            Some(upload) if upload.transfer == transfer => {
                upload.queued.extend(pieces);
                upload.asked_at = now;
                // The receiver would otherwise give up, and have another neighbour do the same work.
                if self.uploads.get(&from).is_some_and(|upload| !self.is_ready(upload)) {
                    self.preparing.insert(from, (transfer, stamp));
                }
                return;
            }
            // A recent pull that the network has delayed.
            Some(upload) if upload.transfer.wrapping_sub(transfer) < 1 << 16 => return,
            _ => {}
        }
        let (waiting, queued) = (Some(after.to_vec()), pieces.collect());
        self.uploads.insert(from, Upload { transfer, waiting, reply: None, queued, asked_at: now });
    }

    /// Encodes as many replies as one step allows.
    pub(super) fn encode(&mut self, now: Duration, steps: &mut Steps, store: &Store) {
        while steps.allows(now)
            && let Some((to, after)) =
                self.uploads.iter_mut().find_map(|(to, upload)| Some((*to, upload.waiting.take()?)))
        {
            let with_version = |at| (at, store.replica(at).map_or(0, |replica| replica.version));
            let contents: Vec<_> = after.into_iter().map(with_version).collect();
            let mut id = self.replies.iter().find(|(_, reply)| reply.contents == contents).map(|(id, _)| *id);
            if id.is_none() {
                self.drop_unused_replies();
                let held: usize =
                    self.replies.values().map(|reply| reply.plain.len() + reply.packed.len()).sum();
                if held > REPLIES_MAX || contents.is_empty() {
                    self.uploads.remove(&to);
                    continue;
                }
                let reply = Reply::new(contents, store);
                steps.spend(now, reply.plain.len());
                self.next_reply = self.next_reply.wrapping_add(1);
                self.replies.insert(self.next_reply, reply);
                id = Some(self.next_reply);
            }
            self.uploads.entry(to).and_modify(|upload| upload.reply = id);
        }
    }

    pub(super) fn has_replies_to_encode(&self) -> bool {
        self.uploads.values().any(|upload| upload.waiting.is_some())
    }

    pub(super) fn on_fetch(
        &mut self,
        now: Duration,
        from: InstanceId,
        (transfer, stamp): (u32, u32),
        pieces: &[u32],
    ) {
        let unknown =
            || Upload { transfer, waiting: None, reply: None, queued: BTreeMap::new(), asked_at: now };
        let upload = self.uploads.entry(from).or_insert_with(unknown);
        if upload.transfer != transfer {
            return;
        }
        upload.queued.extend(
            pieces.iter().take(QUEUED_MAX.saturating_sub(upload.queued.len())).map(|&index| (index, stamp)),
        );
        upload.asked_at = now;
        if pieces.is_empty() {
            self.uploads.remove(&from);
            self.drop_unused_replies();
        }
    }

    /// Drops the transfers that are idle, or whose receiver is no neighbour any more.
    pub(super) fn tick(&mut self, now: Duration, is_neighbour: impl Fn(InstanceId) -> bool) {
        self.uploads.retain(|to, upload| now < upload.asked_at + IDLE_MAX && is_neighbour(*to));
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
            let unpacked = self.replies.values_mut().filter(|reply| !reply.plain.is_empty());
            let Some(reply) = unpacked.min_by_key(|reply| reply.plain.len() - reply.packed_until) else {
                break;
            };
            self.packing.spend(now, reply.pack_block());
        }
        while self.sending.allows(now) {
            let ready = self.uploads.iter().filter(|(_, upload)| self.is_ready(upload)).map(|(to, _)| *to);
            self.last = ready.min_by_key(|to| to.0.wrapping_sub(self.last.0).wrapping_sub(1))?;
            let upload = self.uploads.get_mut(&self.last)?;
            let (transfer, (index, stamp)) = (upload.transfer, upload.queued.pop_first()?);
            let Some((reply, packed)) =
                upload.reply.and_then(|id| Some((id, &self.replies.get(&id)?.packed)))
            else {
                self.uploads.remove(&self.last);
                return Some((self.last, Piece::without_reply(transfer, stamp, Piece::GONE)));
            };
            if let Some(bytes) = packed.chunks(Message::PIECE_LEN).nth(index as usize) {
                self.sending.spend(now, bytes.len());
                let count = packed.len().div_ceil(Message::PIECE_LEN) as u32;
                return Some((
                    self.last,
                    Piece { transfer, stamp, reply, count, index, bytes: bytes.to_vec() },
                ));
            }
        }
        None
    }

    fn is_ready(&self, upload: &Upload) -> bool {
        let reply = || upload.reply.and_then(|id| self.replies.get(&id));
        !upload.queued.is_empty()
            && upload.waiting.is_none()
            && reply().is_none_or(|reply| reply.plain.is_empty())
    }

    /// When to [poll](Self::poll) again, after it has returned `None`.
    pub(super) fn next_poll(&self) -> Option<Duration> {
        let packs =
            self.replies.values().any(|reply| !reply.plain.is_empty()).then(|| self.packing.ready_at());
        let sends =
            self.uploads.values().any(|upload| self.is_ready(upload)).then(|| self.sending.ready_at());
        packs.into_iter().chain(sends).min()
    }
}
