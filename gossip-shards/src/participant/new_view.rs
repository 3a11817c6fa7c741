//! Makes the voters decide a view, whose epoch is the token of the shards that restart.
//!
//! Any view will do. All participants of a group ask for the same lease, so they share one grant.

use std::future::pending;
use std::pin::Pin;
use std::time::Duration;

use gossip::log;
use tokio::time::sleep;

use super::context::Context;

/// The time between two requests while no view comes, as when the cluster has all of its leases.
const RETRY_GAP: Duration = Duration::from_secs(3);

#[derive(Default)]
pub(super) struct NewView {
    request: Option<Pin<Box<dyn Future<Output = ()> + Send>>>,
}

impl NewView {
    /// Makes or withdraws the request.
    pub(super) fn set_wanted(&mut self, context: &Context, is_wanted: bool) {
        if !is_wanted {
            self.request = None;
        } else if self.request.is_none() {
            let (node, group) = (context.node.clone(), context.group.clone());
            self.request = Some(Box::pin(async move {
                loop {
                    match node.acquire(group.restart_lease_name()).await {
                        Ok(lease) => lease.release().await,
                        Err(error) => {
                            let group = group.label().to_owned();
                            log::defer(
                                move || tracing::warn!(group, %error, "gossip_shards.cannot_restart"),
                            );
                        }
                    }
                    sleep(RETRY_GAP).await;
                }
            }));
        }
    }

    /// Drives the request, and never returns. Cancel safe.
    pub(super) async fn run(&mut self) {
        match &mut self.request {
            Some(request) => request.await,
            None => pending().await,
        }
    }
}
