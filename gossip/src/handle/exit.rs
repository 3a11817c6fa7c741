//! Opting into exit notices.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use super::{Builder, Node};
use crate::driver::exit::writer::ExitFiles;

/// Exit notices.
impl Builder {
    /// Declares that all work under this node's leases ends with this process. Default: false.
    ///
    /// If its host then [reports the exit](crate::exit), the voters free the leases at once, however long they are. The node's next
    /// start from the same [`data_dir`](Self::data_dir) reports it too. Without this, a report only raises suspicion.
    ///
    /// **Child processes and requests in flight outlive a process, and the next holder may start milliseconds later.** Opt in only if
    /// there are none, or if the resource checks fencing tokens. See also [`Node::begin_external_work`]. The program must not close
    /// file descriptors that it does not own, because a file lock shows that it runs.
    ///
    /// This has no effect on a node that [continues another process](Self::start_from), or on systems other than Linux.
    pub fn release_on_exit(mut self, release: bool) -> Self {
        self.exit.release = release;
        self
    }

    /// Sets a directory in which the node keeps a file from which a supervisor can [report its exit](crate::exit). Default: the
    /// environment variable `GOSSIP_EXIT_DIR`, or else none.
    ///
    /// The directory need not survive a reboot, and nodes may share it. If the file cannot be created, the node logs
    /// `gossip.exit_file_unusable` and runs without it.
    pub fn exit_dir(mut self, dir: impl Into<PathBuf>) -> Self {
        self.exit.dir = Some(dir.into());
        self
    }
}

/// Work under a node's leases that would outlive its process. Created by [`Node::begin_external_work`].
///
/// If this is dropped without [`finish`](Self::finish), the work counts as unfinished for as long as the process runs.
#[derive(Debug)]
#[must_use = "without `finish`, no exit of this process frees its leases early"]
pub struct ExternalWork(Option<Arc<ExitFiles>>);

impl ExternalWork {
    /// Declares that the work has ended, or that the time which it was promised is over.
    pub fn finish(self) {
        self.0.iter().for_each(|files| files.end_external());
    }
}

/// Finishes work that has not begun after all.
struct Attempt(Option<Arc<ExitFiles>>);

impl Drop for Attempt {
    fn drop(&mut self) {
        ExternalWork(self.0.take()).finish();
    }
}

impl Node {
    /// Suspends [`release_on_exit`](Builder::release_on_exit) for all leases, until the result is finished. Call it before you let
    /// another process work under a lease.
    ///
    /// # Errors
    ///
    /// The OS error, if the exit file can be neither written nor emptied. Do not begin the work then.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, nothing is suspended.
    pub async fn begin_external_work(&self) -> io::Result<ExternalWork> {
        let mut attempt = Attempt(self.shared.exit_files.clone());
        if let Some(files) = &attempt.0 {
            files.begin_external().await?;
        }
        Ok(ExternalWork(attempt.0.take()))
    }
}
