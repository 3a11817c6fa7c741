//! A sharded cache without voters and without disks. A client reads through a pool while each cache
//! node in turn is killed and replaced under a new name.
//!
//! ```text
//! cargo run --example sharded-cache
//! ```
//!
//! The nodes share this process, but talk only through sockets: gossip over UDP, and the cache over
//! TCP.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use gossip::pool::{Peer, Snapshot};
use gossip::{Node, Pool};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};

const CACHES: usize = 5;
const KEYS: usize = 200;
/// How long the client reads between two kills, once the pool is right again.
const BETWEEN_KILLS: Duration = Duration::from_secs(1);

/// Starts a cache node, which publishes the address of its server as metadata.
async fn start_cache(number: usize, seed: &Node) -> Result<(Node, JoinHandle<Result<()>>)> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let node = Node::builder("sharded-cache", format!("cache-{number}"))
        .seed(seed.addr().to_string())
        .metadata("cache", listener.local_addr()?.to_string());
    Ok((node.start_on_thread().await?, tokio::spawn(serve(listener))))
}

/// Answers each key with its value, and says whether that was in the cache.
async fn serve(listener: TcpListener) -> Result<()> {
    let mut cache = HashMap::new();
    loop {
        let mut stream = BufReader::new(listener.accept().await?.0);
        let mut key = String::new();
        if stream.read_line(&mut key).await.is_err() {
            continue;
        }
        let found = if cache.contains_key(&key) { "hit" } else { "miss" };
        let value = cache.entry(key).or_insert_with_key(|key| key.to_uppercase());
        // the client may have given up
        _ = stream.write_all(format!("{found} {value}").as_bytes()).await;
    }
}

/// Asks one member for a key. Returns true for a hit.
async fn get(peer: &Peer, key: &str) -> Result<bool> {
    let mut stream = TcpStream::connect(peer.value("cache").context("not a cache")?).await?;
    stream.write_all(format!("{key}\n").as_bytes()).await?;
    let mut answer = String::new();
    BufReader::new(stream).read_line(&mut answer).await?;
    ensure!(answer.trim_end().ends_with(&key.to_uppercase()), "wrong answer for {key}: {answer:?}");
    Ok(answer.starts_with("hit"))
}

#[derive(Default)]
struct Tally {
    requests: usize,
    hits: usize,
    retried: usize,
    failed: usize,
}

/// Reads one key after another. A crashed owner stays in the pool for a moment, so the client then
/// asks the next replica.
async fn read(pool: &Pool, tally: &mut Tally) {
    for key in keys().cycle() {
        let (members, mut attempts, mut answer) = (pool.snapshot(), 0, None);
        for peer in members.replicas(&key).take(2) {
            attempts += 1;
            if let Ok(Ok(hit)) = timeout(Duration::from_secs(1), get(peer, &key)).await {
                answer = Some(hit);
                break;
            }
        }
        tally.requests += 1;
        tally.hits += usize::from(answer == Some(true));
        tally.retried += usize::from(attempts > 1);
        tally.failed += usize::from(answer.is_none());
        sleep(Duration::from_millis(1)).await;
    }
}

fn keys() -> impl Iterator<Item = String> + Clone {
    (0..KEYS).map(|key| format!("user/{key}"))
}

/// Waits until the pool has all caches, and not the one that was `killed`.
async fn complete(pool: &Pool, killed: Option<&Node>) -> Result<Snapshot> {
    let right = pool.wait_for(|now| {
        now.len() == CACHES && killed.is_none_or(|node| now.get(node.id()).is_none())
    });
    Ok(timeout(Duration::from_secs(30), right).await.context("the pool is still wrong")??)
}

/// Kills and replaces each cache. Returns how many keys moved.
async fn replace_all(
    pool: &Pool,
    caches: &mut Vec<(Node, JoinHandle<Result<()>>)>,
) -> Result<usize> {
    let mut moved_in_all = 0;
    for number in CACHES..2 * CACHES {
        sleep(BETWEEN_KILLS).await;
        let (before, began) = (complete(pool, None).await?, Instant::now());
        let (old, server) = caches.remove(0);
        server.abort();
        old.shutdown().await; // to the others, this is a crash
        let (new, server) = start_cache(number, pool.node()).await?;
        let after = complete(pool, Some(&old)).await?;
        let moved = keys().filter(|key| before.owner(key) != after.owner(key)).count();
        let (took, old) = (began.elapsed().as_secs_f64(), old.id());
        println!(
            "{old} killed, {} started: the pool is right after {took:.2} s, {moved} of {KEYS} \
             keys moved",
            new.id()
        );
        caches.push((new, server));
        moved_in_all += moved;
    }
    Ok(moved_in_all)
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let client = Node::builder("sharded-cache", "client").start_on_thread().await?;
    let pool = client.pool().with_key("cache").build().await?;
    let mut caches = Vec::new();
    for number in 0..CACHES {
        caches.push(start_cache(number, &client).await?);
    }
    complete(&pool, None).await?;

    let mut tally = Tally::default();
    let moved = tokio::select! {
        moved = replace_all(&pool, &mut caches) => moved?,
        () = read(&pool, &mut tally) => unreachable!("the keys repeat for ever"),
    };
    let Tally { requests, hits, retried, failed } = tally;
    println!(
        "{requests} requests: {failed} failed, {retried} went to a second replica, {hits} were \
         hits"
    );
    // A replacement moves the keys of the old node, and those that the new node wins: 2 /
    // (CACHES + 1) of all.
    println!(
        "{moved} keys moved in {CACHES} replacements; about {} are expected",
        2 * KEYS * CACHES / (CACHES + 1)
    );
    ensure!(
        failed == 0,
        "only one cache is down at a time, so the second replica should have answered"
    );
    Ok(())
}
