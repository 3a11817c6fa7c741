//! Runs replicas as processes on loopback, and stops, pauses and kills them under load.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::os::unix::process::ExitStatusExt as _;
use std::process::Stdio;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gossip::Node;
use rustix::process::{Pid, Signal, getpid, kill_process};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tonic::codegen::{Bytes, http};
use tonic::transport::server::TcpIncoming;
use tonic::transport::{Channel, Endpoint, Server};
use tonic::{Code, Request, Response, Status};
use tower::service_fn;

use greeter_client::GreeterClient;
use greeter_server::{Greeter, GreeterServer};

include!(concat!(env!("OUT_DIR"), "/demo.Greeter.rs"));

/// Only a hang takes this long, even on a busy machine.
const PATIENCE: Duration = Duration::from_mins(1);
const REQUEST_INTERVAL: Duration = Duration::from_millis(20);
const NAMES: [&str; 3] = ["n1", "n2", "n3"];

struct Replica {
    process: Child,
    client: GreeterClient<Channel>,
    gossip_addr: String,
}

impl Replica {
    async fn start(name: &str, seeds: &[Replica]) -> Self {
        let mut process = Command::new(env!("CARGO_BIN_EXE_replica"))
            .args([name, "127.0.0.1:0", "127.0.0.1:0"])
            .args(seeds.iter().map(|seed| &seed.gossip_addr))
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(process.stdout.take().unwrap()).lines();
        let Some(line) = timeout(PATIENCE, lines.next_line()).await.unwrap().unwrap() else {
            panic!("{name} did not start: {:?}", process.wait_with_output().await);
        };
        let (_, addresses) = line.split_once(" serves at ").unwrap();
        let (url, gossip_addr) = addresses.split_once(" and gossips at ").unwrap();
        let client = GreeterClient::new(url.parse::<Endpoint>().unwrap().connect_lazy());
        Self { process, client, gossip_addr: gossip_addr.to_owned() }
    }

    fn signal(&self, signal: Signal) {
        let pid = Pid::from_raw(self.process.id().unwrap().try_into().unwrap()).unwrap();
        kill_process(pid, signal).unwrap();
    }

    /// Waits for a successful exit, and returns the log.
    async fn exited(self) -> String {
        let output = timeout(PATIENCE, self.process.wait_with_output()).await;
        let output = output.expect("the replica hangs").unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stderr).unwrap()
    }

    /// Waits until 50 requests in a row are served without a retry, by exactly these members.
    async fn relays_to(&self, names: &[&str]) {
        let expected =
            BTreeSet::from_iter(names.iter().map(|name| format!("hello you from {name}")));
        let mut client = self.client.clone();
        let mut round = async || {
            let mut replies = BTreeSet::new();
            for _ in 0..50 {
                // A retry after a timeout takes longer than this.
                let reply = timeout(Duration::from_secs(1), client.relay("you".to_owned())).await;
                replies.insert(reply.ok()?.ok()?.into_inner());
            }
            Some(replies)
        };
        let settled = timeout(PATIENCE, async {
            while round().await.as_ref() != Some(&expected) {
                sleep(REQUEST_INTERVAL).await;
            }
        });
        settled.await.unwrap_or_else(|_| panic!("requests do not go to {names:?}"));
    }
}

async fn start_cluster() -> Vec<Replica> {
    let mut replicas = Vec::new();
    for name in NAMES {
        replicas.push(Replica::start(name, &replicas).await);
    }
    for replica in &replicas {
        replica.relays_to(&NAMES).await;
    }
    replicas
}

/// Clients that each call one replica, until a request fails.
struct Load {
    clients: JoinSet<Result<(), Status>>,
    is_over: Arc<AtomicBool>,
}

