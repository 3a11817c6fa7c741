//! Does for each node what the driver does: timers, output, rejoining and seed lookups.

use super::{Next, Step, World};
use crate::Nanos;
use gossip::Event;
use gossip::core::DATAGRAM_MAX;
use gossip::crypto::Sealer;
use gossip::member::Refusal;
use gossip::voters::QuorumStatus;

/// Which of the real driver's optional behaviours the hosts have. By default they have none.
#[derive(Debug, Clone, Copy, Default)]
pub struct Driver {
    /// Processes leave heartbeats unread for a while when no peer waits for a reply.
    pub defers_reads: bool,
    /// A process whose seeds are silent looks up their names again.
    pub refreshes_seeds: bool,
    /// An evicted node backs off before it rejoins. Random schedules are too short for that.
    pub backs_off: bool,
}

impl World {
    pub(super) fn wake(&mut self, index: usize, at: Nanos) -> Step {
        let host = &mut self.hosts[index];
        if host.wake != at || host.node.is_none() {
            return Step::Nothing;
        }
        host.wake = Nanos::MAX;
        if host.paused || self.waits_for_cpu(index) {
            return Step::Nothing;
        }
        self.run_process(index)
    }

    /// Lets a process read its socket and handle the timers that are due.
    pub(super) fn run_process(&mut self, index: usize) -> Step {
        self.read_inbox(index, self.now);
        let host = &self.hosts[index];
        let due = host.node.as_ref().and_then(gossip::core::Node::poll_timeout);
        if due.is_some_and(|due| due <= host.now(self.now).boot) {
            self.time_out(index);
        }
        Step::Host(index, self.drain(index))
    }

    pub(super) fn time_out(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        let now = host.now(self.now);
        if let Some(node) = &mut host.node {
            node.handle_timeout(now);
        }
    }

    /// Does what a driver does after each input: writes, sends, and collects events.
    pub fn drain(&mut self, index: usize) -> Vec<Event> {
        self.run_writer(index);
        self.begin_write(index);
        let mut buf = [0; DATAGRAM_MAX];
        while let Some(transmit) =
            self.hosts[index].node.as_mut().and_then(|n| n.poll_transmit(&mut buf))
        {
            self.send(index, transmit.to, &buf[..transmit.len]);
        }
        self.hosts[index].sealer.iter_mut().for_each(Sealer::answered);
        let mut events = Vec::new();
        while let Some(event) =
            self.hosts[index].node.as_mut().and_then(gossip::core::Node::poll_event)
        {
            self.log(|| format!("n{index}: {event:?}"));
            if let Some(fingerprint) = &mut self.observers.fingerprint {
                fingerprint.reported(self.now, index, &event);
            }
            let host = &mut self.hosts[index];
            host.suspicions.apply(&host.id, &event);
            events.push(event);
        }
        if let Some(node) = &self.hosts[index].node {
            let (now, well) = (self.hosts[index].now(self.now).boot, node.is_well());
            self.hosts[index].rejoin_backoff.note(now, well);
        }
        self.handle_events(index, &events);
        if self.driver.refreshes_seeds
            && self.hosts[index].node.as_mut().is_some_and(gossip::core::Node::poll_seed_refresh)
        {
            self.refresh_seeds(index);
        }
        self.schedule_wake(index);
        self.schedule_read(index);
        events
    }

    fn schedule_wake(&mut self, index: usize) {
        let host = &mut self.hosts[index];
        let Some(due) = host.node.as_ref().and_then(gossip::core::Node::poll_timeout) else {
            return;
        };
        let mut at = host.clock.when(due.as_nanos() as Nanos);
        if host.starved > 0 {
            at += self.rng.between(0, host.starved);
        }
        // A wake-up that comes too early schedules another.
        if at < self.hosts[index].wake {
            let at = at.max(self.now);
            self.hosts[index].wake = at;
            self.schedule(at, Next::Wake(index));
        }
    }

    /// Reacts to events as the driver or an application would.
    fn handle_events(&mut self, index: usize, events: &[Event]) {
        let rewound = |event: &&Event| {
            matches!(event, Event::Refused { reason: Refusal::Rewound { .. }, .. })
        };
        // The driver reads all events before it starts another incarnation.
        for event in events.iter().find(rewound).into_iter().chain(events) {
            let wanted = match event {
                Event::Ready => {
                    self.hosts[index].was_known = true;
                    continue;
                }
                Event::LeaveDone { acknowledged, told } => {
                    // If the node notified no neighbour, this does not count as a leave that other
                    // nodes know of.
                    self.hosts[index].left = *told > 0 && 2 * acknowledged >= *told;
                    continue;
                }
                Event::SeedsSilent { .. } if self.driver.refreshes_seeds => {
                    self.refresh_seeds(index);
                    continue;
                }
                Event::Refused {
                    reason: Refusal::Incarnation { highest } | Refusal::BelowFloor { highest },
                    ..
                } => highest.get(),
                Event::Refused { reason: Refusal::Rewound { highest }, .. } => {
                    self.replace_disk(index);
                    self.disks.rollbacks_reported += 1;
                    highest.get()
                }
                Event::Standing { standing: QuorumStatus::Evicted, .. } => self.hosts[index].stored,
                _ => continue,
            };
            let up = self.hosts[index].is_up() && !self.hosts[index].leaving;
            if up && self.driver.backs_off && self.hosts[index].stored <= wanted {
                self.schedule_rejoin(index, wanted + 1);
                return;
            }
            if up && self.hosts[index].stored <= wanted {
                self.start(index, wanted + 1);
                self.schedule_wake(index);
                return;
            }
        }
    }

    fn schedule_rejoin(&mut self, index: usize, incarnation: u64) {
        let host = &mut self.hosts[index];
        let why = host.node.as_ref().and_then(|node| node.must_rejoin()).map(|over| over.why);
        if let Some(why) = why.filter(|_| host.rejoin_scheduled_in != Some(host.starts)) {
            host.rejoin_scheduled_in = Some(host.starts);
            let (wait, starts) = (host.rejoin_backoff.wait(why), host.starts);
            self.schedule(
                self.now + wait.as_nanos() as Nanos,
                Next::Rejoin(index, starts, incarnation),
            );
        }
    }

    /// Resolves the seeds' names: to the current addresses of the first hosts, and to the first
    /// hosts that are up.
    fn refresh_seeds(&mut self, index: usize) {
        let now = self.hosts[index].now(self.now);
        let up = self.hosts.iter().filter(|host| host.is_up());
        let mut seeds = self.seeds();
        seeds.extend(up.take(4).map(|host| host.addr));
        let seeds = self.lagging_seeds(index).unwrap_or(seeds);
        if let Some(node) = &mut self.hosts[index].node {
            node.set_seeds(now, seeds);
        }
    }
}
