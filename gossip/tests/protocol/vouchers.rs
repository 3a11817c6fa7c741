//! Vouchers between two whole nodes, datagram by datagram: which of them count, and from when (V4,
//! V6).

use std::net::SocketAddr;
use std::time::Duration;

use crate::cluster::{Cluster, Datagram, Network};
use gossip::core::Minor;
use gossip::core::quorum::{Durable, LeaseLength, Moment, Voters, lease_of};
use gossip::core::{Node, Now, Setup};
use gossip::lease::ClusterId;
use gossip::member::StorageId;
use gossip::voters::{QuorumStatus, View};
use gossip::wire::{Count, Frame, Head, Heartbeat, Item, decode};
use gossip::{Config, Identity, Incarnation, Metadata, NodeId};

const MS: Duration = Duration::from_millis(1);
const STEP: Duration = Duration::from_millis(10);
/// The lease length.
const LEASE_LENGTH: Duration = Duration::from_secs(4);
const RHO: f64 = 1e-3;
const MARGIN: Duration = Duration::from_millis(10);

fn config() -> Config {
    let builder =
        Config::builder("vouchers").interval(100 * MS).lease(LEASE_LENGTH).silence_max(1000 * MS);
    // Keeps nodes from being suspended for being deaf, since the tests hold back acknowledgements.
    let builder = builder.clock_drift_max(RHO).lease_margin(MARGIN).deaf_after(600 * LEASE_LENGTH);
    builder.build().expect("valid")
}

fn identity(name: &str, disk: u8, incarnation: u64, boot: u8) -> Identity {
    Identity {
        id: NodeId::new(name).expect("a name"),
        storage: StorageId([disk; 16]),
        incarnation: Incarnation::new(incarnation).expect("in range"),
        boot: Minor::announce([boot; 11]),
    }
}

/// The view on both disks, with one voter.
fn view() -> View {
    let mut voters = Voters::default();
    assert!(voters.insert(StorageId([1; 16]), NodeId::new("voter").expect("a name")));
    View::first(ClusterId(7), voters, LeaseLength::clamped(LEASE_LENGTH))
}

/// The two clocks are far apart, so that a test fails if one is taken for the other.
fn at(boot: Duration) -> Now {
    Now { boot, raw: boot + 7000 * MS, wall: None }
}

fn node(now: Duration, identity: Identity, view: View) -> Node {
    Node::new(at(now), setup(identity, view))
}

fn setup(identity: Identity, view: View) -> Setup {
    let addr = SocketAddr::from(([10, 0, 0, identity.storage.0[0]], 7000));
    let durable = Durable {
        lease_length_max: Some(view.lease_length),
        view: Some(view.into()),
        ..Durable::default()
    };
    Setup {
        config: config(),
        identity,
        addr,
        seeds: Vec::new(),
        metadata: Metadata::default(),
        durable,
        rng_seed: 1,
    }
}

fn heartbeat(bytes: &[u8]) -> Option<Heartbeat> {
    let frame = decode(&config(), bytes, &mut Vec::new()).expect("well formed");
    if let Head::Heartbeat(heartbeat) = frame.head { Some(heartbeat) } else { None }
}

/// Decodes a datagram, changes it, and encodes it again.
fn forged(bytes: &[u8], change: impl FnOnce(&mut Frame)) -> Vec<u8> {
    let (config, mut items) = (config(), Vec::<Item>::new());
    let mut frame = decode(&config, bytes, &mut items).expect("well formed");
    change(&mut frame);
    crate::frame::encoded(&config, &frame, &items)
}

/// Which datagrams arrive.
#[derive(Clone, Copy, PartialEq)]
enum Carried {
    Everything,
    /// All but the voter's heartbeats, which carry the vouchers.
    AllButVouchers,
    Nothing,
}

const VOTER: usize = 0;
const HOLDER: usize = 1;

struct Link {
    carried: Carried,
    /// Datagrams from the voter that are still on their way.
    late: Vec<Vec<u8>>,
    /// The holder's last heartbeat that was lost.
    lost_heartbeat: Option<Datagram>,
}

impl Network for Link {
    fn carry(&mut self, sender: usize, datagram: Datagram) -> Option<Datagram> {
        let is_heartbeat = heartbeat(&datagram.bytes).is_some();
        match (sender, self.carried) {
            (VOTER, Carried::Nothing) => self.late.push(datagram.bytes),
            (VOTER, Carried::AllButVouchers) if is_heartbeat => self.late.push(datagram.bytes),
            (_, Carried::Nothing) if is_heartbeat => self.lost_heartbeat = Some(datagram),
            (_, Carried::Nothing) => {}
            _ => return Some(datagram),
        }
        None
    }

