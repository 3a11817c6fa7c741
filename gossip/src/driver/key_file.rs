//! The cluster's key file. A dedicated thread rereads it periodically, because a mounted file
//! system may hang.

use std::fs::{self, File};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, Read};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use tokio::sync::mpsc as commands;
use zeroize::Zeroizing;

use super::command::{Command, KeyFileResult, KeyRequest, ReloadReply};
use super::error::KeyFileError;
use crate::core::driver_api::{Entry, Keys};
#[cfg(unix)]
use crate::log;

/// How often the file is read again. Less wakes an idle process more often, and more slows each
/// step of a rotation.
const READ_INTERVAL: Duration = Duration::from_secs(10);
/// The same while the file cannot be read, so that a passing error is not reported for long.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// A changed file is used once it has been stable for this long, because a partly written file may
/// be a valid list. Less may fall between two writes, and more delays every reload.
const SETTLE_TIME: Duration = Duration::from_millis(100);
/// A file that keeps changing is used as it is after this many reads, so that a reload always gets
/// an answer. Fewer would give up on a slow writer, and more would keep the caller waiting.
const SETTLE_ATTEMPTS_MAX: u32 = 50;
/// The maximum file size in bytes. Eight keys need about 500, and the rest is for comments. Every
/// read allocates and zeroes this much.
const LEN_MAX: usize = 16 << 10;

/// The location of the key file, and the constraints on its contents.
#[derive(Debug, Clone)]
pub(crate) struct KeyFile {
    pub(crate) path: PathBuf,
    pub(crate) cluster: String,
    /// The node's address, if other hosts can reach it and plain text must therefore be rejected.
    pub(crate) exposed: Option<SocketAddr>,
}

type Text = Zeroizing<Vec<u8>>;

impl KeyFile {
    /// Reads the file once.
    pub(crate) fn read(&self) -> KeyFileResult {
        self.keys(&self.text()?)
    }

    fn keys(&self, text: &Text) -> KeyFileResult {
        let path = || self.path.clone();
        let keys = Keys::parse(text, &self.cluster)
            .map_err(|source| KeyFileError::Keys { path: path(), source })?;
        match self.exposed {
            Some(addr) if !keys.is_closed() => Err(KeyFileError::Plain { path: path(), addr }),
            _ => Ok(keys),
        }
    }

    fn text(&self) -> Result<Text, KeyFileError> {
        let fail = |source| KeyFileError::Io { path: self.path.clone(), source: Arc::new(source) };
        let text = read(&self.path).map_err(fail)?;
        if text.len() > LEN_MAX {
            return Err(KeyFileError::Length { path: self.path.clone(), max: LEN_MAX });
        }
        Ok(text)
    }

    /// Reads the file until it no longer changes.
    fn settled(&self) -> Result<Text, KeyFileError> {
        self.settled_across(|| thread::sleep(SETTLE_TIME))
    }

    fn settled_across(&self, wait: impl Fn()) -> Result<Text, KeyFileError> {
        let mut text = self.text();
        for _ in 0..SETTLE_ATTEMPTS_MAX {
            wait();
            let again = self.text();
            if matches!((&text, &again), (Ok(before), Ok(after)) if before == after) {
                return again;
            }
            // A single failure may only mean that the file was being replaced.
            if let (Err(_), Err(error)) = (&text, &again) {
                return Err(error.clone());
            }
            text = again;
        }
        text
    }

    /// Warns if the file is world-readable. This is not an error, because mounted secrets often
    /// are.
    #[cfg(unix)]
    pub(crate) fn warn_if_open(&self) {
        use std::os::unix::fs::MetadataExt;
        if let Ok(found) = fs::metadata(&self.path)
            && found.mode() & 0o004 != 0
        {
            let advice = "every user of this host can read the keys of the cluster: chmod o-r";
            let path = self.path.clone();
            log::defer(
                move || tracing::warn!(path = %path.display(), advice, "gossip.key_file_open"),
            );
        }
    }

    #[cfg(not(unix))]
    pub(crate) fn warn_if_open(&self) {}
}

