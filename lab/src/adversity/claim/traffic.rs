//! Claims about the traffic that a failure causes.

use super::{Claim, Judgement};
use crate::adversity::observe::{Log, Traffic};

impl Claim {
    /// After a kill, the survivors never send more than this multiple of their usual datagrams in a
    /// second.
    pub(crate) fn busiest_second_within(times: f64) -> Self {
        let text =
            format!("the survivors send at most {times} times their usual datagrams in any second");
        Self::new(text, move |log| busiest_second(log, times))
    }

    /// A failure costs a survivor at most so many kB in a cluster of up to `nodes`, and
    /// proportionally more in a larger one.
    pub(crate) fn failure_costs_kb(kb: f64, nodes: usize) -> Self {
        let text = format!(
            "a survivor sends at most {kb} kB until 3 s after the last removal; proportionally \
             more above {nodes} nodes"
        );
        Self::new(text, move |log| {
            failure_costs(log, kb * (log.nodes as f64 / nodes as f64).max(1.0))
        })
    }
}

fn failure_costs(log: &Log, kb: f64) -> Judgement {
    let Some(traffic) = Traffic::of(log) else {
        return Judgement::Open("traffic was not watched around a kill".into());
    };
    let sent = traffic.bytes_of_failure(log) / 1e3;
    Judgement::of(sent <= kb, format!("{sent:.0} kB"))
}

fn busiest_second(log: &Log, times: f64) -> Judgement {
    let Some(traffic) = Traffic::of(log) else {
        return Judgement::Open("traffic was not watched around a kill".into());
    };
    let (ratio, usual) = (traffic.peak_ratio(), traffic.idle().datagrams);
    Judgement::of(ratio <= times, format!("{ratio:.1} times the usual {usual:.1} a second"))
}
