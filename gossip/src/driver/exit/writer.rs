//! Chooses the directories of a node's exit files, and keeps the files locked and current while its
//! process runs.
//!
//! The files are never fsynced, because they are of no use after a reboot. A late write is
//! harmless, except where it withdraws something: the caller then waits for it.

use std::fs::{self, File};
use std::io::{self, Seek as _, Write as _};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use std::{env, thread};

use tokio::sync::oneshot::{self, error::TryRecvError};

use super::file_system::is_remote;
use super::format::{Contents, Place, file_name, is_exit_file};
use super::notify::{self, NotifyError, Outcome, Proof, prove};
use crate::Identity;
use crate::core::Node as Core;
use crate::driver::disk_thread::Worker;
use crate::log;
use crate::wire::ExitNotice;

/// The environment variable that names the [exit directory](crate::Builder::exit_dir) of a node
/// whose program names none.
pub const DIR_VARIABLE: &str = "GOSSIP_EXIT_DIR";

/// The options about exit notices.
#[derive(Debug, Clone, Default)]
pub(crate) struct ExitOptions {
    pub(crate) dir: Option<PathBuf>,
    pub(crate) release: bool,
}

impl ExitOptions {
    /// The directories that get an exit file.
    pub(crate) fn dirs(&self, data_dir: Option<&PathBuf>) -> Vec<PathBuf> {
        let from_env =
            || env::var_os(DIR_VARIABLE).filter(|dir| !dir.is_empty()).map(PathBuf::from);
        let mut dirs = Vec::from_iter(self.dir.clone().or_else(from_env));
        if self.release {
            dirs.extend(data_dir.cloned());
        }
        dirs.dedup();
        // Only on Linux can a file prove that its process has ended.
        if !cfg!(target_os = "linux") {
            dirs.clear();
        }
        dirs
    }
}

/// How many files of ended processes a start leaves in a directory. If node names change at each
/// start, nothing replaces them. With fewer, a file could be removed before its notice is sent, and
/// each one is read at every start.
pub(super) const ENDED_MAX: usize = 16;

/// What a node writes into its exit files, and where.
#[derive(Debug)]
pub(crate) struct ExitSetup {
    pub(crate) dirs: Vec<PathBuf>,
    pub(crate) cluster: String,
    pub(crate) key_file: Option<PathBuf>,
    pub(crate) bound: SocketAddr,
    pub(crate) identity: Identity,
    /// Whether the notice may free the node's leases.
    pub(crate) opted_in: bool,
}

/// A node's exit files, and the thread that writes them.
#[derive(Debug)]
pub(crate) struct ExitFiles {
    state: Arc<Mutex<LockedFiles>>,
    worker: Worker,
}

/// The open files, and what is written into them.
#[derive(Debug)]
struct LockedFiles {
    files: Vec<(File, Place)>,
    contents: Contents,
    opted_in: bool,
    /// How many pieces of work under the node's leases would outlive this process.
    external: usize,
    /// The longest lease length so far.
    lease_length: Duration,
}

impl ExitFiles {
    /// Replaces the files of the node's previous process, and sends its notice if they prove that
    /// it has ended. Returns such notices too. A file that cannot be created is logged, since the
    /// node works without it.
    pub(crate) async fn open(setup: ExitSetup) -> io::Result<(Option<Arc<Self>>, Vec<ExitNotice>)> {
        if setup.dirs.is_empty() {
            return Ok((None, Vec::new()));
        }
        let worker = Worker::start()?;
        let dirs = setup.dirs.clone();
        let opened = worker.run(move || LockedFiles::open(setup)).await;
        let (state, proofs) = opened.map_err(io::Error::other)?;
        let notices = proofs.iter().map(|proof| proof.notice.clone()).collect();
        // Sending takes a while, so the start does not wait for it.
        for proof in proofs {
            drop(worker.run(move || {
                if let Err(error) = proof.send() {
                    log::defer(move || tracing::warn!(?error, "gossip.exit_notice_unsent"));
                }
            }));
        }
        drop(worker.run(move || {
            for dir in &dirs {
                remove_old_files(dir);
            }
        }));
        Ok((Some(Arc::new(Self { state: Arc::new(Mutex::new(state)), worker })), notices))
    }

