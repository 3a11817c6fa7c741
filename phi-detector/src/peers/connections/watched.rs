//! One connection of a set, with its timer.

use super::shared::Shared;
use crate::peers::peer_set::Peer;
use crate::time::from_ns;
use crate::{Heartbeat, TooManyPeers};
use std::boxed::Box;
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, Waker, ready};
use std::time::Duration;
use tokio::task::coop;
use tokio::time::{Sleep, sleep_until};

/// A timer may fire this late without any pause. The timers of Windows are 16 ms apart.
const TIMER_SLACK_NS: u64 = 20_000_000;
/// The shortest wait for which tokio looks for I/O events.
const IO_WAIT_NS: u64 = 1_000_000;

/// One connection of a [`ConnectionSet`](super::ConnectionSet). Dropping it stops the watching.
#[derive(Debug)]
// The fields that every message needs come first, so that they share few cache lines.
#[repr(C)]
pub struct WatchedConnection {
    shared: Arc<Shared>,
    silence: Silence,
    /// When the task last waited for a suspicion, and so presumably for a message too.
    listened_ns: Option<u64>,
    /// When the caller last expected a delay, until a heartbeat shows that the delay is over.
    delayed_ns: Option<u64>,
    timer: Timer,
    peer: Peer,
}

/// How far the present silence has got. This is kept when a wait is cancelled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Silence {
    Tolerated,
    /// The deadline passed while the task was not looking, so messages may still be waiting.
    InGrace {
        until_ns: u64,
    },
    /// The suspicion was reported. If the task asks again, it first gets to read until this time.
    Reported {
        until_ns: Option<u64>,
    },
}

impl WatchedConnection {
    pub(super) fn new(shared: Arc<Shared>) -> Result<Self, TooManyPeers> {
        let now_ns = shared.now_ns();
        let mut state = shared.lock_at(now_ns);
        state.add_connection()?;
        let peer = Peer::new(&mut state.model, now_ns);
        drop(state);
        Ok(Self {
            shared,
            peer,
            silence: Silence::Tolerated,
            listened_ns: None,
            delayed_ns: None,
            timer: Timer::default(),
        })
    }

    /// Records that a heartbeat, such as a WebSocket pong, has just arrived.
    pub fn heartbeat(&mut self) {
        let now_ns = self.end_silence();
        let model = &mut self.shared.lock_at(now_ns).model;
        self.peer.receive(Heartbeat::unnumbered(), model, now_ns);
        // A heartbeat that was already on its way says nothing about the delay.
        self.delayed_ns
            .take_if(|since_ns| now_ns.saturating_sub(*since_ns) > self.shared.interval_ns());
        if self.delayed_ns.is_some() {
            self.peer.excuse(model);
        }
    }

    /// Records that another message, or a part of one, has just arrived. This postpones the
    /// deadline, but [does not count as a heartbeat](crate::PeerSet::activity).
    pub fn activity(&mut self) {
        let now_ns = self.end_silence();
        if self.peer.record_activity(now_ns, self.shared.interval_ns()) {
            let model = &mut self.shared.lock_at(now_ns).model;
            self.peer.renew(model);
            if self.delayed_ns.is_some() {
                self.peer.excuse(model);
            }
        }
    }

    /// Tells the set that the server itself may delay the client's next heartbeat. Call it for a
    /// long write, behind which the pings queue, or for a long handler, during which none are sent.
    /// You can call it before or after either.
    ///
    /// The present silence gets [`Config::timeout_max`](crate::Config::timeout_max), or else the
    /// client's limit, and the set does not learn from it. That lasts until a heartbeat arrives
    /// more than an interval after the call, because an earlier one may have been on its way.
    pub fn expect_delay(&mut self) {
        let now_ns = self.shared.now_ns();
        self.delayed_ns = Some(now_ns);
        self.peer.excuse(&self.shared.lock_at(now_ns).model);
        if let Silence::InGrace { .. } = self.silence {
            self.silence = Silence::Tolerated;
        }
    }

    /// Notes that a message has arrived, and returns the time.
    fn end_silence(&mut self) -> u64 {
        let now_ns = self.shared.now_ns();
        // After a suspicion, the task waits only for a message.
        let was_away = matches!(self.silence, Silence::Reported { .. });
        self.silence = Silence::Tolerated;
        if let Some(listened_ns) = &mut self.listened_ns {
            // If the task was busy, the message may have waited, and that is not the client's
            // lateness.
            if !was_away && now_ns.saturating_sub(*listened_ns) > self.shared.interval_ns() / 4 {
                self.peer.disregard_gap();
            }
            *listened_ns = now_ns;
        }
        now_ns
    }

