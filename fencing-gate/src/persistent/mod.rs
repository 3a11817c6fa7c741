//! A gate that remembers its highest token across restarts.
//!
//! A higher token is made durable before it is admitted. `format` has the layout of the file, and
//! `disk` replaces it atomically.

mod disk;
mod error;
mod format;
#[cfg(test)]
mod tests;

use std::path::Path;

pub use self::error::GateError;

use self::disk::{Disk, Files, locate, locate_new};
use crate::{FencingGate, Token};

/// A [`FencingGate`] that keeps its state in a file, and survives a crash at any moment.
///
/// The file is locked while this value lives, and must be on a local file system. Next to it are a
/// `.lock` file and, during a write, a `.tmp` file. The path may contain symbolic links. Do not
/// create hard links to the file, because the gate cannot detect them.
///
/// Admitting a higher token blocks for a write and fsync. That happens once per grant of the lease,
/// and further calls with the same token write nothing. An async program should therefore call
/// [`admit`](Self::admit) on a thread that may block (in tokio, with `spawn_blocking`), and hold
/// the gate's lock there until it has used the resource. The example program `fencing` does that.
///
/// ```
/// use fencing_gate::{GateError, PersistentGate, Token};
///
/// # fn main() -> Result<(), Box<dyn std::error::Error>> {
/// # let dir = tempfile::tempdir()?;
/// let path = dir.path().join("orders.gate");
/// // once, when the resource is created
/// let mut gate = PersistentGate::create(&path, 0x5eed, "orders/leader")?;
/// gate.admit(0x5eed, "orders/leader", Token::new(7))?;
/// drop(gate);
///
/// let mut gate = PersistentGate::open(&path, 0x5eed, "orders/leader")?; // at every later start
/// let late = gate.admit(0x5eed, "orders/leader", Token::new(6));
/// assert!(matches!(late, Err(GateError::Refused(_))));
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct PersistentGate {
    stored: StoredGate<Files>,
}

impl PersistentGate {
    /// Creates the gate file for a resource that has never been used.
    ///
    /// # Errors
    ///
    /// [`GateError::Exists`] if the file already exists, [`GateError::Link`] if the path is a
    /// symbolic link, or another error if a file operation failed. If only the last step failed,
    /// the file may exist afterwards: then [`open`](Self::open) it.
    pub fn create(path: impl AsRef<Path>, cluster_id: u64, lease: &str) -> Result<Self, GateError> {
        let gate = FencingGate::new(cluster_id, lease)?;
        Ok(Self { stored: StoredGate::create(Files::lock(&locate_new(path.as_ref())?)?, gate)? })
    }

    /// Opens the gate, and continues from its file.
    ///
    /// This never creates the file, because a gate whose file was lost would then admit any token.
    ///
    /// # Errors
    ///
    /// [`GateError`] if the file is missing, truncated, corrupt or locked, belongs to another
    /// resource, or cannot be read and written. Its contents are unchanged.
    pub fn open(path: impl AsRef<Path>, cluster_id: u64, lease: &str) -> Result<Self, GateError> {
        let wanted = FencingGate::new(cluster_id, lease)?;
        Ok(Self { stored: StoredGate::open(Files::lock(&locate(path.as_ref())?)?, &wanted)? })
    }

    /// Admits this token, and rejects all lower ones from now on, even after a restart. The token
    /// is durable before this returns. Call it before reads too (rule T3 of
    /// `docs/design/protocol.md`).
    ///
    /// # Errors
    ///
    /// [`GateError::Refused`] says why the token was rejected. Any other error means that a write
    /// has failed. The contents of the file are then unknown, so the gate admits no token until it
    /// is opened again.
    pub fn admit(&mut self, cluster_id: u64, lease: &str, token: Token) -> Result<(), GateError> {
        self.stored.admit(cluster_id, lease, token)
    }

    /// Whether [`admit`](Self::admit) would admit this token. It records nothing, so it does not
    /// fence off earlier holders.
    ///
    /// # Errors
    ///
    /// [`GateError::Refused`] says why the token would not be admitted. [`GateError::Broken`] means
    /// that an earlier write has failed, so that [`admit`](Self::admit) would fail too.
    pub fn check(&self, cluster_id: u64, lease: &str, token: Token) -> Result<(), GateError> {
        self.stored.check_not_broken()?;
        Ok(self.stored.gate.check(cluster_id, lease, token)?)
    }

    /// The highest token admitted so far, if any.
    pub fn highest(&self) -> Option<Token> {
        self.stored.gate.highest()
    }
}

/// The gate together with its storage, which tests replace with a model.
#[derive(Debug)]
struct StoredGate<D> {
    disk: D,
    gate: FencingGate,
    broken: bool,
}

impl<D: Disk> StoredGate<D> {
    fn create(mut disk: D, gate: FencingGate) -> Result<Self, GateError> {
        if disk.read()?.is_some() {
            return Err(GateError::Exists { path: disk.path().to_owned() });
        }
        disk::replace(&mut disk, &format::serialize(&gate))?;
        Ok(Self { disk, gate, broken: false })
    }

    fn open(mut disk: D, wanted: &FencingGate) -> Result<Self, GateError> {
        let path = disk.path().to_owned();
        let Some(bytes) = disk.read()? else { return Err(GateError::Missing { path }) };
        let gate = format::parse(&bytes, &path)?;
        if (gate.cluster_id(), gate.lease()) != (wanted.cluster_id(), wanted.lease()) {
            let describe = |gate: &FencingGate| {
                format!("lease \"{}\" of cluster id {:016x}", gate.lease(), gate.cluster_id())
            };
            return Err(GateError::Foreign {
                path,
                found: describe(&gate),
                wanted: describe(wanted),
            });
        }
        // If the previous process crashed before the fsync of the directory, this file may exist
        // only in the page cache. The token in it is admitted without a further write, so write the
        // file again to make it durable.
        disk::replace(&mut disk, &bytes)?;
        Ok(Self { disk, gate, broken: false })
    }

    /// Fails once a write has failed, because the contents of the file are then unknown.
    fn check_not_broken(&self) -> Result<(), GateError> {
        match self.broken {
            true => Err(GateError::Broken { path: self.disk.path().to_owned() }),
            false => Ok(()),
        }
    }

    fn admit(&mut self, cluster_id: u64, lease: &str, token: Token) -> Result<(), GateError> {
        self.check_not_broken()?;
        let mut next = self.gate.clone();
        next.admit(cluster_id, lease, token)?;
        if next != self.gate {
            // Cleared only when all steps have succeeded: after a failure, the write may be partly
            // or fully durable.
            self.broken = true;
            disk::replace(&mut self.disk, &format::serialize(&next))?;
            self.broken = false;
            self.gate = next;
        }
        Ok(())
    }
}
