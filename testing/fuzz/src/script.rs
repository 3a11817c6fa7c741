//! The invariants of a node under any sequence of inputs.
//!
//! The first byte of an input selects the node's stored state, and whether writes complete
//! immediately. A script of steps follows. Each step has four bytes, two of which give the length
//! of the datagram or message after them. Every datagram gets a correct checksum, and every message
//! an envelope with the fixture's cluster id.

use std::sync::Arc;
use std::time::Duration;

use allocation_counter::measure;
use gossip::NodeId;
use gossip::core::quorum::{Load, Message, View};
use gossip::core::{DATAGRAM_MAX, Node, Now};
use gossip::metrics::Counters;
use gossip::state::Batch;
use gossip::wire::{self, Head, InstanceId, Tag, reseal};

use super::fixture::{self, Disk, EVENTS_MAX, MEMBERS_MAX, addr, config};
use super::{messages, sample, state};

/// The peak memory of a node: a full outbox of 1,024 datagrams of 1,200 bytes, its membership state
/// and, while a write hangs, a few thousand messages of about that size and some views.
const MEMORY_MAX: u64 = 8 << 20;
/// The limits on pending work in the quorum, and on the bytes of two snapshots.
const LOAD_MAX: Load = Load {
    outputs: 4096,
    adopted: 64,
    rounds: 128,
    polls: 64,
    requests: 256,
    decisions: 64,
    snapshots: 1 << 18,
};
/// How many datagrams may wait to be sent.
const OUTBOX_MAX: usize = 1024;

/// The size of the key/value state that a script leaves the node with.
pub fn state_size(script: &[u8]) -> usize {
    let size = |node: Node| Some(node.state()?.iter().map(|(_, state)| state.size()).sum());
    run(script).and_then(size).unwrap_or(0)
}

/// Runs a script on a node that knows a few others. Returns the node's counters.
pub fn check(script: &[u8]) -> Counters {
    let mut counters = Counters::default();
    let peak = measure(|| counters = run(script).map(|node| node.counters()).unwrap_or_default())
        .bytes_max;
    assert!(peak <= MEMORY_MAX, "{peak} bytes");
    counters
}

fn run(script: &[u8]) -> Option<Node> {
    let (&setting, mut script) = script.split_first()?;
    let disks = [Disk::None, Disk::New, Disk::Founded, Disk::Later];
    let mut driver = Driver {
        node: fixture::node(disks[usize::from(setting) % disks.len()]),
        now: Duration::ZERO,
        fast: setting & 4 == 0,
        writing: false,
        newest: None,
        pulled: Tag(0),
        echoes: Default::default(),
    };
    while let Some((&[sender, action, len_low, len_high], rest)) = script.split_first_chunk() {
        let len = usize::from(u16::from_le_bytes([len_low, len_high])).min(rest.len());
        let (datagram, rest) = rest.split_at(len);
        script = rest;
        driver.advance(sender >> 4);
        driver.act(sender & 0x0f, action >> 1, datagram);
        // A driver may fail to drain the node. That must not cost more memory.
        if action & 1 == 0 {
            driver.drain();
        }
    }
    driver.drain();
    Some(driver.node)
}

/// The header of a script: the node's stored state, and whether writes complete immediately.
pub fn header(disk: Disk, fast: bool) -> Vec<u8> {
    vec![disk as u8 | u8::from(!fast) << 2]
}

/// One step of a script: time passes (see [`Driver::advance`]), then a datagram arrives.
pub fn step(from: u8, wait: u8, datagram: &[u8]) -> Vec<u8> {
    act(from, wait, 0, datagram)
}

/// One step with a message that is adapted to the node's view (see [`Driver::adapt`]).
pub fn message_step(from: u8, wait: u8, message: &Message) -> Vec<u8> {
    act(from, wait, ADAPTED_MESSAGE, &wire::pack(message))
}

/// One step with any action (see [`Driver::act`]).
pub fn act(from: u8, wait: u8, action: u8, bytes: &[u8]) -> Vec<u8> {
    let len = u16::try_from(bytes.len()).expect("a datagram's length").to_le_bytes();
    [&[wait << 4 | from, action << 1, len[0], len[1]], bytes].concat()
}

