//! The columns between a node's name and its suspicion levels. Each has one source: the user, the
//! voters, the node's observers or the node itself.

use crossterm::style::Color;
use fleet::State;
use gossip::report::{Opinion, QuorumStatus, Verdict};
use gossip_page::short_incarnation;

use super::Table;
use crate::nodes::LEASE;

pub(super) struct Column {
    pub(super) heading: &'static str,
    pub(super) width: usize,
    pub(super) text: fn(&Table<'_>, usize) -> (Color, String),
}

/// A narrow terminal leaves out the last ones.
pub(super) const COLUMNS: [Column; 9] = [
    Column { heading: "fault", width: 9, text: fault },
    Column { heading: "verdict", width: 9, text: verdict },
    Column { heading: "timeout", width: 7, text: timeout },
    Column { heading: "own status", width: 11, text: own_status },
    Column { heading: "lease", width: 8, text: lease },
    Column { heading: "suspected by", width: 12, text: suspected_by },
    Column { heading: "incarnation", width: 11, text: incarnation },
    Column { heading: "clock", width: 9, text: clock },
    Column { heading: "view", width: 4, text: view },
];

const EMPTY: (Color, String) = (Color::Reset, String::new());

/// What the user has done to a node.
fn fault(table: &Table<'_>, index: usize) -> (Color, String) {
    let broken = &table.shown.broken;
    let word = match table.states[index] {
        State::Down if table.model.left[index] => "left",
        State::Down => "down",
        State::Paused => "paused",
        State::Running if broken.is_silent(index) => "silent",
        State::Running if broken.has_wrong_clock(index) => "clock +1s",
        State::Running if broken.links().any(|(a, b)| a == index || b == index) => "link cut",
        State::Running if broken.loss > 0.0 => "loss",
        State::Running => return (Color::DarkGrey, "none".to_owned()),
    };
    (Color::Yellow, word.to_owned())
}

/// The verdict on a node, according to the running node that is best informed.
fn verdict(table: &Table<'_>, index: usize) -> (Color, String) {
    let reported = table.running().filter_map(|by| Some((by, table.model.verdict(by, index)?)));
    let best =
        reported.max_by_key(|&(by, _)| (table.model.quorum[by].epoch(), by == table.shown.seen_by));
    let Some((_, verdict)) = best else { return EMPTY };
    // A voter that leaves stays a voter, so no decision records its leave.
    let has_left = verdict == Verdict::Undecided && table.model.left[index];
    let verdict = if has_left { Verdict::Left } else { verdict };
    let color = match verdict {
        Verdict::Alive => Color::Green,
        Verdict::Suspended => Color::Yellow,
        Verdict::Dead => Color::Red,
        _ => Color::DarkGrey,
    };
    (color, verdict.to_string())
}

fn timeout(table: &Table<'_>, index: usize) -> (Color, String) {
    let Some(seconds) = table.model.timeout(index) else { return EMPTY };
    let decimals = if seconds < 10.0 { 2 } else { 0 };
    (Color::Reset, format!("{seconds:.decimals$} s"))
}

/// What a running node says of itself.
fn own_status(table: &Table<'_>, index: usize) -> (Color, String) {
    let quorum = &table.model.quorum[index];
    match quorum.standing {
        _ if table.states[index] != State::Running => EMPTY,
        _ if !table.model.ready[index] => (Color::Cyan, "joining".to_owned()),
        Some(QuorumStatus::Isolated | QuorumStatus::Evicted) => (Color::Red, quorum.stands()),
        _ if table.model.wrong_clocks[index] => (Color::Yellow, "wrong clock".to_owned()),
        Some(QuorumStatus::InQuorum) => (Color::Green, quorum.stands()),
        _ => (Color::DarkGrey, quorum.stands()),
    }
}

/// A paused node still has its token, because it cannot notice that its lease has expired.
fn lease(table: &Table<'_>, index: usize) -> (Color, String) {
    let is_running = table.states[index] == State::Running;
    let color = if is_running { Color::Cyan } else { Color::DarkGrey };
    match table.model.token(index, LEASE) {
        Some(token) if token.get() < 100 => (color, format!("token {token}")),
        Some(token) => (color, token.to_string()),
        None if is_running => (Color::DarkGrey, "waits".to_owned()),
        None => EMPTY,
    }
}

/// How many running nodes suspect a node.
fn suspected_by(table: &Table<'_>, index: usize) -> (Color, String) {
    let suspects =
        |by: &usize| table.held(*by, index).is_some_and(|held| held.opinion == Opinion::Suspect);
    let observers = table.running().filter(|&by| by != index).count();
    match table.running().filter(suspects).count() {
        0 => (Color::DarkGrey, "nobody".to_owned()),
        n if n == observers => (Color::Red, format!("all {n}")),
        n => (Color::Yellow, format!("{n} of {observers}")),
    }
}

fn incarnation(table: &Table<'_>, index: usize) -> (Color, String) {
    table.model.incarnations[index]
        .map_or(EMPTY, |number| (Color::Reset, short_incarnation(number)))
}

/// A node's offset from cluster time as the node itself reports it: the minimum offset if the
/// bounds exclude zero, otherwise the maximum.
fn clock(table: &Table<'_>, index: usize) -> (Color, String) {
    let (sign, seconds) =
        match table.model.clocks[index].filter(|_| table.states[index] == State::Running) {
            None => return EMPTY,
            Some([least, _]) if least > 0.0 => ('+', least),
            Some([_, most]) if most < 0.0 => ('−', -most),
            Some([least, most]) => ('±', most.max(-least)),
        };
    let color = if table.model.wrong_clocks[index] { Color::Yellow } else { Color::Green };
    let decimals = if seconds < 0.1 { 1 } else { 0 };
    (color, format!("{sign}{:.decimals$} ms", 1e3 * seconds))
}

fn view(table: &Table<'_>, index: usize) -> (Color, String) {
    table.model.quorum[index].epoch().map_or(EMPTY, |epoch| (Color::Reset, epoch.to_string()))
}
