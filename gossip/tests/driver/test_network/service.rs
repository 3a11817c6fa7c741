//! A small service, with bugs that can be switched on. The tests of `gossip-shards` use it too.
//!
//! Clients send numbered requests to any of three servers. A server forwards each to the owner of
//! its log, which appends it to that log on a storage host. Every message is a line on a stream.
//! A [`Server`] decides who owns a log.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::pin::pin;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gossip::Node;
use gossip::testing::{Host, Network, Outcome, TcpStream};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{sleep, timeout};

const SERVERS: [&str; 3] = ["n1", "n2", "n3"];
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
    logs: BTreeMap<u64, Stored>,
    last_request: u64,
    acknowledged: Vec<u64>,
}

#[derive(Default)]
struct Stored {
    fence: u64,
    log: Vec<u64>,
}

/// How the servers agree on the owners of the logs.
pub(super) trait Server {
    /// Whether the faults wait until a first request is acknowledged.
    const STARTS_WITHOUT_FAULTS: bool;

    fn run(service: Service, node: Node) -> impl Future<Output = Outcome> + Send + 'static;
}

/// The service on one host.
#[derive(Clone)]
pub(super) struct Service {
    pub(super) host: Host,
    bug: Option<Bug>,
    durable: Arc<Mutex<Durable>>,
}

/// A request for the owner's task, and the channel for its success.
pub(super) type Job = (u64, oneshot::Sender<()>);

/// Where a server sends a request.
pub(super) enum Owner {
    Local(mpsc::Sender<Job>),
    Remote(String),
}

/// Runs the service while `faults` are played, and checks its logs.
pub(super) async fn check<S: Server + 'static>(
    network: &Network,
    bug: Option<Bug>,
    faults: impl Future<Output = ()>,
) -> Outcome {
    let durable = Arc::new(Mutex::new(Durable::default()));
    for name in SERVERS.into_iter().chain(["storage", "client1", "client2"]) {
        let service = Service { host: network.host(name), bug, durable: durable.clone() };
        network.host(name).run(move |_| service.clone().run::<S>());
    }
    let acknowledged = || durable.lock().expect("not poisoned").acknowledged.clone();
    while S::STARTS_WITHOUT_FAULTS && acknowledged().is_empty() {
        sleep(Duration::from_millis(100)).await;
    }
    faults.await;

    let before = acknowledged().len();
    while acknowledged().len() < before + 16 {
        sleep(Duration::from_millis(100)).await;
    }
    let log: Vec<u64> =
        durable.lock().expect("not poisoned").logs.values().flat_map(|it| it.log.clone()).collect();
    for request in acknowledged() {
        match log.iter().filter(|&&logged| logged == request).count() {
            0 => return Err(format!("request {request} is lost").into()),
            1 => {}
            _ => return Err(format!("request {request} is logged twice").into()),
        }
    }
    Ok(())
}

impl Service {
    async fn run<S: Server>(self) -> Outcome {
        match self.host.name() {
            "storage" => self.store().await,
            name if SERVERS.contains(&name) => {
                let node = self.host.builder().voters(SERVERS).data_dir("data").start().await?;
                S::run(self, node).await
            }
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
        let (&log, numbers) = numbers.split_first().ok_or("a request names no log")?;
        let mut durable = self.durable();
        let disk = durable.logs.entry(log).or_default();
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
    pub(super) async fn accept(
        self,
        owner_of: impl Fn(u64) -> Option<Owner> + Send + Sync + 'static,
    ) -> Outcome {
        let owner_of = Arc::new(owner_of);
        let mut listener = self.host.tcp_listen(PORT)?;
        loop {
            let mut client = Connection(BufReader::new(listener.accept().await?.0));
            let (this, owner_of) = (self.clone(), owner_of.clone());
            self.host.spawn(async move {
                let Ok(request) = client.receive().await else { return Ok(()) };
                let mut work = pin!(this.handle(&request, &*owner_of));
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

    async fn handle(&self, request: &str, owner_of: impl Fn(u64) -> Option<Owner>) -> bool {
        let [number] = numbers(request)[..] else { return false };
        let owner = match owner_of(number) {
            Some(Owner::Local(jobs)) => {
                let (done, is_done) = oneshot::channel();
                return jobs.try_send((number, done)).is_ok()
                    && timeout(TIMEOUT, is_done).await == Ok(Ok(()));
            }
            Some(Owner::Remote(owner)) if !request.starts_with("forwarded") => owner,
            _ => return false,
        };
        let limit =
            if self.bug == Some(Bug::ForwardingWithoutTimeout) { Duration::MAX } else { TIMEOUT };
        let answer = timeout(limit, self.call(&owner, format!("forwarded {number}"))).await;
        matches!(answer, Ok(Ok(answer)) if answer == "ok")
    }

    /// Reads a log, as its new owner.
    pub(super) async fn open(&self, log: usize, token: u64) -> io::Result<Writer> {
        let mut storage = timeout(TIMEOUT, Connection::open(&self.host, "storage")).await??;
        let read = match self.bug {
            Some(Bug::ReadBeforeFence) => format!("read {log}"),
            _ => format!("read {log} {token}"),
        };
        let entries = numbers(&storage.expect_ok(&read).await?);
        let (length, logged) = (entries.len(), BTreeSet::from_iter(entries));
        Ok(Writer { storage, bug: self.bug, log, length, logged })
    }
}

/// An owner's end of a log.
pub(super) struct Writer {
    storage: Connection,
    bug: Option<Bug>,
    log: usize,
    length: usize,
    logged: BTreeSet<u64>,
}

impl Writer {
    pub(super) async fn append(&mut self, (request, done): Job, token: u64) -> io::Result<()> {
        let mut done = Some(done);
        if self.logged.insert(request) || self.bug == Some(Bug::NoDeduplication) {
            if self.bug == Some(Bug::EarlyAcknowledgement) {
                _ = done.take().map(|done| done.send(()));
            }
            let write = format!("append {} {token} {} {request}", self.log, self.length);
            self.storage.expect_ok(&write).await?;
            self.length += 1;
        }
        _ = done.map(|done| done.send(()));
        Ok(())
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
