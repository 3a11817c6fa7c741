//! Each kind of invalid state file gives its own error, and none leads to a start with empty state.

use super::format::{CHECKSUM_LEN, HEAD_LEN};
use std::assert_matches;
use std::fs;

use super::directory::*;
use super::*;
use crate::Identity;
use crate::core::quorum::{ClusterId, Delta, InitialVoters, LeaseLength, Setting, View, Voters};
use crate::core::register::{Acceptor, Ballot, Round};
use crate::wire::{self, Minor};

const FRESH: StorageId = StorageId([7; 16]);

fn id(name: &str) -> NodeId {
    NodeId::new(name).expect("a good name")
}

fn open(dir: &Path) -> Result<Storage, StorageError> {
    Storage::open(Platform::default(), dir, "demo", &id("n1"), FRESH)
}

/// A hard state in which every field is set.
fn promised() -> Durable {
    let voters = || {
        let mut voters = Voters::default();
        for n in 1..=3_u8 {
            assert!(voters.insert(StorageId([n; 16]), id(&format!("n{n}"))), "there is room");
        }
        voters
    };
    let lease_length = LeaseLength::clamped(std::time::Duration::from_secs(1));
    let first = View::first(ClusterId(0x5eed), voters(), lease_length);
    let owner = Identity {
        id: id("n1"),
        storage: StorageId([1; 16]),
        incarnation: Incarnation::FIRST,
        boot: crate::member::BootId([8; 16]),
    };
    let view = first.after(&Delta::Acquire { lease: id("db"), owner, request: 1 }).expect("free");
    let ballot = Ballot {
        round: Round::default(),
        proposer: StorageId([2; 16]),
        incarnation: Incarnation::FIRST,
    };
    Durable {
        initial_voters: Some(InitialVoters { voters: voters(), lease_length }),
        view: Some(view),
        acceptor: Acceptor { promised: Some(ballot), accepted: Some((ballot, Delta::AbortJoint)) },
        lease_length_max: Some(lease_length),
    }
}

/// A directory whose state file has seen three starts and some promises.
fn used_dir() -> (tempfile::TempDir, Vec<u8>) {
    let dir = tempfile::tempdir().expect("a temporary directory");
    let mut storage = open(dir.path()).expect("opens");
    for _ in 0..3 {
        storage.next_incarnation(0).expect("writes");
    }
    storage.store(promised()).expect("writes");
    let bytes = fs::read(dir.path().join(STATE)).expect("the state");
    (dir, bytes)
}

/// Writes `bytes` to the state file, and returns the error on opening it. The file must stay as it
/// was.
fn refused(dir: &Path, bytes: &[u8]) -> StorageError {
    fs::write(dir.join(STATE), bytes).expect("written");
    let error = open(dir).expect_err("refused");
    assert_eq!(fs::read(dir.join(STATE)).expect("still there"), bytes);
    assert!(
        error.to_string().contains(&dir.join(STATE).display().to_string()),
        "names the file: {error}"
    );
    error
}

#[test]
fn incarnations_grow_over_restarts_and_above_what_others_have_seen() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    for expected in 1..=3 {
        let mut storage = open(dir.path()).expect("opens");
        assert_eq!(storage.id(), FRESH);
        assert_eq!(storage.next_incarnation(0).expect("writes").get(), expected);
    }
    let mut storage =
        Storage::open(Platform::default(), dir.path(), "demo", &id("n1"), StorageId([9; 16]))
            .expect("opens");
    assert_eq!(storage.id(), FRESH, "the id of the first start stays");
    assert_eq!(storage.next_incarnation(41).expect("writes").get(), 42);
    assert_eq!(storage.next_incarnation(7).expect("writes").get(), 43);
}

#[test]
fn the_format_never_changes_within_a_version() {
    let dir = tempfile::tempdir().expect("a temporary directory");
    open(dir.path()).and_then(|mut s| s.next_incarnation(2)).expect("writes");
    let bytes = fs::read(dir.path().join(STATE)).expect("the state");
    let mut expected = b"gossip\r\n\x02\x00\x29\x00\x00\x00\x04demo\x02n1".to_vec();
    expected.extend_from_slice(&[7; 16]);
    expected.extend_from_slice(&[3, 0, 0, 0, 0, 0, 0, 0]);
    // The empty hard state: no initial voters, view, ballots or lease length.
    expected.extend_from_slice(&[5, 0, 0, 0, 0, 0, 0, 0, 0]);
    assert_eq!(bytes[..bytes.len() - CHECKSUM_LEN], expected);
}

