//! Claims about the traffic that a failure causes.

use super::{Claim, Judgement};
use crate::adversity::observe::{Log, Traffic};

impl Claim {
    /// After a kill, the survivors never send more than this multiple of their usual datagrams in a second.
    pub(crate) fn busiest_second_within(times: f64) -> Self {
        let text = format!("the survivors send at most {times} times their usual datagrams in any second");
        Self::new(text, move |log| busiest_second(log, times))
    }
}

fn busiest_second(log: &Log, times: f64) -> Judgement {
    let Some(traffic) = Traffic::of(log) else {
        return Judgement::Open("traffic was not watched around a kill".into());
    };
    let (ratio, usual) = (traffic.peak_ratio(), traffic.idle().datagrams);
    Judgement::of(ratio <= times, format!("{ratio:.1} times the usual {usual:.1} a second"))
}
