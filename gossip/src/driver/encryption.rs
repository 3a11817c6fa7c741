//! The task's use of the cluster's keys: it encrypts and decrypts datagrams, applies new keys, and
//! reports which are in use.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use super::command::{KeyRequest, KeysInUse};
use super::error::KeyFileError;
use super::key_file::{KeyFile, Reader};
use crate::core::driver_api::{Counts, Entry, Keys, Sealer};
use crate::core::{Node as Core, Now};
use crate::log;
use crate::wire::{InstanceId, Reject};
use crate::{Config, Event, Identity, Member};

pub(super) fn reply_without_keys(request: KeyRequest) {
    match request {
        // Callers may have stopped waiting.
        KeyRequest::InUse(answer) => _ = answer.send(None),
        KeyRequest::Reload(answer) | KeyRequest::Apply(_, Some(answer)) => {
            _ = answer.send(Err(KeyFileError::None));
        }
        KeyRequest::Apply(_, None) => {}
    }
}

/// How new keys reach the node.
#[derive(Debug)]
pub(super) enum KeySource {
    Watched(Reader),
    /// A node on a virtual host has no thread that could watch the file.
    OnRequest(KeyFile),
}

/// The keys of a running node.
#[derive(Debug)]
pub(super) struct Encryption {
    sealer: Sealer,
    source: KeySource,
    problem: Option<KeyFileError>,
    /// When an unknown key was last reported.
    reported: Option<Duration>,
}

impl Encryption {
    /// The minimum time between reports of an unknown key. Any host can cause one, so less would
    /// let it fill the log.
    const REPORT_INTERVAL: Duration = Duration::from_mins(1);

    pub(super) fn new(config: &Config, keys: Keys, identity: &Identity, source: KeySource) -> Self {
        Self { sealer: Sealer::new(config, keys, identity), source, problem: None, reported: None }
    }

    pub(super) fn begin(&mut self, identity: &Identity) {
        self.sealer.begin(identity);
    }

    /// Whether there are several entries, of which another node may lack one.
    pub(super) fn is_rotating(&self) -> bool {
        self.sealer.keys().entries().count() > 1
    }

    pub(super) fn counts(&self) -> Counts {
        self.sealer.counts()
    }

    pub(super) fn continue_after(&mut self, counts: Counts) {
        self.sealer.continue_after(counts);
    }

    /// Decrypts a datagram in place. A rejected datagram is counted, and an unknown key is also
    /// reported, with a rate limit.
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
                // The core counts the plain datagram, so only the overhead is added here.
                counters.received_bytes += sealed_len - len as u64;
                Ok(&datagram[..len])
            }
            Err(reason) => {
                // The core never sees this datagram, so all of it is counted here.
                counters.received += 1;
                counters.received_bytes += sealed_len;
                counters.reject(reason);
                let due = self.reported.is_none_or(|at| now.boot >= at + Self::REPORT_INTERVAL);
                if reason != Reject::Key || !due {
                    return Err(None);
                }
                self.reported = Some(now.boot);
                Err(Sealer::entry_of(datagram).map(|entry| Event::KeyUnknown { from, entry }))
            }
        }
    }

    /// Encrypts a datagram from the core, and calls `send` for each resulting datagram.
    pub(super) fn seal(&mut self, core: &mut Core, plain: &[u8], mut send: impl FnMut(&[u8])) {
        let (mut sent, mut sent_bytes) = (0, 0);
        self.sealer.seal(plain, |datagram| {
            sent += 1;
            sent_bytes += datagram.len() as u64;
            send(datagram);
        });
        // The core has already counted the plain datagram.
        let counters = core.counters_mut();
        counters.sent = counters.sent + sent - 1;
        counters.sent_bytes = counters.sent_bytes + sent_bytes - plain.len() as u64;
    }

    /// Notes that all replies to the decrypted datagrams have been encrypted.
    pub(super) fn answered(&mut self) {
        self.sealer.answered();
    }

    pub(super) fn handle(&mut self, core: &Core, request: KeyRequest) {
        match request {
            // Callers may have stopped waiting.
            KeyRequest::InUse(answer) => _ = answer.send(Some(self.in_use(core))),
            KeyRequest::Reload(answer) => match &self.source {
                KeySource::Watched(reader) => reader.reload(answer),
                KeySource::OnRequest(file) => {
                    self.handle(core, KeyRequest::Apply(file.read(), Some(answer)));
                }
            },
            KeyRequest::Apply(outcome, answer) => {
                let taken = outcome.map(|keys| self.set_keys(keys));
                if let Err(error) = &taken {
                    let advice = "the node keeps its current keys";
                    let error = error.in_full();
                    log::defer(move || tracing::warn!(error, advice, "gossip.key_file_refused"));
                }
                self.problem = taken.as_ref().err().cloned();
                if let Some(answer) = answer {
                    _ = answer.send(taken);
                }
            }
        }
    }

    fn set_keys(&mut self, keys: Keys) {
        if !keys.entries().eq(self.sealer.keys().entries()) {
            let keys = format!("{keys:?}");
            log::defer(move || tracing::info!(%keys, "gossip.keys_changed"));
        }
        self.sealer.set_keys(keys);
    }

    fn in_use(&self, core: &Core) -> KeysInUse {
        let heard: BTreeMap<InstanceId, Entry> = self.sealer.heard().collect();
        let mut entries: Vec<_> =
            self.sealer.keys().entries().map(|entry| (entry, Vec::new())).collect();
        let mut unheard = Vec::new();
        for Member { record, .. } in core.members() {
            if record.identity == *core.identity() {
                continue;
            }
            let id = record.identity.id.clone();
            let Some(&entry) = heard.get(&record.identity.instance_id()) else {
                unheard.push(id);
                continue;
            };
            match entries.iter_mut().find(|(known, _)| *known == entry) {
                Some((_, members)) => members.push(id),
                // The member was last heard with a key that this node has removed since.
                None => entries.push((entry, vec![id])),
            }
        }
        for (_, members) in &mut entries {
            members.sort_unstable();
        }
        unheard.sort_unstable();
        KeysInUse { entries, unheard, problem: self.problem.clone() }
    }
}
