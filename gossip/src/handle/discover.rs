//! A pool as the source of a tower load balancer's endpoints, which replaces those that fail.
//!
//! A balancer drops a service whose `poll_ready` fails, and tells its source nothing. So each
//! service is wrapped in an [`Endpoint`], which reports when it is dropped.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use futures_core::Stream;
use tokio::sync::mpsc;
use tokio::time::{Instant, Sleep, sleep_until};
use tower::load::Load;
use tower::{Service, discover};

use super::suspect_gate::SuspectGate;
use super::{ChangeStream, Pool};
use crate::NodeId;
use crate::core::driver_api::pool::{Change, Peer};
use crate::driver::error::Stopped;

/// The pause before the first replacement: hardly noticed by requests, yet too long to spin.
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// The longest pause, and so the longest that a member gets no traffic after it has recovered. A
/// service that has lasted this long starts the backoff anew, which cannot make attempts frequent.
const PAUSE_MAX: Duration = Duration::from_secs(5);

impl Pool {
    /// The pool as a [`tower::discover::Discover`], with one service for each member, keyed by its
    /// name. Services that fail are replaced.
    ///
    /// `connect` makes the service of a member when it is added, and again when it is
    /// [updated](Change::Updated). It must not block, so return a service that connects lazily.
    /// The old service is removed first if the member has restarted or moved, or has changed an
    /// entry that the pool requires [`with_key`](super::PoolBuilder::with_key). After any other
    /// update, the balancer may use the old service until the new one is ready.
    ///
    /// While a member is [suspected](Peer::is_suspected), its service is kept but is not ready, so
    /// requests avoid it without waiting for the hold time. If more than half of the pool is
    /// suspected, all services stay ready.
    ///
    /// A balancer drops a service whose `poll_ready` fails. If the member is still in the pool,
    /// `connect` is then called again after 100 ms. That pause doubles up to 5 s, until a service
    /// has lasted for 5 s or the member is updated.
    ///
    /// **While the pool is empty, a balancer waits for a member**, so put a timeout around each
    /// call, including the wait for readiness. The last member empties its own pool when it drains.
    ///
    /// When the node stops, all services are removed, and from then on every item is the error
    /// [`Stopped`], so that every call to the balancer fails.
    ///
    /// ```
    /// use gossip::Node;
    /// use std::time::Duration;
    /// use tokio::time::timeout;
    /// use tower::balance::p2c::Balance;
    /// use tower::load::Constant;
    /// use tower::{ServiceExt as _, service_fn};
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), tower::BoxError> {
    /// let node = Node::builder("demo", "n1")
    ///     .metadata("url", "http://10.0.0.1:8080")
    ///     .start_on_thread()
    ///     .await?;
    /// let pool = node.pool().with_key("url").build().await?;
    /// let backends = pool.discover(|peer| {
    ///     let url = peer.value("url").unwrap_or_default().to_owned();
    ///     // Your HTTP or gRPC client goes here.
    ///     service_fn(move |path: &str| {
    ///         std::future::ready(Ok::<_, tower::BoxError>(format!("{url}{path}")))
    ///     })
    /// });
    /// let balancer = Balance::new(Constant::new(backends, 0));
    /// let response = timeout(Duration::from_secs(5), balancer.oneshot("/users")).await??;
    /// assert_eq!(response, "http://10.0.0.1:8080/users");
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// A tonic client also needs `map_err` and `BoxCloneSyncService` around the balancer, as
    /// `examples/tonic` in the repository shows.
    ///
    /// # Panics
    ///
    /// The pauses use tokio's timer, so poll the balancer in a tokio runtime that has time enabled.
    pub fn discover<S, F: FnMut(&Peer) -> S>(&self, connect: F) -> Discover<F> {
        let (report_drop, drops) = mpsc::unbounded_channel();
        Discover {
            changes: self.changes().stream(),
            pool: self.clone(),
            successor: None,
            connect,
            offers: BTreeMap::new(),
            serial: 0,
            report_drop,
            drops,
            retries: BTreeSet::new(),
            timer: None,
        }
    }
}

/// The members of a pool as services that are replaced when they fail. Created by
/// [`Pool::discover`].
pub struct Discover<F> {
    changes: ChangeStream,
    pool: Pool,
    /// A member whose old service has just been removed, and whose new one comes next.
    successor: Option<Peer>,
    connect: F,
    /// The newest service of each member. What happens to earlier ones does not matter.
    offers: BTreeMap<NodeId, Offer>,
    /// The number of services made so far.
    serial: u64,
    /// Each service sends one message, so this holds no more than the balancer has held.
    report_drop: mpsc::UnboundedSender<(Instant, ServiceId)>,
    drops: mpsc::UnboundedReceiver<(Instant, ServiceId)>,
    /// When to replace which service.
    retries: BTreeSet<(Instant, ServiceId)>,
    /// Made at the first failure.
    timer: Option<Pin<Box<Sleep>>>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct ServiceId {
    member: NodeId,
    serial: u64,
}

struct Offer {
    peer: Peer,
    serial: u64,
    made: Instant,
    /// The pause between the latest failure and its replacement. Zero before the first.
    pause: Duration,
}

/// `connect` is never pinned.
impl<F> Unpin for Discover<F> {}

impl<S, F: FnMut(&Peer) -> S> Discover<F> {
    fn offer(&mut self, peer: Peer, pause: Duration) -> discover::Change<NodeId, Endpoint<S>> {
        self.serial += 1;
        let (member, serial) = (peer.id().clone(), self.serial);
        let endpoint = Endpoint {
            service: (self.connect)(&peer),
            gate: SuspectGate::new(member.clone(), self.pool.snapshots.clone()),
            id: ServiceId { member: member.clone(), serial },
            report_drop: self.report_drop.clone(),
        };
        self.offers.insert(member.clone(), Offer { peer, serial, made: Instant::now(), pause });
        discover::Change::Insert(member, endpoint)
    }