    fn clocks(now: Duration) -> Now {
        at(now)
    }
}

/// The one voter, and a node that it vouches for.
type Pair = Cluster<Link>;

impl Pair {
    /// Two running nodes, with the holder in quorum.
    fn in_quorum() -> Self {
        let mut pair = Self::met(view());
        pair.run(3000 * MS);
        assert!(pair.is_in_quorum());
        pair
    }

    /// Two nodes that have just met. `stored` is the view on the voter's disk.
    fn met(stored: View) -> Self {
        let now = 60_000 * MS;
        let mut voter = node(now, identity("voter", 1, 1, 1), stored);
        let mut holder = node(now, identity("holder", 8, 1, 8), view());
        holder.introduce(at(now), [voter.record().clone()]);
        voter.introduce(at(now), [holder.record().clone()]);
        let link = Link { carried: Carried::Everything, late: Vec::new(), lost_heartbeat: None };
        let mut pair = Self::new(link, [voter, holder]);
        pair.now = now;
        pair
    }

    fn lease_until(&self) -> Moment {
        self[HOLDER].quorum().lease_until()
    }

    fn is_in_quorum(&self) -> bool {
        self[HOLDER].quorum().quorum_status() == QuorumStatus::InQuorum
    }

    /// Runs until the holder has sent another heartbeat, which must be lost, and returns that.
    fn next_lost_heartbeat(&mut self) -> Datagram {
        self.network.lost_heartbeat = None;
        loop {
            self.run(STEP);
            if let Some(datagram) = self.network.lost_heartbeat.take() {
                return datagram;
            }
        }
    }

    /// Delivers one of the voter's datagrams to the holder.
    fn give(&mut self, bytes: &[u8]) {
        let (now, from) = (at(self.now), self.hosts[VOTER].addr);
        self[HOLDER].handle_datagram(now, from, bytes);
    }

    /// Holds back some vouchers, which are newer than any that have arrived.
    fn delay_some(&mut self) -> Vec<Vec<u8>> {
        self.network.carried = Carried::AllButVouchers;
        self.run(500 * MS);
        let late = std::mem::take(&mut self.network.late);
        let vouches = |bytes: &Vec<u8>| heartbeat(bytes).is_some_and(|beat| beat.voucher.is_some());
        assert!(!late.is_empty() && late.iter().all(vouches));
        late
    }

    /// Restarts the holder's host, with the same view on its disk. The new incarnation knows the
    /// voter, but no datagram passes between them.
    fn restart(&mut self, identity: Identity) {
        self.network.carried = Carried::Nothing;
        let record = self[VOTER].record().clone();
        self[HOLDER] = node(self.now, identity, view());
        self.hosts[HOLDER].node.introduce(at(self.now), [record]);
    }
}

/// V4: an acknowledgement for one incarnation is not valid for the next, even if that has sent a
/// heartbeat with the same number.
#[test]
fn an_acknowledgement_of_a_previous_incarnation_counts_for_nothing() {
    let mut pair = Pair::in_quorum();
    let late = pair.delay_some();
    let before = pair.lease_until();
    pair.give(late.last().expect("some"));
    assert!(pair.lease_until() > before, "it is good for the incarnation that it was meant for");

    // An ordinary restart, and one from a disk that has no record of the previous start.
    for (incarnation, boot) in [(2, 9), (1, 9)] {
        for readdressed in [false, true] {
            pair.restart(identity("holder", 8, incarnation, boot));
            pair.run(LEASE_LENGTH);
            let own = pair[HOLDER].identity().instance_id().tag();
            for bytes in &late {
                let acked = heartbeat(bytes).and_then(|beat| beat.ack).expect("an acknowledgement");
                assert!(acked.seq.get() < 40, "this incarnation has sent such a number too");
                let bytes =
                    forged(bytes, |frame| frame.to = if readdressed { own } else { frame.to });
                pair.give(&bytes);
            }
            let what = format!("incarnation {incarnation}, readdressed: {readdressed}");
            // A datagram for a previous incarnation does not even count as a heartbeat.
            let heard = if readdressed { late.len() as u64 } else { 0 };
            assert_eq!(pair[HOLDER].counters().heartbeats, heard, "{what}");
            assert_eq!(pair[HOLDER].quorum().quorum_status(), QuorumStatus::Unvoted, "{what}");
            assert_eq!(pair.lease_until(), Moment::default(), "{what}");
            let voter = pair[HOLDER].member(&pair[VOTER].identity().id).expect("a member");
            assert!(!voter.takes_work(), "{what}: old heartbeats revive no member");
        }
    }
}

