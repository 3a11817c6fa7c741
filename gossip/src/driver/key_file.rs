//! The file with the cluster's keys. It is read again and again, on a thread of its own: a mounted file may hang.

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

use super::command::Command;
use super::error::KeyFileError;
use crate::driver::encryption;
use crate::seal::{Entry, Keys};

/// How often the file is read.
const READ_EVERY: Duration = Duration::from_secs(10);
/// A changed file counts once it has stayed the same for this long: an editor may write it in parts, each of which may be a list.
const SETTLES: Duration = Duration::from_millis(100);
const SETTLES_MAX: u32 = 50;
/// A list of eight keys has half a kilobyte. The rest is for comments.
const LEN_MAX: usize = 16 << 10;

/// What came of reading the file.
pub(crate) type Outcome = Result<Keys, KeyFileError>;

/// Where the keys are, and what may be among them.
#[derive(Debug, Clone)]
pub(crate) struct KeyFile {
    pub(crate) path: PathBuf,
    pub(crate) cluster: String,
    /// The address where plain text must not be heard.
    pub(crate) exposed: Option<SocketAddr>,
}

type Text = Zeroizing<Vec<u8>>;

impl KeyFile {
    /// Reads the file once.
    pub(crate) fn read(&self) -> Outcome {
        self.keys(&self.text()?)
    }

    fn keys(&self, text: &Text) -> Outcome {
        let path = || self.path.clone();
        let keys =
            Keys::parse(text, &self.cluster).map_err(|source| KeyFileError::Keys { path: path(), source })?;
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
        let mut text = self.text();
        for _ in 0..SETTLES_MAX {
            thread::sleep(SETTLES);
            let again = self.text();
            if matches!((&text, &again), (Ok(before), Ok(after)) if before == after) {
                return again;
            }
            if let (Err(_), Err(error)) = (&text, &again) {
                return Err(error.clone());
            }
            text = again;
        }
        text
    }

    /// Warns if everybody on this host can read the file. Mounted secrets are often like that, so it is no error.
    #[cfg(unix)]
    pub(crate) fn warn_if_open(&self) {
        use std::os::unix::fs::MetadataExt;
        if let Ok(found) = fs::metadata(&self.path)
            && found.mode() & 0o004 != 0
        {
            let advice = "every user of this host can read the keys of the cluster: chmod o-r";
            tracing::warn!(path = %self.path.display(), advice, "gossip.key_file_open");
        }
    }

    #[cfg(not(unix))]
    pub(crate) fn warn_if_open(&self) {}
}

/// Reads a regular file into memory that is overwritten afterwards: a little more than may be in it, if there is more.
fn read(path: &Path) -> io::Result<Text> {
    // Others, such as pipes, have nothing to read the second time.
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::new(io::ErrorKind::InvalidInput, "it is no regular file"));
    }
    // The memory is never moved, which would leave a copy.
    let mut text = Zeroizing::new(vec![0; LEN_MAX + 1]);
    let (mut file, mut len) = (File::open(path)?, 0);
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

/// A thread that follows the file. It ends once this is dropped.
#[derive(Debug)]
pub(crate) struct Reader {
    path: PathBuf,
    asks: mpsc::Sender<encryption::Answer>,
}

impl Reader {
    /// Starts the thread, or says why the system refuses it. The task has these `keys`, and is told whenever there is something new.
    pub(crate) fn start(
        file: KeyFile,
        keys: &Keys,
        commander: commands::WeakSender<Command>,
    ) -> io::Result<Self> {
        let (path, (asks, asked)) = (file.path.clone(), mpsc::channel());
        let known = Known::new(keys);
        thread::Builder::new()
            .name("gossip-keys".to_owned())
            .spawn(move || follow(&file, known, &asked, &commander))?;
        Ok(Self { path, asks })
    }

    /// Reads the file now. The task gets the outcome, and then answers.
    pub(crate) fn ask(&self, answer: encryption::Answer) {
        if let Err(mpsc::SendError(answer)) = self.asks.send(answer) {
            let source = Arc::new(io::Error::other("the thread that reads it has ended"));
            _ = answer.send(Err(KeyFileError::Io { path: self.path.clone(), source }));
        }
    }
}

fn follow(
    file: &KeyFile,
    mut known: Known,
    asked: &mpsc::Receiver<encryption::Answer>,
    commander: &commands::WeakSender<Command>,
) {
    loop {
        let answer = match asked.recv_timeout(READ_EVERY) {
            Ok(answer) => Some(answer),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => return,
        };
        let mut text = file.text();
        if !known.is(&text) {
            text = file.settled();
        }
        let outcome = text.as_ref().map_err(Clone::clone).and_then(|text| file.keys(text));
        if !known.is_new_since(&text, &outcome, answer.is_some()) {
            continue;
        }
        drop(text);
        let Some(commander) = commander.upgrade() else { return };
        if commander.blocking_send(Command::Keys(encryption::Ask::Take(outcome, answer))).is_err() {
            return;
        }
    }
}

