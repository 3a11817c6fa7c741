//! The delays and losses that were recorded on a real link.

use crate::{MS, Nanos};

/// When each heartbeat was sent, in order, and its delay unless it was lost.
#[derive(Debug, PartialEq)]
pub struct Recording(pub Vec<(Nanos, Option<Nanos>)>);

impl Recording {
    pub fn length(&self) -> Nanos {
        self.0.last().map_or(0, |&(sent, _)| sent)
    }

    /// The delay of a datagram that is sent `at` this time, or `None` if it is lost. Of the two
    /// heartbeats around it, the one that fared better counts.
    pub fn delay(&self, at: Nanos) -> Option<Nanos> {
        let before = self.0.partition_point(|&(sent, _)| sent <= at).saturating_sub(1);
        self.0[before..].iter().take(2).filter_map(|&(_, delay)| delay).min()
    }

    /// The start and the end of each pause of the sender: from when a heartbeat was due until it
    /// was sent. The real pause may have begun up to an interval earlier.
    pub fn pauses(&self) -> Vec<(Nanos, Nanos)> {
        let sends = || self.0.array_windows().map(|[a, b]| (a.0, b.0));
        let mut gaps: Vec<Nanos> = sends().map(|(before, sent)| sent - before).collect();
        gaps.sort_unstable();
        let Some(&interval) = gaps.get(gaps.len() / 2) else { return Vec::new() };
        let waits = sends().map(|(before, sent)| (before + interval, sent));
        waits.filter(|&(due, sent)| sent >= due + MS).collect()
    }
}
