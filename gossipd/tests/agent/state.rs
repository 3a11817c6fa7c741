//! Key/value state through the commands and over HTTP.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::process::Stdio;

use serde_json::json;

use crate::agents::{Agent, eventually, lines_of};

fn error(agent: &Agent, args: &[&str]) -> (Option<i32>, String) {
    let output = agent.run(args);
    (output.status.code(), String::from_utf8_lossy(&output.stderr).into_owned())
}

#[test]
fn what_one_member_writes_another_gets_lists_and_watches() {
    let n1 = Agent::start("n1", None, &[]);
    let n2 = Agent::start("n2", Some(&n1), &[]);
    let mut watch = n2
        .command(&["state", "watch", "--prefix", "a/"])
        .stdout(Stdio::piped())
        .spawn()
        .expect("starts");
    let mut lines = lines_of(&mut watch);
    let mut next = || lines.next().expect("a line");

    let (blob, file): (Vec<u8>, _) =
        ((0..1 << 20).map(|at: u32| (at % 251) as u8).collect(), n1.dir().join("blob"));
    std::fs::write(&file, &blob).expect("writable");
    n1.ask(&["state", "set", "blob", "--file", file.to_str().expect("UTF-8")]);
    assert_eq!(n1.json(&["state", "set", "a/b c?", "red\u{1b}[31m"]), json!({"version": 2}));
    assert_eq!([next(), next()], ["n1 is live", r"n1 set a/b c? = red\u{1b}[31m"]);
    assert!(n2.run(&["state", "get", "n1", "blob"]).stdout == blob);
    assert_eq!(
        n2.json(&["state", "get", "n1", "a/b c?"]),
        json!({"key": "a/b c?", "value": "red\u{1b}[31m"})
    );
    assert_eq!(
        n2.ask(&["state", "list"]),
        "name  status  keys  bytes\nn1    live    2     1048658\n"
    );
    assert_eq!(
        n2.ask(&["state", "list", "n1"]),
        "key     value\na/b c?  red\\u{1b}[31m\nblob    (1048576 bytes, not text)\n"
    );
    let listed = n2.json(&["state", "list", "n1", "--prefix", "b"]);
    assert_eq!(
        (&listed["version"], listed["entries"].as_array().map(Vec::len)),
        (&json!(2), Some(1))
    );
    assert!(
        listed["entries"][0]["base64"].as_str().is_some_and(|text| text.starts_with("AAECAwQF"))
    );

    n1.ask(&["state", "set", "a/b c?", "red\u{1b}[31m", "--ttl", "10ms"]);
    assert_eq!(next(), "n1 removed a/b c?");
    n1.ask(&["state", "set", "a/n", "-1"]);
    assert_eq!(next(), "n1 set a/n = -1");
    n1.ask(&["state", "remove", "a/n"]);
    assert_eq!(next(), "n1 removed a/n");
    assert_eq!(error(&n2, &["state", "get", "n1", "a/n"]).0, Some(1));
    n1.ask(&["leave"]);
    assert_eq!(next(), "n1 is gone");
    assert!(error(&n2, &["state", "list", "n1"]).1.contains("this copy is gone"));
    n2.ask(&["leave"]);
    assert_eq!(watch.wait().expect("it ends with the agent").code(), Some(69));
}

