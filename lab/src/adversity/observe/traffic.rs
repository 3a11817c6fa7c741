//! The traffic of the survivors of a failure, over time.

use super::log::{Action, Log, Sent, What};
use super::metrics::{death_reports, detections};

/// A failure counts as over this long after the last survivor has removed the last victim.
const AFTERMATH_S: f64 = 3.0;

/// Readings of [`Sent`], each with its time in seconds after the first kill. There is one before
/// and one after it.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Traffic(Vec<(f64, Sent)>);

impl Traffic {
    /// `None` unless traffic was watched for a second or more before a kill, and as long
    /// afterwards.
    pub(crate) fn of(log: &Log) -> Option<Self> {
        let (killed, _) = log.actions().find(|(_, action)| matches!(action, Action::Killed(_)))?;
        let readings = log.entries.iter().filter_map(|entry| match entry.what {
            What::Traffic(sent) => Some((entry.at - killed, sent)),
            _ => None,
        });
        let readings: Vec<_> = readings.collect();
        (readings.first()?.0 <= -1.0 && readings.last()?.0 >= 1.0).then_some(Self(readings))
    }

    /// The reading at any time, interpolated.
    fn at(&self, time: f64) -> Sent {
        let next = self.0.partition_point(|(at, _)| *at < time).clamp(1, self.0.len() - 1);
        let ((from, before), (until, after)) = (self.0[next - 1], self.0[next]);
        let share = ((time - from) / (until - from).max(f64::EPSILON)).clamp(0.0, 1.0);
        let between = |before: f64, after: f64| before + share * (after - before);
        Sent {
            bytes: between(before.bytes, after.bytes),
            datagrams: between(before.datagrams, after.datagrams),
        }
    }

    /// The mean per second between two times.
    pub(crate) fn rate(&self, from: f64, until: f64) -> Sent {
        let (before, after, seconds) = (self.at(from), self.at(until), until - from);
        Sent {
            bytes: (after.bytes - before.bytes) / seconds,
            datagrams: (after.datagrams - before.datagrams) / seconds,
        }
    }

    /// The rate before the kill.
    pub(crate) fn idle(&self) -> Sent {
        self.rate(self.0[0].0, 0.0)
    }

    /// The rate in the second that ends with each reading.
    pub(crate) fn seconds(&self) -> impl Iterator<Item = (f64, Sent)> {
        let whole = self.0.iter().map(|(at, _)| *at).filter(|at| *at >= self.0[0].0 + 1.0);
        whole.map(|at| (at, self.rate(at - 1.0, at)))
    }

    /// The datagrams of the busiest second, as a multiple of those before the kill.
    pub(crate) fn peak_ratio(&self) -> f64 {
        self.seconds().map(|(_, rate)| rate.datagrams).fold(0.0, f64::max) / self.idle().datagrams
    }

    /// All bytes from the kill until the failure is over, or to the last reading if it is not over
    /// by then.
    pub(crate) fn bytes_of_failure(&self, log: &Log) -> f64 {
        let over = all_removed(log).map_or(f64::MAX, |seconds| seconds + AFTERMATH_S);
        self.at(over).bytes - self.at(0.0).bytes
    }
}

/// The seconds until all survivors had the verdicts on all victims or, without voters, suspected
/// them. `None` if some never did.
fn all_removed(log: &Log) -> Option<f64> {
    let after: Vec<_> = match log.has_verdicts() {
        true => death_reports(log, 0.0).into_iter().flat_map(|reports| reports.after).collect(),
        false => detections(log).into_iter().flat_map(|detection| detection.after).collect(),
    };
    after.into_iter().try_fold(0.0, |last: f64, (_, seconds)| Some(last.max(seconds?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::Line;

    #[test]
    fn a_burst_is_found_in_any_second_and_compared_with_the_time_before_the_kill() {
        let mut log = Log::new(3, 16);
        // Ten datagrams of 100 bytes a second, and 30 more in each half of the second from 11.5 s
        // on.
        for (half, more) in (16_u8..).zip([0, 0, 0, 0, 0, 0, 0, 0, 30, 60, 60]) {
            let datagrams = f64::from(5 * half + more);
            log.push(
                f64::from(half) / 2.0,
                What::Traffic(Sent { bytes: 100.0 * datagrams, datagrams }),
            );
        }
        assert_eq!(Traffic::of(&log), None, "no node was killed");
        (0..3).for_each(|node| log.did(0.0, Action::Started(node)));
        log.did(10.0, Action::Killed(1));
        log.sort();
        let traffic = Traffic::of(&log).unwrap();
        assert_eq!(traffic.idle(), Sent { bytes: 1_000.0, datagrams: 10.0 });
        assert_eq!(
            (traffic.peak_ratio(), traffic.bytes_of_failure(&log)),
            (7.0, 9_000.0),
            "no survivor has noticed"
        );
        log.push(20.0, What::Traffic(Sent { bytes: 26_000.0, datagrams: 260.0 }));
        log.says(10.5, 0, Line::Suspected(1));
        log.says(11.0, 2, Line::Suspected(1));
        log.sort();
        assert_eq!(
            Traffic::of(&log).unwrap().bytes_of_failure(&log).round(),
            10_000.0,
            "until 14 s"
        );
    }
}
