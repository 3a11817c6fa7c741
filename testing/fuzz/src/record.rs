//! The invariants of reading any bytes as the record in a store.

use std::time::Duration;

use gossip::core::{DATAGRAM_MAX, Node, Setup};
use gossip::member::{BootId, StorageId};
use gossip::store::{Record, StoreReply, StoreRequest, Version};
use gossip::{Identity, Incarnation, Metadata, NodeId};

use super::fixture::config;

/// Checks the bytes unchanged, which nearly always fails the checksum, and again with a corrected
/// one.
pub fn check(bytes: &[u8]) {
    check_record(bytes);
    if let Some((body, _)) = bytes.split_last_chunk::<4>() {
        check_record(&[body, &crc32c::crc32c(body).to_le_bytes()].concat());
    }
}

/// A record that decodes is encoded to one that is equal. A node that keeps reading it does not
/// panic, and writes only valid records.
fn check_record(bytes: &[u8]) {
    let Ok(record) = Record::decode(bytes) else { return };
    assert_eq!(Record::decode(&record.encode()), Ok(record));
    let mut node = node();
    for second in [0, 0, 1, 3, 5, 5, 70, 70, 140] {
        let now = Duration::from_secs(second).into();
        node.handle_timeout(now);
        match node.poll_store() {
            Some(StoreRequest::Swap { record, .. }) => {
                Record::decode(&record).expect("a node writes only valid records");
                node.handle_store(now, StoreReply::Swapped(Some(Version::new("2"))));
            }
            Some(_) => {
                node.handle_store(now, StoreReply::Read(Some((Version::new("1"), bytes.to_vec()))));
            }
            None => {}
        }
        while node.poll_transmit(&mut [0; DATAGRAM_MAX]).is_some() {}
    }
}

fn node() -> Node {
    let identity = Identity {
        id: NodeId::new("n1").expect("a name"),
        storage: StorageId([1; 16]),
        incarnation: Incarnation::FIRST,
        boot: BootId([1; 16]),
    };
    let (addr, metadata) = (([10, 0, 0, 1], 7000).into(), Metadata::default());
    let setup = Setup {
        config: config(),
        identity,
        addr,
        seeds: Vec::new(),
        metadata,
        durable: Default::default(),
        rng_seed: 1,
    };
    Node::with_store(Duration::ZERO.into(), setup, None)
}

/// A record with an entry in each of its parts. The node writes the registration and the claim,
/// which only it can construct.
pub fn sample() -> Record {
    let mut node = node();
    let mut written = |second: u64, found: Option<Vec<u8>>| {
        let now = Duration::from_secs(second).into();
        node.handle_timeout(now);
        assert_eq!(node.poll_store(), Some(StoreRequest::Read));
        node.handle_store(now, StoreReply::Read(found.map(|bytes| (Version::new("1"), bytes))));
        let Some(StoreRequest::Swap { record, .. }) = node.poll_store() else {
            panic!("it writes")
        };
        node.handle_store(now, StoreReply::Swapped(None));
        Record::decode(&record).expect("valid")
    };
    let mut claim = written(0, None).claim.expect("a missing record is claimed");
    let mut record = written(1, Some(Record::default().encode()));
    (claim.id, claim.record_lost) = (7, false);
    let view = super::fixture::later_view();
    record.decisions = vec![(0x0123_4567_89ab_cdef, gossip::core::quorum::Delta::AbortJoint)];
    // The golden bytes have this value.
    record.last_takeover = gossip::lease::Epoch::try_from(1).expect("in range");
    (record.view, record.claim) = (Some(view.into()), Some(claim));
    record
}
