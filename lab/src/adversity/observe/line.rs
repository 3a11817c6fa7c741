//! What the lines that processes print mean here.

use gossip::NodeId;
use gossip::report::{self, Opinion, Report};
use serde_json::Value;

/// The meaning of a line. Lines that are not needed here become [`Line::Other`].
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Line {
    /// The process begins an incarnation, its first or a later one.
    Started {
        incarnation: u64,
    },
    /// The process has met a node in this incarnation. 0 for systems that do not number
    /// incarnations.
    Joined {
        target: usize,
        incarnation: u64,
    },
    /// A node has left on purpose.
    Left(usize),
    Suspected(usize),
    Trusted(usize),
    Unsure(usize),
    /// The process does not observe this node any more.
    Unobserved(usize),
    /// The process has been told that other nodes suspect this one.
    ToldOf(usize),
    /// The pool of the process has changed, and now has these members.
    Pool(Vec<usize>),
    /// The other members for which `Member::takes_work` is now true.
    Workers(Vec<usize>),
    /// The process did not run for this long.
    Paused {
        seconds: f64,
    },
    Counters {
        sent_bytes: u64,
        sent: u64,
        rejected: u64,
        paused_us: u64,
    },
    /// A verdict and the epoch of the view that decided it. The epoch is 0 if the verdict is only
    /// the node's own reading.
    Verdict {
        target: usize,
        incarnation: u64,
        verdict: String,
        epoch: u64,
    },
    View(View),
    /// The disk has failed.
    StorageFailed,
    Standing {
        standing: String,
    },
    Lease {
        name: String,
        token: u64,
        state: LeaseState,
    },
    /// Not a printed line, but a write to the common storage of all lease holders, and whether its
    /// gate admitted it. Writes are at the end of a log, in the order in which they arrived. Their
    /// time is that of the lease check, corrected by `ahead_s`, by which the writer's clock was
    /// ahead.
    Wrote {
        name: String,
        token: u64,
        admitted: bool,
        ahead_s: i64,
    },
    /// From now on the process's wall clock is ahead by this much, compared with its start. Only
    /// the agents of peers report this, when clocks are changed.
    Clock {
        ahead_s: i64,
    },
    /// The wall clock of this node is certainly wrong.
    ClockOff(usize),
    /// No node can say whose wall clock is wrong.
    ClocksDisagree,
    /// A command was not understood or could not be obeyed.
    Error(String),
    /// A line that is not JSON, or one on standard error.
    Complaint(String),
    Other,
}

/// A view that the quorum has decided.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct View {
    pub(crate) epoch: u64,
    pub(crate) voters: Vec<usize>,
    /// The next voters. Empty while no change of voters is under way.
    pub(crate) next: Vec<usize>,
    /// Everything in the view that does not depend on who reports it and when. Equal for equal
    /// views.
    pub(crate) content: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LeaseState {
    Granted,
    Lost,
    Expired,
    Released,
}

