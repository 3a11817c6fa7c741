//! Records that are deleted, restored or unusable, long outages, and takeovers by an operator.

use gossip::core::End;
use gossip::error::CommandError;
use gossip::store::{INITIAL_RECORD, Record};
use gossip::{Metadata, NodeId};
use gossip_sim::pods::Pods;
use gossip_sim::pods::store::Access;
use gossip_sim::{Nanos, SECOND};

use super::{
    GRACE, cluster, cut_off, force_takeover, has_holder_within, node, status, with_grace, within,
};

fn three_pods(hosts: usize) -> Pods {
    cluster(with_grace(GRACE), 3, hosts, 3)
}

#[test]
fn a_deleted_or_restored_record_ends_all_leases_once_and_keeps_the_cluster() {
    for restores in [false, true] {
        let mut pods = three_pods(4);
        let (backup, cluster_id) = (
            pods.store.content.clone(),
            node(&pods, 0).quorum().view().map(|view| view.cluster_id),
        );
        pods.start(3);
        pods.leave(0);
        pods.run_for(5 * SECOND);
        if restores {
            pods.store.content = backup;
        } else {
            pods.store.content.delete();
        }
        pods.run_for(2 * SECOND);
        assert!(status(&pods, 1).takeover.is_some_and(|takeover| takeover.record_lost));
        let took = within(&mut pods, GRACE, "a takeover", |pods| pods.takeovers == 2);
        assert!(took >= GRACE - 2 * SECOND);
        within(&mut pods, 5 * SECOND, "all vote", |pods| {
            pods.voters() == [1, 2, 3] && pods.holder().is_some()
        });
        assert_eq!(
            (node(&pods, 1).quorum().view().map(|view| view.cluster_id), pods.losses),
            (cluster_id, 1)
        );
    }
}

#[test]
fn tokens_grow_after_a_restore_with_new_processes() {
    let mut pods = three_pods(4);
    let backup = pods.store.content.clone();
    for host in 0..3 {
        pods.leave(host);
        pods.run_for(4 * SECOND);
    }
    let grants = pods.grants;
    assert!(grants > 1, "tokens were issued after the backup");
    pods.store.content = backup;
    pods.start(3);
    assert!(has_holder_within(&mut pods, GRACE + 5 * SECOND) > GRACE);
    assert_eq!(pods.grants, grants + 1);
}

#[test]
fn a_first_start_without_a_record_costs_the_grace_period() {
    let mut pods = Pods::new(with_grace(GRACE), 3, 1);
    pods.store.content.delete();
    (0..3).for_each(|host| pods.start(host));
    assert!(has_holder_within(&mut pods, GRACE + 2 * SECOND) > GRACE);
    within(&mut pods, 5 * SECOND, "all vote", |pods| pods.voters().len() == 3);
    assert_eq!(pods.takeovers, 1);
}

#[test]
fn nodes_stop_if_the_record_belongs_to_another_cluster_id() {
    let mut pods = three_pods(4);
    pods.store.content.put(INITIAL_RECORD.into());
    pods.start(3);
    // Creating the record anew is a restore, across which a lease can have two holders.
    pods.run_for(2 * SECOND);
    assert!(pods.violation.is_some());
    assert!((0..3).all(|host| matches!(node(&pods, host).end(), Some(End::StoreReplaced { .. }))));
    assert_eq!(pods.holder(), Some(3));
}

#[test]
fn a_record_that_a_node_cannot_use_is_reported_and_never_overwritten() {
    let mut other: Record = three_pods(3).store.content.record().expect("a record");
    other.cluster = Some(NodeId::new("other").expect("a name"));
    for (bytes, problem) in [
        (other.encode(), "belongs to cluster \"other\""),
        (b"{}".to_vec(), "not a record of gossip"),
    ] {
        let mut pods = Pods::new(with_grace(GRACE), 1, 1);
        pods.store.content.put(bytes);
        pods.start(0);
        pods.run_for(3 * GRACE);
        assert!(status(&pods, 0).error.is_some_and(|error| error.to_string().contains(problem)));
        assert!(pods.store.writes == 0 && pods.store.reads < 60 && !node(&pods, 0).is_ready());
    }
}

