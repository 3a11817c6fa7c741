//! Stopping so that another process can continue.

use std::time::Duration;

use tokio::sync::oneshot;

use super::Task;
use crate::driver::error::StopReason;
use crate::driver::handover::{Handover, Parts};

impl Task {
    /// Announces a pause and answers with the handover. Returns the reason to stop, after which
    /// nothing may be sent. A node that has nothing to hand over answers `None` and keeps running.
    pub(super) fn hand_over(
        &mut self,
        pause: Duration,
        answer: oneshot::Sender<Option<Handover>>,
    ) -> Option<StopReason> {
        self.leases.drop_cancelled(&mut self.core);
        let mut handover = None;
        // A node that has nothing to hand over keeps running, so it must not announce a pause.
        if self.handover().is_some() {
            let announced = self.core.announce_pause(self.clocks.now(), pause);
            if announced.is_ok() {
                if let Some(reason) = self.drain_core() {
                    return Some(reason);
                }
                // The announcement has changed the core, so its state is taken again.
                handover = self.handover();
            }
        }
        // The identity outlives this process, so its exit must never be reported (X1).
        if handover.is_some()
            && let Some(files) = &self.exit_files
        {
            let erased = files.erase();
            if !erased {
                handover = None;
            }
        }
        let stop = handover.is_some().then_some(StopReason::Shutdown);
        // The caller may have stopped waiting.
        _ = answer.send(handover);
        stop
    }

    fn handover(&mut self) -> Option<Handover> {
        let now = self.clocks.now();
        let origin = self.clocks.origin()?;
        let core = self.core.handover(now)?;
        let until = self.core.standing().lease_until;
        Some(Handover(Box::new(Parts {
            cluster: self.core.config().cluster().to_owned(),
            core,
            counts: self.network.counts(),
            origin: [origin.boot, origin.raw],
            written: [now.boot, now.wall?],
            until: [until.boot, until.raw],
        })))
    }
}
