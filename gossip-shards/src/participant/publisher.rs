//! Publishes a participant's record, and finds out whether other nodes receive it.

use std::future::pending;
use std::pin::Pin;

use tokio::time::timeout;

use super::context::Context;
use crate::error::Error;
use crate::record::Record;

#[derive(Default)]
pub(super) struct Publisher {
    published: Option<Record>,
    /// The wait for other nodes to have a record. It yields whether that has happened in time.
    flush: Option<Pin<Box<dyn Future<Output = bool> + Send>>>,
    /// Whether a record has been written since the last flush began.
    has_unflushed: bool,
}

impl Publisher {
    /// Writes the record if it has changed, and starts the next flush if one is due.
    pub(super) async fn publish(&mut self, context: &Context, record: Record) -> Result<(), Error> {
        let state = context.node.state();
        if self.published.as_ref() != Some(&record) {
            state.set(context.group.record_key(), record.encode()).await?;
            (self.published, self.has_unflushed) = (Some(record), true);
        }
        if self.has_unflushed && self.flush.is_none() {
            let stall = context.deadlines.stall;
            self.flush = Some(Box::pin(async move { timeout(stall, state.flush()).await.is_ok() }));
            self.has_unflushed = false;
        }
        Ok(())
    }

    /// Waits for the end of a flush, and returns whether it was in time. This is cancel safe.
    pub(super) async fn flushed(&mut self) -> bool {
        let Some(flush) = &mut self.flush else { return pending().await };
        let is_flushed = flush.await;
        self.flush = None;
        is_flushed
    }
}
