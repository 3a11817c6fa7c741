//! A node determines its own quorum status, whatever vouchers others give it (V5).

use gossip::core::Now;
use gossip::core::quorum::{Delta, Setting, Voters, Wanted};
use gossip::lease::LeaseState;
use gossip::voters::QuorumStatus;
use gossip::{Event, Identity};

use crate::quorum_rules::bench::Bench;
use crate::quorum_rules::names::{MS, disk, id, incarnation_of, lease, subject, subjects};

/// The voters may not hear a node for a moment, and suspend it. Its vouchers still hold: no other
/// node gets its lease before they have expired at a majority. If it is restored in time, it is
/// unaffected.
#[test]
fn a_node_that_is_suspended_keeps_its_lease_for_as_long_as_it_was_promised() {
    for restored in [false, true] {
        let mut node = Bench::new("x", 8, 3);
        node.vouched();
        assert!(node.quorum.acquire(&lease()));
        let Some(Wanted::Grant { request }) = node.quorum.leases().map(|(_, wanted)| wanted).next()
        else {
            panic!("it is asked for");
        };
        let owner = Identity { incarnation: incarnation_of(3), ..node.owner() };
        node.learn(Delta::Acquire { lease: lease(), owner, request });
        node.write(true);
        node.learn(Delta::Suspend(subjects("x", 3)));
        node.write(true);
        node.pass(900 * MS);
        assert_eq!(node.quorum.quorum_status(), QuorumStatus::InQuorum);
        assert!(node.quorum.holds(&lease()).is_some());
        if restored {
            node.learn(Delta::Restore(subject("x", 3)));
            node.write(true);
            node.hear_vouchers();
        }
        node.pass(200 * MS);
        assert_eq!(node.quorum.holds(&lease()).is_some(), restored);
        assert_eq!(
            node.quorum.quorum_status(),
            if restored { QuorumStatus::InQuorum } else { QuorumStatus::Isolated }
        );
    }
}

#[test]
fn the_suspension_of_an_earlier_incarnation_is_none_of_the_next_one() {
    let mut node = Bench::new("x", 8, 3);
    node.vouched();
    node.learn(Delta::Suspend(subjects("x", 2)));
    node.write(true);
    assert_eq!(node.quorum.quorum_status(), QuorumStatus::InQuorum);
}

/// The warning comes when a third of the vouchers' time is left. It is withdrawn on renewal, and a
/// pending longer lease length does not cause one.
#[test]
fn a_lease_is_endangered_only_while_it_is() {
    let mut node = Bench::new("x", 8, 1);
    node.vouched();
    assert!(node.quorum.acquire(&lease()));
    let Some(Wanted::Grant { request }) = node.quorum.leases().map(|(_, wanted)| wanted).next()
    else {
        panic!("it is asked for");
    };
    node.grant(request);
    let told = |node: &mut Bench| {
        let about = |event: &Event| match event {
            Event::Lease { state: LeaseState::Endangered { .. }, .. } => Some("endangered"),
            Event::LeaseSafe { .. } => Some("safe"),
            _ => None,
        };
        node.events().iter().filter_map(about).collect::<Vec<_>>()
    };
    told(&mut node);
    node.learn(Delta::Set(Setting::LeaseLength(gossip::core::quorum::LeaseLength::clamped(
        4000 * MS,
    ))));
    node.write(true);
    for _ in 0..5 {
        node.pass(100 * MS);
        assert_eq!(told(&mut node), [""; 0], "a second is as much as it ever had");
    }
    node.pass(300 * MS);
    assert_eq!(told(&mut node), ["endangered"]);
    node.hear_vouchers();
    node.pass(10 * MS);
    assert_eq!(told(&mut node), ["safe"]);
    node.pass(2500 * MS);
    assert_eq!(told(&mut node), [""; 0]);
    node.pass(300 * MS);
    assert_eq!(told(&mut node), ["endangered"]);
}

/// A voucher lasts as long as it was given for. A voter that vouches under a later voter
/// configuration does not revoke it. Otherwise a reconfiguration would end the lease of each owner
/// that is still writing the joint configuration to its disk, or hears the new voters a little
/// later.
#[test]
fn a_voucher_of_a_later_voter_config_takes_nothing_from_an_earlier_one() {
    let owner = || {
        let mut owner = Bench::new("x", 8, 1);
        owner.vouched();
        assert!(owner.quorum.acquire(&lease()));
        let wanted = owner.quorum.leases().map(|(_, wanted)| wanted).next();
        let Some(Wanted::Grant { request }) = wanted else { panic!("it is asked for") };
        owner.grant(request);
        owner.wait(100 * MS);
        owner.hear_vouchers();
        owner.events();
        owner
    };
    let next = (4..7).map(|number| (disk(number), id(&format!("next{number}"))));
    let seal = next.fold(Voters::default(), |mut next, (disk, name)| {
        assert!(next.insert(disk, name));
        next
    });
    for stored in [false, true] {
        let mut owner = owner();
        owner.learn(Delta::EnterJoint(seal.clone()));
        if stored {
            owner.write(true);
        }
        owner.wait(100 * MS);
        // The old voters have stored the joint configuration, and are heard first.
        owner.hear_vouchers();
        let expired =
            |event: &Event| matches!(event, Event::Lease { state: LeaseState::Expired, .. });
        assert!(!owner.events().iter().any(expired), "stored here: {stored}");
        assert!(owner.quorum.holds(&lease()).is_some());
        owner.wait(100 * MS);
        let (since, length) = (owner.chain.voter_config.since, owner.chain.lease_length);
        for number in 4..7 {
            owner.quorum.handle_voucher(disk(number), since, length, Now::from(owner.now).into());
        }
        owner.write(true);
        assert!(owner.quorum.holds(&lease()).is_some());
        // By now all earlier vouchers have expired. The vouchers of both majorities keep the lease.
        owner.wait(850 * MS);
        assert!(owner.quorum.holds(&lease()).is_some(), "stored here: {stored}");
        owner.wait(200 * MS);
        assert_eq!(owner.quorum.quorum_status(), QuorumStatus::Isolated);
    }
}
