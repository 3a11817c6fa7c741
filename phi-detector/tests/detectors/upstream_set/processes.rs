//! Calls over TCP to real processes, one of which is stopped, killed and restarted elsewhere.

use phi_detector::UpstreamSet;
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{SocketAddr, TcpListener};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};
use tokio::io::AsyncReadExt as _;
use tokio::net::TcpStream;
use tokio::time::timeout;

/// Makes a process of this test program a server.
const SERVER: &str = "TEST_UPSTREAM";
/// Far longer than a call takes, even on a busy machine.
const DEADLINE: Duration = Duration::from_secs(30);

/// Sends its port to each client, until its standard input is closed.
fn serve() -> io::Result<()> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let addr = listener.local_addr()?;
    eprintln!("{addr}");
    thread::spawn(move || {
        // The client may have dropped its attempt.
        listener.incoming().flatten().for_each(|mut it| _ = it.write(&addr.port().to_be_bytes()));
    });
    io::read_to_string(io::stdin()).map(drop)
}

struct Server {
    process: Child,
    addr: SocketAddr,
}

impl Server {
    fn start() -> Self {
        let mut command = Command::new(env::current_exe().unwrap());
        command.args(["--exact", thread::current().name().unwrap(), "--nocapture"]).env(SERVER, "");
        command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped());
        let mut process = command.spawn().unwrap();
        let line = BufReader::new(process.stderr.take().unwrap()).lines().next().unwrap();
        Self { process, addr: line.unwrap().parse().unwrap() }
    }

    fn signal(&self, name: &str) {
        let kill = format!("kill -{name} {}", self.process.id());
        assert!(Command::new("sh").args(["-c", &kill]).status().unwrap().success());
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
    }
}

/// Makes a call, which must succeed. Returns the port that has responded.
async fn call(set: &UpstreamSet<usize, SocketAddr>) -> u16 {
    let fetch = async |addr| TcpStream::connect(addr).await?.read_u16().await;
    // This protocol has no status, so every error is one of the connection.
    let is_unavailable = |response: &io::Result<u16>| !matches!(response, Ok(1..));
    timeout(DEADLINE, set.call_hedged(fetch, is_unavailable)).await.unwrap().unwrap().unwrap()
}

async fn call_until_it_responds(set: &UpstreamSet<usize, SocketAddr>, server: &Server) {
    // Trials are at most 5 s apart.
    let began = Instant::now();
    while began.elapsed() < DEADLINE {
        if call(set).await == server.addr.port() {
            return;
        }
    }
    panic!("{} gets no calls", server.addr);
}

#[tokio::test]
async fn no_call_fails_while_an_upstream_is_stopped_killed_and_restarted_at_another_address() {
    if env::var_os(SERVER).is_some() {
        return serve().unwrap();
    }
    let mut servers = [(); 3].map(|()| Server::start());
    let list = |servers: &[Server; 3]| servers.each_ref().map(|it| it.addr).into_iter().enumerate();
    let set = UpstreamSet::new(list(&servers));
    for server in &servers {
        call_until_it_responds(&set, server).await;
    }

    for signal in ["STOP", "KILL"] {
        servers[0].signal(signal);
        for _ in 0..500 {
            call(&set).await;
        }
        if signal == "STOP" {
            servers[0].signal("CONT");
        } else {
            servers[0] = Server::start();
            set.set(list(&servers));
        }
        call_until_it_responds(&set, &servers[0]).await;
    }
}
