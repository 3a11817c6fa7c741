//! Small changes behind bulk, and copies that fall behind.

use std::time::Duration;

use super::super::{Batch, Status};
use super::net::{MS, Net, config};
use super::random_bytes;

const SECOND: Duration = Duration::from_secs(1);

/// Node 0 counts ten times a second beside `beside` bytes that do not change. The `busy` nodes
/// after it keep replacing 100 kB. Returns the greatest age of the count on any node.
fn oldest_count(net: &mut Net, busy: usize, beside: usize) -> Duration {
    net.write(0, &Batch::new().set("beside", vec![0; beside]).set("count", [0]));
    for owner in 1..=busy {
        net.write(owner, &Batch::new().set("blob", vec![0; 100_000]));
    }
    net.converge();
    let mut oldest = 0;
    for count in 1..=50 {
        if count % 25 == 1 {
            for owner in 1..=busy {
                let blob = random_bytes(&mut net.rng, 100_000);
                net.write(owner, &Batch::new().set("blob", blob));
            }
        }
        net.write(0, &Batch::new().set("count", [count]));
        net.run(100 * MS);
        for at in 1..net.nodes.len() {
            let seen = net.copy(at, 0).and_then(|copy| copy.get("count")).expect("converged");
            oldest = oldest.max(count - seen[0]);
        }
    }
    100 * MS * (u32::from(oldest) + 1)
}

/// The links are slow, so that little bulk keeps them busy. On a line, all passes through one
/// neighbour.
#[test]
fn a_small_change_overtakes_bulk() {
    for (count, reach, beside) in [(4, 1, 0), (5, 4, 50_000)] {
        let mut net = Net::new(count, reach, MS, &config(), 1);
        net.bottleneck = Some((30_000, SECOND));
        let oldest = oldest_count(&mut net, count - 2, beside);
        let hops = (count - 1).div_ceil(reach) as u32;
        assert!(oldest < hops * SECOND + 500 * MS, "{oldest:?} over {hops} links");
    }
}

/// `STATE_NODES=20` has more busy writers than a node has transfers.
#[test]
fn a_small_change_overtakes_bulk_at_two_megabits() {
    let count = std::env::var("STATE_NODES").map_or(3, |count| count.parse().expect("a number"));
    let mut net = Net::new(count, count, 5 * MS, &config(), 1);
    net.bottleneck = Some((250_000, SECOND));
    let oldest = oldest_count(&mut net, count - 2, 50_000);
    println!("{count} nodes: {oldest:?}");
    assert!(oldest < 2 * SECOND);
}

#[test]
fn a_slow_transfer_is_not_stale_and_needs_no_express_lane() {
    let mut net = Net::new(2, 1, MS, &config(), 1);
    net.write(0, &Batch::new().set("blob", vec![0; 100_000]));
    net.converge();
    (net.bottleneck, net.without_express) = (Some((20_000, SECOND)), Some(0));
    let blob = random_bytes(&mut net.rng, 100_000);
    net.write(0, &Batch::new().set("blob", blob));
    net.run(4500 * MS);
    let copy = net.copy(1, 0).expect("known");
    assert_eq!(
        (copy.status(), copy.versions_behind(), copy.behind_for()),
        (Status::Live, 1, 4 * SECOND)
    );
    net.converge();
    assert_eq!(net.nodes[1].stats().transfers_failed, 0);
}

/// Of 2,000 bytes, the second piece is short enough to arrive at each attempt.
#[test]
fn a_copy_is_stale_while_large_datagrams_do_not_pass() {
    for (len, has_copy) in [(2000, true), (5000, true), (5000, false)] {
        let mut net = Net::new(3, 2, MS, &config(), 1);
        for owner in (0..3).filter(|_| has_copy) {
            net.write(owner, &Batch::new().set("blob", ""));
        }
        net.run(SECOND);
        // Node 0 cannot receive them, and node 1 cannot send them.
        net.narrow = vec![(1, 0), (2, 0), (1, 2)];
        for owner in 0..3 {
            let blob = random_bytes(&mut net.rng, len);
            net.write(owner, &Batch::new().set("blob", blob));
        }
        let stale = |net: &Net| -> Vec<_> {
            let pairs = (0..9).map(|pair| (pair / 3, pair % 3));
            pairs
                .filter(|&(at, of)| {
                    net.copy(at, of).is_some_and(|copy| copy.status() == Status::Stale)
                })
                .collect()
        };
        net.run(2900 * MS);
        assert_eq!(stale(&net), []);
        for _ in 0..20 {
            net.run(400 * MS);
            assert_eq!(stale(&net), [(0, 1), (0, 2), (2, 1)], "{len} bytes");
        }
        let copy = net.copy(0, 1).expect("known");
        assert_eq!((copy.versions_behind(), copy.behind_for()), (1, 10 * SECOND));
        net.narrow.clear();
        net.converge();
        assert_eq!((stale(&net), net.copy(0, 1).expect("known").versions_behind()), (vec![], 0));
    }
}

#[test]
fn a_copy_is_stale_also_beyond_the_neighbours_of_an_owner_that_cannot_send() {
    let mut net = Net::new(4, 1, MS, &config(), 1);
    net.write(0, &Batch::new().set("blob", ""));
    net.converge();
    net.narrow = vec![(0, 1)];
    let blob = random_bytes(&mut net.rng, 5000);
    net.write(0, &Batch::new().set("blob", blob));
    let statuses = |net: &Net| [1, 2, 3].map(|at| net.copy(at, 0).expect("known").status());
    net.run(5500 * MS);
    assert_eq!(statuses(&net), [Status::Stale; 3]);
    net.narrow.clear();
    net.run(3 * SECOND);
    let messages = net.messages;
    net.run(5 * SECOND);
    assert_eq!((statuses(&net), net.messages), ([Status::Live; 3], messages));
}

/// The reports of the missing version are further apart than the time after which a copy is stale.
#[test]
fn a_copy_beyond_the_neighbours_of_its_owner_stays_stale_on_slow_links() {
    let mut net = Net::new(3, 1, SECOND, &config(), 1);
    net.write(0, &Batch::new().set("blob", ""));
    net.converge();
    // That write was reported as missing too. The next report is due four round trips later.
    net.run(8 * SECOND);
    net.narrow = vec![(0, 1)];
    let blob = random_bytes(&mut net.rng, 5000);
    net.write(0, &Batch::new().set("blob", blob));
    net.run(7 * SECOND);
    for _ in 0..40 {
        assert_eq!(net.copy(2, 0).expect("known").status(), Status::Stale, "at {:?}", net.now);
        net.run(500 * MS);
    }
}
