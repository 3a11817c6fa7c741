//! Shows the progress in one line on the terminal, from a thread of its own, so that a slow
//! terminal does not delay the measurement.

use crate::stop::Stop;
use std::io::{IsTerminal as _, Write as _};
use std::sync::Arc;
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

const EVERY: Duration = Duration::from_millis(250);

/// Redraws the line until dropped. Draws nothing if standard error is not a terminal.
#[derive(Debug)]
pub(crate) struct Progress {
    over: Arc<Stop>,
    thread: Option<JoinHandle<()>>,
}

impl Progress {
    pub(crate) fn show(describe: impl Fn() -> String + Send + 'static) -> Self {
        let over = Arc::new(Stop::default());
        let thread = std::io::stderr().is_terminal().then(|| {
            let over = over.clone();
            std::thread::spawn(move || draw(&over, describe))
        });
        Self { over, thread }
    }
}

fn draw(over: &Stop, describe: impl Fn() -> String) {
    let mut next = Instant::now();
    let mut terminal = std::io::stderr();
    while !over.sleep_until(next) {
        next += EVERY;
        // Go to the start of the line and clear it. An error of the terminal does not matter.
        let _ = write!(terminal, "\r\x1b[K{}", describe());
    }
    let _ = write!(terminal, "\r\x1b[K");
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.over.raise();
        if let Some(thread) = self.thread.take() {
            let _ = thread.join();
        }
    }
}

/// Prints a message that stays on the screen.
pub(crate) fn note(text: &str) {
    let clear = if std::io::stderr().is_terminal() { "\r\x1b[K" } else { "" };
    eprintln!("{clear}{text}");
}
