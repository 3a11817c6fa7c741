//! The stream of events, as browsers and scripts read it.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::time::Duration;

use gossip::Node;
use serde_json::Value;

use crate::agents::{Agent, cluster_name};

/// Opens a stream, and returns the lines of its body. Chunks end where lines do.
fn stream(agent: &Agent, path: &str, headers: &str) -> impl Iterator<Item = String> + use<> {
    let mut stream = agent.connect();
    write!(stream, "GET {path} HTTP/1.1\r\nHost: localhost\r\n{headers}\r\n")
        .expect("the agent reads");
    let lines = BufReader::new(stream).lines().map_while(Result::ok);
    let body = lines.skip_while(|line| !line.is_empty()).skip(1);
    body.filter(|line| line.len() > 8)
}

#[test]
fn a_reader_goes_on_where_it_has_stopped() {
    let (n1, n2) = (Agent::start("n1", None, &[]), Agent::launch("n2", None, &[]));
    n2.ask(&["wait", "ready", "--timeout", "60s"]);
    let past = n1.ask(&["watch", "--past", "--json"]);
    let past: Vec<Value> =
        past.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    assert_eq!(past[0]["event"], "started");
    let id = |event: &Value| event["id"].as_str().expect("an id").to_owned();

    let after =
        stream(&n1, &format!("/v1/events?after={}", id(&past[0])), "").next().expect("more");
    assert_eq!(serde_json::from_str::<Value>(&after).expect("JSON"), past[1]);
    let headers = format!("Accept: text/event-stream\r\nLast-Event-ID: {}\r\n", id(&past[0]));
    // An `EventSource` reconnects to the URL that it began with.
    for query in ["?all".to_owned(), "?past".to_owned(), format!("?after={}", id(&past[1]))] {
        let first = stream(&n1, &format!("/v1/events{query}"), &headers).next();
        assert_eq!(first, Some(format!("id: {}", id(&past[1]))), "{query}");
    }
    let mut sent = stream(&n1, "/v1/events", &headers);
    assert_eq!(sent.next().expect("more"), format!("id: {}", id(&past[1])));
    assert_eq!(sent.next().expect("more"), format!("data: {after}"));

    // What was read from one agent says nothing to another.
    let mut other = stream(&n2, &format!("/v1/events?after={}", id(&past[0])), "");
    let events = [other.next(), other.next()]
        .map(|line| serde_json::from_str::<Value>(&line.expect("more")).expect("JSON"));
    assert_eq!(events.map(|event| event["event"].clone()), ["lagged", "started"]);

    n1.ask(&["leave"]);
    let last = sent.filter(|line| line.starts_with("data")).last().expect("more");
    assert!(last.contains(r#""event":"stopped""#), "{last}");
}

#[test]
fn streams_and_the_page_have_their_content_types() {
    let agent = Agent::start("n1", None, &[]);
    for (request, accept, expected) in [
        ("GET /v1/events?past", "*/*", "application/x-ndjson"),
        ("GET /v1/events?past", "text/event-stream", "text/event-stream"),
        ("GET /v1/events?past", "text/plain", "text/plain; charset=utf-8"),
        ("HEAD /v1/overview", "*/*", "text/event-stream"),
        ("HEAD /", "*/*", "text/html; charset=utf-8"),
    ] {
        let request = format!("{request} HTTP/1.0\r\nHost: localhost\r\nAccept: {accept}\r\n\r\n");
        let answer = agent.send(request.as_bytes());
        assert!(answer.contains(&format!("content-type: {expected}\r\n")), "{request}{answer}");
    }
}

#[tokio::test]
async fn only_the_unix_socket_shows_the_body_of_a_broadcast() {
    let agent = Agent::start("n1", None, &["--http", "127.0.0.1:0"]);
    let sender = Node::builder(cluster_name(), "web").seed(agent.addr());
    let sender = sender.start_on_thread().await.expect("starts");
    sender.ready().await.expect("joins");
    agent.until(&["pool"], "web");
    sender.broadcast("logins", b"secret").await.expect("is sent");
    agent.until(&["why", "web"], "secret");
    assert!(stream(&agent, "/v1/events?all", "").any(|line| line.contains("secret")));

    // The first line that has `mark`.
    let over_tcp = |path: &str, accept: &str, mark: &str| {
        let mut stream = TcpStream::connect(agent.http_addr()).expect("listens");
        stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a time");
        write!(stream, "GET {path} HTTP/1.0\r\nHost: localhost\r\nAccept: {accept}\r\n\r\n")
            .expect("the agent reads");
        let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
        lines.find(|line| line.contains(mark)).unwrap_or_else(|| panic!("{path} lacks {mark}"))
    };
    let mut shown = vec![
        over_tcp("/v1/members/web", "*/*", "logins"),
        over_tcp("/v1/overview", "*/*", "data: "),
    ];
    for path in ["/v1/events?past", "/v1/events?all"] {
        for accept in ["text/plain", "text/event-stream", "application/x-ndjson"] {
            shown.push(over_tcp(path, accept, "logins"));
        }
    }
    assert!(shown.iter().all(|line| !line.contains("secret")), "{shown:#?}");
    sender.shutdown().await;
}
