//! Runs the commands that handles and background work send.

use std::sync::Arc;

use super::{Task, Wake};
use crate::driver::command::Command;
use crate::driver::error::StopReason;

/// The most commands run per iteration. More would let busy handles delay heartbeats and timers,
/// and fewer would spend a whole iteration on each few commands.
const COMMANDS_MAX: usize = 64;

impl Task {
    /// Runs the command that ended the wait, and those that are queued behind it.
    pub(super) fn run_commands(&mut self, wake: Wake) -> Option<StopReason> {
        let mut next = match wake {
            Wake::Error(error) => return Some(StopReason::Socket(Arc::new(error))),
            Wake::NoHandles => return Some(StopReason::Shutdown),
            Wake::Command(command) => Some(command),
            Wake::Alarm | Wake::Datagrams | Wake::Written(_) | Wake::Store(_) => None,
        };
        for _ in 0..COMMANDS_MAX {
            let Some(command) = next.take().or_else(|| self.handles.commands.try_recv().ok())
            else {
                break;
            };
            match command {
                Command::Call(call) => call(&mut self.core, self.clocks.now()),
                Command::Write(write) => self.writes.push(write),
                Command::Acquire(lease, answer) => {
                    self.leases.acquire(&mut self.core, lease, answer);
                }
                Command::Release(lease, answer) => {
                    // The caller may have stopped waiting.
                    _ = answer.send(self.leases.release(&mut self.core, &lease));
                }
                Command::SeedsResolved => self.seeds.apply_answers(&mut self.core, &self.clocks),
                Command::SetSeeds(seeds, answer) => {
                    let seeds = self.platform.resolve(seeds);
                    _ = answer.send(self.seeds.replace(seeds, &mut self.core, &self.clocks));
                }
                // Each iteration reconciles the handles.
                Command::Reconcile => {}
                Command::AwaitSent(released, done) => self.send_waits.add(released, done),
                Command::Leave => self.leases.begin_leave(&mut self.core),
                Command::ReadyFor(ttl, answer) => {
                    _ = answer.send(self.readiness.renew(&mut self.core, self.clocks.now(), ttl));
                }
                Command::Keys(request) => self.network.handle_keys(&self.core, request),
                Command::Feeds(request) => {
                    self.feeds.handle(&self.core, self.clocks.boot(), request);
                }
                Command::WaitForLevel(request) => {
                    self.level_waits.add(&self.core, self.clocks.boot(), request);
                }
                Command::WaitForEnd(request) => {
                    self.end_waits.add(&self.core, self.clocks.boot(), request);
                }
                Command::IsReplaced(question) => self.joining.add(question),
                Command::HandOver(pause, answer) => {
                    if let Some(reason) = self.hand_over(pause, answer) {
                        return Some(reason);
                    }
                }
                Command::Inherited(answer) => self.leases.send_inherited(answer),
                // The task stops once it has sent what the earlier commands have caused.
                Command::Shutdown => break,
            }
            // A write that need not wait keeps its place among the commands.
            self.run_writes();
        }
        None
    }

    /// Runs the writes of key/value state that the task has time for.
    pub(super) fn run_writes(&mut self) {
        while !self.writes.is_empty() {
            let now = self.clocks.now();
            let Some(write) = self.writes.pop(now.boot) else { break };
            write(&mut self.core, now);
        }
    }
}
