//! The checker of what nodes report about the voters' health.

use std::collections::BTreeMap;

use gossip::Event;
use gossip::member::StorageId;

use super::Check;
use crate::Nanos;
use crate::host::Host;
use crate::world::World;

/// How many lease lengths a node has to notice that a voter is lost.
const LEASES_TO_NOTICE: Nanos = 3;

/// Three lease lengths after most voters have stopped, been cut off or lost their storage, no
/// running node that expects vouchers reports a spare voter.
#[derive(Debug, Clone, Default)]
pub struct NoFalseSpareVoter(BTreeMap<usize, LostVoters>);

/// The voters that cannot vouch for one host.
#[derive(Debug, Clone, Default)]
struct LostVoters {
    since: BTreeMap<StorageId, Nanos>,
    /// When the host's heartbeats could last reach each voter.
    reached_at: BTreeMap<StorageId, Nanos>,
    checked: Nanos,
}

impl Check for NoFalseSpareVoter {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let own = &world.hosts[host];
        let (Some(node), Some(view)) = (&own.node, world.view(host)) else { return Ok(()) };
        if !own.is_up() || own.paused || !node.quorum().relies_on_vouchers() {
            self.0.remove(&host);
            return Ok(());
        }
        let lost = self.0.entry(host).or_default();
        // Voters may have worked while this host did not run.
        if world.now > lost.checked + 2 * world.interval() {
            lost.since.clear();
        }
        lost.checked = world.now;

        let voters = &view.voter_config.voters;
        lost.since.retain(|voter, _| voters.get(voter).is_some());
        let lease = view.lease_length.get().as_nanos() as Nanos;
        for voter in voters.keys() {
            let index = world.hosts.iter().position(|host| host.disk == *voter);
            let works = index.is_some_and(|index| works(&world.hosts[index]));
            let is_linked = index.is_some_and(|index| world.network.connects(index, host));
            if index.is_some_and(|index| world.network.carries(host, index)) {
                lost.reached_at.insert(*voter, world.now);
            }
            if works && is_linked {
                lost.since.remove(voter);
                continue;
            }
            let since = lost.since.entry(*voter).or_insert(world.now);
            // If only the direction towards the voter has failed, and the voter recovers within a
            // lease length, it can still vouch for the last heartbeat that it got. It then counts
            // as lost only since that direction failed.
            if let Some(&reached_at) = lost.reached_at.get(voter)
                && works
                && index.is_some_and(|index| world.network.carries(index, host))
                && world.now < reached_at + lease
            {
                *since = reached_at.max(*since);
            }
        }
        let limit = LEASES_TO_NOTICE * lease;
        let count = lost.since.values().filter(|&&since| world.now >= since + limit).count();
        if 2 * count > voters.len()
            && let Some(health) = node.voter_health()
            && health.may_fail().is_some_and(|spare| spare > 0)
        {
            return Err(format!("n{host} has long lost {count} voters, but reports: {health}"));
        }
        Ok(())
    }
}

fn works(voter: &Host) -> bool {
    voter.is_up() && !voter.paused && !voter.write_failed
}
