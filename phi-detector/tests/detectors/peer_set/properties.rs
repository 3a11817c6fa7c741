//! What holds for any sequence of calls.

use super::{SECOND, ms};
use phi_detector::{Config, Heartbeat, PeerEvent, PeerSet, Received};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

const PEERS_MAX: usize = 6;

#[derive(Debug, Clone, Copy)]
enum Call {
    Heartbeat(Heartbeat),
    Activity,
    Register,
    Remove,
    Poll,
    NextPoll,
}

fn calls() -> impl Strategy<Value = Call> {
    let numbers = || prop::option::of(prop_oneof![4 => 0..8_u64, 1 => any::<u64>()]);
    let heartbeats = (numbers(), numbers()).prop_map(|(seq, incarnation)| {
        let heartbeat = seq.map_or(Heartbeat::unnumbered(), Heartbeat::numbered);
        Call::Heartbeat(incarnation.map_or(heartbeat, |number| heartbeat.incarnation(number)))
    });
    prop_oneof![
        10 => heartbeats,
        10 => Just(Call::Heartbeat(Heartbeat::unnumbered())),
        3 => Just(Call::Activity),
        1 => Just(Call::Register),
        1 => Just(Call::Remove),
        4 => Just(Call::Poll),
        2 => Just(Call::NextPoll),
    ]
}

/// Durations of every magnitude.
fn times() -> impl Strategy<Value = Duration> {
    prop_oneof![
        10 => (any::<u64>(), 0..64_u32).prop_map(|(ns, shift)| Duration::from_nanos(ns >> shift)),
        1 => Just(Duration::MAX),
    ]
}

/// A set, and the peers that its caller knows of from the results of its calls.
struct Caller {
    peers: PeerSet<u8>,
    known: BTreeSet<u8>,
    suspected: BTreeSet<u8>,
}

impl Caller {
    fn new(config: Config, remove_after: Duration, disconnects: bool) -> Self {
        let peers = PeerSet::new(config, 4.0).unwrap().remove_after(remove_after);
        let peers = peers.peers_max(PEERS_MAX).disconnects_suspects(disconnects);
        Self { peers, known: [].into(), suspected: [].into() }
    }

    fn call(&mut self, call: Call, peer: u8, now: Duration) {
        let has_room = self.known.contains(&peer) || self.known.len() < PEERS_MAX;
        match call {
            Call::Heartbeat(heartbeat) => {
                let received = self.peers.heartbeat(&peer, heartbeat, now);
                assert_eq!(received.is_ok(), has_room);
                assert_eq!(received == Ok(Received::Added), has_room && self.known.insert(peer));
            }
            Call::Activity => {
                assert_eq!(self.peers.activity(&peer, now), self.known.contains(&peer));
            }
            Call::Register => {
                let added = self.peers.register(&peer, now).ok();
                assert_eq!(added, has_room.then(|| self.known.insert(peer)));
            }
            Call::Remove => {
                assert_eq!(self.peers.remove(&peer), self.known.remove(&peer));
                self.suspected.remove(&peer);
            }
            Call::Poll => drop(self.poll(now)),
            Call::NextPoll => drop(self.peers.next_poll()),
        }
        assert!(self.peers.iter().map(|(peer, _)| peer).eq(&self.known));
    }

    /// Checks that the events are finite, and that those of each peer alternate.
    fn poll(&mut self, now: Duration) -> Vec<PeerEvent<u8>> {
        let events: Vec<_> = std::iter::from_fn(|| self.peers.poll(now)).take(100).collect();
        assert!(events.len() <= 3 * PEERS_MAX, "{events:?}");
        for event in &events {
            let is_expected = match event {
                PeerEvent::Suspected { peer, since } => {
                    *since <= now && self.known.contains(peer) && self.suspected.insert(*peer)
                }
                PeerEvent::Recovered { peer } => self.suspected.remove(peer),
                PeerEvent::Removed { peer } => {
                    self.suspected.remove(peer) && self.known.remove(peer)
                }
                _ => false,
            };
            assert!(is_expected, "{event:?} in {events:?}");
        }
        events
    }

    /// Polls whenever the set asks for it until `end`, and checks that exactly the trusted peers
    /// whose deadline has come are reported.
    fn wait_until(&mut self, now: &mut Duration, end: Duration) {
        while self.peers.next_poll() <= end {
            *now = self.peers.next_poll().max(*now);
            // The set may recognise an outage at this time, which moves deadlines.
            self.peers.activity(&u8::MAX, *now);
            let trusted = self.known.difference(&self.suspected);
            let mut due: BTreeMap<u8, Duration> =
                trusted.map(|peer| (*peer, self.peers.deadline(peer).unwrap())).collect();
            due.retain(|_, deadline| *deadline <= *now);
            for (peer, &deadline) in &due {
                assert_eq!(deadline, *now, "the poll for {peer} was requested too late");
                assert!(self.peers.phi(peer, deadline).unwrap() >= 4.0);
                assert!(self.peers.phi(peer, deadline - Duration::from_nanos(1)).unwrap() < 4.0);
            }
            let reported = self.poll(*now).into_iter().filter_map(|event| match event {
                PeerEvent::Suspected { peer, since } => Some((peer, since)),
                _ => None,
            });
            assert_eq!(reported.collect::<BTreeMap<_, _>>(), due);
        }
        *now = end;
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// The clock may jump in both directions, and saturate.
    #[test]
    fn no_calls_cause_a_panic_or_exceed_the_limit(
        interval_us in prop_oneof![1..1_000_u64, 1..10_000_000_000_u64],
        remove_after in times(),
        (has_bounds, disconnects) in any::<(bool, bool)>(),
        steps in prop::collection::vec((calls(), 0..9_u8, times()), 0..300),
    ) {
        let interval = Duration::from_micros(interval_us);
        let config = if has_bounds { Config::recommended(interval) } else { Config::unbounded(interval) };
        let mut caller = Caller::new(config, remove_after, disconnects);
        for (call, peer, now) in steps {
            caller.call(call, peer, now);
            prop_assert!(caller.peers.len() <= PEERS_MAX);
            prop_assert!(caller.peers.phi(&peer, now).is_none_or(|phi| phi >= 0.0));
            prop_assert_eq!(caller.peers.deadline(&peer).is_some(), caller.known.contains(&peer));
        }
    }

    /// The server also pauses now and then, and polls when it resumes.
    #[test]
    fn deadlines_agree_with_punctual_polls_and_silent_peers_are_removed(
        steps in prop::collection::vec((calls(), 0..9_u8, 0..1_500_u64, 0..40_u64), 0..200),
        disconnects in any::<bool>(),
    ) {
        let config = Config::recommended(SECOND).timeout_max(SECOND * 20);
        let mut caller = Caller::new(config, SECOND * 5, disconnects);
        let (mut now, mut paused) = (Duration::ZERO, Duration::ZERO);
        caller.poll(now);
        for (call, peer, wait_ms, pause) in steps {
            let end = now + ms(wait_ms);
            caller.wait_until(&mut now, end);
            caller.call(call, peer, now);
            caller.poll(now);
            if pause == 0 {
                now += SECOND * 7;
                paused += SECOND * 7;
                caller.poll(now);
            }
            prop_assert_eq!(caller.peers.paused(), paused);
        }
        let end = now + SECOND * 26;
        caller.wait_until(&mut now, end);
        prop_assert!(caller.peers.is_empty());
    }
}
