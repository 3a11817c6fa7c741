//! Builds a list of metrics.

use super::{Kind, Metric, Metrics};

#[derive(Default)]
pub(super) struct Collector(Vec<Metric>);

impl Collector {
    pub(super) fn add(
        &mut self,
        kind: Kind,
        (name, help): (&'static str, &'static str),
        labels: &[(&'static str, &str)],
        value: f64,
    ) {
        let labels = labels.iter().map(|(label, of)| (*label, (*of).to_owned())).collect();
        self.0.push(Metric { name, help, kind, labels, value });
    }

    pub(super) fn gauge(&mut self, name: &'static str, help: &'static str, value: f64) {
        self.add(Kind::Gauge, (name, help), &[], value);
    }

    pub(super) fn counter(&mut self, name: &'static str, help: &'static str, count: u64) {
        self.add(Kind::Counter, (name, help), &[], count as f64);
    }

    pub(super) fn finish(self) -> Metrics {
        Metrics(self.0)
    }
}

pub(super) fn flag(is: bool) -> f64 {
    f64::from(u8::from(is))
}
