//! Claims about leases and their tokens.

use std::collections::{BTreeMap, BTreeSet};

use fencing_gate::{FencingGate, Token};

use super::{Claim, Judgement};
use crate::adversity::observe::{Action, LONG_PAUSE_S, LeaseState, Line, Log, Quorum, What, name};

impl Claim {
    /// No two nodes hold the lease at once.
    pub(crate) fn one_holder() -> Self {
        Self::new("no two nodes hold a lease at once", one_holder).about_verdicts()
    }

    /// A gate that every holder passes with its token, repeatedly while it holds the lease, refuses
    /// no holder.
    pub(crate) fn gate_refuses_no_holder() -> Self {
        Self::new("a gate refuses no holder of a lease", gate_refuses_no_holder).about_verdicts()
    }

    /// Judged by the storage that holders write to after checking their lease: only one node writes
    /// at a time, and the gate refuses only writes of a node that was stopped after its check.
    pub(crate) fn writes_in_turn() -> Self {
        let text = "holders write one after the other, and the storage refuses only writes of a \
                    holder that was paused";
        Self::new(text, writes_in_turn).about_verdicts()
    }

    /// No node writes under a lease later than this after it could last reach a running majority of
    /// voters.
    pub(crate) fn writes_in_touch(seconds: f64) -> Self {
        let text = format!(
            "a holder stops writing within {seconds} s of losing contact with a majority of the \
             voters"
        );
        Self::new(text, move |log| writes_in_touch(log, seconds)).about_verdicts()
    }

    /// Holders of a lease write with at least this many different tokens. A lease that no node gets
    /// tests nothing.
    pub(crate) fn lease_used(tokens: usize) -> Self {
        let text =
            format!("holders of a lease write, with {} at least", super::counted(tokens, "token"));
        Self::new(text, move |log| used(log, tokens)).about_verdicts()
    }

    /// After the last fault and the last start, a node is granted the lease and writes.
    pub(crate) fn lease_used_after_all() -> Self {
        let text = "when all is over the lease is granted once more, and its holder writes";
        Self::new(text, used_after_all).about_verdicts()
    }

    /// Each grant of a lease has a higher token than all grants before.
    pub(crate) fn tokens_increase() -> Self {
        Self::new("tokens only grow", tokens_increase).about_verdicts()
    }

    /// If the holder of a lease is killed, stopped, or cut off for long enough, another node is
    /// granted the lease within this time.
    pub(crate) fn lease_passes_within_s(seconds: f64) -> Self {
        let text = format!(
            "when its holder is killed, stopped or cut off, a lease passes on within {seconds} s"
        );
        Self::new(text, move |log| passes(log, seconds)).about_verdicts()
    }
}

/// The longest overlap of two holds that lines can explain. A holder's handle becomes void by its
/// own clock, and its line about that arrives a little later, even later on a busy machine. Only a
/// longer overlap is a fact about the lease.
const LINE_DELAY_S: f64 = 0.5;

/// A period in which a node said that it held a lease and could act on it.
pub(super) struct Hold {
    name: String,
    pub(super) by: usize,
    /// `None` after a pause: the holder continues with the token that it had before.
    token: Option<u64>,
    pub(super) from: f64,
    pub(super) until: f64,
}

fn one_holder(log: &Log) -> Judgement {
    let holds = holds(log);
    if holds.is_empty() {
        return Judgement::Open("no node was granted a lease".into());
    }
    if log.lines_come_late() {
        return late();
    }
    for (i, a) in holds.iter().enumerate() {
        for b in holds[i + 1..].iter().filter(|b| b.name == a.name && b.by != a.by) {
            let overlap = a.until.min(b.until) - a.from.max(b.from);
            if overlap > LINE_DELAY_S {
                return Judgement::Broken(format!(
                    "{} and {} both hold {} for {overlap:.2} s from {:.1} s",
                    name(a.by),
                    name(b.by),
                    a.name,
                    a.from.max(b.from)
                ));
            }
        }
    }
    Judgement::Held(format!("{} times granted", holds.len()))
}

