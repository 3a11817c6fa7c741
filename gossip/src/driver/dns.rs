//! Resolves host names on a few dedicated threads.
//!
//! The system's resolver cannot be interrupted, and may take half a minute if its servers are
//! silent. A runtime that shuts down would wait that long for tokio's blocking threads, and tokio
//! panics if the system refuses to start one.
//!
//! There is no timeout here. The resolver has its own (by default 5 s for each name server, after
//! which it asks the next), and its answer is published however late it comes.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use tokio::sync::watch;

use crate::log;

/// How many lookups of one node can run at once. Others wait in a queue. With fewer, some hanging
/// names would hold up the rest, and each one costs a thread.
const THREADS_MAX: usize = 8;

/// How long a [`Resolver`] that has an earlier answer waits for a new one. A working name server is
/// far faster. With less, a server that has moved would first be tried at its old address. With
/// more, a silent name server would delay every connection.
const FRESH_ANSWER_WAIT: Duration = Duration::from_millis(250);

/// How often the error of one name is logged at most. A name that fails is looked up again within
/// seconds, and the error seldom changes.
const ERROR_LOG_INTERVAL: Duration = Duration::from_mins(10);

type LookUp = fn(&str) -> Vec<SocketAddr>;

/// The result of the latest finished lookup of each name. A failed lookup has no addresses.
pub(super) type Answers = BTreeMap<String, Vec<SocketAddr>>;

/// The lookups of one node. Once all clones are dropped, queued names are no longer looked up.
#[derive(Debug, Clone)]
pub(super) struct Names {
    shared: Arc<Shared>,
    answers: watch::Receiver<Answers>,
}

#[derive(Debug)]
struct Shared {
    look_up: LookUp,
    queue: Mutex<Queue>,
    answers: watch::Sender<Answers>,
}

#[derive(Debug, Default)]
struct Queue {
    threads: usize,
    /// Names that no thread has taken yet.
    waiting: VecDeque<String>,
    /// Names that are waiting or being looked up.
    unfinished: BTreeSet<String>,
}

impl Default for Names {
    fn default() -> Self {
        Self::with(ask_system)
    }
}

/// Asks the system's resolver. Its error is logged, because only that tells an unknown name from a
/// silent server.
fn ask_system(name: &str) -> Vec<SocketAddr> {
    static LOGGED: Mutex<LoggedNames> = Mutex::new(LoggedNames(BTreeMap::new()));
    match name.to_socket_addrs() {
        Ok(addrs) => addrs.collect(),
        Err(error) => {
            let mut logged = LOGGED.lock().unwrap_or_else(PoisonError::into_inner);
            let is_due = logged.insert(name, Instant::now());
            drop(logged);
            if is_due {
                let (name, error) = (name.to_owned(), error.to_string());
                log::defer(move || tracing::warn!(name, %error, "gossip.lookup_failed"));
            }
            Vec::new()
        }
    }
}

/// The names whose error was logged in the last [`ERROR_LOG_INTERVAL`], and when.
#[derive(Debug, Default)]
struct LoggedNames(BTreeMap<String, Instant>);

impl LoggedNames {
    /// Adds a name. False if it is there already.
    fn insert(&mut self, name: &str, now: Instant) -> bool {
        self.0.retain(|_, logged| now.duration_since(*logged) < ERROR_LOG_INTERVAL);
        if self.0.contains_key(name) {
            return false;
        }
        self.0.insert(name.to_owned(), now);
        true
    }
}

impl Names {
    pub(super) fn with(look_up: LookUp) -> Self {
        let (sender, answers) = watch::channel(Answers::new());
        Self {
            shared: Arc::new(Shared { look_up, queue: Mutex::default(), answers: sender }),
            answers,
        }
    }

    /// The answers so far, and a way to wait for more.
    pub(super) fn answers(&self) -> watch::Receiver<Answers> {
        self.answers.clone()
    }

    /// Drops the answers and the waiting lookups of names that are no longer wanted.
    pub(super) fn retain(&self, is_wanted: impl Fn(&str) -> bool) {
        let mut queue = self.shared.lock();
        for name in std::mem::take(&mut queue.waiting) {
            if is_wanted(&name) {
                queue.waiting.push_back(name);
            } else {
                queue.unfinished.remove(&name);
            }
        }
        self.shared.answers.send_modify(|answers| answers.retain(|name, _| is_wanted(name)));
    }

    /// Starts a lookup of `HOST:PORT`, unless one is unfinished.
    pub(super) fn request(&self, name: &str) {
        let mut queue = self.shared.lock();
        if queue.unfinished.insert(name.to_owned()) {
            queue.waiting.push_back(name.to_owned());
        }
        if queue.threads < queue.unfinished.len().min(THREADS_MAX) {
            let shared = self.shared.clone();
            match thread::Builder::new()
                .name("gossip-names".to_owned())
                .spawn(move || shared.work())
            {
                Ok(_) => queue.threads += 1,
                // The name stays in the queue, for a running thread or for the next request.
                Err(error) => {
                    let name = name.to_owned();
                    log::defer(
                        move || tracing::warn!(%error, name, "gossip.lookup_thread_refused"),
                    );
                }
            }
        }
    }
}

