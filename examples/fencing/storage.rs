//! The storage: a balance that clients read and write, with or without a gate in front of it.
//!
//! Clients send one request per line over TCP: `read GENESIS TOKEN` or `write GENESIS TOKEN
//! BALANCE`, where `GENESIS` is the cluster id. The storage replies `ok BALANCE`, or `refused` and
//! the reason.

use std::sync::Arc;

use anyhow::Context;
use examples::stage::Member;
use fencing_gate::{PersistentGate, Token};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Mutex;

pub(crate) const LEASE: &str = "balance";

/// The balance and its gate. One lock protects both, so that no client is admitted between another
/// client's admission and its write.
struct Storage {
    balance: i64,
    gate: Option<PersistentGate>,
}

pub(crate) async fn run(member: &Member, with_gate: bool) -> anyhow::Result<()> {
    // The storage is the third voter. So the storage and either client are a majority.
    let node = member.start("fencing-example").await?;
    let genesis = node.cluster_id().await?;
    let path = member.data.join("balance.gate");
    let gate = with_gate.then(|| PersistentGate::create(path, genesis.0, LEASE)).transpose()?;
    let listener = TcpListener::bind("127.0.0.1:0").await.context("the storage cannot listen")?;
    println!("listens {}", listener.local_addr()?);
    let storage = Arc::new(Mutex::new(Storage { balance: 100, gate }));
    loop {
        let (stream, _) = listener.accept().await?;
        tokio::spawn(serve(stream, storage.clone()));
    }
}

async fn serve(stream: TcpStream, storage: Arc<Mutex<Storage>>) -> anyhow::Result<()> {
    let (read, mut write) = stream.into_split();
    let mut lines = BufReader::new(read).lines();
    while let Some(line) = lines.next_line().await? {
        // The gate may block on fsync, which must not stall the runtime.
        let storage = storage.clone();
        let execute = move || storage.blocking_lock().execute(&line);
        let answer = match tokio::task::spawn_blocking(execute).await? {
            Ok(balance) => format!("ok {balance}\n"),
            Err(error) => format!("refused {error:#}\n"),
        };
        write.write_all(answer.as_bytes()).await?;
    }
    Ok(())
}

impl Storage {
    fn execute(&mut self, line: &str) -> anyhow::Result<i64> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let (genesis, token, balance) = match words[..] {
            ["read", genesis, token] => (genesis, token, None),
            ["write", genesis, token, balance] => (genesis, token, Some(balance.parse()?)),
            _ => anyhow::bail!("expected `read GENESIS TOKEN` or `write GENESIS TOKEN BALANCE`"),
        };
        if let Some(gate) = &mut self.gate {
            // Reads pass the gate too: once the new holder has read, the former holder must not be
            // able to write any more (T3).
            gate.admit(genesis.parse()?, LEASE, Token::new(token.parse()?))?;
        }
        self.balance = balance.unwrap_or(self.balance);
        Ok(self.balance)
    }
}
