//! The state file, integers little-endian:
//!
//! ```text
//! "gossip\r\n"  8 bytes   detects a transfer that converts line endings
//! format        u16
//! length        u32       of the body
//! body          cluster (u8 length, bytes), name (u8 length, bytes), storage id (16 bytes), incarnation (u64),
//!                         length of what follows (u32), [`StoredState`] (as in `wire::pack`)
//! checksum      u32       CRC-32C of everything before it
//! ```
//!
//! | format | written |
//! | --- | --- |
//! | 2 | at cluster version 0 ([`View::cluster_version`](crate::voters::View::cluster_version)), by every release, so a downgrade is possible |
//! | 3 | once the file holds a higher version. Releases that do not support it report the format and stop |
//!
//! **Every release reads all earlier formats.** To store new data, add a format with its own types
//! for the next cluster version.

use std::path::Path;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::StateFile;
use crate::NodeId;
use crate::core::driver_api::{
    Acceptor, Ballot, Delta, Durable, InitialVoters, LeaseLength, Setting, StorageId, View,
};
use crate::driver::error::StorageError;
use crate::wire::{self, Minor};

const MAGIC: &[u8; 8] = b"gossip\r\n";
pub(super) const HEAD_LEN: usize = 8 + 2 + 4;
pub(super) const CHECKSUM_LEN: usize = 4;

/// The formats for cluster version 0 and for higher versions. Released files contain these numbers.
const FIRST: u16 = 2;
const RAISED: u16 = 3;

/// The hard state in formats 2 and 3. It must not change, even if [`Durable`] does. Within a
/// cluster version, neither may the types in it: they are also sent and hashed, and all releases
/// must agree on their encoding.
#[derive(Serialize, Deserialize)]
struct StoredState {
    initial_voters: Option<InitialVoters>,
    view: Option<Arc<View>>,
    promised: Option<Ballot>,
    accepted: Option<(Ballot, Delta)>,
    lease_length_max: Option<LeaseLength>,
}

impl From<&Durable> for StoredState {
    fn from(durable: &Durable) -> Self {
        let Durable { initial_voters, view, acceptor: ballots, lease_length_max } = durable.clone();
        let Acceptor { promised, accepted } = ballots;
        Self { initial_voters, view, promised, accepted, lease_length_max }
    }
}

impl From<StoredState> for Durable {
    fn from(stored: StoredState) -> Self {
        let StoredState { initial_voters, view, promised, accepted, lease_length_max } = stored;
        Self { initial_voters, view, acceptor: Acceptor { promised, accepted }, lease_length_max }
    }
}

impl StoredState {
    /// The oldest format that can hold this state.
    fn format(&self) -> u16 {
        let view = self.view.as_ref().map_or(Minor::FIRST, |view| view.cluster_version());
        let accepted = match self.accepted {
            Some((_, Delta::Set(Setting::ClusterVersion { version, .. }))) => version,
            _ => Minor::FIRST,
        };
        if view.max(accepted) == Minor::FIRST { FIRST } else { RAISED }
    }
}

pub(super) fn serialize(state: &StateFile) -> Vec<u8> {
    let mut body = Vec::new();
    for name in [&*state.cluster, state.id.as_str()] {
        // Both were checked to have at most 64 bytes.
        body.push(name.len() as u8);
        body.extend_from_slice(name.as_bytes());
    }
    body.extend_from_slice(&state.storage.0);
    body.extend_from_slice(&state.incarnation.to_le_bytes());
    let stored = StoredState::from(&state.durable);
    let durable = wire::pack(&stored);
    body.extend_from_slice(&(durable.len() as u32).to_le_bytes());
    body.extend_from_slice(&durable);

    let mut file = Vec::with_capacity(HEAD_LEN + body.len() + CHECKSUM_LEN);
    file.extend_from_slice(MAGIC);
    file.extend_from_slice(&stored.format().to_le_bytes());
    file.extend_from_slice(&(body.len() as u32).to_le_bytes());
    file.extend_from_slice(&body);
    file.extend_from_slice(&crc32c::crc32c(&file).to_le_bytes());
    file
}

/// Checks magic, format, length and checksum, in the order that gives the most helpful error.
pub(super) fn parse(file: &[u8], path: &Path) -> Result<StateFile, StorageError> {
    let at = || path.to_owned();
    let torn = || StorageError::Length { path: at(), found: file.len() as u64 };
    let mut head = Cursor(file);
    if head.array().ok_or_else(torn)? != *MAGIC {
        return Err(StorageError::Magic { path: at() });
    }
    let format = head.array().map(u16::from_le_bytes).ok_or_else(torn)?;
    if !(FIRST..=RAISED).contains(&format) {
        return Err(StorageError::Version { path: at(), found: format, known: RAISED });
    }
    let body_len = head.array().map(u32::from_le_bytes).ok_or_else(torn)?;
    if file.len() as u64 != (HEAD_LEN + CHECKSUM_LEN) as u64 + u64::from(body_len) {
        return Err(torn());
    }
    let (checked, checksum) = file.split_at(file.len() - CHECKSUM_LEN);
    if crc32c::crc32c(checked).to_le_bytes() != *checksum {
        return Err(StorageError::Checksum { path: at() });
    }
    // The checksum matches, so this fails only on a file from a later release.
    parse_body(&checked[HEAD_LEN..]).ok_or(StorageError::Unknown { path: at() })
}

fn parse_body(body: &[u8]) -> Option<StateFile> {
    let mut body = Cursor(body);
    let state = StateFile {
        cluster: body.name()?.to_owned(),
        id: NodeId::new(body.name()?).ok()?,
        storage: StorageId(body.array()?),
        incarnation: u64::from_le_bytes(body.array()?),
        durable: body.durable()?,
    };
    // A later release may use the same encoding with different rules.
    let version = state.durable.view.as_ref().map_or(Minor::FIRST, |view| view.cluster_version());
    (body.0.is_empty() && version <= Minor::CLUSTER_VERSION).then_some(state)
}

/// The bytes that are left to read.
struct Cursor<'a>(&'a [u8]);

impl<'a> Cursor<'a> {
    fn take(&mut self, len: usize) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at_checked(len)?;
        self.0 = rest;
        Some(taken)
    }

    fn array<const N: usize>(&mut self) -> Option<[u8; N]> {
        self.take(N)?.try_into().ok()
    }

    fn durable(&mut self) -> Option<Durable> {
        let len = u32::from_le_bytes(self.array()?);
        let stored: StoredState = wire::unpack(self.take(usize::try_from(len).ok()?)?).ok()?;
        Some(stored.into())
    }

    fn name(&mut self) -> Option<&'a str> {
        let [len] = self.array()?;
        std::str::from_utf8(self.take(usize::from(len))?).ok()
    }
}
