//! Checks of the cluster: voters, leases, clocks and keys.

use gossip::report::{QuorumStatus, Report, Storage, VoterCondition};

use super::finding::Finding;
use super::input::AgentState;
use crate::print::plain;
use crate::time;

/// The age in seconds up to which events are reported. Older problems may have been fixed.
const RECENT: f64 = 600.0;

pub(super) fn check(state: &AgentState) -> Vec<Finding> {
    let mut findings = vec![quorum_status(state), voters(state)];
    findings.extend(disagreement(state));
    findings.extend([clock(state), keys(state)]);
    findings.extend(storage(state));
    findings.extend(readiness(state));
    findings.extend(connectivity(state));
    findings.extend(exclusions(state));
    findings.extend(leases(state));
    findings.extend(ignored_lease_length(state));
    findings.extend(list_of_initial_voters(state));
    findings.extend(events(state));
    findings
}

fn quorum_status(state: &AgentState) -> Finding {
    const CHECK: &str = "standing";
    match state.own.standing {
        QuorumStatus::Evicted => Finding::wrong(
            CHECK,
            "this member was declared dead, and is coming back: see what stopped it before",
        ),
        _ if state.own.cut_off && state.view.is_some() => Finding::wrong(
            CHECK,
            "this member is not in contact with a majority of the voters: check its network, and \
             the voters",
        ),
        _ if state.own.alone => Finding::note(
            CHECK,
            "this member has started alone. If it has other seeds, it takes no part in a bootstrap \
             until one responds: restart it without them only if this cluster has never had \
             another member",
        ),
        _ if !state.own.ready => {
            let source = if state.store.is_some() { "store" } else { "seeds" };
            Finding::wrong(
                CHECK,
                format!("this member has not met the cluster yet: see the {source}"),
            )
        }
        QuorumStatus::InQuorum => {
            Finding::good(CHECK, "this member is in contact with a majority of the voters")
        }
        _ => Finding::good(CHECK, "this member knows the cluster"),
    }
}

fn storage(state: &AgentState) -> Option<Finding> {
    const CHECK: &str = "storage";
    if state.own.storage == Storage::Failed {
        let message = "this member cannot write its data directory, and keeps trying: see its log, \
                       and free some space or file descriptors, or replace the disk";
        return Some(Finding::wrong(CHECK, message));
    }
    let mut recent = state.events.iter().filter(|event| time::now() - event.time < RECENT);
    let failure =
        recent.rfind(|event| matches!(event.line.report, Report::StorageFailed { .. }))?;
    let ago = time::ago(failure.time);
    Some(Finding::note(CHECK, format!("it works again after a failed write ({ago}): see the log")))
}

fn readiness(state: &AgentState) -> Option<Finding> {
    let message = match (state.own.draining, state.own.not_ready) {
        (true, _) => "this member is draining, so pools exclude it until `gossipd undrain`",
        (false, true) => {
            "this member is not ready, so pools exclude it until `gossipd set-ready true`"
        }
        (false, false) => return None,
    };
    Some(Finding::note("readiness", message))
}

fn connectivity(state: &AgentState) -> Option<Finding> {
    let message = "most of this member's neighbours are running, but it reaches them only through \
                   others, so it is in no pool: see its firewall and routes";
    state.own.partially_connected.then(|| Finding::wrong("links", message))
}

/// Another member's trouble is a note, so that `doctor` fails only where something can be done.
fn exclusions(state: &AgentState) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (member, exclusion) in &state.exclusions {
        let explanation = exclusion.explanation();
        if *member != state.own.node {
            let name = plain(member.as_str());
            findings.push(Finding::note("pools", format!("{name} is in no pool: {explanation}")));
        } else if !exclusion.is_partially_connected() {
            let message =
                format!("this member is in no pool: {explanation}; see its host and network");
            findings.push(Finding::wrong("pools", message));
        }
    }
    findings
}

