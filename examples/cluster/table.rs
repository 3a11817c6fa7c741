//! The layout of the table: a compact form for 80 by 24 characters, and a more detailed one for
//! larger terminals.
//!
//! If not all nodes fit, the table scrolls with the selection.

use std::ops::Range;

use crossterm::style::{Attribute, Color};
use fleet::State;
use gossip::report::{Opinion, QuorumStatus, Verdict};

use crate::broken::Broken;
use crate::event_log::Entry;
use crate::levels;
use crate::model::{Held, Model};
use crate::nodes::{Nodes, Plan};

/// A piece of a line.
pub(crate) type Piece = (Color, Attribute, String);

/// What the table shows in addition to the nodes' own reports.
#[derive(Debug, Default)]
pub(crate) struct Shown {
    /// The selected node, which keys act on.
    pub(crate) chosen: usize,
    pub(crate) broken: Broken,
    pub(crate) message: String,
    /// The node whose events are shown.
    pub(crate) seen_by: usize,
    /// Oldest first.
    pub(crate) events: Vec<Entry>,
}

/// Everything that there is to show.
pub(crate) struct Table<'a> {
    pub(crate) plan: &'a Plan,
    /// The state of each process.
    pub(crate) states: Vec<State>,
    pub(crate) model: &'a Model,
    pub(crate) shown: &'a Shown,
}

const HELP: [&str; 13] = [
    "1-9 ↑↓ select",
    "k kill",
    "x silence",
    "r restart",
    "p pause",
    "v leave",
    "a lease",
    "c cut link to next",
    "s split cluster",
    "l loss",
    "w wrong clock",
    "h heal all",
    "q quit",
];
/// The headings left of the cells in the wide layout.
const WIDE_HEADINGS: &str =
    "  node process  incarnation  verdict   quorum    view  clock      suspected by";
/// The heading right of the cells in the wide layout.
const LEASE_HEADING: &str = "  lease (token)";
/// The wide layout is used if it has room for the cells of all nodes, or of this many.
const WIDE_CELLS_MIN: usize = 9;
const CELL_WIDTH: usize = 5;
/// The width of the columns `node` and `suspected by` in the compact layout.
const COMPACT_WIDTH: usize = 19;
/// The bounds on the width of its column `state`. The lower lets nine nodes fit in 80 columns.
const STATE_WIDTH_MIN: usize = 16;
const STATE_WIDTH_MAX: usize = 32;
/// How many events are always visible.
const EVENTS_MIN: usize = 3;

/// The visible part of the table.
struct Viewport {
    wide: bool,
    /// The width of the column `state` in the compact layout.
    state_width: usize,
    rows: Range<usize>,
    columns: Range<usize>,
}

