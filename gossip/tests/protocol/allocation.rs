//! The heartbeat path allocates nothing in the steady state.

use crate::quiet;

use std::time::Duration;

use crate::quiet::{NODES, addr};
use allocation_counter::measure;
use gossip::Config;
use gossip::core::{DATAGRAM_MAX, Node, Now, Transmit};
use gossip::lease::LeaseName;

const VOTERS: u8 = 5;

fn nodes() -> Vec<Node> {
    let config = Config::builder("quiet").build().expect("valid");
    (0..NODES).map(|index| quiet::node(index, config.clone())).collect()
}

/// Runs all nodes on a perfect network. Unlike a `Cluster`, it allocates nothing itself.
fn run(nodes: &mut [Node], until: Duration) -> u64 {
    let mut handled = 0;
    loop {
        let due = nodes.iter().filter_map(Node::poll_timeout).min().expect("no node stops");
        if due > until {
            return handled;
        }
        // They compare their wall clocks, too.
        let now = Now { wall: Some(Duration::from_secs(1_000_000) + due), ..Now::from(due) };
        for at in 0..nodes.len() {
            nodes[at].handle_timeout(now);
            let mut buf = [0; DATAGRAM_MAX];
            while let Some(Transmit { to, len }) = nodes[at].poll_transmit(&mut buf) {
                let to = (0..NODES).find(|&index| addr(index) == to).expect("one of us");
                nodes[usize::from(to)].handle_datagram(now, addr(at as u8), &buf[..len]);
                handled += 1;
            }
            while nodes[at].poll_write().is_some() {
                nodes[at].handle_written(now, true);
            }
            while nodes[at].poll_event().is_some() {}
        }
    }
}

#[test]
fn heartbeats_allocate_nothing() {
    let mut nodes = nodes();
    run(&mut nodes, Duration::from_secs(30));
    assert!(nodes.iter().all(|node| node.members().count() == usize::from(NODES)));
    let mut handled = 0;
    // Join requests to seeds and to unreachable members would count, but no member is unreachable,
    // and the seeds are healthy.
    let allocated = measure(|| handled = run(&mut nodes, Duration::from_secs(150)));
    assert!(handled > 16_000, "{handled}");
    assert_eq!(allocated.count_total, 0, "in {handled} datagrams: {allocated:?}");
}

/// The same under a view, with vouchers in the heartbeats that extend the leases of their holders,
/// in a full mesh and on rings.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn vouchers_allocate_nothing() {
    for full_mesh_max in [usize::from(NODES), 2] {
        let voters = (0..VOTERS).map(|index| format!("n{index}"));
        // With this many rings, every node is a neighbour of the seed, so none sends it a join
        // request.
        let config = Config::builder("quiet").voters(voters).full_mesh_max(full_mesh_max).rings(16);
        // Until the cluster version is raised, voters periodically list the outdated nodes. That is
        // not part of the heartbeat path.
        let config = config.raise_after(Duration::MAX).build().expect("valid");
        let mut nodes: Vec<_> =
            (0..NODES).map(|index| quiet::node(index, config.clone())).collect();
        run(&mut nodes, Duration::from_secs(20));
        // One lease belongs to a voter, the other to a node that does not vote.
        let leases = [("a", VOTERS - 1), ("b", NODES - 1)].map(|(name, owner)| {
            let (lease, owner) = (LeaseName::new(name).expect("a name"), usize::from(owner));
            let new = nodes[owner].acquire(Duration::from_secs(20).into(), &lease);
            assert!(new.expect("it runs"));
            (lease, owner)
        });
        // The token of each lease, and when it expires.
        let held = |nodes: &[Node]| {
            leases.each_ref().map(|(lease, owner)| {
                let quorum = nodes[*owner].quorum();
                (quorum.holds(lease).expect("it is held"), quorum.lease_until().boot)
            })
        };
        run(&mut nodes, Duration::from_mins(1));
        let (before, mut handled) = (held(&nodes), 0);
        let allocated = measure(|| handled = run(&mut nodes, Duration::from_mins(2)));
        assert!(handled > 16_000, "{handled}");
        for ((token, until), (token_before, until_before)) in held(&nodes).into_iter().zip(before) {
            assert!(token == token_before && until >= until_before + Duration::from_secs(59));
        }
        assert_eq!(allocated.count_total, 0, "in {handled} datagrams: {allocated:?}");
    }
}

/// Shows that the counter counts. Otherwise the zeros above would prove nothing.
#[test]
fn joining_allocates() {
    let mut nodes = nodes();
    let allocated = measure(|| _ = run(&mut nodes, Duration::from_secs(1)));
    assert!(allocated.count_total > 100, "{allocated:?}");
}
