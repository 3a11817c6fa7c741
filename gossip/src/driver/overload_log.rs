//! Warns that the node is overloaded.

use std::time::Duration;

use crate::log;

/// The least time between two warnings. They are repeated, so that the log shows whether it lasts.
const LOG_INTERVAL: Duration = Duration::from_mins(10);

#[derive(Debug, Default)]
pub(super) struct OverloadLog {
    next: Duration,
}

impl OverloadLog {
    pub(super) fn update(&mut self, is_overloaded: bool, now: Duration) {
        if is_overloaded && now >= self.next {
            self.next = now + LOG_INTERVAL;
            let advice = "this node has limited its traffic, and detects failures later: look for \
                          packet loss, a full link or a busy CPU";
            log::defer(move || tracing::warn!(advice, "gossip.overloaded"));
        }
    }
}