/// serde encodes the body. Changing a type in it requires a new format, and a copy of the old types
/// to read existing files.
#[test]
fn the_types_in_the_file_never_change_within_a_format() {
    let mut golden = include_str!("../../../tests/golden.txt").lines();
    let hex = golden.find_map(|line| line.strip_prefix("durable ")).expect("listed").as_bytes();
    let byte = |hex: &[u8]| {
        u8::from_str_radix(std::str::from_utf8(hex).expect("text"), 16).expect("digits")
    };
    let golden: Vec<u8> = hex.chunks(2).map(byte).collect();
    assert_eq!(crc32c::crc32c(&golden), 0x6fc9_4dd7, "what was released stays as it is");
    let dir = tempfile::tempdir().expect("a directory");
    let durable: Durable = wire::unpack(&golden).expect("it is read");
    open(dir.path()).and_then(|mut storage| storage.store(durable)).expect("writes");
    let bytes = fs::read(dir.path().join(STATE)).expect("the state");
    assert!(bytes[..bytes.len() - CHECKSUM_LEN].ends_with(&golden));
    assert_eq!(bytes[8], 2);
}

/// The format number keeps an earlier release from misreading a higher cluster version, or
/// reporting it as corruption.
#[test]
fn the_format_says_that_there_is_a_higher_level() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut storage = open(dir.path()).expect("opens");
    let mut store = |durable: &Durable| {
        storage.store(durable.clone()).expect("writes");
        fs::read(dir.path().join(STATE)).expect("the state")[8]
    };
    let low = promised();
    let view = low.view.clone().expect("a view");
    let raise = Delta::Set(Setting::ClusterVersion {
        version: Minor::CLUSTER_VERSION,
        length: view.lease_length,
    });
    let (ballot, _) = low.acceptor.accepted.clone().expect("accepted");
    let accepted = Acceptor { promised: Some(ballot), accepted: Some((ballot, raise.clone())) };
    let raised = Durable { view: Some(view.after(&raise).expect("it follows")), ..low.clone() };
    assert_eq!(store(&low), 2);
    assert_eq!(
        store(&Durable { acceptor: accepted, ..low.clone() }),
        3,
        "this voter's vote may decide it"
    );
    assert_eq!(store(&low), 2, "something else was decided");
    assert_eq!(store(&raised), 3);
    drop(storage);
    let read = open(dir.path()).expect("opens").durable().view.clone().expect("a view");
    assert_eq!(
        (read.cluster_version(), read.hash()),
        (Minor::CLUSTER_VERSION, raised.view.expect("a view").hash())
    );
}

#[test]
fn the_hard_state_survives_restarts_and_new_incarnations() {
    let (dir, _) = used_dir();
    let mut storage = open(dir.path()).expect("opens");
    assert_eq!(*storage.durable(), promised());
    assert_eq!(storage.next_incarnation(0).expect("writes").get(), 4);
    drop(storage);
    assert_eq!(
        *open(dir.path()).expect("opens").durable(),
        promised(),
        "the hard state is unchanged"
    );
}

#[test]
fn a_format_1_file_is_rejected_by_version() {
    let (dir, _) = used_dir();
    // The first version of the format, which had no promises.
    let mut old = b"gossip\r\n\x01\x00\x20\x00\x00\x00\x04demo\x02n1".to_vec();
    old.extend_from_slice(&[7; 16]);
    old.extend_from_slice(&[3, 0, 0, 0, 0, 0, 0, 0]);
    old.extend_from_slice(&crc32c::crc32c(&old).to_le_bytes());
    let error = refused(dir.path(), &old);
    assert_matches!(error, StorageError::Version { found: 1, known: 3, .. });
    assert!(error.to_string().contains("use a release that reads version 1"), "{error}");
}

#[test]
fn a_whole_file_that_cannot_be_read_is_from_another_release_and_is_not_to_be_removed() {
    let (dir, bytes) = used_dir();
    let body_end = bytes.len() - CHECKSUM_LEN;
    // One byte of the promises is missing, but all lengths and the checksum fit. Only the decoder
    // can notice.
    let durable_len = wire::pack(&promised()).len();
    let mut short = bytes[..body_end - 1].to_vec();
    let at = body_end - durable_len - 4;
    short[at..at + 4].copy_from_slice(&(durable_len as u32 - 1).to_le_bytes());
    short[10..14].copy_from_slice(&((body_end - HEAD_LEN - 1) as u32).to_le_bytes());
    short.extend_from_slice(&crc32c::crc32c(&short).to_le_bytes());
    let error = refused(dir.path(), &short);
    assert_matches!(error, StorageError::Unknown { .. });
    assert!(!error.to_string().contains("Remove"), "{error}");
}

