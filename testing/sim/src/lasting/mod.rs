//! Lasting faults that follow a random schedule, each with an invariant of its own.
//!
//! What must hold under such a fault depends on the rest of the network being sound. So it begins
//! when the cluster has recovered from the schedule, with whatever that has left of it: dead
//! members, other voters, new addresses. All other checkers go on running.

use std::collections::BTreeSet;

use gossip::NodeId;
use gossip::state::Batch;
use gossip::voters::View;

use crate::fault::Fault;
use crate::invariants::pools::{pool, pools_are_exact};
use crate::invariants::state::live_copies_are_current;
use crate::network::Rule;
use crate::pool_keeper::PoolKeeper;
use crate::rng::Rng;
use crate::run::{Failure, Run};
use crate::{MS, SECOND};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LastingFault {
    /// A member has a path to only one other. It leaves every pool, and no other member does.
    PartialLinks,
    /// A member is cut off for 2 s in every 5. No pool changes more than four times.
    Flapping,
    /// No large datagram reaches a member, or leaves it. No outdated copy of a state is live.
    NarrowPath,
    /// All hosts restart while their seeds' name gives each only a few of them. They are one
    /// cluster soon after the name is complete.
    LaggingName,
}

/// With fewer members, one that is cut off from all but one has not lost most of its links.
const MEMBERS_MIN: usize = 5;
/// For how long in all a member with partial links may be in a pool. It leaves within 50 intervals.
/// If it is evicted before it has judged its links, it returns once for as long.
const OFFERED_INTERVALS_MAX: u32 = 100;

impl LastingFault {
    pub const ALL: [Self; 4] =
        [Self::PartialLinks, Self::Flapping, Self::NarrowPath, Self::LaggingName];

    /// The fault that follows the schedule of this seed, if any. The modulus is a prime that no
    /// other choice uses.
    pub fn of_seed(seed: u64) -> Option<Self> {
        Self::ALL.get(seed as usize % 13).copied()
    }

    /// Plays the fault in a run that has finished. Does nothing if too few members are left.
    pub fn play(self, run: &mut Run<'_>, seed: u64) -> Result<(), Failure> {
        let mut rng = Rng::new(seed.rotate_left(16));
        let hosts = &run.world.hosts;
        let mut others: Vec<usize> = (0..hosts.len()).filter(|&at| hosts[at].is_up()).collect();
        if others.len() < MEMBERS_MIN {
            return Ok(());
        }
        let sick = others.remove(rng.index(others.len()));
        // The only voter of a cluster decides alone who is alive, however bad its links are.
        let decides_alone = |view: &View| view.electorate.majority(|id| *id == hosts[sick].disk);
        let decides_alone = run.world.view(sick).is_some_and(|view| decides_alone(view));
        match self {
            Self::PartialLinks | Self::Flapping if decides_alone => Ok(()),
            // Only flaps that two observers notice are damped, and these would not.
            Self::Flapping if 10 * run.world.interval() > 2 * SECOND => Ok(()),
            Self::PartialLinks => partial_links(run, sick, &others, &mut rng),
            Self::Flapping => flapping(run, sick, &others),
            Self::NarrowPath => narrow_path(run, sick, others, &mut rng),
            Self::LaggingName => {
                others.push(sick);
                lagging_name(run, &others, &mut rng)
            }
        }
    }
}