#[test]
fn leases_end_in_a_long_outage_and_return_without_a_takeover() {
    let mut pods = three_pods(3);
    pods.store.access = Access::Refused;
    assert!(
        within(&mut pods, GRACE, "the lease ends", |pods| pods.holder().is_none())
            > GRACE - 2 * SECOND
    );
    assert_eq!(status(&pods, 0).vouches_for, Some(std::time::Duration::ZERO));
    pods.run_for(2 * GRACE);
    pods.store.access = Access::Full;
    has_holder_within(&mut pods, 3 * SECOND);
    pods.run_for(2 * GRACE);
    assert_eq!((pods.takeovers, pods.losses, pods.voters().len()), (1, 1, 3));
}

#[test]
fn with_never_leases_outlast_any_outage_and_only_an_operator_takes_over() {
    let mut pods = cluster(with_grace(Nanos::MAX), 3, 4, 1);
    assert_eq!(force_takeover(&mut pods, 1), Err(CommandError::VotersAlive));
    pods.store.access = Access::Refused;
    pods.run_for(150 * SECOND);
    assert_eq!((pods.holder(), pods.losses), (Some(0), 0));
    pods.store.access = Access::Full;
    (0..3).for_each(|host| pods.world.crash(host));
    // The voters' setting counts, although the new pod has another.
    pods.world.config = with_grace(GRACE);
    pods.start(3);
    pods.run_for(150 * SECOND);
    assert_eq!(
        (pods.holder(), status(&pods, 3).takeover.map(|takeover| takeover.remaining)),
        (None, Some(None))
    );
    assert_eq!(force_takeover(&mut pods, 3), Ok(()));
    assert!(has_holder_within(&mut pods, 2 * SECOND) > SECOND, "it waits for a lease length");
}

#[test]
fn of_two_orders_to_take_over_only_one_is_carried_out() {
    let mut pods = cluster(with_grace(Nanos::MAX), 1, 3, 1);
    pods.world.crash(0);
    (1..3).for_each(|host| pods.start(host));
    pods.run_for(5 * SECOND);
    assert_eq!([force_takeover(&mut pods, 1), force_takeover(&mut pods, 2)], [Ok(()), Ok(())]);
    pods.run_for(40 * SECOND);
    assert_eq!((pods.takeovers, pods.grants, pods.violation.clone()), (2, 2, None));
}

#[test]
fn an_order_is_refused_while_the_voters_are_heard_even_if_the_record_is_lost() {
    let mut pods = three_pods(3);
    pods.store.content.delete();
    let is_lost =
        |pods: &Pods| status(pods, 1).takeover.is_some_and(|takeover| takeover.record_lost);
    within(&mut pods, GRACE, "the loss is noticed", is_lost);
    assert_eq!(force_takeover(&mut pods, 1), Err(CommandError::VotersAlive));
    pods.run_for(SECOND);
    assert_eq!((pods.takeovers, pods.holder(), pods.violation.clone()), (1, Some(0), None));
}

#[test]
fn an_order_lapses_when_the_voters_are_heard_again() {
    let mut pods = cluster(with_grace(Nanos::MAX), 4, 4, 1);
    let host = (0..4).find(|host| !pods.voters().contains(host)).expect("three of four pods vote");
    // The voters cannot evict the pod either, so only hearing them can end its order.
    pods.store.access = Access::Refused;
    cut_off(&mut pods, &[host]);
    pods.run_for(5 * SECOND);
    assert_eq!(force_takeover(&mut pods, host), Ok(()));
    pods.world.network.rules.clear();
    pods.run_for(5 * SECOND);
    pods.store.access = Access::Full;
    pods.run_for(30 * SECOND);
    assert_eq!((pods.takeovers, pods.losses, pods.violation.clone()), (1, 0, None));
}

#[test]
fn a_node_that_must_not_vote_refuses_an_order_and_drops_one_that_it_has() {
    let set_mark = |pods: &mut Pods, mark: Option<&str>| {
        let now = pods.world.hosts[1].now(pods.world.now);
        let node = pods.world.hosts[1].node.as_mut().expect("it runs");
        assert!(match mark {
            Some(mark) => node.set_metadata(now, Metadata::VOTER, mark).expect("it fits"),
            None => node.remove_metadata(now, Metadata::VOTER).expect("it runs"),
        });
        pods.drain(1);
    };
    let mut pods = cluster(with_grace(Nanos::MAX), 1, 2, 1);
    pods.world.crash(0);
    pods.start(1);
    pods.run_for(5 * SECOND);
    pods.store.access = Access::Refused;
    assert_eq!(force_takeover(&mut pods, 1), Ok(()));
    set_mark(&mut pods, Some("no"));
    assert_eq!(force_takeover(&mut pods, 1), Err(CommandError::Unwilling));
    pods.run_for(SECOND);
    set_mark(&mut pods, None);
    pods.store.access = Access::Full;
    pods.run_for(30 * SECOND);
    assert_eq!((pods.takeovers, pods.holder()), (1, None));

    assert_eq!(force_takeover(&mut pods, 1), Ok(()));
    assert!(has_holder_within(&mut pods, 2 * SECOND) > SECOND, "it waits for a lease length");
}

