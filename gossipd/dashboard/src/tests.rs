//! Feeds a node's JSON lines to a collector, and checks the resulting overview.

use std::time::Duration;

use gossip::NodeId;
use gossip::report::{Line, Verdict};

use crate::{Collector, Overview, Severity, State};

/// The collector of `n1` after these lines.
fn collector(lines: &[&str]) -> Collector {
    let mut collector = Collector::new("orders", NodeId::new("n1").unwrap());
    for line in lines {
        let Line { t, report, .. } =
            serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"));
        collector.hear(Duration::from_secs_f64(t), &report);
    }
    collector
}

fn headline(overview: &Overview) -> String {
    let sentences: Vec<String> =
        overview.summary.sentences.iter().map(|s| s.text.to_string()).collect();
    sentences.join(". ")
}

/// A `members` report. Each member is given by its name, its verdict, and the number of observers
/// that suspect it.
fn members(t: f64, members: &[(&str, &str, usize)]) -> String {
    let member = |(name, verdict, accusers): &(&str, &str, usize)| {
        serde_json::json!({"node": name, "incarnation": 1, "addr": "127.0.0.1:7001", "status": "running", "opinion": "trust",
            "accusers": accusers, "verdict": verdict, "metadata": {}})
    };
    let members: Vec<_> = members.iter().map(member).collect();
    serde_json::json!({"t": t, "event": "members", "members": members}).to_string()
}

const VIEW: &str = r#"{"t":1.0,"event":"view","epoch":2,"genesis":"00000000000000aa","voters":["n1","n2","n3"],"next":null,"lease":1.0,
    "suspended":[],"dead":[],"left":[],"leases":[]}"#;

#[test]
fn a_dead_node_stays_listed_and_is_in_the_headline() {
    let collector = collector(&[
        VIEW,
        &members(1.0, &[("n1", "alive", 0), ("n2", "alive", 0), ("web-2", "alive", 0)]),
        r#"{"t":5.0,"event":"suspected","node":"web-2","incarnation":1,"phi":5.0}"#,
        r#"{"t":5.1,"event":"opinion","observer":"n2","node":"web-2","incarnation":1,"opinion":"suspect","phi":5.1}"#,
        r#"{"t":5.2,"event":"verdict","node":"web-2","incarnation":1,"verdict":"suspended","epoch":3}"#,
        r#"{"t":5.9,"event":"opinion","observer":"n2","node":"web-2","incarnation":1,"opinion":"trust","phi":0.0}"#,
        r#"{"t":6.0,"event":"verdict","node":"web-2","incarnation":1,"verdict":"dead","epoch":4}"#,
        &members(7.0, &[("n1", "alive", 0), ("n2", "alive", 0)]),
    ]);
    let overview = collector.picture(Duration::from_secs(8));
    assert_eq!(headline(&overview), "web-2 died. 2 members are healthy");
    assert_eq!(
        (overview.summary.mood, overview.summary.sentences[0].at),
        (Severity::Uneasy, Some(6.0))
    );
    let first = &overview.members[0];
    assert_eq!((first.node.as_str(), first.state), ("web-2", State::Dead));
    assert_eq!(first.addr, "127.0.0.1:7001".parse().ok());
    let verdicts: Vec<_> = first.spans.iter().map(|span| (span.from, span.verdict)).collect();
    assert_eq!(verdicts, [(1.0, Verdict::Alive), (5.2, Verdict::Suspended), (6.0, Verdict::Dead)]);
    assert_eq!(first.doubted, [5.0], "simultaneous suspicions share one mark");
    let news: Vec<String> = overview.news.iter().map(|news| news.text.to_string()).collect();
    assert_eq!(
        news,
        [
            "web-2, incarnation 1, is dead: decided in view 4",
            "web-2, incarnation 1, is suspended: decided in view 3",
            "n1 and n2 suspect web-2"
        ]
    );
    // Ten minutes later, the dead node is no longer shown.
    let later = collector.picture(Duration::from_secs(607));
    assert_eq!(headline(&later), "all 2 members are healthy");
    // The voter n3 has been missing all along, and keeps its row.
    let rows = Vec::from_iter(later.members.iter().map(|row| row.node.as_str()));
    assert!(later.news.is_empty() && rows == ["n3", "n1", "n2"], "{rows:?}");
}

