//! Waits for the next wake-up.

use std::future::poll_fn;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use super::{Task, Wake};

/// The deadline if nothing is due. Its value does not matter: only a stopped core has no timer, and
/// the task never waits for one.
const WAIT_MAX: Duration = Duration::from_hours(1);

impl Task {
    /// Waits for a timer, a write, a datagram or a command.
    pub(super) async fn wait(&mut self) -> Wake {
        self.network.update_wakeups(&self.core, self.clocks.boot());
        let now = self.clocks.boot();
        self.writes.note_work(now);
        if let Err(error) = self.timer.set(now, self.next_deadline(now), &self.clocks) {
            return Wake::Error(error);
        }
        self.timer.begin_wait();
        let wake = poll_fn(|cx| self.poll_wake(cx)).await;
        self.writes.note_idle(self.clocks.boot());
        wake
    }

    fn poll_wake(&mut self, cx: &mut Context<'_>) -> Poll<Wake> {
        // The timer is polled first, so that a flood cannot starve it.
        match self.timer.poll(cx, &self.clocks) {
            Poll::Ready(Ok(())) => return Poll::Ready(Wake::Alarm),
            Poll::Ready(Err(error)) => return Poll::Ready(Wake::Error(error)),
            Poll::Pending => {}
        }
        if let Poll::Ready(ok) = self.writer.poll(cx) {
            return Poll::Ready(Wake::Written(ok));
        }
        if let Some(store) = &mut self.store
            && let Poll::Ready(reply) = store.poll(cx)
        {
            return Poll::Ready(Wake::Store(reply));
        }
        match self.network.poll_readable(cx) {
            Poll::Ready(Ok(())) => return Poll::Ready(Wake::Datagrams),
            Poll::Ready(Err(error)) => return Poll::Ready(Wake::Error(error)),
            Poll::Pending => {}
        }
        let command = ready!(self.handles.commands.poll_recv(cx));
        Poll::Ready(command.map_or(Wake::NoHandles, Wake::Command))
    }

    /// The earliest time at which any part of the task has something to do.
    fn next_deadline(&self, now: Duration) -> Duration {
        let deadlines = [
            self.seeds.due(),
            self.network.due(now),
            self.leases.due(),
            self.feeds.due(&self.core),
            self.readiness.due(),
            self.core.poll_timeout(),
            self.writes.due(),
            self.writer.due(),
        ];
        deadlines.into_iter().flatten().fold(now + WAIT_MAX, Duration::min)
    }
}
