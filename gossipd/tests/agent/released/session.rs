//! Performs the steps of a session with real agents, in a directory of its own.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use servers::{EtcdCluster, loopback};
use tempfile::TempDir;

use super::facts::{self, Facts};

/// The outcome of a step.
#[derive(Default)]
pub(super) struct Answer {
    pub(super) facts: Facts,
    /// All of it, for the message of a failure.
    pub(super) text: String,
}

/// The agents of one session. They are killed when this is dropped.
pub(super) struct Session {
    dir: TempDir,
    agents: BTreeMap<String, Child>,
    variables: Vec<(String, String)>,
    open: Vec<BufReader<UnixStream>>,
    _etcd: Option<EtcdCluster>,
}

/// The agent, the verb and the rest of a step.
fn parts(step: &str) -> [&str; 3] {
    let mut parts = step.splitn(3, ' ');
    [(); 3].map(|()| parts.next().unwrap_or_default())
}

/// Whether the step only reads.
pub(super) fn is_repeatable(step: &str) -> bool {
    matches!(parts(step)[1], "poll" | "GET")
}

impl Session {
    /// Starts an etcd if the script uses `$ETCD`.
    pub(super) fn new(gossipd: &Path, script: &str) -> Self {
        let programs = gossipd.parent().expect("a folder").display();
        let path = format!("{programs}:{}", std::env::var("PATH").unwrap_or_default());
        let dir = tempfile::tempdir().expect("a directory");
        let etcd = script
            .contains("$ETCD")
            .then(|| EtcdCluster::start(loopback(), 1, None).expect("etcd starts"));
        let mut variables = vec![("PATH".into(), path)];
        variables.extend(etcd.iter().map(|etcd| ("ETCD".into(), etcd.endpoints().join(","))));
        Self { dir, agents: BTreeMap::new(), variables, open: Vec::new(), _etcd: etcd }
    }

    pub(super) fn perform(&mut self, step: &str) -> Answer {
        match parts(step) {
            [agent, "start", command] => self.start(agent, command),
            [agent, "kill", _] => {
                self.agents
                    .get_mut(agent)
                    .expect("it was started")
                    .kill()
                    .expect("it can be killed");
                Answer::default()
            }
            [agent, "run" | "poll", command] => self.run(agent, command),
            [agent, "open", request] => {
                let (method, path) = request.split_once(' ').expect("a method and a path");
                self.request(agent, method, path, true)
            }
            [agent, method, rest] => self.request(agent, method, rest, false),
        }
    }

    fn shell(&self, agent: &str, command: &str) -> Command {
        let mut shell = Command::new("sh");
        shell.args(["-c", command]).current_dir(&self.dir).stdin(Stdio::null());
        shell.env_clear().envs(self.variables.clone());
        shell.env("GOSSIP_SOCKET", self.dir.path().join(format!("{agent}.sock")));
        shell
    }

    fn start(&mut self, agent: &str, command: &str) -> Answer {
        let process = self.shell(agent, &format!("exec env {command} 2> {agent}.log")).spawn();
        self.agents.insert(agent.to_owned(), process.expect("sh can be started"));
        let ready =
            self.run(agent, &format!("gossipd wait ready --timeout 60s || ! cat {agent}.log"));
        assert!(ready.facts.contains("status 0"), "{command}: {}", ready.text);
        let own = crate::agents::body(&self.request(agent, "GET", "/v1/self", false).text);
        self.variables
            .push((format!("{agent}_addr"), own["addr"].as_str().expect("an address").to_owned()));
        ready
    }

    fn run(&self, agent: &str, command: &str) -> Answer {
        let output = self.shell(agent, command).output().expect("sh can be started");
        let mut facts =
            Facts::from([format!("status {}", output.status.code().expect("no signal"))]);
        facts::of_output(&String::from_utf8_lossy(&output.stdout), &mut facts);
        Answer { facts, text: format!("{output:?}") }
    }

    fn request(&mut self, agent: &str, method: &str, rest: &str, keep: bool) -> Answer {
        let (path, rest) = rest.split_once(' ').unwrap_or((rest, ""));
        let (header, body) = match rest {
            _ if rest.starts_with("Accept: ") => (rest, ""),
            _ if rest.starts_with('{') => ("Content-Type: application/json", rest),
            _ => ("Accept: */*", rest),
        };
        let mut stream =
            UnixStream::connect(self.dir.path().join(format!("{agent}.sock"))).expect("it listens");
        stream.set_read_timeout(Some(Duration::from_secs(90))).expect("a timeout");
        // With HTTP/1.0 the answer is not chunked.
        let length = body.len();
        let request = format!(
            "{method} {path} HTTP/1.0\r\nHost: localhost\r\n{header}\r\nContent-Length: \
             {length}\r\n\r\n{body}"
        );
        stream.write_all(request.as_bytes()).expect("the agent reads");

        let (mut stream, mut head, mut body) =
            (BufReader::new(stream), String::new(), String::new());
        while !head.ends_with("\r\n\r\n") {
            assert_ne!(
                stream.read_line(&mut head).expect("an answer"),
                0,
                "{method} {path}: {head}"
            );
        }
        if keep {
            stream.read_line(&mut body).expect("a line");
            self.open.push(stream);
        } else {
            stream.read_to_string(&mut body).expect("a body");
        }
        let mut facts =
            Facts::from([format!("status {}", head.split(' ').nth(1).expect("a status"))]);
        facts.extend(
            head.lines().filter(|line| line.starts_with("content-type: ")).map(str::to_owned),
        );
        facts::of_output(&body, &mut facts);
        Answer { facts, text: head + &body }
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        for process in self.agents.values_mut() {
            // It may have left.
            _ = process.kill();
            _ = process.wait();
        }
    }
}