/// The judgement if lines come late: then their arrival times prove nothing.
fn late() -> Judgement {
    Judgement::Open(
        "lines come late, of processes that get too little CPU time: judged by its writes instead"
            .into(),
    )
}

type Open = BTreeMap<(usize, String), (f64, Option<u64>)>;

/// All holds of a log. A stopped process cannot act on its lease: its hold ends with the stop and
/// begins again when it continues, unless it then finds that the lease has expired. The same holds
/// for one that a busy machine did not run.
pub(super) fn holds(log: &Log) -> Vec<Hold> {
    let mut open = Open::new();
    let mut asleep: BTreeMap<(usize, String), ()> = BTreeMap::new();
    let mut holds = Vec::new();
    let mut close = |open: &mut Open, key: (usize, String), until: f64| {
        if let Some((from, token)) = open.remove(&key) {
            holds.push(Hold { by: key.0, name: key.1, token, from, until });
        }
    };
    for entry in &log.entries {
        match &entry.what {
            What::Said { by, line: Line::Lease { name, state, token }, .. } => {
                let key = (*by, name.clone());
                asleep.remove(&key);
                match state {
                    LeaseState::Granted => _ = open.entry(key).or_insert((entry.at, Some(*token))),
                    _ => close(&mut open, key, entry.at),
                }
            }
            // `released` is reported only once it is decided and known to the former holder. But
            // the node may not use the lease from the moment when it releases it.
            What::Releases { node, lease } => close(&mut open, (*node, lease.clone()), entry.at),
            What::Did(
                Action::Killed(node)
                | Action::Dismissed(node)
                | Action::Ended(node)
                | Action::Stopped(node),
            ) => {
                let stopped = matches!(entry.what, What::Did(Action::Stopped(_)));
                let keys: Vec<_> = open.keys().filter(|(by, _)| by == node).cloned().collect();
                for key in keys {
                    if stopped {
                        asleep.insert(key.clone(), ());
                    }
                    close(&mut open, key, entry.at);
                }
                if !stopped {
                    asleep.retain(|(by, _), ()| by != node);
                }
            }
            What::Said { by, line: Line::Paused { seconds }, .. } if *seconds > LONG_PAUSE_S => {
                let held = open.iter().filter(|((node, _), _)| node == by);
                let held: Vec<_> = held.map(|(key, (from, _))| (key.clone(), *from)).collect();
                for (key, from) in held {
                    close(&mut open, key.clone(), from.max(entry.at - seconds));
                    open.insert(key, (entry.at, None));
                }
            }
            What::Did(Action::Continued(node)) => {
                let keys: Vec<_> = asleep.keys().filter(|(by, _)| by == node).cloned().collect();
                for key in keys {
                    asleep.remove(&key);
                    open.insert(key, (entry.at, None));
                }
            }
            _ => {}
        }
    }
    let rest: Vec<_> = open.keys().cloned().collect();
    for key in rest {
        close(&mut open, key, log.end());
    }
    holds
}

/// How often a holder writes.
const WRITE_S: f64 = 0.02;

/// Simulates one gate that every holder passes with its token when it is granted the lease and then
/// every 20 ms, until it is known that it does not hold the lease any more. All times are by the
/// harness's clock.
fn gate_refuses_no_holder(log: &Log) -> Judgement {
    let mut passages: BTreeMap<String, Vec<(f64, u64, usize)>> = BTreeMap::new();
    if log.lines_come_late() {
        return late();
    }
    for hold in holds(log) {
        // A gate is there to refuse a holder that was paused.
        let Some(token) = hold.token else { continue };
        let writes = ((hold.until - hold.from) / WRITE_S).floor() as usize;
        let times = (0..=writes).map(|i| (hold.from + i as f64 * WRITE_S, token, hold.by));
        passages.entry(hold.name).or_default().extend(times);
    }
    let (mut admitted, mut holders) = (0, BTreeSet::new());
    for (lease, mut passages) in passages {
        passages.sort_by(|a, b| a.0.total_cmp(&b.0));
        let Ok(mut gate) = FencingGate::new(0, &lease) else { continue };
        for (at, token, by) in passages {
            if let Err(why) = gate.admit(0, &lease, Token::new(token)) {
                return Judgement::Broken(format!("{} is refused at {at:.3} s: {why}", name(by)));
            }
            admitted += 1;
            holders.insert((by, token));
        }
    }
    match holders.len() {
        0 => Judgement::Open("no node was granted a lease".into()),
        count => {
            Judgement::Held(format!("{admitted} passages with {}", super::counted(count, "token")))
        }
    }
}