#[test]
fn a_rolling_update_changes_the_grace_period() {
    let mut pods = cluster(with_grace(Nanos::MAX), 1, 3, 1);
    pods.world.config = with_grace(GRACE);
    pods.start(1);
    pods.run_for(SECOND);
    pods.leave(0);
    within(&mut pods, 3 * SECOND, "the new pod votes", |pods| pods.voters() == [1]);
    pods.world.crash(1);
    pods.start(2);
    has_holder_within(&mut pods, GRACE + 5 * SECOND);
}

#[test]
fn running_voters_remove_the_claims_of_a_pod_whose_udp_is_blocked() {
    let mut pods = three_pods(4);
    cut_off(&mut pods, &[3]);
    pods.start(3);
    pods.store.writes = 0;
    pods.run_for(6 * GRACE);
    let removed: u64 = (0..3).map(|host| status(&pods, host).counters.claims_removed).sum();
    assert!(
        (3..=6).contains(&removed) && pods.store.writes <= 20,
        "{removed}, {}",
        pods.store.writes
    );
    assert_eq!((pods.takeovers, pods.losses), (1, 0));
}

#[test]
fn a_store_that_goes_away_in_a_change_of_voters_ends_no_lease() {
    let mut pods = cluster(with_grace(3 * GRACE), 1, 3, 1);
    (1..3).for_each(|host| pods.start(host));
    within(&mut pods, 5 * SECOND, "a joint configuration", |pods| pods.voters().is_empty());
    pods.store.access = Access::Refused;
    pods.run_for(2 * GRACE);
    pods.store.access = Access::Full;
    within(&mut pods, 15 * SECOND, "all vote", |pods| pods.voters().len() == 3);
    assert_eq!(pods.losses, 0);
}

#[test]
fn a_voter_keeps_its_vote_across_an_eviction() {
    let mut pods = three_pods(3);
    let incarnation = node(&pods, 1).identity().incarnation;
    pods.world.pause(1);
    pods.run_for(3 * SECOND);
    pods.unpause(1);
    pods.run_for(3 * SECOND);
    assert!(node(&pods, 1).identity().incarnation > incarnation);
    pods.world.crash(0);
    has_holder_within(&mut pods, 2 * SECOND);
}

#[test]
fn pods_that_were_shut_out_are_in_quorum_soon_after_udp_passes() {
    for from_the_start in [false, true] {
        let mut pods = Pods::new(with_grace(60 * SECOND), 3, 1);
        if !from_the_start {
            super::settle(&mut pods, 3);
        }
        (0..2).for_each(|host| cut_off(&mut pods, &[host]));
        (0..3).filter(|_| from_the_start).for_each(|host| pods.start(host));
        pods.run_for(80 * SECOND);
        let holder = pods.holder().expect("one pod has taken over");
        assert!((0..3).all(|host| status(&pods, host).voters_unheard == (host != holder)));
        pods.world.network.rules.clear();
        let in_quorum = |pods: &Pods, host| {
            node(pods, host).quorum().quorum_status() == gossip::voters::QuorumStatus::InQuorum
        };
        within(&mut pods, 10 * SECOND, "all are in quorum", |pods| {
            (0..3).all(|host| in_quorum(pods, host))
        });
    }
}

#[test]
fn a_takeover_uses_an_earlier_reading_of_the_wall_clock() {
    let mut pods = Pods::new(with_grace(GRACE), 1, 1);
    pods.access.insert(0, Access::Scripted);
    pods.start(0);
    let read = pods.scripted.remove(&0).expect("a node begins with a read");
    let (reply, now) = (pods.serve(0, read), pods.world.hosts[0].now(pods.world.now));
    pods.world.hosts[0]
        .node
        .as_mut()
        .expect("it runs")
        .handle_store(gossip::core::Now { wall: None, ..now }, reply);
    pods.access.clear();
    pods.drain(0);
    has_holder_within(&mut pods, 2 * SECOND);
    let takeover = pods.store.content.record().expect("a record").last_takeover;
    assert_eq!(Some(takeover.get().into()), now.wall.map(|wall| wall.as_millis()));
}
