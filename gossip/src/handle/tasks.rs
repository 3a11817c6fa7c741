//! Tasks that follow a node onto a test network.

use std::any::Any;

use super::Node;

/// # Tasks
///
/// With these, code that has only a node runs unchanged on the network of `gossip::testing`.
impl Node {
    /// Starts a task with `tokio::spawn`. If the node is on a test network, the task is one of its
    /// host instead: it is paused and crashed with the host, and its panic fails the test.
    ///
    /// The task does not end when the node stops, and never runs on the node's own thread.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime.
    pub fn spawn_on_host(&self, task: impl Future<Output = ()> + Send + 'static) {
        #[cfg(feature = "testing")]
        if let Some(host) = self.shared.shared_status.virtual_host() {
            return host.spawn_for_application(Box::pin(task));
        }
        tokio::spawn(task);
    }

    /// Tells a test network of a panic that the caller has caught, which would otherwise hide a
    /// failed assertion. It fails a `search`, and is a line in the timeline of any other test. On a
    /// real network this does nothing.
    pub fn report_caught_panic(&self, panic: Box<dyn Any + Send>) {
        #[cfg(feature = "testing")]
        if let Some(host) = self.shared.shared_status.virtual_host() {
            host.on_caught_panic(&*panic);
        }
        drop(panic);
    }
}
