//! The contents of an exit file, and their encoding:
//!
//! ```text
//! "exitfile"  8 bytes
//! format      u16, little-endian
//! length      u32, little-endian: of the body
//! body        [`Contents`], as in `wire::pack`
//! checksum    u32, little-endian: CRC-32C of everything before it
//! ```
//!
//! The file is overwritten in place, so the rest of earlier contents may follow. The reader may be
//! another release than the writer.

use std::fs::{self, File};
use std::io;
use std::net::SocketAddr;
use std::path::Path;

use serde::{Deserialize, Serialize};

use crate::{Identity, NodeId, hash, wire};

/// The magic bytes and the format, 1.
const HEAD: &[u8; 10] = b"exitfile\x01\x00";
/// Linux draws this id at every boot. No lock survives a reboot, so a free lock proves an exit only
/// under the same id.
const KERNEL_BOOT_ID: &str = "/proc/sys/kernel/random/boot_id";
pub(super) const EXTENSION: &str = "exit";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Contents {
    pub(super) place: Place,
    pub(super) cluster: String,
    /// An absolute path.
    pub(super) key_file: Option<String>,
    /// The node's address with port 0. It is text, because only that form has the scope id.
    pub(super) source: String,
    /// `None` once the node has left or handed over.
    pub(super) process: Option<Identity>,
    pub(super) frees_leases: bool,
    pub(super) recipients: Vec<SocketAddr>,
}

/// What a lock is attached to. A free lock anywhere else proves nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Place {
    pub(super) kernel_boot: String,
    pub(super) device: u64,
    pub(super) inode: u64,
}

impl Place {
    /// Where an open file is. Fails on systems other than Linux.
    pub(super) fn of(file: &File) -> io::Result<Self> {
        let kernel_boot = fs::read_to_string(KERNEL_BOOT_ID).unwrap_or_default();
        // An empty id would be the same on every host, and after every reboot.
        if kernel_boot.trim().is_empty() {
            return Err(io::Error::other(format!("{KERNEL_BOOT_ID} cannot be read")));
        }
        let (device, inode) = device_and_inode(&file.metadata()?);
        Ok(Self { kernel_boot, device, inode })
    }
}

#[cfg(unix)]
fn device_and_inode(metadata: &fs::Metadata) -> (u64, u64) {
    use std::os::unix::fs::MetadataExt as _;
    (metadata.dev(), metadata.ino())
}

#[cfg(not(unix))]
fn device_and_inode(_: &fs::Metadata) -> (u64, u64) {
    (0, 0)
}

/// The name of a node's file. It is a hash, because names may contain slashes.
pub(super) fn file_name(cluster: &str, id: &NodeId) -> String {
    format!("{:016x}.{EXTENSION}", hash::bytes(&wire::pack(&(cluster, id))))
}

/// Whether a path has a name that [`file_name`] can return.
pub(super) fn is_exit_file(path: &Path) -> bool {
    let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
    let Some((hash, extension)) = name.split_once('.') else { return false };
    extension == EXTENSION && hash.len() == 16 && hash.bytes().all(|byte| byte.is_ascii_hexdigit())
}

impl Contents {
    pub(super) fn to_bytes(&self) -> Vec<u8> {
        let body = wire::pack(self);
        let mut bytes = [HEAD.as_slice(), &(body.len() as u32).to_le_bytes(), &body].concat();
        bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
        bytes
    }

    pub(super) fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (len, rest) = bytes.strip_prefix(HEAD)?.split_first_chunk()?;
        let (body, rest) =
            rest.split_at_checked(usize::try_from(u32::from_le_bytes(*len)).ok()?)?;
        let checksum = crc32c::crc32c(&bytes[..bytes.len() - rest.len()]);
        // The end of longer, earlier contents may follow the checksum.
        if !rest.starts_with(&checksum.to_le_bytes()) {
            return None;
        }
        wire::unpack(body).ok()
    }
}