/// V4: a holder looks up when it sent the acknowledged heartbeat. If it cannot find the number,
/// because that is too old or was never sent, it does not take it for a newer one.
#[test]
fn an_acknowledgement_of_what_was_not_sent_lately_counts_for_nothing() {
    let mut pair = Pair::in_quorum();
    let late = pair.delay_some();
    pair.network.carried = Carried::Nothing;
    // The table holds the last 128 heartbeats, so later ones have just taken the places of these.
    pair.run(13_200 * MS);
    assert!(!pair.is_in_quorum());
    for bytes in &late {
        pair.give(bytes);
        assert!(!pair.is_in_quorum());
    }
    for bytes in &late {
        pair.give(&forged(bytes, |frame| {
            let Head::Heartbeat(beat) = &mut frame.head else { panic!("heartbeats only") };
            beat.seq = Count::clamped(beat.seq.get() + 1000);
            let ack = beat.ack.as_mut().expect("an acknowledgement");
            ack.seq = Count::clamped(ack.seq.get() + 128 * 1000);
        }));
        assert!(!pair.is_in_quorum());
    }
    assert_eq!(pair[HOLDER].counters().heartbeats_stale, 0, "all were heard");
}

/// V4, V6: a voucher counts from the reading of the clocks before its heartbeat left, however long
/// the heartbeat, the answer, and the way back take.
#[test]
fn a_voucher_counts_from_before_its_heartbeat_left() {
    let mut pair = Pair::in_quorum();
    pair.network.carried = Carried::Nothing;
    pair.run(200 * MS);
    // One heartbeat, and when the clocks were read for it.
    let Datagram { arrives: sent, bytes, .. } = pair.next_lost_heartbeat();
    pair.run(200 * MS);
    let (now, from) = (at(pair.now), pair.hosts[HOLDER].addr);
    pair[VOTER].handle_datagram(now, from, &bytes);
    pair.network.late.clear();
    pair.run(150 * MS);
    // The voter also probes the holder, which it does not hear.
    let answer = pair
        .network
        .late
        .drain(..)
        .rfind(|bytes| heartbeat(bytes).is_some())
        .expect("the voter's next heartbeat");
    pair.run(400 * MS);
    pair.give(&answer);
    let length = lease_of(LeaseLength::clamped(LEASE_LENGTH), RHO, MARGIN);
    assert_eq!(pair.lease_until(), Moment::from(at(sent)).plus(length));
}

/// V6: a clock reading that is earlier than a previous one does not count. If a voter used it as
/// the time of receipt, its voucher would expire while the holder still relies on it.
#[test]
fn a_voter_does_not_receive_in_the_past() {
    let mut pair = Pair::in_quorum();
    pair.network.carried = Carried::Nothing;
    pair.run(200 * MS);
    let last = pair.next_lost_heartbeat().bytes;
    let received = pair.now;
    pair[VOTER].handle_timeout(at(received));
    // The voter's driver read the clocks too early, and was paused until now.
    let from = pair.hosts[HOLDER].addr;
    pair[VOTER].handle_datagram(at(received - 1500 * MS), from, &last);
    let holder = pair[HOLDER].identity().clone();
    let gone = |voter: &Node| {
        voter.quorum().view().is_some_and(|v| v.has_tombstone(&holder.id, holder.incarnation))
    };
    while !gone(&pair[VOTER]) {
        assert!(pair.now < received + 3 * LEASE_LENGTH, "it is found dead at last");
        pair.run(STEP);
    }
    let after = pair.now - received;
    assert!(after > LEASE_LENGTH, "evicted {after:?} after a heartbeat that was vouched for");
    assert!(
        after < LEASE_LENGTH + 500 * MS,
        "and nothing but that voucher was waited for: {after:?}"
    );
}

/// V6: nor does a holder's lease revive if one of its clocks goes back.
#[test]
fn a_lease_that_has_run_out_does_not_revive_when_a_clock_goes_back() {
    let over = |now: Now, boot: Duration, raw: Duration| Now {
        boot: now.boot + boot,
        raw: now.raw + raw,
        ..now
    };
    for (boot, raw) in [
        (LEASE_LENGTH, LEASE_LENGTH),
        (LEASE_LENGTH, Duration::ZERO),
        (Duration::ZERO, LEASE_LENGTH),
    ] {
        let mut pair = Pair::in_quorum();
        let late = pair.delay_some();
        let before = at(pair.now);
        pair[HOLDER].handle_timeout(over(before, boot, raw));
        assert!(!pair.is_in_quorum(), "either clock is enough");
        pair[HOLDER].handle_timeout(before);
        assert!(!pair.is_in_quorum());
        // By the highest reading so far, this voucher answers a heartbeat that was sent long ago.
        let from = pair.hosts[VOTER].addr;
        pair[HOLDER].handle_datagram(before, from, late.last().expect("some"));
        assert!(!pair.is_in_quorum());
    }
}

