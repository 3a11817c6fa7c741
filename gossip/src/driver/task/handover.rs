//! Stopping so that another process can continue.

use std::time::Duration;

use tokio::sync::oneshot;

use super::Task;
use crate::driver::encryption::Encryption;
use crate::driver::error::StopReason;
use crate::driver::exit::writer::ExitUpdates;
use crate::driver::handover::{Handover, Parts};

impl Task {
    /// Announces a pause and answers with the handover. Returns the reason to stop, after which nothing may be sent. A node that has
    /// nothing to hand over answers `None` and keeps running.
    pub(super) fn hand_over(
        &mut self,
        pause: Duration,
        answer: oneshot::Sender<Option<Handover>>,
    ) -> Option<StopReason> {
        let mut handover = None;
        if self.handover().is_some() && self.core.announce_pause(self.clocks.now(), pause).is_ok() {
            if let Some(reason) = self.drain_core() {
                return Some(reason);
            }
            // The identity outlives this process, so its exit must never be reported (X1).
            handover = self.handover().filter(|_| self.exit_files.as_ref().is_none_or(ExitUpdates::erase));
        }
        let stop = handover.is_some().then_some(StopReason::Shutdown);
        // The caller may have stopped waiting.
        _ = answer.send(handover);
        stop
    }

    fn handover(&mut self) -> Option<Handover> {
        let (now, origin) = (self.clocks.now(), self.clocks.origin()?);
        let core = self.core.handover(now)?;
        let until = self.core.quorum().lease_until();
        Some(Handover(Box::new(Parts {
            cluster: self.config.cluster().to_owned(),
            core,
            counts: self
                .encryption
                .as_ref()
                .map_or_else(|| self.inherited_counts.clone(), Encryption::counts),
            origin: [origin.boot, origin.raw],
            written: [now.boot, now.wall?],
            until: [until.boot, until.raw],
        })))
    }
}
