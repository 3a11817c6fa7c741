//! Messages other than heartbeats.

use super::{SECOND, Server, ms, set};
use phi_detector::PeerEvent::{Recovered, Suspected};
use phi_detector::{Config, Heartbeat, PeerSet};
use std::time::Duration;

#[test]
fn a_message_postpones_the_deadline_and_ends_a_suspicion() {
    let mut server = Server::warm(set());
    assert!(!server.peers.activity(&900, ms(59_600)));
    assert!(server.peers.activity(&0, ms(59_600)));
    server.run(60..65, 1..500);
    server.peers.activity(&0, ms(64_600));
    server.poll(ms(64_600));
    assert_eq!(server.events, [Suspected { peer: 0, since: ms(62_100) }, Recovered { peer: 0 }]);
    assert_eq!(server.peers.deadline(&0), Some(ms(67_100)));
}

/// Runs 100 clients for ten minutes, and returns the timeout of a new one. The first ten stall now
/// and then. `send` stands for each client in each second.
fn new_timeout(send: impl Fn(&mut PeerSet<u32>, u32, u32, Duration)) -> Duration {
    let mut peers = set();
    for second in 0..600 {
        for client in 0..100 {
            if client >= 10 || (second + 7 * client) % 100 > 3 {
                send(&mut peers, client, second, SECOND * second + ms(10) * client);
            }
        }
    }
    peers.register(&900, SECOND * 600).unwrap();
    peers.deadline(&900).unwrap() - SECOND * 600
}

fn ping(peers: &mut PeerSet<u32>, client: u32, now: Duration) {
    peers.heartbeat(&client, Heartbeat::unnumbered(), now).unwrap();
}

#[test]
fn messages_between_regular_heartbeats_change_nothing_that_is_learnt() {
    let idle = new_timeout(|peers, client, _, now| ping(peers, client, now));
    let busy = new_timeout(|peers, client, _, now| {
        ping(peers, client, now);
        for after in 1..10 {
            peers.activity(&client, now + ms(after));
        }
    });
    assert_eq!(busy, idle);
}

#[test]
fn clients_that_leave_out_heartbeats_while_they_are_busy_do_not_seem_late() {
    let timeout = new_timeout(|peers, client, second, now| match client {
        0..10 => {}
        10..50 if (second + client) % 10 < 6 => drop(peers.activity(&client, now)),
        _ => ping(peers, client, now),
    });
    assert_eq!(timeout, ms(2_500));
}

#[test]
fn clients_that_postpone_a_heartbeat_after_each_message_do_not_seem_late() {
    let config = Config::recommended(SECOND).timeout_min(ms(1_200));
    let timeout_beside = |busy_clients: u32| {
        let mut peers = PeerSet::new(config, 4.0).unwrap();
        let mut due = Vec::from_iter((0..200).map(|client| client % 10));
        for tenth in 0..12_000 {
            for (client, due) in (0..).zip(&mut due) {
                if *due == tenth {
                    ping(&mut peers, client, ms(100) * tenth);
                } else if client < busy_clients && (tenth + client) % 47 == 0 {
                    peers.activity(&client, ms(100) * tenth);
                } else {
                    continue;
                }
                *due = tenth + 10;
            }
        }
        peers.register(&900, SECOND * 1_200).unwrap();
        peers.deadline(&900).unwrap() - SECOND * 1_200
    };
    assert_eq!([timeout_beside(0), timeout_beside(100)], [ms(1_200); 2]);
}
