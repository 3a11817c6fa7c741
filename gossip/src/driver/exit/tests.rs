//! What counts as proof. Dropping the files stands for the end of their process: they wait for no
//! lease here.

use std::assert_matches;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use super::format::{Contents, Place, file_name};
use super::notify::{NotifyError, Outcome, files, notify};
use super::writer::{ENDED_MAX, ExitFiles, ExitSetup};
use crate::member::{BootId, StorageId};
use crate::wire::ExitNotice;
use crate::{Identity, Incarnation, NodeId};

fn identity(boot: u8) -> Identity {
    let id = NodeId::new("n1").expect("a name");
    Identity {
        id,
        storage: StorageId([3; 16]),
        incarnation: Incarnation::FIRST,
        boot: BootId([boot; 16]),
    }
}

async fn open(dir: &Path, boot: u8, opted_in: bool) -> (Arc<ExitFiles>, Vec<ExitNotice>, PathBuf) {
    let (dirs, bound) = (vec![dir.to_owned()], ([127, 0, 0, 1], 7001).into());
    let setup = ExitSetup {
        dirs,
        cluster: "c".into(),
        key_file: None,
        bound,
        identity: identity(boot),
        opted_in,
    };
    let (opened, notices) = ExitFiles::open(setup).await.expect("a thread");
    let [path] = files(dir).expect("readable").try_into().expect("one file");
    (opened.expect("there is a directory"), notices, path)
}

/// Drops the files, and waits until their thread has given up the lock.
fn end(files: Arc<ExitFiles>, path: &Path) {
    drop(files);
    fs::File::open(path).expect("it exists").lock_shared().expect("it can be locked");
}

fn sent(boot: u8, frees_leases: bool) -> Outcome {
    Outcome::Sent { notice: ExitNotice::new(identity(boot), frees_leases), recipients: 0 }
}

#[tokio::test]
async fn only_a_free_lock_on_the_same_file_under_the_same_kernel_is_proof() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let (opened, _, path) = open(dir.path(), 1, true).await;
    assert_eq!(notify(&path).expect("readable"), Outcome::Running);
    let (copy, link) = (dir.path().join("copy"), dir.path().join("link"));
    fs::copy(&path, &copy).and(fs::hard_link(&path, &link)).expect("writable");
    assert_eq!(notify(&copy).expect("readable"), Outcome::Elsewhere);
    assert_eq!(notify(&link).expect("readable"), Outcome::Running);

    end(opened, &path);
    assert_eq!(notify(&path).expect("readable"), sent(1, true));
    let mut contents = Contents::from_bytes(&fs::read(&path).expect("readable")).expect("valid");
    contents.place.kernel_boot.push('0');
    fs::write(&path, contents.to_bytes()).expect("writable");
    assert_eq!(notify(&path).expect("readable"), Outcome::Elsewhere);

    fs::set_permissions(&path, Permissions::from_mode(0o620)).expect("it is ours");
    assert_matches!(notify(&path), Err(NotifyError::Foreign { .. }));
    fs::write(&copy, b"exitfile").expect("writable");
    assert_matches!(notify(&copy), Err(NotifyError::Damaged { .. }));
}

#[tokio::test]
async fn a_restart_reports_only_a_process_that_has_ended() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    let (_running, notices, _) = open(dir.path(), 1, true).await;
    assert_eq!(notices, []);
    let (second, notices, path) = open(dir.path(), 2, true).await;
    assert_eq!(notices, []);
    end(second, &path);
    assert_eq!(open(dir.path(), 3, true).await.1, [ExitNotice::new(identity(2), true)]);
}

#[tokio::test]
async fn a_notice_frees_leases_only_after_opting_in_and_without_external_work() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    for (opted_in, begun, ended, frees) in
        [(false, 1, 1, false), (true, 2, 1, false), (true, 2, 2, true)]
    {
        let dir = tempfile::tempdir().expect("a directory");
        let (opened, _, path) = open(dir.path(), 1, opted_in).await;
        for _ in 0..begun {
            opened.begin_external().await.expect("writable");
        }
        (0..ended).for_each(|_| opened.end_external());
        end(opened, &path);
        assert_eq!(notify(&path).expect("readable"), sent(1, frees), "{opted_in} {begun} {ended}");
    }
}

#[tokio::test]
async fn a_start_removes_the_oldest_files_of_ended_processes_and_no_others() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    let dir = tempfile::tempdir().expect("a directory");
    // Starts a node, and dates its file. The cluster's name is part of the file's.
    let start = async |number: usize| {
        let (dirs, bound) = (vec![dir.path().to_owned()], ([127, 0, 0, 1], 7001).into());
        let (cluster, identity) = (format!("c{number}"), identity(1));
        let path = dir.path().join(file_name(&cluster, &identity.id));
        let setup = ExitSetup { dirs, cluster, key_file: None, bound, identity, opted_in: false };
        let opened =
            ExitFiles::open(setup).await.expect("a thread").0.expect("there is a directory");
        // The thread runs its jobs in order, so the removal is done after this.
        opened.begin_external().await.expect("writable");
        let written = SystemTime::UNIX_EPOCH + Duration::from_secs(1 + number as u64);
        fs::File::open(&path).and_then(|file| file.set_modified(written)).expect("it is ours");
        (opened, path)
    };
    let unrelated = dir.path().join("notes.exit");
    let file = fs::File::create(&unrelated).expect("writable");
    file.set_modified(SystemTime::UNIX_EPOCH).expect("it is ours");
    let (_running, oldest) = start(0).await;
    let mut ended = Vec::new();
    for number in 1..ENDED_MAX + 4 {
        let (opened, path) = start(number).await;
        end(opened, &path);
        ended.push(path);
    }
    let (_running, newest) = start(100).await;
    let kept = ended.into_iter().rev().take(ENDED_MAX);
    let expected = Vec::from_iter([newest].into_iter().chain(kept).chain([oldest, unrelated]));
    assert_eq!(files(dir.path()).expect("readable"), expected);
}

#[test]
fn the_file_has_these_bytes_and_no_damage_goes_unnoticed() {
    let contents = Contents {
        place: Place { kernel_boot: "b".into(), device: 5, inode: 6 },
        cluster: "c".into(),
        key_file: Some("/k".into()),
        source: "s".into(),
        process: Some(identity(4)),
        frees_leases: true,
        recipients: vec![([10, 0, 0, 1], 7).into()],
    };
    let head = b"exitfile\x01\x00\x39\x00\x00\x00\x01b\x05\x06\x01c\x01\x02/k\x01s\x01\x02n1";
    let golden = [&head[..], &[3; 16], &[1], &[4; 16], &[1, 1, 0, 10, 0, 0, 1, 7]].concat();
    let bytes = contents.to_bytes();
    assert_eq!(bytes, [&golden[..], &crc32c::crc32c(&golden).to_le_bytes()].concat());
    assert_eq!(Contents::from_bytes(&[&bytes[..], b"earlier"].concat()), Some(contents));
    for at in 0..bytes.len() {
        assert_eq!(Contents::from_bytes(&bytes[..at]), None);
        for bit in 0..8 {
            let mut damaged = bytes.clone();
            damaged[at] ^= 1 << bit;
            assert_eq!(Contents::from_bytes(&damaged), None);
        }
    }
}
