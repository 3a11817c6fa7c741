//! Derives the loss and delay of probes and replies from a recorded link.

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};

use crate::accuracy::trace::{Nature, Row, Trace};

/// A two-way link, modelled from a recording of one direction.
#[derive(Debug, Clone, Copy)]
pub(super) struct Link<'a> {
    trace: &'a Trace,
    pub(super) interval_ns: u64,
}

impl<'a> Link<'a> {
    pub(super) fn new(trace: &'a Trace) -> Self {
        Self { trace, interval_ns: trace.interval_ns() }
    }

    /// When the reply to a probe sent at `at_ns` arrives, if the peer crashes at `dead_ns`.
    pub(super) fn answer(&self, at_ns: u64, dead_ns: u64) -> Option<u64> {
        let there_ns = self.carried(at_ns)?;
        // A paused peer sends no heartbeats. It replies when it resumes, at the earliest an
        // interval before its next heartbeat.
        let awake_ns = there_ns.max(self.next(there_ns)?.sent_ns.saturating_sub(self.interval_ns));
        if awake_ns < dead_ns { self.carried(awake_ns) } else { None }
    }

    /// When a datagram sent at this time arrives. It has the loss and delay of the next recorded
    /// heartbeat.
    fn carried(&self, at_ns: u64) -> Option<u64> {
        let next = self.next(at_ns)?;
        Some(at_ns + (next.received_ns? - next.sent_ns))
    }

    fn next(&self, at_ns: u64) -> Option<&Row> {
        self.trace.rows.get(self.trace.rows.partition_point(|row| row.sent_ns < at_ns))
    }
}

/// A local network that loses this share of all datagrams, with a heartbeat every 100 ms.
pub fn local(loss: f64, rows: u64, seed: u64) -> Trace {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let row = |seq| {
        let sent_ns = seq * 100_000_000;
        let delay_ns = 100_000 + (-(1.0 - rng.random::<f64>()).ln() * 200_000.0) as u64;
        let lost = rng.random::<f64>() < loss;
        Row { seq, sent_ns, received_ns: (!lost).then_some(sent_ns + delay_ns) }
    };
    let name = format!("local network, {} % lost", loss * 100.0);
    Trace {
        name,
        nature: Nature::Synthetic,
        rows: (0..rows).map(row).collect(),
        nominal_ns: Some(100_000_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn probes_and_replies_have_the_loss_and_delay_of_heartbeats() {
        let row = |seq, sent_ns, received_ns| Row { seq, sent_ns, received_ns };
        // Heartbeat 2 is lost, and the peer is paused from 30 to 75.
        let rows = vec![
            row(0, 0, Some(1)),
            row(1, 10, Some(12)),
            row(2, 20, None),
            row(3, 30, Some(31)),
            row(4, 80, Some(83)),
            row(5, 90, Some(91)),
        ];
        let trace =
            Trace { name: "t".into(), nature: Nature::Recorded, rows, nominal_ns: Some(10) };
        let link = Link::new(&trace);
        assert_eq!(link.answer(3, u64::MAX), Some(7), "two there and two back");
        assert_eq!(link.answer(15, u64::MAX), None, "lost on the way there");
        assert_eq!(link.answer(10, u64::MAX), None, "lost on the way back");
        assert_eq!(
            link.answer(32, u64::MAX),
            Some(73),
            "once it goes on, three there and three back"
        );
        assert_eq!(
            (link.answer(3, 5), link.answer(3, 6)),
            (None, Some(7)),
            "the dead do not answer"
        );
        assert_eq!(link.answer(91, u64::MAX), None, "after the end of the recording");
    }
}
