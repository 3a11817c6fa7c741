//! Probes addresses with the agent's cluster name and keys.

use std::fs;
use std::net::SocketAddr;

use gossip::crypto::Keys;
use gossip::transport::{DATAGRAM_MAX, ProbeOutcome, probe};

use super::input::AgentState;

/// Sends probes as an unknown node of the cluster.
pub(super) struct Prober {
    /// Where the agent's own member listens.
    pub(super) own: SocketAddr,
    pub(super) cluster: String,
    pub(super) keys: Option<Keys>,
}

impl Prober {
    pub(super) fn new(state: &AgentState) -> Result<Self, String> {
        let keys = match state.setting("keys") {
            None => None,
            Some(path) => {
                let refuse = |error: &dyn std::fmt::Display| {
                    format!(
                        "not called, as {path} cannot be read: {error}: run this as the agent's \
                         user"
                    )
                };
                let bytes = fs::read(path).map_err(|error| refuse(&error))?;
                Some(Keys::parse(&bytes, &state.own.cluster).map_err(|error| refuse(&error))?)
            }
        };
        Ok(Self { own: state.own.addr, cluster: state.own.cluster.clone(), keys })
    }

    pub(super) const fn has_keys(&self) -> bool {
        self.keys.is_some()
    }

    pub(super) async fn ask(&self, addr: SocketAddr, large: bool) -> Result<ProbeOutcome, String> {
        let len = if large { DATAGRAM_MAX } else { 0 };
        let outcome = probe(&self.cluster, self.keys.as_ref(), self.own.ip(), addr, len).await;
        outcome.map_err(|error| error.to_string())
    }
}
