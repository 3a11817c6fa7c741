//! Chooses the key for each outgoing datagram, and authenticates each incoming one.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::frame::{self, COUNT_MAX, Header};
use super::keys::{Keys, Listed};
use super::peers::{KeyOffer, Peers, by_tag};
use super::window::BULK_FROM;
use crate::Identity;
use crate::codec::limits::DATAGRAM_MAX;
use crate::config::{Cluster, Config};
use crate::core::types::identity::InstanceId;
use crate::wire::{self, Reject, Tag};

/// Encrypts the datagrams that one node sends, and decrypts those that it receives. The
/// [module](crate::crypto) has the rules.
///
/// The node must leave room for the overhead in its datagrams
/// ([`ConfigBuilder::sealed`](crate::ConfigBuilder::sealed)).
///
/// ```
/// use gossip::crypto::{Keys, Sealer};
/// # use gossip::wire::{Encoder, Head};
/// use gossip::core::DATAGRAM_MAX;
/// use gossip::member::{BootId, StorageId};
/// use gossip::{Config, Identity, Incarnation, NodeId};
///
/// let config = Config::builder("golden").sealed(true).build()?;
/// let keys = Keys::parse(b"key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", config.cluster())?;
/// let node = |name| Ok::<_, gossip::error::IdError>(Identity {
///     id: NodeId::new(name)?,
///     storage: StorageId::default(),
///     incarnation: Incarnation::FIRST,
///     boot: BootId([7; 16]), // a real node uses random bytes
/// });
/// let (a, b) = (node("a")?, node("b")?);
/// let (mut of_a, mut of_b) = (
///     Sealer::new(&config, keys.clone(), &a), Sealer::new(&config, keys, &b)
/// );
///
/// let mut plain = [0; DATAGRAM_MAX]; // the node writes a datagram of `len` bytes here
/// # let len = Encoder::new(&config, &mut plain, a.instance_id(), b.instance_id().tag(), &Head::Who).finish();
/// let mut sent = Vec::new();
/// of_a.seal(&plain[..len], |datagram| sent.push(datagram.to_vec()));
/// let arrived = &mut sent[0];
/// assert_eq!(arrived.len(), len + 18);
/// let opened = of_b.open(arrived).map(|len| &arrived[..len]);
/// assert_eq!(opened, Ok(&plain[..len]));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone)]
pub struct Sealer {
    cluster: Cluster,
    keys: Keys,
    instance: InstanceId,
    /// The count of the last datagram that this incarnation encrypted.
    count: u64,
    /// The same for datagrams with key/value state, less [`BULK_FROM`].
    bulk_count: u64,
    peers: Peers,
    /// Senders of pending requests that were not addressed to this incarnation, and the entry that
    /// each used.
    requesters: BTreeMap<u64, Entry>,
    out: Box<[u8; DATAGRAM_MAX]>,
}

impl Sealer {
    /// The most such senders that are tracked at a time. The core queues no more replies than this.
    const REQUESTERS_MAX: usize = 1024;

    /// Creates the state for a node's first incarnation.
    pub fn new(config: &Config, keys: Keys, identity: &Identity) -> Self {
        Self {
            cluster: config.cluster.clone(),
            keys,
            instance: identity.instance_id(),
            count: 0,
            bulk_count: 0,
            peers: Peers::default(),
            requesters: BTreeMap::new(),
            out: Box::new([0; DATAGRAM_MAX]),
        }
    }

    /// Switches to a new incarnation of the node, and discards the state of the previous one.
    pub fn begin(&mut self, identity: &Identity) {
        // Only a new instance id may restart the count, because otherwise nonces would repeat.
        if identity.instance_id() != self.instance {
            self.instance = identity.instance_id();
            self.count = 0;
            self.bulk_count = 0;
            self.peers = Peers::default();
            self.requesters.clear();
        }
    }

    /// The current keys.
    pub fn keys(&self) -> &Keys {
        &self.keys
    }

    /// Replaces the key list.
    pub fn set_keys(&mut self, keys: Keys) {
        self.keys = keys;
    }

    /// The entry that each peer last used in a datagram to this incarnation.
    pub fn heard(&self) -> impl Iterator<Item = (InstanceId, Entry)> {
        self.peers.iter().map(|(instance, peer)| (instance, peer.offer.used))
    }

    /// The entry that a datagram's header claims, without authenticating it. `None` if the header
    /// is invalid.
    pub fn entry_of(datagram: &[u8]) -> Option<Entry> {
        let header = Header::parse(datagram).ok()?;
        Some(if header.sealed { Entry::Key(header.key) } else { Entry::Plain })
    }
}

/// What the next process of an incarnation needs so that it repeats no nonce and accepts no replay.
#[derive(Debug, Clone, Default, serde::Serialize, serde::Deserialize)]
pub(crate) struct Counts {
    sent: u64,
    received: BTreeMap<u64, u64>,
}

impl Sealer {
    pub(crate) fn counts(&self) -> Counts {
        Counts { sent: self.count.max(self.bulk_count), received: self.peers.next_floors() }
    }

    pub(crate) fn continue_after(&mut self, counts: Counts) {
        self.count = counts.sent;
        self.bulk_count = counts.sent;
        self.peers.continue_after(counts.received);
    }
}

