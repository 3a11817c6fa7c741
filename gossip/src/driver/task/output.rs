//! Acts on the core's output: writes, datagrams, events and status.

use super::Task;
use crate::Event;
use crate::core::End;
use crate::core::driver_api::{LeaseState, Refusal};
use crate::driver::error::StopReason;
use crate::log;

impl Task {
    /// Sends the core's datagrams, and publishes its events and status. Returns the reason to stop,
    /// if any.
    pub(super) fn drain_core(&mut self) -> Option<StopReason> {
        let barred = self.wrong_clock.bars(self.core.is_clock_off(), self.clocks.boot());
        self.leases.bar(&mut self.core, barred);
        self.end_waits.request_verdicts(&mut self.core, || self.clocks.now());
        // Lease handles must be invalid before other nodes learn that the leases
        // are free (T1).
        self.leases.reconcile(&mut self.core);
        // The write starts before anything is sent. The core holds back messages that depend on it
        // until it succeeds.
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
        if let Some(check) = &mut self.address_check {
            check.start(&mut self.core, &mut self.network, || self.clocks.now());
        }
        self.network.send(&mut self.core);
        self.send_waits.handle_sent(&self.core);
        let has_become_ready = self.joining.refresh(
            &mut self.core,
            || self.clocks.boot(),
            || self.seeds.is_first_own(),
        );
        if has_become_ready {
            self.feeds.handle_ready();
        }
        self.feeds.refresh(&self.core, || self.clocks.boot());
        // The watches on holders must have a view before it is called current.
        self.publisher.publish_voter_contact(&self.core);
        self.level_waits.refresh(&self.core, || self.clocks.boot());
        self.end_waits.refresh(&self.core, || self.clocks.boot());
        // Key/value state precedes the events, so that a subscriber that reacts to one does not
        // read older state.
        self.publisher.publish_state(&self.core);
        if let Some(files) = &mut self.exit_files {
            files.update(&self.core, self.clocks.boot());
        }
        self.no_voters.check(&self.core, || self.clocks.now());
        #[cfg(feature = "testing")]
        if let Some(host) = &self.platform.virtual_host
            && let Some(view) = self.core.view()
        {
            host.on_view(&self.core.identity().id, view);
        }
        while let Some(event) = self.core.poll_event() {
            self.incidents.handle_event(&self.core, &event, self.clocks.boot());
            self.platform.on_event(&event);
            self.on_event(&event);
            self.publisher.publish_event(event);
        }
        self.incidents.end_events(|| self.clocks.boot());
        self.publisher.publish_status(&self.core, self.joining.contact());
        self.reason_to_stop()
    }

    /// The reason to stop, if the core has ended, or was evicted and must not rejoin.
    fn reason_to_stop(&self) -> Option<StopReason> {
        match self.core.end() {
            Some(End::Superseded { incarnation }) => Some(StopReason::Superseded { incarnation }),
            Some(End::Left { acknowledged, notified }) => {
                Some(StopReason::Left { acknowledged, notified })
            }
            Some(End::StoreReplaced { cluster_id }) => {
                Some(StopReason::StoreReplaced { cluster_id })
            }
            Some(End::WrongStore { cluster_id }) => Some(StopReason::WrongStore { cluster_id }),
            None => self.on_eviction.reason_to_stop(&self.core),
        }
    }

    /// The driver's own reaction to an event. Events may be dropped, so nothing here may depend on
    /// seeing each one.
    fn on_event(&mut self, event: &Event) {
        match *event {
            Event::Lease { ref lease, state: LeaseState::Denied(denial), .. } => {
                self.leases.on_denied(&self.core, lease, denial);
            }
            // A denial may be among the lost events, and its caller would wait for ever.
            Event::Lagged { .. } => self.leases.repeat_requests(&mut self.core),
            Event::SeedsSilent { .. } => {
                // With a store, a node that has taken over is ready, and the former voters that
                // were its seeds stay silent.
                if !self.seeds.addrs().is_empty() || !self.core.is_ready() {
                    let contact = self.joining.contact();
                    self.joins.handle_silence(self.seeds.addrs(), contact, self.clocks.boot());
                }
                self.seeds.look_up(&self.clocks);
            }
            Event::Ready => self.joins.handle_joined(),
            Event::Refused { by, reason: Refusal::RolledBack { highest } }
                if self.core.is_rolled_back() =>
            {
                log::defer(move || tracing::error!(%by, %highest, "gossip.storage_rewound"));
            }
            Event::Refused { by, reason } => {
                self.joins.handle_refusal(by, reason, self.clocks.boot());
            }
            // All other events are only for the application.
            _ => {}
        }
    }
}