fn voters(state: &AgentState) -> Finding {
    const CHECK: &str = "voters";
    let Some(Report::Votes { voters, may_fail, message, .. }) = &state.votes else {
        return initial_voters(state);
    };
    let well = voters.iter().filter(|voter| voter.condition == VoterCondition::Well).count();
    match (may_fail, voters.len()) {
        (None, _) => Finding::wrong(CHECK, message.clone()),
        (_, count) if well < count => Finding::wrong(CHECK, message.clone()),
        (_, 1) if state.store.is_some() || state.setting("auto-voters") == Some("true") => {
            Finding::note(
                CHECK,
                "there is one only, and nothing is decided without it: run at least three members \
                 that may vote",
            )
        }
        (_, 1) => Finding::note(
            CHECK,
            "there is one only, and nothing is decided without it: name 3 or 5 with `gossipd \
             voters`",
        ),
        (_, count) if count % 2 == 0 => {
            let fewer = count - 1;
            Finding::note(
                CHECK,
                format!(
                    "{count} voters tolerate no more failures than {fewer}: add one, or take one \
                     away"
                ),
            )
        }
        (Some(may_fail), _) => {
            Finding::good(CHECK, format!("all are healthy, and {may_fail} may fail"))
        }
    }
}

/// The names of this member and a few others, which may be the missing voters under other names.
fn present(state: &AgentState) -> String {
    const OTHERS_MAX: usize = 9;
    let others = state.addrs.iter().map(|(node, _)| node).filter(|node| **node != state.own.node);
    let shown = std::iter::once(&state.own.node).chain(others.take(OTHERS_MAX));
    let more = if state.addrs.len() > OTHERS_MAX + 1 { " and others" } else { "" };
    Vec::from_iter(shown.map(gossip::NodeId::as_str)).join(", ") + more
}

/// Why there are no voters yet.
fn initial_voters(state: &AgentState) -> Finding {
    const CHECK: &str = "voters";
    let is_running = |name: &gossip::NodeId| {
        *name == state.own.node || state.heard.iter().any(|(node, _)| node == name)
    };
    let told = state.events.iter().rev().find_map(|event| match &event.line.report {
        Report::FoundersMissing { names, .. } if names.is_empty() => None,
        // A voter may have started since, and a member that is not one of them names them all.
        Report::FoundersMissing { names, .. } if names.iter().all(is_running) => Some(format!(
            "none yet, although this member hears {}: each initial voter needs --data, the same \
             --voters and the same --lease-length. Run `gossipd doctor` on each",
            Vec::from_iter(names.iter().map(gossip::NodeId::as_str)).join(", ")
        )),
        Report::FoundersMissing { names, .. } => {
            let absent = names.iter().filter(|name| !is_running(name));
            let absent = Vec::from_iter(absent.map(gossip::NodeId::as_str)).join(", ");
            Some(format!(
                "{absent} missing, and {} present: start the missing ones, each with --data and \
                 the same --voters. If they are running, list them by their exact names (--name)",
                present(state)
            ))
        }
        Report::HistoryAwaited { message, .. } => Some(message.clone()),
        _ => None,
    });
    match (told, state.setting("voters")) {
        (Some(told), _) => Finding::wrong(CHECK, told),
        (None, Some(voters)) => Finding::wrong(
            CHECK,
            format!(
                "none yet: {voters} must all run at once, under exactly these names and with the \
                 same --voters and --lease-length. Present: {}",
                present(state)
            ),
        ),
        (None, None) if state.store.is_some() => Finding::wrong(CHECK, "none yet: see the store"),
        (None, None) => Finding::note(
            CHECK,
            "none. Membership and pools need none, but only voters grant leases and declare \
             members dead: for that, start 1, 3 or 5 members with --data and the same --voters, \
             or give all members a --store",
        ),
    }
}