/// Receiving.
impl Sealer {
    /// Authenticates and decrypts a datagram in place. Returns the length of the resulting
    /// plaintext datagram, for [`handle_datagram`](crate::core::Node::handle_datagram).
    ///
    /// # Errors
    ///
    /// `Reject` if the datagram is not authentic, or is a replay. The state of the `Sealer` is then
    /// unchanged.
    pub fn open(&mut self, datagram: &mut [u8]) -> Result<usize, Reject> {
        let header = Header::parse(datagram)?;
        let (len, used, advertised) = if header.sealed {
            let key = self.keys.key(header.key).ok_or(Reject::Key)?;
            // The count is looked at only once it is authentic, so that a forged datagram is never
            // reported as a replay.
            let (len, advertised) = frame::open(&self.cluster, key, &header, datagram)?;
            if !self.peers.is_new(header.from, header.count) {
                // A machine restored from a snapshot reuses counts, and must still be able to send
                // join requests. A replayed one is harmless, because a node trusts a join request
                // only after its sender has replied.
                return if frame::is_unaddressed_join(datagram) {
                    Ok(len)
                } else {
                    Err(Reject::Replay)
                };
            }
            (len, Entry::Key(header.key), advertised)
        } else {
            // The frame is checked first, so that a stray or corrupt datagram is not reported as a
            // missing key.
            wire::frame::open(&self.cluster, datagram)?;
            if self.keys.is_closed() {
                return Err(Reject::Key);
            }
            (datagram.len(), Entry::Plain, frame::advertised(&header, datagram))
        };
        let offer = KeyOffer { used, advertised };
        let count = header.sealed.then_some(header.count);
        self.record_sender(header.from, frame::receiver(datagram), offer, count);
        Ok(len)
    }

    fn record_sender(&mut self, from: InstanceId, to: Tag, offer: KeyOffer, count: Option<u64>) {
        // A datagram of this node that was reflected back says nothing about a peer.
        if from == self.instance {
            return;
        }
        if to == self.instance.tag() {
            self.peers.record(from, offer, count);
            return;
        }
        // This may be a replay of traffic between other nodes, so it adds no peer. Only its reply
        // needs to know the entry.
        if let Some(count) = count {
            self.peers.record_misaddressed(from, count);
        }
        if self.requesters.len() < Self::REQUESTERS_MAX {
            self.requesters.insert(from.0, offer.used);
        }
    }
}

/// Sending.
impl Sealer {
    /// Encrypts an outgoing datagram, and passes each resulting copy to `send`.
    pub fn seal(&mut self, plain: &[u8], mut send: impl FnMut(&[u8])) {
        if plain.len() < frame::PLAIN_MIN {
            return;
        }
        let to = frame::receiver(plain);
        match self.choose(to) {
            Choice::One { index, advertises } => {
                self.seal_with(index, advertises, plain, &mut send);
            }
            // The newest entry is sent last, because the receiver goes by the latest datagram.
            Choice::Each => {
                for index in (0..self.keys.listed().len()).rev() {
                    self.seal_with(index, None, plain, &mut send);
                }
            }
        }
    }

    /// Call this after sealing all replies to the datagrams opened so far.
    pub fn answered(&mut self) {
        self.requesters.clear();
    }

    /// Chooses the entry for the peer with this tag.
    fn choose(&self, to: Tag) -> Choice {
        if let Some(&used) = by_tag(&self.requesters, to)
            && let Some(index) = self.keys.entries().position(|entry| entry == used)
        {
            return Choice::One { index, advertises: None };
        }
        let Some(peer) = self.peers.by_tag(to) else {
            // If the table of requesters is full, this may be one of them: send a single copy, to
            // avoid amplification.
            let full = self.requesters.len() >= Self::REQUESTERS_MAX;
            return if full { Choice::One { index: 0, advertises: None } } else { Choice::Each };
        };
        let KeyOffer { used, advertised } = peer.offer;
        // The list is ordered newest first, so this is the newest entry that both sides have.
        let Some(index) =
            self.keys.entries().position(|entry| entry == used || Some(entry) == advertised)
        else {
            return Choice::Each;
        };
        // A peer that has the newest entry too switches to it once it is advertised.
        let advertises = if index > 0 { self.keys.entries().next() } else { None };
        Choice::One { index, advertises }
    }

    fn seal_with(
        &mut self,
        index: usize,
        advertises: Option<Entry>,
        plain: &[u8],
        send: &mut impl FnMut(&[u8]),
    ) {
        let sealed = match (&self.keys.listed()[index], advertises) {
            (Listed::Plain, None) => return send(plain),
            (Listed::Plain, Some(entry)) => {
                frame::advertise(&self.cluster, plain, entry, &mut self.out)
            }
            (Listed::Key(key), advertises) => {
                let is_bulk = wire::classify::is_state_message(plain);
                let (count, first) =
                    if is_bulk { (&mut self.bulk_count, BULK_FROM) } else { (&mut self.count, 0) };
                // Stop sending rather than reuse a nonce.
                if *count >= COUNT_MAX - BULK_FROM {
                    return;
                }
                *count += 1;
                // Heartbeats get the even counts, so that a receiver can tell them apart without
                // decrypting them.
                if count.is_multiple_of(2) != wire::looks_like_heartbeat(plain) {
                    *count += 1;
                }
                frame::seal(key, plain, first + *count, advertises, &mut self.out)
            }
        };
        debug_assert!(sealed.is_some(), "the node leaves room for this");
        if let Some(len) = sealed {
            send(&self.out[..len]);
        }
    }
}

enum Choice {
    /// Use the entry at this index, and perhaps advertise a newer one.
    One { index: usize, advertises: Option<Entry> },
    /// Send one copy per entry.
    Each,
}
