//! Figures for monitoring: a snapshot that any exporter can pass on.
//!
//! Prometheus reads its text ([`Metrics`] has `Display`):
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
//! Exporters that are told each figure keep the last one: `gossip_lease_token` of a lease that has ended stays there. Give leases fixed
//! names, and see which of them have a holder in the text above or in the [view](crate::Node::view).
//!
//! For the `metrics` facade, call this every few seconds:
//!
//! ```
//! use gossip::metrics::{Kind, Metrics};
//!
//! fn pass_on(figures: &Metrics) {
//!     for figure in figures {
//!         let labels: Vec<_> = figure.labels.iter().map(|(key, of)| metrics::Label::new(*key, of.clone())).collect();
//!         match figure.kind {
//!             Kind::Counter => metrics::counter!(figure.name, labels).absolute(figure.value as u64),
//!             Kind::Gauge => metrics::gauge!(figure.name, labels).set(figure.value),
//!         }
//!     }
//! }
//! ```
//!
//! For OpenTelemetry, either let its collector read the text above, or pass the figures on as gauges:
//!
//! ```
//! use opentelemetry::{KeyValue, metrics::Meter};
//!
//! fn pass_on(figures: &gossip::metrics::Metrics, meter: &Meter) {
//!     for figure in figures {
//!         let labels: Vec<_> = figure.labels.iter().map(|(key, of)| KeyValue::new(*key, of.clone())).collect();
//!         meter.f64_gauge(figure.name).build().record(figure.value, &labels);
//!     }
//! }
//! ```
//!
//! `docs/operate.md` in the repository explains each figure.

mod gather;
#[cfg(test)]
mod tests;

use std::fmt;

/// All figures of a node at one moment. Made by [`Node::metrics`](crate::Node::metrics).
///
/// How many there are depends on the node's own leases, and not on the size of the cluster. No other node's name is among the labels.
#[derive(Debug, Clone, PartialEq)]
pub struct Metrics(Vec<Metric>);

/// One figure.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Metric {
    /// What is measured, with its unit, as Prometheus names it: `gossip_paused_seconds_total`.
    pub name: &'static str,
    /// What it means.
    pub help: &'static str,
    /// How it changes.
    pub kind: Kind,
    /// What tells figures of the same name apart.
    pub labels: Vec<(&'static str, String)>,
    /// The figure.
    pub value: f64,
}

/// How a figure changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Kind {
    /// It only grows while the process runs.
    Counter,
    /// It goes up and down.
    Gauge,
}

impl Metrics {
    /// All figures. Those of the same name follow each other.
    pub fn iter(&self) -> std::slice::Iter<'_, Metric> {
        self.0.iter()
    }
}

impl IntoIterator for Metrics {
    type Item = Metric;
    type IntoIter = std::vec::IntoIter<Metric>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.into_iter()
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
            if *name != last {
                let kind = match kind {
                    Kind::Counter => "counter",
                    Kind::Gauge => "gauge",
                };
                writeln!(f, "# HELP {name} {help}\n# TYPE {name} {kind}")?;
                last = name;
            }
            f.write_str(name)?;
            for (at, (label, of)) in labels.iter().enumerate() {
                write!(f, "{}{label}=\"{}\"", if at == 0 { "{" } else { "," }, escaped(of))?;
            }
            writeln!(f, "{} {value}", if labels.is_empty() { "" } else { "}" })?;
        }
        Ok(())
    }
}

/// A label's value, as the format demands.
fn escaped(value: &str) -> String {
    value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}