    /// Whether a service that was made for `before` may no longer reach the member.
    fn has_moved(&self, before: &Peer, after: &Peer) -> bool {
        before.identity() != after.identity()
            || before.addr() != after.addr()
            || self.pool.filter.required_keys().any(|key| before.value(key) != after.value(key))
    }

    /// The offer of this service, unless its member was removed or updated since.
    fn current(&mut self, id: &ServiceId) -> Option<&mut Offer> {
        self.offers.get_mut(&id.member).filter(|offer| offer.serial == id.serial)
    }

    fn schedule_retries(&mut self, cx: &mut Context<'_>) {
        while let Poll::Ready(Some((dropped, id))) = self.drops.poll_recv(cx) {
            let Some(offer) = self.current(&id) else { continue };
            if dropped.duration_since(offer.made) >= PAUSE_MAX {
                offer.pause = Duration::ZERO;
            }
            offer.pause = (offer.pause * 2).clamp(PAUSE_MIN, PAUSE_MAX);
            let due = dropped + offer.pause;
            self.retries.insert((due, id));
        }
    }

    /// Waits until a service is to be replaced, and returns its member and the pause it has had.
    fn poll_retry(&mut self, cx: &mut Context<'_>) -> Poll<(Peer, Duration)> {
        while let Some(&(due, _)) = self.retries.first() {
            let timer = self.timer.get_or_insert_with(|| Box::pin(sleep_until(due)));
            if timer.deadline() != due {
                timer.as_mut().reset(due);
            }
            ready!(timer.as_mut().poll(cx));
            let Some((_, id)) = self.retries.pop_first() else { break };
            if let Some(offer) = self.current(&id) {
                return Poll::Ready((offer.peer.clone(), offer.pause));
            }
        }
        Poll::Pending
    }
}

/// tower implements its `Discover` for every stream of this kind.
impl<S, F: FnMut(&Peer) -> S> Stream for Discover<F> {
    type Item = Result<discover::Change<NodeId, Endpoint<S>>, Stopped>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some(peer) = self.successor.take() {
            return Poll::Ready(Some(Ok(self.offer(peer, Duration::ZERO))));
        }
        // Changes come first, so that no service is made for a member that has left the pool.
        let item = match Pin::new(&mut self.changes).poll_next(cx) {
            // tower would keep using the old service until the new one is ready.
            Poll::Ready(Some(Change::Updated { before, after }))
                if self.has_moved(&before, &after) =>
            {
                self.successor = Some(after);
                Ok(discover::Change::Remove(before.id().clone()))
            }
            Poll::Ready(Some(Change::Added(peer) | Change::Updated { after: peer, .. })) => {
                Ok(self.offer(peer, Duration::ZERO))
            }
            Poll::Ready(Some(Change::Removed(peer))) => {
                self.offers.remove(peer.id());
                Ok(discover::Change::Remove(peer.id().clone()))
            }
            // If the stream ended, a balancer would wait for a service for ever.
            Poll::Ready(None) => Err(self.pool.node().why_stopped()),
            Poll::Pending => {
                self.schedule_retries(cx);
                let (peer, pause) = ready!(self.poll_retry(cx));
                Ok(self.offer(peer, pause))
            }
        };
        Poll::Ready(Some(item))
    }
}

impl<F> fmt::Debug for Discover<F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Discover").finish_non_exhaustive()
    }
}

/// The service of one member, from [`Pool::discover`]. It behaves like the service
/// that it wraps, but is not ready while the member is suspected. Dropping it asks for a
/// replacement.
#[derive(Debug)]
pub struct Endpoint<S> {
    service: S,
    gate: SuspectGate,
    id: ServiceId,
    report_drop: mpsc::UnboundedSender<(Instant, ServiceId)>,
}

impl<S: Service<Request>, Request> Service<Request> for Endpoint<S> {
    type Response = S::Response;
    type Error = S::Error;
    type Future = S::Future;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        ready!(self.gate.poll_open(cx));
        self.service.poll_ready(cx)
    }

    fn call(&mut self, request: Request) -> S::Future {
        self.service.call(request)
    }
}

impl<S: Load> Load for Endpoint<S> {
    type Metric = S::Metric;

    fn load(&self) -> S::Metric {
        self.service.load()
    }
}

impl<S> Drop for Endpoint<S> {
    fn drop(&mut self) {
        // This fails if the whole balancer is being dropped.
        _ = self.report_drop.send((Instant::now(), self.id.clone()));
    }
}
