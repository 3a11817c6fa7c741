//! A time limit is a deadline, and an agent that cannot be asked is not mistaken for one that says
//! no.

use std::io::{Read as _, Write as _};
use std::os::unix::net::UnixListener;
use std::time::{Duration, Instant};

use rustix::process::{Signal, kill_process};

use crate::agents::{Agent, gossipd};

#[test]
fn a_timeout_of_zero_checks_once() {
    let agent = Agent::start("n1", None, &[]);
    agent.ask(&["wait", "ready", "--timeout", "0"]);
    let late = agent.run(&["wait", "member", "n2", "--timeout", "0"]);
    assert_eq!(late.status.code(), Some(75));
    assert!(String::from_utf8_lossy(&late.stderr).contains("n2 is not a member"), "{late:?}");
}

#[test]
fn commands_end_although_the_agent_hangs() {
    if !skip::kernel::has_job_control() {
        return;
    }
    let agent = Agent::start("n1", None, &[]);
    kill_process(agent.process.pid(), Signal::STOP).expect("the agent runs");
    std::thread::scope(|scope| {
        for (args, status, seconds) in
            [(&["wait", "ready", "--timeout", "1s"][..], 75, 1..6), (&["members"], 69, 10..20)]
        {
            let agent = &agent;
            scope.spawn(move || {
                let (start, output) = (Instant::now(), agent.run(args));
                assert!(
                    seconds.contains(&start.elapsed().as_secs()),
                    "{args:?}: {:?}",
                    start.elapsed()
                );
                assert_eq!(output.status.code(), Some(status), "{output:?}");
                assert!(
                    String::from_utf8_lossy(&output.stderr).contains("did not answer"),
                    "{output:?}"
                );
            });
        }
    });
}

#[test]
fn an_agent_that_is_full_or_disconnects_gives_status_69() {
    let full =
        "HTTP/1.1 503 Service Unavailable\r\n\r\n{\"error\":\"connections\",\"message\":\"full\"}";
    for answer in [full, ""] {
        let dir = tempfile::tempdir().expect("a directory");
        let socket = dir.path().join("api.sock");
        let listener = UnixListener::bind(&socket).expect("a socket");
        let server = std::thread::spawn(move || {
            let (mut stream, _) = listener.accept().expect("a client");
            stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a timeout");
            assert!(stream.read(&mut [0; 1024]).expect("a request") > 0);
            stream.write_all(answer.as_bytes()).expect("the client reads");
        });
        let output =
            gossipd().arg("--socket").arg(&socket).args(["why", "n1"]).output().expect("it starts");
        assert_eq!(output.status.code(), Some(69), "{output:?}");
        server.join().expect("the server has answered");
    }
}
