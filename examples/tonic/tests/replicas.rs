//! Runs replicas as processes on loopback, and stops, pauses and kills them under load.

use std::collections::BTreeSet;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tonic::transport::{Channel, Endpoint};
use tonic::{Code, Status};

use greeter_client::GreeterClient;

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
