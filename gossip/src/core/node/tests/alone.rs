//! What a driver of its own can ask a node that is the only member.

use std::time::Duration;

use super::cluster::{Cluster, Perfect};
use super::setup;
use crate::config::Config;
use crate::core::context::tests::identity;
use crate::core::node::Node;
use crate::core::state::{Batch, FlushOutcome};
use crate::core::types::view::LeaseName;

#[test]
fn a_sole_voter_holds_its_lease_and_needs_no_peer_for_a_flush() {
    let setup = setup(Config::builder("alone").voters(["n1"]), identity(1), 1, None);
    let mut cluster = Cluster::new(Perfect, [Node::new(Duration::ZERO.into(), setup)]);
    let (lease, now) = (LeaseName::new("db").expect("a name"), cluster.now.into());
    let node = &mut cluster.hosts[0].node;
    node.acquire(now, &lease).expect("it runs");
    node.write_state(now, &Batch::new().set("key", "value")).expect("it fits");
    let version = node.flush_state(now);
    assert_eq!(node.held_lease(&lease), None);

    cluster.drain(0);
    cluster.run(Duration::from_secs(10));
    let node = &cluster.hosts[0].node;
    let (token, until) = node.held_lease(&lease).expect("granted");
    assert_eq!(node.holder(&lease).map(|holder| holder.token), Some(token));
    assert!(until.boot > cluster.now && until.boot <= cluster.now + Duration::from_secs(1));
    assert_eq!(node.flush_outcome(version), Some(FlushOutcome::OnlyMember));
    assert_eq!(node.flush_outcome(version + 1), None);
}
