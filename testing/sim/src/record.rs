//! A cluster that was bootstrapped before the run begins, and whose view already has tombstones.

use gossip::core::quorum::{Cause, GONE_MAX, LeaseLength, Tombstone, Voters};
use gossip::lease::{ClusterId, Epoch};
use gossip::voters::View;
use gossip::{Incarnation, NodeId};

use crate::rng::Rng;
use crate::world::World;

/// A table of tombstones that is full or nearly full.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Record {
    /// How many more tombstones fit before one has to be dropped.
    pub room: usize,
    /// The lowest incarnation in the table. It is at least the hosts' first incarnation, so that
    /// the low-water mark passes theirs when it rises.
    pub lowest: u64,
}

impl Record {
    pub fn random(rng: &mut Rng) -> Self {
        Self { room: rng.index(4), lowest: [1, 2, 1_000][rng.index(3)] }
    }

    /// Writes this cluster state to all disks.
    pub fn write(self, world: &mut World, voters: usize) {
        let mut first = Voters::default();
        for host in &world.hosts[..voters] {
            assert!(first.insert(host.disk, host.id.clone()));
        }
        let vouch_for = LeaseLength::clamped(10 * world.config.interval());
        let mut view = View::genesis(ClusterId(7), first, vouch_for);
        for number in 0..GONE_MAX - self.room {
            let name = NodeId::new(format!("gone{number}")).expect("a name");
            let incarnation = Incarnation::new(self.lowest + number as u64).expect("in range");
            assert!(view.gone.insert(
                name,
                Tombstone { incarnation, cause: Cause::Dead, epoch: Epoch::GENESIS }
            ));
        }
        for host in &mut world.hosts {
            host.durable.view = Some(view.clone().into());
            host.durable.vouch_for_max = Some(vouch_for);
        }
    }
}