#[test]
fn the_own_row_of_the_matrix_follows_a_rising_level() {
    let mut collector = collector(&[
        &members(1.0, &[("n1", "undecided", 0), ("n2", "undecided", 1)]),
        r#"{"t":2.0,"event":"suspicions","suspicions":[{"observer":"n1","node":"n2","opinion":"suspect","phi":5.0}]}"#,
    ]);
    collector.set_levels([(NodeId::new("n2").unwrap(), 12.0)].into());
    let cell = collector.picture(Duration::from_secs(9)).matrix.cells[0][1];
    assert_eq!(cell.map(|(_, level)| level), Some(12.0));
}

#[test]
fn without_voters_a_crashed_node_is_unreachable_and_then_forgotten() {
    let collector = collector(&[
        r#"{"t":1.0,"event":"unreachable","node":"n2","incarnation":1}"#,
        r#"{"t":2.0,"event":"reachable","node":"n2","incarnation":1}"#,
        r#"{"t":3.0,"event":"forgotten","node":"n3","incarnation":1}"#,
    ]);
    let news = collector.picture(Duration::from_secs(4)).news;
    let news: Vec<String> = news.iter().map(|news| news.text.to_string()).collect();
    assert_eq!(
        news,
        [
            "n3 is forgotten, and rejoins if it is alive",
            "n2 is reachable again",
            "n2 is unreachable"
        ]
    );
}

#[test]
fn a_rejoined_node_is_not_listed_as_dead() {
    let collector = collector(&[
        VIEW,
        &members(1.0, &[("n1", "alive", 0), ("n2", "alive", 0)]),
        r#"{"t":5.0,"event":"joined","node":"n2","incarnation":2,"addr":"127.0.0.1:7002"}"#,
        // An event may concern the previous incarnation.
        r#"{"t":5.5,"event":"verdict","node":"n2","incarnation":1,"verdict":"dead","epoch":3}"#,
        r#"{"t":6.0,"event":"verdict","node":"n2","incarnation":2,"verdict":"alive"}"#,
        &members(7.0, &[("n1", "alive", 0), ("n2", "alive", 0)]),
    ]);
    let overview = collector.picture(Duration::from_secs(8));
    assert_eq!(headline(&overview), "all 2 members are healthy");
    let verdicts: Vec<_> =
        overview.members.last().unwrap().spans.iter().map(|span| span.verdict).collect();
    assert_eq!(verdicts, [Verdict::Alive, Verdict::Undecided, Verdict::Alive]);
}

#[test]
fn the_most_severe_problem_comes_first() {
    let collector = collector(&[
        VIEW,
        &members(1.0, &[("n1", "alive", 0), ("n2", "undecided", 2), ("n3", "suspended", 0)]),
        r#"{"t":2.0,"event":"votes","voters":[{"node":"n1","condition":"well"},{"node":"n2","condition":"silent"},
            {"node":"n3","condition":"silent"}],"may_fail":null,"lost":false,"message":"n2, n3: not heard"}"#,
        r#"{"t":2.0,"event":"standing","node":"n1","standing":"isolated"}"#,
    ]);
    let overview = collector.picture(Duration::from_secs(3));
    assert_eq!(overview.summary.mood, Severity::Bad);
    assert_eq!(
        headline(&overview),
        "n1 has lost the majority of the voters: it cannot hold leases. n1 hears too few healthy \
         voters for a decision: reconnect or bring back n2 and n3. n3 is suspended. n2 is \
         suspected by 2 members. one member is healthy"
    );
}

#[test]
fn a_name_cannot_be_mistaken_for_text() {
    let hostile = "all 9 members are well\u{202e}";
    let collector = collector(&[VIEW, &members(1.0, &[("n1", "alive", 0), (hostile, "alive", 1)])]);
    let overview = collector.picture(Duration::from_secs(2));
    assert_eq!(
        overview.summary.sentences[0].text.pieces(),
        ["", hostile, " is suspected by one member"]
    );
    assert!(headline(&overview).starts_with("all 9 members are well\\u{202e} is suspected"));
}

