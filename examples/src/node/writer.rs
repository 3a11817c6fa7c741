//! A lease holder for tests: it writes to a storage that all holders share, and checks its lease
//! before each write.

use std::io;
use std::path::Path;
use std::time::{Duration, SystemTime};

use anyhow::{Context, bail};
use gossip::Node;
use gossip::lease::Lease;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::sync::Mutex;

const EVERY: Duration = Duration::from_millis(20);

/// Writes to the storage until a check of the lease fails. Each write is a line
/// `MICROSECONDS NODE LEASE GENESIS TOKEN`, with the host's time before the check, and waits for
/// the storage's answer. A refused write is an error if the lease is still held after the refusal.
///
/// `writing` is locked from each check until the answer. The session locks it before it releases
/// the lease, so that no write is under way when the next holder begins.
pub(crate) async fn write_while_held(
    node: &Node,
    lease: &Lease,
    storage: &Path,
    writing: &Mutex<()>,
) -> anyhow::Result<()> {
    let mut storage = BufReader::new(connect(storage).await?);
    loop {
        let turn = writing.lock().await;
        let now = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
        if lease.check().is_err() {
            return Ok(());
        }
        let (micros, genesis) = (now.as_micros(), lease.cluster_id());
        let line = format!("{micros} {} {} {genesis} {}\n", node.id(), lease.name(), lease.token());
        storage.write_all(line.as_bytes()).await?;
        let mut answer = String::new();
        storage.read_line(&mut answer).await.context("no answer from the storage")?;
        if answer != "ok\n" && lease.check().is_ok() {
            bail!(
                "this node holds the lease with token {}, but the storage answered `{}`",
                lease.token(),
                answer.trim()
            );
        }
        drop(turn);
        tokio::time::sleep(EVERY).await;
    }
}

#[cfg(unix)]
async fn connect(storage: &Path) -> io::Result<tokio::net::UnixStream> {
    tokio::net::UnixStream::connect(storage).await
}

#[cfg(not(unix))]
async fn connect(_: &Path) -> io::Result<tokio::net::TcpStream> {
    Err(io::Error::new(io::ErrorKind::Unsupported, "Unix-domain sockets are needed"))
}
