//! One member tries what it can with its name and its metadata.

use std::io::Read as _;

use crate::agents::Agent;

const NAME: &str = "<b>db</b>\u{202e}\"'\u{200b}\\";
const VALUE: &str = "\u{1b}]0;owned\u{7}\r\n\u{2066}<script>\"',{}%s";

/// Whether a terminal shows the text as it is.
fn is_harmless(text: &str) -> bool {
    text.lines().all(|line| {
        line.escape_debug().to_string()
            == line.replace('\\', "\\\\").replace('"', "\\\"").replace('\'', "\\'")
    })
}

#[test]
fn text_from_other_members_stays_text_in_every_command() {
    let voters = format!("n1,{NAME}");
    let n1 = Agent::launch("n1", None, &["--voters", &voters]);
    n1.ask(&["wait", "ready", "--timeout", "60s"]);
    let other = Agent::start(NAME, Some(&n1), &["--voters", &voters]);
    n1.ask(&["wait", "quorum", "--timeout", "60s"]);
    other.ask(&["wait", "quorum", "--timeout", "60s"]);
    other.ask(&["meta", "set", "motto", VALUE]);
    other.ask(&["meta", "set", "\u{1b}[2J", "x"]);
    n1.until(&["members", "--json"], "[2J");

    for command in [
        &["members"][..],
        &["why", NAME],
        &["voters"],
        &["settings"],
        &["lease", "list"],
        &["level"],
    ] {
        for agent in [&n1, &other] {
            let shown = agent.ask(command);
            assert!(is_harmless(&shown), "{command:?}: {shown:?}");
            agent.json(command);
        }
    }
    assert!(n1.ask(&["members"]).contains(r#"<b>db</b>\u{202e}"'\u{200b}\"#));

    // What was logged and what happened, words and JSON.
    let (mut words, mut json) =
        (n1.command(&["watch", "--all", "--opinions"]), n1.command(&["watch", "--all", "--json"]));
    let read = |command: &mut std::process::Command| {
        let mut watch =
            command.stdout(std::process::Stdio::piped()).spawn().expect("gossipd can be started");
        // Once it says something, it has reached the agent.
        let mut first = vec![0];
        watch.stdout.as_mut().expect("it is piped").read_exact(&mut first).expect("an event");
        std::thread::spawn(move || {
            [first, watch.wait_with_output().expect("it ends").stdout].concat()
        })
    };
    let (words, json) = (read(&mut words), read(&mut json));
    let refused = other.run(&["why", VALUE]);
    assert!(is_harmless(&String::from_utf8_lossy(&refused.stderr)), "{refused:?}");
    other.ask(&["leave"]);
    n1.ask(&["leave"]);
    let words = String::from_utf8(words.join().expect("it was read")).expect("UTF-8");
    assert!(words.contains(r"owned\u{7}\r\n") && is_harmless(&words), "{words:?}");
    let json = String::from_utf8(json.join().expect("it was read")).expect("UTF-8");
    let events: Vec<serde_json::Value> = json
        .lines()
        .map(|line| serde_json::from_str(line).unwrap_or_else(|e| panic!("{e}: {line}")))
        .collect();
    assert!(events.iter().any(|event| event["metadata"]["motto"] == VALUE), "{json}");
    assert!(events.iter().all(|event| event["id"].is_string() && event["time"].is_f64()));
    assert_eq!(events.last().map(|event| &event["event"]), Some(&"stopped".into()));
}
