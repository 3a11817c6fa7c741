//! What one process passes to the next so that it continues the same incarnation, and its encoding:
//!
//! ```text
//! "handover"  8 bytes
//! format      u16, little-endian
//! body        [`Parts`], as in `wire::pack`
//! checksum    u32, little-endian: CRC-32C of everything before it
//! ```
//!
//! The reader is usually a later release than the writer. To change the body, add a format, and
//! keep reading this one.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::clock::Clocks;
use crate::core::driver_api::{Counts, Moment};
use crate::log;
use crate::{Config, NodeId, core, wire};

/// The magic bytes and the format, 1.
const HEAD: &[u8; 10] = b"handover\x01\x00";
/// By how much the wall clock and the `boot` clock may disagree about the time since the handover.
/// With less, a small correction of the wall clock would cost the leases. It must stay well below
/// the time that a reboot takes.
const CLOCK_TOLERANCE: Duration = Duration::from_secs(1);

/// The state with which another process on this host continues a node, with its leases and their
/// tokens.
///
/// [`Node::hand_over`](crate::Node::hand_over) makes it, and
/// [`Builder::start_from`](crate::Builder::start_from) takes it.
#[derive(Debug)]
#[must_use = "without it, the leases end"]
pub struct Handover(pub(crate) Box<Parts>);

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Parts {
    pub(super) cluster: String,
    pub(crate) core: core::driver_api::Handover,
    pub(super) counts: Counts,
    /// The host's `boot` and `raw` clocks at the moment from which the node counts its time.
    pub(super) origin: [Duration; 2],
    /// The node's `boot` clock and the wall clock at the handover.
    pub(super) written: [Duration; 2],
    /// When the vouchers run out, on the node's `boot` and `raw` clocks.
    pub(super) until: [Duration; 2],
}

/// Bytes that [`Handover::from_bytes`] cannot read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the handover is damaged, or was written by a later release: start without it")]
#[non_exhaustive]
pub struct HandoverError;

impl Handover {
    /// Encodes the handover for the next process. It contains no keys.
    ///
    /// **Make sure that the bytes are used at most once**: delete the file before you start a node
    /// from it.
    pub fn into_bytes(self) -> Vec<u8> {
        let mut bytes = [HEAD.as_slice(), &wire::pack(&self.0)].concat();
        bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
        bytes
    }

    /// Decodes what [`into_bytes`](Self::into_bytes) of this release or an earlier one has
    /// returned.
    ///
    /// # Errors
    ///
    /// [`HandoverError`] if the bytes are anything else.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, HandoverError> {
        let (checked, checksum) = bytes.split_last_chunk().ok_or(HandoverError)?;
        if crc32c::crc32c(checked) != u32::from_le_bytes(*checksum) {
            return Err(HandoverError);
        }
        let body = checked.strip_prefix(HEAD).ok_or(HandoverError)?;
        wire::unpack(body).map(Self).map_err(|_| HandoverError)
    }

    /// The clocks of the previous process.
    pub(crate) fn clocks(&self) -> Clocks {
        let [boot, raw] = self.0.origin;
        Clocks::since(Moment { boot, raw })
    }

    /// Why a node with this name and configuration cannot continue now, as far as that is known
    /// without its storage.
    pub(crate) fn obstacle(&self, config: &Config, id: &NodeId) -> Option<&'static str> {
        let Parts {
            cluster, core, written: [written_boot, written_wall], until: [boot, raw], ..
        } = &*self.0;
        let now = self.clocks().now();
        // After a reboot or on another host, the `boot` clock counts from another moment, and the
        // vouchers' expiry means nothing.
        let by_wall = now.wall.map(|wall| wall.saturating_sub(*written_wall));
        let elapsed = now.boot.checked_sub(*written_boot).zip(by_wall);
        if cluster != config.cluster() || core.identity().id != *id || config.abandoned.is_some() {
            Some("it is for another cluster or node name")
        } else if wire::Minor::announced(core.identity().boot) > wire::Minor::OURS {
            Some("it is from a later release, whose wire version this one cannot go on announcing")
        } else if elapsed
            .is_none_or(|(by_boot, by_wall)| by_boot.abs_diff(by_wall) > CLOCK_TOLERANCE)
        {
            Some("the host was rebooted since, or its wall clock was set")
        } else if (Moment { boot: *boot, raw: *raw }).passed_on_either(now.into()) {
            Some("its leases have run out")
        } else {
            None
        }
    }
}

/// Logs why a node starts a new incarnation although it was given a handover.
pub(crate) fn warn_unused(reason: &'static str) {
    log::defer(move || {
        tracing::warn!(
            reason,
            advice = "the leases of the previous process are lost",
            "gossip.handover_unused"
        );
    });
}
