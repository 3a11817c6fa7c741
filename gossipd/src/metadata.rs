//! This member's metadata: the options of `run`, and the changes made since, which a data directory
//! keeps across restarts.
//!
//! A stored change overrides the options, unless the option for its key has been edited since. That
//! a member has become ready is not stored: after a restart with `--not-ready`, its application may
//! be starting too. A readiness with a time limit is stored as its end, *not ready*, because the
//! limit does not survive a restart.
//!
//! Without a data directory, only a drain and the readiness are stored, beside the socket.
//!
//! A handover passes on all changes, also those, and needs no data directory. Another member may
//! use the socket next, so both files beside it say whose changes they hold.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use axum::http::StatusCode;
use gossip::error::NodeError;
use gossip::log;
use gossip::{Metadata, Node};
use gossip_options::NodeOptions;
use serde::{Deserialize, Serialize};
use tokio::sync::{Mutex, oneshot};

use crate::answer::Problem;
use crate::failure::Failure;

const FILE: &str = "metadata.json";

/// How the metadata differs from the options, by key.
type Changes = BTreeMap<String, Change>;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Change {
    /// `None` if the entry was removed.
    value: Option<String>,
    /// What the options said when the change was made.
    option: Option<String>,
}

/// The member that has made a change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Owner {
    cluster: String,
    name: String,
}

impl Owner {
    /// Whether changes with this owner apply to this member. Those of 0.12.0 have none.
    fn accepts(&self, owner: Option<&Self>) -> bool {
        owner.is_none_or(|owner| owner == self)
    }
}

/// Whether an entry is stored even without a data directory.
pub(crate) fn is_status(key: &str) -> bool {
    [Metadata::DRAINING, Metadata::READY].contains(&key)
}

/// What an agent passes to the next one at a handover.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Inherited {
    owner: Option<Owner>,
    changes: Changes,
    /// When a readiness with a time limit ends.
    ready_until: Option<SystemTime>,
}

#[derive(Debug)]
pub(crate) struct OwnMetadata {
    options: Metadata,
    initial: Vec<(String, String)>,
    current: Mutex<Inherited>,
    /// Locked apart from `current`, so that a member whose disk hangs can still be drained.
    file: Arc<Mutex<ChangesFile>>,
}

impl OwnMetadata {
    /// Applies the inherited changes, or else the stored ones, to the options. It writes nothing:
    /// the directory is not locked yet.
    pub(crate) fn load(
        options: Metadata,
        node: &NodeOptions,
        socket: &Path,
        inherited: Option<Inherited>,
    ) -> Result<Self, Failure> {
        let owner = Owner { cluster: node.cluster.clone(), name: node.name.clone() };
        let file = ChangesFile::read(node.data.as_deref(), socket, &owner)?;
        let (changes, ready_until) = match inherited {
            Some(it) if owner.accepts(it.owner.as_ref()) => (it.changes, it.ready_until),
            _ => (file.changes(), None),
        };
        let mut stored = Vec::from_iter(changes);
        // Removals come first, in case the options have grown and not everything fits.
        stored.sort_by_key(|(_, change)| change.value.is_some());
        let (mut initial, mut changes) = (options.clone(), Changes::new());
        // These always have room.
        let mut status = BTreeMap::new();
        for key in [Metadata::DRAINING, Metadata::READY] {
            status.insert(key, options.value(key).map(str::to_owned));
            initial.remove(key);
        }
        for (key, change) in stored {
            if change.option.as_deref() != options.value(&key) {
                log::defer(move || {
                    tracing::info!(target: "gossipd", "the option for metadata {key:?} has changed, \
                    and replaces what was set before");
                });
                continue;
            }
            if let Some(value) = status.get_mut(&*key) {
                value.clone_from(&change.value);
                changes.insert(key, change);
                continue;
            }
            let mut changed = initial.clone();
            let set = |value: &String| changed.set(&key, value).and(changed.check_reserve());
            match change.value.as_ref().map(set) {
                Some(Err(error)) => {
                    log::defer(move || {
                        tracing::warn!(target: "gossipd", "the stored metadata {key:?} is dropped: \
                        {error}");
                    });
                    continue;
                }
                Some(Ok(())) => initial = changed,
                None => _ = initial.remove(&key),
            }
            changes.insert(key, change);
        }
        let ready_until = ready_until.filter(|until| *until > SystemTime::now());
        if ready_until.is_some() {
            status.remove(Metadata::READY);
        }
        let status = status.iter().filter_map(|(key, value)| Some((*key, value.as_deref()?)));
        let initial =
            initial.iter().chain(status).map(|(key, value)| (key.to_owned(), value.to_owned()));
        Ok(Self {
            initial: initial.collect(),
            options,
            current: Mutex::new(Inherited { owner: Some(owner), changes, ready_until }),
            file: Arc::new(Mutex::new(file)),
        })
    }

