//! When this node removes those of its own keys that have a time to live.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use super::batch::Batch;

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
            if let Some(at) = value.as_ref().and_then(|value| now.checked_add(value.ttl?)) {
                let key: Arc<str> = key.as_str().into();
                self.by_key.insert(key.clone(), at);
                self.by_time.insert((at, key));
            }
        }
    }

    pub(super) fn next(&self) -> Option<Duration> {
        self.by_time.first().map(|(at, _)| *at)
    }

    /// The batch that removes all keys that have expired.
    pub(super) fn due(&self, now: Duration) -> Batch {
        let expired = self.by_time.iter().take_while(|(at, _)| *at <= now);
        expired.fold(Batch::new(), |batch, (_, key)| batch.remove(&**key))
    }
}
