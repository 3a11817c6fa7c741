//! The messages of a guard.

use std::io::{self, Write as _};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

/// How long a message may wait for a reader when the guard exits.
const FLUSH_TIMEOUT: Duration = Duration::from_millis(200);

/// Writes on standard error. That may be a pipe which the command has filled, and a guard must
/// never wait for its reader. So each message has a thread of its own.
#[derive(Debug, Default)]
pub(super) struct Log {
    pending: Vec<Receiver<()>>,
    written_once: Vec<&'static str>,
}

impl Log {
    /// Writes a message unless this log has written it before.
    pub(super) fn write_once(&mut self, message: &'static str) {
        if !self.written_once.contains(&message) {
            self.written_once.push(message);
            self.write(message);
        }
    }

    pub(super) fn write(&mut self, message: &str) {
        let line = format!("gossipd: {}\n", crate::print::plain(message));
        let (done, read) = channel::<()>();
        let write = move || {
            // There is no other place to report this error.
            _ = io::stderr().write_all(line.as_bytes());
            drop(done);
        };
        if thread::Builder::new().spawn(write).is_ok() {
            self.pending.push(read);
        }
    }
}

impl Drop for Log {
    fn drop(&mut self) {
        for read in &self.pending {
            _ = read.recv_timeout(FLUSH_TIMEOUT);
        }
    }
}
