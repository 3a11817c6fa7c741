//! The inner guard: asks for the lease, starts the command, and ends it in time.

use std::error::Error;
use std::io::{self, IsTerminal as _};
use std::process::ExitCode;

use rustix::process::{Signal, set_parent_process_death_signal};
use tokio::task::yield_now;

use super::log::Log;
use super::plan::{Plan, Step};
use super::process_tree::{self, ProcessTree};
use super::session::{self, Hold};
use super::signals::{Received, Signals};
use super::{EXIT_LOST, KILL_INTERVAL, Outer, Task, comes_to_all, passed_on, start, status_of};
use crate::answer::{Held, HeldState};
use crate::clock::{Alarm, Moment};
use crate::failure::Failure;

/// Whoever lives for so many rounds of killing cannot be killed.
const ROUNDS_MAX: u32 = 200;
/// How often other tasks of this process have to get their turn until whatever waits in the connection is here.
const TURNS: u32 = 8;

pub(super) async fn guard(task: &Task, outer: &Outer) -> Result<ExitCode, Failure> {
    // `pkill gossipd` is not to find both guards.
    rustix::thread::set_name(c"lease-guard").map_err(unable())?;
    // This wakes the guard, which then sees that it has another parent.
    set_parent_process_death_signal(Some(Signal::CHILD)).map_err(unable())?;
    let mut signals = Signals::listen().map_err(unable())?;
    let alarm = Alarm::new().map_err(unable())?;
    let mut log = Log::default();
    let hold = match wait(task, outer, &mut signals, &mut log).await? {
        Ok(hold) => hold,
        Err(status) => return Ok(status),
    };

    let in_front = io::stdin().is_terminal();
    let tree = ProcessTree::start(start::command(task, &hold), !in_front).map_err(unable())?;
    let plan = Plan::new(hold.granted.until, hold.granted.length, task.grace);
    let mut guard = Guard {
        outer,
        hold,
        tree,
        plan,
        signals,
        alarm,
        in_front,
        has_ended: false,
        why: Why::Lost,
        kills: 0,
        log,
    };
    guard.live().await.map_err(unable())?;
    if outer.is_gone() {
        session::give_back(task, &outer.id).await;
    }
    Ok(guard.report(task))
}

fn unable<E: Into<Box<dyn Error + Send + Sync>>>() -> impl FnOnce(E) -> Failure {
    Failure::system("cannot guard a command")
}

/// Waits for the lease. After a signal, the command is never started: then this returns the exit status.
async fn wait(
    task: &Task,
    outer: &Outer,
    signals: &mut Signals,
    log: &mut Log,
) -> Result<Result<Hold, ExitCode>, Failure> {
    let ask = Hold::ask(task, &outer.id, log);
    tokio::pin!(ask);
    loop {
        // It may have died before it could be noticed.
        if outer.is_gone() {
            return Ok(Err(ExitCode::FAILURE));
        }
        tokio::select! {
            hold = ask.as_mut() => return hold.map(Ok),
            heard = signals.next() => if let Received::Signal(signal) = heard {
                return Ok(Err(status_of(signal.as_raw())));
            }
        }
    }
}

/// Why the command did not end by itself.
#[derive(Debug, Clone, Copy)]
enum Why {
    Lost,
    Recalled,
    Orphaned,
}

struct Guard<'a> {
    outer: &'a Outer,
    hold: Hold,
    tree: ProcessTree,
    plan: Plan,
    signals: Signals,
    alarm: Alarm,
    in_front: bool,
    /// Whether this guard has ended the command.
    has_ended: bool,
    /// Why it does so, if it does.
    why: Why,
    /// How often all have been killed.
    kills: u32,
    log: Log,
}

impl Guard<'_> {
    /// Returns once the command has ended, and all that it started.
    async fn live(&mut self) -> io::Result<()> {
        while self.tree.reap()? {
            if self.plan.is_urgent(Moment::now()) {
                self.catch_up().await;
            }
            if self.outer.is_gone() {
                self.why = Why::Orphaned;
                self.plan.kill();
            }
            let now = Moment::now();
            if self.tree.end().is_some() {
                self.plan.command_ended(now);
            }
            let step = self.plan.step(now);
            self.has_ended |= !matches!(step, Step::Wait(_)) && self.tree.end().is_none();
            let wait = match step {
                Step::Wait(wait) => wait,
                Step::Terminate => {
                    self.tree.terminate_all();
                    continue;
                }
                Step::Kill => {
                    self.kill();
                    KILL_INTERVAL
                }
            };
            tokio::select! {
                rung = self.alarm.sleep(wait) => rung?,
                heard = self.signals.next() => match heard {
                    Received::Signal(signal) if !(self.in_front && comes_to_all(signal)) => self.tree.pass_on(signal),
                    _ => {}
                },
                Some(word) = self.hold.next() => self.heed(&word),
            }
        }
        Ok(())
    }

    /// Reads what the agent has already said. If this process was held up, that may be a lot.
    async fn catch_up(&mut self) {
        let turns = async {
            for _ in 0..TURNS {
                yield_now().await;
            }
        };
        tokio::pin!(turns);
        loop {
            tokio::select! {
                biased;
                Some(word) = self.hold.next() => self.heed(&word),
                () = turns.as_mut() => return,
            }
        }
    }

    fn heed(&mut self, word: &Held) {
        if word.state == HeldState::Lost {
            // Whatever was promised before: somebody else may be granted it now.
            return self.plan.kill();
        }
        self.plan.renew(word.until, word.length);
        if word.state == HeldState::Recalled {
            self.why = Why::Recalled;
            self.plan.recall();
        }
    }

    fn kill(&mut self) {
        self.tree.kill_all();
        self.kills += 1;
        if self.kills == ROUNDS_MAX {
            let left: Vec<_> =
                process_tree::descendants().iter().map(|pid| pid.as_raw_nonzero().to_string()).collect();
            self.log.write(&format!(
                "cannot kill {}: it hangs in the kernel, or has become another user. Only the token keeps it from writing now",
                left.join(", ")
            ));
        }
    }

    /// Says what has happened, and returns the exit status.
    fn report(&mut self, task: &Task) -> ExitCode {
        if !self.has_ended {
            return passed_on(self.tree.end());
        }
        let why = match self.why {
            Why::Lost => "was lost",
            Why::Recalled => "is wanted back",
            Why::Orphaned => "has no guard any more",
        };
        self.log.write(&format!("lease \"{}\" {why}, so the command was ended", task.lease));
        ExitCode::from(EXIT_LOST)
    }
}
