//! Lasting faults that follow a random schedule, each with an invariant of its own.
//!
//! What must hold under such a fault depends on the rest of the network being sound. So it begins
//! when the cluster has recovered from the schedule, with whatever that has left of it: dead
//! members, other voters, new addresses. All other checkers go on running.

mod levels;
pub mod pools;

use gossip::state::Batch;

use self::pools::Stage;
use crate::fault::Fault;
use crate::invariants::pools::pools_are_exact;
use crate::invariants::state::live_copies_are_current;
use crate::network::Rule;
use crate::rng::Rng;
use crate::run::{Failure, Run};
use crate::{MS, SECOND};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LastingFault {
    /// The link between two members fails.
    OneLink,
    /// A member has a path to only one other.
    PartialLinks,
    /// The link between two zones fails, and one member reaches both.
    TwoZones,
    /// Most members take no work, and reach only one of those that do.
    IdleSubnet,
    /// The members of one host are paused, cut off or unheard again and again.
    Flapping,
    /// Most members stall twice.
    Stalls,
    /// No large datagram reaches a member, or leaves it. No outdated copy of a state is live.
    NarrowPath,
    /// All hosts restart while their seeds' name gives each only a few of them. They are one
    /// cluster soon after the name is complete.
    LaggingName,
    /// One member crashes. Its suspicion level rises in time on all others.
    Crash,
    /// One member accuses healthy neighbours. That raises no level elsewhere.
    BadObserver,
    /// A minority is cut off or deaf again and again. The others stay in each other's pools.
    Rack,
}

/// With fewer members, none can be a bridge or a witness.
const MEMBERS_MIN: usize = 3;

impl LastingFault {
    pub const ALL: [Self; 11] = [
        Self::PartialLinks,
        Self::Flapping,
        Self::NarrowPath,
        Self::LaggingName,
        Self::TwoZones,
        Self::IdleSubnet,
        Self::Stalls,
        Self::OneLink,
        Self::Crash,
        Self::BadObserver,
        Self::Rack,
    ];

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
        match self {
            Self::PartialLinks => Stage::new(run, seed)?.one_path().map(drop),
            Self::OneLink => Stage::new(run, seed)?.one_link().map(drop),
            Self::TwoZones => Stage::new(run, seed)?.two_zones().map(drop),
            Self::IdleSubnet => Stage::new(run, seed)?.idle_subnet().map(drop),
            Self::Flapping => Stage::new(run, seed)?.flapping().map(drop),
            Self::Stalls => Stage::new(run, seed)?.stalls().map(drop),
            Self::Rack => Stage::new(run, seed)?.rack().map(drop),
            Self::Crash => levels::crash(run, sick, &others),
            Self::BadObserver => levels::bad_observer(run, sick, &others),
            Self::NarrowPath => narrow_path(run, sick, others, &mut rng),
            Self::LaggingName => {
                others.push(sick);
                lagging_name(run, &others, &mut rng)
            }
        }
    }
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