    /// From when this returns until [`end_external`](Self::end_external), the notice frees no
    /// leases.
    pub(crate) async fn begin_external(&self) -> io::Result<()> {
        self.change(|state| state.external += 1).await.map_err(io::Error::other)?
    }

    pub(crate) fn end_external(&self) {
        drop(self.change(|state| state.external = state.external.saturating_sub(1)));
    }

    fn change(
        &self,
        change: impl FnOnce(&mut LockedFiles) + Send + 'static,
    ) -> oneshot::Receiver<io::Result<()>> {
        let state = self.state.clone();
        self.worker.run(move || {
            let mut state = lock(&state);
            change(&mut state);
            state.write()
        })
    }
}

impl Drop for ExitFiles {
    /// The process outlives its node, and may still rely on its last check of a lease. So the lock
    /// stays until that has expired.
    fn drop(&mut self) {
        let state = self.state.clone();
        drop(self.worker.run(move || {
            let state = lock(&state);
            if state.contents.frees_leases && state.contents.process.is_some() {
                thread::sleep(state.lease_length);
            }
        }));
    }
}

fn lock(state: &Mutex<LockedFiles>) -> MutexGuard<'_, LockedFiles> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}

impl LockedFiles {
    fn open(
        ExitSetup { dirs, cluster, key_file, mut bound, identity, opted_in }: ExitSetup,
    ) -> (Self, Vec<Proof>) {
        let name = file_name(&cluster, &identity.id);
        bound.set_port(0);
        // The notice may be sent from another working directory.
        let key_file = key_file
            .map(|path| std::path::absolute(&path).unwrap_or(path).to_string_lossy().into_owned());
        let contents = Contents {
            place: Place::default(),
            cluster,
            key_file,
            source: bound.to_string(),
            process: Some(identity),
            frees_leases: opted_in,
            recipients: Vec::new(),
        };
        let (mut files, mut proofs) = (Vec::new(), Vec::<Proof>::new());
        for path in dirs.iter().map(|dir| dir.join(&name)) {
            // The old file is read before it is replaced. Several directories may prove the same
            // exit.
            if let Ok(Ok(proof)) = prove(&path)
                && proofs.iter().all(|known| known.notice != proof.notice)
            {
                proofs.push(proof);
            }
            match create(&path, &contents) {
                Ok(file) => files.push(file),
                Err(error) => {
                    let advice = "no exit notice can be sent from this file, so the node's leases \
                                  may outlast a crash";
                    log::defer(move || {
                        tracing::warn!(
                            path = %path.display(), %error, advice, "gossip.exit_file_unusable"
                        );
                    });
                }
            }
        }
        (Self { files, contents, opted_in, external: 0, lease_length: Duration::ZERO }, proofs)
    }

    /// Fails if a file may still have its earlier contents.
    fn write(&mut self) -> io::Result<()> {
        self.contents.frees_leases = self.opted_in && self.external == 0;
        let mut outcome = Ok(());
        for (file, place) in &self.files {
            if let Err(error) = overwrite(file, place, &self.contents) {
                log::defer(move || tracing::warn!(%error, "gossip.exit_file_unusable"));
                // An empty file proves nothing, and needs no free space.
                outcome = outcome.and(file.set_len(0));
            }
        }
        outcome
    }
}

