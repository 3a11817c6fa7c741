//! A server that watches its clients with a `PeerSet`.

mod activity;
mod disconnecting;
mod pauses;
mod properties;
mod sharing;

use phi_detector::PeerEvent::{Recovered, Removed, Suspected};
use phi_detector::{Config, ConfigError, Heartbeat, PeerEvent, PeerSet, Received, Status};
use std::ops::Range;
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);

fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

fn set() -> PeerSet<u32> {
    PeerSet::new(Config::recommended(SECOND), 4.0).unwrap()
}

/// A server that polls whenever its set asks it to, and keeps the events.
struct Server {
    peers: PeerSet<u32>,
    events: Vec<PeerEvent<u32>>,
}

impl Server {
    /// A server that has had a heartbeat from each of 500 clients in each of the seconds 0 to 59.
    fn warm(peers: PeerSet<u32>) -> Self {
        let mut server = Self { peers, events: Vec::new() };
        server.run(0..60, 0..500);
        assert_eq!(server.events, []);
        server
    }

    /// Each of `clients` sends a heartbeat in each of `seconds`, client n at n milliseconds.
    fn run(&mut self, seconds: Range<u64>, clients: Range<u32>) {
        for second in seconds {
            for client in clients.clone() {
                let now = ms(second * 1_000 + u64::from(client));
                self.receive(client, Heartbeat::numbered(second), now);
            }
        }
    }

    fn receive(&mut self, client: u32, heartbeat: Heartbeat, now: Duration) -> Received {
        self.wait_until(now);
        let received = self.peers.heartbeat(&client, heartbeat, now).unwrap();
        self.poll(now);
        received
    }

    fn wait_until(&mut self, end: Duration) {
        loop {
            let wake = self.peers.next_poll();
            if wake > end {
                return;
            }
            self.poll(wake);
        }
    }

    fn poll(&mut self, now: Duration) {
        self.events.extend(std::iter::from_fn(|| self.peers.poll(now)));
    }
}

#[test]
fn settings_without_an_interval_are_refused() {
    let error = PeerSet::<u32>::new(Config::learning(), 4.0).unwrap_err();
    assert_eq!(error, ConfigError::NoInterval);
    assert!(error.to_string().contains("one set for each interval"), "{error}");
    assert!(PeerSet::<u32>::new(Config::recommended(Duration::ZERO), 4.0).is_err());
    assert!(PeerSet::<u32>::new(Config::recommended(SECOND), f64::NAN).is_err());
}

#[test]
fn the_recommended_shortest_timeout_gives_way_to_a_short_longest_one() {
    let config = Config::recommended(SECOND).timeout_max(ms(1_800));
    let server = Server::warm(PeerSet::new(config, 4.0).unwrap());
    assert_eq!(server.peers.deadline(&0), Some(ms(59_000 + 1_400)));
    assert!(PeerSet::<u32>::new(config.timeout_min(SECOND * 2), 4.0).is_err());
}

#[test]
fn keys_are_borrowed() {
    let mut peers = PeerSet::<String>::new(Config::recommended(SECOND), 4.0).unwrap();
    assert_eq!(peers.deadline("ada"), None);
    assert_eq!(peers.phi("ada", SECOND), None);
    assert_eq!(peers.heartbeat("ada", Heartbeat::numbered(0), SECOND), Ok(Received::Added));
    assert_eq!(peers.deadline("ada"), Some(SECOND * 11));
    assert!(peers.iter().eq([(&"ada".to_owned(), Status::Trusted)]));
}

#[test]
fn a_silent_client_is_suspected_recovers_and_is_removed_in_the_end() {
    let mut server = Server::warm(set().remove_after(SECOND * 20));
    server.run(60..65, 1..500);
    assert_eq!(server.peers.status(&0), Some(Status::Suspected { since: ms(61_500) }));
    server.run(65..66, 0..500);
    let second_deadline = server.peers.deadline(&0).unwrap();
    server.run(66..85, 1..500);
    assert_eq!(server.peers.len(), 500, "the first suspicion no longer leads to a removal");
    server.run(85..100, 1..500);
    let expected = [
        Suspected { peer: 0, since: ms(61_500) },
        Recovered { peer: 0 },
        Suspected { peer: 0, since: second_deadline },
        Removed { peer: 0 },
    ];
    assert_eq!(server.events, expected);
    assert_eq!(server.peers.status(&0), None);
    assert_eq!(server.receive(0, Heartbeat::numbered(0), SECOND * 100), Received::Added);
}

#[test]
fn a_higher_incarnation_restarts_the_numbers_and_a_lower_one_is_ignored() {
    let mut peers = set();
    let mut receive = |heartbeat, second| peers.heartbeat(&0, heartbeat, SECOND * second).unwrap();
    assert_eq!(receive(Heartbeat::numbered(70).incarnation(5), 0), Received::Added);
    assert_eq!(receive(Heartbeat::numbered(0).incarnation(5), 1), Received::Stale);
    assert_eq!(receive(Heartbeat::numbered(0).incarnation(6), 2), Received::Restarted);
    assert_eq!(receive(Heartbeat::numbered(71).incarnation(5), 3), Received::Stale);
    assert_eq!(receive(Heartbeat::numbered(1).incarnation(6), 4), Received::Fresh);
    assert_eq!(receive(Heartbeat::numbered(2), 5), Received::Fresh);
    assert_eq!(receive(Heartbeat::unnumbered().incarnation(5), 6), Received::Stale);
    assert_eq!(peers.deadline(&0), Some(SECOND * 15));
}

