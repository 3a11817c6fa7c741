//! A stream of server-sent events. It keeps only the newest, so a slow browser skips some.

use std::io::{self, Write};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// How soon an idle stream notices that its browser has disconnected.
const KEEP_ALIVE_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug, Default)]
pub(super) struct Feed {
    newest: Mutex<Event>,
    /// Signalled when an event is published.
    changed: Condvar,
}

#[derive(Debug, Default)]
struct Event {
    number: u64,
    text: Arc<str>,
}

impl Feed {
    pub(super) fn publish(&self, text: &str) {
        let mut newest = self.newest();
        newest.number += 1;
        newest.text = text.into();
        drop(newest);
        self.changed.notify_all();
    }

    /// Writes events until the browser disconnects.
    pub(super) fn send_to(&self, mut browser: impl Write) -> io::Result<()> {
        let mut seen = 0;
        loop {
            let is_old = |event: &mut Event| event.number == seen;
            let waited =
                self.changed.wait_timeout_while(self.newest(), KEEP_ALIVE_INTERVAL, is_old);
            let (event, timeout) = waited.unwrap_or_else(PoisonError::into_inner);
            let (number, text) = (event.number, event.text.clone());
            drop(event);
            if timeout.timed_out() {
                // An SSE comment as a keep-alive. The write fails if the browser has disconnected.
                browser.write_all(b":\n\n")?;
            } else {
                seen = number;
                write!(browser, "data: {text}\n\n")?;
            }
        }
    }

    fn newest(&self) -> MutexGuard<'_, Event> {
        self.newest.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
