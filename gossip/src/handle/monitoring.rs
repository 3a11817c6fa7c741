//! Metrics, counters and JSON lines.

use super::Node;
use crate::Event;
use crate::error::Stopped;
use crate::metrics::{Counters, Metrics};
use crate::report::Report;

/// # Monitoring
impl Node {
    /// A snapshot of the node's [`metrics`](crate::metrics), for Prometheus or any other exporter.
    pub async fn metrics(&self) -> Result<Metrics, Stopped> {
        self.ask(|core, now| core.metrics(now)).await
    }

    /// The node's counters since it started.
    pub async fn counters(&self) -> Result<Counters, Stopped> {
        self.ask(|core, _| core.counters()).await
    }

    /// Converts one of this node's events to the JSON line that the `node` program prints. Returns
    /// `None` for an event without a line: the end of a node is reported by [`Report::stopped`]
    /// once it has stopped.
    ///
    /// ```
    /// # use gossip::Node;
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// let node = Node::builder("demo", "n1").start_on_thread().await?;
    /// let mut events = node.events();
    /// while let Some(event) = events.next().await {
    ///     // {"event":"started","node":"n1",…}
    ///     let line = serde_json::to_string(&node.report(&event).await?)?;
    ///     # assert!(line.starts_with(r#"{"event":"started","node":"n1","incarnation":"#));
    ///     # break;
    /// }
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node has stopped and the line needs data that the event does not carry.
    pub async fn report(&self, event: &Event) -> Result<Option<Report>, Stopped> {
        Ok(match event {
            Event::Started { incarnation } => {
                Some(Report::started(self.id(), *incarnation, self.addr(), std::process::id()))
            }
            Event::Ready => Some(Report::ready(self.id(), self.members().await?.len())),
            Event::Updated { id } => self.member(id).await?.as_ref().map(Report::metadata),
            event => Report::of(self.id(), event, ToString::to_string),
        })
    }
}
