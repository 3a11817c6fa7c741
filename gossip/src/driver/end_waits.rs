//! The callers that wait for an incarnation of a member to end.
//!
//! The task looks at them when it is awake anyway, which is at least once an interval.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::sync::oneshot;

use super::level_waits::PAUSE_PER_WAIT;
use crate::core::driver_api::{Ending, Presence, REQUESTS_MAX, Subject};
use crate::core::{Node as Core, Now};
use crate::{Incarnation, NodeId};

/// For how many intervals a member must be missing from the list to count as absent. A member that
/// has just joined elsewhere, or the view with its death, may still be on its way. A request for a
/// verdict is repeated after the same time.
const ABSENT_INTERVALS: u32 = 10;
/// The least number of intervals between two batches of requests. A batch is as large as the voters
/// can take, and they need about this long for it.
const BATCH_INTERVALS: u32 = 3;

/// What a handle waits for.
#[derive(Debug)]
pub(crate) struct Request {
    pub(crate) member: NodeId,
    pub(crate) incarnation: Incarnation,
    pub(crate) answer: oneshot::Sender<Ending>,
}

#[derive(Debug, Default)]
pub(super) struct EndWaits {
    /// Many callers may wait for the same incarnation, as when each job of a worker has a task.
    waits: BTreeMap<Subject, Wait>,
    pause_until: Duration,
    next_batch: Duration,
}

#[derive(Debug, Default)]
struct Wait {
    answers: Vec<oneshot::Sender<Ending>>,
    /// While this node has the member list without the member in it: when the member counts as
    /// absent, or the request for a verdict is to be repeated.
    absent_at: Option<Duration>,
}

impl EndWaits {
    pub(super) fn add(&mut self, core: &Core, now: Duration, request: Request) {
        let Request { member, incarnation, answer } = request;
        let (subject, mut new) = (Subject { id: member, incarnation }, Wait::default());
        if let Some(ending) = new.poll(core, now, &subject) {
            // The caller may have stopped waiting.
            _ = answer.send(ending);
            return;
        }
        let answers = &mut self.waits.entry(subject).or_insert(new).answers;
        if answers.len() == answers.capacity() {
            answers.retain(|answer| !answer.is_closed());
            // So that the next scan is as far away as this one was long.
            answers.reserve(answers.len());
        }
        answers.push(answer);
    }

    /// Asks the voters about the members that have been absent longest. Only their verdict keeps an
    /// incarnation from returning. The clock is read only if there are any waits.
    pub(super) fn request_verdicts(&mut self, core: &mut Core, clock: impl FnOnce() -> Now) {
        if self.waits.is_empty() {
            return;
        }
        let (now, interval) = (clock(), core.config().interval());
        if now.boot < self.next_batch {
            return;
        }
        self.next_batch = now.boot + BATCH_INTERVALS * interval;
        let is_due = |wait: &Wait| wait.absent_at.is_some_and(|at| at <= now.boot);
        let mut due = Vec::from_iter(self.waits.iter_mut().filter(|(_, wait)| is_due(wait)));
        due.sort_by_key(|(_, wait)| wait.absent_at);
        for (subject, wait) in due.into_iter().take(REQUESTS_MAX) {
            if core.presence(subject, now.boot)
                == (Presence::Unlisted { can_request_verdict: true })
            {
                wait.absent_at = Some(now.boot + ABSENT_INTERVALS * interval);
                core.request_verdict(now, subject);
            }
        }
    }

    /// Answers the waits that are over. The clock is read only if there are any waits.
    pub(super) fn refresh(&mut self, core: &Core, clock: impl FnOnce() -> Duration) {
        if self.waits.is_empty() {
            return;
        }
        let now = clock();
        if now < self.pause_until {
            return;
        }
        self.waits.retain(|subject, wait| {
            if let Some(ending) = wait.poll(core, now, subject) {
                wait.answers.drain(..).for_each(|answer| _ = answer.send(ending));
            }
            while wait.answers.pop_if(|answer| answer.is_closed()).is_some() {}
            !wait.answers.is_empty()
        });
        self.pause_until = now + PAUSE_PER_WAIT.mul_f64(self.waits.len() as f64);
    }
}

impl Wait {
    fn poll(&mut self, core: &Core, now: Duration, subject: &Subject) -> Option<Ending> {
        match core.presence(subject, now) {
            Presence::Ended(ending) => Some(ending),
            Presence::MayRun => {
                self.absent_at = None;
                None
            }
            Presence::Unlisted { can_request_verdict } => {
                let absent_at = now + ABSENT_INTERVALS * core.config().interval();
                let is_absent = now >= *self.absent_at.get_or_insert(absent_at);
                (is_absent && !can_request_verdict).then_some(Ending::Absent)
            }
        }
    }
}
