//! A server: it owns some shards, and forwards the requests for the others.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;

use anyhow::{Context as _, Result, bail, ensure};
use gossip::{Node, NodeId, Pool};
use gossip_shards::{Handler, Shard, ShardId, Shards};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{Mutex, mpsc, oneshot};
use tokio::time::timeout;

use crate::storage::Counter;
use crate::{SHARDS, TIMEOUT};

/// A key, the number of the client's request, and the channel for its success.
type Increment = (String, u64, oneshot::Sender<()>);

#[derive(Clone)]
struct Counters {
    name: NodeId,
    storage: SocketAddr,
    /// The queue of each shard that this server has served. It is closed once the shard has gone.
    queues: Arc<Mutex<BTreeMap<ShardId, mpsc::Sender<Increment>>>>,
}

impl Handler for Counters {
    /// A few counters load so quickly that there is nothing to prepare.
    type Prepared = ();

    async fn prepare(&self, _: ShardId) {}

    async fn serve(&self, shard: Shard, _: Option<()>) {
        // After an error, this is called again with a higher token, which fences off a late write.
        if let Err(error) = self.count(&shard).await {
            println!("shard {}: {error}", shard.id());
        }
    }
}

impl Counters {
    async fn count(&self, shard: &Shard) -> Result<()> {
        // The storage raises the shard's fence before it reads. So no write of an earlier owner can
        // come after this.
        let stored = self.ask_storage(shard, format!("open {}", self.name)).await?;
        let mut counters = Counter::parse_all(&stored)?;
        let (sender, mut queue) = mpsc::channel(64);
        self.queues.lock().await.insert(shard.id(), sender);

        while let Some(Some((key, request, done))) = shard.until_stopped(queue.recv()).await {
            let counter = counters.entry(key.clone()).or_default();
            // A client repeats a request whose answer it has not got.
            if request > counter.last_request {
                *counter = Counter { value: counter.value + 1, last_request: request };
                self.ask_storage(shard, format!("write {key} {counter}")).await?;
            }
            _ = done.send(());
        }
        Ok(())
    }

    async fn ask_storage(&self, shard: &Shard, request: String) -> Result<String> {
        let token = shard.check()?.token();
        let (cluster, group, id) = (shard.cluster_id().0, shard.group(), shard.id());
        call(self.storage, &format!("{cluster} {group} {id} {token} {request}")).await
    }

    /// Handles `add KEY NUMBER`, or the same from another server as `forwarded KEY NUMBER`.
    async fn add(&self, line: &str, shards: &Shards, members: &Pool) -> Result<()> {
        let [verb, key, request] = line.split_whitespace().collect::<Vec<_>>()[..] else {
            bail!("{line:?} is no request");
        };
        let owner = shards.owner(key).context("the shard has no owner")?;
        if *owner.id() == self.name {
            let queue = self.queues.lock().await.get(&shards.shard_of(key)).cloned();
            let (done, is_done) = oneshot::channel();
            queue.context("the shard has not started")?.try_send((
                key.to_owned(),
                request.parse()?,
                done,
            ))?;
            return Ok(is_done.await?);
        }
        // While a shard moves, two servers may take each other for its owner.
        ensure!(verb != "forwarded", "the shard has moved");
        let members = members.snapshot();
        let addr = members.get(owner.id()).and_then(|peer| peer.value("service"));
        call(addr.context("the owner is down")?.parse()?, &format!("forwarded {key} {request}"))
            .await?;
        Ok(())
    }
}

/// Sends a line, and returns what follows `ok` in the answer.
async fn call(addr: SocketAddr, request: &str) -> Result<String> {
    let exchange = async {
        let (mut stream, mut answer) =
            (BufReader::new(TcpStream::connect(addr).await?), String::new());
        stream.write_all(format!("{request}\n").as_bytes()).await?;
        stream.read_line(&mut answer).await?;
        Ok(answer.strip_prefix("ok").with_context(|| answer.clone())?.to_owned())
    };
    timeout(TIMEOUT, exchange).await?
}

#[tokio::main(flavor = "current_thread")]
pub(crate) async fn run(name: &str, arguments: &[String]) -> Result<()> {
    let [disk, bind, seed, service, storage] = arguments else {
        bail!("this example takes no arguments");
    };
    fleet::die_with_parent()?;
    let builder = Node::builder("counters", name).bind(bind.parse()?).seed(seed);
    let builder = builder.voters(["n1", "n2", "n3"]).data_dir(disk).metadata("service", service);
    let node = builder.start_on_thread().await?;

    let shards = Shards::new(&node, "counters", SHARDS).await?;
    let counters =
        Counters { name: node.id().clone(), storage: storage.parse()?, queues: Arc::default() };
    let participation = shards.participate(counters.clone());
    let drain_when_told = async {
        BufReader::new(tokio::io::stdin()).read_line(&mut String::new()).await?;
        shards.drain().await;
        Ok(())
    };
    let (listener, members) = (TcpListener::bind(service).await?, node.pool().build().await?);
    // A server that has drained goes on forwarding, and voting.
    let serving = accept(listener, counters, shards.clone(), members);
    tokio::try_join!(async { Ok(participation.await?) }, drain_when_told, serving).map(drop)
}

async fn accept(
    listener: TcpListener,
    counters: Counters,
    shards: Shards,
    members: Pool,
) -> Result<()> {
    loop {
        let mut client = BufReader::new(listener.accept().await?.0);
        let (counters, shards, members) = (counters.clone(), shards.clone(), members.clone());
        tokio::spawn(async move {
            let mut line = String::new();
            client.read_line(&mut line).await?;
            let answer = match counters.add(&line, &shards, &members).await {
                Ok(()) => "ok\n".to_owned(),
                Err(error) => format!("try again: {error}\n"),
            };
            client.write_all(answer.as_bytes()).await
        });
    }
}
