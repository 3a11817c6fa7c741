//! The layout of the table, for 80 by 24 characters or more. Wider terminals get more columns.
//!
//! If not all nodes fit, the table scrolls with the selection.

mod columns;

use std::ops::Range;

use crossterm::style::{Attribute, Color};
use fleet::State;
use gossip::report::{Opinion, Verdict};
use gossip_page::keep_newest;

use self::columns::{COLUMNS, Column};
use crate::broken::Broken;
use crate::event_log::Entry;
use crate::levels;
use crate::model::{Held, Model};
use crate::nodes::{Nodes, Plan};
use crate::storage::Series;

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
    "a release",
    "c cut link to next",
    "s split cluster",
    "l loss",
    "w wrong clock",
    "h heal all",
    "q quit",
];
const EXPLANATIONS: [&str; 3] = [
    " φ (right): how strongly the row suspects the column. It rises with the silence.",
    " verdict: what a majority of the voters (*) says. Only they can declare a death.",
    " timeout: the silence that causes a suspicion. Past outages and loss raise it.",
];
const NAME_WIDTH: usize = 6;
const CELL_WIDTH: usize = 5;
/// Columns give way to the cells of up to so many nodes, which fit in 80 characters.
const CELLS_MAX: usize = 9;
/// The cells of more nodes scroll, and at least so many are visible.
const SCROLLED_CELLS_MIN: usize = 5;
/// How many events are always visible.
const EVENTS_MIN: usize = 3;

/// The visible part of the table.
struct Viewport {
    columns: Vec<&'static Column>,
    rows: Range<usize>,
    cells: Range<usize>,
}

impl Table<'_> {
    /// All lines, which fill a screen of this size.
    pub(crate) fn lines(&self, width: usize, height: usize) -> Vec<Vec<Piece>> {
        let help = help(width);
        // Besides the rows: five lines above them, and the legend with what belongs to it.
        let rows = height.saturating_sub(5 + 4 + EVENTS_MIN + help.len());
        let viewport = self.viewport(width, rows);
        let mut lines = self.head(&viewport);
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
        let cells = if count <= CELLS_MAX { count } else { SCROLLED_CELLS_MIN };
        let (mut columns, mut used) = (Vec::new(), NAME_WIDTH);
        for column in &COLUMNS {
            if used + 1 + column.width + CELL_WIDTH * cells > width {
                break;
            }
            used += 1 + column.width;
            columns.push(column);
        }
        let cells = around(chosen, count, width.saturating_sub(used) / CELL_WIDTH);
        Viewport { columns, rows: around(chosen, count, rows), cells }
    }

    fn head(&self, viewport: &Viewport) -> Vec<Vec<Piece>> {
        let Plan { count, interval, threshold, .. } = self.plan;
        let (loss, seconds) = (100.0 * self.shown.broken.loss, self.model.elapsed().as_secs_f64());
        let title = format!(
            " {count} nodes   heartbeat {interval:?}   suspects at φ = {threshold}   loss \
             {loss:.0} %   {seconds:.0} s"
        );
        let mut headings = "  node".to_owned();
        for Column { heading, width, .. } in &viewport.columns {
            headings += &format!(" {heading:<width$}");
        }
        for index in viewport.cells.clone() {
            headings += &format!("{:>CELL_WIDTH$}", Nodes::name(index));
        }
        let mut lines = vec![vec![(Color::Reset, Attribute::Bold, title)]];
        lines.extend(EXPLANATIONS.map(dim));
        lines.push(vec![(Color::Reset, Attribute::Underlined, headings)]);
        lines
    }

    fn row(&self, viewport: &Viewport, index: usize) -> Vec<Piece> {
        let marker = if index == self.shown.chosen { "▸ " } else { "  " };
        let voter = if index < self.plan.voters() { "*" } else { "" };
        let mut pieces = vec![
            (Color::Cyan, Attribute::Bold, marker.to_owned()),
            (Color::Reset, Attribute::Bold, format!("{:<4}", Nodes::name(index) + voter)),
        ];
        for Column { width, text, .. } in &viewport.columns {
            let (color, text) = text(self, index);
            pieces.push((color, Attribute::Reset, format!(" {text:<width$}")));
        }
        pieces.extend(viewport.cells.clone().map(|target| self.cell(index, target)));
        pieces
    }

    fn running(&self) -> impl Iterator<Item = usize> {
        (0..self.states.len()).filter(|&index| self.states[index] == State::Running)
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

    fn legend(&self, viewport: &Viewport) -> [Vec<Piece>; 4] {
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
        [
            dim(&format!(" ! suspects   ? unsure   ╱ link cut{scroll}")),
            self.storage(),
            vec![message],
            events,
        ]
    }

    fn storage(&self) -> Vec<Piece> {
        let piece = |is_accepted, color, verb| {
            let Series { node, token, count, .. } = self.model.storage.latest(is_accepted)?;
            let writes = if *count == 1 { "write" } else { "writes" };
            Some((
                color,
                Attribute::Reset,
                format!("  {verb} {count} {writes} of {node}, token {token}"),
            ))
        };
        let mut pieces = dim(" Storage:");
        pieces.extend(piece(true, Color::Green, "accepted"));
        pieces.extend(piece(false, Color::Red, "rejected"));
        pieces
    }

    /// The latest events that fit in `room` lines.
    fn events(&self, width: usize, room: usize) -> Vec<Vec<Piece>> {
        let events = self.shown.events.iter();
        let mut events: Vec<_> = events.map(|event| (event, event_lines(event, width))).collect();
        keep_newest(&mut events, room, |(_, lines)| lines.len(), |(event, _)| event.is_important);
        let mut lines: Vec<_> = events.into_iter().flat_map(|(_, lines)| lines).collect();
        lines.resize_with(room, Vec::new);
        lines
    }
}