impl Table<'_> {
    /// All lines, which fill a screen of this size.
    pub(crate) fn lines(&self, width: usize, height: usize) -> Vec<Vec<Piece>> {
        let help = help(width);
        // Besides the rows: four lines above them, and the legend with what belongs to it.
        let rows = height.saturating_sub(4 + 3 + EVENTS_MIN + help.len());
        let viewport = self.viewport(width, rows);
        let mut lines = self.head(&viewport, width);
        lines.extend(viewport.rows.clone().map(|index| self.row(&viewport, index)));
        lines.extend(self.legend(&viewport));
        let events = self.events(width, height.saturating_sub(lines.len() + help.len()));
        lines.extend(events);
        lines.extend(help.into_iter().map(|text| vec![(Color::Reset, Attribute::Reverse, text)]));
        lines.truncate(height);
        lines
    }

    fn viewport(&self, width: usize, rows: usize) -> Viewport {
        let (count, chosen) = (self.states.len(), self.shown.chosen);
        let wide_width = WIDE_HEADINGS.len() + LEASE_HEADING.len();
        let wide = width >= wide_width + CELL_WIDTH * count.min(WIDE_CELLS_MIN);
        let spare = width.saturating_sub(COMPACT_WIDTH + CELL_WIDTH * count);
        let state_width = spare.clamp(STATE_WIDTH_MIN, STATE_WIDTH_MAX);
        let used = if wide { wide_width } else { COMPACT_WIDTH + state_width };
        let columns = width.saturating_sub(used) / CELL_WIDTH;
        Viewport {
            wide,
            state_width,
            rows: around(chosen, count, rows),
            columns: around(chosen, count, columns),
        }
    }

    fn head(&self, viewport: &Viewport, width: usize) -> Vec<Vec<Piece>> {
        let Plan { count, interval, threshold, .. } = self.plan;
        let (loss, seconds) = (100.0 * self.shown.broken.loss, self.model.elapsed().as_secs_f64());
        let title = format!(
            " {count} nodes   heartbeat {interval:?}   suspects at φ = {threshold}   loss \
             {loss:.0} %   {seconds:.0} s"
        );
        let long = " A majority of the voters (*) decides verdicts, in numbered views. Cells: how \
                    strongly the row suspects the column.";
        let short = " Cells: how strongly the row suspects the column. * marks a voter.";
        let meaning = if long.chars().count() <= width { long } else { short };
        let names: String =
            viewport.columns.clone().map(|i| format!("{:>CELL_WIDTH$}", Nodes::name(i))).collect();
        let headings = if viewport.wide {
            format!("{WIDE_HEADINGS}{names}{LEASE_HEADING}")
        } else {
            format!("  node {:<width$}suspected by{names}", "state", width = viewport.state_width)
        };
        vec![vec![(Color::Reset, Attribute::Bold, title)], dim(meaning), Vec::new(), dim(&headings)]
    }

    fn row(&self, viewport: &Viewport, index: usize) -> Vec<Piece> {
        let chosen = index == self.shown.chosen;
        let voter = if index < self.plan.voters() { "*" } else { "" };
        let name = Nodes::name(index) + voter;
        let mut pieces = if viewport.wide {
            self.in_columns(index, &name, chosen)
        } else {
            self.in_words(index, &name, chosen, viewport.state_width)
        };
        pieces.extend(viewport.columns.clone().map(|target| self.cell(index, target)));
        if viewport.wide && self.states[index] != State::Down {
            let held = self.model.quorum[index].held.iter();
            pieces.extend(held.map(|(lease, token)| {
                (Color::Cyan, Attribute::Bold, format!("  {lease} ({token})"))
            }));
        }
        pieces
    }

    /// A node's state in the wide layout, one column per field.
    fn in_columns(&self, index: usize, name: &str, chosen: bool) -> Vec<Piece> {
        let quorum = &self.model.quorum[index];
        let epoch = quorum.epoch().map_or(String::new(), |epoch| epoch.to_string());
        let incarnation =
            self.model.incarnations[index].map_or(String::new(), |number| number.to_string());
        let (process, verdict) = (self.process(index), self.verdict(index));
        let (standing, clock, suspected_by) =
            (self.standing(index), self.clock(index), self.suspected_by(index));
        let plain = Attribute::Reset;
        vec![
            (Color::Cyan, Attribute::Bold, if chosen { "▸ " } else { "  " }.to_owned()),
            (Color::Reset, Attribute::Bold, format!("{name:<5}")),
            (process.0, plain, format!("{:<9}", process.1)),
            (Color::Reset, plain, format!("{incarnation:>11}  ")),
            (verdict.0, plain, format!("{:<10}", verdict.1)),
            (standing.0, plain, format!("{:<10}", standing.1)),
            (Color::Reset, plain, format!("{epoch:>4}  ")),
            (clock.0, plain, format!("{:<11}", clock.1)),
            (suspected_by.0, plain, format!("{:<12}", suspected_by.1)),
        ]
    }

    /// A node's state in the compact layout: only what is unusual.
    fn in_words(&self, index: usize, name: &str, chosen: bool, width: usize) -> Vec<Piece> {
        let (process, verdict, standing) =
            (self.process(index), self.verdict(index), self.standing(index));
        let mut said = Vec::new();
        said.extend(Some(process).filter(|(_, word)| *word != "running"));
        said.extend(Some(verdict).filter(|(_, word)| !["", "alive"].contains(&word.as_str())));
        let is_running = self.states[index] == State::Running;
        said.extend(
            Some(standing)
                .filter(|(_, word)| is_running && !["", "in quorum"].contains(&word.as_str())),
        );
        if self.clock(index).0 == Color::Yellow {
            said.push((Color::Yellow, "wrong clock".to_owned()));
        }
        let held =
            self.model.quorum[index].held.iter().filter(|_| self.states[index] != State::Down);
        said.extend(held.map(|(_, token)| (Color::Cyan, format!("lease, token {token}"))));
        let color = said.iter().map(|(color, _)| *color).max_by_key(|color| *color == Color::Red);
        let mut words: Vec<String> = said.into_iter().map(|(_, word)| word).collect();
        while words.len() > 1 && words.join(", ").chars().count() >= width {
            words.pop();
        }
        let words = if words.is_empty() { "running".to_owned() } else { words.join(", ") };
        let suspected_by = self.suspected_by(index);
        vec![
            (Color::Cyan, Attribute::Bold, if chosen { "▸ " } else { "  " }.to_owned()),
            (Color::Reset, Attribute::Bold, format!("{name:<5}")),
            (color.unwrap_or(Color::Green), Attribute::Reset, format!("{words:<width$.width$}")),
            (suspected_by.0, Attribute::Reset, format!("{:<12}", suspected_by.1)),
        ]
    }

    fn process(&self, index: usize) -> (Color, String) {
        let (color, word) = match self.states[index] {
            State::Running if self.shown.broken.is_silent(index) => (Color::Yellow, "silent"),
            State::Running if self.model.ready[index] => (Color::Green, "running"),
            State::Running => (Color::Cyan, "joining"),
            State::Paused => (Color::Yellow, "paused"),
            State::Down => (Color::DarkGrey, "down"),
        };
        (color, word.to_owned())
    }

    fn running(&self) -> impl Iterator<Item = usize> {
        (0..self.states.len()).filter(|&index| self.states[index] == State::Running)
    }

    /// The verdict about a node, as reported by the running node with the newest view.
    fn verdict(&self, index: usize) -> (Color, String) {
        let newest = self
            .running()
            .filter(|&by| by != index)
            .max_by_key(|&by| self.model.quorum[by].epoch());
        let verdict = newest.and_then(|by| self.model.verdict(by, index));
        let color = match verdict {
            Some(Verdict::Alive) => Color::Green,
            Some(Verdict::Suspended) => Color::Yellow,
            Some(Verdict::Dead) => Color::Red,
            _ => Color::DarkGrey,
        };
        (color, verdict.map_or(String::new(), |verdict| verdict.to_string()))
    }

    /// A node's quorum status as the node itself reports it. A paused node still shows its status
    /// from before the pause.
    fn standing(&self, index: usize) -> (Color, String) {
        let quorum = &self.model.quorum[index];
        let color = match (self.states[index], quorum.standing) {
            (State::Running, Some(QuorumStatus::InQuorum)) => Color::Green,
            (State::Running, Some(QuorumStatus::Isolated | QuorumStatus::Evicted)) => Color::Red,
            _ => Color::DarkGrey,
        };
        (color, quorum.stands())
    }

    /// A node's offset from cluster time as the node itself reports it: the minimum offset if the
    /// bounds exclude zero, otherwise the maximum.
    fn clock(&self, index: usize) -> (Color, String) {
        let ms = |seconds: f64| format!("{:.1} ms", 1e3 * seconds);
        match self.model.clocks[index].filter(|_| self.states[index] == State::Running) {
            None => (Color::DarkGrey, String::new()),
            Some([least, _]) if least > 0.0 => (Color::Yellow, format!("+{}", ms(least))),
            Some([_, most]) if most < 0.0 => (Color::Yellow, format!("−{}", ms(-most))),
            Some([least, most]) => (Color::Green, format!("±{}", ms(most.max(-least)))),
        }
    }

    /// How many running nodes suspect a node.
    fn suspected_by(&self, index: usize) -> (Color, String) {
        let suspects =
            |by: &usize| self.held(*by, index).is_some_and(|held| held.opinion == Opinion::Suspect);
        let observers = self.running().filter(|&by| by != index).count();
        match self.running().filter(suspects).count() {
            0 => (Color::DarkGrey, "nobody".to_owned()),
            n if n == observers => (Color::Red, format!("all {n}")),
            n => (Color::Yellow, format!("{n} of {observers}")),
        }
    }

    /// A running node's suspicion level for another.
    fn held(&self, by: usize, target: usize) -> Option<Held> {
        let phi = self.model.level(by, target).filter(|_| self.states[by] == State::Running)?;
        let is_dead = self.model.verdict(by, target) == Some(Verdict::Dead);
        let is_unsure = self.model.holds(by, target, Opinion::Unsure) && !is_dead;
        Some(Held { opinion: levels::shown_as(phi, self.plan.threshold, is_unsure).into(), phi })
    }

    fn cell(&self, index: usize, target: usize) -> Piece {
        let mark = if self.shown.broken.is_cut(index, target) { "╱" } else { " " };
        let (color, text) = match self.held(index, target) {
            _ if index == target => (Color::DarkGrey, "·".to_owned()),
            None => (Color::DarkGrey, String::new()),
            Some(Held { opinion: Opinion::Suspect, phi }) => {
                (Color::Red, format!("{}!", level(phi)))
            }
            Some(Held { opinion: Opinion::Unsure, phi }) => {
                (Color::Yellow, format!("{}?", level(phi)))
            }
            Some(Held { phi, .. }) if phi >= 1.0 => (Color::Yellow, format!("{} ", level(phi))),
            Some(Held { phi, .. }) => (Color::Green, format!("{} ", level(phi))),
        };
        let bold = if color == Color::Red { Attribute::Bold } else { Attribute::Reset };
        (color, bold, format!("{mark}{text:>width$}", width = CELL_WIDTH - 1))
    }

    fn legend(&self, viewport: &Viewport) -> [Vec<Piece>; 3] {
        let (count, rows) = (self.states.len(), &viewport.rows);
        let scroll = match rows.len() < count && !rows.is_empty() {
            true => format!(
                "   ↑↓ scroll: {} to {} of {count}",
                Nodes::name(rows.start),
                Nodes::name(rows.end - 1)
            ),
            false => String::new(),
        };
        let message = (Color::Cyan, Attribute::Bold, format!(" {}", self.shown.message));
        let events = dim(&format!(" Events, as {} sees them:", Nodes::name(self.shown.seen_by)));
        [dim(&format!(" ! suspects   ? unsure   ╱ link cut{scroll}")), vec![message], events]
    }

    /// The latest events that fit in `room` lines.
    fn events(&self, width: usize, room: usize) -> Vec<Vec<Piece>> {
        let mut lines = Vec::new();
        for event in &self.shown.events {
            let color = if event.is_error { Color::Magenta } else { Color::Reset };
            let mut margin = format!("{:8.2} s  ", event.seconds);
            for text in wrap(event.text.split(' '), " ", width.saturating_sub(margin.len())) {
                let time = (Color::DarkGrey, Attribute::Reset, margin.clone());
                lines.push(vec![time, (color, Attribute::Reset, text)]);
                margin = " ".repeat(margin.len());
            }
        }
        lines.drain(..lines.len().saturating_sub(room));
        lines.resize_with(room, Vec::new);
        lines
    }
}

