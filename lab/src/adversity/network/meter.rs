//! Reads what all nodes have sent from the ports of their bridge, with one read for the whole
//! cluster.

use std::fs::File;
use std::io::{BufReader, Seek as _};

use anyhow::Context as _;
use procfs::FromBufRead as _;
use procfs::net::InterfaceDeviceStatus;

use super::inside::inside;
use crate::adversity::observe::Sent;

/// The interface counters of the namespace that has the bridge.
#[derive(Debug)]
pub(crate) struct Meter(File);

/// The name of the bridge's port to a node.
pub(super) fn port(node: usize) -> String {
    format!("port{node}")
}

impl Meter {
    pub(super) fn open(hub: &str) -> anyhow::Result<Self> {
        let file = inside(hub, || File::open("/proc/thread-self/net/dev"));
        file.map(Self).with_context(|| format!("cannot open the interface counters of {hub}"))
    }

    /// The mean of what these nodes have sent so far.
    pub(crate) fn read(&mut self, nodes: &[usize]) -> anyhow::Result<Sent> {
        self.0.rewind()?;
        let ports = InterfaceDeviceStatus::from_buf_read(BufReader::new(&self.0))?.0;
        let count = nodes.len() as f64;
        nodes.iter().try_fold(Sent::default(), |mean, &node| {
            let port = ports
                .get(&port(node))
                .with_context(|| format!("the bridge has no {}", port(node)))?;
            Ok(Sent {
                bytes: mean.bytes + port.recv_bytes as f64 / count,
                datagrams: mean.datagrams + port.recv_packets as f64 / count,
            })
        })
    }
}
