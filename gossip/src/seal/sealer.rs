//! Between a node and its network: which entry to speak to whom, and what to believe of what arrives.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::frame::{self, COUNT_MAX, Outside};
use super::keys::{Keys, Listed};
use super::peers::{Peers, Shown, by_tag};
use crate::config::{Cluster, Config};
use crate::core::identity::Life;
use crate::wire::{self, Minor, Reject, Tag};
use crate::{DATAGRAM_MAX, Identity};

/// Seals what one node sends, and opens what it receives. The rules are in the [module](super).
///
/// The node must leave room in its datagrams ([`ConfigBuilder::sealed`](crate::ConfigBuilder::sealed)).
///
/// ```
/// use gossip::seal::{Keys, Sealer};
/// use gossip::wire::{Encoder, Head};
/// use gossip::{BootId, Config, DATAGRAM_MAX, Identity, Incarnation, NodeId, StorageId};
///
/// let config = Config::builder("golden").sealed(true).build()?;
/// let keys = Keys::parse(b"key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", config.cluster())?;
/// let node = |name| Ok::<_, gossip::IdError>(Identity {
///     id: NodeId::new(name)?,
///     storage: StorageId::default(),
///     incarnation: Incarnation::FIRST,
///     boot: BootId([7; 16]), // from the system's randomness, really
/// });
/// let (a, b) = (node("a")?, node("b")?);
/// let (mut of_a, mut of_b) = (Sealer::new(&config, keys.clone(), &a), Sealer::new(&config, keys, &b));
///
/// let mut plain = [0; DATAGRAM_MAX];
/// let len = Encoder::new(&config, &mut plain, a.life(), b.life().tag(), &Head::Who).finish();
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
    life: Life,
    /// The count of the last datagram that this life has sealed.
    count: u64,
    peers: Peers,
    /// Who has said something since the last answers that was not meant for this very life, and in which entry.
    callers: BTreeMap<u64, Entry>,
    out: Box<[u8; DATAGRAM_MAX]>,
}

impl Sealer {
    /// How many callers get an answer at a time in the entry of their question. The core has no more answers than that.
    const CALLERS_MAX: usize = 1024;

    /// For the first life of a node.
    pub fn new(config: &Config, keys: Keys, identity: &Identity) -> Self {
        Self {
            cluster: config.cluster.clone(),
            keys,
            life: identity.life(),
            count: 0,
            peers: Peers::default(),
            callers: BTreeMap::new(),
            out: Box::new([0; DATAGRAM_MAX]),
        }
    }

    /// The node begins another life. What was said to the former one counts no longer.
    pub fn begin(&mut self, identity: &Identity) {
        // Another life counts from the beginning, but the same one must not.
        if identity.life() != self.life {
            self.life = identity.life();
            self.count = 0;
            self.peers = Peers::default();
            self.callers.clear();
        }
    }

    /// The present keys.
    pub fn keys(&self) -> &Keys {
        &self.keys
    }

    /// Uses another list from now on.
    pub fn set_keys(&mut self, keys: Keys) {
        self.keys = keys;
    }

    /// In which entry each life last spoke to this one.
    pub fn heard(&self) -> impl Iterator<Item = (Life, Entry)> {
        self.peers.iter().map(|(life, peer)| (life, peer.shown.used))
    }

    /// What a datagram is sealed with, as anybody can read there, if it looks like one.
    pub fn entry_of(datagram: &[u8]) -> Option<Entry> {
        let outside = Outside::of(datagram).ok()?;
        Some(if outside.sealed { Entry::Key(outside.key) } else { Entry::Plain })
    }
}

/// What the next process of an incarnation needs so that it repeats no nonce and accepts no replay.
#[cfg(feature = "tokio")]
#[derive(Debug, Clone, Default, serde::Serialize, serde::Deserialize)]
pub(crate) struct Counts {
    sent: u64,
    received: BTreeMap<u64, u64>,
}

#[cfg(feature = "tokio")]
impl Sealer {
    pub(crate) fn counts(&self) -> Counts {
        Counts { sent: self.count, received: self.peers.next_floors() }
    }

    pub(crate) fn continue_after(&mut self, counts: Counts) {
        (self.count, self.peers.floors) = (counts.sent, counts.received);
    }
}

