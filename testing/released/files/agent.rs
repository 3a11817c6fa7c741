//! The exit files and handovers that agents of releases have left. `gossipd` tests the files that
//! only it reads.

use std::fs;
use std::net::UdpSocket;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use base64ct::{Base64, Encoding as _};
use gossip::exit::Handover;
use gossip::exit::{self, Outcome};
use gossip::{Node, wire};

use super::{in_releases, json, releases};

/// The length of an exit file's header, which ends with the length of the body.
const HEADER_LEN: usize = 14;

/// The path of a file as the release in this folder wrote it. If the file was unchanged, it is in
/// the folder of an earlier release.
fn as_of(release: &Path, name: &str) -> PathBuf {
    let earlier = releases().map(|(folder, _)| folder).take_while(|folder| folder != release);
    let paths = earlier.chain([release.to_owned()]).map(|folder| folder.join(name));
    paths.filter(|path| path.exists()).last().expect("a release has it")
}

/// Makes a copy of an exit file look as if it had been written where it is now. Only then is it a
/// proof.
fn move_here(file: &Path) {
    let stored = fs::read(file).expect("an exit file");
    let (header, rest) = stored.split_at(HEADER_LEN);
    let body = &rest[..u32::from_le_bytes(header[10..].try_into().expect("four bytes")) as usize];
    // The body begins with the kernel's boot id, the device and the inode.
    let is_place = |len: &usize| wire::unpack::<(String, u64, u64)>(&body[..*len]).is_ok();
    let place_len = (0..body.len()).find(is_place).expect("a place");
    let boot_id = fs::read_to_string("/proc/sys/kernel/random/boot_id").expect("Linux has it");
    let metadata = fs::metadata(file).expect("it exists");
    let body =
        [&wire::pack(&(boot_id, metadata.dev(), metadata.ino())), &body[place_len..]].concat();
    let mut bytes = [&header[..10], &(body.len() as u32).to_le_bytes(), &body].concat();
    bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
    fs::write(file, bytes).expect("it can be written");
}

#[tokio::test]
async fn exit_files_give_their_notice_and_keep_their_names() {
    if !skip::kernel::has_boot_id() {
        return;
    }
    for folder in in_releases("agent") {
        let values = json(&as_of(folder.parent().expect("a release"), "agent/exit.json"));
        let value = |name: &str| values[name].as_str().expect("a text");
        let dir = tempfile::tempdir().expect("a folder");
        let file = dir.path().join(value("file"));
        fs::copy(folder.join("exit"), &file).expect("it can be copied");
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).expect("it is ours");
        assert_eq!(exit::notify(&file).expect("it is read"), Outcome::Elsewhere, "{folder:?}");

        move_here(&file);
        let recipient =
            UdpSocket::bind(value("recipient")).expect("no other test uses this address");
        recipient.set_read_timeout(Some(Duration::from_secs(60))).expect("a timeout");
        let Ok(Outcome::Sent { notice, recipients: 1, .. }) = exit::notify(&file) else {
            panic!("{folder:?}: {:?}", exit::notify(&file));
        };
        assert_eq!(
            (notice.process.id.as_str(), notice.frees_leases),
            (value("name"), true),
            "{folder:?}"
        );
        recipient.recv(&mut [0; gossip::core::DATAGRAM_MAX]).expect("the notice arrives");

        // A node finds the file of its previous process by the name.
        let node = Node::builder(value("cluster"), value("name")).bind(([127, 0, 0, 1], 0).into());
        node.exit_dir(dir.path()).start().await.expect("it starts").shutdown().await;
        assert_eq!(exit::files(dir.path()).expect("a folder"), [file], "{folder:?}");
    }
}

/// A handover is of use for a lease length on its own host. `.ci/upgrade` continues a running agent
/// from one.
#[test]
fn handovers_are_read_and_written_alike() {
    for folder in in_releases("agent") {
        let file = json(&folder.join("handover"));
        let stored = Base64::decode_vec(file["node"].as_str().expect("a text")).expect("Base64");
        assert_eq!(
            Handover::from_bytes(&stored).expect("it is read").into_bytes(),
            stored,
            "{folder:?}"
        );
    }
}
