//! The round trips that each host has completed, as its datagrams show them.

use std::collections::BTreeMap;

use gossip::wire::{Head, InstanceId, Tag, decode};
use gossip::{Config, Identity};

use crate::Nanos;

#[derive(Debug, Clone, Default)]
pub struct Answers {
    last: BTreeMap<(usize, InstanceId), LastAnswers>,
    /// When each host last read a heartbeat of any other.
    heartbeats: BTreeMap<usize, Nanos>,
}

/// When a host last read these from one incarnation. Zero if it never did.
#[derive(Debug, Clone, Copy, Default)]
pub struct LastAnswers {
    /// A reply to a probe, or a new acknowledgement of a heartbeat.
    pub any: Nanos,
    /// A reply to a probe, and one that came through a relay.
    pub reply: Nanos,
    pub relayed: Nanos,
    /// A heartbeat, which is no answer.
    pub heartbeat: Nanos,
    /// The newest acknowledged heartbeat, with the incarnation that sent it.
    acknowledged: (Tag, u64),
}

impl Answers {
    /// Records a datagram that a host has read. A heartbeat that its node has ignored, such as one
    /// from a stranger, is no answer. Its acknowledgement is still new when the next repeats it.
    pub(crate) fn record(
        &mut self,
        config: &Config,
        (host, own): (usize, &Identity),
        bytes: &[u8],
        is_accepted_heartbeat: bool,
        now: Nanos,
    ) {
        let Ok(frame) = decode(config, bytes, &mut Vec::new()) else { return };
        if frame.to != own.instance_id().tag() {
            return;
        }
        match frame.head {
            Head::Pong { origin, .. } if origin == own.id.key() => {
                let last = self.last.entry((host, frame.from)).or_default();
                *last = LastAnswers { any: now, reply: now, ..*last };
            }
            Head::Alive { instance_id: replier, .. } => {
                let last = self.last.entry((host, replier)).or_default();
                *last = LastAnswers { any: now, reply: now, relayed: now, ..*last };
            }
            Head::Heartbeat(beat) => {
                self.heartbeats.insert(host, now);
                let last = self.last.entry((host, frame.from)).or_default();
                last.heartbeat = now;
                let (tag, newest) = last.acknowledged;
                if let Some(ack) = beat.ack.filter(|ack| tag != frame.to || ack.seq.get() > newest)
                    && is_accepted_heartbeat
                {
                    *last =
                        LastAnswers { any: now, acknowledged: (frame.to, ack.seq.get()), ..*last };
                }
            }
            _ => {}
        }
    }

    pub fn last(&self, host: usize, of: InstanceId) -> LastAnswers {
        self.last.get(&(host, of)).copied().unwrap_or_default()
    }

    pub fn last_heartbeat(&self, host: usize) -> Option<Nanos> {
        self.heartbeats.get(&host).copied()
    }
}
