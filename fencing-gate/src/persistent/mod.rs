//! A gate that remembers its highest token across restarts.
//!
//! This module sees to the order of the steps: a higher token is on the disk before it is admitted. The layout of the
//! file is in `format`, and how it is replaced in `disk`.

mod disk;
mod error;
mod format;
#[cfg(test)]
mod tests;

use std::path::Path;

pub use self::error::GateError;

use self::disk::{Disk, Files, locate, locate_new};
use crate::{FencingGate, Token};

/// A [`FencingGate`] that keeps its state in a file, and continues where it was after a crash at any moment.
///
/// The file is locked for as long as this value lives, and must be on a local file system. Two more files lie beside
/// it: `.lock` and, during a write, `.tmp`. The path may lead through symbolic links. Do not make hard links to the
/// file: the gate does not notice them.
///
/// Admitting a higher token takes a write that waits for the disk. That happens once per grant of the lease; further
/// calls with the same token write nothing. An async program must not wait for a disk in its tasks: it calls
/// [`admit`](Self::admit) on a thread that may block, in tokio with `spawn_blocking`, and holds the gate's lock there until the
/// resource has been used. The example program `fencing` does that.
///
/// ```
/// use fencing_gate::{GateError, PersistentGate, Token};
///
/// # fn main() -> Result<(), Box<dyn std::error::Error>> {
/// # let dir = tempfile::tempdir()?;
/// let path = dir.path().join("orders.gate");
/// let mut gate = PersistentGate::create(&path, 0x5eed, "orders/leader")?; // once in the life of the resource
/// gate.admit(0x5eed, "orders/leader", Token::new(7))?;
/// drop(gate);
///
/// let mut gate = PersistentGate::open(&path, 0x5eed, "orders/leader")?; // ever after
/// let late = gate.admit(0x5eed, "orders/leader", Token::new(6));
/// assert!(matches!(late, Err(GateError::Refused(_))));
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct PersistentGate {
    kept: Kept<Files>,
}

impl PersistentGate {
    /// Creates the file of a resource that nobody has used yet.
    ///
    /// # Errors
    ///
    /// [`GateError::Exists`] if the file exists already, [`GateError::Link`] if there is a symbolic link, or another error if
    /// the system refused an operation. If the last step failed, the file may exist afterwards: then [`open`](Self::open) it.
    pub fn create(path: impl AsRef<Path>, genesis: u64, lease: &str) -> Result<Self, GateError> {
        let gate = FencingGate::new(genesis, lease)?;
        Ok(Self { kept: Kept::create(Files::lock(&locate_new(path.as_ref())?)?, gate)? })
    }

    /// Opens the gate, and continues from its file.
    ///
    /// This never creates the file. If it did, a gate whose file was lost would let everybody in.
    ///
    /// # Errors
    ///
    /// [`GateError`] if the file is missing, torn, corrupt, in use, another resource's, or cannot be read and written.
    /// Its contents were not changed.
    pub fn open(path: impl AsRef<Path>, genesis: u64, lease: &str) -> Result<Self, GateError> {
        let wanted = FencingGate::new(genesis, lease)?;
        Ok(Self { kept: Kept::open(Files::lock(&locate(path.as_ref())?)?, &wanted)? })
    }

    /// Admits this token, and from now on, across restarts too, no lower one. Call it before reads too (rule T3 of `docs/protocol.md`). The
    /// token is on the disk before this returns.
    ///
    /// # Errors
    ///
    /// [`GateError::Refused`] says why the token was not admitted. Any other error means that the disk has failed. It
    /// is then unknown what is on the disk, so the gate admits nobody until it has been opened again.
    pub fn admit(&mut self, genesis: u64, lease: &str, token: Token) -> Result<(), GateError> {
        self.kept.admit(genesis, lease, token)
    }

    /// Whether [`admit`](Self::admit) would admit this token. This changes nothing, so it keeps nobody out either.
    ///
    /// # Errors
    ///
    /// [`GateError::Refused`] says why the token would not be admitted. [`GateError::Broken`] means that an earlier
    /// write has failed, so that [`admit`](Self::admit) would fail too.
    pub fn check(&self, genesis: u64, lease: &str, token: Token) -> Result<(), GateError> {
        self.kept.check_whole()?;
        Ok(self.kept.gate.check(genesis, lease, token)?)
    }

    /// The highest token that was admitted, if there was any.
    pub fn highest(&self) -> Option<Token> {
        self.kept.gate.highest()
    }
}

/// The gate together with its disk, which is a model in tests.
#[derive(Debug)]
struct Kept<D> {
    disk: D,
    gate: FencingGate,
    broken: bool,
}

impl<D: Disk> Kept<D> {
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
        if (gate.genesis(), gate.lease()) != (wanted.genesis(), wanted.lease()) {
            let of =
                |gate: &FencingGate| format!("lease \"{}\" of history {:016x}", gate.lease(), gate.genesis());
            return Err(GateError::Foreign { path, found: of(&gate), wanted: of(wanted) });
        }
        // The file that was just read may be in the system's cache only, if the process that wrote it died before it had synced
        // the directory. A token that the file already has is admitted without a write, so the file must really be on the disk.
        disk::replace(&mut disk, &bytes)?;
        Ok(Self { disk, gate, broken: false })
    }

    /// Fails once a write has failed, because it is then unknown what is on the disk.
    fn check_whole(&self) -> Result<(), GateError> {
        match self.broken {
            true => Err(GateError::Broken { path: self.disk.path().to_owned() }),
            false => Ok(()),
        }
    }

    fn admit(&mut self, genesis: u64, lease: &str, token: Token) -> Result<(), GateError> {
        self.check_whole()?;
        let mut next = self.gate.clone();
        next.admit(genesis, lease, token)?;
        if next != self.gate {
            // Reset only when all steps have succeeded: after a failure, half of the write may be on the disk, or all of it.
            self.broken = true;
            disk::replace(&mut self.disk, &format::serialize(&next))?;
            self.broken = false;
            self.gate = next;
        }
        Ok(())
    }
}