/// Resolves the name of a store's server, in the way in which a node resolves its seeds.
///
/// A lookup runs on a thread of its own and is never abandoned, so a slow name server delays only
/// the first connection. Later ones use the last good answer while a lookup is unfinished or fails.
#[derive(Debug)]
pub struct Resolver {
    name: String,
    names: Names,
    known: Vec<SocketAddr>,
}

impl Resolver {
    /// A resolver for `HOST:PORT`. This looks nothing up yet.
    pub fn new(name: impl Into<String>) -> Self {
        Self { name: name.into(), names: Names::default(), known: Vec::new() }
    }

    /// Looks the name up, and returns its addresses. Empty if the lookup has failed, and none has
    /// succeeded before.
    ///
    /// # Cancel safety
    ///
    /// If you drop the future, the lookup goes on, and the next call uses its answer.
    pub async fn addrs(&mut self) -> Vec<SocketAddr> {
        if let Ok(addr) = self.name.parse() {
            return vec![addr];
        }
        let mut answers = self.names.answers();
        self.take_answer(&mut answers);
        self.names.request(&self.name);
        // The sender lives as long as `names`.
        if self.known.is_empty() {
            _ = answers.changed().await;
        } else {
            _ = tokio::time::timeout(FRESH_ANSWER_WAIT, answers.changed()).await;
        }
        self.take_answer(&mut answers);
        self.known.clone()
    }

    fn take_answer(&mut self, answers: &mut watch::Receiver<Answers>) {
        // A failed lookup keeps the last good answer.
        if let Some(addrs) = answers.borrow_and_update().get(&self.name)
            && !addrs.is_empty()
        {
            self.known.clone_from(addrs);
        }
    }
}

impl Shared {
    /// Looks up queued names until none is left.
    fn work(&self) {
        let mut queue = self.lock();
        while let Some(name) = queue.waiting.pop_front()
            && !self.answers.is_closed()
        {
            // The lookup may block for a long time, and requests must not wait for it.
            drop(queue);
            let addrs = (self.look_up)(&name);
            // Under the lock, so that a request made in reaction to this answer starts a new
            // lookup.
            queue = self.lock();
            queue.unfinished.remove(&name);
            self.answers.send_modify(|answers| _ = answers.insert(name, addrs));
        }
        queue.threads -= 1;
    }

    fn lock(&self) -> MutexGuard<'_, Queue> {
        // Nothing panics while it holds this lock.
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    fn found(name: &str) -> Vec<SocketAddr> {
        vec![SocketAddr::from(([127, 0, 0, 1], name.len() as u16))]
    }

    #[test]
    fn the_error_of_each_name_is_logged_at_once_and_then_seldom() {
        let (mut logged, start) = (LoggedNames::default(), Instant::now());
        assert!(logged.insert("a:1", start) && logged.insert("b:1", start));
        let later = (1..3600).map(|second| start + Duration::from_secs(second));
        assert_eq!(later.filter(|now| logged.insert("a:1", *now)).count(), 5);
        assert_eq!(logged.0.len(), 1, "a name that works again is forgotten");
    }

    #[test]
    fn a_silent_resolver_takes_few_threads_and_they_end_with_the_node() {
        static SILENT: Mutex<()> = Mutex::new(());
        static LOOKUPS: AtomicUsize = AtomicUsize::new(0);
        let silent = SILENT.lock().expect("no panic");
        let names = Names::with(|name| {
            LOOKUPS.fetch_add(1, Ordering::SeqCst);
            drop(SILENT.lock());
            found(name)
        });
        for length in (0..20).cycle().take(200) {
            names.request(&"x".repeat(length));
        }
        while LOOKUPS.load(Ordering::SeqCst) < THREADS_MAX {
            thread::yield_now();
        }
        let shared = names.shared.clone();
        assert_eq!(shared.lock().threads, THREADS_MAX);
        assert_eq!(shared.lock().waiting.len(), 20 - THREADS_MAX, "each name is queued once");
        drop(names);
        drop(silent);
        while shared.lock().threads > 0 {
            thread::yield_now();
        }
        assert_eq!(LOOKUPS.load(Ordering::SeqCst), THREADS_MAX, "queued names are not looked up");
    }

    #[tokio::test]
    async fn a_resolver_uses_a_late_answer_and_keeps_it_while_lookups_fail() {
        static SILENT: Mutex<()> = Mutex::new(());
        static LOOKUPS: AtomicUsize = AtomicUsize::new(0);
        let names = Names::with(|name| {
            drop(SILENT.lock());
            if LOOKUPS.fetch_add(1, Ordering::SeqCst) == 0 { found(name) } else { Vec::new() }
        });
        let (mut answers, name) = (names.answers(), "etcd:2379");
        let mut resolver = Resolver { names, ..Resolver::new(name) };
        let silent = SILENT.lock().expect("no panic");
        assert_eq!(futures::FutureExt::now_or_never(resolver.addrs()), None);
        drop(silent);
        answers.changed().await.expect("open");
        for _ in 0..2 {
            assert_eq!(resolver.addrs().await, found(name));
        }
    }

    #[tokio::test]
    async fn more_names_than_threads_are_all_answered() {
        let names = Names::with(found);
        let wanted: Answers =
            (0..30).map(|n| "x".repeat(n)).map(|x| (x.clone(), found(&x))).collect();
        wanted.keys().for_each(|name| names.request(name));
        let mut answers = names.answers();
        assert_eq!(*answers.wait_for(|all| all.len() == wanted.len()).await.expect("open"), wanted);
    }
}