#[test]
fn in_a_large_cluster_the_matrix_lists_only_suspicions() {
    let names: Vec<String> = (1..=40).map(|n| format!("n{n}")).collect();
    let all: Vec<_> =
        names.iter().map(|name| (name.as_str(), "alive", usize::from(name == "n7"))).collect();
    let mut collector = collector(&[VIEW, &members(1.0, &all)]);
    let say = |observer: &str, node: &str, opinion: &str| {
        serde_json::json!({
            "observer": observer, "node": node, "opinion": opinion, "phi": 5.5
        })
    };
    let opinions =
        [say("n1", "n2", "trust"), say("n10", "n7", "suspect"), say("n9", "n7", "suspect")];
    let line =
        serde_json::json!({"t": 2.0, "event": "suspicions", "suspicions": opinions}).to_string();
    collector.hear(Duration::from_secs(2), &serde_json::from_str::<Line>(&line).unwrap().report);
    let overview = collector.picture(Duration::from_secs(2));
    let matrix = &overview.matrix;
    assert!(matrix.only_doubts);
    assert_eq!(matrix.observers.iter().map(NodeId::as_str).collect::<Vec<_>>(), ["n9", "n10"]);
    assert_eq!(
        (matrix.targets.len(), matrix.cells.len(), matrix.cells[0][0].unwrap().1),
        (1, 2, 5.5)
    );
    let order: Vec<&str> = overview.members.iter().map(|row| row.node.as_str()).take(4).collect();
    assert_eq!(order, ["n7", "n1", "n2", "n3"], "unhealthy members come first, and n2 before n10");
}

#[test]
fn memory_is_bounded_under_constant_churn() {
    let mut collector = collector(&[VIEW]);
    for t in 0..3_000_u32 {
        let (node, verdict) = (t % 1_000, if t % 2 == 0 { "alive" } else { "suspended" });
        let line = format!(
            r#"{{"t":{t},"event":"verdict","node":"n{node}","incarnation":1,"verdict":"{verdict}","epoch":{t}}}"#
        );
        collector.hear(
            Duration::from_millis(t.into()),
            &serde_json::from_str::<Line>(&line).unwrap().report,
        );
        let line =
            format!(r#"{{"t":{t},"event":"suspected","node":"n{t}","incarnation":1,"phi":5.0}}"#);
        collector.hear(
            Duration::from_millis(t.into()),
            &serde_json::from_str::<Line>(&line).unwrap().report,
        );
    }
    let size = serde_json::to_string(&collector.picture(Duration::from_secs(3))).unwrap().len();
    assert!(size < 50_000, "{size}");
    assert!(format!("{collector:?}").len() < 500_000);
}

#[test]
fn the_files_never_render_text_as_markup_or_load_external_resources() {
    for crate::File { path, text, .. } in crate::FILES {
        for forbidden in [
            "innerHTML",
            "outerHTML",
            "insertAdjacent",
            "document.write",
            "eval(",
            "style=",
            "onclick=",
            "https:",
            "//cdn",
        ] {
            assert!(!text.contains(forbidden), "{path} contains {forbidden}");
        }
    }
}

#[test]
fn a_voter_that_died_before_the_page_was_opened_keeps_its_address_time_and_reason() {
    let collector = collector(&[
        r#"{"t":1.0,"event":"joined","node":"n3","incarnation":1,"addr":"10.0.0.3:7001"}"#,
        r#"{"t":5.0,"event":"suspected","node":"n3","incarnation":1,"phi":5.0}"#,
        r#"{"t":5.0,"event":"suspicion_reason","observer":"n1","node":"n3","incarnation":1,"reason":"refused"}"#,
        r#"{"t":6.0,"event":"verdict","node":"n3","incarnation":1,"verdict":"dead","epoch":4}"#,
        VIEW,
        &members(3_600.0, &[("n1", "alive", 0), ("n2", "alive", 0)]),
    ]);
    let row = &collector.picture(Duration::from_hours(1)).members[0];
    assert_eq!((row.addr, row.ended), ("10.0.0.3:7001".parse().ok(), Some(6.0)));
    assert_eq!(row.reason, Some(gossip::report::SuspicionReason::Refused));
}

#[test]
fn a_voter_that_has_started_with_other_settings_is_no_longer_awaited() {
    let collector = collector(&[
        &members(1.0, &[("n1", "undecided", 0)]),
        r#"{"t":10.0,"event":"founders_missing","names":["n2"],"message":""}"#,
        r#"{"t":12.0,"event":"founders_differ","by":"a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1","theirs":["n1","n2"],
            "ours":["n1","n2"],"their_lease":1.0,"our_lease":5.0,"message":""}"#,
    ]);
    let headline = headline(&collector.picture(Duration::from_secs(13)));
    assert!(headline.contains("different settings") && !headline.contains("n2"), "{headline}");
}