/// The latest disagreement about the bootstrap. It is reported only once, so a later report of
/// missing voters must not hide it.
fn disagreement(state: &AgentState) -> Option<Finding> {
    if state.votes.is_some() {
        return None;
    }
    state.events.iter().rev().find_map(|event| match &event.line.report {
        Report::FoundersDiffer { message, .. } => {
            Some(Finding::wrong("voters", format!("{message} ({})", time::ago(event.time))))
        }
        _ => None,
    })
}

/// `--voters` is a risk once the bootstrap is over.
fn list_of_initial_voters(state: &AgentState) -> Option<Finding> {
    state.view.as_ref()?;
    state.setting("voters")?;
    // Without a data directory it cannot vote, and needs the list to know that there are voters.
    state.setting("data")?;
    let advice = "the bootstrap is over: take --voters out of the start scripts. With it, voters \
                  that lose all their disks start a second cluster";
    Some(Finding::note("settings", advice))
}

fn leases(state: &AgentState) -> Option<Finding> {
    const CHECK: &str = "leases";
    let length = state.view.as_ref()?.lease;
    let interval = crate::args::value::duration(state.setting("interval")?).ok()?.as_secs_f64();
    let lost = state.counters.leases_lost;
    Some(if length < 5.0 * interval {
        let message = format!(
            "they last {length} s, too short for heartbeats every {interval} s: `gossipd lease \
             length` changes that"
        );
        Finding::wrong(CHECK, message)
    } else if lost > 0 {
        Finding::note(
            CHECK,
            format!("{lost} were lost here since the agent was started: the log says when"),
        )
    } else {
        Finding::good(CHECK, format!("they last {length} s, and none was lost here"))
    })
}

fn ignored_lease_length(state: &AgentState) -> Option<Finding> {
    let setting = state.settings.get("lease-length")?;
    let (ignored, in_force) = (setting.ignored.as_ref()?, setting.value.as_ref()?);
    let message = format!(
        "--lease-length {ignored} has no effect, because {in_force} is in force: change the setting, \
         or run `gossipd lease length {ignored}`"
    );
    Some(Finding::note("settings", message))
}

fn clock(state: &AgentState) -> Finding {
    const CHECK: &str = "clock";
    let limit =
        state.setting("clock-offset-max").and_then(|text| crate::args::value::duration(text).ok());
    let limit = limit.map_or(0.25, |limit| limit.as_secs_f64());
    match state.own.clock_ahead {
        Some([least, most]) if least > limit || most < -limit => Finding::wrong(
            CHECK,
            format!(
                "this host's is {least:+.3} to {most:+.3} s off the voters' median: see its time \
                 daemon"
            ),
        ),
        Some([least, most]) => Finding::good(
            CHECK,
            format!("this host's is {least:+.3} to {most:+.3} s off the voters' median"),
        ),
        None if state.view.is_none() => {
            Finding::note(CHECK, "not checked: the cluster's time is that of its voters")
        }
        None => Finding::note(CHECK, "not checked until a majority of the voters is heard"),
    }
}

fn keys(state: &AgentState) -> Finding {
    const CHECK: &str = "keys";
    match &state.keys {
        Some(Report::Keys { problem: Some(problem), .. }) => Finding::wrong(CHECK, problem.clone()),
        Some(Report::Keys { keys, .. }) if keys.len() > 1 => {
            let message = format!(
                "{} are in use: remove the old ones once `gossipd keys status` shows nobody there",
                keys.len()
            );
            Finding::note(CHECK, message)
        }
        Some(_) => Finding::good(CHECK, "only members can join, read or send"),
        None if state.own.addr.ip().is_loopback() => {
            Finding::good(CHECK, "none are needed on loopback")
        }
        None => Finding::note(
            CHECK,
            "none, so any host that reaches the port can join and forge datagrams: `gossipd keys \
             new` makes one for --keys",
        ),
    }
}

