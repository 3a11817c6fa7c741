//! How many connections, streams and waiting requests the agent accepts.
//!
//! Each kind of [`Caller`] has its own [`Quota`]. Within one, everything that lasts long has a
//! limit, and these limits add up to less than the number of connections. So there is always room
//! for short calls, such as `lease check`.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::http::{Method, Request, StatusCode};
use gossip::log;
use percent_encoding::percent_decode_str;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::access::Caller;
use crate::answer::Problem;

const SOCKET_CONNECTIONS_MAX: usize = 1024;
const TCP_CONNECTIONS_MAX: usize = 256;
/// How many further connections get an error. Beyond that they are closed at once.
const REFUSALS_MAX: usize = 32;
const STREAMS_MAX: usize = 128;
/// Further streams for commands such as `leave` and `voters`, which read their outcome from the
/// events.
const URGENT_STREAMS_MAX: usize = 16;
/// Requests that wait for a lease or its release. The first for each lease does not count, so one
/// busy lease blocks no other.
const WAITERS_MAX: usize = 256;
/// Requests whose body is a large value of key/value state. Each takes up to 1 MiB while it
/// arrives.
const LARGE_BODIES_MAX: usize = 16;
/// Room for all connections, and for the member's own sockets and files.
const OPEN_FILES: u64 = 4096;

// Each lease can have a holder, a first request for it, and a first request for its release.
const _: () = {
    let long =
        STREAMS_MAX + URGENT_STREAMS_MAX + WAITERS_MAX + 3 * gossip::voters::View::LEASES_MAX;
    assert!(long + 128 <= SOCKET_CONNECTIONS_MAX && STREAMS_MAX + 128 <= TCP_CONNECTIONS_MAX);
};

/// Raises the soft limit on open files, which is often 1,024, so that connections cannot keep a
/// voter from writing its state.
pub(super) fn raise_open_files() {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    if current.is_none_or(|current| current >= OPEN_FILES) {
        return;
    }
    let raised = maximum.map_or(OPEN_FILES, |maximum| maximum.min(OPEN_FILES));
    if setrlimit(Resource::Nofile, Rlimit { current: Some(raised), maximum }).is_err()
        || raised < OPEN_FILES
    {
        log::defer(move || {
            tracing::warn!(
                "many clients could use up this process's open files: raise its limit to {OPEN_FILES} \
             (LimitNOFILE, ulimit -n)"
            );
        });
    }
}

/// What one kind of caller may have open.
#[derive(Debug)]
pub(super) struct Quota {
    pub(super) caller: Caller,
    connections_max: usize,
    connections: Arc<Semaphore>,
    refusals: Arc<Semaphore>,
    streams: Arc<Semaphore>,
    urgent_streams: Arc<Semaphore>,
    large_bodies: Arc<Semaphore>,
    waiters: Mutex<BTreeMap<Wait, usize>>,
}

impl Quota {
    pub(super) fn new(caller: Caller) -> Arc<Self> {
        let connections_max = match caller {
            Caller::Owner | Caller::Group => SOCKET_CONNECTIONS_MAX,
            Caller::Loopback | Caller::Outside => TCP_CONNECTIONS_MAX,
        };
        let permits = |count| Arc::new(Semaphore::new(count));
        Arc::new(Self {
            caller,
            connections_max,
            connections: permits(connections_max),
            refusals: permits(REFUSALS_MAX),
            streams: permits(STREAMS_MAX),
            urgent_streams: permits(if caller == Caller::Owner { URGENT_STREAMS_MAX } else { 0 }),
            large_bodies: permits(LARGE_BODIES_MAX),
            waiters: Mutex::default(),
        })
    }

    /// A permit for a connection, with the error that is its only answer if there are too many.
    /// `None` if it must be closed at once.
    pub(super) fn connection(&self) -> Option<(OwnedSemaphorePermit, Option<Problem>)> {
        if let Some(permit) = acquire(&self.connections) {
            return Some((permit, None));
        }
        let message = format!("{} connections are open already: close some", self.connections_max);
        Some((acquire(&self.refusals)?, Some(full("connections", message))))
    }

    pub(super) fn stream(&self, urgent: bool) -> Result<OwnedSemaphorePermit, Problem> {
        acquire(&self.streams)
            .or_else(|| acquire(&self.urgent_streams).filter(|_| urgent))
            .ok_or_else(|| {
                full(
                    "streams",
                    format!("{STREAMS_MAX} streams are open already: close some, or share one"),
                )
            })
    }

    pub(super) fn large_body(&self) -> Result<OwnedSemaphorePermit, Problem> {
        acquire(&self.large_bodies).ok_or_else(|| {
            full(
                "connections",
                format!("{LARGE_BODIES_MAX} large values are arriving already: try again later"),
            )
        })
    }

    pub(super) fn waiter(self: &Arc<Self>, wait: Wait) -> Result<Waiter, Problem> {
        let mut waiters = self.waiters();
        if waiters.contains_key(&wait)
            && waiters.values().sum::<usize>() - waiters.len() >= WAITERS_MAX
        {
            return Err(full(
                "connections",
                format!("{WAITERS_MAX} requests wait for leases already: try again later"),
            ));
        }
        *waiters.entry(wait.clone()).or_default() += 1;
        Ok(Waiter { quota: self.clone(), wait })
    }

    fn waiters(&self) -> MutexGuard<'_, BTreeMap<Wait, usize>> {
        self.waiters.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn acquire(permits: &Arc<Semaphore>) -> Option<OwnedSemaphorePermit> {
    permits.clone().try_acquire_owned().ok()
}

fn full(error: &str, message: String) -> Problem {
    Problem::new(StatusCode::SERVICE_UNAVAILABLE, error, message)
}

/// What a request may wait for without a limit, with the name of the lease.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Wait {
    Grant(String),
    Release(String),
}

impl Wait {
    pub(super) fn of<B>(request: &Request<B>) -> Option<Self> {
        let lease = request.uri().path().strip_prefix("/v1/leases/")?;
        let lease = percent_decode_str(lease).decode_utf8_lossy().into_owned();
        // A holder that gives its own lease back does not wait for anything.
        let is_holder = request
            .uri()
            .query()
            .unwrap_or_default()
            .split('&')
            .any(|pair| pair.starts_with("id="));
        match *request.method() {
            Method::POST => Some(Self::Grant(lease)),
            Method::DELETE if !is_holder => Some(Self::Release(lease)),
            _ => None,
        }
    }
}

/// Counts a request as waiting until it is dropped.
#[derive(Debug)]
pub(super) struct Waiter {
    quota: Arc<Quota>,
    wait: Wait,
}

impl Drop for Waiter {
    fn drop(&mut self) {
        let mut waiters = self.quota.waiters();
        match waiters.get_mut(&self.wait) {
            Some(count) if *count > 1 => *count -= 1,
            _ => _ = waiters.remove(&self.wait),
        }
    }
}