/// A later release may use the same encoding with different rules.
#[test]
fn a_file_with_a_higher_cluster_version_is_refused() {
    let (dir, _) = used_dir();
    let mut durable = promised();
    let level = u32::from(Minor::CLUSTER_VERSION.get() + 1) << 24;
    let higher = Delta::Set(wire::unpack(&wire::pack(&(level | 1_000))).expect("in range"));
    durable.view = durable.view.map(|view| view.after(&higher).expect("it follows"));
    open(dir.path()).expect("opens").store(durable).expect("writes");
    let bytes = fs::read(dir.path().join(STATE)).expect("the state");
    assert_matches!(refused(dir.path(), &bytes), StorageError::Unknown { .. });
}

#[test]
fn a_second_process_is_locked_out_until_the_first_is_gone() {
    let (dir, _) = used_dir();
    let first = open(dir.path()).expect("opens");
    assert_matches!(open(dir.path()), Err(StorageError::Locked { .. }));
    drop(first);
    open(dir.path()).expect("free again");
}

#[test]
fn every_truncation_is_found() {
    let (dir, bytes) = used_dir();
    for len in 0..bytes.len() {
        assert_matches!(
            refused(dir.path(), &bytes[..len]),
            StorageError::Length { .. },
            "cut to {len}"
        );
    }
    let longer = [&*bytes, b"x"].concat();
    assert_matches!(refused(dir.path(), &longer), StorageError::Length { .. });
    let huge = vec![0; FILE_LEN_MAX as usize + 1];
    assert_matches!(refused(dir.path(), &huge), StorageError::Length { .. });
}

#[test]
fn every_flipped_bit_is_found() {
    let (dir, bytes) = used_dir();
    for at in 0..bytes.len() * 8 {
        let mut damaged = bytes.clone();
        damaged[at / 8] ^= 1 << (at % 8);
        let error = refused(dir.path(), &damaged);
        let expected = match at / 8 {
            0..8 => matches!(error, StorageError::Magic { .. }),
            // One flip makes it the other format that is known.
            8 if damaged[8] == 3 => matches!(error, StorageError::Checksum { .. }),
            8..10 => matches!(error, StorageError::Version { .. }),
            10..14 => matches!(error, StorageError::Length { .. }),
            _ => matches!(error, StorageError::Checksum { .. }),
        };
        assert!(expected, "bit {at}: {error}");
    }
}

#[test]
fn a_torn_write_is_found_and_a_torn_temporary_file_does_not_matter() {
    let (dir, bytes) = used_dir();
    // A block of zeros where data should be: what some file systems leave after a power cut.
    let mut torn = bytes.clone();
    torn[HEAD_LEN..].fill(0);
    assert_matches!(refused(dir.path(), &torn), StorageError::Checksum { .. });

    fs::write(dir.path().join(STATE), &bytes).expect("restored");
    fs::write(dir.path().join(TEMPORARY), &bytes[..9]).expect("written");
    assert_eq!(open(dir.path()).and_then(|mut s| s.next_incarnation(0)).expect("starts").get(), 4);
}

#[test]
fn a_file_of_another_node_or_cluster_is_refused() {
    let (dir, _) = used_dir();
    let error = Storage::open(Platform::default(), dir.path(), "demo", &id("n2"), FRESH)
        .expect_err("foreign");
    assert_matches!(&error, StorageError::Foreign { what: "node", found, .. } if found == "n1");
    let error = Storage::open(Platform::default(), dir.path(), "prod", &id("n1"), FRESH)
        .expect_err("foreign");
    assert_matches!(&error, StorageError::Foreign { what: "cluster", .. });
}

#[test]
fn a_write_that_fails_leaves_the_old_state() {
    let (dir, bytes) = used_dir();
    let mut storage = open(dir.path()).expect("opens");
    // A directory in place of the temporary file stands for a read-only disk, since root may write
    // everywhere else.
    fs::create_dir(dir.path().join(TEMPORARY)).expect("made");
    assert_matches!(storage.next_incarnation(0), Err(StorageError::Io { action: "create", .. }));
    assert_eq!(fs::read(dir.path().join(STATE)).expect("still there"), bytes);
    fs::remove_dir(dir.path().join(TEMPORARY)).expect("removed");
    assert_eq!(
        storage.next_incarnation(0).expect("writes").get(),
        4,
        "a failed write used no number"
    );
}

#[test]
fn promises_that_cannot_be_written_leave_the_old_ones() {
    let (dir, bytes) = used_dir();
    let mut storage = open(dir.path()).expect("opens");
    fs::create_dir(dir.path().join(TEMPORARY)).expect("made");
    assert_matches!(
        storage.store(Durable::default()),
        Err(StorageError::Io { action: "create", .. })
    );
    assert_eq!(*storage.durable(), promised());
    assert_eq!(fs::read(dir.path().join(STATE)).expect("still there"), bytes);
}