/// If a process is stopped within this time after a check, it may write only once it continues.
const IN_HAND_S: f64 = 0.1;

/// Judges the writes to the storage, so nothing here depends on when a line of a process was read.
/// The times are those of the lease checks, by one clock. The order is that in which the writes
/// reached the storage, whose gate admitted or refused each.
fn writes_in_turn(log: &Log) -> Judgement {
    let mut turns = Turns::new();
    let stops: Vec<(f64, &Action)> =
        log.actions().filter(|(_, action)| matches!(action, Action::Stopped(_))).collect();
    let stopped = |by, at| {
        stops.iter().any(|(t, d)| **d == Action::Stopped(by) && (at..at + IN_HAND_S).contains(t))
    };
    let (mut writes, mut refused) = (0, 0);
    for (at, by, line) in log.said() {
        let Line::Wrote { name: lease, token, admitted, .. } = line else { continue };
        writes += 1;
        refused += usize::from(!admitted);
        // A gate is there to refuse a holder that was paused.
        if !admitted && !stopped(by, at) {
            let by = name(by);
            return Judgement::Broken(format!(
                "a write of {by} at {at:.3} s with token {token} is refused"
            ));
        }
        let turn = turns.entry((lease, *token)).or_insert(Turn { by, first: at, last: at });
        if turn.by != by {
            return Judgement::Broken(format!(
                "{} and {} both write with token {token}",
                name(turn.by),
                name(by)
            ));
        }
        turn.first = turn.first.min(at);
        turn.last = turn.last.max(at);
    }
    let mut tokens = super::counted(turns.len(), "token");
    if refused > 0 {
        tokens += &format!(" (of a holder that was paused, {refused} refused)");
    }
    match least_apart(&turns) {
        _ if turns.is_empty() => Judgement::Open("no node has written".into()),
        Err(overlap) => Judgement::Broken(overlap),
        Ok(None) => Judgement::Held(format!("{writes} writes with {tokens}, all of one node")),
        Ok(Some(least)) => Judgement::Held(format!(
            "{writes} writes with {tokens}; from one node to another at least {:.0} ms",
            least * 1e3
        )),
    }
}

/// The writes with one token: by whom, and the first and last time.
struct Turn {
    by: usize,
    first: f64,
    last: f64,
}

type Turns<'a> = BTreeMap<(&'a str, u64), Turn>;

/// The shortest time from the last write of one node to the first write of another. An error names
/// two nodes whose writes overlap.
fn least_apart(turns: &Turns<'_>) -> Result<Option<f64>, String> {
    let mut least: Option<f64> = None;
    for (((lease, token), turn), ((other, later), next)) in turns.iter().zip(turns.iter().skip(1)) {
        if lease != other {
            continue;
        }
        if next.first <= turn.last {
            return Err(format!(
                "{} holds {lease} with token {later} at {:.3} s, {} with {token} until {:.3} s",
                name(next.by),
                next.first,
                name(turn.by),
                turn.last
            ));
        }
        if next.by != turn.by {
            let apart = next.first - turn.last;
            least = Some(least.map_or(apart, |least| least.min(apart)));
        }
    }
    Ok(least)
}

