//! A shard does not start unless the record of each older lease allows it. Voters play the holders of
//! those leases.

use gossip::testing::{Network, Outcome};
use tokio::time::sleep;

use super::SECOND;
use super::cluster::{Behaviour, Cluster};
use crate::ShardId;
use crate::record::Record;
use crate::shard_set::ShardSet;

const COUNT: usize = 8;

/// How many shards a new participant starts beside an older one whose record has this `change`, and
/// perhaps another lease.
async fn starts(
    change: impl Fn(&mut Record),
    other_lease: Option<&str>,
) -> Result<usize, crate::Error> {
    let network = Network::new(1);
    let cluster = Cluster::start(&network, COUNT).await;
    let mut leases = Vec::new();
    for (voter, name) in
        cluster.voters.iter().zip(["shards/orders/8/0"].into_iter().chain(other_lease))
    {
        let (lease, none) = (voter.acquire(name).await?, ShardSet::of(COUNT, []));
        let mut record = Record {
            lease: lease.token().get(),
            seen: u64::MAX,
            is_draining: false,
            is_failing: false,
            running: none.clone(),
            prepared: none,
        };
        change(&mut record);
        voter.state().set("shards/orders/record", record.encode()).await?;
        leases.push(lease);
    }
    let _younger = cluster.join("a", Behaviour::default()).await;
    sleep(3 * SECOND).await;
    Ok(cluster.checker.servers().len())
}

#[tokio::test(start_paused = true)]
async fn only_the_shards_start_for_which_it_ranks_first() -> Outcome {
    assert_eq!(starts(|_| {}, None).await?, COUNT / 2);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_record_about_another_lease_lets_no_shard_start() -> Outcome {
    assert_eq!(starts(|record| record.lease += 100, None).await?, 0);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_record_from_before_the_new_lease_lets_no_shard_start() -> Outcome {
    assert_eq!(starts(|record| record.seen = record.lease, None).await?, 0);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_shard_that_an_older_participant_runs_does_not_start() -> Outcome {
    assert_eq!(
        starts(|record| record.running = ShardSet::of(COUNT, (0..COUNT).map(ShardId::new)), None)
            .await?,
        0
    );
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn an_older_lease_with_another_count_lets_no_shard_start() -> Outcome {
    assert_eq!(starts(|_| {}, Some("shards/orders/7/0")).await?, 0);
    Ok(())
}