#[cfg(target_os = "linux")]
#[test]
fn a_full_disk_is_reported_and_leaves_the_old_state() {
    let (dir, bytes) = used_dir();
    let mut storage = open(dir.path()).expect("opens");
    std::os::unix::fs::symlink("/dev/full", dir.path().join(TEMPORARY)).expect("linked");
    let error = storage.next_incarnation(0).expect_err("no space");
    assert_matches!(&error, StorageError::Io { action: "write", .. });
    assert_eq!(fs::read(dir.path().join(STATE)).expect("still there"), bytes);
}

#[cfg(target_os = "linux")]
#[test]
fn what_cannot_be_synced_or_put_in_place_is_reported_and_leaves_the_old_state() {
    let (dir, bytes) = used_dir();
    let (temporary, state) = (dir.path().join(TEMPORARY), dir.path().join(STATE));
    let mut storage = open(dir.path()).expect("opens");
    // `/dev/null` takes whatever is written, and cannot be synced.
    std::os::unix::fs::symlink("/dev/null", &temporary).expect("linked");
    let error = storage.next_incarnation(0).expect_err("not synced");
    assert_matches!(&error, StorageError::Io { action: "sync", .. });
    assert_eq!(fs::read(&state).expect("still there"), bytes);
    fs::remove_file(&temporary).expect("removed");
    // A file cannot replace a directory.
    fs::remove_file(&state).expect("removed");
    fs::create_dir(&state).expect("made");
    let error = storage.store(Durable::default()).expect_err("not replaced");
    assert_matches!(&error, StorageError::Io { action: "replace", .. });
    assert_eq!(*storage.durable(), promised());
    fs::remove_dir(&state).expect("removed");
    assert_eq!(
        storage.next_incarnation(0).expect("writes").get(),
        4,
        "failed writes used no number"
    );
}

#[cfg(target_os = "linux")]
#[test]
fn a_directory_that_cannot_be_written_is_reported() {
    // Nobody, not even root, can create a file there.
    let error = open(Path::new("/proc/self")).expect_err("read-only");
    assert_matches!(&error, StorageError::Io { action: "open", .. });
    let (dir, _) = used_dir();
    let error = open(&dir.path().join(STATE).join("below-a-file")).expect_err("not a directory");
    assert_matches!(&error, StorageError::Io { action: "create the directory", .. });
}

#[test]
fn only_an_incomplete_bootstrap_can_be_aborted() {
    let dir = tempfile::tempdir().expect("a directory");
    let other = StorageId([9; 16]);
    let mut storage = open(dir.path()).expect("opens");
    storage.next_incarnation(0).expect("writes");
    storage
        .store(Durable { view: None, acceptor: Acceptor::default(), ..promised() })
        .expect("writes");
    storage.abandon_founding(other).expect("nothing has begun");
    assert_eq!((storage.id(), storage.durable()), (other, &Durable::default()));
    storage.store(promised()).expect("writes");
    assert_matches!(storage.abandon_founding(FRESH), Err(StorageError::Bootstrapped { .. }));
    drop(storage);
    let storage = open(dir.path()).expect("opens");
    assert_eq!((storage.id(), storage.state.incarnation), (other, 1), "the incarnation is kept");
    assert_eq!(*storage.durable(), promised());
}

/// The same initial voters must bootstrap a cluster with a different id.
#[test]
fn abandoning_a_cluster_changes_the_storage_id() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut storage = open(dir.path()).expect("opens");
    storage.store(promised()).expect("writes");
    let cluster_id = promised().view.expect("a view").cluster_id;
    let other = StorageId([9; 16]);
    storage.abandon_history(ClusterId(cluster_id.0 ^ 1), other).expect("nothing to do");
    assert_eq!((storage.id(), storage.durable()), (FRESH, &promised()));
    storage.abandon_history(cluster_id, other).expect("writes");
    let kept = Durable {
        view: promised().view,
        lease_length_max: promised().lease_length_max,
        ..Durable::default()
    };
    assert_eq!((storage.id(), storage.durable()), (other, &kept));
}

#[test]
fn rolled_back_storage_gets_a_new_id_and_a_higher_incarnation() {
    let dir = tempfile::tempdir().expect("a directory");
    let mut storage = open(dir.path()).expect("opens");
    storage.next_incarnation(0).expect("writes");
    storage.store(promised()).expect("writes");
    assert_eq!(storage.reset_after_rollback(7).expect("writes").get(), 8);
    let id = storage.id();
    assert!(id != FRESH && id != StorageId::default(), "{id:?}");
    drop(storage);
    let storage = open(dir.path()).expect("opens");
    assert_eq!((storage.id(), storage.state.incarnation), (id, 8));
    assert_eq!(*storage.durable(), Durable { view: promised().view, ..Durable::default() });
}
