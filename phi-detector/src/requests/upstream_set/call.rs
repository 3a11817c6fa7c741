//! Runs the attempts of one call. The balancer's lock is never held while a request is created,
//! polled or dropped. A call that succeeds at its first attempt also reads the clock outside the
//! lock, so the balancer may get the times of concurrent calls out of order.

use super::attempt::{Attempt, CallKind};
use super::balancer::{ATTEMPTS_MAX, Balancer, Repeat};
use core::future::poll_fn;
use core::pin::Pin;
use core::task::{Context, Poll};
use std::boxed::Box;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::vec::Vec;
use tokio::time::{Instant, timeout_at};

/// Returns the first good result or else the last failure, or `None` if there is no upstream.
/// `may_repeat` picks the failures after which the call may be sent again.
pub(super) async fn run<K, C: Clone, F: Future>(
    balancer: &Mutex<Balancer<K, C>>,
    kind: CallKind,
    mut send: impl FnMut(C) -> F,
    is_unavailable: impl Fn(&F::Output) -> bool,
    may_repeat: impl Fn(&F::Output) -> bool,
) -> Option<F::Output> {
    let began = Instant::now();
    let (attempt, client) = lock(balancer).first_attempt(kind, began)?;
    let mut deadline = began + attempt.delay;
    let mut call = Call { balancer, attempts: Vec::from([attempt]) };
    let attempts = &mut call.attempts;
    let mut requests = [const { None }; ATTEMPTS_MAX];
    requests[0] = Some(Box::pin(send(client)));
    loop {
        let ended = timeout_at(deadline, poll_fn(|cx| poll_any(&mut requests, cx))).await;
        let (repeat, failure) = match ended {
            Ok((at, result)) if !is_unavailable(&result) => {
                let now = Instant::now();
                lock(balancer).record_response(attempts, &attempts[at], now);
                attempts.clear();
                return Some(result);
            }
            Ok((at, result)) => {
                let repeat = lock(balancer).record_failure(&mut attempts[at]);
                (may_repeat(&result).then_some(repeat), Some(result))
            }
            Err(_) => ((kind == CallKind::Hedged).then_some(Repeat::Hedge), None),
        };

        let next = {
            let mut balancer = lock(balancer);
            if let Some(left) = balancer.check_latest(attempts) {
                deadline = Instant::now() + left;
                continue;
            }
            repeat.and_then(|repeat| balancer.next_attempt(attempts, repeat))
        };
        if let Some((attempt, client)) = next {
            deadline = attempt.sent + attempt.delay;
            attempts.push(attempt);
            requests[attempts.len() - 1] = Some(Box::pin(send(client)));
        } else if attempts.iter().any(Attempt::is_waiting) {
            // The budget may grow meanwhile. Asking ever less often keeps a long outage cheap.
            deadline = Instant::now() + began.elapsed();
        } else {
            attempts.clear();
            return failure;
        }
    }
}

pub(super) fn lock<K, C>(balancer: &Mutex<Balancer<K, C>>) -> MutexGuard<'_, Balancer<K, C>> {
    // Only a key's or a client's own code can panic under the lock.
    balancer.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The attempts of a call that has no result yet.
struct Call<'a, K, C> {
    balancer: &'a Mutex<Balancer<K, C>>,
    attempts: Vec<Attempt>,
}

impl<K, C> Drop for Call<'_, K, C> {
    fn drop(&mut self) {
        if !self.attempts.is_empty() {
            lock(self.balancer).record_abandoned(&self.attempts);
        }
    }
}

/// Takes out a request that has ended, and returns its place and its result.
fn poll_any<F: Future>(
    requests: &mut [Option<Pin<Box<F>>>],
    cx: &mut Context<'_>,
) -> Poll<(usize, F::Output)> {
    for (at, place) in requests.iter_mut().enumerate() {
        if let Some(request) = place
            && let Poll::Ready(result) = request.as_mut().poll(cx)
        {
            *place = None;
            return Poll::Ready((at, result));
        }
    }
    Poll::Pending
}