/// The codes of the actions that seeds use.
pub const BEGIN_WRITE: u8 = 9;
pub const WRITTEN: u8 = 10;
pub const NOT_WRITTEN: u8 = 11;
pub const ACQUIRE: u8 = 12;
pub const RELEASE: u8 = 13;
pub const CHANGE: u8 = 14;
const MESSAGE: u8 = 15;
const ADAPTED_MESSAGE: u8 = 16;
/// The bytes are the reply to the node's last pull.
pub const STATE_REPLY: u8 = 17;
pub const WRITE_STATE: u8 = 18;
/// The sender returns the last cookie that the node has sent it.
pub const STATE_ECHO: u8 = 19;
pub const REFUSED: u8 = 24;

struct Driver {
    node: Node,
    now: Duration,
    /// Whether each write is completed at once.
    fast: bool,
    /// Whether a write has begun and not ended.
    writing: bool,
    /// The newest view that adapted `Decided` messages have led to.
    newest: Option<Arc<View>>,
    /// The last transfer of state that the node has started.
    pulled: Tag,
    /// The answer to the last challenge to each known node.
    echoes: [Vec<u8>; fixture::KNOWN as usize],
}

impl Driver {
    /// Advances the time by anything from zero to about a day.
    fn advance(&mut self, wait: u8) {
        let wait_ms = [
            0,
            1,
            10,
            30,
            60,
            100,
            110,
            200,
            400,
            1000,
            3000,
            10_000,
            60_000,
            600_000,
            3_600_000,
            100_000_000,
        ];
        self.now += Duration::from_millis(wait_ms[usize::from(wait) % wait_ms.len()]);
    }

    fn act(&mut self, sender: u8, action: u8, datagram: &[u8]) {
        let now = Now { wall: Some(self.now), ..Now::from(self.now) };
        let node = &mut self.node;
        match action {
            // The node may refuse a command.
            1 => _ = node.leave(now),
            2 => _ = node.set_metadata(now, "k", &sender.to_string()),
            3 => _ = node.remove_metadata(now, "k"),
            4 => _ = node.announce_pause(now, Duration::from_secs(u64::from(sender))),
            5 => _ = node.resume(now),
            6 => _ = node.set_addr(now, addr(sender)),
            7 => node.set_seeds(now, vec![addr(sender)]),
            8 => node.introduce(now, [fixture::record(sender)]),
            REFUSED => node.handle_port_unreachable(now, addr(sender), now.boot),
            BEGIN_WRITE => self.writing |= node.poll_write().is_some(),
            WRITTEN | NOT_WRITTEN if std::mem::take(&mut self.writing) => {
                node.handle_written(now, action == WRITTEN);
            }
            WRITTEN | NOT_WRITTEN => {}
            ACQUIRE => _ = node.acquire(now, &lease(sender)),
            RELEASE => _ = node.release(now, &lease(sender)),
            CHANGE => {
                let names: Vec<NodeId> = (0..=sender)
                    .map(|number| fixture::record(number).identity.id.clone())
                    .collect();
                _ = node.change_voters(now, &names);
            }
            MESSAGE | ADAPTED_MESSAGE => {
                let Ok(message) = wire::unpack::<Message>(datagram) else { return };
                let message = if action == ADAPTED_MESSAGE { self.adapt(message) } else { message };
                let head = Head::Quorum(Box::new(messages::envelope(sender, message)));
                self.deliver(now, sender, sample::datagram(sender, &head));
            }
            STATE_REPLY => self.deliver(now, sender, state::piece(sender, self.pulled, datagram)),
            STATE_ECHO => {
                self.deliver(
                    now,
                    sender,
                    self.echoes.get(usize::from(sender)).cloned().unwrap_or_default(),
                );
            }
            WRITE_STATE => {
                _ = node.write_state(
                    now,
                    &Batch::new().set_with_ttl(sender.to_string(), datagram, self.now),
                );
            }
            // Any other action delivers a datagram.
            _ => self.deliver(now, sender, datagram.to_vec()),
        }
        self.write_if_fast(now);
        // Handle due timers as a driver would. A timer that is always due would make the driver
        // spin.
        for _ in 0..64 {
            if self.node.poll_timeout().is_none_or(|due| due > now.boot) {
                return;
            }
            self.node.handle_timeout(now);
            self.write_if_fast(now);
        }
        panic!("{:?} and still due at {:?}", now.boot, self.node.poll_timeout());
    }

