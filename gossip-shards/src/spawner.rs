//! How this crate starts its tasks.

use std::future::poll_fn;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::Pin;
use std::sync::Arc;
use std::task::Poll;

use gossip::Node;

/// A task of this crate, for [`Builder::spawn_with`](crate::Builder::spawn_with).
pub type Task = Pin<Box<dyn Future<Output = ()> + Send>>;

pub(crate) type Spawner = Arc<dyn Fn(Task) + Send + Sync>;

pub(crate) fn on_host_of(node: Node) -> Spawner {
    Arc::new(move |task| node.spawn_on_host(task))
}

/// Makes a panic end only its task, whatever runs that. A search on the test network still fails.
pub(crate) fn catching_panics(spawner: Spawner, node: Node) -> Spawner {
    Arc::new(move |mut task| {
        let node = node.clone();
        spawner(Box::pin(poll_fn(move |cx| {
            catch_unwind(AssertUnwindSafe(|| task.as_mut().poll(cx))).unwrap_or_else(|panic| {
                node.report_caught_panic(panic);
                Poll::Ready(())
            })
        })));
    })
}
