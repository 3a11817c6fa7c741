//! A small sharded service, with bugs that can be switched on.
//!
//! Clients send numbered requests to any of three servers. A server forwards each to the owner of
//! its shard, which appends it to that shard's log on a storage host. Every message is a line on a
//! stream.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gossip::testing::{FaultKind, Host, Network, Outcome, TcpStream};
use gossip_shards::{Handler, Shard, ShardId, Shards};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{sleep, timeout};

const SERVERS: [&str; 3] = ["n1", "n2", "n3"];
const SHARDS: usize = 8;
const PORT: u16 = 80;
/// For how long a server waits for the owner, and the owner for the storage.
const TIMEOUT: Duration = Duration::from_millis(500);
/// The service promises an answer within this time of the server's, if only "busy".
const ANSWER_SECONDS_MAX: u32 = 4;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Bug {
    /// The storage ignores the tokens.
    NoFencing,
    /// A new owner reads the log, and presents its token only with its first write.
    ReadBeforeFence,
    /// The owner appends a request that the client has repeated.
    NoDeduplication,
    /// A server waits for the owner for as long as it takes.
    ForwardingWithoutTimeout,
    /// The owner answers first, and then writes.
    EarlyAcknowledgement,
}

/// What survives crashes: the storage's disk, and what the clients were told.
#[derive(Default)]
struct Durable {
    shards: [Stored; SHARDS],
    last_request: u64,
    acknowledged: Vec<u64>,
}

#[derive(Default)]
struct Stored {
    fence: u64,
    log: Vec<u64>,
}

#[derive(Clone)]
struct Service {
    host: Host,
    bug: Option<Bug>,
    durable: Arc<Mutex<Durable>>,
    /// The way to the latest handler of each shard on this host.
    queues: Arc<Mutex<BTreeMap<ShardId, mpsc::Sender<Job>>>>,
}

/// A request for a shard's handler, and the channel for its success.
type Job = (u64, oneshot::Sender<()>);

/// Runs the service while `faults` are played, and checks its logs.
pub(super) async fn check(
    network: &Network,
    bug: Option<Bug>,
    faults: impl Future<Output = ()>,
) -> Outcome {
    let durable = Arc::new(Mutex::new(Durable::default()));
    for name in SERVERS.into_iter().chain(["storage", "client1", "client2"]) {
        let service = Service {
            host: network.host(name),
            bug,
            durable: durable.clone(),
            queues: Arc::default(),
        };
        network.host(name).run(move |_| service.clone().run());
    }
    let acknowledged = || durable.lock().expect("not poisoned").acknowledged.clone();
    while acknowledged().is_empty() {
        sleep(Duration::from_millis(100)).await;
    }
    faults.await;

    let before = acknowledged().len();
    while acknowledged().len() < before + 2 * SHARDS {
        sleep(Duration::from_millis(100)).await;
    }
    let log: Vec<u64> =
        durable.lock().expect("not poisoned").shards.iter().flat_map(|it| it.log.clone()).collect();
    for request in acknowledged() {
        match log.iter().filter(|&&logged| logged == request).count() {
            0 => return Err(format!("request {request} is lost").into()),
            1 => {}
            _ => return Err(format!("request {request} is logged twice").into()),
        }
    }
    Ok(())
}

/// The same with the default search.
pub(super) async fn explore(network: &Network, bug: Option<Bug>) -> Outcome {
    check(network, bug, network.explore(FaultKind::ALL, Duration::from_secs(30))).await
}

impl Service {
    async fn run(self) -> Outcome {
        match self.host.name() {
            "storage" => self.store().await,
            name if SERVERS.contains(&name) => self.participate().await,
            _ => self.send_requests().await,
        }
    }

    fn durable(&self) -> MutexGuard<'_, Durable> {
        self.durable.lock().expect("not poisoned")
    }

    async fn send_requests(self) -> Outcome {
        loop {
            self.durable().last_request += 1;
            let request = self.durable().last_request;
            loop {
                sleep(Duration::from_millis(50 + self.host.random() % 100)).await;
                let server = SERVERS[self.host.random() as usize % SERVERS.len()];
                let answer =
                    timeout(2 * TIMEOUT, self.call(server, format!("add {request}"))).await;
                if matches!(answer, Ok(Ok(answer)) if answer == "ok") {
                    break;
                }
            }
            self.durable().acknowledged.push(request);
        }
    }

    async fn call(&self, host: &str, request: String) -> io::Result<String> {
        Connection::open(&self.host, host).await?.call(&request).await
    }
}

/// The storage.
impl Service {
    async fn store(self) -> Outcome {
        let mut listener = self.host.tcp_listen(PORT)?;
        loop {
            let mut owner = Connection(BufReader::new(listener.accept().await?.0));
            let this = self.clone();
            self.host.spawn(async move {
                while let Ok(request) = owner.receive().await {
                    let answer = this.apply(&request)?;
                    _ = owner.send(&answer).await;
                }
                Ok(())
            });
        }
    }