    /// Waits until the client is suspected.
    ///
    /// Use this in a `biased` `select!`, after the branch that reads from the connection. A client
    /// whose message is waiting is then never disconnected, even after a long handler or a pause of
    /// the server. If the deadline has passed meanwhile, this method waits once more for as long as
    /// it is late: at least a quarter of an interval, and at most one timeout.
    ///
    /// If you keep the connection, its next message ends the suspicion. Until then this method
    /// returns almost at once, so disable its branch, as in `() = client.suspected(), if !is_away`.
    ///
    /// # Cancel safety
    ///
    /// This method is safe to cancel. No suspicion is lost, and the timeout does not start again.
    ///
    /// # Panics
    ///
    /// Like `tokio::time::sleep`, outside a tokio runtime that has its timers enabled.
    pub async fn suspected(&mut self) {
        let mut wait = Wait { connection: self, has_begun: false };
        poll_fn(move |cx| wait.poll(cx)).await;
    }

    /// `has_waited` says that this is not the first poll of a wait.
    fn poll_suspected(&mut self, cx: &mut Context<'_>, has_waited: bool) -> Poll<()> {
        loop {
            let until_ns = match &mut self.silence {
                Silence::Tolerated => self.peer.deadline_ns(),
                Silence::InGrace { until_ns } => *until_ns,
                Silence::Reported { until_ns } => {
                    *until_ns.get_or_insert_with(|| self.shared.now_ns() + IO_WAIT_NS)
                }
            };
            ready!(self.timer.poll_until(cx, &self.shared, until_ns));
            let now_ns = self.shared.now_ns();
            let model = &mut self.shared.lock_at(now_ns).model;
            if self.silence == Silence::Tolerated {
                if self.peer.extend_timeout(model) {
                    continue;
                }
                let late_ns = now_ns.saturating_sub(until_ns);
                if !has_waited || late_ns > TIMER_SLACK_NS {
                    let least_ns = IO_WAIT_NS.max(self.shared.interval_ns() / 4);
                    let grace_ns = late_ns.min(self.peer.timeout_ns(model)).max(least_ns);
                    self.silence = Silence::InGrace { until_ns: now_ns + grace_ns };
                    continue;
                }
            }
            self.peer.give_up(model);
            self.silence = Silence::Reported { until_ns: None };
            return Poll::Ready(());
        }
    }

    /// How long the present silence may last before the client is suspected, for example for
    /// metrics.
    pub fn timeout(&self) -> Duration {
        from_ns(self.peer.timeout_ns(&self.shared.lock_at(self.shared.now_ns()).model))
    }

    /// The client's present [suspicion level](crate::PeerSet::phi).
    #[doc(alias = "level")]
    pub fn phi(&self) -> f64 {
        let now_ns = self.shared.now_ns();
        self.peer.level(&self.shared.lock_at(now_ns).model, now_ns)
    }
}

impl Drop for WatchedConnection {
    fn drop(&mut self) {
        let mut state = self.shared.lock();
        self.peer.give_up(&mut state.model);
        state.remove_connection();
    }
}

/// A timer that is moved only when it has fired or must fire sooner, so that most messages leave it
/// alone. It is created at the first wait, on the runtime that waits.
#[derive(Debug, Default)]
struct Timer {
    sleep: Option<Pin<Box<Sleep>>>,
    due_ns: u64,
    /// The task that `sleep` will wake.
    waker: Option<Waker>,
}

impl Timer {
    fn poll_until(&mut self, cx: &mut Context<'_>, shared: &Shared, until_ns: u64) -> Poll<()> {
        // With many connections, `sleep` is seldom in the cache, and the clock is cheaper.
        let is_set = self.waker.as_ref().is_some_and(|waker| waker.will_wake(cx.waker()));
        if is_set && self.due_ns <= until_ns && shared.now_ns() < self.due_ns {
            return Poll::Pending;
        }
        let poll = self.poll_sleep(cx, shared, until_ns);
        // Without budget, `sleep` is pending before it has taken the waker.
        self.waker =
            (poll.is_pending() && coop::has_budget_remaining()).then(|| cx.waker().clone());
        poll
    }

    fn poll_sleep(&mut self, cx: &mut Context<'_>, shared: &Shared, until_ns: u64) -> Poll<()> {
        let sleep = self.sleep.get_or_insert_with(|| {
            self.due_ns = until_ns;
            Box::pin(sleep_until(shared.instant(until_ns)))
        });
        if self.due_ns < until_ns {
            ready!(sleep.as_mut().poll(cx));
        }
        if self.due_ns != until_ns {
            self.due_ns = until_ns;
            sleep.as_mut().reset(shared.instant(until_ns));
        }
        sleep.as_mut().poll(cx)
    }
}

/// One call of [`WatchedConnection::suspected`]. It notes the time at which it ends or is
/// cancelled.
struct Wait<'a> {
    connection: &'a mut WatchedConnection,
    has_begun: bool,
}

impl Wait<'_> {
    fn poll(&mut self, cx: &mut Context<'_>) -> Poll<()> {
        self.connection.poll_suspected(cx, std::mem::replace(&mut self.has_begun, true))
    }
}

impl Drop for Wait<'_> {
    fn drop(&mut self) {
        self.connection.listened_ns = Some(self.connection.shared.now_ns());
    }
}