#[test]
fn a_client_that_counts_from_a_lower_number_recovers_after_two_intervals() {
    let plain = Heartbeat::numbered;
    let lower_incarnation = |seq| Heartbeat::numbered(seq).incarnation(2);
    let unnumbered = |_| Heartbeat::unnumbered().incarnation(2);
    let forms: [fn(u64) -> Heartbeat; 3] = [plain, lower_incarnation, unnumbered];
    for restarted in forms {
        let mut server = Server::warm(set());
        server.receive(900, Heartbeat::numbered(70).incarnation(5), ms(59_900));
        let mut results = Vec::new();
        for seq in 0..6 {
            server.run(60 + seq..61 + seq, 0..500);
            results.push(server.receive(900, restarted(seq), ms(60_900 + 1_000 * seq)));
            // The network duplicates each heartbeat.
            if results.last() == Some(&Received::Stale) {
                server.receive(900, restarted(seq), ms(60_900 + 1_000 * seq));
            }
        }
        assert_eq!(results[..4], [Received::Stale; 4]);
        assert_eq!(results[4..], [Received::Restarted, Received::Fresh]);
        let expected = [Suspected { peer: 900, since: ms(62_400) }, Recovered { peer: 900 }];
        assert_eq!(server.events, expected);
    }
}

#[test]
fn delayed_heartbeats_do_not_revive_a_crashed_client() {
    let together = [(50, 0), (51, 10), (52, 20), (53, 30), (54, 1_900)];
    let far_apart = [(50, 0), (51, 9_000), (52, 18_000), (53, 27_000), (54, 36_000)];
    let not_rising = [(50, 0), (50, 1_000), (50, 2_000), (49, 3_000), (48, 4_000)];
    for delayed in [together, far_apart, not_rising] {
        let mut server = Server::warm(set());
        for (seq, after) in delayed {
            let received = server.receive(0, Heartbeat::numbered(seq), ms(70_000 + after));
            assert_eq!(received, Received::Stale, "{delayed:?}");
        }
    }
}

/// With a pass over the queued recoveries for each removal, this would not end in reasonable time.
#[test]
fn clients_can_be_removed_while_many_recoveries_are_queued() {
    const CLIENTS: u32 = 200_000;
    let mut peers = set();
    for client in 0..CLIENTS {
        peers.register(&client, Duration::ZERO).unwrap();
    }
    assert_eq!(std::iter::from_fn(|| peers.poll(SECOND * 20)).count(), CLIENTS as usize);
    for client in 0..CLIENTS {
        peers.heartbeat(&client, Heartbeat::unnumbered(), SECOND * 20).unwrap();
    }
    assert!((1..CLIENTS).all(|client| peers.remove(&client)));
    let events: Vec<_> = std::iter::from_fn(|| peers.poll(SECOND * 20)).collect();
    assert_eq!(events, [Recovered { peer: 0 }]);
}

#[test]
fn a_restart_keeps_what_was_learnt_about_the_client() {
    let mut server = Server::warm(set());
    // Client 900 loses most of its heartbeats.
    for seq in 0..40 {
        server.run(60 + 4 * seq..64 + 4 * seq, 0..500);
        server.receive(900, Heartbeat::numbered(seq).incarnation(1), ms(63_900 + 4_000 * seq));
    }
    let before = server.peers.deadline(&900).unwrap() - ms(219_900);
    assert!(before > SECOND * 4, "{before:?}");
    server.receive(900, Heartbeat::numbered(0).incarnation(2), SECOND * 220);
    assert_eq!(server.peers.deadline(&900), Some(SECOND * 220 + before));
}

#[test]
fn a_registered_client_is_suspected_if_no_heartbeat_comes() {
    let mut server = Server::warm(set());
    assert_eq!(server.peers.register(&900, ms(59_600)), Ok(true));
    assert_eq!(server.peers.register(&900, ms(59_700)), Ok(false));
    server.run(60..70, 0..500);
    let first = Heartbeat::numbered(0).incarnation(3);
    assert_eq!(server.receive(900, first, SECOND * 70), Received::Fresh);
    assert_eq!(
        server.events,
        [Suspected { peer: 900, since: ms(62_100) }, Recovered { peer: 900 }]
    );
}

#[test]
fn heartbeats_need_no_numbers() {
    let (mut numbered, mut unnumbered) = (set(), set());
    for seq in (0..5_000).filter(|seq| seq % 50 != 7) {
        numbered.heartbeat(&0, Heartbeat::numbered(seq.into()), SECOND * seq).unwrap();
        unnumbered.heartbeat(&0, Heartbeat::unnumbered(), SECOND * seq).unwrap();
        assert_eq!(numbered.deadline(&0), unnumbered.deadline(&0));
    }
    assert!(unnumbered.deadline(&0).unwrap() < SECOND * 5_008);
}

#[test]
fn a_full_set_refuses_new_clients_and_serves_the_others() {
    let mut peers = set().peers_max(1);
    let ping = Heartbeat::unnumbered();
    peers.heartbeat(&0, ping, SECOND).unwrap();
    let error = peers.heartbeat(&1, ping, SECOND).unwrap_err();
    assert!(error.to_string().contains("`peers_max` is 1"), "{error}");
    assert_eq!(peers.register(&1, SECOND), Err(error));
    assert_eq!(peers.heartbeat(&0, ping, SECOND * 2), Ok(Received::Fresh));
    assert!(peers.remove(&0));
    assert_eq!(peers.heartbeat(&1, ping, SECOND * 2), Ok(Received::Added));
}
