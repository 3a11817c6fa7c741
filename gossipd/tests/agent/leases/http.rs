//! Leases for any program that speaks HTTP.

use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::agents::Agent;
use crate::process::soon;

/// Sends a request, and returns the status and the connection with the rest of the answer.
pub(crate) fn ask(socket: &Path, request: &str) -> (u16, BufReader<UnixStream>) {
    let mut agent = UnixStream::connect(socket).expect("the agent listens");
    agent.set_read_timeout(Some(Duration::from_secs(30))).expect("it can wait");
    write!(agent, "{request} HTTP/1.1\r\nHost: localhost\r\n\r\n").expect("the agent reads");
    let mut answer = BufReader::new(agent);
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        assert!(answer.read_line(&mut head).expect("there is an answer") > 0, "{head}");
    }
    let status = head.split(' ').nth(1).and_then(|status| status.parse().ok()).expect("a status");
    (status, answer)
}

/// Sends a request, and returns the status and the JSON of the answer.
pub(crate) fn read(socket: &Path, request: &str) -> (u16, Value) {
    let (status, answer) = ask(socket, request);
    let json = serde_json::Deserializer::from_reader(answer)
        .into_iter()
        .next()
        .expect("a body")
        .expect("JSON");
    (status, json)
}

/// The next line that the agent says to a holder. Each is a chunk of its own.
pub(crate) fn line(answer: &mut BufReader<UnixStream>) -> Value {
    let mut read = || {
        let mut line = String::new();
        answer.read_line(&mut line).expect("there is more");
        line
    };
    let (_length, line, _end) = (read(), read(), read());
    serde_json::from_str(&line).unwrap_or_else(|error| panic!("{line}: {error}"))
}

#[tokio::test]
async fn a_lease_lasts_as_long_as_its_connection_and_what_was_promised() {
    let agent = Agent::only_voter("1s").await;
    let socket = agent.socket.as_path();
    let (status, mut held) = ask(socket, "POST /v1/leases/orders/leader?id=my-word");
    let grant = line(&mut held);
    assert_eq!(
        (status, &grant["state"], &grant["lease"]),
        (200, &"held".into(), &"orders/leader".into()),
        "{grant}"
    );

    let (_, lease) = read(socket, "GET /v1/leases/orders/leader");
    assert_eq!((&lease["token"], &lease["held_here"]), (&grant["token"], &true.into()), "{lease}");
    assert!(
        lease["good_for"].as_f64().is_some_and(|good_for| good_for > 0.0 && good_for <= 1.0),
        "{lease}"
    );
    assert_eq!(read(socket, "POST /v1/leases/orders/leader?wait=0").1["error"], "late");

    // An id that another client has guessed releases nothing.
    assert_eq!(read(socket, "DELETE /v1/leases/orders/leader?id=another").0, 200);
    assert_eq!(read(socket, "GET /v1/leases/orders/leader").1["token"], grant["token"]);
    // Who wants it back has to ask.
    assert_eq!(read(socket, "DELETE /v1/leases/orders/leader?wait=1ms").0, 202);
    assert_eq!(line(&mut held)["state"], "recalled");

    // Without a word, the program may still be at work.
    let closed = Instant::now();
    drop(held);
    let gone = async || {
        (read(socket, "GET /v1/leases/orders/leader").1["held_here"] == false).then_some(())
    };
    soon("the end of the connection", gone).await;
    let (_, mut next) = ask(socket, "POST /v1/leases/orders/leader?id=next");
    assert!(closed.elapsed() >= Duration::from_secs(2), "{:?}", closed.elapsed());
    assert!(line(&mut next)["token"].as_u64() > grant["token"].as_u64());

    // With one, it is not.
    let given_back = Instant::now();
    assert_eq!(read(socket, "DELETE /v1/leases/orders/leader?id=next").1["released"], true);
    let ends = |line: Result<String, _>| line.expect("the agent still speaks") == "0";
    assert!(next.lines().any(ends), "the answer ends with the lease");
    let (_, third) = ask(socket, "POST /v1/leases/orders/leader");
    assert!(given_back.elapsed() < Duration::from_secs(2), "{:?}", given_back.elapsed());
    drop(third);
}

#[tokio::test]
async fn a_reader_of_renewals_gets_four_in_each_lease_length() {
    let agent = Agent::only_voter("1s").await;
    let begun = Instant::now();
    let (_, mut held) = ask(&agent.socket, "POST /v1/leases/a?renewals");
    let until = |word: &Value| word["until"]["boot"].as_f64().expect("a time");
    let first = line(&mut held);
    let last = (0..4).map(|_| line(&mut held)).last().expect("four");
    assert!(begun.elapsed() >= Duration::from_millis(900), "{:?}", begun.elapsed());
    assert!(until(&last) > until(&first) + 0.5, "{first} {last}");
}

#[tokio::test]
async fn what_makes_no_sense_is_refused_with_what_to_write() {
    let agent = Agent::only_voter("1s").await;
    for (request, status, error) in [
        ("POST /v1/leases/a?wait=10", 400, "write for instance 10ms or 10s"),
        ("POST /v1/leases/a?renewals=maybe", 400, "true"),
        ("POST /v1/leases/a?patience=1s", 400, "unknown field"),
        ("POST /v1/leases/a?id=", 400, "1 to 64 bytes"),
        ("POST /v1/leases/a%0Ab", 400, "control characters"),
        ("GET /v1/leases/nobody-s", 404, "nobody holds"),
        ("DELETE /v1/leases/nobody-s", 404, "nobody holds"),
    ] {
        let (given, answer) = read(&agent.socket, request);
        let message = answer["message"].as_str().expect("a message");
        assert!(given == status && message.contains(error), "{request}: {given} {message}");
    }
}
