//! On which file systems a free lock proves that its process has ended.

use std::fs::File;
use std::io;

/// Whether a file's locks are kept by a server or a FUSE program, which may drop them while the
/// process runs, for instance after a partition.
#[cfg(target_os = "linux")]
pub(super) fn is_remote(file: &File) -> io::Result<bool> {
    // The type has another size on each architecture, and only its low 32 bits count.
    Ok(REMOTE.contains(&(rustix::fs::fstatfs(file)?.f_type as u32)))
}

#[cfg(not(target_os = "linux"))]
pub(super) fn is_remote(_: &File) -> io::Result<bool> {
    Err(io::ErrorKind::Unsupported.into())
}

/// The magic numbers that `statfs(2)` gives.
#[cfg(target_os = "linux")]
const REMOTE: [u32; 14] = [
    0x0000_6969, // NFS
    0x0000_517b, // SMB
    0xff53_4d42, // CIFS
    0xfe53_4d42, // SMB 2
    0x0102_1997, // 9P
    0x00c3_6400, // Ceph
    0x6573_5546, // FUSE, with sshfs, GlusterFS and virtiofs
    0x5346_414f, // OpenAFS
    0x6b41_4653, // AFS in the kernel
    0x7375_7245, // Coda
    0x0116_1970, // GFS2
    0x7461_636f, // OCFS2
    0x0bd0_0bd0, // Lustre
    0x4750_4653, // GPFS
];
