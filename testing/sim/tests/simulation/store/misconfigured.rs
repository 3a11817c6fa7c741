//! One member has another engine, store, key, grace period or lease length than the others (K8).

use std::time::Duration;

use gossip::core::End;
use gossip::store::Record;
use gossip::{Config, Metadata};
use gossip_sim::SECOND;
use gossip_sim::pods::Pods;
use gossip_sim::pods::store::Access;

use super::{
    GRACE, cluster, cut_off, defaults, has_holder_within, node, status, with_grace, within,
};

const WRONG: usize = 3;

fn has_stopped(pods: &Pods) -> bool {
    matches!(node(pods, WRONG).end(), Some(End::WrongStore { .. }))
}

#[test]
fn a_member_with_another_store_stops_and_one_that_writes_the_cluster_id_there_is_caught() {
    for (is_cut_off, mutant) in [(false, false), (true, false), (true, true)] {
        let mut pods = cluster(with_grace(GRACE), 3, 4, 1);
        pods.misconfigured.insert(WRONG);
        pods.wrong_store_shows_cluster = mutant;
        pods.start(WRONG);
        pods.give_seeds(WRONG);
        pods.run_for(3 * SECOND);
        if is_cut_off {
            cut_off(&mut pods, &[WRONG]);
        }
        if !mutant {
            assert!(
                status(&pods, WRONG)
                    .error
                    .is_some_and(|error| error.to_string().contains("has no record"))
            );
        }
        pods.run_for(3 * GRACE);
        assert_eq!(
            pods.violation.as_deref(),
            mutant.then_some("the cluster id is in the wrong store")
        );
        if !mutant {
            assert_eq!(
                (has_stopped(&pods), pods.holder(), pods.losses, pods.takeovers),
                (true, Some(0), 0, 1)
            );
        }
    }
}

#[test]
fn a_member_that_joins_just_after_a_deletion_stays() {
    let mut pods = cluster(with_grace(GRACE), 3, 4, 1);
    pods.store.content.delete();
    pods.access.extend((0..3).map(|host| (host, Access::Refused)));
    pods.start(WRONG);
    pods.give_seeds(WRONG);
    pods.run_for(4 * SECOND);
    assert!(pods.world.view(WRONG).is_some());
    pods.access.clear();
    within(&mut pods, 2 * GRACE, "a takeover", |pods| pods.takeovers == 2);
    pods.run_for(2 * GRACE);
    assert!(pods.holder().is_some() && (0..4).all(|host| node(&pods, host).end().is_none()));
}

/// Three named voters with disks, and a member with a store that has joined them.
fn named_voters_and_a_member_with_a_store() -> Pods {
    let mut pods = Pods::new(defaults().voters(["n0", "n1", "n2"]).build().expect("valid"), 4, 1);
    pods.world.give_disks();
    for host in 0..3 {
        pods.world.hosts[host].has_store = false;
        pods.start(host);
    }
    pods.run_for(5 * SECOND);
    pods.world.own_configs.insert(WRONG, with_grace(GRACE));
    pods.store.content.delete();
    pods.access.insert(WRONG, Access::Refused);
    pods.start(WRONG);
    pods.give_seeds(WRONG);
    within(&mut pods, 5 * SECOND, "it joins", |pods| pods.world.view(WRONG).is_some());
    pods.access.clear();
    pods
}

#[test]
fn a_member_with_a_store_stops_at_once_among_named_voters() {
    let mut pods = named_voters_and_a_member_with_a_store();
    within(&mut pods, 2 * SECOND, "it stops", has_stopped);
    pods.run_for(2 * GRACE);
    assert_eq!((pods.store.writes, pods.losses), (0, 0));
}

/// The store has the record that a node of 0.3.0 would have written, and the member takes over from
/// it.
#[test]
fn named_voters_adopt_no_view_of_a_takeover() {
    let mut pods = named_voters_and_a_member_with_a_store();
    let mut record = Record::default();
    (record.cluster, record.view) =
        (gossip::NodeId::new("sim").ok(), pods.world.view(WRONG).cloned());
    pods.store.content.put(record.encode());
    cut_off(&mut pods, &[WRONG]);
    assert!(pods.run_until(3 * GRACE, |pods| pods.takeovers == 1).is_some());
    pods.world.network.rules.clear();
    pods.run_for(6 * GRACE);
    assert!(node(&pods, 0).member(&pods.world.hosts[WRONG].id).is_some(), "they have met again");
    for host in 0..3 {
        let view = pods.world.view(host).expect("a view");
        assert!(view.epoch.get() < 1_000 && view.voter_config.voters.len() == 3, "n{host}: {view}");
    }
}

#[test]
fn named_voters_that_await_their_bootstrap_adopt_no_view_of_a_takeover() {
    let mut pods = cluster(with_grace(GRACE), 1, 3, 1);
    let named = defaults().voters(["n0", "n1", "n2"]).build().expect("valid");
    pods.world.give_disks();
    for host in [1, 2] {
        pods.world.own_configs.insert(host, named.clone());
        pods.world.hosts[host].has_store = false;
        pods.start(host);
        pods.give_seeds(host);
    }
    pods.run_for(3 * GRACE);
    for host in [1, 2] {
        assert!(node(&pods, host).member(&pods.world.hosts[0].id).is_some(), "n{host} has met n0");
        assert!(pods.world.view(host).is_none(), "n{host} has adopted a view");
    }
}

#[test]
fn a_member_whose_grace_period_is_too_short_for_the_lease_length_does_not_vote() {
    let config: Config = defaults().lease(Duration::from_secs(15)).build().expect("valid");
    let mut pods = cluster(config, 1, 3, 1);
    pods.world.own_configs.insert(1, with_grace(GRACE));
    pods.start(1);
    pods.run_for(2 * SECOND);
    assert_eq!(node(&pods, 1).record().metadata.value(Metadata::VOTER), Some("short-grace"));
    pods.start(2);
    pods.run_for(2 * SECOND);
    pods.leave(0);
    within(&mut pods, 30 * SECOND, "the other pod votes", |pods| pods.voters() == [2]);
    has_holder_within(&mut pods, SECOND);
    pods.run_for(30 * SECOND);
    assert_eq!(pods.losses, 0);
}
