//! Processes that end on a host that stays up, the notices about them, and the commands that outlive them.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use gossip::core::quorum::Moment;
use gossip::seal::Sealer;
use gossip::wire::{ExitNotice, Frame, Head, Item, Minor, More, Tag};
use gossip::{Event, GenesisId, Identity, LeaseName};

use super::check::Check;
use super::frame::encoded;
use super::world::World;

#[derive(Debug, Clone, Default)]
pub struct Exits {
    /// The notice of each fault, and its recipients.
    notices: BTreeMap<usize, (ExitNotice, Vec<SocketAddr>)>,
    commands: Vec<Command>,
    /// A mutant: hosts report paused processes as ended, as after a check of a reused process id or of a copied disk.
    pub reports_paused: bool,
    /// A mutant: every notice frees the leases, although commands may outlive the process.
    pub ignores_commands: bool,
    /// A mutant: notices name only the node, so that a late one is taken for one about its current process.
    pub names_only: bool,
}

/// A command that outlives its agent, and works under a lease for as long as it was promised.
#[derive(Debug, Clone)]
struct Command {
    host: usize,
    cluster: GenesisId,
    lease: LeaseName,
    /// On the clocks of its host.
    until: Moment,
}

impl World {
    /// Ends a host's process, and sends the notice. If it has `commands`, they go on under its leases.
    pub(super) fn exit(&mut self, fault: usize, host: usize, commands: bool) {
        let Some(node) = self.hosts[host].node.as_ref().filter(|node| !node.is_stopped()) else { return };
        let quorum = node.quorum();
        if let Some(view) = quorum.view().filter(|_| commands) {
            let held = quorum.leases().map(|(lease, _)| lease).filter(|lease| quorum.holds(lease).is_some());
            let (cluster, until) = (view.genesis, quorum.lease_until());
            self.exits.commands.extend(held.map(|lease| Command {
                host,
                cluster,
                lease: lease.clone(),
                until,
            }));
        }
        let notice = ExitNotice::new(node.identity().clone(), !commands || self.exits.ignores_commands);
        self.exits.notices.insert(fault, (notice, node.exit_recipients().collect()));
        if self.exits.reports_paused {
            self.pause(host);
        } else {
            self.crash(host);
        }
        self.send_notice(fault, host);
    }

    /// Sends the notice of a fault, also to the host's next process if one runs.
    pub(super) fn send_notice(&mut self, fault: usize, host: usize) {
        let Some((mut notice, recipients)) = self.exits.notices.get(&fault).cloned() else { return };
        if let Some(node) = self.hosts[host].node.as_ref().filter(|_| self.exits.names_only) {
            notice.process = node.identity().clone();
        }
        // The sender is another process, with nonces of its own.
        let boot = Minor::announce(
            [self.rng.word().to_le_bytes().as_slice(), &[0; 3]].concat().try_into().expect("11"),
        );
        let sender = Identity { boot, ..notice.process.clone() };
        let frame =
            Frame { from: sender.instance_id(), to: Tag::default(), reads: Minor::OURS, head: Head::Delta };
        let bytes = encoded(&self.config, &frame, &[Item::More(More::Exit(Box::new(notice.clone())))]);
        let sealer = self.keys.clone().map(|keys| Sealer::new(&self.config, keys, &sender));
        let own = std::mem::replace(&mut self.hosts[host].sealer, sealer);
        recipients.into_iter().for_each(|to| self.send(host, to, &bytes));
        self.hosts[host].sealer = own;
        let (now, paused) = (self.hosts[host].now(self.now), self.hosts[host].paused);
        if let Some(node) = self.hosts[host].node.as_mut().filter(|_| !paused) {
            node.handle_exit(now, &notice);
        }
    }
}

/// S5 for commands: no node holds a lease while a command of an earlier holder may still work under it.
#[derive(Debug, Clone)]
pub struct CommandsAreAlone;

impl Check for CommandsAreAlone {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Some(node) = &world.hosts[host].node else { return Ok(()) };
        for Command { host: other, cluster, lease, until } in &world.exits.commands {
            if !until.passed_on_either(world.hosts[*other].now(world.now).into())
                && world.view(host).is_some_and(|view| view.genesis == *cluster)
                && node.quorum().holds(lease).is_some()
            {
                return Err(format!("S5: n{host} holds {lease} while a command on n{other} works under it"));
            }
        }
        Ok(())
    }
}
