//! When this node removes those of its own keys that have a time to live.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use super::write_batch::Batch;

#[derive(Debug, Clone, Default)]
pub(super) struct Expiry {
    by_key: BTreeMap<Arc<str>, Duration>,
    by_time: BTreeSet<(Duration, Arc<str>)>,
}

impl Expiry {
    /// Records a batch that was written at `now`.
    pub(super) fn record(&mut self, now: Duration, batch: &Batch) {
        for (key, value) in &batch.changes {
            if let Some((key, at)) = self.by_key.remove_entry(key.as_str()) {
                self.by_time.remove(&(at, key));
            }
            // A time to live that overflows the clock never ends.
            if let Some(value) = value
                && let Some(ttl) = value.ttl
                && let Some(at) = now.checked_add(ttl)
            {
                let key: Arc<str> = key.as_str().into();
                self.by_key.insert(key.clone(), at);
                self.by_time.insert((at, key));
            }
        }
        debug_assert_eq!(self.by_key.len(), self.by_time.len(), "both indices have the same keys");
    }

    pub(super) fn next(&self) -> Option<Duration> {
        self.by_time.first().map(|(at, _)| *at)
    }

    /// The batch that removes all keys that have expired.
    pub(super) fn due(&self, now: Duration) -> Batch {
        let mut batch = Batch::new();
        for (_, key) in self.by_time.iter().take_while(|(at, _)| *at <= now) {
            batch = batch.remove(&**key);
        }
        batch
    }
}
