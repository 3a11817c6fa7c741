//! A server that closes the connections of its suspects.

use super::{SECOND, Server, ms, set};
use phi_detector::{Config, Heartbeat, PeerEvent, PeerSet};
use std::collections::BTreeMap;
use std::time::Duration;

/// How many of the server's 500 clients have each timeout.
fn timeouts(config: Config) -> BTreeMap<Duration, usize> {
    let peers = PeerSet::new(config, 4.0).unwrap().disconnects_suspects(true);
    let server = Server::warm(peers);
    let mut counts = BTreeMap::new();
    for client in 0..500 {
        let timeout = server.peers.deadline(&client).unwrap() - ms(59_000 + u64::from(client));
        *counts.entry(timeout).or_default() += 1;
    }
    counts
}

#[test]
fn one_silence_in_sixteen_may_last_until_the_limit() {
    let recommended = Config::recommended(SECOND);
    for (config, longest) in [
        (recommended, SECOND * 10),
        (recommended.timeout_max(SECOND * 6), SECOND * 6),
        (Config::unbounded(SECOND).timeout_min(ms(2_500)), SECOND * 10),
    ] {
        let counts = timeouts(config);
        assert!(counts.keys().eq(&[ms(2_500), longest]), "{counts:?}");
        assert!((15..50).contains(&counts[&longest]), "{counts:?}");
    }
    let counts = timeouts(recommended.timeout_min(SECOND * 12));
    assert!(counts.keys().eq(&[SECOND * 12]), "never less than the usual timeout: {counts:?}");
}

/// The false suspicions of 500 clients, of which 50 begin to stall after the second `start`.
fn false_suspicions(mut peers: PeerSet<u32>, start: u32) -> u32 {
    let mut count = 0;
    for second in 0..1_200 {
        for client in 0..500 {
            if client < 50 && second > start && (second + client) % 25 < 2 + client % 3 {
                continue;
            }
            let now = SECOND * second + ms(2) * client;
            peers.register(&client, now).unwrap();
            if peers.deadline(&client).is_some_and(|deadline| deadline <= now) {
                count += 1;
                peers.remove(&client);
            }
            peers.heartbeat(&client, Heartbeat::unnumbered(), now).unwrap();
        }
    }
    count
}

#[test]
#[ignore = "costly: .ci/costly runs it"]
fn the_set_learns_that_its_timeout_is_too_short_unless_it_is_told_that_suspects_stay() {
    let misinformed = false_suspicions(set().disconnects_suspects(false), 300);
    assert!(misinformed > 1_500, "{misinformed}");
    for peers in [set().disconnects_suspects(true), set()] {
        // The set learns from randomly chosen silences, so single runs differ by a factor of three.
        let count = (300..305).map(|start| false_suspicions(peers.clone(), start)).sum::<u32>() / 5;
        assert!(count < misinformed / 10, "{count}, against {misinformed}");
    }
}

#[test]
fn an_outage_gives_each_silence_the_longest_timeout_and_no_more() {
    let config = Config::recommended(SECOND).timeout_max(SECOND * 15);
    let mut server = Server::warm(PeerSet::new(config, 4.0).unwrap().disconnects_suspects(true));
    // Most clients stall for six seconds, and client 499 never returns.
    server.run(60..66, 0..200);
    server.run(66..80, 0..499);
    assert_eq!(server.events, [PeerEvent::Suspected { peer: 499, since: ms(59_499 + 15_000) }]);
    assert!(server.peers.last_outage().is_some_and(|seen| seen < SECOND * 67));
    let mut timeouts = (0..499)
        .map(|client| server.peers.deadline(&client).unwrap() - ms(79_000 + u64::from(client)));
    assert!(
        timeouts.all(|timeout| [ms(2_500), SECOND * 10].contains(&timeout)),
        "it was not learnt"
    );
}

#[test]
fn clients_that_are_suspected_already_are_no_sign_of_an_outage() {
    let mut server = Server::warm(set().disconnects_suspects(true));
    for second in 60..150 {
        server.run(second..second + 1, 0..500 - 5 * (second as u32 - 60));
    }
    assert!(server.events.len() > 400);
    assert_eq!(server.peers.last_outage(), None);
}
