//! Best-effort broadcasts: each member receives a message at most once, and few members miss one.

use gossip_sim::scenarios::broadcasts::broadcast;

#[test]
fn hints_come_at_most_once_and_nearly_always() {
    for (hosts, loss) in [(2, 0.0), (2, 0.3), (5, 0.3), (20, 0.3)] {
        assert_eq!(broadcast(hosts, loss, 50).check(), Ok(()));
    }
}
