//! Handing a node over to its successor.

use std::net::Ipv4Addr;
use std::time::{Duration, Instant};

use gossip::Node;

use crate::common::{KEY, loopback_voter, soon, start_loopback_voters, with_short_lease};

#[tokio::test]
async fn a_handover_keeps_the_lease_with_keys_and_other_settings_and_is_ignored_by_another_node() {
    let dir = tempfile::tempdir().expect("a directory");
    let keys = dir.path().join("keys");
    std::fs::write(&keys, KEY).expect("writable");
    // No other test uses this IP address, so the port stays free for the next node.
    let own = (Ipv4Addr::new(127, 0, 0, 2), 0).into();
    let adjust =
        |voter| with_short_lease(voter).key_file(&keys).lease(Duration::from_secs(10)).bind(own);
    let nodes =
        start_loopback_voters(dir.path(), async |voter| adjust(voter).start_on_thread().await)
            .await;
    let pause = Duration::from_secs(3);
    assert!(nodes[0].hand_over(pause).await.expect("runs").is_none(), "it holds no lease");
    let old = soon("the grant", nodes[0].acquire("db")).await.expect("granted");
    let identity = nodes[0].identity().await.expect("still runs");
    let bytes =
        nodes[0].hand_over(pause).await.expect("runs").expect("it holds a lease").into_bytes();
    assert!(old.check().is_err(), "the handle ends with its node");
    for damaged in [&bytes[..bytes.len() - 1], &bytes[1..], &[]] {
        assert!(gossip::exit::Handover::from_bytes(damaged).is_err());
    }
    let handover = || gossip::exit::Handover::from_bytes(&bytes).expect("readable");

    let (other_disk, loopback) =
        (tempfile::tempdir().expect("a directory"), (Ipv4Addr::LOCALHOST, 0).into());
    let alone = |name| Node::builder("voters", name).bind(loopback);
    for stranger in [alone("n9"), alone("n1"), alone("n1").data_dir(other_disk.path())] {
        let stranger = stranger.start_from(handover()).await.expect("starts");
        assert_ne!(stranger.identity().await.expect("runs").boot, identity.boot);
        assert!(stranger.inherited_leases().await.expect("runs").is_empty());
    }

    let next = adjust(loopback_voter("n1", dir.path(), &nodes)).bind(nodes[0].addr());
    let next =
        next.configure(|c| c.interval(Duration::from_millis(40))).metadata("release", "next");
    let next = next.start_from(handover()).await.expect("starts");
    assert_eq!(next.identity().await.expect("runs"), identity);
    let lease = next.inherited_leases().await.expect("runs").pop().expect("a lease");
    assert_eq!(lease.token(), old.token());
    let until = || Instant::now() + lease.check().expect("held").good_for();
    let inherited = until();
    let renewed_and_seen = async {
        loop {
            let seen = nodes[1].member(next.id()).await.expect("runs").expect("a member");
            if until() > inherited + Duration::from_millis(200)
                && seen.record.metadata.value("release").is_some()
            {
                return;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    soon("new vouchers and metadata", renewed_and_seen).await;
    let rejected = nodes[1].counters().await.expect("runs").rejected(gossip::wire::Reject::Replay);
    assert_eq!(rejected, 0, "no nonce is used twice");
}
