//! Callers that wait until their datagrams have been sent, because the process may exit or stop
//! next.

use tokio::sync::oneshot;

use crate::core::Node as Core;
use crate::core::driver_api::LeaseName;

/// Each caller, with the lease that it has released, if any.
#[derive(Debug, Default)]
pub(super) struct SendWaits(Vec<(Option<LeaseName>, oneshot::Sender<()>)>);

impl SendWaits {
    pub(super) fn add(&mut self, released: Option<LeaseName>, answer: oneshot::Sender<()>) {
        self.0.push((released, answer));
    }

    /// Replies to the callers, now that the core's datagrams have been sent. The voter that gets
    /// the requests sends none for its own release, so its caller waits for the decision.
    pub(super) fn handle_sent(&mut self, core: &Core) {
        let is_sent = |(released, _): &mut (Option<LeaseName>, _)| {
            released.as_ref().is_none_or(|lease| !core.is_releasing_here(lease))
        };
        for (_, answer) in self.0.extract_if(.., is_sent) {
            // The caller may have stopped waiting.
            _ = answer.send(());
        }
    }
}
