//! The liveness check: whether the thread of the member still answers. It runs only on request.

use std::time::{Duration, Instant};

use gossip::Node;
use tokio::sync::watch;
use tokio::time::timeout;

use crate::task::spawn;

/// For how long the member may be silent.
const SILENCE_MAX: Duration = Duration::from_secs(5);
/// How long a check waits for the answer. Kubernetes gives a probe one second.
const ANSWER_WAIT: Duration = Duration::from_millis(500);

/// The question that waits for an answer, if there is one.
#[derive(Debug, Default)]
pub(crate) struct Liveness {
    asked: watch::Sender<Option<Instant>>,
}

impl Liveness {
    pub(crate) async fn check(&self, node: &Node) -> bool {
        let node = node.clone();
        self.answers(async move { _ = node.counters().await }).await
    }

    async fn answers(&self, answer: impl Future<Output = ()> + Send + 'static) -> bool {
        let now = Instant::now();
        let ask = |waiting: &mut Option<Instant>| {
            waiting.is_none().then(|| *waiting = Some(now)).is_some()
        };
        if self.asked.send_if_modified(ask) {
            let asked = self.asked.clone();
            spawn(async move {
                answer.await;
                asked.send_replace(None);
            });
        }
        let mut asked = self.asked.subscribe();
        let since = asked.borrow().unwrap_or(now);
        timeout(ANSWER_WAIT, asked.wait_for(Option::is_none)).await.is_ok()
            || since.elapsed() < SILENCE_MAX
    }
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use super::*;

    #[tokio::test]
    async fn only_a_long_silence_fails_the_check() {
        let check = Liveness::default();
        assert!(check.answers(ready(())).await);
        assert!(check.answers(pending()).await, "it may still answer");
        let long_ago =
            Instant::now().checked_sub(SILENCE_MAX).expect("the host has been up for longer");
        check.asked.send_replace(Some(long_ago));
        assert!(!check.answers(ready(())).await, "the first question still waits");
        check.asked.send_replace(None);
        assert!(check.answers(ready(())).await);
    }
}