impl Load {
    fn on(replicas: &[Replica]) -> Self {
        let mut load = Self { clients: JoinSet::new(), is_over: Arc::default() };
        for replica in replicas {
            let (mut client, is_over) = (replica.client.clone(), load.is_over.clone());
            load.clients.spawn(async move {
                while !is_over.load(Ordering::Relaxed) {
                    client.relay("you".to_owned()).await?;
                    sleep(REQUEST_INTERVAL).await;
                }
                Ok(())
            });
        }
        load
    }

    async fn failures(self) -> Vec<Status> {
        self.is_over.store(true, Ordering::Relaxed);
        let results = timeout(PATIENCE, self.clients.join_all()).await.expect("a request hangs");
        results.into_iter().filter_map(Result::err).collect()
    }

    async fn assert_no_failure(self) {
        let failures = self.failures().await;
        assert!(failures.is_empty(), "{failures:?}");
    }
}

#[tokio::test]
async fn a_rolling_restart_fails_no_request() {
    let mut replicas = start_cluster().await;
    for name in NAMES {
        let old = replicas.remove(0);
        let load = Load::on(&replicas);
        old.signal(Signal::TERM);
        let log = old.exited().await;
        assert!(!log.contains("after an error"), "a retry has hidden a failure: {log}");
        replicas.push(Replica::start(name, &replicas).await);
        for replica in &replicas {
            replica.relays_to(&NAMES).await;
        }
        load.assert_no_failure().await;
    }
}

#[tokio::test]
async fn requests_avoid_a_paused_replica_until_it_resumes() {
    let replicas = start_cluster().await;
    let load = Load::on(&replicas[..2]);
    replicas[2].signal(Signal::STOP);
    replicas[0].relays_to(&["n1", "n2"]).await;
    replicas[2].signal(Signal::CONT);
    replicas[0].relays_to(&NAMES).await;
    load.assert_no_failure().await;
}

#[tokio::test]
async fn requests_avoid_a_crashed_replica() {
    let replicas = start_cluster().await;
    let load = Load::on(&replicas[..2]);
    replicas[2].signal(Signal::KILL);
    replicas[0].relays_to(&["n1", "n2"]).await;
    load.assert_no_failure().await;
}

#[tokio::test]
async fn a_replica_stops_although_a_paused_one_is_connected_to_it() {
    let mut replicas = start_cluster().await;
    replicas[2].signal(Signal::STOP);
    replicas[0].signal(Signal::TERM);
    replicas.remove(0).exited().await;
}

#[tokio::test]
async fn all_replicas_stop_at_once_although_requests_wait_for_their_empty_pools() {
    let replicas = start_cluster().await;
    let load = Load::on(&replicas);
    for replica in &replicas {
        replica.signal(Signal::TERM);
    }
    for replica in replicas {
        let log = replica.exited().await;
        assert!(!log.contains("still open"), "the server did not stop by itself: {log}");
    }
    let failures = load.failures().await;
    assert!(failures.iter().any(|status| status.code() == Code::DeadlineExceeded), "{failures:?}");
}

#[tokio::test]
async fn a_call_is_repeated_if_its_server_is_killed_before_the_headers() {
    relay_until_a_member_is_killed("headers").await;
}

#[tokio::test]
async fn a_call_is_repeated_if_its_server_is_killed_during_the_body() {
    relay_until_a_member_is_killed("body").await;
}

#[tokio::test]
async fn a_call_is_repeated_if_its_server_is_overloaded_or_unavailable() {
    assert_eq!(relayed_errors(&[Code::ResourceExhausted, Code::Unavailable]).await, []);
}

#[tokio::test]
async fn an_error_of_the_application_is_not_repeated() {
    // A broken connection can have each of these codes but the first.
    let codes = [Code::NotFound, Code::Unknown, Code::Cancelled, Code::Internal];
    assert_eq!(relayed_errors(&codes).await, codes);
}

