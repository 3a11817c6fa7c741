//! The async handle to a running node. It forwards requests to the node's task and contains no
//! protocol logic.
//!
//! Each subject has one file, with one `impl Node` block.

// The documentation shows `impl` blocks in the order of these modules. The blank lines keep rustfmt
// from sorting them.
mod start;

mod builder;

mod lifecycle;

mod members;

mod seeds;

mod events;

mod suspicion;

mod diagnostics;

mod metadata;

pub(crate) mod state;

mod lease;

mod voters;

mod handover;

pub(crate) mod exit;

mod clock;
mod closing;

mod keys;

mod monitoring;

mod tasks;

// These add no methods to `Node` or `Builder`.
mod error;
mod identify;
mod listen;
mod pool;

#[cfg(feature = "tower")]
mod discover;
#[cfg(feature = "stream")]
mod stream;
#[cfg(feature = "tower")]
mod suspect_gate;

pub use builder::Builder;
pub use clock::Clock;
pub use diagnostics::HeldOpinion;
#[cfg(feature = "tower")]
pub use discover::{Discover, Endpoint};
pub use error::{FlushError, NodeError};
pub use events::Events;
pub use lease::{Expired, HolderWatch, Lease, Permit};
pub use lifecycle::LeaveOutcome;
pub use members::Watch;
pub use pool::{Changes, Pool, PoolBuilder};
#[cfg(feature = "stream")]
pub use stream::{ChangeStream, EventStream, MemberStream};
pub use voters::ViewWatch;

use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use tokio::sync::{Semaphore, broadcast, mpsc, oneshot, watch};

use crate::core::{Node as Core, Now};
use crate::driver::exit::writer::ExitFiles;
use crate::driver::shared_status::SharedStatus;
use crate::driver::{Command, Status, ask};
use crate::error::{StopReason, Stopped};
use crate::lease::LeaseName;
use crate::{Event, NodeId, log};

/// A handle to a running node. Clones refer to the same node. See the [crate documentation](crate)
/// for an example.
///
/// When the last handle is dropped, the node stops as if it had crashed, and the other nodes
/// suspect it. Call [`leave`](Self::leave) first to avoid that. The drop logs a warning, and waits
/// up to 200 ms for the log's last lines. A [`Watch`], a [`Pool`] and a [`HolderWatch`] each hold a
/// handle too.
///
/// | subject | most used |
/// | --- | --- |
/// | [Starting and stopping](#starting-and-stopping) | [`builder`](Self::builder), [`ready`](Self::ready), [`leave`](Self::leave), [`shutdown`](Self::shutdown), [`stopped`](Self::stopped) |
/// | [Members and pools](#members-and-pools) | [`members`](Self::members), [`member`](Self::member), [`watch`](Self::watch), [`pool`](Self::pool) |
/// | [Events](#events) | [`events`](Self::events) |
/// | [Suspicion](#suspicion) | [`suspicion_level`](Self::suspicion_level), [`wait_for_suspicion`](Self::wait_for_suspicion), [`announce_pause`](Self::announce_pause) |
/// | [Diagnostics](#diagnostics-of-links-and-observers) | [`detector`](Self::detector), [`detectors`](Self::detectors), [`suspicion`](Self::suspicion), [`opinions`](Self::opinions), [`matrix`](Self::matrix) |
/// | [Identity, metadata and readiness](#identity-metadata-and-readiness) | [`id`](Self::id), [`addr`](Self::addr), [`set_metadata`](Self::set_metadata), [`set_ready`](Self::set_ready), [`set_draining`](Self::set_draining) |
/// | [State and broadcasts](#state-and-broadcasts) | [`state`](Self::state), [`broadcast`](Self::broadcast) |
/// | [Leases](#leases) | [`acquire`](Self::acquire), [`release`](Self::release), [`holder`](Self::holder), [`watch_holder`](Self::watch_holder) |
/// | [Voters and verdicts](#voters-and-verdicts) | [`view`](Self::view), [`verdict`](Self::verdict), [`quorum_status`](Self::quorum_status), [`is_cut_off`](Self::is_cut_off), [`has_current_view`](Self::has_current_view), [`voter_health`](Self::voter_health), [`change_voters`](Self::change_voters) |
/// | [Handover](#handover) | [`hand_over`](Self::hand_over), [`inherited_leases`](Self::inherited_leases) |
/// | [Exit notices](#exit-notices) | [`begin_external_work`](Self::begin_external_work) |
/// | [Clocks](#clocks) | [`clock`](Self::clock) |
/// | [Encryption](#encryption) | [`keys`](Self::keys), [`reload_keys`](Self::reload_keys) |
/// | [Monitoring](#monitoring) | [`metrics`](Self::metrics), [`counters`](Self::counters), [`report`](Self::report) |
/// | [Tasks](#tasks) | [`spawn_on_host`](Self::spawn_on_host) |
///
/// # Errors
///
/// Once the node has stopped, fallible methods return [`Stopped`] or [`NodeError::Stopped`]. Each
/// method lists its other errors.
///
/// # Cancel safety
///
/// Dropping a future never harms the node. Unless the method says otherwise, the requested change
/// may or may not take effect.
#[derive(Debug, Clone)]
pub struct Node {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    id: NodeId,
    addr: SocketAddr,
    commands: mpsc::Sender<Command>,
    /// Limits the writes of key/value state that wait in the task.
    write_slots: Arc<Semaphore>,
    /// Set to stop the node.
    shutdown: watch::Sender<bool>,
    /// Weak, so that subscriptions end when the task drops its sender.
    events: broadcast::WeakSender<Event>,
    /// A subscription created before the task started, for the first caller of `events`.
    first_events: Mutex<Option<broadcast::Receiver<Event>>>,
    status: watch::Receiver<Status>,
    shared_status: Arc<SharedStatus>,
    exit_files: Option<Arc<ExitFiles>>,
    span: tracing::Span,
    is_virtual: bool,
}