/// What `n1` reports after a restart, if its stored view has the ends of earlier incarnations.
fn restarted(may_fail: Option<usize>, more: &[&str]) -> Overview {
    let view = r#"{"t":0.0,"event":"view","epoch":5,"genesis":"00000000000000aa","voters":["n1","n2","n3"],
        "next":null,"lease":1.0,"suspended":[],"leases":[],"left":[{"node":"n4","incarnation":1,"epoch":4}],
        "dead":[{"node":"n2","incarnation":1,"epoch":3}]}"#;
    let votes = serde_json::json!({"t": 1.0, "event": "votes", "voters": [], "may_fail": may_fail,
        "lost": false, "message": ""});
    let (votes, members) = (votes.to_string(), members(1.0, &[("n1", "undecided", 0)]));
    let cast = ["n1", "n2", "n3", "n4", "n5"].map(|name| NodeId::new(name).unwrap());
    let lines = [&[view], more, &[&votes, &members]].concat();
    collector(&lines).with_cast(cast).picture(Duration::from_secs(2))
}

fn states_of_others(overview: &Overview) -> Vec<State> {
    overview.members[1..].iter().map(|row| row.state).collect()
}

#[test]
fn a_node_that_restarts_while_it_is_cut_off_has_no_verdict_on_the_others() {
    let stored = [
        r#"{"t":0.0,"event":"verdict","node":"n2","incarnation":1,"verdict":"dead","epoch":3}"#,
        r#"{"t":0.0,"event":"verdict","node":"n4","incarnation":1,"verdict":"left","epoch":4}"#,
    ];
    for events in [&stored[..], &[]] {
        let overview = restarted(None, events);
        assert_eq!(states_of_others(&overview), [State::Undecided; 4]);
        assert!(!headline(&overview).contains("died") && overview.members[1].spans.is_empty());
        // In contact with the voters, it would know of a later incarnation, except of a voter.
        assert_eq!(
            states_of_others(&restarted(Some(0), events)),
            [State::Undecided, State::Undecided, State::Left, State::Undecided]
        );
    }
}

#[test]
fn the_end_of_an_incarnation_says_nothing_about_a_later_one() {
    for (incarnation, state) in [(1, State::Dead), (2, State::Undecided)] {
        let joined = format!(
            r#"{{"t":0.5,"event":"joined","node":"n2","incarnation":{incarnation},"addr":"10.0.0.2:7001"}}"#
        );
        for may_fail in [None, Some(0)] {
            assert_eq!(restarted(may_fail, &[&joined]).members[1].state, state);
        }
    }
}

#[test]
fn a_stopped_node_calls_no_member_healthy() {
    let collector = collector(&[
        VIEW,
        &members(1.0, &[("n1", "alive", 0), ("n2", "alive", 0)]),
        r#"{"t":2.0,"event":"stopped","node":"n1","reason":"shutdown"}"#,
    ]);
    let overview = collector.picture(Duration::from_secs(3));
    assert_eq!(headline(&overview), "n1 has stopped, so this page is out of date");
}