fn partial_links(
    run: &mut Run<'_>,
    sick: usize,
    others: &[usize],
    rng: &mut Rng,
) -> Result<(), Failure> {
    let (interval, sick_id) = (run.world.interval(), run.world.hosts[sick].id.clone());
    let mut healthy: BTreeSet<NodeId> = pool(&run.world.hosts[others[0]]);
    healthy.remove(&sick_id);
    let mut pools = pools_of(run, others);
    let mut lost = others.to_vec();
    lost.remove(rng.index(lost.len()));
    run.begin(Fault::Net(Rule::OneWay(vec![sick], lost.clone())))?;
    run.begin(Fault::Net(Rule::OneWay(lost, vec![sick])))?;
    let mut offered = 0;
    for _ in 0..2 * OFFERED_INTERVALS_MAX {
        let mut is_offered = false;
        for (&host, pool) in others.iter().zip(&mut pools) {
            pool.update(&run.world.hosts[host], run.world.now);
            let names = pool.names();
            is_offered |= names.contains(&sick_id);
            if let Some(id) = healthy.difference(&names).next() {
                return Err(run.failed(format!("partial links: n{host} has removed {id}")));
            }
        }
        offered += u32::from(is_offered);
        run.run_for(interval)?;
    }
    if offered > OFFERED_INTERVALS_MAX {
        return Err(
            run.failed(format!("partial links: n{sick} was offered for {offered} intervals"))
        );
    }
    Ok(())
}

fn pools_of(run: &Run<'_>, hosts: &[usize]) -> Vec<PoolKeeper> {
    let mut pools = Vec::new();
    for &host in hosts {
        let pool = PoolKeeper::of(&run.world.hosts[host]);
        pools.push(if run.world.mutants.forgets_flaps { pool.forgetting_flaps() } else { pool });
    }
    pools
}

fn flapping(run: &mut Run<'_>, sick: usize, others: &[usize]) -> Result<(), Failure> {
    let mut pools = pools_of(run, others);
    let mut watch = |run: &mut Run<'_>, length| {
        run.end = run.world.now + length;
        while run.step()? {
            for (&host, pool) in others.iter().zip(&mut pools) {
                pool.update(&run.world.hosts[host], run.world.now);
                if pool.changes() > 4 {
                    let what = format!("flapping: n{sick} keeps changing the pool of n{host}");
                    return Err(run.failed(what));
                }
            }
        }
        Ok(())
    };
    for _ in 0..4 {
        let cut = run.begin(Fault::Net(Rule::Partition(vec![sick])))?;
        watch(run, 2 * SECOND)?;
        run.end(&cut)?;
        watch(run, 3 * SECOND)?;
    }
    Ok(())
}

fn narrow_path(
    run: &mut Run<'_>,
    sick: usize,
    others: Vec<usize>,
    rng: &mut Rng,
) -> Result<(), Failure> {
    let interval = run.world.interval();
    // The record of all writes is the writers', and lacks those below.
    run.world.writers = None;
    let writers = [sick, others[0]];
    write(run, writers, 1, rng);
    run.run_for(30 * interval)?;
    let rule = match rng.chance(0.5) {
        true => Rule::Narrow(others, vec![sick]),
        false => Rule::Narrow(vec![sick], others),
    };
    run.begin(Fault::Net(rule))?;
    write(run, writers, 600, rng);
    run.run_for(70 * interval.max(100 * MS))?;
    live_copies_are_current(&run.world).map_err(|what| run.failed(what))
}

/// Lets hosts write so many random words, which do not compress.
fn write(run: &mut Run<'_>, hosts: [usize; 2], words: usize, rng: &mut Rng) {
    for host in hosts {
        let value: Vec<u8> = (0..words).flat_map(|_| rng.word().to_le_bytes()).collect();
        let batch = Batch::new().set("blob", value);
        run.world.command(host, |node, now| node.write_state(now, &batch).is_ok());
    }
}

fn lagging_name(run: &mut Run<'_>, hosts: &[usize], rng: &mut Rng) -> Result<(), Failure> {
    let interval = run.world.interval();
    let mut crashes = Vec::new();
    for &host in hosts {
        crashes.push(run.begin(Fault::Crash { host, disk: true })?);
    }
    let lag = run.begin(Fault::LaggingName)?;
    run.run_for(10 * interval)?;
    crashes.iter().try_for_each(|crash| run.end(crash))?;
    run.run_for(rng.between(20 * interval, 100 * interval))?;
    run.end(&lag)?;
    run.run_for(5 * SECOND + 50 * interval)?;
    pools_are_exact(&run.world).map_err(|what| run.failed(format!("lagging name: {what}")))
}