/// Reads up to `LEN_MAX + 1` bytes of a regular file into memory that is zeroed on drop.
fn read(path: &Path) -> io::Result<Text> {
    // Other files, such as pipes, cannot be read twice.
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::new(io::ErrorKind::InvalidInput, "it is not a regular file"));
    }
    // The buffer is never reallocated, which would leave a copy of the keys.
    let mut text = Zeroizing::new(vec![0; LEN_MAX + 1]);
    let mut file = File::open(path)?;
    let mut len = 0;
    while len < text.len() {
        match file.read(&mut text[len..]) {
            Ok(0) => break,
            Ok(read) => len += read,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
    text.truncate(len);
    Ok(text)
}

/// The thread that watches the file. It ends when this is dropped.
#[derive(Debug)]
pub(crate) struct Reader {
    path: PathBuf,
    requests: mpsc::Sender<ReloadReply>,
}

impl Reader {
    /// Spawns the thread, which sends the task a command whenever the file changes. `keys` are the
    /// task's current keys.
    pub(crate) fn start(
        file: KeyFile,
        keys: &Keys,
        sender: commands::WeakSender<Command>,
    ) -> io::Result<Self> {
        let path = file.path.clone();
        let (requests, asked) = mpsc::channel();
        let tracker = ChangeTracker::new(keys);
        thread::Builder::new()
            .name("gossip-keys".to_owned())
            .spawn(move || watch_file(&file, tracker, &asked, &sender))?;
        Ok(Self { path, requests })
    }

    /// Rereads the file now. The task receives the result and then replies.
    pub(crate) fn reload(&self, answer: ReloadReply) {
        if let Err(mpsc::SendError(answer)) = self.requests.send(answer) {
            let source = Arc::new(io::Error::other("the thread that reads it has ended"));
            _ = answer.send(Err(KeyFileError::Io { path: self.path.clone(), source }));
        }
    }
}

fn watch_file(
    file: &KeyFile,
    mut tracker: ChangeTracker,
    asked: &mpsc::Receiver<ReloadReply>,
    sender: &commands::WeakSender<Command>,
) {
    loop {
        let answer = match asked.recv_timeout(tracker.read_interval()) {
            Ok(answer) => Some(answer),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => return,
        };
        let mut text = file.text();
        if !tracker.is(&text) {
            text = file.settled();
        }
        let outcome = text.as_ref().map_err(Clone::clone).and_then(|text| file.keys(text));
        if !tracker.should_report(&text, &outcome, answer.is_some()) {
            continue;
        }
        // Sending may block, and the text of the keys should not stay in memory meanwhile.
        drop(text);
        let Some(sender) = sender.upgrade() else { return };
        if sender.blocking_send(Command::Keys(KeyRequest::Apply(outcome, answer))).is_err() {
            return;
        }
    }
}

/// Tracks what the task has been told about the file, without keeping keys in memory.
struct ChangeTracker {
    /// A random hash key, so that fingerprints reveal nothing about the keys.
    secret: RandomState,
    /// The fingerprint of the last reported text, or the read error.
    last: Option<Fingerprint>,
    entries: Vec<Entry>,
    /// The fingerprint of the previous read, if it lacked some of `entries`.
    shorter: Option<Fingerprint>,
}

type Fingerprint = Result<u64, String>;

impl ChangeTracker {
    fn new(keys: &Keys) -> Self {
        Self {
            secret: RandomState::new(),
            last: None,
            entries: keys.entries().collect(),
            shorter: None,
        }
    }

    fn read_interval(&self) -> Duration {
        // The writer of a list that lacks entries gets the whole interval to complete it.
        let is_unreadable = matches!(self.last, Some(Err(_))) && self.shorter.is_none();
        if is_unreadable { RETRY_INTERVAL } else { READ_INTERVAL }
    }

    fn fingerprint(&self, text: &Result<Text, KeyFileError>) -> Fingerprint {
        text.as_ref().map(|text| self.secret.hash_one(&text[..])).map_err(ToString::to_string)
    }

    fn is(&self, text: &Result<Text, KeyFileError>) -> bool {
        self.last.as_ref() == Some(&self.fingerprint(text))
    }

    /// Whether to send this result to the task. A list that lacks entries may be partly written, so
    /// two consecutive reads must agree on it, unless a handle has `asked` for this one.
    fn should_report(
        &mut self,
        text: &Result<Text, KeyFileError>,
        outcome: &KeyFileResult,
        asked: bool,
    ) -> bool {
        let fingerprint = self.fingerprint(text);
        let shorter = self.shorter.take();
        if !asked && self.last.as_ref() == Some(&fingerprint) {
            return false;
        }
        if let Ok(keys) = outcome {
            let lacks = |entry: &Entry| !keys.entries().any(|other| other == *entry);
            if !asked && self.entries.iter().any(lacks) && shorter.as_ref() != Some(&fingerprint) {
                self.shorter = Some(fingerprint);
                return false;
            }
            self.entries = keys.entries().collect();
        }
        self.last = Some(fingerprint);
        true
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::crypto::KeysError;

    const KEY: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\n";

    fn file(dir: &tempfile::TempDir, exposed: bool) -> KeyFile {
        let exposed = exposed.then(|| "10.0.0.1:7001".parse().expect("an address"));
        KeyFile { path: dir.path().join("keys"), cluster: "golden".to_owned(), exposed }
    }

    #[test]
    fn each_invalid_file_has_its_own_error() {
        let dir = tempfile::tempdir().expect("a directory");
        let keys = file(&dir, false);
        let read = |text: &str| {
            fs::write(&keys.path, text).expect("writable");
            keys.read()
        };
        assert_matches!(keys.read(), Err(KeyFileError::Io { .. }), "there is none");
        assert_matches!(read(""), Err(KeyFileError::Keys { source: KeysError::Empty, .. }));
        assert_matches!(read(&"#".repeat(LEN_MAX + 1)), Err(KeyFileError::Length { .. }));
        assert_eq!(read(&format!("{KEY}plain")).expect("a list").entries().count(), 2);
        assert_matches!(file(&dir, true).read(), Err(KeyFileError::Plain { .. }));
        let folder = KeyFile { path: dir.path().to_owned(), ..file(&dir, false) };
        assert_matches!(folder.read(), Err(KeyFileError::Io { .. }));
    }

    /// The first read sees a partly written file that ends at a line break.
    #[test]
    fn a_file_counts_once_it_stays_the_same() {
        let dir = tempfile::tempdir().expect("a directory");
        let keys = file(&dir, false);
        fs::write(&keys.path, KEY).expect("writable");
        let finish = || fs::write(&keys.path, format!("{KEY}plain")).expect("writable");
        let text = keys.settled_across(finish).expect("readable");
        assert!(text.ends_with(b"plain"));
    }

    #[test]
    fn an_unreadable_file_is_soon_read_again_and_its_return_is_reported() {
        let dir = tempfile::tempdir().expect("a directory");
        let keys = file(&dir, false);
        let missing = (keys.text(), keys.read());
        fs::write(&keys.path, KEY).expect("writable");
        let mut tracker = ChangeTracker::new(&keys.read().expect("a list"));
        assert!(tracker.should_report(&missing.0, &missing.1, false));
        assert_eq!(tracker.read_interval(), RETRY_INTERVAL);
        assert!(tracker.should_report(&keys.text(), &keys.read(), false));
        assert_eq!(tracker.read_interval(), READ_INTERVAL);
    }

    #[test]
    fn entries_are_removed_only_after_two_equal_reads() {
        let dir = tempfile::tempdir().expect("a directory");
        let keys = file(&dir, false);
        let both = format!("{KEY}plain");
        fs::write(&keys.path, &both).expect("writable");
        let mut tracker = ChangeTracker::new(&keys.read().expect("a list"));
        let mut reports = |text: &str, asked| {
            fs::write(&keys.path, text).expect("writable");
            let text = keys.text();
            let outcome = text.as_ref().map_err(Clone::clone).and_then(|text| keys.keys(text));
            tracker.should_report(&text, &outcome, asked)
        };
        assert!(reports(&both, false) && !reports(&both, false));
        assert!(!reports(KEY, false) && !reports(&both, false), "it was half written");
        assert!(
            !reports(KEY, false) && reports(KEY, false) && !reports(KEY, false),
            "it stays like that"
        );
        assert!(reports(&both, false) && reports(KEY, true), "an explicit reload applies at once");
        assert!(reports("password", false) && !reports("password", false) && reports(KEY, false));
    }
}