/// Judges the last write with each token. A node that loses the lease gets another token the next
/// time.
fn writes_in_touch(log: &Log, seconds: f64) -> Judgement {
    let mut last: BTreeMap<u64, (f64, usize)> = BTreeMap::new();
    for (at, by, line) in log.said() {
        if let Line::Wrote { token, admitted: true, .. } = line {
            let known = last.entry(*token).or_insert((at, by));
            known.0 = known.0.max(at);
        }
    }
    let quorum = Quorum::of(log);
    for (&token, &(at, by)) in &last {
        if quorum.could_decide(token, by, at, seconds) == Some(false) {
            return Judgement::Broken(format!(
                "{} writes with token {token} at {at:.3} s, and has not reached a majority of \
                 voters for {seconds} s",
                name(by)
            ));
        }
    }
    match last.len() {
        0 => Judgement::Open("no node has written".into()),
        tokens => {
            Judgement::Held(format!("the last writes with {}", super::counted(tokens, "token")))
        }
    }
}

fn used(log: &Log, tokens: usize) -> Judgement {
    let written: BTreeSet<u64> = log
        .said()
        .filter_map(
            |(_, _, line)| if let Line::Wrote { token, .. } = line { Some(*token) } else { None },
        )
        .collect();
    Judgement::of(written.len() >= tokens, super::counted(written.len(), "token"))
}

fn used_after_all(log: &Log) -> Judgement {
    let actions = log.actions().filter(|(_, action)| !matches!(action, Action::Mark(_)));
    let over = actions.map(|(at, _)| at).fold(0.0, f64::max);
    let written: BTreeSet<u64> = log
        .said()
        .filter_map(
            |(_, _, line)| if let Line::Wrote { token, .. } = line { Some(*token) } else { None },
        )
        .collect();
    let granted = log.said().find(|(at, _, line)| match line {
        Line::Lease { token, state: LeaseState::Granted, .. } => {
            *at > over && written.contains(token)
        }
        _ => false,
    });
    match granted {
        Some((at, by, _)) => {
            Judgement::Held(format!("to {} {:.2} s after the last action", name(by), at - over))
        }
        None => Judgement::Broken(format!("to no node that wrote, from {over:.1} s on")),
    }
}

fn tokens_increase(log: &Log) -> Judgement {
    let mut highest: BTreeMap<&str, (u64, f64)> = BTreeMap::new();
    let mut grants = 0;
    for (at, by, line) in log.said() {
        let Line::Lease { name: lease, token, state: LeaseState::Granted } = line else { continue };
        grants += 1;
        if let Some((before, since)) = highest.get(lease.as_str())
            && token <= before
            // Two lines written at almost the same time may be read in either order, but the same
            // token must never be granted twice.
            && (token == before || at - since > LINE_DELAY_S && !log.lines_come_late())
        {
            return Judgement::Broken(format!(
                "{} is granted {lease} with token {token} at {at:.1} s, after {before} at \
                 {since:.1} s",
                name(by)
            ));
        }
        let entry = highest.entry(lease).or_insert((*token, at));
        if *token > entry.0 {
            *entry = (*token, at);
        }
    }
    match grants {
        0 => Judgement::Open("no node was granted a lease".into()),
        grants => Judgement::Held(format!("{grants} grants")),
    }
}

fn passes(log: &Log, seconds: f64) -> Judgement {
    let holds = holds(log);
    let mut longest: f64 = 0.0;
    let mut times = 0;
    for (at, action) in log.actions() {
        let gone = |by: usize| match action {
            Action::Killed(node) | Action::Stopped(node) => *node == by,
            Action::FaultBegins(fault) => fault.excused.iter().any(|(observer, _)| *observer == by),
            _ => false,
        };
        let Some(lost) = holds.iter().find(|h| h.from < at && h.until >= at && gone(h.by)) else {
            continue;
        };
        times += 1;
        match holds.iter().find(|h| h.by != lost.by && h.name == lost.name && h.from >= at) {
            Some(next) => longest = longest.max(next.from - at),
            None => {
                let by = name(lost.by);
                return Judgement::Broken(format!(
                    "no node was granted {} after {by} was lost at {at:.1} s",
                    lost.name
                ));
            }
        }
    }
    match times {
        0 => Judgement::Open("no holder was lost".into()),
        _ => Judgement::of(
            longest <= seconds,
            format!("{times} times, after {longest:.2} s at most"),
        ),
    }
}

#[cfg(test)]
mod tests;
