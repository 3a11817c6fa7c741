//! The agent behind real nginx and HAProxy, and with the requests that balancers send.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{Shutdown, TcpStream};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs};

use tempfile::TempDir;

use crate::agents::{Agent, eventually};

const HTTP: [&str; 2] = ["--http", "127.0.0.1:0"];

#[test]
fn probes_answer_any_host_and_a_client_that_half_closes() {
    if !skip::kernel::has_half_close_events() {
        return;
    }
    let agent = Agent::start("n1", None, &HTTP);
    let addr = agent.http_addr();
    let ask = |request: &str| {
        let mut stream = TcpStream::connect(&addr).expect("the agent listens");
        stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a timeout");
        let (start, mut answer) = (Instant::now(), String::new());
        stream.write_all(request.as_bytes()).expect("the agent reads");
        stream.shutdown(Shutdown::Write).expect("it is connected");
        stream.read_to_string(&mut answer).expect("the agent answers");
        assert!(start.elapsed() < Duration::from_secs(4), "the connection stayed open: {request}");
        answer
    };
    let status = |request: String| ask(&request).split(' ').nth(1).unwrap_or_default().to_owned();
    for (version, host) in [("1.0", ""), ("1.1", "Host: n1.example\r\n")] {
        for target in ["GET /livez", "GET /readyz", "HEAD /readyz", "GET /metrics"] {
            assert_eq!(
                status(format!("{target} HTTP/{version}\r\n{host}\r\n")),
                "200",
                "{target} {host}"
            );
        }
        for path in ["/", "/v1/members", "/v1/events"] {
            assert_eq!(
                status(format!("GET {path} HTTP/{version}\r\n{host}\r\n")),
                "403",
                "{path} {host}"
            );
        }
    }
    assert!(ask("GET /v1/self HTTP/1.1\r\nHost: localhost\r\n\r\n").ends_with('}'));
    // A stream ends with the client's side of the connection.
    assert_eq!(status("GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n".to_owned()), "200");
}

#[test]
fn nginx_serves_the_page_under_a_path_and_does_not_buffer_events() {
    let agent = Agent::start("n1", None, &HTTP);
    let upstream = agent.http_addr();
    let Some(nginx) = Proxy::start("nginx", &["-e", "stderr", "-p", ".", "-c"], |socket| {
        let temp = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
            .map(|kind| format!("{kind}_temp_path .;"))
            .concat();
        format!(
            "daemon off; master_process off; pid nginx.pid; events {{}}
             http {{ access_log \
             off; {temp} server {{ listen 'unix:{socket}';
                 location /gossip/ {{ proxy_pass \
             http://{upstream}/; }}
                 location /metrics {{ proxy_pass http://{upstream}; \
             proxy_set_header Host $host; }}
             }} }}"
        )
    }) else {
        return;
    };
    for path in ["/gossip/", "/gossip/page.js", "/gossip/v1/members", "/metrics"] {
        assert_eq!(nginx.status(path), 200, "{path}");
    }
    assert!(nginx.get("/gossip/v1/overview").any(|line| line.starts_with("data: ")));
    nginx.passes_on_events("/gossip/v1/events", &agent);
}

#[test]
fn haproxy_follows_readiness_and_passes_on_events() {
    let agent = Agent::start("n1", None, &HTTP);
    let upstream = agent.http_addr();
    let Some(haproxy) = Proxy::start("haproxy", &["-db", "-f"], |socket| {
        format!(
            "global\n maxconn 50\n nbthread 1
             defaults\n mode http\n timeout connect 30s\n timeout client 30s\n timeout server \
             30s\n timeout check 30s
             listen agents
                 bind 'unix@{socket}'
                 option httpchk GET /readyz
                 http-request set-header Host localhost
                 server n1 {upstream} check inter 100ms rise 1 fall 1\n"
        )
    }) else {
        return;
    };
    agent.ask(&["drain"]);
    eventually("HAProxy takes the agent out", || haproxy.status("/v1/members") == 503);
    agent.ask(&["undrain"]);
    eventually("HAProxy takes the agent back", || haproxy.status("/v1/members") == 200);
    haproxy.passes_on_events("/v1/events", &agent);
}

/// A proxy that listens on a Unix socket. It is killed when this is dropped.
struct Proxy {
    process: Child,
    socket: PathBuf,
    _dir: TempDir,
}

impl Proxy {
    /// Starts the program with `args` and the path of its configuration. `None` if it is missing.
    fn start(name: &str, args: &[&str], config: impl FnOnce(&str) -> String) -> Option<Self> {
        // Where `.ci/tools` unpacks Debian's packages.
        let tools = Path::new(env!("CARGO_MANIFEST_DIR")).join("../target/tools/usr");
        let path = env::var_os("PATH").unwrap_or_default();
        let dirs =
            [tools.join("sbin"), "/usr/sbin".into()].into_iter().chain(env::split_paths(&path));
        let Some(program) = dirs.map(|dir| dir.join(name)).find(|program| program.exists()) else {
            skip::missing(name, "Run .ci/tools.");
            return None;
        };
        let dir = tempfile::tempdir().expect("a directory");
        let (socket, file) = (dir.path().join("proxy.sock"), dir.path().join("proxy.conf"));
        fs::write(&file, config(socket.to_str().expect("UTF-8"))).expect("writable");
        let mut command = Command::new(program);
        command.args(args).arg(file).current_dir(dir.path()).stdin(Stdio::null());
        command.env("LD_LIBRARY_PATH", tools.join(format!("lib/{}-linux-gnu", env::consts::ARCH)));
        let mut proxy = Self { process: command.spawn().expect("it starts"), socket, _dir: dir };
        eventually("the proxy listens", || {
            assert_eq!(
                proxy.process.try_wait().expect("it is our child"),
                None,
                "{name} has ended"
            );
            UnixStream::connect(&proxy.socket).is_ok()
        });
        Some(proxy)
    }

    /// The lines of the answer, its head included.
    fn get(&self, path: &str) -> impl Iterator<Item = String> + use<> {
        let mut stream = UnixStream::connect(&self.socket).expect("the proxy listens");
        stream.set_read_timeout(Some(Duration::from_secs(10))).expect("a timeout");
        let request = format!(
            "GET {path} HTTP/1.1\r\nHost: gossip.example\r\nAccept: text/event-stream\r\n\r\n"
        );
        stream.write_all(request.as_bytes()).expect("the proxy reads");
        BufReader::new(stream).lines().map(|line| line.expect("the proxy answers in time"))
    }

    fn status(&self, path: &str) -> u16 {
        let line = self.get(path).next().expect("a status line");
        line.split(' ').nth(1).and_then(|status| status.parse().ok()).expect("a status")
    }

    /// One event is far smaller than a proxy's buffer, and must arrive anyway.
    fn passes_on_events(&self, path: &str, agent: &Agent) {
        let mut lines = self.get(path);
        assert!(lines.next().is_some_and(|status| status.contains(" 200 ")));
        let _joined = Agent::start("newcomer", Some(agent), &[]);
        assert!(lines.any(|line| line.starts_with("data: ") && line.contains("newcomer")));
    }
}

impl Drop for Proxy {
    fn drop(&mut self) {
        _ = self.process.kill();
        _ = self.process.wait();
    }
}