async fn relay_until_a_member_is_killed(part: &str) {
    let mut replica = Replica::start("n1", &[]).await;
    let mut member = Command::new(std::env::current_exe().unwrap())
        .args(["--ignored", "--exact", "member_that_is_killed_during_its_first_call"])
        .envs([("REPLICA_SEED", replica.gossip_addr.as_str()), ("REPLICA_KILL_AT", part)])
        .stdout(Stdio::null())
        .kill_on_drop(true)
        .spawn()
        .unwrap();
    let exit = timeout(PATIENCE, async {
        loop {
            let reply = replica.client.relay("you".to_owned()).await.unwrap();
            assert_eq!(reply.get_ref(), "hello you from n1");
            if let Some(exit) = member.try_wait().unwrap() {
                return exit;
            }
        }
    });
    let exit = exit.await.expect("no call has reached the member");
    assert_eq!(exit.signal(), Some(Signal::KILL.as_raw()), "{exit}");
}

/// The member sends SIGKILL to itself, so that the kill is at a known point of the call.
#[tokio::test]
#[ignore = "other tests run this as a process"]
async fn member_that_is_killed_during_its_first_call() {
    let Ok(seed) = std::env::var("REPLICA_SEED") else { return };
    let (_node, listener) = join(&seed).await;
    let service = service_fn(async |_| {
        if std::env::var("REPLICA_KILL_AT").unwrap() == "headers" {
            kill_process(getpid(), Signal::KILL).unwrap();
        }
        let (mut sender, body) = http_body_util::Channel::<Bytes>::new(1);
        tokio::spawn(async move {
            // Announce a message of 4 MiB, and send 3 MiB. That is more than the client's window
            // and the server's buffer hold, so by then the client is reading the body.
            sender.send_data(Bytes::from_static(&[0, 0, 0x40, 0, 0])).await.unwrap();
            for _ in 0..3 * 64 {
                sender.send_data(Bytes::from_static(&[0; 16 * 1024])).await.unwrap();
            }
            kill_process(getpid(), Signal::KILL).unwrap();
        });
        Ok::<_, Infallible>(http::Response::new(body))
    });
    Server::builder().serve_with_incoming(service, listener).await.unwrap();
}

/// Returns the errors that a client sees while one member responds with each of `codes` once.
async fn relayed_errors(codes: &[Code]) -> Vec<Code> {
    let mut replica = Replica::start("n1", &[]).await;
    let (_node, listener) = join(&replica.gossip_addr).await;
    let service = GreeterServer::new(Failing(Mutex::new(Vec::from(codes).into_iter())));
    tokio::spawn(Server::builder().serve_with_incoming(service, listener));
    let errors = timeout(PATIENCE, async {
        let mut errors = Vec::new();
        loop {
            match replica.client.relay("you".to_owned()).await {
                Ok(reply) if reply.get_ref() == "recovered" => return errors,
                Ok(_) => {}
                Err(status) => errors.push(status.code()),
            }
        }
    });
    errors.await.expect("too few calls have reached the member")
}

/// Responds with each of its codes, and then with "recovered".
struct Failing(Mutex<std::vec::IntoIter<Code>>);

#[tonic::async_trait]
impl Greeter for Failing {
    async fn greet(&self, _: Request<String>) -> Result<Response<String>, Status> {
        match self.0.lock().unwrap().next() {
            Some(code) => Err(Status::new(code, "as planned")),
            None => Ok(Response::new("recovered".to_owned())),
        }
    }

    async fn relay(&self, _: Request<String>) -> Result<Response<String>, Status> {
        unreachable!("replicas call only `Greet`")
    }
}

/// Joins the replicas' pool as a member whose server is up to the test.
async fn join(seed: &str) -> (Node, TcpIncoming) {
    let any_port = "127.0.0.1:0".parse().unwrap();
    let listener = TcpIncoming::bind(any_port).unwrap().with_nodelay(Some(true));
    let url = format!("http://{}", listener.local_addr().unwrap());
    let node = Node::builder("greeters", "faulty").bind(any_port).seeds([seed]);
    (node.metadata("grpc", &url).start().await.unwrap(), listener)
}