/// A range of at most `room` out of `count` items that contains `chosen`, centred if possible.
fn around(chosen: usize, count: usize, room: usize) -> Range<usize> {
    let room = room.clamp(1, count);
    let start = chosen.saturating_sub(room / 2).min(count - room);
    start..start + room
}

fn dim(text: &str) -> Vec<Piece> {
    vec![(Color::DarkGrey, Attribute::Reset, text.to_owned())]
}

fn level(phi: f64) -> String {
    if phi < 9.95 { format!("{phi:.1}") } else { format!("{:.0}", phi.min(999.0)) }
}

/// The key help, wrapped to this width.
fn help(width: usize) -> Vec<String> {
    let width = width.saturating_sub(1);
    wrap(HELP, "   ", width).iter().map(|line| format!(" {line:<width$}")).collect()
}

/// Joins `parts` with `gap` into lines of at most this width. A longer part gets its own line.
fn wrap<'a>(parts: impl IntoIterator<Item = &'a str>, gap: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for part in parts {
        match lines.last_mut() {
            Some(line) if line.chars().count() + gap.len() + part.chars().count() <= width => {
                line.push_str(gap);
                line.push_str(part);
            }
            _ => lines.push(part.to_owned()),
        }
    }
    lines
}

#[cfg(test)]
#[allow(clippy::unwrap_used, reason = "tests may panic")]
mod tests {
    use std::time::{Duration, Instant};

