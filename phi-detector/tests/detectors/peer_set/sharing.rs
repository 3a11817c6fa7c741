//! What the peers of a set gain from each other, and what one of them cannot do to the others.

use super::{SECOND, ms, set};
use phi_detector::{Heartbeat, PeerSet};
use proptest::prelude::Rng as _;
use proptest::test_runner::{RngAlgorithm, TestRng};
use std::time::Duration;

/// The outcome of twenty minutes of heartbeats.
struct Run {
    peers: PeerSet<u32>,
    /// Each client's timeout after its last heartbeat.
    timeouts: Vec<Duration>,
    heartbeats: u32,
    false_suspicions: u32,
}

/// `is_lost` gets the client, the second and a random number below 100.
fn run(clients: u32, is_lost: impl Fn(u32, u32, u32) -> bool) -> Run {
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[7; 32]);
    let timeouts = vec![Duration::ZERO; clients as usize];
    let mut run = Run { peers: set(), timeouts, heartbeats: 0, false_suspicions: 0 };
    for second in 0..1_200 {
        for client in 0..clients {
            if is_lost(client, second, random.next_u32() % 100) {
                continue;
            }
            let now = SECOND * second + SECOND * client / clients;
            run.heartbeats += 1;
            run.false_suspicions +=
                u32::from(run.peers.deadline(&client).is_some_and(|at| at <= now));
            run.peers.heartbeat(&client, Heartbeat::numbered(second.into()), now).unwrap();
            run.timeouts[client as usize] = run.peers.deadline(&client).unwrap() - now;
        }
    }
    run
}

fn median(timeouts: &[Duration]) -> Duration {
    let mut sorted = timeouts.to_vec();
    sorted.sort();
    sorted[sorted.len() / 2]
}

#[test]
fn a_thousand_lossy_clients_get_short_timeouts_and_so_does_a_new_one() {
    let mut run = run(1_000, |_, _, random| random < 1);
    assert!(median(&run.timeouts) < ms(3_500), "{:?}", median(&run.timeouts));
    let nominal = run.heartbeats / 10_000;
    assert!(run.false_suspicions <= 2 * nominal, "{} for {nominal}", run.false_suspicions);

    let now = SECOND * 1_200;
    run.peers.heartbeat(&5_000, Heartbeat::numbered(0), now).unwrap();
    assert!(run.peers.deadline(&5_000).unwrap() < now + ms(4_500));
}

/// Both runs draw the same losses for the good clients.
#[test]
fn a_bad_client_gets_a_long_timeout_and_does_not_slow_down_the_others() {
    let good = run(50, |_, _, random| random < 1);
    let mixed = run(50, |client, _, random| random < if client == 0 { 50 } else { 1 });
    assert!(mixed.timeouts[0] > SECOND * 10, "{:?}", mixed.timeouts[0]);
    let (alone, beside) = (median(&good.timeouts[1..]), median(&mixed.timeouts[1..]));
    assert!(beside <= alone.mul_f64(1.25), "{beside:?} beside a bad client, {alone:?} without");
}

#[test]
fn outages_of_some_clients_do_not_slow_down_the_others() {
    let good = run(300, |_, _, random| random < 1);
    let sleeps = |client, second| client < 100 && (100 + client..130 + client).contains(&second);
    let mixed = run(300, |client, second, random| random < 1 || sleeps(client, second));
    let (alone, beside) = (median(&good.timeouts[100..]), median(&mixed.timeouts[100..]));
    assert!(beside <= alone.mul_f64(1.1), "{beside:?} beside outages, {alone:?} without");
}

#[test]
fn the_set_adapts_when_all_links_get_worse() {
    let run = run(1_000, |_, second, random| second >= 600 && random < 5);
    assert!(median(&run.timeouts) > SECOND * 3, "{:?}", median(&run.timeouts));
    assert!(run.false_suspicions <= 2 * run.heartbeats / 10_000, "{}", run.false_suspicions);
}
