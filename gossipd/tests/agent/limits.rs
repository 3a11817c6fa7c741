//! Requests that go too far are refused at once, and say what was wrong. A hundred readers do not
//! delay other requests.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::os::unix::net::UnixStream;
use std::time::{Duration, Instant};

use crate::agents::{Agent, body, eventually};

const EVENTS: &[u8] = b"GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n";

fn request(method: &str, path: &str, more: &str, content: &str) -> Vec<u8> {
    let len = content.len();
    let head = format!(
        "{method} {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: \
         {len}\r\n{more}\r\n"
    );
    [head.as_bytes(), content.as_bytes()].concat()
}

#[test]
fn what_goes_too_far_is_refused_quickly_and_clearly() {
    let agent = Agent::start("n1", None, &["--http", "127.0.0.1:0"]);
    let long = "x".repeat(20_000);
    let json = "Content-Type: application/json\r\n";
    for (request, status, word) in [
        (request("GET", "/v2/members", "", ""), 404, "not_found"),
        (request("GET", "/v1/members/nobody", "", ""), 404, "not_found"),
        (request("POST", "/v1/members", "", ""), 405, "method"),
        (request("GET", "/v1/members?colour=red", "", ""), 400, "invalid"),
        (request("GET", "/v1/events?colour=red", "", ""), 400, "invalid"),
        (request("GET", "/v1/events?after=yesterday", "", ""), 400, "invalid"),
        (request("GET", "/v1/pool?colour=red", "", ""), 400, "invalid"),
        (request("GET", "/v1/pool?meta.=x", "", ""), 400, "invalid"),
        (request("GET", "/v1/pool?zone=a&zone=b", "", ""), 400, "invalid"),
        (request("GET", "/v1/placement", "", ""), 400, "invalid"),
        (request("GET", "/v1/placement?key=a&replicas=0", "", ""), 400, "invalid"),
        (request("GET", "/v1/holders/%01", "", ""), 400, "invalid"),
        (request("PUT", "/v1/metadata/gossip.weight", "", "heavy"), 400, "invalid"),
        (request("PUT", "/v1/metadata/gossip.draining", "", "yes"), 400, "invalid"),
        (request("GET", "/v1/members/%01", "", ""), 400, "invalid"),
        (request("GET", "/v1/members/%ff", "", ""), 400, "invalid"),
        (request("PUT", "/v1/metadata/a", "", &long), 413, "invalid"),
        (request("PUT", "/v1/metadata/a", "", &long[..300]), 400, "invalid"),
        (request("PUT", "/v1/voters", json, "{"), 400, "invalid"),
        (request("PUT", "/v1/voters", json, r#"{"voters":[],"force":true}"#), 422, "invalid"),
        (request("PUT", "/v1/voters", json, r#"{"voters":[]}"#), 400, "invalid"),
        (request("PUT", "/v1/lease-length", json, r#"{"length":"1ms"}"#), 400, "invalid"),
        (request("PUT", "/v1/metadata/a", "Origin: http://localhost\r\n", "x"), 403, "origin"),
        (
            b"GET /v1/members HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n".to_vec(),
            403,
            "host",
        ),
    ] {
        let (sent, shown) = (
            Instant::now(),
            String::from_utf8_lossy(&request[..request.len().min(80)]).into_owned(),
        );
        let answer = agent.send(&request);
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{shown}: {answer}");
        assert_eq!(body(&answer)["error"], word, "{shown}");
        assert!(
            body(&answer)["message"].as_str().is_some_and(|message| !message.is_empty()),
            "{shown}"
        );
        assert!(sent.elapsed() < Duration::from_secs(4), "{shown}");
    }
    // The agent stops reading a head that is too long.
    let endless = request("GET", "/v1/members", &format!("X: {long}\r\n"), "");
    assert!(agent.send(&endless).starts_with("HTTP/1.1 431 "));
    assert!(agent.send(b"\x16\x03\x01 this is not HTTP\r\n\r\n").starts_with("HTTP/1.1 400 "));

    // Over TCP, everything can be read and nothing changed.
    let addr = agent.http_addr();
    let ask = |request: &[u8]| {
        let mut stream = TcpStream::connect(&addr).expect("the agent listens");
        stream.write_all(request).expect("it reads");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("it answers");
        answer
    };
    for path in ["/v1/members", "/v1/self", "/metrics", "/livez", "/readyz"] {
        assert!(ask(&request("GET", path, "", "")).starts_with("HTTP/1.1 200 "), "{path}");
    }
    for (method, path) in [
        ("PUT", "/v1/metadata/a"),
        ("DELETE", "/v1/metadata/a"),
        ("PUT", "/v1/drain"),
        ("DELETE", "/v1/members/n2"),
        ("POST", "/v1/leave"),
    ] {
        let answer = ask(&request(method, path, "", "x"));
        assert!(
            answer.starts_with("HTTP/1.1 403 ") && body(&answer)["error"] == "door",
            "{path}: {answer}"
        );
    }
}

/// Opens a stream of events, and reads its head.
fn open(agent: &Agent) -> (String, BufReader<UnixStream>) {
    let mut stream = agent.connect();
    stream.write_all(EVENTS).expect("the agent reads");
    let mut reader = BufReader::new(stream);
    let mut status = String::new();
    reader.read_line(&mut status).expect("the agent answers");
    (status, reader)
}

#[test]
fn a_hundred_readers_hold_up_neither_heartbeats_nor_each_other() {
    let often = ["--interval", "50ms"];
    let n1 = Agent::start("n1", None, &["--interval", "50ms", "--http", "127.0.0.1:0"]);
    let n2 = Agent::start("n2", Some(&n1), &often);
    n2.ask(&["wait", "member", "n1", "--timeout", "60s"]);
    // Half of them read nothing but the first line until later.
    let mut readers: Vec<_> = (0..100).map(|_| open(&n1)).collect();
    assert!(readers.iter().all(|(status, _)| status.starts_with("HTTP/1.1 200 ")));
    // Both members share this machine, so without readers each would hear the other as often.
    let heard = || {
        [&n2, &n1].map(|agent| agent.get("/v1/counters")["heartbeats"].as_f64().expect("a number"))
    };
    let (before, began) = (heard(), Instant::now());
    for change in 0..100 {
        let answer = n2.send(&request("PUT", "/v1/metadata/count", "", &format!("no-{change}")));
        assert!(answer.starts_with("HTTP/1.1 200 "), "{answer}");
    }
    while began.elapsed() < Duration::from_secs(2) {
        std::thread::sleep(Duration::from_millis(10));
    }
    let after = heard();
    let [watched, alone] = [after[0] - before[0], after[1] - before[1]];
    assert!(watched > 0.8 * alone, "{watched} heartbeats, and {alone} without readers");
    for (_, reader) in &mut readers[..50] {
        let last = reader.lines().map_while(Result::ok).find(|line| line.contains("no-99"));
        assert!(last.is_some(), "a reader has missed something");
    }
    // More than a few streams more are refused, in words.
    readers.extend((0..28).map(|_| open(&n1)));
    let refused = n1.send(&request("GET", "/v1/events", "", ""));
    assert!(
        refused.starts_with("HTTP/1.1 503 ") && body(&refused)["error"] == "streams",
        "{refused}"
    );
    // They keep neither `wait` from checking, nor readers over TCP from reading, nor an operator
    // from learning an outcome.
    n1.ask(&["wait", "ready", "--timeout", "0"]);
    let mut other = TcpStream::connect(n1.http_addr()).expect("the agent listens");
    other.write_all(EVENTS).expect("the agent reads");
    assert!(
        BufReader::new(other)
            .lines()
            .next()
            .is_some_and(|status| status.is_ok_and(|status| status.contains(" 200 ")))
    );
    assert_eq!(n1.ask(&["leave"]), "n1 has left\n");
}

#[test]
fn too_many_connections_over_tcp_are_refused_and_leave_the_socket_alone() {
    let agent = Agent::start("n1", None, &["--http", "127.0.0.1:0"]);
    let addr = agent.http_addr();
    let connect = || TcpStream::connect(&addr).expect("the agent listens");
    let ask = || {
        let (mut stream, mut answer) = (connect(), String::new());
        stream.write_all(&request("GET", "/livez", "", "")).expect("the agent reads");
        stream.read_to_string(&mut answer).expect("the agent answers");
        answer
    };
    // The agent accepts in order, so an answer shows that its backlog is empty. A full one would
    // delay connections by seconds.
    let batch = |_| (Vec::from_iter((0..64).map(|_| connect())), ask());
    let (idle, answers): (Vec<_>, Vec<_>) = (0..4).map(batch).unzip();
    assert!(
        answers[3].starts_with("HTTP/1.1 503 ") && body(&answers[3])["error"] == "connections",
        "{answers:?}"
    );
    agent.ask(&["members"]);
    drop(idle);
    eventually("there is room again", || ask().starts_with("HTTP/1.1 200 "));
}

#[test]
fn clients_that_wait_for_one_lease_lock_out_neither_holders_nor_operators() {
    let agent = Agent::start("n1", None, &["--voters", "n1", "--lease-length", "30s"]);
    agent.ask(&["wait", "quorum", "--timeout", "60s"]);
    let post = |path: &str| {
        let mut stream = agent.connect();
        stream.write_all(&request("POST", path, "", "")).expect("the agent reads");
        stream
    };
    let hold = |path: &str| {
        let mut answer = BufReader::new(post(path));
        assert!(
            answer.by_ref().lines().map_while(Result::ok).any(|line| line.contains("held")),
            "{path}"
        );
        answer
    };
    let _busy = hold("/v1/leases/busy?id=mine");
    let waiters: Vec<_> = (0..300).map(|_| post("/v1/leases/busy")).collect();
    let another = || agent.status("POST", "/v1/leases/busy?wait=0");
    eventually("further waiters are refused", || another() == (503, "connections".to_owned()));

    let _other = hold("/v1/leases/other?id=mine");
    agent.ask(&["lease", "check", "other"]);
    agent.ask(&["members"]);
    assert_eq!(
        agent.status("DELETE", "/v1/leases/busy?wait=0").0,
        202,
        "the holder is asked to finish"
    );
    assert_eq!(agent.status("DELETE", "/v1/leases/other?id=mine").0, 200);

    drop(waiters);
    eventually("waiters that have gone make room", || another() == (409, "late".to_owned()));
}
