//! A resource behind a fencing gate, and the program that writes to it under a lease.
//!
//! Writers reach it through a Unix socket, so a pod that is cut off from the network can still
//! write. A holder that outlives its lease, or a token that goes back, therefore shows as a refused
//! write.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{env, thread};

use anyhow::{Context as _, Result, bail, ensure};
use fencing_gate::{FencingGate, Token};

const LEASE: &str = "leader";
const WRITE_INTERVAL: Duration = Duration::from_millis(10);

/// One run of the writer.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Term {
    pub(crate) pod: String,
    /// The cluster id and the fencing token. Other systems have none.
    pub(crate) token: Option<(u64, u64)>,
    pub(crate) first_write: Instant,
}

#[derive(Debug, Default)]
struct State {
    gate: Option<FencingGate>,
    /// Each with the time of its last write.
    terms: Vec<(Term, Instant)>,
    writes: u64,
    violation: Option<String>,
}

#[derive(Debug, Clone)]
pub(crate) struct Gate(Arc<Mutex<State>>);

impl Gate {
    pub(crate) fn listen(path: &Path) -> Result<Self> {
        let (listener, gate) = (UnixListener::bind(path)?, Self(Arc::default()));
        let served = gate.clone();
        thread::spawn(move || {
            for writer in listener.incoming().map_while(Result::ok) {
                let gate = served.clone();
                thread::spawn(move || {
                    if let Err(error) = gate.serve(&writer) {
                        gate.state().violation.get_or_insert(format!("{error:#}"));
                    }
                });
            }
        });
        Ok(gate)
    }

    /// Each line is a write, and is answered before the next.
    fn serve(&self, mut writer: &UnixStream) -> Result<()> {
        let mut index = None;
        for line in BufReader::new(writer).lines().map_while(Result::ok) {
            let (mut state, now) = (self.state(), Instant::now());
            let (pod, token) = match line.split_whitespace().collect::<Vec<_>>()[..] {
                [pod] => (pod, None),
                [pod, genesis, token] => {
                    (pod, Some((u64::from_str_radix(genesis, 16)?, token.parse()?)))
                }
                _ => bail!("{line:?} is no write"),
            };
            if let Some((genesis, token)) = token {
                let gate = state.gate.get_or_insert(FencingGate::new(genesis, LEASE)?);
                gate.admit(genesis, LEASE, Token::new(token))
                    .with_context(|| format!("a write of {pod} was refused"))?;
            }
            let at = *index.get_or_insert(state.terms.len());
            if at == state.terms.len() {
                let shared = state
                    .terms
                    .iter()
                    .any(|(term, _)| token.is_some() && term.token == token && term.pod != pod);
                ensure!(!shared, "{pod} has the token of another pod: {token:?}");
                state.terms.push((Term { pod: pod.to_owned(), token, first_write: now }, now));
            }
            state.terms[at].1 = now;
            state.writes += 1;
            drop(state);
            // If the writer has ended, the next read says so.
            _ = writer.write_all(b"\n");
        }
        Ok(())
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Fails if there ever were two holders, or a token went back.
    pub(crate) fn check(&self) -> Result<()> {
        self.state().violation.as_ref().map_or(Ok(()), |violation| bail!("{violation}"))
    }

    /// The newest term, if it has a write after `since`.
    pub(crate) fn holder(&self, since: Instant) -> Result<Term> {
        let newest = self.state().terms.last().filter(|(_, last)| *last > since).cloned();
        Ok(newest.context("no pod writes")?.0)
    }

    /// The numbers of terms and of writes.
    pub(crate) fn counts(&self) -> (usize, u64) {
        let state = self.state();
        (state.terms.len(), state.writes)
    }

    /// For each change of the holder, the time without a write.
    pub(crate) fn gaps(&self) -> Vec<Duration> {
        self.state()
            .terms
            .array_windows()
            .map(|[(_, end), (next, _)]| next.first_write.saturating_duration_since(*end))
            .collect()
    }
}

/// Writes until this process is ended.
pub(crate) fn write(gate: &Path) -> Result<()> {
    let line = ["HOSTNAME", "GOSSIP_GENESIS", "GOSSIP_TOKEN"]
        .map(|name| env::var(name).unwrap_or_default())
        .join(" ")
        + "\n";
    // Unlike `gossipd lease hold`, the other systems leave their command running when they are
    // killed.
    if env::var_os("GOSSIP_TOKEN").is_none() {
        fleet::die_with_parent()?;
    }
    let mut gate = UnixStream::connect(gate)?;
    loop {
        gate.write_all(line.as_bytes())?;
        gate.read_exact(&mut [0])?;
        thread::sleep(WRITE_INTERVAL);
    }
}
