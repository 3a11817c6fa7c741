//! A snapshot of a node's metrics, which you can export to any monitoring system.
//!
//! For Prometheus, convert the [`Metrics`] to a string. Its `Display` implementation writes the
//! Prometheus text format:
//!
//! ```
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let node = gossip::Node::builder("demo", "n1").start_on_thread().await?;
//! let body = node.metrics().await?.to_string(); // answer GET /metrics with this, as text/plain
//! assert!(body.contains("\ngossip_members 1\n"));
//! # Ok(())
//! # }
//! ```
//!
//! That text leaves out the labels `cluster_name` and `node`, which every [`Metric`] has. If a
//! process has several nodes, [collect](Iterator::collect) their `Metrics` into one, whose text has
//! these labels.
//!
//! Push-based exporters keep reporting the last value of each series. With such an exporter,
//! `gossip_lease_token` remains after its lease has ended. So use a fixed set of lease names, and
//! look up the current holders in the Prometheus text or in the [view](crate::Node::view). In the
//! same way, a series with the label `member` remains after that member has gone. If your members
//! keep getting new names, skip those series, or configure the exporter to expire idle series.
//!
//! If you use the crate `metrics`, call a function like this one every few seconds:
//!
//! ```
//! use gossip::metrics::{Kind, Metrics};
//!
//! fn export(snapshot: &Metrics) {
//!     for metric in snapshot {
//!         let labels: Vec<_> = metric
//!             .labels
//!             .iter()
//!             .map(|(key, of)| metrics::Label::new(*key, of.clone()))
//!             .collect();
//!         match metric.kind {
//!             Kind::Counter => {
//!                 metrics::counter!(metric.name, labels).absolute(metric.value as u64)
//!             }
//!             Kind::Gauge => metrics::gauge!(metric.name, labels).set(metric.value),
//!         }
//!     }
//! }
//! ```
//!
//! For OpenTelemetry, either let its collector scrape the Prometheus text, or export the metrics as
//! gauges:
//!
//! ```
//! use opentelemetry::{KeyValue, metrics::Meter};
//!
//! fn export(snapshot: &gossip::metrics::Metrics, meter: &Meter) {
//!     for metric in snapshot {
//!         let labels: Vec<_> = metric
//!             .labels
//!             .iter()
//!             .map(|(key, of)| KeyValue::new(*key, of.clone()))
//!             .collect();
//!         meter.f64_gauge(metric.name).build().record(metric.value, &labels);
//!     }
//! }
//! ```
//!
//! `docs/reference/metrics.md` in the repository explains each metric.

mod gather;
#[cfg(test)]
mod tests;

use std::fmt;

pub use crate::core::driver_api::Counters;
pub use crate::wire::frame::Reject;

/// All metrics of a node at one moment. Created by [`Node::metrics`](crate::Node::metrics).
///
/// Their number depends on the node's own leases and neighbours, not on the size of the cluster.
#[derive(Debug, Clone, PartialEq)]
pub struct Metrics {
    samples: Vec<Metric>,
    /// Whether the text names the node in every sample.
    has_several_nodes: bool,
}

/// The only metric whose text always names the node.
const INFO: &str = "gossip_info";
/// The first labels of every sample.
const NODE_LABELS: [&str; 2] = ["cluster_name", "node"];

/// One sample of a metric.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Metric {
    /// The Prometheus name, including the unit, such as `gossip_paused_seconds_total`.
    pub name: &'static str,
    /// The description.
    pub help: &'static str,
    /// Counter or gauge.
    pub kind: Kind,
    /// The labels, which distinguish samples of the same name. The first two are `cluster_name` and
    /// `node`, so that the samples of two nodes in one process do not overwrite each other.
    pub labels: Vec<(&'static str, String)>,
    /// The value.
    pub value: f64,
}

/// The type of a metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Kind {
    /// The value only increases while the process runs.
    Counter,
    /// The value can increase and decrease.
    Gauge,
}

impl Metrics {
    fn of_node(cluster: &str, node: &str, mut samples: Vec<Metric>) -> Self {
        for sample in &mut samples {
            let values = [cluster, node].map(str::to_owned);
            sample.labels.splice(..0, NODE_LABELS.into_iter().zip(values));
        }
        Self { samples, has_several_nodes: false }
    }

    /// All samples. Those of the same name are adjacent.
    pub fn iter(&self) -> std::slice::Iter<'_, Metric> {
        self.samples.iter()
    }
}

/// Combines the metrics of several nodes, to serve them as one text.
impl FromIterator<Self> for Metrics {
    fn from_iter<I: IntoIterator<Item = Self>>(nodes: I) -> Self {
        let mut samples = Vec::from_iter(nodes.into_iter().flatten());
        samples.sort_by_key(|sample| sample.name);
        Self { samples, has_several_nodes: true }
    }
}

impl IntoIterator for Metrics {
    type Item = Metric;
    type IntoIter = std::vec::IntoIter<Metric>;

    fn into_iter(self) -> Self::IntoIter {
        self.samples.into_iter()
    }
}

impl<'a> IntoIterator for &'a Metrics {
    type Item = &'a Metric;
    type IntoIter = std::slice::Iter<'a, Metric>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

/// The text format of Prometheus, version 0.0.4.
impl fmt::Display for Metrics {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut last = "";
        for Metric { name, help, kind, labels, value } in self {
            // The format allows one header for each name, and samples of the same name are
            // adjacent.
            if *name != last {
                let kind = match kind {
                    Kind::Counter => "counter",
                    Kind::Gauge => "gauge",
                };
                writeln!(f, "# HELP {name} {help}\n# TYPE {name} {kind}")?;
                last = name;
            }
            // Prometheus tells its targets apart by itself.
            let names_node = self.has_several_nodes || *name == INFO;
            let labels = &labels[if names_node { 0 } else { NODE_LABELS.len() }..];
            f.write_str(name)?;
            for (at, (label, of)) in labels.iter().enumerate() {
                write!(f, "{}{label}=\"{}\"", if at == 0 { "{" } else { "," }, escaped(of))?;
            }
            writeln!(f, "{} {value}", if labels.is_empty() { "" } else { "}" })?;
        }
        Ok(())
    }
}

/// Escapes a label value.
fn escaped(value: &str) -> String {
    value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}