/// Receiving.
impl Sealer {
    /// Opens a datagram in place. Returns the length of the plain one that is there afterwards, for
    /// [`handle_datagram`](crate::core::Node::handle_datagram).
    ///
    /// # Errors
    ///
    /// [`Reject`] if it is not from a member, or was seen before. It has changed nothing then.
    pub fn open(&mut self, datagram: &mut [u8]) -> Result<usize, Reject> {
        let outside = Outside::of(datagram)?;
        let (len, used, named) = if outside.sealed {
            let key = self.keys.key(outside.key).ok_or(Reject::Key)?;
            let (len, named) = frame::open(&self.cluster, key, &outside, datagram)?;
            if !self.peers.is_new(outside.from, outside.count) {
                // A machine that was set back to a snapshot counts from there, and may call for help. Nobody believes a call before
                // its sender has answered, so old copies do no harm.
                return if frame::is_call(datagram) { Ok(len) } else { Err(Reject::Replay) };
            }
            (len, Entry::Key(outside.key), named)
        } else {
            wire::frame::open(&self.cluster, datagram)?;
            if self.keys.is_closed() {
                return Err(Reject::Key);
            }
            (datagram.len(), Entry::Plain, frame::named(&outside, datagram))
        };
        let shown = Shown { used, named, reads: outside.reads };
        let count = outside.sealed.then_some(outside.count);
        self.note(outside.from, frame::receiver(datagram), shown, count);
        Ok(len)
    }

    fn note(&mut self, from: Life, to: Tag, shown: Shown, count: Option<u64>) {
        if from == self.life {
            return;
        }
        if to == self.life.tag() {
            self.peers.hear(from, shown, count);
            return;
        }
        count.into_iter().for_each(|count| self.peers.overhear(from, count));
        if self.callers.len() < Self::CALLERS_MAX {
            self.callers.insert(from.0, shown.used);
        }
    }
}

/// Sending.
impl Sealer {
    /// Seals a datagram of the node, and hands `send` one or several that carry it.
    pub fn seal(&mut self, plain: &[u8], mut send: impl FnMut(&[u8])) {
        if plain.len() < frame::PLAIN_MIN {
            return;
        }
        let to = frame::receiver(plain);
        match self.choose(to) {
            Choice::One { at, names } => self.seal_in(at, names, plain, &mut send),
            // The newest comes last, so that it is what the receiver goes by.
            Choice::Each => {
                (0..self.keys.listed().len()).rev().for_each(|at| self.seal_in(at, None, plain, &mut send));
            }
        }
    }

    /// Notes that all answers to what has been opened have been sealed.
    pub fn answered(&mut self) {
        self.callers.clear();
    }

    /// What to speak to the life with this tag.
    fn choose(&self, to: Tag) -> Choice {
        let place = |entry: Entry| self.keys.entries().position(|known| known == entry);
        if let Some(at) = by_tag(&self.callers, to).and_then(|&used| place(used)) {
            return Choice::One { at, names: None };
        }
        let Some(peer) = self.peers.by_tag(to) else {
            // Too many callers to remember them all: nobody is to get more bytes than he has sent.
            let full = self.callers.len() >= Self::CALLERS_MAX;
            return if full { Choice::One { at: 0, names: None } } else { Choice::Each };
        };
        let Shown { used, named, reads } = peer.shown;
        let Some(at) = place(used).into_iter().chain(named.and_then(place)).min() else {
            return Choice::Each;
        };
        let names = self.keys.entries().next().filter(|_| at > 0 && reads >= Minor::MORE);
        Choice::One { at, names }
    }

    fn seal_in(&mut self, at: usize, names: Option<Entry>, plain: &[u8], send: &mut impl FnMut(&[u8])) {
        let sealed = match (&self.keys.listed()[at], names) {
            (Listed::Plain, None) => return send(plain),
            (Listed::Plain, Some(entry)) => frame::name(&self.cluster, plain, entry, &mut self.out),
            (Listed::Key(key), names) => {
                // No nonce is ever used twice.
                if self.count >= COUNT_MAX {
                    return;
                }
                self.count += 1;
                self.count += u64::from(self.count.is_multiple_of(2) != wire::looks_like_heartbeat(plain));
                frame::seal(key, plain, self.count, names, &mut self.out)
            }
        };
        debug_assert!(sealed.is_some(), "the node leaves room for this");
        sealed.into_iter().for_each(|len| send(&self.out[..len]));
    }
}

enum Choice {
    /// This entry, and the name of a newer one.
    One { at: usize, names: Option<Entry> },
    /// One copy in each entry.
    Each,
}
