//! Work that would outlive the process, and so must keep an exit notice from freeing its leases.

use std::io;
use std::sync::Arc;

use super::Node;
use crate::driver::exit::writer::ExitFiles;

/// Work under a node's leases that would outlive its process. Created by
/// [`Node::begin_external_work`].
///
/// If this is dropped without [`finish`](Self::finish), the work counts as unfinished for as long
/// as the process runs.
#[derive(Debug)]
#[must_use = "without `finish`, no exit of this process frees its leases early"]
pub struct ExternalWork(Option<Arc<ExitFiles>>);

impl ExternalWork {
    /// Declares that the work has ended, or that the time which it was promised is over.
    pub fn finish(self) {
        if let Some(files) = &self.0 {
            files.end_external();
        }
    }
}

/// Finishes work that has not begun after all.
struct Attempt(Option<Arc<ExitFiles>>);

impl Drop for Attempt {
    fn drop(&mut self) {
        ExternalWork(self.0.take()).finish();
    }
}

/// # Exit notices
impl Node {
    /// Suspends [`release_on_exit`](crate::Builder::release_on_exit) for all leases, until the
    /// result is finished. Call it before you let another process work under a lease.
    ///
    /// # Errors
    ///
    /// The OS error, if the exit file can be neither written nor emptied. Do not begin the work
    /// then.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, nothing is suspended.
    pub async fn begin_external_work(&self) -> io::Result<ExternalWork> {
        // The guard finishes the work again if the write fails, or if the caller drops the future
        // meanwhile.
        let mut attempt = Attempt(self.shared.exit_files.clone());
        if let Some(files) = &attempt.0 {
            files.begin_external().await?;
        }
        Ok(ExternalWork(attempt.0.take()))
    }
}