    /// What the member starts with.
    pub(crate) fn initial(&self) -> &[(String, String)] {
        &self.initial
    }

    /// Gives the new node the rest of an inherited time limit.
    pub(crate) async fn resume_readiness(&self, node: &Node) -> Result<(), NodeError> {
        if let Some(until) = self.current.lock().await.ready_until {
            node.set_ready_for(until.duration_since(SystemTime::now()).unwrap_or_default()).await?;
        }
        Ok(())
    }

    pub(crate) async fn for_handover(&self) -> Inherited {
        self.current.lock().await.clone()
    }

    /// Sets or removes an entry, and returns once that is stored. True if it has changed anything.
    pub(crate) async fn set(
        &self,
        node: &Node,
        key: &str,
        value: Option<&str>,
    ) -> Result<bool, Problem> {
        let mut current = self.current.lock().await;
        let changed = apply(node, key, value).await?;
        self.note(&mut current, key, value);
        drop(current);
        self.store().await?;
        Ok(changed)
    }

    /// Makes the member ready for a limited time, and returns once it is stored that a restart ends
    /// that. True if it has changed the metadata.
    pub(crate) async fn set_ready_for(&self, node: &Node, ttl: Duration) -> Result<bool, Problem> {
        let mut current = self.current.lock().await;
        let changed = node.set_ready_for(ttl).await?;
        self.note(&mut current, Metadata::READY, Some("false"));
        current.ready_until = SystemTime::now().checked_add(ttl);
        drop(current);
        self.store().await?;
        Ok(changed)
    }

    /// Notes the value that an entry is to have after a restart.
    fn note(&self, current: &mut Inherited, key: &str, value: Option<&str>) {
        let Inherited { changes, ready_until, .. } = current;
        if key == Metadata::READY {
            *ready_until = None;
        }
        let option = self.options.value(key);
        if value == option {
            changes.remove(key);
        } else {
            changes.insert(
                key.to_owned(),
                Change { value: value.map(str::to_owned), option: option.map(str::to_owned) },
            );
        }
    }

    /// Writes the changes, if the file differs.
    pub(crate) async fn store(&self) -> Result<(), Problem> {
        let mut file = self.file.clone().lock_owned().await;
        let changes = file.entries_for(self.current.lock().await.changes.clone());
        if changes == file.stored {
            return Ok(());
        }
        let (path, (done, outcome)) = (file.path.clone(), oneshot::channel());
        // Not on tokio's blocking pool: the process waits for that when it exits, and a disk may
        // hang.
        let written =
            match std::thread::Builder::new().spawn(move || _ = done.send(file.write(changes))) {
                Ok(_) => outcome.await.unwrap_or_else(|error| Err(io::Error::other(error))),
                Err(error) => Err(error),
            };
        written.map_err(|error| {
            let message = format!(
                "the metadata is in effect, but a restart may undo it: cannot write {}: {error}",
                path.display()
            );
            Problem::new(StatusCode::INTERNAL_SERVER_ERROR, "storage", message)
        })
    }
}

