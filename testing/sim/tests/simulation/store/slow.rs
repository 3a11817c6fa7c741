//! A store that answers decides, however slow it is.

use gossip_sim::pods::Pods;
use gossip_sim::seeds::seed_range;
use gossip_sim::{MS, Nanos, SECOND};

use super::{defaults, has_holder_within, within};

/// Starts a cluster on a store whose requests take these times, and crashes the holder.
fn start_and_fail_over(read: Nanos, write: Nanos, (count, voters): (usize, usize), seed: u64) {
    let limit = |usual, reads, writes| usual + (reads * read + writes * write) * 3 / 2;
    let has_voters = |pods: &Pods| pods.voters().len() == voters;
    let mut pods = Pods::new(defaults().build().expect("valid"), count + 1, seed);
    pods.store.delay = (read / 2 + MS, read / 2 + 8 * MS);
    pods.store.write_time = write - read;
    println!("{count} pods, reads of {} ms, writes of {} ms, seed {seed}", read / MS, write / MS);

    (0..count).for_each(|host| pods.start(host));
    // The first view and the grant.
    let grant = has_holder_within(&mut pods, limit(200 * MS, 1, 2));
    // Up to four registrations, and the two steps of a change.
    let chosen = within(&mut pods, limit(3 * SECOND, 6, 6), "voters are chosen", has_voters);
    pods.run_for(20 * SECOND);

    pods.world.crash(pods.holder().expect("a holder"));
    pods.start(count);
    // Suspension, eviction and grant.
    let failover = has_holder_within(&mut pods, limit(1_500 * MS, 1, 3));
    // The voters compete, and those that lose must read again.
    let replaced = within(&mut pods, limit(15 * SECOND, 6, 6), "it is replaced", has_voters);
    println!("  {:?} ms", [grant, chosen, failover, replaced].map(|time| time / MS));
    assert_eq!((pods.losses, pods.takeovers), (0, 1));
}

fn play(are_reads_slow: bool) {
    for write in [250 * MS, SECOND, 5 * SECOND] {
        let read = if are_reads_slow { write } else { 0 };
        for size in [(3, 3), (7, 5)] {
            seed_range(0, 3).for_each(|seed| start_and_fail_over(read, write, size, seed));
        }
    }
}

#[test]
fn a_store_with_slow_writes_grants_leases_and_changes_voters() {
    play(false);
}

#[test]
fn a_store_with_slow_reads_and_writes_grants_leases_and_changes_voters() {
    play(true);
}