#[test]
fn limits_and_permissions_apply_to_state() {
    let n1 = Agent::start("n1", None, &["--state-member-max", "1KiB", "--http", "127.0.0.1:0"]);
    let (status, said) = error(&n1, &["state", "set", "k", &"v".repeat(1000)]);
    assert!(
        status == Some(1) && said.contains("1033 bytes, and state_member_max is 1024"),
        "{said}"
    );
    assert!(error(&n1, &["state", "set", &"k".repeat(257), "v"]).1.contains("use 1 to 256"));
    assert!(
        error(&n1, &["state", "set", "k", "--file", "/dev/zero"])
            .1
            .contains("more than 1048576 bytes")
    );
    assert_eq!(error(&n1, &["state", "set", "", "v"]).0, Some(2));
    for (method, path, status) in [
        ("PUT", "/v1/state/k?ttl=5", 400),
        ("PUT", "/v1/state/k?tll=5s", 400),
        ("PUT", "/v1/state/%ff", 400),
        ("GET", "/v1/state?prefix=k", 400),
        ("GET", "/v1/members/n9/state", 404),
        ("GET", "/v1/members/n1/state", 200),
        ("GET", "/v1/members/n1/state/k", 404),
        ("DELETE", "/v1/state/k", 200),
    ] {
        assert_eq!(n1.status(method, path).0, status, "{method} {path}");
    }
    let head = |len: usize| {
        format!("PUT /v1/state/k HTTP/1.0\r\nHost: localhost\r\nContent-Length: {len}\r\n\r\n")
    };
    assert!(n1.send(head((1 << 20) + 1).as_bytes()).starts_with("HTTP/1.0 413"));

    // Bodies that are announced and never sent use up the room for large ones, but not that for
    // small ones.
    let open = |_| {
        Some(n1.connect()).filter(|stream| (&*stream).write_all(head(1 << 20).as_bytes()).is_ok())
    };
    let _unfinished: Vec<_> = (0..17).map(open).collect();
    let large = head(20_000) + &"v".repeat(20_000);
    eventually("large bodies are refused", || {
        n1.send(large.as_bytes()).starts_with("HTTP/1.0 503")
    });
    n1.ask(&["state", "set", "k", "<script>"]);

    let over_tcp = |request: &str| {
        let (mut stream, mut answer) =
            (TcpStream::connect(n1.http_addr()).expect("listens"), String::new());
        stream
            .write_all(request.as_bytes())
            .and_then(|()| stream.read_to_string(&mut answer))
            .expect("answers");
        answer
    };
    assert!(over_tcp(&head(0)).starts_with("HTTP/1.0 403"));
    let read = n1.send(b"GET /v1/members/n1/state/k HTTP/1.0\r\nHost: localhost\r\n\r\n");
    assert!(
        read.contains("application/octet-stream")
            && read.contains("nosniff")
            && read.ends_with("\n<script>"),
        "{read}"
    );
}

#[test]
fn a_write_that_waits_says_whether_another_member_has_it() {
    let n1 = Agent::start("n1", None, &["--state-member-max", "4096"]);
    let n2 = Agent::start("n2", Some(&n1), &[]);
    n2.ask(&["state", "set", "--wait", "position", "7", "--ttl", "1h"]);
    assert_eq!(n1.ask(&["state", "get", "n2", "position"]), "7");
    let (status, said) = error(&n2, &["state", "set", "large", &"x".repeat(5000), "--wait=200ms"]);
    assert!(status == Some(75) && said.contains("too few members"), "{status:?}: {said}");
    eventually("doctor finds the stale copy", || {
        String::from_utf8_lossy(&n1.run(&["doctor"]).stdout).contains("✕ state: 1 of 1 copies")
    });
}

#[test]
fn a_write_that_waits_says_why_it_has_no_copy() {
    let n1 = Agent::start("n1", None, &[]);
    let alone = n1.run(&["--json", "state", "set", "--wait", "position", "7"]);
    assert!(alone.status.success());
    assert!(String::from_utf8_lossy(&alone.stdout).contains(r#""copied":false"#));
    assert!(String::from_utf8_lossy(&alone.stderr).contains("the key has no copy"));

    let n2 = Agent::start("n2", Some(&n1), &[]);
    eventually("n1 lists n2", || n1.ask(&["members"]).contains("n2"));
    assert!(n1.ask(&["--json", "state", "set", "--wait", "position", "8"]).contains("true"));

    drop(n2);
    n1.ask(&["forget", "n2"]);
    let (status, said) = error(&n1, &["state", "set", "--wait", "position", "9"]);
    assert!(status == Some(75) && said.contains("lost without leaving"), "{status:?}: {said}");
}