/// Puts a new file in place that is locked from the start. A process that still locks the old one
/// keeps that to itself.
fn create(path: &Path, contents: &Contents) -> io::Result<(File, Place)> {
    let temporary = path.with_extension(format!("{:016x}.tmp", getrandom::u64()?));
    if let Some(dir) = path.parent() {
        fs::create_dir_all(dir)?;
    }
    let mut options = File::options();
    // A quiet node does not write for weeks. The sticky bit keeps `systemd-tmpfiles` from removing
    // the file as old.
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o1600);
    let file = options.write(true).create_new(true).open(&temporary)?;
    let placed = Place::of(&file).and_then(|place| {
        if is_remote(&file)? {
            return Err(io::Error::other("it is on a network or FUSE file system"));
        }
        file.try_lock()?;
        overwrite(&file, &place, contents)?;
        fs::rename(&temporary, path).map(|()| place)
    });
    placed.map(|place| (file, place)).inspect_err(|_| _ = fs::remove_file(&temporary))
}

/// Removes this user's files of ended processes, except for the [`ENDED_MAX`] most recently
/// written.
fn remove_old_files(dir: &Path) {
    let has_ended = |path: &PathBuf| match prove(path) {
        Ok(Err(Outcome::Running)) => false,
        // A file is emptied when a write fails.
        Ok(_) | Err(NotifyError::Damaged { .. }) => true,
        Err(_) => false,
    };
    // An unusable directory has been logged already.
    let files =
        notify::files(dir).unwrap_or_default().into_iter().filter(|path| is_exit_file(path));
    for path in files.filter(has_ended).skip(ENDED_MAX) {
        // Another node may be removing the same file.
        if let Err(error) = fs::remove_file(&path) {
            log::defer(
                move || tracing::debug!(path = %path.display(), %error, "gossip.exit_file_not_removed"),
            );
        }
    }
}

fn overwrite(mut file: &File, place: &Place, contents: &Contents) -> io::Result<()> {
    file.rewind()?;
    file.write_all(&Contents { place: place.clone(), ..contents.clone() }.to_bytes())
}

/// The task's side: it copies the node's identity and recipients into the files when they have
/// changed.
#[derive(Debug)]
pub(crate) struct ExitUpdates {
    files: Arc<ExitFiles>,
    written: Option<(Identity, Vec<SocketAddr>, Duration)>,
    writing: Option<oneshot::Receiver<io::Result<()>>>,
    /// When to compare the recipients again.
    due: Duration,
}

impl ExitUpdates {
    /// Less scans the recipients in more iterations, and with more a notice may miss new
    /// neighbours.
    const COMPARE_INTERVAL: Duration = Duration::from_millis(100);

    pub(crate) fn new(files: Arc<ExitFiles>) -> Self {
        Self { files, written: None, writing: None, due: Duration::ZERO }
    }

    /// Rules out any notice about this process, and returns whether that has succeeded. Blocks
    /// until it is written.
    pub(crate) fn erase(&self) -> bool {
        let mut state = lock(&self.files.state);
        state.contents.process = None;
        state.write().is_ok()
    }

    /// Allocates nothing unless something has changed.
    pub(crate) fn update(&mut self, core: &Core, now: Duration) {
        let length = core.view().map_or(Duration::ZERO, |view| view.lease_length.get());
        let compares = now >= self.due;
        if compares {
            self.due = now + Self::COMPARE_INTERVAL;
        }
        if let Some((identity, recipients, longest)) = &self.written {
            // While the disk hangs, changes of the recipients do not queue up.
            let busy = match &mut self.writing {
                Some(write) => matches!(write.try_recv(), Err(TryRecvError::Empty)),
                None => false,
            };
            if identity == core.identity()
                && length <= *longest
                && (!compares || busy || core.exit_recipients().eq(recipients.iter().copied()))
            {
                return;
            }
        }
        let (identity, recipients) =
            (core.identity().clone(), Vec::from_iter(core.exit_recipients()));
        self.written = Some((identity.clone(), recipients.clone(), length));
        self.writing = Some(self.files.change(move |state| {
            // An erased notice stays erased.
            if let Some(process) = &mut state.contents.process {
                *process = identity;
            }
            state.contents.recipients = recipients;
            state.lease_length = state.lease_length.max(length);
        }));
    }
}
