//! The resource: it keeps the counters, and one fencing token for each shard. A real one would keep
//! both on its disk, and change them in one transaction.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::{fmt, thread};

use anyhow::{Context as _, Result, bail};
use fencing_gate::{FencingGate, Token};

use crate::SHARDS;

#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Counter {
    pub(crate) value: u64,
    pub(crate) last_request: u64,
}

impl Counter {
    /// Reads any number of `KEY VALUE LAST_REQUEST`.
    pub(crate) fn parse_all(text: &str) -> Result<BTreeMap<String, Self>> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let mut counters = BTreeMap::new();
        for [key, value, last] in words.as_chunks().0 {
            counters.insert(
                (*key).to_owned(),
                Self { value: value.parse()?, last_request: last.parse()? },
            );
        }
        Ok(counters)
    }
}

impl fmt::Display for Counter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.value, self.last_request)
    }
}

#[derive(Debug, Clone, Default)]
struct StoredShard {
    /// It is made at the first request, which tells the cluster's id.
    gate: Option<FencingGate>,
    counters: BTreeMap<String, Counter>,
    /// Only for the example's output.
    owner: Option<String>,
}

#[derive(Debug, Clone)]
pub(crate) struct Storage {
    addr: SocketAddr,
    shards: Arc<Mutex<Vec<StoredShard>>>,
}

impl Storage {
    pub(crate) fn start() -> Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let shards = Arc::new(Mutex::new(vec![StoredShard::default(); SHARDS]));
        let storage = Self { addr: listener.local_addr()?, shards };
        let serving = storage.clone();
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let storage = serving.clone();
                thread::spawn(move || storage.answer(&stream));
            }
        });
        Ok(storage)
    }

    fn answer(&self, mut stream: &TcpStream) -> std::io::Result<()> {
        let mut line = String::new();
        BufReader::new(stream).read_line(&mut line)?;
        let answer = self.apply(&line).unwrap_or_else(|error| format!("refused: {error}"));
        stream.write_all(format!("{answer}\n").as_bytes())
    }

    fn apply(&self, line: &str) -> Result<String> {
        let [cluster, group, shard, token, verb, rest] =
            line.splitn(6, ' ').collect::<Vec<_>>()[..]
        else {
            bail!("{line:?} is no request");
        };
        let mut shards = self.shards();
        let shard = shards.get_mut(shard.parse::<usize>()?).context("there is no such shard")?;

        // The gate's name has the shard count, so it refuses a server with another one.
        let new_gate = FencingGate::new(cluster.parse()?, &format!("counters/{SHARDS}"))?;
        shard.gate.get_or_insert(new_gate).admit(
            cluster.parse()?,
            group,
            Token::new(token.parse()?),
        )?;

        if verb == "write" {
            shard.counters.extend(Counter::parse_all(rest)?);
            return Ok("ok".to_owned());
        }
        shard.owner = Some(rest.trim().to_owned());
        Ok(shard
            .counters
            .iter()
            .fold("ok".to_owned(), |all, (key, it)| format!("{all} {key} {it}")))
    }

    pub(crate) fn addr(&self) -> SocketAddr {
        self.addr
    }

    pub(crate) fn value(&self, key: &str) -> u64 {
        self.shards().iter().filter_map(|shard| shard.counters.get(key)).map(|it| it.value).sum()
    }

    /// How many shards each server was the last to open.
    pub(crate) fn shares(&self) -> BTreeMap<String, usize> {
        let mut shares = BTreeMap::new();
        for owner in self.shards().iter().filter_map(|shard| shard.owner.clone()) {
            *shares.entry(owner).or_default() += 1;
        }
        shares
    }

    fn shards(&self) -> MutexGuard<'_, Vec<StoredShard>> {
        self.shards.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