/// V1: a voter acknowledges a suspended node's heartbeats, but does not vouch, and shows the view
/// that suspends the node.
#[test]
fn a_suspended_node_is_acknowledged_without_a_voucher() {
    let mut pair = Pair::in_quorum();
    let holder = pair[HOLDER].identity().clone();
    let suspended = |voter: &Node| {
        let view = voter.quorum().view().expect("a view");
        view.suspension(&holder.id, holder.incarnation).map(|suspension| suspension.since)
    };
    let cut_off = |pair: &mut Pair| loop {
        pair.network.carried = Carried::Nothing;
        pair.run(STEP);
        if let Some(since) = suspended(&pair[VOTER]) {
            return since;
        }
    };
    let since = cut_off(&mut pair);
    // One heartbeat that was held on its way does not restore the holder.
    let held = pair.next_lost_heartbeat().bytes;
    pair.run(500 * MS);
    let (now, from) = (at(pair.now), pair.hosts[HOLDER].addr);
    pair[VOTER].handle_datagram(now, from, &held);
    assert_eq!(suspended(&pair[VOTER]), Some(since));
    pair.network.late.clear();
    pair.run(100 * MS);
    let beat = pair.network.late.iter().find_map(|bytes| heartbeat(bytes)).expect("a heartbeat");
    assert_eq!((beat.voucher, beat.epoch), (None, Some(since)));
    // It acknowledges the heartbeat that has just arrived, after all those that were lost.
    assert_eq!(beat.ack.map(|ack| ack.seq), heartbeat(&held).map(|held| held.seq));
    pair.network.carried = Carried::Everything;
    pair.run(1000 * MS);
    assert!(pair.is_in_quorum(), "it is restored");
}

/// V2, S4: the holder may have been evicted in a view that it has not seen yet, and its tombstone
/// may have been dropped since.
#[test]
fn a_node_that_has_yet_to_see_the_low_water_mark_that_has_passed_it_is_not_vouched_for() {
    let ever_in_quorum = |floor: Option<u64>| {
        let floor = floor.map(|floor| Incarnation::new(floor).expect("in range"));
        let mut pair =
            Pair::met(View { epoch: view().epoch.next(), low_water_mark: floor, ..view() });
        (0..300).any(|_| {
            pair.run(STEP);
            pair.is_in_quorum()
        })
    };
    assert!(ever_in_quorum(None));
    assert!(!ever_in_quorum(Some(1)));
}

/// A voter that stored a lease length of a minute before it was lowered.
fn setup_after_a_longer_length() -> Setup {
    let mut setup = setup(identity("voter", 1, 1, 1), view());
    setup.durable.lease_length_max = Some(LeaseLength::clamped(60_000 * MS));
    setup
}

/// The stored `lease_length_max` of a node that has run alone for this long.
fn longest_length_after(node: Node, length: Duration) -> Option<Duration> {
    let link = Link { carried: Carried::Everything, late: Vec::new(), lost_heartbeat: None };
    let mut cluster = Cluster::new(link, [node]);
    cluster.run(length);
    cluster[VOTER].quorum().stored().lease_length_max.map(LeaseLength::get)
}

#[test]
fn a_quiet_voter_lowers_its_longest_length_once_the_long_vouchers_are_covered() {
    let voter = || Node::new(at(Duration::ZERO), setup_after_a_longer_length());
    assert_eq!(longest_length_after(voter(), 59_900 * MS), Some(60_000 * MS));
    assert_eq!(longest_length_after(voter(), 60_300 * MS), Some(LEASE_LENGTH));
}

#[test]
fn the_longest_length_never_falls_with_a_store() {
    // With a store, only the previous incarnation can pass on a state.
    let previous = Node::new(at(Duration::ZERO), setup_after_a_longer_length());
    let next = setup(identity("voter", 1, 2, 1), view());
    let voter = Node::with_store(at(Duration::ZERO), next, Some(&previous));
    assert_eq!(longest_length_after(voter, 120_000 * MS), Some(60_000 * MS));
}
