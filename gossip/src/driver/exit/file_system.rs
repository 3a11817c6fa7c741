//! The file systems whose locks and contents are kept by a server or a FUSE program.
//!
//! These may drop a lock while its process runs, for instance after a partition. So a free lock
//! does not prove that the process has ended, and two processes can use one voter's directory.

use std::fs::File;
use std::io;
use std::path::Path;

/// The name of the network or FUSE file system that `path` is on. `None` if it is on another one,
/// or if that is unknown.
pub fn remote_file_system(path: &Path) -> Option<&'static str> {
    remote_kind(&File::open(path).ok()?).ok()?
}

pub(super) fn is_remote(file: &File) -> io::Result<bool> {
    Ok(remote_kind(file)?.is_some())
}

#[cfg(target_os = "linux")]
fn remote_kind(file: &File) -> io::Result<Option<&'static str>> {
    // The type has another size on each architecture, and only its low 32 bits count.
    let magic = rustix::fs::fstatfs(file)?.f_type as u32;
    Ok(REMOTE.iter().find(|(known, _)| *known == magic).map(|(_, name)| *name))
}

#[cfg(not(target_os = "linux"))]
fn remote_kind(_: &File) -> io::Result<Option<&'static str>> {
    Err(io::ErrorKind::Unsupported.into())
}

/// The magic numbers that `statfs(2)` gives, with their names.
#[cfg(target_os = "linux")]
const REMOTE: [(u32, &str); 14] = [
    (0x0000_6969, "NFS"),
    (0x0000_517b, "SMB"),
    (0xff53_4d42, "CIFS"),
    (0xfe53_4d42, "SMB 2"),
    (0x0102_1997, "9P"),
    (0x00c3_6400, "Ceph"),
    // This includes sshfs, GlusterFS and virtiofs.
    (0x6573_5546, "FUSE"),
    (0x5346_414f, "OpenAFS"),
    (0x6b41_4653, "AFS"),
    (0x7375_7245, "Coda"),
    (0x0116_1970, "GFS2"),
    (0x7461_636f, "OCFS2"),
    (0x0bd0_0bd0, "Lustre"),
    (0x4750_4653, "GPFS"),
];
