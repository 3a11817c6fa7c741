//! Keeps the addresses of the seeds current while the node runs.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::sync::mpsc::WeakSender;
use tokio::task::JoinHandle;
use tracing::Instrument as _;

use crate::core::Node as Core;
use crate::driver::clock::Clocks;
use crate::driver::command::Command;
use crate::driver::error::StartError;
use crate::driver::seed_parsing::Seed;
use crate::driver::seeds::Seeds;

/// How often seed names are resolved even if nothing seems wrong, because a host may have been
/// replaced. Less loads the name servers, and more keeps a stale address longer.
const LOOKUP_INTERVAL: Duration = Duration::from_mins(1);

/// The seeds, their latest addresses, and when to resolve them again.
pub(super) struct SeedRefresh {
    seeds: Seeds,
    addrs: Vec<SocketAddr>,
    task: WeakSender<Command>,
    /// Tells the task of new addresses. Present if any seed is a name.
    forwarder: Option<JoinHandle<()>>,
    lookup_due: Duration,
}

impl SeedRefresh {
    pub(super) fn start(seeds: Seeds, addrs: Vec<SocketAddr>, task: WeakSender<Command>) -> Self {
        let mut refresh = Self { seeds, addrs, task, forwarder: None, lookup_due: LOOKUP_INTERVAL };
        refresh.restart_forwarder();
        refresh
    }

    pub(super) fn addrs(&self) -> &[SocketAddr] {
        &self.addrs
    }

    pub(super) fn is_first_own(&self) -> bool {
        self.seeds.is_first_own()
    }

    fn restart_forwarder(&mut self) {
        self.stop();
        self.forwarder = None;
        if self.seeds.can_change() {
            let changes = self.seeds.clone().forward_changes(self.addrs.clone(), self.task.clone());
            self.forwarder = Some(tokio::spawn(changes.in_current_span()));
        }
    }

    /// Gives the core the latest addresses of the seeds.
    pub(super) fn apply_answers(&mut self, core: &mut Core, clocks: &Clocks) {
        self.addrs = self.seeds.addrs();
        core.set_seeds(clocks.now(), self.addrs.clone());
    }

    /// Replaces the seeds, unless one has the other address family.
    pub(super) fn replace(
        &mut self,
        seeds: Vec<Seed>,
        core: &mut Core,
        clocks: &Clocks,
    ) -> Result<(), StartError> {
        if seeds != self.seeds.seeds {
            self.seeds = self.seeds.replaced_by(seeds)?;
            self.apply_answers(core, clocks);
            self.restart_forwarder();
            self.look_up(clocks);
        }
        Ok(())
    }

    /// When the next periodic lookup is due, if any seed is a name.
    pub(super) fn due(&self) -> Option<Duration> {
        self.seeds.can_change().then_some(self.lookup_due)
    }

    /// Resolves the names if that is due, or if the core asks for it.
    pub(super) fn handle_timeout(&mut self, now: Duration, core: &mut Core, clocks: &Clocks) {
        let Some(due) = self.due() else { return };
        // The core's request is consumed only if the lookup is not due anyway.
        if now >= due || core.poll_seed_refresh() {
            self.look_up(clocks);
        }
    }

    /// Resolves all seed names again, if there are any. Changes reach the core as commands.
    pub(super) fn look_up(&mut self, clocks: &Clocks) {
        if self.seeds.can_change() {
            self.lookup_due = clocks.boot() + LOOKUP_INTERVAL;
            self.seeds.look_up();
        }
    }

    /// Stops forwarding new addresses.
    pub(super) fn stop(&self) {
        if let Some(forwarder) = &self.forwarder {
            forwarder.abort();
        }
    }
}