impl Drop for Shared {
    fn drop(&mut self) {
        // A test network drops the handles of a host that it crashes.
        if self.is_virtual {
            return;
        }
        closing::add(self.status.clone());
        if !self.commands.is_closed() && !*self.shutdown.borrow() {
            let advice = "the node stops because its last handle was dropped, and the other nodes \
                          see a crash: keep a clone of the Node, or await Node::leave first";
            let span = self.span.clone();
            log::defer(move || tracing::warn!(parent: &span, advice, "gossip.dropped"));
        }
        // The program may be about to exit.
        log::flush_blocking();
    }
}

impl Node {
    /// Sends a command to the task, and waits for the answer.
    async fn request<R>(
        &self,
        command: impl FnOnce(oneshot::Sender<R>) -> Command,
    ) -> Result<R, Stopped> {
        match ask(&self.shared.commands, command).await {
            Some(answer) => Ok(answer),
            // The task is ending, and publishes the reason only once it has stopped.
            None => Err(Stopped(self.stopped().await)),
        }
    }

    /// Runs a closure on the core, between two iterations of the task's loop.
    async fn ask<R: Send + 'static>(
        &self,
        query: impl FnOnce(&mut Core, Now) -> R + Send + 'static,
    ) -> Result<R, Stopped> {
        self.request(|answer| {
            Command::Call(Box::new(move |core, now| {
                // The caller may have stopped waiting.
                _ = answer.send(query(core, now));
            }))
        })
        .await
    }

    /// Waits until the datagrams of the earlier requests have been sent. `released` is the lease
    /// that they have released, if any.
    async fn await_sent(&self, released: Option<LeaseName>) {
        // No reply means that the task has ended.
        _ = ask(&self.shared.commands, |done| Command::AwaitSent(released, done)).await;
    }

    /// The reason why the node has stopped. Call it only once the task has published one, or has
    /// ended.
    fn why_stopped(&self) -> Stopped {
        Stopped(self.shared.status.borrow().stopped.clone().unwrap_or(StopReason::Lost))
    }
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
