//! Random schedules in which voters are restored from backups, and members get empty disks.

use crate::fault::{Fault, Scenario};
use crate::network::Rule;
use crate::rng::Rng;

/// The moments of a schedule, in intervals. No decision is under way at the outage, because one
/// that no running node knows of is lost for good.
const BACKUP: u64 = 40;
const LAST_GRANT: u64 = 100;
const OUTAGE: u64 = 140;
const HEALED: u64 = 260;
const REPAIR: u64 = 420;

impl Scenario {
    /// Leases change hands after a backup. Then some or all voters are restored, while a member
    /// holds a lease for which a restored voter asks too.
    ///
    /// With an odd seed, the restored voters are a majority, and at first they are cut off from all
    /// nodes that know better.
    pub fn with_restores(seed: u64) -> Self {
        let mut rng = Rng::new(seed.rotate_left(12));
        let may_fork = seed % 2 == 1;
        let voters = [1, 3, 3, 5][rng.index(4)];
        let hosts = voters + 2 + rng.index(8);
        let calm = Self::calm(seed, hosts, [50, 100, 200][rng.index(3)]).voters(voters);
        let mut scenario = Self { full_mesh_max: [8, 32][rng.index(2)], may_fork, ..calm };

        for _ in 0..rng.between(1, 12) {
            let from = rng.between(BACKUP + 5, LAST_GRANT - 10);
            let lease = Fault::Lease(rng.index(hosts), rng.index(3) as u8);
            scenario = scenario.with(from, from + rng.between(3, 10), lease);
        }
        let holder = voters;
        scenario = scenario.with(LAST_GRANT, HEALED + 40, Fault::Lease(holder, 0));

        let fewest = if may_fork { voters / 2 + 1 } else { 1 };
        let restored =
            if rng.chance(0.5) { voters } else { fewest + rng.index(voters - fewest + 1) };
        let mut side = Vec::from_iter(0..restored);
        let (downtime, spread) = (rng.between(1, 70), [1, 1, 20][rng.index(3)]);
        for host in 0..restored {
            let back = OUTAGE + downtime + rng.between(0, spread);
            scenario = scenario
                .with(BACKUP, BACKUP + 1, Fault::Backup(host))
                .with(OUTAGE, back, Fault::Restore(host))
                .with(back + 1, HEALED + 20, Fault::Lease(host, 0));
        }
        for host in holder + 1..hosts {
            if rng.chance(0.3) {
                let emptied = Fault::Crash { host, disk: false };
                scenario = scenario.with(OUTAGE, OUTAGE + rng.between(1, 40), emptied);
                side.push(host);
            }
        }

        let noise = Fault::Net(Rule::Loss(0.1 * rng.unit()));
        scenario = scenario.with(OUTAGE, HEALED, noise);
        if may_fork {
            scenario = scenario.with(OUTAGE, HEALED, Fault::Net(Rule::Partition(side)));
            scenario = scenario.with(REPAIR, REPAIR + 40, Fault::Repair);
        }
        scenario.faults.sort_by_key(|fault| fault.from);
        scenario
    }
}
