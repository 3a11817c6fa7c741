//! Counts datagrams and bytes by the kind of message.

use std::collections::BTreeMap;

use gossip::Config;
use gossip::wire::{Extension, Head, Item, Message, decode};

/// The IPv4 and UDP headers of a datagram.
pub const HEADERS: u64 = 28;

/// Datagrams, and their bytes including [`HEADERS`].
#[derive(Debug, Clone, Copy, Default)]
pub struct Amount {
    pub datagrams: u64,
    pub bytes: u64,
}

#[derive(Debug, Clone, Default)]
pub struct Traffic(pub BTreeMap<&'static str, Amount>);

impl Traffic {
    pub(super) fn count(&mut self, config: &Config, datagram: &[u8]) {
        let mut items = Vec::new();
        let kind = decode(config, datagram, &mut items)
            .map_or("invalid", |frame| kind(&frame.head, &items));
        let amount = self.0.entry(kind).or_default();
        amount.datagrams += 1;
        amount.bytes += datagram.len() as u64 + HEADERS;
    }
}

fn kind(head: &Head, items: &[Item]) -> &'static str {
    let is_update = |item: &Item| {
        !matches!(
            item,
            Item::Extension(Extension::Pace(_) | Extension::Time(_) | Extension::ViewHash(_))
        )
    };
    match head {
        Head::Heartbeat(_) if items.iter().any(is_update) => "heartbeats with updates",
        Head::Heartbeat(_) => "heartbeats",
        Head::Ping { .. } | Head::Pong { .. } | Head::Probe { .. } | Head::Alive { .. } => "probes",
        Head::Delta if items.iter().all(|item| matches!(item, Item::Opinions(_))) => "opinions",
        Head::Delta if matches!(items, [Item::Extension(Extension::FailureReports(_))]) => {
            "failure reports"
        }
        Head::Delta if matches!(items, [Item::Extension(Extension::ProbeRefused(_))]) => "probes",
        Head::Delta | Head::Summary { .. } | Head::Versions { .. } | Head::Want => "anti-entropy",
        Head::Quorum(envelope) => match envelope.message {
            Message::ObserverPoll { .. } | Message::ObserverReply { .. } => "observer polls",
            Message::Fetch { .. } | Message::Decided { .. } | Message::Snapshot { .. } => "views",
            _ => "between voters",
        },
        _ => "joining and leaving",
    }
}
