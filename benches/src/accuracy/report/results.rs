//! A list of measured results in words, and what the table, the chart and the readout select from
//! it. Each figure is written once, so they cannot differ. The page's script only places them.

use serde_json::{Value, json};

use super::plot::look;
use super::text::Block;
use crate::accuracy::baselines::fixed;
use crate::accuracy::timeline::Marks;

/// What one detector did with one setting.
#[derive(Debug, Clone, Default)]
pub(super) struct Entry {
    /// The name and the label of the detector.
    pub(super) detector: (&'static str, &'static str),
    /// Its place in the chart.
    pub(super) timeout: f64,
    pub(super) rate: f64,
    /// Its name, mean timeout, detection time and false suspicions.
    pub(super) cells: [String; 4],
    pub(super) marks: Marks,
    pub(super) in_table: bool,
    pub(super) is_advised: bool,
}

impl Entry {
    fn cells(&self) -> [String; 4] {
        let mut cells = self.cells.clone();
        cells[0] += if self.is_advised { " (advised)" } else { "" };
        cells
    }
}

pub(super) fn table(entries: &[Entry]) -> Block {
    let listed = || entries.iter().filter(|entry| entry.in_table);
    let names = ["detector", "mean timeout", "crash detected after", "false suspicions"];
    let rows = [names.map(String::from)].into_iter().chain(listed().map(Entry::cells));
    let rows = rows.map(Vec::from).collect();
    let advised = listed().position(|entry| entry.is_advised);
    Block::MarkedTable(rows, 1 + advised.unwrap_or_default())
}

/// The points of each detector, and the stops of the slider. At each stop, the readout picks the
/// slowest point of each detector that waits no longer. The page opens at the advice, or else at
/// `start`, with the detectors of the table and those in `shown`. `of_fixed` gives the false
/// suspicions of a fixed timeout, so that each point can be compared with one of its own length.
pub(super) fn chart(
    entries: &[Entry],
    shown: &[&str],
    start: f64,
    of_fixed: impl Fn(f64) -> String,
) -> Value {
    let mut sorted = Vec::from_iter(entries.iter().map(|entry| (rounded(entry.timeout), entry)));
    sorted.retain(|(timeout, _)| *timeout > 0.0 && timeout.is_finite());
    // The readout picks the last of those with the same timeout.
    let rank = |entry: &Entry| (entry.is_advised, entry.in_table);
    sorted.sort_by(|(a, one), (b, other)| a.total_cmp(b).then(rank(one).cmp(&rank(other))));
    let mut ids = Vec::from_iter(entries.iter().map(|entry| entry.detector));
    ids.sort_by_key(|&(name, label)| {
        (
            !["ours", "peer-set"].contains(&name),
            name != "fixed",
            !name.starts_with("ours"),
            label,
            name,
        )
    });
    ids.dedup();
    let points = |id| sorted.iter().filter(move |(_, entry)| entry.detector == id);
    let is_shown =
        |id: (&'static str, _)| shown.contains(&id.0) || points(id).any(|it| it.1.in_table);

    let mut stops = Vec::from_iter(sorted.iter().filter(|(_, entry)| is_shown(entry.detector)));
    if stops.is_empty() {
        stops.extend(&sorted);
    }
    let end = slider_end(entries, start);
    stops.truncate(stops.partition_point(|(timeout, _)| *timeout <= end).max(1));
    // Of those with the same label, the slider keeps the advice, or else the slowest.
    let same_labels = stops.chunk_by(|(_, one), (_, other)| one.cells[1] == other.cells[1]);
    let kept = same_labels.filter_map(|same| same.iter().max_by_key(|(_, entry)| entry.is_advised));
    let stops = Vec::from_iter(kept.copied());
    let start = entries.iter().find(|entry| entry.is_advised).map_or(start, |it| it.timeout);
    let stop = |(at, entry): &&(f64, &Entry)| {
        let pick = |id| points(id).take_while(|(timeout, _)| timeout <= at).count().checked_sub(1);
        let picks = Value::from_iter(ids.iter().copied().map(pick));
        json!({ "timeout": at, "label": entry.cells[1], "picks": picks })
    };
    let point = |(timeout, entry): &(f64, &Entry)| {
        json!({
            "timeout": timeout,
            "rate": rounded(entry.rate),
            "cells": entry.cells(),
            "ofFixed": (entry.detector.0 != fixed::SPEC.name).then(|| of_fixed(entry.timeout)),
            "marks": entry.marks.hex(),
            "inTable": entry.in_table,
            "isAdvised": entry.is_advised,
        })
    };
    let detector = |id: &(&'static str, &'static str)| {
        let (label, style) = look(id.0, id.1);
        json!({
            "label": label,
            "colour": style.css(),
            "isFixed": id.0 == fixed::SPEC.name,
            "shown": is_shown(*id),
            "points": Value::from_iter(points(*id).map(point)),
        })
    };
    json!({
        "detectors": Value::from_iter(ids.iter().map(detector)),
        "stops": Value::from_iter(stops.iter().map(stop)),
        "start": stops.partition_point(|(at, _)| *at <= rounded(start)).saturating_sub(1),
    })
}

/// Beyond the table, the `start`, and some room after the first fixed timeout without a mistake, a
/// setting only waits longer.
fn slider_end(entries: &[Entry], start: f64) -> f64 {
    let flawless = entries.iter().filter(|it| it.detector.0 == fixed::SPEC.name && it.rate == 0.0);
    let flawless = flawless.map(|it| it.timeout).fold(f64::INFINITY, f64::min);
    let listed = entries.iter().filter(|it| it.in_table).map(|it| it.timeout);
    rounded(listed.chain(start.is_finite().then_some(start)).fold(3.0 * flawless, f64::max))
}

/// Six significant digits keep the file small.
pub(super) fn rounded(value: f64) -> f64 {
    format!("{value:.5e}").parse().unwrap_or(value)
}