/// Reads a line of our node. Nodes are called `n1` to `nN`; events about others are not needed.
pub(crate) fn parse(text: &str, nodes: usize) -> Line {
    let Ok(report::Line { report, .. }) = serde_json::from_str(text) else {
        return Line::Complaint(text.to_owned());
    };
    let index = |node: &NodeId| index(node.as_str(), nodes);
    let about = |node: &NodeId, line: fn(usize) -> Line| index(node).map_or(Line::Other, line);
    match report {
        Report::Started { incarnation, .. } => Line::Started { incarnation: incarnation.get() },
        Report::Joined { node, incarnation, .. } => match index(&node) {
            Some(target) => Line::Joined { target, incarnation: incarnation.get() },
            None => Line::Other,
        },
        Report::Left { node, .. } => about(&node, Line::Left),
        Report::Suspected { node, .. } => about(&node, Line::Suspected),
        Report::Trusted { node, .. } => about(&node, Line::Trusted),
        Report::Unsure { node, .. } => about(&node, Line::Unsure),
        Report::Unobserved { node, .. } => about(&node, Line::Unobserved),
        Report::Opinion { node, opinion: Opinion::Suspect, .. }
        | Report::Unreachable { node, .. } => about(&node, Line::ToldOf),
        Report::Unknown => parse_names(text, nodes).unwrap_or(Line::Other),
        Report::Paused { seconds, .. } => Line::Paused { seconds },
        Report::Counters(report::Counters { sent_bytes, sent, rejected, paused_us, .. }) => {
            Line::Counters { sent_bytes, sent, rejected, paused_us }
        }
        Report::Verdict { node, incarnation, verdict, epoch, .. } => match index(&node) {
            Some(target) => Line::Verdict {
                target,
                incarnation: incarnation.get(),
                verdict: verdict.to_string(),
                epoch: epoch.unwrap_or_default().get(),
            },
            None => Line::Other,
        },
        Report::View(view) => Line::View(View {
            epoch: view.epoch.get(),
            voters: view.voters.iter().filter_map(index).collect(),
            next: view.next.iter().flatten().filter_map(index).collect(),
            content: serde_json::to_string(&view).unwrap_or_default(),
        }),
        Report::ClockOff { node, .. } => about(&node, Line::ClockOff),
        Report::ClocksDisagree { .. } => Line::ClocksDisagree,
        Report::StorageFailed { .. } => Line::StorageFailed,
        Report::Standing { standing, .. } => Line::Standing { standing: standing.to_string() },
        Report::Lease { name, token, state, .. } => match lease_state(state) {
            Some(state) => Line::Lease {
                name: name.to_string(),
                token: token.unwrap_or_default().get(),
                state,
            },
            None => Line::Other,
        },
        Report::Error { message, .. } => Line::Error(message),
        _ => Line::Other,
    }
}

/// Reads the events `pool` and `workers`, which the `node` example adds to those of the library.
fn parse_names(text: &str, nodes: usize) -> Option<Line> {
    let value = serde_json::from_str::<Value>(text).ok()?;
    let line = match value["event"].as_str()? {
        "pool" => Line::Pool,
        "workers" => Line::Workers,
        _ => return None,
    };
    let names = value["members"].as_array()?.iter().filter_map(Value::as_str);
    Some(line(names.filter_map(|name| index(name, nodes)).collect()))
}

/// Reads a line of a peer's agent (`lab/peers/agent`). It has the same form, but of an event it
/// says only which node it is about, and it tells when its wall clock is changed.
pub(crate) fn parse_of_peer(text: &str, nodes: usize) -> Line {
    let Ok(value) = serde_json::from_str::<Value>(text) else {
        return Line::Complaint(text.to_owned());
    };
    let node = value["node"].as_str().and_then(|name| index(name, nodes));
    match (value["event"].as_str().unwrap_or_default(), node) {
        ("started", _) => Line::Started { incarnation: 0 },
        ("joined", Some(target)) => Line::Joined { target, incarnation: 0 },
        ("left", Some(node)) => Line::Left(node),
        ("suspected", Some(node)) => Line::Suspected(node),
        ("trusted", Some(node)) => Line::Trusted(node),
        ("clock", _) => Line::Clock { ahead_s: value["ahead_s"].as_i64().unwrap_or_default() },
        _ => Line::Other,
    }
}

/// Parses a write without its time: node, lease, genesis, token, and the result. `ahead_s` returns
/// how far the node's clock was ahead.
pub(crate) fn parse_write(
    text: &str,
    nodes: usize,
    ahead_s: impl FnOnce(usize) -> Option<i64>,
) -> Option<(usize, Line)> {
    let mut words = text.split(' ');
    let by = index(words.next()?, nodes)?;
    let (name, _genesis) = (words.next()?.to_owned(), words.next()?);
    let token = words.next()?.parse().ok()?;
    let admitted = match words.next()? {
        "ok" => true,
        "refused" => false,
        _ => return None,
    };
    Some((by, Line::Wrote { name, token, admitted, ahead_s: ahead_s(by)? }))
}

