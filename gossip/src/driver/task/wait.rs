//! Waits for the next wake-up, and sets the alarm.

use std::future::poll_fn;
use std::io;
use std::task::Poll;
use std::time::{Duration, Instant};

use super::{Task, Wake};
use crate::driver::blocked_runtime::BlockDetector;

impl Task {
    /// Waits for a timer, a write, a datagram or a command. Timers are polled first, so that a flood cannot starve them.
    pub(super) async fn wait(&mut self) -> Wake {
        self.update_wakeups();
        if let Err(error) = self.set_alarm() {
            return Wake::Error(error);
        }
        let due = self.alarm_at;
        self.blocked.iter_mut().for_each(BlockDetector::begin_wait);
        let wake = poll_fn(|cx| {
            match self.alarm.poll(cx) {
                Poll::Ready(Ok(())) => {
                    self.alarm_at = None;
                    return Poll::Ready(Wake::Alarm);
                }
                Poll::Ready(Err(error)) => return Poll::Ready(Wake::Error(error)),
                Poll::Pending => {}
            }
            if let Poll::Ready(ok) = self.writer.poll(cx) {
                return Poll::Ready(Wake::Written(ok));
            }
            if let Some(Poll::Ready(reply)) = self.store.as_mut().map(|store| store.poll(cx)) {
                return Poll::Ready(Wake::Store(reply));
            }
            match self.link.poll_readable(cx) {
                Poll::Ready(Ok(())) => return Poll::Ready(Wake::Datagrams),
                Poll::Ready(Err(error)) => return Poll::Ready(Wake::Error(error)),
                Poll::Pending => {}
            }
            self.handles.commands.poll_recv(cx).map(|command| command.map_or(Wake::NoHandles, Wake::Command))
        })
        .await;
        if let (Wake::Alarm, Some(due), Some(blocked)) = (&wake, due, &mut self.blocked) {
            blocked.woken(due, self.clocks.boot());
        }
        wake
    }

    /// Decides whether heartbeats wake the task, or stay queued until something else does.
    fn update_wakeups(&mut self) {
        let now = self.clocks.boot();
        let may_defer =
            self.wakeups.may_defer(now, self.link.can_defer() && self.core.heartbeats_can_wait(now));
        if let Err(error) = self.link.set_watched(!may_defer) {
            // The OS cannot register the socket now. Until the next attempt, it is enough to read it whenever a timer fires.
            tracing::debug!(%error, "gossip.socket_not_watched");
        }
    }

    /// Resets the alarm if it would fire too late. An alarm that would fire too early is left alone until it is nearly due,
    /// because the deadline often moves again, for example with each heartbeat.
    fn set_alarm(&mut self) -> io::Result<()> {
        let now = self.clocks.boot();
        let lookup = self.seeds.can_change().then_some(self.lookup_due);
        let link = self.link.due().map(|due| now + due.saturating_duration_since(Instant::now()));
        // Only a stopped core has no timer, and the task never waits for one.
        let far = now + Duration::from_secs(3600);
        let watchdog = self.leases.next_watchdog_deadline();
        let feeds = self.feeds.due(&self.core);
        let wanted = [self.core.poll_timeout(), link, lookup, watchdog, feeds, self.rejoin_at]
            .into_iter()
            .flatten()
            .fold(far, Duration::min);
        let near = now + self.config.interval() / 8;
        if self.alarm_at.is_some_and(|at| at == wanted || (near < at && at < wanted)) {
            return Ok(());
        }
        self.alarm_at = Some(wanted);
        self.alarm.set(wanted, &self.clocks)
    }
}
