//! The table of who runs each job, in a process of its own. It stands in for your database.
//!
//! Only the leader writes to it. A leader can be paused after it has checked its lease, so a
//! fencing gate rejects every token that is lower than the highest one that it has seen.

use std::collections::BTreeMap;
use std::io::{ErrorKind, Write as _};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context as _, anyhow, ensure};
use fencing_gate::{PersistentGate, Token};
use gossip::lease::Permit;
use gossip::pool::Peer;
use gossip::{Incarnation, NodeId};
use serde::{Deserialize, Serialize};
use tokio::net::TcpListener;

use crate::rpc;

pub(crate) const LEASE: &str = "scheduler";
const TIMEOUT: Duration = Duration::from_secs(2);

/// The worker of each job.
pub(crate) type Table = BTreeMap<String, Assignee>;

/// A job belongs to one incarnation of a worker, because a worker that restarts has lost its jobs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Assignee {
    pub(crate) worker: NodeId,
    pub(crate) incarnation: Incarnation,
}

impl From<&Peer> for Assignee {
    fn from(peer: &Peer) -> Self {
        Self { worker: peer.id().clone(), incarnation: peer.identity().incarnation }
    }
}

/// Each request is answered with the table.
#[derive(Debug, Serialize, Deserialize)]
enum Request {
    Read,
    TakeOver(Fence),
    Assign(Fence, String, Assignee),
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
struct Fence {
    cluster_id: u64,
    token: u64,
}

impl From<&Permit<'_>> for Fence {
    fn from(permit: &Permit<'_>) -> Self {
        Self { cluster_id: permit.cluster_id().0, token: permit.token().get() }
    }
}

/// A client of the ledger.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Ledger(SocketAddr);

impl Ledger {
    pub(crate) const fn at(addr: SocketAddr) -> Self {
        Self(addr)
    }

    pub(crate) async fn read(self) -> anyhow::Result<Table> {
        rpc::call(self.0, &Request::Read, TIMEOUT).await
    }

    /// Shuts out all former leaders, and then reads the table.
    pub(crate) async fn take_over(self, permit: &Permit<'_>) -> anyhow::Result<Table> {
        rpc::call(self.0, &Request::TakeOver(permit.into()), TIMEOUT).await
    }

    pub(crate) async fn assign(
        self,
        permit: &Permit<'_>,
        job: &str,
        to: &Assignee,
    ) -> anyhow::Result<Table> {
        let request = Request::Assign(permit.into(), job.to_owned(), to.clone());
        rpc::call(self.0, &request, TIMEOUT).await
    }
}

#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Options {
    /// Directory for the ledger and its fencing gate
    #[arg(long, value_name = "DIR")]
    data: PathBuf,
    /// The id of the cluster that may write, as `cluster-id` prints it
    #[arg(long, value_name = "ID")]
    cluster_id: u64,
}

/// Creates the gate. The operator names the cluster, because a gate that believed its first client
/// could be taken by any other cluster.
pub(crate) fn create(Options { data, cluster_id }: &Options) -> anyhow::Result<()> {
    // A new gate admits any token, so it must not replace one that was lost.
    ensure!(!data.join("table.json").exists(), "--data {}: this ledger is in use", data.display());
    std::fs::create_dir_all(data).with_context(|| format!("--data {}", data.display()))?;
    PersistentGate::create(data.join("gate"), *cluster_id, LEASE)?;
    Ok(())
}

/// Runs the ledger until the process is killed.
pub(crate) async fn run(listen: SocketAddr, options: Options) -> anyhow::Result<()> {
    let listener = TcpListener::bind(listen).await.with_context(|| format!("--listen {listen}"))?;
    let context = format!("--data {} (a new ledger needs `create-ledger`)", options.data.display());
    let storage = Arc::new(Mutex::new(Storage::open(options).context(context)?));
    let answer = move |request| {
        let storage = Arc::clone(&storage);
        // The lock covers both the check of the token and the write.
        let locked =
            move || storage.lock().map_err(|_| anyhow!("the storage broke"))?.apply(request);
        async { tokio::task::spawn_blocking(locked).await? }
    };
    rpc::serve(listener, answer, std::future::pending()).await;
    Ok(())
}

struct Storage {
    dir: PathBuf,
    table: Table,
    gate: PersistentGate,
}

impl Storage {
    fn open(Options { data: dir, cluster_id }: Options) -> anyhow::Result<Self> {
        let gate = PersistentGate::open(dir.join("gate"), cluster_id, LEASE)?;
        let table = match std::fs::read(dir.join("table.json")) {
            Err(error) if error.kind() == ErrorKind::NotFound => Table::new(),
            bytes => serde_json::from_slice(&bytes?).context("table.json is damaged")?,
        };
        Ok(Self { dir, table, gate })
    }

    fn apply(&mut self, request: Request) -> anyhow::Result<Table> {
        match request {
            Request::Read => {}
            Request::TakeOver(fence) => self.admit(fence)?,
            Request::Assign(fence, job, assignee) => {
                self.admit(fence)?;
                let mut table = self.table.clone();
                table.insert(job, assignee);
                self.save(&table)?;
                self.table = table;
            }
        }
        Ok(self.table.clone())
    }

    fn admit(&mut self, Fence { cluster_id, token }: Fence) -> anyhow::Result<()> {
        Ok(self.gate.admit(cluster_id, LEASE, Token::new(token))?)
    }

    /// Replaces the file in one step, so that a crash leaves either the old table or the new one.
    fn save(&self, table: &Table) -> anyhow::Result<()> {
        let new = self.dir.join("table.new");
        let mut file = std::fs::File::create(&new)?;
        file.write_all(&serde_json::to_vec(table)?)?;
        file.sync_all()?;
        std::fs::rename(new, self.dir.join("table.json"))?;
        #[cfg(unix)]
        std::fs::File::open(&self.dir)?.sync_all()?;
        Ok(())
    }
}
