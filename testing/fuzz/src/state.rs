//! Datagrams about key/value state, as seeds for the fuzzer. The library builds them only inside a
//! node, so they are spelt out here.

use gossip::wire::{Head, Tag, reseal};

use super::{fixture, sample};

/// The run of node 1: the hash of its boot id.
const RUN: u64 = 0xd3c7_0126_a156_cc12;
/// The kind of item that [`Extension`](gossip::wire::Extension) is, and the kinds of `Extension`
/// for a pull, a piece and a cookie.
const MORE: u8 = 5;
const PULL: u8 = 19;
const PIECE: u8 = 21;
const COOKIE: u8 = 22;
/// Where the items of a delta begin.
const ITEMS_AT: usize = 21;

/// A whole reply: one block of 23 bytes with one delta of 19, which creates the keys `ab` and `ac`.
pub const REPLY: &[u8] =
    b"\x17\x17\x13\0\0\0\x02\x46\x01\x00\x02\x00\x00\x02ab\x011\x02\x00\x01\x01c\x012";

/// One datagram of each kind from node 1, with its name.
pub fn datagrams() -> Vec<(&'static str, Vec<u8>)> {
    let position = |owner: u8, run: u64, version: u8| {
        [&fixture::id(owner).key().0.to_le_bytes()[..], &run.to_le_bytes(), &[version]].concat()
    };
    let heartbeat = sample::datagram(1, &sample::heads().next().expect("the first"));
    vec![
        (
            "state_summary",
            with_item(&heartbeat[..heartbeat.len() - 4], 16, &[7, 0, 0, 0, 0, 0, 0, 0, 1]),
        ),
        ("state_rounds", with_item(&heartbeat[..heartbeat.len() - 4], 23, &[1])),
        ("state_cookie", message(1, COOKIE, &[7, 0, 0, 0, 0, 0, 0, 0, 0])),
        ("state_list", message(1, 17, &[0])),
        ("state_offer", message(1, 18, &[&[0, 1, 1, 1][..], &position(1, RUN, 2), &[70]].concat())),
        (
            "state_pull",
            message(1, PULL, &[&[9, 0, 0, 0, 0, 0, 0, 0, 4, 1][..], &position(1, RUN, 0)].concat()),
        ),
        ("state_fetch", message(1, 20, &[9, 0, 0, 0, 0, 0, 0, 0, 2, 0, 1])),
        ("state_piece", piece(1, Tag(9), REPLY)),
    ]
}

/// The only piece of a reply, cut to 127 bytes so that each length takes one byte.
pub fn piece(from: u8, transfer: Tag, bytes: &[u8]) -> Vec<u8> {
    let bytes = &bytes[..bytes.len().min(127)];
    message(
        from,
        PIECE,
        &[&transfer.0.to_le_bytes()[..], &[0, 0, 0, 0, 1, 0, 0, 0, 1, 0, bytes.len() as u8], bytes]
            .concat(),
    )
}

/// The transfer that a datagram starts, if it is a short pull.
pub fn pulled(datagram: &[u8]) -> Option<Tag> {
    match datagram.get(ITEMS_AT - 1..)? {
        &[12, MORE, PULL, _, a, b, c, d, ..] => Some(Tag(u32::from_le_bytes([a, b, c, d]))),
        _ => None,
    }
}

/// The echo that node `from` sends if the datagram is a challenge.
pub fn echo(from: u8, datagram: &[u8]) -> Option<Vec<u8>> {
    match datagram.get(ITEMS_AT - 1..)? {
        [12, MORE, COOKIE, 9, cookie @ .., 0, _, _, _, _] => {
            Some(message(from, COOKIE, &[cookie, &[1]].concat()))
        }
        _ => None,
    }
}

fn message(from: u8, kind: u8, body: &[u8]) -> Vec<u8> {
    with_item(&sample::datagram(from, &Head::Delta)[..ITEMS_AT], kind, body)
}

fn with_item(start: &[u8], kind: u8, body: &[u8]) -> Vec<u8> {
    let mut datagram = [start, &[MORE, kind, body.len() as u8], body, &[0; 4]].concat();
    reseal(&fixture::config(), &mut datagram);
    datagram
}
