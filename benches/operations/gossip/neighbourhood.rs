//! A node that knows many members, and the heartbeats that it exchanges with its neighbours.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use gossip::core::{DATAGRAM_MAX, Node, Now, Setup};
use gossip::member::{BootId, StorageId, Version};
use gossip::wire::{
    Ack, Count, Encoder, Head, Heartbeat, HeartbeatInterval, InstanceId, Micros, QuorumStatus, Tag,
};
use gossip::{Config, Identity, Incarnation, Metadata, NodeId, Opinion, Record, Status};

pub(crate) const INTERVAL: Duration = Duration::from_millis(100);

/// A datagram on its way to the node.
pub(crate) type Datagram = (SocketAddr, Vec<u8>);

pub(crate) struct Neighbourhood {
    pub(crate) node: Node,
    config: Config,
    own: InstanceId,
    neighbours: Vec<(SocketAddr, InstanceId)>,
    now: Duration,
    /// The sequence numbers of the neighbours' last heartbeat, and of the node's own.
    seq: u64,
    own_seq: u64,
    buf: Box<[u8; DATAGRAM_MAX]>,
}

impl Neighbourhood {
    /// Creates a node that has known this many members, itself included, for a thousand intervals.
    pub(crate) fn warmed(members: u16) -> Self {
        let mut settled = Self::new(members);
        let mut sent = 0;
        for _ in 0..1_000 {
            sent += settled.tick();
            let datagrams = settled.heartbeats();
            settled.handle(&datagrams);
        }
        // Make sure that the right thing is measured: the node trusts its neighbours and sends them
        // heartbeats.
        let trusted = settled.node.members().filter(|m| m.opinion == Some(Opinion::Trust)).count();
        assert!(
            trusted == settled.neighbours.len() && sent >= 1_000 * trusted,
            "{trusted} trusted, {sent} sent"
        );
        settled
    }

    fn new(members: u16) -> Self {
        let config =
            Config::builder("bench").interval(INTERVAL).build().unwrap_or_else(|e| panic!("{e}"));
        let own = record(0);
        let now = Duration::ZERO;
        let setup = Setup {
            config: config.clone(),
            identity: own.identity.clone(),
            addr: own.addr,
            seeds: Vec::new(),
            metadata: own.metadata.clone(),
            durable: Default::default(),
            rng_seed: 1,
        };
        let mut node = Node::new(Now::from(now), setup);
        node.introduce(Now::from(now), (1..members).map(record));
        // The node has an opinion of exactly those members that it observes.
        let observed = node.members().filter(|member| member.opinion.is_some());
        let neighbours =
            observed.map(|m| (m.record.addr, m.record.identity.instance_id())).collect();
        let buf = Box::new([0; DATAGRAM_MAX]);
        Self {
            node,
            config,
            own: own.identity.instance_id(),
            neighbours,
            now,
            seq: 0,
            own_seq: 0,
            buf,
        }
    }

    /// Runs the node's timers until each neighbour has had its turn, and writes what it sends.
    /// Returns the number of datagrams.
    pub(crate) fn tick(&mut self) -> usize {
        let mut sent = 0;
        while let Some(due) = self.node.poll_timeout().filter(|_| sent < self.neighbours.len()) {
            self.now = self.now.max(due);
            self.node.handle_timeout(Now::from(self.now));
            sent += self.drain();
        }
        self.own_seq += 1;
        sent
    }

    /// Returns the heartbeats that all neighbours send a quarter of an interval later.
    pub(crate) fn heartbeats(&mut self) -> Vec<Datagram> {
        self.seq += 1;
        self.now += INTERVAL / 4;
        let head = Head::Heartbeat(heartbeat((self.seq, self.own_seq), self.now));
        let to = self.own.tag();
        self.neighbours
            .iter()
            .map(|&(addr, from)| (addr, encoded(&self.config, from, to, &head)))
            .collect()
    }

    pub(crate) fn handle(&mut self, datagrams: &[Datagram]) {
        for (from, bytes) in datagrams {
            self.node.handle_datagram(Now::from(self.now), *from, bytes);
        }
    }

    fn drain(&mut self) -> usize {
        let mut sent = 0;
        while self.node.poll_transmit(&mut self.buf).is_some() {
            sent += 1;
        }
        while self.node.poll_event().is_some() {}
        sent
    }
}

/// An ordinary heartbeat without updates, with its own number and the one that it acknowledges.
pub(crate) fn heartbeat((seq, acked): (u64, u64), sent: Duration) -> Heartbeat {
    Heartbeat {
        seq: Count::clamped(seq),
        sent: Micros::of(sent),
        interval: HeartbeatInterval::clamped(INTERVAL),
        ack: Some(Ack { seq: Count::clamped(acked), held: 20_000 }),
        ack_lag: 1,
        quorum_status: QuorumStatus::Unvoted,
        epoch: None,
        returning: false,
        voucher: None,
        survey: None,
    }
}

pub(crate) fn encoded(config: &Config, from: InstanceId, to: Tag, head: &Head) -> Vec<u8> {
    let mut buf = [0; DATAGRAM_MAX];
    let len = Encoder::new(config, &mut buf, from, to, head).finish();
    buf[..len].to_vec()
}

pub(crate) fn record(number: u16) -> Arc<Record> {
    let [high, low] = number.to_be_bytes();
    let id = NodeId::new(format!("node-{number}")).unwrap_or_else(|e| panic!("{e}"));
    Arc::new(Record {
        identity: Identity {
            id,
            storage: StorageId::default(),
            incarnation: Incarnation::FIRST,
            boot: BootId(u128::from(number).to_be_bytes()),
        },
        version: Version::FIRST,
        addr: SocketAddr::from(([10, 0, high, low], 7000)),
        status: Status::Running,
        metadata: Metadata::default(),
    })
}