/// Recent problems that no other check reports.
fn events(state: &AgentState) -> Vec<Finding> {
    let recent = state.events.iter().filter(|event| time::now() - event.time < RECENT);
    let recent = recent.filter(|event| {
        let mut later = state.events.iter().filter(|later| later.id.number > event.id.number);
        !later.any(|later| settles(&later.line.report, &event.line.report))
    });
    let told = recent.filter_map(|event| {
        let message = match &event.line.report {
            Report::Refused { by, reason, .. } => {
                format!("{by} has refused this member: {}", word(reason))
            }
            Report::Conflict { node, .. } => {
                format!("two processes are called {node}: rename or stop one")
            }
            Report::SeedOfOtherCluster { addr, .. } => {
                format!("the seed at {addr} is of a cluster with another name")
            }
            Report::OtherHistory { message, .. } | Report::FetchAbandoned { message, .. } => {
                message.clone()
            }
            Report::KeyUnknown { from, message, .. } => format!("{from}: {message}"),
            Report::Outdated { node, message, .. } => format!("{node}: {message}"),
            Report::VotersAwaited { names, message, .. } => {
                format!(
                    "{}: {message}",
                    names.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
                )
            }
            Report::ClocksDisagree { message, .. } | Report::DuplicateCluster { message, .. } => {
                message.clone()
            }
            _ => return None,
        };
        Some((message, event.time))
    });
    let mut findings: Vec<(String, f64)> = Vec::new();
    for (message, at) in told {
        // The latest time counts.
        findings.retain(|(other, _)| *other != message);
        findings.push((message, at));
    }
    findings
        .into_iter()
        .map(|(message, at)| Finding::wrong("events", format!("{message} ({})", time::ago(at))))
        .collect()
}

/// Whether a later event shows that some trouble is over.
fn settles(later: &Report, trouble: &Report) -> bool {
    match (trouble, later) {
        (Report::Refused { reason, .. }, Report::Ready { .. }) => word(reason) != "other cluster",
        // If it still has another history, that is reported again.
        (Report::OtherHistory { node, .. }, Report::Joined { node: joined, .. }) => node == joined,
        (Report::VotersAwaited { .. }, Report::View(view)) => view.next.is_some(),
        (Report::VotersAwaited { .. }, Report::RequestDenied { .. })
        | (Report::ClocksDisagree { .. }, Report::ClocksAgree { .. }) => true,
        _ => false,
    }
}

fn word(word: &impl ToString) -> String {
    word.to_string().replace('_', " ")
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn trouble_is_over_only_when_its_own_remedy_follows() {
        let refused =
            |reason| json!({"event": "refused", "by": "127.0.0.1:7003", "reason": reason});
        let view = |next: Value| {
            json!({"event": "view", "epoch": 2, "genesis": "00000000000000aa", "voters": ["n1"], "next": next,
                   "lease": 1.0, "suspended": [], "dead": [], "left": [], "leases": []})
        };
        let ready = json!({"event": "ready", "node": "n1", "members": 3});
        let awaited = json!({"event": "voters_awaited", "names": ["n9"], "message": ""});
        let disagree = json!({"event": "clocks_disagree", "message": ""});
        let other_history = json!({"event": "other_history", "node": "n2", "message": ""});
        let joined = |node| json!({"event": "joined", "node": node, "incarnation": 2, "addr": "127.0.0.1:7002"});
        for (trouble, later, over) in [
            (&refused("name_conflict"), &ready, true),
            // A node gets ready in its own cluster, while a seed still points to another.
            (&refused("other_cluster"), &ready, false),
            (&awaited, &view(json!(["n9"])), true),
            (&awaited, &view(Value::Null), false),
            (&awaited, &json!({"event": "request_denied", "reason": "voters"}), true),
            (&disagree, &json!({"event": "clocks_agree"}), true),
            (&disagree, &ready, false),
            (&other_history, &joined("n2"), true),
            (&other_history, &joined("n3"), false),
        ] {
            let report =
                |line: &Value| serde_json::from_str::<Report>(&line.to_string()).expect("a report");
            assert_eq!(settles(&report(later), &report(trouble)), over, "{trouble}, then {later}");
        }
    }
}
