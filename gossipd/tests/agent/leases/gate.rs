//! The storage, and the gate in front of it.

use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;
use std::time::Instant;

use fencing_gate::{FencingGate, Token};

pub(crate) const LEASE: &str = "reports/daily";

#[derive(Debug, Clone)]
pub(crate) struct Storage {
    pub(crate) path: PathBuf,
    seen: Arc<Mutex<Seen>>,
}

#[derive(Debug)]
pub(crate) struct Seen {
    gate: FencingGate,
    /// Writers that are connected.
    pub(crate) writers: usize,
    /// Writes that the gate has let through, and the time of the last.
    pub(crate) admitted: usize,
    pub(crate) last: Instant,
    /// Writes that it has refused.
    pub(crate) refused: usize,
}

impl Storage {
    pub(crate) fn open(dir: &Path, genesis: u64) -> Self {
        let path = dir.join("storage.sock");
        let listener = UnixListener::bind(&path).expect("a free path");
        let gate = FencingGate::new(genesis, LEASE).expect("a name");
        let seen = Seen { gate, writers: 0, admitted: 0, last: Instant::now(), refused: 0 };
        let storage = Self { path, seen: Arc::new(Mutex::new(seen)) };
        let served = storage.clone();
        thread::spawn(move || {
            for writer in listener.incoming().map_while(Result::ok) {
                let served = served.clone();
                served.seen().writers += 1;
                thread::spawn(move || {
                    served.serve(&writer);
                    served.seen().writers -= 1;
                });
            }
        });
        storage
    }

    /// Each line is a write: `GENESIS TOKEN`. It is answered, so that nothing waits here when its
    /// writer is dead.
    fn serve(&self, writer: &UnixStream) {
        for line in BufReader::new(writer).lines().map_while(Result::ok) {
            let (genesis, token) = line.split_once(' ').expect("two words");
            let genesis = u64::from_str_radix(genesis, 16).expect("a cluster id");
            self.write(genesis, token.parse().expect("a token"));
            if (&*writer).write_all(b"\n").is_err() {
                return;
            }
        }
    }

    /// Writes if the gate allows it.
    pub(crate) fn write(&self, genesis: u64, token: u64) {
        let mut seen = self.seen();
        match seen.gate.admit(genesis, LEASE, Token::new(token)) {
            Ok(()) => (seen.admitted, seen.last) = (seen.admitted + 1, Instant::now()),
            Err(_) => seen.refused += 1,
        }
    }

    pub(crate) fn seen(&self) -> MutexGuard<'_, Seen> {
        self.seen.lock().expect("no thread has panicked")
    }
}