/// Changes the node's metadata. The methods for reserved keys return only when the node's own pools
/// show the change.
async fn apply(node: &Node, key: &str, value: Option<&str>) -> Result<bool, Problem> {
    Ok(match (key, value) {
        (Metadata::READY, None | Some("false")) => node.set_ready(value.is_none()).await?,
        (Metadata::DRAINING, None | Some("true")) => node.set_draining(value.is_some()).await?,
        (Metadata::READY | Metadata::DRAINING, Some(_)) => {
            return Err(Problem::invalid(format!(
                "{key} is reserved: use `gossipd set-ready`, `drain` or `undrain`"
            )));
        }
        (Metadata::WEIGHT, Some(weight)) if weight.parse::<u32>().is_err() => {
            return Err(Problem::invalid(format!(
                "{key} is {weight:?}: write a whole number from 0 to {}",
                u32::MAX
            )));
        }
        (_, Some(value)) => node.set_metadata(key, value).await?,
        (_, None) => node.remove_metadata(key).await?,
    })
}

#[derive(Debug)]
struct ChangesFile {
    path: PathBuf,
    /// This member, if the file is beside the socket. A data directory belongs to one member anyway.
    owner: Option<Owner>,
    /// What the file contains for this member.
    stored: Entries,
}

type Entries = BTreeMap<String, Entry>;

/// The owner is part of each entry, so that 0.12.0 can read the file after a rollback.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Entry {
    #[serde(flatten)]
    change: Change,
    #[serde(skip_serializing_if = "Option::is_none")]
    owner: Option<Owner>,
}

impl ChangesFile {
    fn read(data_dir: Option<&Path>, socket: &Path, owner: &Owner) -> Result<Self, Failure> {
        let path =
            data_dir.map_or_else(|| socket.with_added_extension("status"), |dir| dir.join(FILE));
        let stored = match fs::read(&path) {
            Ok(bytes) => serde_json::from_slice(&bytes).map_err(io::Error::from),
            // The member reports what is wrong with the directory itself.
            Err(error)
                if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) =>
            {
                Ok(Entries::new())
            }
            Err(error) => Err(error),
        };
        let advice = match &stored {
            Err(error) if error.kind() == ErrorKind::PermissionDenied => {
                "if another user has run the agent before, change the owner of the data directory \
                 and its files with chown -R"
            }
            _ => "without it, the member starts with the metadata of its options",
        };
        let doing = format!("cannot read {} ({advice})", path.display());
        let mut stored = stored.map_err(Failure::system(doing))?;
        stored.retain(|_, entry| owner.accepts(entry.owner.as_ref()));
        Ok(Self { path, owner: data_dir.is_none().then(|| owner.clone()), stored })
    }

    fn changes(&self) -> Changes {
        self.stored.iter().map(|(key, entry)| (key.clone(), entry.change.clone())).collect()
    }

    /// What the file keeps of these changes.
    fn entries_for(&self, mut changes: Changes) -> Entries {
        changes.retain(|key, change| match key.as_str() {
            Metadata::READY => change.value.as_deref() == Some("false"),
            key => is_status(key) || self.owner.is_none(),
        });
        let entry = |change| Entry { change, owner: self.owner.clone() };
        changes.into_iter().map(|(key, change)| (key, entry(change))).collect()
    }

    /// Replaces the file atomically.
    fn write(&mut self, changes: Entries) -> io::Result<()> {
        let temporary = self.path.with_extension("tmp");
        // Others may write to the socket's directory, so a link that they have left is not
        // followed.
        _ = fs::remove_file(&temporary);
        let mut file = File::create_new(&temporary)?;
        file.write_all(&serde_json::to_vec_pretty(&changes)?)?;
        file.sync_all()?;
        fs::rename(temporary, &self.path)?;
        File::open(self.path.with_file_name("."))?.sync_all()?;
        self.stored = changes;
        Ok(())
    }
}