    use fleet::{Heard, Printed};
    use serde_json::json;

    use super::*;

    /// Draws a cluster in which all nodes run and suspect each other, at a level that fills a whole
    /// cell.
    fn draw(count: usize, chosen: usize, (width, height): (usize, usize)) -> Vec<String> {
        let plan =
            Plan { count, interval: Duration::from_millis(100), threshold: 5.0, opinions: false };
        let mut model = Model::new(count);
        for by in 0..count {
            let levels = (0..count).map(|target| (Nodes::name(target), json!(100 + target)));
            let mut levels = serde_json::Map::from_iter(levels);
            levels.remove(&Nodes::name(by));
            let line = json!({ "event": "levels", "levels": levels }).to_string();
            model.hear(Heard { at: Duration::ZERO, by, what: Printed::Line(line) });
        }
        let text = "n1, n2, n3 and n4 suspect n5: its port is closed (ICMP port unreachable)";
        let events = vec![Entry { seconds: 1.0, text: text.to_owned(), is_error: false }];
        let shown = Shown { chosen, events, ..Shown::default() };
        let table = Table {
            plan: &plan,
            states: vec![State::Running; count],
            model: &model,
            shown: &shown,
        };
        let text = |line: Vec<Piece>| line.into_iter().map(|(_, _, text)| text).collect::<String>();
        table.lines(width, height).into_iter().map(text).collect()
    }

