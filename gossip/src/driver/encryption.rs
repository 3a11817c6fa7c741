//! What the task does with the cluster's keys: it seals and opens datagrams, takes new keys over, and tells who uses which.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use tokio::sync::oneshot;

use super::error::KeyFileError;
use super::key_file::{Outcome, Reader};
use crate::core::Node as Core;
use crate::seal::{Counts, Entry, Keys, Sealer};
use crate::wire::{InstanceId, Reject};
use crate::{Config, Event, Identity, NodeId, Now};

/// Says whether a file has been taken over.
pub(crate) type Answer = oneshot::Sender<Result<(), KeyFileError>>;

/// What handles and the reader of the file ask.
#[derive(Debug)]
pub(crate) enum Ask {
    /// Who uses which key?
    Use(oneshot::Sender<Option<KeysInUse>>),
    /// Read the file now.
    Reload(Answer),
    /// Use what was read, and answer whoever has asked for it.
    Take(Outcome, Option<Answer>),
}

/// The keys of a node, and who speaks to it in which. See [`Node::keys`](crate::Node::keys).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct KeysInUse {
    /// The entries of the list that the node uses, the newest first, each with the members whose latest datagram to this node was
    /// spoken in it. An entry that is no longer on the list comes last, as long as a member was not heard in another one since.
    pub entries: Vec<(Entry, Vec<NodeId>)>,
    /// Members that have not spoken to this node in their present life, or not in a present life of this node.
    pub unheard: Vec<NodeId>,
    /// Why the file, as it is now, was not taken over. The node goes on with the list that it had.
    pub problem: Option<KeyFileError>,
}

/// Answers for a node without keys.
pub(super) fn refuse(ask: Ask) {
    match ask {
        // Callers may have stopped waiting.
        Ask::Use(answer) => _ = answer.send(None),
        Ask::Reload(answer) | Ask::Take(_, Some(answer)) => _ = answer.send(Err(KeyFileError::None)),
        Ask::Take(_, None) => {}
    }
}

/// The keys of a running node.
#[derive(Debug)]
pub(super) struct Sealing {
    sealer: Sealer,
    reader: Reader,
    problem: Option<KeyFileError>,
    /// When strangers were last reported.
    reported: Option<Duration>,
}

impl Sealing {
    const REPORT_EVERY: Duration = Duration::from_secs(60);

    pub(super) fn new(config: &Config, keys: Keys, identity: &Identity, reader: Reader) -> Self {
        Self { sealer: Sealer::new(config, keys, identity), reader, problem: None, reported: None }
    }

    pub(super) fn begin(&mut self, identity: &Identity) {
        self.sealer.begin(identity);
    }

    pub(super) fn counts(&self) -> Counts {
        self.sealer.counts()
    }

    pub(super) fn continue_after(&mut self, counts: Counts) {
        self.sealer.continue_after(counts);
    }

    /// Opens a datagram in place, and returns the plain one. What is refused is counted, and reported now and then if it is spoken in
    /// something that this node does not hear.
    pub(super) fn open<'a>(
        &mut self,
        core: &mut Core,
        now: Now,
        from: SocketAddr,
        datagram: &'a mut [u8],
    ) -> Result<&'a [u8], Option<Event>> {
        let (counters, sealed_len) = (core.counters_mut(), datagram.len() as u64);
        match self.sealer.open(datagram) {
            Ok(len) => {
                counters.received_bytes += sealed_len - len as u64;
                Ok(&datagram[..len])
            }
            Err(reason) => {
                counters.received += 1;
                counters.received_bytes += sealed_len;
                counters.reject(reason);
                let due = self.reported.is_none_or(|at| now.boot >= at + Self::REPORT_EVERY);
                if reason != Reject::Key || !due {
                    return Err(None);
                }
                self.reported = Some(now.boot);
                Err(Sealer::entry_of(datagram).map(|entry| Event::KeyUnknown { from, entry }))
            }
        }
    }

    /// Seals a datagram of the core, and hands `send` what carries it.
    pub(super) fn seal(&mut self, core: &mut Core, plain: &[u8], mut send: impl FnMut(&[u8])) {
        let (mut sent, mut sent_bytes) = (0, 0);
        self.sealer.seal(plain, |datagram| {
            sent += 1;
            sent_bytes += datagram.len() as u64;
            send(datagram);
        });
        // The core has counted the plain one.
        let counters = core.counters_mut();
        counters.sent = counters.sent + sent - 1;
        counters.sent_bytes = counters.sent_bytes + sent_bytes - plain.len() as u64;
    }

    /// All answers to what was opened have been sealed.
    pub(super) fn answered(&mut self) {
        self.sealer.answered();
    }

    pub(super) fn obey(&mut self, core: &Core, ask: Ask) {
        match ask {
            // Callers may have stopped waiting.
            Ask::Use(answer) => _ = answer.send(Some(self.in_use(core))),
            Ask::Reload(answer) => self.reader.ask(answer),
            Ask::Take(outcome, answer) => {
                let taken = outcome.map(|keys| self.take(keys));
                if let Err(error) = &taken {
                    let advice = "the node goes on with the keys that it has";
                    tracing::warn!(error = error.in_full(), advice, "gossip.key_file_refused");
                }
                self.problem = taken.as_ref().err().cloned();
                _ = answer.map(|answer| answer.send(taken));
            }
        }
    }

    fn take(&mut self, keys: Keys) {
        if !keys.entries().eq(self.sealer.keys().entries()) {
            tracing::info!(?keys, "gossip.keys_changed");
        }
        self.sealer.set_keys(keys);
    }

    fn in_use(&self, core: &Core) -> KeysInUse {
        let heard: BTreeMap<InstanceId, Entry> = self.sealer.heard().collect();
        let mut entries: Vec<_> = self.sealer.keys().entries().map(|entry| (entry, Vec::new())).collect();
        let mut unheard = Vec::new();
        let others = core.members().map(|member| member.record).filter(|r| r.identity != *core.identity());
        for record in others {
            let id = record.identity.id.clone();
            let Some(&entry) = heard.get(&record.identity.instance_id()) else {
                unheard.push(id);
                continue;
            };
            match entries.iter_mut().find(|(known, _)| *known == entry) {
                Some((_, members)) => members.push(id),
                None => entries.push((entry, vec![id])),
            }
        }
        entries.iter_mut().for_each(|(_, members)| members.sort_unstable());
        unheard.sort_unstable();
        KeysInUse { entries, unheard, problem: self.problem.clone() }
    }
}
