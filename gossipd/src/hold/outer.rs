//! The outer guard: the process that the user has started. If the inner one dies, it ends all that is left.

use std::env;
use std::io::{self, IsTerminal as _};
use std::process::ExitCode;

use rustix::process::WaitStatus;
use tokio::time::sleep;

use super::log::Voice;
use super::process_tree::Family;
use super::signals::{Heard, Signals};
use super::{KILLING, OUTER, Outer, Task, comes_to_all, passed_on, session, start};
use crate::failure::Failure;

pub(super) async fn guard(task: &Task) -> Result<ExitCode, Failure> {
    let outer = Outer::new();
    let family = live(&outer).await.map_err(Failure::system("cannot guard a command"))?;
    // Nobody is left. If the agent does not hear of it, it waits until its promise has ended.
    session::give_back(task, &outer.id).await;
    if family.end().is_some_and(WaitStatus::signaled) {
        Voice::default().say("the guard of the command was killed, so the command was killed too");
    }
    Ok(passed_on(family.end()))
}

/// Starts the inner guard, and returns once it has ended and nobody is left.
async fn live(outer: &Outer) -> io::Result<Family> {
    let mut signals = Signals::listen()?;
    let in_front = io::stdin().is_terminal();
    let mut inner = start::own(env::args_os().skip(1));
    inner.env(OUTER, outer.to_string());
    let mut family = Family::start(inner, !in_front)?;
    while family.reap()? {
        family.wake();
        let ended = family.end().is_some();
        if ended {
            family.kill_all();
        }
        tokio::select! {
            heard = signals.next() => match heard {
                Heard::Signal(signal) if !(in_front && comes_to_all(signal)) => family.pass_on(signal),
                _ => {}
            },
            () = sleep(KILLING), if ended => {}
        }
    }
    Ok(family)
}
