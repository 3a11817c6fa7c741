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

    /// The start and the end of each pause, if pauses of the sender have caused the delays. A pause
    /// is taken to start when the first heartbeat that it delayed was due.
    pub fn pauses(&self) -> Vec<(Nanos, Nanos)> {
        let least = self.0.iter().filter_map(|&(_, delay)| delay).min().unwrap_or(0);
        let mut pauses: Vec<(Nanos, Nanos)> = Vec::new();
        for &(sent, delay) in &self.0 {
            let Some(delay) = delay.filter(|&delay| delay >= least + MS) else { continue };
            let end = sent + delay - least;
            match pauses.last_mut() {
                Some((_, last_end)) if sent <= *last_end => *last_end = end.max(*last_end),
                _ => pauses.push((sent, end)),
            }
        }
        pauses
    }
}