    fn apply(&self, request: &str) -> Result<String, String> {
        let numbers = numbers(request);
        let (&shard, numbers) = numbers.split_first().ok_or("a request has no shard")?;
        let disk = &mut self.durable().shards[shard as usize];
        if let Some(&token) = numbers.first() {
            if token < disk.fence && self.bug != Some(Bug::NoFencing) {
                return Ok("fenced".to_owned());
            }
            disk.fence = disk.fence.max(token);
        }
        let [_, position, request] = numbers[..] else {
            return Ok(disk.log.iter().fold("ok".to_owned(), |line, it| format!("{line} {it}")));
        };
        if position != disk.log.len() as u64 {
            return Err(format!("entry {} has the number {position}", disk.log.len()));
        }
        disk.log.push(request);
        Ok("ok".to_owned())
    }
}

/// A server.
impl Service {
    async fn participate(self) -> Outcome {
        let node = self.host.builder().voters(SERVERS).data_dir("data").start().await?;
        let shards = Shards::new(&node, "logs", SHARDS).await?;
        self.host.spawn(self.clone().accept(shards.clone()));
        Ok(shards.participate(self).await?)
    }

    async fn accept(self, shards: Shards) -> Outcome {
        let mut listener = self.host.tcp_listen(PORT)?;
        loop {
            let mut client = Connection(BufReader::new(listener.accept().await?.0));
            let (this, shards) = (self.clone(), shards.clone());
            self.host.spawn(async move {
                let Ok(request) = client.receive().await else { return Ok(()) };
                let mut work = pin!(this.handle(&request, &shards));
                // Counting seconds leaves out the pauses of this host.
                for _ in 0..ANSWER_SECONDS_MAX {
                    if let Ok(is_done) = timeout(Duration::from_secs(1), &mut work).await {
                        _ = client.send(if is_done { "ok" } else { "busy" }).await;
                        return Ok(());
                    }
                }
                Err(format!("no answer to {request}").into())
            });
        }
    }

    async fn handle(&self, request: &str, shards: &Shards) -> bool {
        let [number] = numbers(request)[..] else { return false };
        let shard = shards.shard_of(number.to_le_bytes());
        let Some(owner) = shards.owner_of(shard).map(|it| it.id().to_string()) else {
            return false;
        };
        if owner == self.host.name() {
            let queue = self.queues.lock().expect("not poisoned").get(&shard).cloned();
            let (done, is_done) = oneshot::channel();
            return queue.is_some_and(|queue| queue.try_send((number, done)).is_ok())
                && timeout(TIMEOUT, is_done).await == Ok(Ok(()));
        }
        if request.starts_with("forwarded") {
            return false;
        }
        let limit =
            if self.bug == Some(Bug::ForwardingWithoutTimeout) { Duration::MAX } else { TIMEOUT };
        let answer = timeout(limit, self.call(&owner, format!("forwarded {number}"))).await;
        matches!(answer, Ok(Ok(answer)) if answer == "ok")
    }

    async fn own(&self, shard: &Shard) -> Outcome {
        let (id, token) = (shard.id().index(), shard.token());
        let (jobs, mut queue) = mpsc::channel(16);
        self.queues.lock().expect("not poisoned").insert(shard.id(), jobs);
        let mut storage = timeout(TIMEOUT, Connection::open(&self.host, "storage")).await??;
        let read = match self.bug {
            Some(Bug::ReadBeforeFence) => format!("read {id}"),
            _ => format!("read {id} {token}"),
        };
        let log = numbers(&storage.expect_ok(&read).await?);
        let (mut length, mut logged) = (log.len(), BTreeSet::from_iter(log));
        while let Some(Some((request, done))) = shard.until_stopped(queue.recv()).await {
            let mut done = Some(done);
            if logged.insert(request) || self.bug == Some(Bug::NoDeduplication) {
                if self.bug == Some(Bug::EarlyAcknowledgement) {
                    _ = done.take().map(|done| done.send(()));
                }
                let write = format!("append {id} {} {length} {request}", shard.check()?.token());
                storage.expect_ok(&write).await?;
                length += 1;
            }
            _ = done.map(|done| done.send(()));
        }
        Ok(())
    }
}

impl Handler for Service {
    type Prepared = ();

    async fn prepare(&self, _: ShardId) {}

    async fn serve(&self, shard: Shard, _: Option<()>) {
        if let Err(error) = self.own(&shard).await {
            self.host.note(format_args!("shard {} ends: {error}", shard.id()));
        }
    }
}

struct Connection(BufReader<TcpStream>);

impl Connection {
    async fn open(from: &Host, to: &str) -> io::Result<Self> {
        Ok(Self(BufReader::new(from.tcp_connect(format!("{to}:{PORT}")).await?)))
    }

    async fn send(&mut self, line: &str) -> io::Result<()> {
        self.0.write_all(format!("{line}\n").as_bytes()).await
    }

    async fn receive(&mut self) -> io::Result<String> {
        let mut line = String::new();
        self.0.read_line(&mut line).await?;
        Ok(line.strip_suffix('\n').ok_or(io::ErrorKind::UnexpectedEof)?.to_owned())
    }

    async fn call(&mut self, request: &str) -> io::Result<String> {
        self.send(request).await?;
        self.receive().await
    }

    async fn expect_ok(&mut self, request: &str) -> io::Result<String> {
        let answer = timeout(TIMEOUT, self.call(request)).await??;
        if answer.starts_with("ok") { Ok(answer) } else { Err(io::Error::other(answer)) }
    }
}

fn numbers(line: &str) -> Vec<u64> {
    line.split(' ').filter_map(|word| word.parse().ok()).collect()
}
