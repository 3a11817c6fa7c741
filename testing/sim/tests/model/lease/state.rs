//! A state of the model: the hosts, the vouchers and messages in flight, and the chain of views.

use std::collections::BTreeSet;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use gossip::core::Now;
use gossip::core::quorum::{Delta, Durable, Epoch, LeaseLength, Quorum, Subject, View};

use super::resource::Resource;
use crate::explore::key;
use crate::stubs::LastProposal;

#[derive(Clone)]
pub struct Host {
    pub quorum: Arc<Quorum<LastProposal>>,
    /// What a crash leaves on the disk, if that may differ from what the voter believes.
    pub lost: Option<Arc<Durable>>,
    pub now: Now,
    pub key: u64,
}

impl Host {
    pub fn with(&self, act: impl FnOnce(&mut Quorum<LastProposal>)) -> Self {
        let mut quorum = (*self.quorum).clone();
        act(&mut quorum);
        Self::of(quorum, self.lost.clone(), self.now)
    }

    pub fn of(quorum: Quorum<LastProposal>, lost: Option<Arc<Durable>>, now: Now) -> Self {
        let key = key(|into| {
            quorum.gist(into);
            lost.hash(into);
        });
        Self { quorum: Arc::new(quorum), lost, now, key }
    }

    pub fn epoch(&self) -> Epoch {
        self.quorum.view().map_or(Epoch::FIRST, |view| view.epoch)
    }
}

/// A voucher in flight.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Parcel {
    pub voter: u8,
    pub holder: u8,
    pub voter_config: Epoch,
    pub length: LeaseLength,
    /// How many ticks ago the holder sent the heartbeat that this voucher answers.
    pub age: u32,
}

/// A message that stays in flight for ever, to all hosts that it concerns.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SentMessage {
    Certificate(u8, Subject, Epoch),
    Sealed(u8, Epoch, Option<Epoch>),
}

#[derive(Clone)]
pub struct State {
    pub chain: Vec<Link>,
    pub hosts: Vec<Host>,
    pub parcels: BTreeSet<Parcel>,
    pub sent: BTreeSet<SentMessage>,
    /// Which host has received which message since its last view or start.
    pub delivered: BTreeSet<(u8, SentMessage)>,
    /// How often voters have restarted, if that is limited.
    pub restarted: u32,
    pub resource: Option<Resource>,
    /// Whether the last holder has exited.
    pub exited: bool,
}

#[derive(Clone)]
pub struct Link {
    pub view: Arc<View>,
    pub hash: u64,
    pub delta: Option<Delta>,
}

impl State {
    pub fn tip(&self) -> &Link {
        &self.chain[self.chain.len() - 1]
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, into: &mut H) {
        for link in &self.chain {
            link.hash.hash(into);
        }
        for host in &self.hosts {
            host.key.hash(into);
        }
        self.parcels.hash(into);
        self.sent.hash(into);
        self.delivered.hash(into);
        self.restarted.hash(into);
        self.resource.hash(into);
        self.exited.hash(into);
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        key(|into| self.hash(into)) == key(|into| other.hash(into))
    }
}

impl fmt::Debug for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let at: Vec<_> =
            self.hosts.iter().map(|host| (host.epoch(), host.quorum.quorum_status())).collect();
        write!(f, "{:?} {at:?} {:?} {:?}", self.tip().view, self.parcels, self.sent)
    }
}