/// What the task knows of the file. No key stays in memory for this.
struct Known {
    /// Makes fingerprints that say nothing to anybody else.
    secret: RandomState,
    /// The fingerprint of the text, or what was wrong.
    last: Option<Sight>,
    entries: Vec<Entry>,
    /// The text that lacked some of these entries at the last reading.
    shorter: Option<Sight>,
}

type Sight = Result<u64, String>;

impl Known {
    fn new(keys: &Keys) -> Self {
        Self { secret: RandomState::new(), last: None, entries: keys.entries().collect(), shorter: None }
    }

    fn sight(&self, text: &Result<Text, KeyFileError>) -> Sight {
        text.as_ref().map(|text| self.secret.hash_one(&text[..])).map_err(ToString::to_string)
    }

    fn is(&self, text: &Result<Text, KeyFileError>) -> bool {
        self.last.as_ref() == Some(&self.sight(text))
    }

    /// Whether the task is to be told. A list that lacks entries may be half written, so it has to be the same at two readings, unless
    /// somebody has `asked` for this one.
    fn is_new_since(&mut self, text: &Result<Text, KeyFileError>, outcome: &Outcome, asked: bool) -> bool {
        let (sight, shorter) = (self.sight(text), self.shorter.take());
        if !asked && self.last.as_ref() == Some(&sight) {
            return false;
        }
        if let Ok(keys) = outcome {
            let lacks = |entry: &Entry| !keys.entries().any(|other| other == *entry);
            if !asked && self.entries.iter().any(lacks) && shorter.as_ref() != Some(&sight) {
                self.shorter = Some(sight);
                return false;
            }
            self.entries = keys.entries().collect();
        }
        self.last = Some(sight);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seal::KeysError;

    const KEY: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\n";

    fn file(dir: &tempfile::TempDir, exposed: bool) -> KeyFile {
        let exposed = exposed.then(|| "10.0.0.1:7001".parse().expect("an address"));
        KeyFile { path: dir.path().join("keys"), cluster: "golden".to_owned(), exposed }
    }

    #[test]
    fn what_cannot_be_used_is_named() {
        let dir = tempfile::tempdir().expect("a directory");
        let keys = file(&dir, false);
        let read = |text: &str| {
            fs::write(&keys.path, text).expect("writable");
            keys.read()
        };
        assert!(matches!(keys.read(), Err(KeyFileError::Io { .. })), "there is none");
        assert!(matches!(read(""), Err(KeyFileError::Keys { source: KeysError::Empty, .. })));
        assert!(matches!(read(&"#".repeat(LEN_MAX + 1)), Err(KeyFileError::Length { .. })));
        assert_eq!(read(&format!("{KEY}plain")).expect("a list").entries().count(), 2);
        assert!(matches!(file(&dir, true).read(), Err(KeyFileError::Plain { .. })));
        let folder = KeyFile { path: dir.path().to_owned(), ..file(&dir, false) };
        assert!(matches!(folder.read(), Err(KeyFileError::Io { .. })));
    }

    /// The first of these reads ends in the middle of a change, at the end of a line.
    #[test]
    fn a_file_counts_once_it_stays_the_same() {
        let dir = tempfile::tempdir().expect("a directory");
        let keys = file(&dir, false);
        fs::write(&keys.path, KEY).expect("writable");
        let path = keys.path.clone();
        let writer = thread::spawn(move || {
            thread::sleep(SETTLES / 2);
            fs::write(path, format!("{KEY}plain")).expect("writable");
        });
        let text = keys.settled().expect("readable");
        writer.join().expect("written");
        assert!(text.ends_with(b"plain"));
    }

    #[test]
    fn entries_are_given_up_only_if_the_file_goes_on_without_them() {
        let dir = tempfile::tempdir().expect("a directory");
        let keys = file(&dir, false);
        let both = format!("{KEY}plain");
        fs::write(&keys.path, &both).expect("writable");
        let mut known = Known::new(&keys.read().expect("a list"));
        let mut news = |text: &str, asked| {
            fs::write(&keys.path, text).expect("writable");
            let text = keys.text();
            let outcome = text.as_ref().map_err(Clone::clone).and_then(|text| keys.keys(text));
            known.is_new_since(&text, &outcome, asked)
        };
        assert!(news(&both, false) && !news(&both, false));
        assert!(!news(KEY, false) && !news(&both, false), "it was half written");
        assert!(!news(KEY, false) && news(KEY, false) && !news(KEY, false), "it stays like that");
        assert!(news(&both, false) && news(KEY, true), "somebody has said that it is whole");
        assert!(news("password", false) && !news("password", false) && news(KEY, false));
    }
}