/// The index of a node called `n1` to `nN`.
fn index(name: &str, nodes: usize) -> Option<usize> {
    let number: usize = name.strip_prefix('n')?.parse().ok()?;
    (1..=nodes).contains(&number).then(|| number - 1)
}

fn lease_state(state: report::LeaseState) -> Option<LeaseState> {
    Some(match state {
        report::LeaseState::Granted => LeaseState::Granted,
        report::LeaseState::Lost => LeaseState::Lost,
        report::LeaseState::Expired => LeaseState::Expired,
        report::LeaseState::Released => LeaseState::Released,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_understood_and_strange_ones_are_kept() {
        let suspected = |node| {
            parse(
                &format!(
                    r#"{{"t":1,"event":"suspected","node":"{node}","incarnation":1,"phi":5.1}}"#
                ),
                5,
            )
        };
        assert_eq!(suspected("n3"), Line::Suspected(2));
        // Events about unknown nodes are ignored.
        assert_eq!(suspected("n6"), Line::Other);
        assert_eq!(
            parse(r#"{"t":1,"event":"lease","name":"a","token":7,"state":"granted"}"#, 5),
            Line::Lease { name: "a".into(), token: 7, state: LeaseState::Granted }
        );
        assert_eq!(
            parse(
                r#"{"t":1,"event":"standing","node":"n1","standing":"isolated","epoch":1,"storage":"failed"}"#,
                5
            ),
            Line::Standing { standing: "isolated".into() }
        );
        let pool = r#"{"t":1,"event":"pool","members":["n1","n3"]}"#;
        assert_eq!(parse(pool, 5), Line::Pool(vec![0, 2]));
        assert_eq!(parse("oops", 5), Line::Complaint("oops".into()));
        assert_eq!(parse(r#"{"t":1,"event":"of next year"}"#, 5), Line::Other);
    }

    #[test]
    fn agents_of_peers_say_less() {
        let said = |event| {
            parse_of_peer(&format!(r#"{{"t":1.5,"event":"{event}","node":"n2","ahead_s":60}}"#), 5)
        };
        assert_eq!(said("started"), Line::Started { incarnation: 0 });
        assert_eq!(said("joined"), Line::Joined { target: 1, incarnation: 0 });
        assert_eq!((said("suspected"), said("trusted")), (Line::Suspected(1), Line::Trusted(1)));
        assert_eq!((said("left"), said("dead")), (Line::Left(1), Line::Other));
        assert_eq!(said("clock"), Line::Clock { ahead_s: 60 });
        assert_eq!(parse_of_peer("oops", 5), Line::Complaint("oops".into()));
    }

    #[test]
    fn writes_are_understood() {
        for (word, admitted) in [("ok", true), ("refused", false)] {
            let line = Line::Wrote { name: "lock".into(), token: 7, admitted, ahead_s: 60 };
            let text = format!("n2 lock 00ff 7 {word}");
            assert_eq!(parse_write(&text, 5, |by| (by == 1).then_some(60)), Some((1, line)));
        }
        for strange in ["n2 lock 00ff 7", "n2 lock 00ff 7 perhaps", "n6 lock 00ff 7 ok"] {
            assert_eq!(parse_write(strange, 5, |_| Some(0)), None);
        }
    }

    #[test]
    fn views_are_equal_whoever_says_them() {
        let view = |t, dead| {
            let lists = format!(r#""suspended":[],"dead":{dead},"left":[],"leases":[]"#);
            let head = format!(r#""t":{t},"event":"view","epoch":4,"genesis":"00000000000000ff""#);
            parse(&format!(r#"{{{head},"voters":["n1","n3"],"next":null,"lease":1.0,{lists}}}"#), 5)
        };
        assert_eq!(view(1, "[]"), view(2, "[]"));
        assert_ne!(view(1, "[]"), view(2, r#"[{"node":"n2","incarnation":1,"epoch":3}]"#));
        let Line::View(View { epoch, voters, next, .. }) = view(1, "[]") else { panic!("a view") };
        assert_eq!((epoch, voters, next), (4, vec![0, 2], vec![]));
    }
}
