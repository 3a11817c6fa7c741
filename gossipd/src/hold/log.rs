//! What a guard has to say.

use std::io::{self, Write as _};
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

/// How long a message may wait for somebody who reads it, when the guard has nothing else to do.
const UNREAD: Duration = Duration::from_millis(200);

/// Writes on standard error. That may be a pipe which the command has filled, and a guard must never wait for its reader. So each
/// message has a thread of its own.
#[derive(Debug, Default)]
pub(super) struct Voice {
    said: Vec<Receiver<()>>,
}

impl Voice {
    pub(super) fn say(&mut self, message: &str) {
        let line = format!("gossipd: {}\n", crate::print::plain(message));
        let (done, read) = channel::<()>();
        let write = move || {
            // If nobody can read it, nobody can be told that.
            _ = io::stderr().write_all(line.as_bytes());
            drop(done);
        };
        if thread::Builder::new().spawn(write).is_ok() {
            self.said.push(read);
        }
    }
}

impl Drop for Voice {
    fn drop(&mut self) {
        for read in &self.said {
            _ = read.recv_timeout(UNREAD);
        }
    }
}
