//! A node of chitchat at its best: with the protocol version that compresses, without copies for a
//! watcher, and with the same socket buffers as gossip's.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context as _, Result};
use chitchat::transport::UdpTransport;
use chitchat::{
    ChitchatConfig, ChitchatHandle, ChitchatId, DeletionStatus, FailureDetectorConfig, NodeState,
    ProtocolVersion, VersionedValue, spawn_chitchat,
};
use rustix::process::{PidfdFlags, PidfdGetfdFlags, getpid, pidfd_getfd, pidfd_open};
use socket2::Socket;

use crate::node::{Args, Library, addr, on_stamp};
use crate::workload::{self, STAMP};

pub struct Chitchat(ChitchatHandle);

fn id(index: usize, addr: SocketAddr) -> ChitchatId {
    ChitchatId::new(format!("n{index}"), 1, addr)
}

pub async fn start(args: &Args, interval_ms: u64) -> Result<Chitchat> {
    let own = id(args.index, args.bind);
    let config = ChitchatConfig {
        chitchat_id: own.clone(),
        cluster_id: args.cluster.clone(),
        gossip_interval: Duration::from_millis(interval_ms),
        listen_addr: args.bind,
        seed_nodes: (0..3).map(|seed| addr(seed).to_string()).collect(),
        failure_detector_config: FailureDetectorConfig::default(),
        marked_for_deletion_grace_period: Duration::from_secs(3_600),
        // Chitchat calls it only after missed deletions, of which there are none, and leaves the
        // transfer to the application.
        catchup_callback: None,
        // This affects only the watcher of live nodes, for which chitchat would otherwise clone all
        // state after each change.
        extra_liveness_predicate: Some(Box::new(|_| false)),
        protocol_version: ProtocolVersion::V1,
    };
    let handle = spawn_chitchat(config, Vec::new(), &UdpTransport).await?;
    set_buffers(args.bind, args.socket_buffer)?;
    let shared = handle.chitchat();
    let mut chitchat = shared.lock().await;
    // Filling the cluster by gossip would take minutes, and is not what is measured.
    for other in (0..args.preload).filter(|&other| other != args.index) {
        let entries = workload::entries(other, args.keys).into_iter().zip(1..);
        let entries = entries.map(|((key, value), version)| {
            (key, VersionedValue { value, version, status: DeletionStatus::Set })
        });
        chitchat.reset_node_state_if_update(&id(other, addr(other)), entries, args.keys as u64, 0);
    }
    let report = move |event: chitchat::KeyChangeEvent<'_>| {
        if *event.node != own {
            on_stamp(&format!("{STAMP}{}", event.key), event.value);
        }
    };
    chitchat.subscribe_event(STAMP, report).forever();
    Ok(Chitchat(handle))
}

impl Library for Chitchat {
    async fn write(&self, entries: Vec<(String, String)>) -> Result<()> {
        let shared = self.0.chitchat();
        let mut chitchat = shared.lock().await;
        entries.into_iter().for_each(|(key, value)| chitchat.self_node_state().set(key, value));
        Ok(())
    }

    async fn keys(&self) -> usize {
        self.0
            .with_chitchat(|all| all.node_states().values().map(NodeState::num_key_values).sum())
            .await
    }

    /// Counting visits each key, so it waits until each writer's stamp has arrived, which has that
    /// writer's highest version.
    async fn has_keys(&self, count: usize) -> bool {
        let is_likely = |all: &mut chitchat::Chitchat| {
            let states = || all.node_states().values();
            states().all(|state| state.max_version() == 0 || state.contains_key(STAMP))
                && states().map(NodeState::max_version).sum::<u64>() >= count as u64
        };
        self.0.with_chitchat(is_likely).await && self.keys().await >= count
    }

    async fn health(&self) -> Result<String> {
        anyhow::bail!("chitchat counts no suspicions and has no leases")
    }

    async fn leave(self) -> Result<()> {
        self.0.shutdown().await
    }
}

/// Chitchat has no setting for the buffers of its socket, so this finds the socket among the
/// process's files.
fn set_buffers(bind: SocketAddr, bytes: usize) -> Result<()> {
    let process = pidfd_open(getpid(), PidfdFlags::empty())?;
    let files = (0..64).filter_map(|fd| pidfd_getfd(&process, fd, PidfdGetfdFlags::empty()).ok());
    let is_bound =
        |socket: &Socket| socket.local_addr().is_ok_and(|addr| addr.as_socket() == Some(bind));
    let socket = files
        .map(Socket::from)
        .find(is_bound)
        .context("chitchat's socket is not among this process's files")?;
    socket.set_recv_buffer_size(bytes)?;
    Ok(socket.set_send_buffer_size(bytes)?)
}
