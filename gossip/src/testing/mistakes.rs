//! Mistakes in a test that would otherwise let it pass, or hang, in silence.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::io::{self, Write as _};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Arc, Mutex, Once};
use std::time::Duration;
use std::{panic, thread};

use tokio::runtime::{Handle, RuntimeFlavor};

use super::lock::lock;

/// For how much real time one poll of a task may run before it is reported.
const POLL_TIME_MAX: Duration = Duration::from_secs(10);
/// The most different warnings that a process prints.
const WARNINGS_MAX: usize = 64;

/// Prints a warning, unless this process has printed the same. It bypasses the test harness, which
/// hides the output of tests that pass.
pub(super) fn warn(message: &str) {
    static PRINTED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    let mut printed = lock(&PRINTED);
    if printed.len() < WARNINGS_MAX && printed.insert(message.to_owned()) {
        _ = writeln!(io::stderr(), "warning from gossip::testing: {message}");
    }
}

/// What is wrong with the current runtime, if anything.
pub(super) fn check_runtime() -> Result<(), &'static str> {
    if Handle::current().runtime_flavor() != RuntimeFlavor::CurrentThread {
        return Err("the runtime has several threads, so no run repeats: use \
                    #[tokio::test(start_paused = true)]");
    }
    let (before, real) = (tokio::time::Instant::now(), std::time::Instant::now());
    while real.elapsed().is_zero() {
        std::hint::spin_loop();
    }
    if tokio::time::Instant::now() != before {
        return Err("tokio's time is not paused, so runs are slow and none repeats: use \
                    #[tokio::test(start_paused = true)]");
    }
    Ok(())
}

/// The message of a panic.
pub(super) fn text_of(panic: &(dyn Any + Send)) -> &str {
    let text = panic.downcast_ref::<&str>().copied();
    text.or(panic.downcast_ref::<String>().map(String::as_str)).unwrap_or("a task has panicked")
}

/// Gets the message of each panic in a task from `tokio::spawn`, which tokio would swallow.
pub(super) type PanicHandler = Arc<dyn Fn(&str) + Send + Sync>;

thread_local! {
    /// The handler of the newest network, with the tokio tasks that report their own panics.
    static HANDLER: RefCell<Option<(PanicHandler, [Option<tokio::task::Id>; 2])>> =
        const { RefCell::new(None) };
    static IS_QUIET: Cell<bool> = const { Cell::new(false) };
}

/// Passes the panics of this thread's tasks to `handler`, except those of the `runner` and of the
/// calling task.
pub(super) fn watch_panics(handler: PanicHandler, runner: tokio::task::Id) {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        let previous = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            if !IS_QUIET.get() {
                previous(info);
            }
            let task = tokio::task::try_id();
            let watcher = HANDLER.try_with(|it| it.try_borrow().ok()?.clone()).ok().flatten();
            if let Some((handler, known)) = watcher
                && task.is_some()
                && !known.contains(&task)
            {
                handler(text_of(info.payload()));
            }
        }));
    });
    HANDLER.set(Some((handler, [Some(runner), tokio::task::try_id()])));
}

/// Panics of this thread are not printed while this exists.
pub(super) struct QuietPanics {
    was_quiet: bool,
}

impl QuietPanics {
    pub(super) fn new() -> Self {
        Self { was_quiet: IS_QUIET.replace(true) }
    }
}

impl Drop for QuietPanics {
    fn drop(&mut self) {
        IS_QUIET.set(self.was_quiet);
    }
}

/// Warns if one poll does not return. Nothing on its own thread could.
#[derive(Debug)]
pub(super) struct PollWatch {
    /// Counts the starts and ends of polls, so it is odd during one.
    marks: Arc<AtomicU64>,
    /// Dropping this ends the thread.
    _stop: mpsc::SyncSender<()>,
}

impl PollWatch {
    pub(super) fn start() -> Self {
        let (marks, (stop, stopped)) = (Arc::new(AtomicU64::new(0)), mpsc::sync_channel(0));
        let watched = marks.clone();
        // Without the thread, only the warning is lost.
        _ = thread::Builder::new().name("gossip-testing".to_owned()).spawn(move || {
            let mut before = 0;
            while stopped.recv_timeout(POLL_TIME_MAX) == Err(RecvTimeoutError::Timeout) {
                let now = watched.load(Ordering::Relaxed);
                if now % 2 == 1 && now == before {
                    warn(
                        "a task of a host runs on and on without waiting: look for a loop that \
                         ignores a closed channel. `search` names the host",
                    );
                }
                before = now;
            }
        });
        Self { marks, _stop: stop }
    }

    pub(super) fn during<T>(&self, poll: impl FnOnce() -> T) -> T {
        self.marks.fetch_add(1, Ordering::Relaxed);
        let result = poll();
        self.marks.fetch_add(1, Ordering::Relaxed);
        result
    }
}