    #[test]
    fn up_to_nine_nodes_and_all_keys_fit_a_small_terminal() {
        for count in 2..=9 {
            let lines = draw(count, 0, (80, 24));
            assert_eq!(lines.len(), 24);
            assert!(lines.iter().all(|line| line.chars().count() <= 80), "{lines:#?}");
            let all = lines.join("\n");
            assert!(HELP.iter().all(|key| all.contains(key)), "{all}");
            for target in 0..count {
                let cell = format!("{}!", 100 + target);
                assert_eq!(all.matches(&cell).count(), count - 1, "{cell} in\n{all}");
            }
        }
    }

    #[test]
    fn no_line_is_cut_off_from_80_columns_on() {
        for count in [2, 5, 12] {
            for width in 80..=160 {
                let lines = draw(count, 0, (width, 24));
                assert!(lines.iter().all(|line| line.chars().count() <= width), "{lines:#?}");
                assert!(lines.iter().any(|line| line.ends_with("unreachable)")), "{lines:#?}");
            }
        }
        assert!(draw(5, 0, (120, 24))[3].ends_with("n5  lease (token)"));
    }

    #[test]
    fn more_nodes_scroll_with_the_selection() {
        for chosen in 0..25 {
            let lines = draw(25, chosen, (80, 24));
            assert_eq!(lines.len(), 24);
            let row = lines.iter().find(|line| line.starts_with('▸')).unwrap();
            assert!(row.contains(&Nodes::name(chosen)) && row.contains('·'), "{row}");
        }
    }

    #[test]
    fn a_dead_node_keeps_its_level() {
        let began = Instant::now();
        let plan = Plan {
            count: 3,
            interval: Duration::from_millis(100),
            threshold: 5.0,
            opinions: false,
        };
        let (mut model, shown) = (Model::new(3), Shown::default());
        let mut hear = |event: &str| {
            let line = format!(r#"{{"t":1.0,"node":"n3","incarnation":1,{event}}}"#);
            model.hear(Heard { at: began.elapsed(), by: 0, what: Printed::Line(line) });
        };
        hear(r#""event":"suspected","phi":7.0"#);
        hear(r#""event":"verdict","verdict":"dead","epoch":2"#);
        hear(r#""event":"levels","levels":{"n3":9.5}"#);
        let states = vec![State::Running, State::Paused, State::Down];
        let table = Table { plan: &plan, states, model: &model, shown: &shown };
        assert_eq!([table.cell(0, 2).2, table.suspected_by(2).1], [" 9.5!", "all 1"]);
        assert_eq!(table.in_words(2, "n3", false, 20)[2].1, Attribute::Reset);
        assert!(table.in_words(2, "n3", false, 20)[2].2.starts_with("down, dead"));
    }
}
