//! The outer guard: the process that the user has started. If the inner one dies, it ends all that is left.

use std::env;
use std::io::{self, IsTerminal as _};
use std::process::ExitCode;

use rustix::process::WaitStatus;
use tokio::time::sleep;

use super::log::Log;
use super::process_tree::ProcessTree;
use super::signals::{Received, Signals};
use super::{KILL_INTERVAL, OUTER, Outer, Task, comes_to_all, passed_on, session, start};
use crate::failure::Failure;

pub(super) async fn guard(task: &Task) -> Result<ExitCode, Failure> {
    let outer = Outer::new();
    let tree = live(&outer).await.map_err(Failure::system("cannot guard a command"))?;
    // Nobody is left. If the agent does not hear of it, it waits until its promise has ended.
    session::give_back(task, &outer.id).await;
    if tree.end().is_some_and(WaitStatus::signaled) {
        Log::default().write("the guard of the command was killed, so the command was killed too");
    }
    Ok(passed_on(tree.end()))
}

/// Starts the inner guard, and returns once it has ended and nobody is left.
async fn live(outer: &Outer) -> io::Result<ProcessTree> {
    let mut signals = Signals::listen()?;
    let in_front = io::stdin().is_terminal();
    let mut inner = start::own(env::args_os().skip(1));
    inner.env(OUTER, outer.to_string());
    let mut tree = ProcessTree::start(inner, !in_front)?;
    while tree.reap()? {
        tree.wake();
        let ended = tree.end().is_some();
        if ended {
            tree.kill_all();
        }
        tokio::select! {
            heard = signals.next() => match heard {
                Received::Signal(signal) if !(in_front && comes_to_all(signal)) => tree.pass_on(signal),
                _ => {}
            },
            () = sleep(KILL_INTERVAL), if ended => {}
        }
    }
    Ok(tree)
}
