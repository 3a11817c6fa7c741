//! Ends processes, and sends the exit notices about them.

use gossip::Identity;
use gossip::crypto::Sealer;
use gossip::wire::{ExitNotice, Extension, Frame, Head, Item, Minor, Tag};

use super::World;
use crate::exits::Command;
use crate::frame::encoded;

impl World {
    /// Ends a host's process, and sends the notice. If it has `commands`, they go on under its
    /// leases.
    pub(crate) fn exit(&mut self, fault: usize, host: usize, commands: bool) {
        let Some(node) = self.hosts[host].node.as_ref().filter(|node| !node.is_stopped()) else {
            return;
        };
        let quorum = node.quorum();
        if let Some(view) = quorum.view().filter(|_| commands) {
            let held = quorum
                .leases()
                .map(|(lease, _)| lease)
                .filter(|lease| quorum.holds(lease).is_some());
            let (cluster, until) = (view.cluster_id, quorum.lease_until());
            self.exits.commands.extend(held.map(|lease| Command {
                host,
                cluster,
                lease: lease.clone(),
                until,
            }));
        }
        let notice = ExitNotice::new(
            node.identity().clone(),
            !commands || self.mutants.notices_ignore_commands,
        );
        self.exits.notices.insert(fault, (notice, node.exit_recipients().collect()));
        if self.mutants.reports_paused_as_exited {
            self.pause(host);
        } else {
            self.crash(host);
        }
        self.send_notice(fault, host);
    }

    /// Sends the notice of a fault, also to the host's next process if one runs.
    pub(crate) fn send_notice(&mut self, fault: usize, host: usize) {
        let Some((mut notice, recipients)) = self.exits.notices.get(&fault).cloned() else {
            return;
        };
        if let Some(node) =
            self.hosts[host].node.as_ref().filter(|_| self.mutants.notices_omit_process)
        {
            notice.process = node.identity().clone();
        }
        // The sender is another process, with nonces of its own.
        let boot = Minor::announce(
            [self.rng.word().to_le_bytes().as_slice(), &[0; 3]].concat().try_into().expect("11"),
        );
        let sender = Identity { boot, ..notice.process.clone() };
        let frame = Frame {
            from: sender.instance_id(),
            to: Tag::default(),
            reads: Minor::OURS,
            head: Head::Delta,
        };
        let bytes = encoded(
            &self.config,
            &frame,
            &[Item::Extension(Extension::Exit(Box::new(notice.clone())))],
        );
        let sealer =
            self.encryption.keys.clone().map(|keys| Sealer::new(&self.config, keys, &sender));
        let own = std::mem::replace(&mut self.hosts[host].sealer, sealer);
        recipients.into_iter().for_each(|to| self.send(host, to, &bytes));
        self.hosts[host].sealer = own;
        let (now, paused) = (self.hosts[host].now(self.now), self.hosts[host].paused);
        if let Some(node) = self.hosts[host].node.as_mut().filter(|_| !paused) {
            node.handle_exit(now, &notice);
        }
    }
}
