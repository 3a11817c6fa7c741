//! Short forms: voters, owners, addresses, and the one moment at which everything happens.

use std::net::SocketAddr;
use std::time::Duration;

use gossip::core::Minor;
use gossip::member::StorageId;
use gossip::{Identity, Incarnation, NodeId};

use crate::stubs::{NOTHING, Sees};

pub const VOTERS: u8 = 3;

pub fn name(of: &str) -> NodeId {
    NodeId::new(of).unwrap()
}

pub fn addr(of: u8) -> SocketAddr {
    SocketAddr::from(([127, 0, 0, 1], u16::from(of) + 1))
}

/// Has heard every node, and has no opinion of any.
pub const NO_SUSPICIONS: Sees<'static> = Sees { heard: &|of| Some(owner(of.clone())), ..NOTHING };

pub fn owner(id: NodeId) -> Identity {
    Identity {
        id,
        storage: StorageId::default(),
        incarnation: Incarnation::FIRST,
        boot: Minor::announce([9; 11]),
    }
}

pub const NOW: Duration = Duration::from_hours(1);
