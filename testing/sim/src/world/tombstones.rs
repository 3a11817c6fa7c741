//! Starts a world from a view that already has tombstones.

use gossip::core::quorum::{Cause, GONE_MAX, LeaseLength, Tombstone, Voters};
use gossip::lease::{ClusterId, Epoch};
use gossip::voters::View;
use gossip::{Incarnation, NodeId};

use super::World;
use crate::record::Record;

impl World {
    /// Writes the state of a cluster with these tombstones to all disks.
    pub fn write_record(&mut self, record: Record, voters: usize) {
        let mut first = Voters::default();
        for host in &self.hosts[..voters] {
            assert!(first.insert(host.disk, host.id.clone()));
        }
        let vouch_for = LeaseLength::clamped(10 * self.config.interval());
        let mut view = View::genesis(ClusterId(7), first, vouch_for);
        for number in 0..GONE_MAX - record.room {
            let name = NodeId::new(format!("gone{number}")).expect("a name");
            let incarnation = Incarnation::new(record.lowest + number as u64).expect("in range");
            assert!(view.gone.insert(
                name,
                Tombstone { incarnation, cause: Cause::Dead, epoch: Epoch::GENESIS }
            ));
        }
        for host in &mut self.hosts {
            host.durable.view = Some(view.clone().into());
            host.durable.vouch_for_max = Some(vouch_for);
        }
    }
}
