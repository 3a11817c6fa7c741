//! What releases have since 0.6.0: the retry of a failed write.

use super::{Old, translate};

impl Old {
    pub fn retry_write(&mut self, now: today::core::Now) -> bool {
        self.act(|node| node.retry_write(translate::now(now)))
    }
}
