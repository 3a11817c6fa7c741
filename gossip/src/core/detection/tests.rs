use super::*;
use crate::config::Config;
use crate::core::context::tests::{addr, context, identity, record};
use crate::core::types::identity::Version;
use crate::core::types::opinion::Doubt;
use crate::core::types::opinion::Level;
use crate::core::types::standing::Standing;
use crate::wire::{self, Count, Head, Heartbeat, HeartbeatInterval, Micros};

const INTERVAL: Duration = Duration::from_millis(100);

/// Node 1, which observes these nodes.
struct Observer {
    cx: Context,
    detection: Detection,
}

impl Observer {
    fn of(peers: std::ops::RangeInclusive<u8>) -> Self {
        let mut observer =
            Self { cx: context(1, &Config::builder("watch")), detection: Detection::default() };
        for number in peers {
            observer.detection.add_peer(&observer.cx, &record(number), true);
        }
        observer
    }

    fn beat(&mut self, number: u8, seq: u64) -> bool {
        let beat = Heartbeat {
            seq: Count::clamped(seq),
            sent: Micros::of(self.cx.now.boot),
            interval: HeartbeatInterval::clamped(INTERVAL),
            ack: None,
            ack_lag: 0,
            standing: Standing::Unvoted,
            epoch: None,
            returning: false,
            voucher: None,
            survey: None,
        };
        let at = self.detection.peers.position(identity(number).instance_id()).expect("a peer");
        self.cx.arrived = self.cx.now.boot;
        let fresh = self.detection.hear(&mut self.cx, at, &beat, None);
        if fresh {
            self.detection.on_fresh_heartbeat(&mut self.cx, at);
        }
        fresh
    }

    /// Lets an interval pass, in which these peers send a heartbeat.
    fn pass(&mut self, seq: u64, alive: std::ops::RangeInclusive<u8>) {
        let next = self.cx.now.boot + INTERVAL;
        while let Some(at) = self.cx.timers.next().filter(|&at| at < next) {
            self.cx.now.boot = at;
            self.cx.timers.unset(Timer::Detection);
            self.detection.on_timeout(&mut self.cx);
        }
        self.cx.now.boot = next;
        self.detection.schedule.next(self.cx.now.into(), INTERVAL);
        for number in alive {
            self.beat(number, seq);
        }
        self.detection.find_late_peers(&mut self.cx);
        self.detection.tick(&mut self.cx);
    }

    /// The questions that were asked since the last call: their number, and the node asked.
    fn questions(&mut self) -> Vec<(Tag, SocketAddr)> {
        let sent = std::iter::from_fn(|| self.cx.outbox.pop());
        let question = |outgoing| {
            let Outgoing::Written(to, bytes) = outgoing else { return None };
            match wire::decode(&self.cx.config, &bytes, &mut Vec::new()).expect("a datagram").head {
                Head::Ping { nonce, .. } | Head::Probe { nonce, .. } => Some((nonce, to)),
                _ => None,
            }
        };
        sent.filter_map(question).collect()
    }

    /// Node 5 says nothing more of itself, and answers each question at once if `answers` is set.
    fn pass_with_a_silent_one(&mut self, intervals: std::ops::Range<u64>, answers: bool) {
        for seq in intervals {
            self.pass(seq, 2..=4);
            if let Some(&(nonce, _)) = self.questions().last().filter(|_| answers) {
                self.cx.arrived = self.cx.now.boot;
                self.detection.on_answer(&mut self.cx, nonce, identity(5).instance_id());
            }
        }
    }

    fn said(&mut self) -> Vec<(Key, Opinion)> {
        let said = std::iter::from_fn(|| self.detection.poll());
        said.map(|said| match said {
            OpinionChange::Opinion { key, opinion, .. } => (key, opinion),
            OpinionChange::Unobserved { key } => panic!("{key:?} is observed"),
        })
        .collect()
    }
}

#[test]
fn who_falls_silent_is_suspected_and_trusted_again_when_he_returns() {
    let mut observer = Observer::of(2..=5);
    (1..100).for_each(|seq| observer.pass(seq, 2..=5));
    let key = |number| identity(number).id.key();
    assert_eq!(observer.said(), [2, 3, 4, 5].map(|number| (key(number), Opinion::Trust)));

    (100..105).for_each(|seq| observer.pass(seq, 2..=4));
    assert_eq!(observer.said(), [(key(5), Opinion::Suspect)]);
    let opinions = observer.detection.opinions(&observer.cx, None).expect("there is something to say");
    assert!(opinions.of(key(5)).is_some_and(|doubt| doubt.is_suspicion()));
    assert_eq!(observer.detection.opinions(&observer.cx, Some(&opinions)), None, "it is said once");

    observer.pass(105, 2..=5);
    assert_eq!(observer.said(), [(key(5), Opinion::Trust)]);
}