fn event_lines(event: &Entry, width: usize) -> Vec<Vec<Piece>> {
    let color = if event.is_error { Color::Magenta } else { Color::Reset };
    let mut margin = format!("{:8.2} s  ", event.seconds);
    let mut lines = Vec::new();
    for text in wrap(event.text.split(' '), " ", width.saturating_sub(margin.len())) {
        let time = (Color::DarkGrey, Attribute::Reset, margin.clone());
        lines.push(vec![time, (color, Attribute::Reset, text)]);
        margin = " ".repeat(margin.len());
    }
    lines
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
        let events = vec![Entry {
            seconds: 1.0,
            text: text.to_owned(),
            is_error: false,
            is_important: true,
        }];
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
        assert!(draw(5, 0, (80, 24))[4].contains("verdict   timeout own status  lease"));
        assert!(COLUMNS.iter().all(|column| draw(5, 0, (120, 24))[4].contains(column.heading)));
    }

    #[test]
    fn a_voter_that_has_left_is_not_shown_as_down() {
        let plan = Plan {
            count: 2,
            interval: Duration::from_millis(100),
            threshold: 5.0,
            opinions: false,
        };
        let mut model = Model::new(2);
        for (by, event) in [
            (1, r#""stopped","reason":"left""#),
            (0, r#""verdict","incarnation":1,"verdict":"undecided""#),
        ] {
            let line = format!(r#"{{"t":1.0,"node":"n2","event":{event}}}"#);
            model.hear(Heard { at: Duration::ZERO, by, what: Printed::Line(line) });
        }
        let states = vec![State::Running, State::Down];
        let table = Table { plan: &plan, states, model: &model, shown: &Shown::default() };
        let [fault, verdict] = [0, 1].map(|column| (COLUMNS[column].text)(&table, 1).1);
        assert_eq!([fault, verdict], ["left", "left"]);
    }

    #[test]
    fn a_stored_verdict_on_an_earlier_incarnation_is_not_shown() {
        let plan = Plan { count: 2, interval: Duration::ZERO, threshold: 5.0, opinions: false };
        let (mut model, shown) = (Model::new(2), Shown::default());
        model.incarnations[0] = serde_json::from_str("2").unwrap();
        for (incarnation, expected) in [(1, ""), (2, "dead")] {
            let line = json!({"t": 1.0, "event": "verdict", "node": "n1", "verdict": "dead",
                "incarnation": incarnation, "epoch": 2});
            model.hear(Heard { at: Duration::ZERO, by: 1, what: Printed::Line(line.to_string()) });
            let states = vec![State::Running; 2];
            let table = Table { plan: &plan, states, model: &model, shown: &shown };
            assert_eq!(text(&table, "verdict", 0), expected);
        }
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
        assert_eq!(table.cell(0, 2).2, " 9.5!");
        let texts = ["fault", "verdict", "suspected by"].map(|heading| text(&table, heading, 2));
        assert_eq!(texts, ["down", "dead", "all 1"]);
    }

    #[test]
    fn a_clock_is_wrong_only_while_its_node_says_so() {
        let plan = Plan { count: 2, interval: Duration::ZERO, threshold: 5.0, opinions: false };
        let (mut model, shown) = (Model::new(2), Shown::default());
        model.ready[0] = true;
        model.clocks[0] = Some([0.001, 0.002]);
        for (event, expected) in [
            (r#""standing","standing":"in_quorum","epoch":1"#, "in quorum"),
            (r#""clock_off","ahead":[1.0,1.0],"message":"""#, "wrong clock"),
            (r#""clock_good""#, "in quorum"),
        ] {
            let line = format!(r#"{{"t":1.0,"node":"n1","event":{event}}}"#);
            model.hear(Heard { at: Duration::ZERO, by: 0, what: Printed::Line(line) });
            let states = vec![State::Running; 2];
            let table = Table { plan: &plan, states, model: &model, shown: &shown };
            assert_eq!(text(&table, "own status", 0), expected);
        }
    }

    fn text(table: &Table<'_>, heading: &str, index: usize) -> String {
        let column = COLUMNS.iter().find(|column| column.heading == heading).unwrap();
        (column.text)(table, index).1
    }
}