    /// Corrects the checksum and the receiver, since a node without storage has a different
    /// instance id than in the samples.
    fn deliver(&mut self, now: Now, sender: u8, mut datagram: Vec<u8>) {
        let tag = |instance: InstanceId| instance.tag().0.to_le_bytes();
        if let Some(to) = datagram.get_mut(16..20).filter(|to| **to == tag(fixture::instance(0))) {
            to.copy_from_slice(&tag(self.node.identity().instance_id()));
        }
        reseal(&config(), &mut datagram);
        self.node.handle_datagram(now, addr(sender), &datagram);
    }

    fn write_if_fast(&mut self, now: Now) {
        for _ in 0..64 {
            if !self.fast || self.writing || self.node.poll_write().is_none() {
                return;
            }
            self.node.handle_written(now, true);
        }
        panic!("the node never stops writing");
    }

    /// Adapts a message to the node's stored view, or a `Decided` to the newest view, so that the
    /// node does not discard it.
    fn adapt(&mut self, message: Message) -> Message {
        let Some(stored) = self.node.quorum().view().cloned() else { return message };
        match message {
            Message::Register { message, .. } => {
                Message::Register { base: stored.epoch, hash: stored.hash(), message }
            }
            Message::Decided { delta, .. } => {
                let newest = self
                    .newest
                    .take()
                    .filter(|newest| newest.epoch > stored.epoch)
                    .unwrap_or(stored);
                self.newest = Some(newest.after(&delta).unwrap_or_else(|_| newest.clone()));
                Message::Decided { epoch: newest.epoch.next(), before: newest.hash(), delta }
            }
            Message::JointProgress { certified, .. } => Message::JointProgress {
                epoch: stored.epoch,
                certified: certified.map(|_| stored.voter_config.since),
            },
            Message::Certificate { subject, since } => {
                let suspension = stored.suspended.get(&subject.id);
                Message::Certificate { since: suspension.map_or(since, |s| s.since), subject }
            }
            other => other,
        }
    }

    fn drain(&mut self) {
        let mut buf = [0; DATAGRAM_MAX];
        let mut sent = 0;
        while let Some(transmit) = self.node.poll_transmit(&mut buf) {
            sent += 1;
            self.pulled = state::pulled(&buf[..transmit.len]).unwrap_or(self.pulled);
            if let Some(to) = (0..fixture::KNOWN).find(|&known| addr(known) == transmit.to)
                && let Some(echo) = state::echo(to, &buf[..transmit.len])
            {
                self.echoes[usize::from(to)] = echo;
            }
            assert!(
                transmit.len <= DATAGRAM_MAX && sent <= OUTBOX_MAX,
                "{sent} datagrams, {transmit:?}"
            );
        }
        let events = std::iter::from_fn(|| self.node.poll_event()).take(EVENTS_MAX + 2).count();
        // One additional event reports how many were lost.
        assert!(events <= EVENTS_MAX + 1, "{events} events");
        let members = self.node.members().inspect(|m| assert!(m.accusers <= MEMBERS_MAX)).count();
        assert!(members <= MEMBERS_MAX, "{members} members");
        let (load, max) = (self.node.quorum().load(), LOAD_MAX);
        assert!(load.outputs <= max.outputs && load.adopted <= max.adopted, "{load:?}");
        assert!(load.rounds <= max.rounds && load.polls <= max.polls, "{load:?}");
        assert!(load.requests <= max.requests, "{load:?}");
        assert!(load.decisions <= max.decisions && load.snapshots <= max.snapshots, "{load:?}");
    }
}

fn lease(number: u8) -> NodeId {
    NodeId::new(format!("lease {number}")).expect("a name")
}