#[test]
fn who_is_late_is_asked_and_not_suspected_while_it_answers() {
    let mut observer = Observer::of(2..=5);
    (1..100).for_each(|seq| observer.pass(seq, 2..=5));
    observer.said();
    assert_eq!(observer.questions(), [], "punctual neighbours are not asked");
    observer.pass_with_a_silent_one(100..160, true);
    // Its heartbeats do not arrive, which is worth telling.
    assert_eq!(observer.said(), [(identity(5).id.key(), Opinion::Unsure)]);
    observer.pass_with_a_silent_one(160..200, false);
    assert_eq!(observer.said(), [(identity(5).id.key(), Opinion::Suspect)]);
}

#[test]
fn whom_somebody_else_suspects_is_asked_before_it_is_late() {
    let mut observer = Observer::of(2..=5);
    (1..100).for_each(|seq| observer.pass(seq, 2..=5));
    observer.said();
    let (accused, incarnation) = (identity(5).id.key(), identity(5).incarnation);
    let doubt = Doubt { target: accused, incarnation, opinion: Opinion::Suspect, level: Level::of(5.0) };
    let opinions = Opinions {
        observer: identity(2).id.key(),
        incarnation,
        version: Version::FIRST,
        doubts: Doubts::sorted(vec![doubt]),
    };
    observer.detection.handle_suspicions(&mut observer.cx, &opinions);
    observer.detection.on_timeout(&mut observer.cx);
    assert!(observer.questions().iter().any(|&(_, to)| to == addr(5)));
    assert_eq!(observer.said(), [], "an accusation is no proof");
    observer.pass_with_a_silent_one(100..105, false);
    assert_eq!(observer.said(), [(accused, Opinion::Suspect)]);
}

#[test]
fn however_many_are_silent_there_are_few_questions() {
    let mut observer = Observer::of(2..=21);
    (1..100).for_each(|seq| observer.pass(seq, 2..=21));
    observer.questions();
    let mut all = 0;
    for seq in 100..130 {
        observer.pass(seq, 2..=4);
        let asked = observer.questions().len();
        all += asked;
    }
    // At once, as many as would be in eight intervals.
    assert!(all <= 2 * 20 * (30 + 8), "{all} questions in 30 intervals, with 20 heartbeats in each");
}

#[test]
fn when_all_are_silent_at_once_nobody_is_suspected() {
    let mut observer = Observer::of(2..=5);
    (1..100).for_each(|seq| observer.pass(seq, 2..=5));
    observer.said();
    #[expect(clippy::reversed_empty_ranges, reason = "nobody")]
    (100..110).for_each(|seq| observer.pass(seq, 1..=0));
    let said = observer.said();
    assert!(said.len() == 4 && said.iter().all(|(_, opinion)| *opinion == Opinion::Unsure), "{said:?}");
}

#[test]
fn a_pause_of_this_process_is_nobodys_silence() {
    let mut observer = Observer::of(2..=5);
    (1..100).for_each(|seq| observer.pass(seq, 2..=5));
    observer.said();
    let pause = 20 * INTERVAL;
    observer.cx.now.boot += pause;
    observer.detection.handle_local_pause(&mut observer.cx, pause);
    observer.detection.on_timeout(&mut observer.cx);
    (120..130).for_each(|seq| observer.pass(seq, 2..=5));
    assert_eq!(observer.said(), []);
    assert_eq!(observer.cx.counters.pauses, 1);
}

#[test]
fn late_and_repeated_heartbeats_count_as_stale() {
    let mut observer = Observer::of(2..=2);
    assert!(observer.beat(2, 5) && !observer.beat(2, 5) && !observer.beat(2, 4) && observer.beat(2, 6));
    assert_eq!((observer.cx.counters.heartbeats, observer.cx.counters.heartbeats_stale), (2, 2));
}

#[test]
fn a_guest_gives_way_to_a_neighbour_and_not_the_other_way_round() {
    let mut observer = Observer::of(2..=2);
    for number in 3..=u8::MAX {
        observer.detection.add_peer(&observer.cx, &record(number), false);
    }
    assert_eq!(observer.detection.peers.len(), Peers::MAX);
    let first = identity(1);
    observer.detection.add_peer(&observer.cx, &record(1), false);
    assert_eq!(observer.detection.address(first.instance_id()), None);
    observer.detection.add_peer(&observer.cx, &record(1), true);
    assert_eq!(observer.detection.address(first.instance_id()), Some((addr(1), first.instance_id().tag())));
    assert!(observer.detection.neighbour(identity(2).id.key()).is_some());
}

#[test]
fn a_heartbeat_that_is_a_little_late_does_not_delay_the_return_of_trust() {
    let mut observer = Observer::of(2..=5);
    (1..300).for_each(|seq| observer.pass(seq, 2..=5));
    let at = observer.detection.peers.position(identity(5).instance_id()).expect("a peer");
    for (late, shown) in [(INTERVAL / 5, 7), (INTERVAL * 3 / 5, 0)] {
        let (mut cx, mut detection) = (observer.cx.clone(), observer.detection.clone());
        let peer = detection.peers.at(at);
        (peer.opinion, peer.shown) = (Opinion::Suspect, 7);
        cx.now.boot += INTERVAL + late;
        detection.find_late_peers(&mut cx);
        detection.on_timeout(&mut cx);
        assert_eq!(detection.peers.at(at).shown, shown, "{late:?}");
    }
}
