//! Acts on the core's output: writes, datagrams, events and status.

use super::{OnEviction, Task};
use crate::Event;
use crate::core::events::event::Refusal;
use crate::core::types::quorum_status::LeaseState;
use crate::core::{End, Rejoin, RejoinReason};
use crate::driver::encryption::Encryption;
use crate::driver::error::StopReason;
use crate::output::log_problem;

impl Task {
    /// Sends the core's datagrams, and publishes its events and status. Returns the reason to stop, if any.
    pub(super) fn drain_core(&mut self) -> Option<StopReason> {
        let barred = self.wrong_clock.bars(self.core.is_clock_off(), self.clocks.boot());
        self.leases.bar(&mut self.core, barred);
        // This comes first: lease handles must be invalid before other nodes learn that the leases are free (T1).
        self.leases.reconcile(&mut self.core);
        // The write starts before anything is sent. The core holds back messages that depend on it until it succeeds.
        if self.writer.is_idle()
            && let Some(durable) = self.core.poll_write()
        {
            self.writer.begin(durable.clone());
        }
        if let Some(store) = &self.store
            && let Some(request) = self.core.poll_store()
        {
            store.begin(request);
        }
        while let Some(transmit) = self.core.poll_transmit(&mut self.outgoing) {
            let plain = &self.outgoing[..transmit.len];
            match &mut self.encryption {
                Some(encryption) => {
                    encryption.seal(&mut self.core, plain, |sealed| self.link.send(transmit.to, sealed));
                }
                None => self.link.send(transmit.to, plain),
            }
        }
        self.encryption.iter_mut().for_each(Encryption::answered);
        self.link.flush();
        self.link.update_counters(self.core.counters_mut());
        self.feeds.refresh(&self.core, || self.clocks.boot());
        self.shared_status.state.publish(&self.core);
        self.exit_files.iter_mut().for_each(|files| files.update(&self.core, self.clocks.boot()));
        self.no_voters.check(&self.core, || self.clocks.now());
        while let Some(event) = self.core.poll_event() {
            self.publish(event);
        }
        // Read from the core's state, because events may be dropped.
        let ready = self.core.is_ready();
        let genesis = self.core.quorum().view().map(|view| view.genesis);
        self.status.send_if_modified(|s| {
            let before = (s.ready, s.genesis);
            (s.ready, s.genesis) = (s.ready || ready, genesis.or(s.genesis));
            before != (s.ready, s.genesis)
        });
        let revision = self.core.revision();
        if revision != self.seen_revision {
            self.seen_revision = revision;
            self.status.send_modify(|s| s.revision += 1);
        }
        self.reason_to_stop()
    }

    /// The reason to stop, if the core has ended, or was evicted and must not rejoin.
    fn reason_to_stop(&self) -> Option<StopReason> {
        match self.core.end() {
            Some(End::Superseded { incarnation }) => return Some(StopReason::Superseded { incarnation }),
            Some(End::Left { acknowledged, told }) => return Some(StopReason::Left { acknowledged, told }),
            Some(End::StoreReplaced { cluster_id }) => return Some(StopReason::StoreReplaced { cluster_id }),
            Some(End::WrongStore { cluster_id }) => return Some(StopReason::WrongStore { cluster_id }),
            None => {}
        }
        match (self.on_eviction, self.core.must_rejoin()?) {
            (OnEviction::Stop, Rejoin { why: RejoinReason::Evicted { epoch }, .. }) => {
                Some(StopReason::Evicted { epoch })
            }
            _ => None,
        }
    }

    pub(super) fn publish(&mut self, event: Event) {
        self.on_event(&event);
        // There may be no subscribers.
        _ = self.events.send(event);
    }

    /// The driver's own reaction to an event. Events may be dropped, so nothing here may depend on seeing each one.
    fn on_event(&mut self, event: &Event) {
        tracing::debug!(?event, "gossip.event");
        match *event {
            Event::Lease { ref lease, state: LeaseState::Denied(denial), .. } => {
                self.leases.on_denied(&self.core, lease, denial);
            }
            Event::Lagged { .. } => self.leases.repeat_requests(&mut self.core),
            Event::SeedsSilent { .. } if self.seeds.can_change() => self.look_up(),
            Event::Refused { by, reason: Refusal::Rewound { highest } } if self.core.is_rolled_back() => {
                tracing::error!(%by, %highest, "gossip.storage_rewound");
            }
            ref other => log_problem(other),
        }
    }
}
