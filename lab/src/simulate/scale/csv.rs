//! The CSV of `simulate scale`: one row for each figure that was measured. `lab/README.md` says
//! what the figures mean.

use gossip_sim::Nanos;
use gossip_sim::scale::bootstrap::Bootstrap;
use gossip_sim::scale::partition::Partition;
use gossip_sim::scale::size::Size;

pub(super) const HEADER: &str = "nodes,seed,figure,value,unit";

/// The name of a figure, its value if it was measured, and its unit.
type Figure = (&'static str, Option<f64>, &'static str);

/// A measurement that has figures.
pub(super) trait Figures {
    fn figures(&self) -> Vec<Figure>;
}

impl Figures for Size {
    fn figures(&self) -> Vec<Figure> {
        vec![
            ("bytes", Some(self.bytes), "B/s"),
            ("datagrams", Some(self.datagrams), "datagrams/s"),
            ("longest_datagram", Some(self.longest as f64), "B"),
            ("first_view_at_all", Some(seconds(self.founded)), "s"),
            ("join_known_to_all", Some(seconds(self.joined)), "s"),
            ("newcomer_knows_all", self.newcomer.map(seconds), "s"),
            ("crash_known_to_all", Some(seconds(self.suspected)), "s"),
            ("crash_spread", Some(seconds(self.spread)), "s"),
            ("death_known_to_all", Some(seconds(self.dead)), "s"),
        ]
    }
}

impl Figures for Partition {
    fn figures(&self) -> Vec<Figure> {
        vec![
            ("cut_off", Some(self.cut_off as f64), "nodes"),
            ("one_again_after_healing", Some(seconds(self.one_again)), "s"),
            ("declared_dead_meanwhile", Some(self.dead as f64), "lives"),
        ]
    }
}

impl Figures for Bootstrap {
    fn figures(&self) -> Vec<Figure> {
        vec![
            ("strangers_know_all", Some(seconds(self.complete)), "s"),
            ("strangers_hold_a_view", Some(seconds(self.founded)), "s"),
            ("strangers_sent", Some(self.bytes), "B"),
        ]
    }
}

/// The rows of one measurement. No cell needs quoting.
pub(super) fn rows(nodes: usize, seed: u64, measured: &impl Figures) -> Vec<String> {
    let row = |(name, value, unit): Figure| {
        // Round to nine decimals, to drop the digits that arithmetic leaves behind.
        let value = (value? * 1e9).round() / 1e9;
        Some(format!("{nodes},{seed},{name},{value},{unit}"))
    };
    measured.figures().into_iter().filter_map(row).collect()
}

fn seconds(time: Nanos) -> f64 {
    time as f64 / 1e9
}
