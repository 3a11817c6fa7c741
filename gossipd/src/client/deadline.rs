//! The time limit of a command, as a point in time that covers all of its steps.

use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};

use crate::failure::Failure;

/// How long after the deadline a request that is under way may still be answered. It lets a limit
/// of zero ask once, and lets the agent say why the time ran out.
const GRACE: Duration = Duration::from_secs(1);
/// The time between two attempts to reach an agent.
const RETRY_INTERVAL: Duration = Duration::from_millis(100);

/// When a command gives up, if ever.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Deadline(Option<Instant>);

impl Deadline {
    /// The deadline of a time limit that starts now. `None` means no limit.
    pub(crate) fn after(limit: Option<Duration>) -> Self {
        Self(limit.and_then(|limit| Instant::now().checked_add(limit)))
    }

    /// The time that is left. `None` if there is no limit.
    pub(crate) fn left(self) -> Option<Duration> {
        self.0.map(|at| at.saturating_duration_since(Instant::now()))
    }

    pub(crate) fn has_passed(self) -> bool {
        self.left() == Some(Duration::ZERO)
    }

    /// Shortens a duration so that it ends no later than the deadline.
    pub(crate) fn cap(self, duration: Duration) -> Duration {
        self.left().map_or(duration, |left| left.min(duration))
    }

    /// The deadline for a request that is sent now, and that the agent may work on for `extra`
    /// beyond the time that is left. Earlier steps do not count against its [`GRACE`].
    #[cfg(any(target_os = "linux", test))]
    pub(crate) fn extended(self, extra: Duration) -> Self {
        Self::after(self.left().map(|left| left.saturating_add(extra)))
    }

    /// Runs `work` until the deadline and its [`GRACE`] have passed. `None` if it has not finished
    /// by then.
    pub(crate) async fn run<T>(self, work: impl Future<Output = T>) -> Option<T> {
        let end = self.0.and_then(|at| at.checked_add(GRACE));
        let left = end.map_or(Duration::MAX, |end| end.saturating_duration_since(Instant::now()));
        timeout(left, work).await.ok()
    }

    /// Sleeps before another attempt. False, at once, if the deadline has passed.
    pub(crate) async fn pause_before_retry(self) -> bool {
        if self.has_passed() {
            return false;
        }
        sleep(self.cap(RETRY_INTERVAL)).await;
        true
    }

    /// Repeats `attempt` until the deadline for as long as it fails
    /// [temporarily](Failure::is_temporary), and returns its last result. Without a limit there is
    /// one attempt: a wrong `--socket` must not make a command wait for ever.
    pub(crate) async fn retry<T>(
        self,
        mut attempt: impl AsyncFnMut() -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        loop {
            let result = attempt().await;
            let repeat = self.0.is_some() && result.as_ref().is_err_and(Failure::is_temporary);
            if !repeat || !self.pause_before_retry().await {
                return result;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use super::*;
    use crate::answer::Problem;

    const SECOND: Duration = Duration::from_secs(1);

    #[tokio::test(start_paused = true)]
    async fn the_grace_is_granted_once_for_all_steps() {
        let (start, deadline) = (Instant::now(), Deadline::after(Some(3 * SECOND)));
        assert_eq!(deadline.run(sleep(2 * SECOND)).await, Some(()));
        for _ in 0..3 {
            assert_eq!(deadline.run(pending::<()>()).await, None);
            assert_eq!(start.elapsed(), 3 * SECOND + GRACE);
        }
        assert_eq!(Deadline::after(Some(Duration::MAX)).left(), None);
    }

    #[tokio::test(start_paused = true)]
    async fn an_extended_deadline_has_its_whole_grace_after_a_slow_step() {
        let deadline = Deadline::after(Some(Duration::ZERO));
        sleep(GRACE / 2).await;
        let start = Instant::now();
        assert_eq!(deadline.extended(SECOND).run(pending::<()>()).await, None);
        assert_eq!(start.elapsed(), SECOND + GRACE);
        assert_eq!(Deadline::after(None).extended(SECOND).left(), None);
    }

    #[tokio::test(start_paused = true)]
    async fn only_temporary_failures_are_retried_and_only_until_the_deadline() {
        for (limit, problem, attempts_expected) in [
            (Some(SECOND), Problem::leaving(), 11),
            (Some(Duration::ZERO), Problem::leaving(), 1),
            (None, Problem::leaving(), 1),
            (Some(SECOND), Problem::invalid("no"), 1),
        ] {
            let mut attempts = 0;
            let attempt = async || {
                attempts += 1;
                Err::<(), _>(Failure::Refused(problem.clone()))
            };
            assert!(Deadline::after(limit).retry(attempt).await.is_err());
            assert_eq!(attempts, attempts_expected, "{limit:?}, {problem:?}");
        }
    }
}
