//! One value or more for every kind of line, for tests.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use crate::core::events::counters::Counters;
use crate::core::events::event::Refusal;
use crate::core::events::voter_health::{VoterCondition, VoterHealth};
use crate::core::exports::ClockOffset;
use crate::core::quorum::{Delta, InitialVoters, LeaseLength, Subject, Subjects, Voters};
use crate::core::types::identity::{BootId, StorageId, Version};
use crate::core::types::opinion::SuspicionReason;
use crate::core::types::quorum_status::{Denial, LeaseState, QuorumStatus};
use crate::core::types::record::Pause;
use crate::core::types::view::{Epoch, View};
use crate::crypto::Entry;
use crate::driver::error::StopReason;
use crate::handle::HeldOpinion;
use crate::input_error::ConfigError;
use crate::store::StoreError;
use crate::wire::Minor;
use crate::{
    Config, Event, Identity, Incarnation, Member, Metadata, NodeId, Opinion, Record, Status,
    Verdict,
};

pub(super) fn id(name: &str) -> NodeId {
    NodeId::new(name).expect("a good name")
}

pub(super) fn addr(port: u16) -> SocketAddr {
    SocketAddr::from(([127, 0, 0, 1], port))
}

pub(super) fn instance(number: u64) -> Incarnation {
    Incarnation::new(number).expect("a good number")
}

/// A view with an entry in each of its parts.
pub(super) fn view() -> View {
    let voters = |names: &[(u8, &str)]| {
        let mut voters = Voters::default();
        for (n, name) in names {
            assert!(voters.insert(StorageId([*n; 16]), id(name)), "there is room");
        }
        voters
    };
    let of = |name: &str| {
        let mut subjects = Subjects::default();
        assert!(subjects.insert(id(name), Incarnation::FIRST), "there is room");
        subjects
    };
    let founders = InitialVoters {
        voters: voters(&[(1, "n2"), (2, "n1")]),
        lease_length: LeaseLength::clamped(Duration::from_secs(1)),
    };
    let owner = Identity {
        id: id("n1"),
        storage: StorageId([2; 16]),
        incarnation: Incarnation::FIRST,
        boot: BootId([8; 16]),
    };
    let deltas = [
        Delta::Suspend(of("n3")),
        Delta::Evict(of("n3")),
        Delta::Acquire { lease: id("db"), owner, request: 1 },
        Delta::Suspend(of("n4")),
        Delta::Leave(Subject { id: id("n5"), incarnation: Incarnation::FIRST }),
        Delta::EnterJoint(voters(&[(2, "n1")])),
    ];
    deltas
        .iter()
        .fold(founders.view(), |view, delta| View::clone(&view.after(delta).expect("follows")))
}

/// The events from which the released lines were written, in their order.
pub(super) fn events() -> Vec<Event> {
    let (n2, incarnation, epoch) = (id("n2"), instance(3), Epoch::FIRST.next());
    let second = Duration::from_secs(1);
    let mut events = vec![
        Event::Joined { id: id("n2"), incarnation, addr: addr(7002) },
        Event::AddrChanged { id: id("n2"), addr: "[::1]:7002".parse().expect("an address") },
        Event::Left { id: id("n2"), incarnation },
        Event::Unobserved { id: id("n2"), incarnation },
        Event::ProcessPaused { length: Duration::from_millis(5_100) },
        Event::SeedsSilent { rounds: 3 },
        Event::NameConflict {
            id: id("n2"),
            incarnation,
            known: BootId([1; 16]),
            other: BootId([2; 16]),
        },
        Event::Superseded { incarnation },
        Event::Lagged { lost: 17 },
        Event::View { view: Arc::new(view()) },
        Event::StorageFailed,
        Event::FoundersMissing { names: vec![id("n3")] },
        Event::FoundersMissing { names: Vec::new() },
    ];
    for observer in ["n1", "n3"] {
        events.extend([Opinion::Trust, Opinion::Suspect, Opinion::Unsure].map(|opinion| {
            Event::Opinion {
                observer: id(observer),
                target: n2.clone(),
                incarnation,
                opinion,
                phi: 5.123_456,
            }
        }));
    }
    events.push(Event::Opinion {
        observer: id("n1"),
        target: n2.clone(),
        incarnation,
        opinion: Opinion::Suspect,
        phi: f64::INFINITY,
    });
    let highest = instance(9);
    let refusals = [
        Refusal::Incarnation { highest },
        Refusal::NameConflict,
        Refusal::Full,
        Refusal::RolledBack { highest },
        Refusal::BelowLowWaterMark { highest },
    ];
    events.extend(refusals.map(|reason| Event::Refused { by: addr(7003), reason }));
    let verdicts = [
        Verdict::Alive,
        Verdict::Suspended { epoch },
        Verdict::Dead { epoch },
        Verdict::Left { epoch },
        Verdict::Undecided,
    ];
    events.extend(verdicts.map(|verdict| Event::Verdict { id: n2.clone(), incarnation, verdict }));
    let standings = [
        QuorumStatus::Unvoted,
        QuorumStatus::InQuorum,
        QuorumStatus::Isolated,
        QuorumStatus::Evicted,
    ];
    events.extend(standings.map(|standing| Event::Standing { standing, epoch }));
    let states = [
        LeaseState::Granted,
        LeaseState::Endangered { remaining: Duration::from_millis(250) },
        LeaseState::Expired,
        LeaseState::Lost,
        LeaseState::Released,
    ];
    events.extend(states.map(|state| Event::Lease { lease: id("db"), token: Some(epoch), state }));
    events.push(Event::Lease {
        lease: id("db"),
        token: None,
        state: LeaseState::Denied(Denial::Full),
    });
    let denials = [Denial::Full, Denial::EarlierIncarnation, Denial::Voters, Denial::Unchanged];
    events.extend(denials.map(|reason| Event::RequestDenied { reason }));
    let differ = |theirs: &[&str], their_lease| Event::FoundersDiffer {
        by: StorageId([0xa1; 16]),
        theirs: theirs.iter().map(|name| id(name)).collect(),
        ours: vec![id("n1"), id("n2")],
        their_lease,
        our_lease: second,
    };
    events.push(differ(&["n2"], Some(2 * second)));
    events.extend([Some(2 * second), Some(second), None].map(|lease| differ(&["n1", "n2"], lease)));
    let slow = Config::builder("c").interval(8 * second / 10).lease(second).build();
    events.push(Event::LeaseLengthUnfit { length: second, problem: slow.expect_err("too short") });
    events
}

/// Members that differ in all that is printed.
pub(super) fn members() -> Vec<Member> {
    let member = |name: &str, status, opinion, accusers, verdict| {
        let mut metadata = Metadata::default();
        metadata.set("role", "db \"one\"").expect("there is room");
        metadata.set("zone", "ü").expect("there is room");
        let record = Record {
            identity: Identity {
                id: id(name),
                storage: StorageId([1; 16]),
                incarnation: instance(4),
                boot: BootId([8; 16]),
            },
            version: Version::FIRST,
            addr: addr(7001),
            status,
            metadata: if accusers == 0 { metadata } else { Metadata::default() },
        };
        Member { record: Arc::new(record), opinion, accusers, link: None, verdict }
    };
    let pausing = Status::Pausing { max: Pause::clamped(Duration::from_secs(30)) };
    let epoch = Epoch::FIRST.next();
    vec![
        member("n3", pausing, Some(Opinion::Suspect), 2, Verdict::Dead { epoch }),
        member("n1", Status::Running, None, 0, Verdict::Alive),
        member("n2", Status::Left, Some(Opinion::Trust), 1, Verdict::Undecided),
    ]
}

pub(super) fn opinions() -> Vec<HeldOpinion> {
    let held = |observer, target, opinion, phi| HeldOpinion {
        observer: id(observer),
        target: id(target),
        opinion,
        phi,
    };
    vec![
        held("n2", "n1", Opinion::Suspect, 7.0),
        held("n1", "n3", Opinion::Unsure, 1.2345),
        held("n1", "n2", Opinion::Trust, 0.0),
    ]
}

pub(super) fn counters() -> Counters {
    let mut counters = Counters::default();
    counters.received = 1;
    counters.received_bytes = 2;
    counters.sent = 3;
    counters.sent_bytes = 4;
    counters.heartbeats = 5;
    counters.heartbeats_stale = 6;
    counters.strangers = 7;
    counters.senseless = 8;
    counters.members_refused = 9;
    counters.conflicts = 10;
    counters.syncs = 11;
    counters.probes = 12;
    counters.pauses = 13;
    counters.paused_us = 14;
    counters.news_dropped = 15;
    counters.sends_dropped = 16;
    counters
}

pub(super) fn ends() -> Vec<StopReason> {
    vec![
        StopReason::Left { acknowledged: 2, notified: 3 },
        StopReason::Shutdown,
        StopReason::Superseded { incarnation: instance(5) },
        StopReason::Evicted { epoch: Some(Epoch::FIRST.next()) },
    ]
}

/// Builds one sample of each listed variant, and fails to compile unless all variants are listed.
macro_rules! one_of_each {
    ($($variant:ident $({ $($fields:tt)* })?,)*) => {{
        let _is_complete = |event: &Event| match event {
            $(Event::$variant { .. })|* => {}
        };
        vec![$(Event::$variant $({ $($fields)* })?),*]
    }};
}

/// One event of each variant.
pub(super) fn every_event() -> Vec<Event> {
    let (incarnation, epoch, length) = (instance(3), Epoch::FIRST.next(), Duration::from_secs(1));
    let (view, addr) = (Arc::new(view()), addr(7002));
    let voters = vec![(id("n2"), VoterCondition::Silent)];
    one_of_each![
        Started { incarnation },
        Ready,
        Joined { id: id("n2"), incarnation, addr },
        Updated { id: id("n2") },
        MetadataChanged { id: id("n2"), changes: Arc::default() },
        Told { from: id("n2"), topic: "topic".into(), body: Arc::default() },
        AddrChanged { id: id("n2"), addr },
        Left { id: id("n2"), incarnation },
        Unreachable { id: id("n2"), incarnation },
        Reachable { id: id("n2"), incarnation },
        Forgotten { id: id("n2"), incarnation },
        Opinion {
            observer: id("n3"),
            target: id("n2"),
            incarnation,
            opinion: Opinion::Suspect,
            phi: 5.0
        },
        SuspicionReason {
            observer: id("n3"),
            target: id("n2"),
            incarnation,
            reason: SuspicionReason::Exited
        },
        Unobserved { id: id("n2"), incarnation },
        ProcessPaused { length },
        SeedsSilent { rounds: 3 },
        SeedOfOtherCluster { addr },
        Refused { by: addr, reason: Refusal::Full },
        NameConflict { id: id("n2"), incarnation, known: BootId([1; 16]), other: BootId([2; 16]) },
        Superseded { incarnation },
        LeaveDone { acknowledged: 2, told: 3 },
        Verdict { id: id("n2"), incarnation, verdict: Verdict::Dead { epoch } },
        View { view: view.clone() },
        Standing { standing: QuorumStatus::InQuorum, epoch },
        Lease { lease: id("db"), token: Some(epoch), state: LeaseState::Granted },
        LeaseSafe { lease: id("db"), token: epoch },
        Votes { votes: Arc::new(VoterHealth { cluster_id: view.cluster_id, voters }) },
        HistoryAbandoned { view: view.clone() },
        KeyUnknown { from: addr, entry: Entry::Plain },
        VotersAwaited { names: vec![id("n2")] },
        HistoryAwaited,
        DuplicateCluster { genesis: view.cluster_id },
        OtherHistory { id: id("n2") },
        FetchAbandoned { epoch },
        Outdated { id: id("n2"), reads: Minor::OURS },
        FoundersMissing { names: vec![id("n2")] },
        FoundersDiffer {
            by: StorageId([1; 16]),
            theirs: vec![id("n2")],
            ours: vec![id("n1")],
            their_lease: None,
            our_lease: length
        },
        LeaseLengthUnfit { length, problem: ConfigError::VoterTwice },
        RequestDenied { reason: Denial::Full },
        StorageFailed,
        ClockOff { id: id("n2"), ahead: ClockOffset { at_least: 250_000, at_most: 500_000 } },
        ClockGood { id: id("n2") },
        ClockStepped { id: id("n2"), by: 1_000_000 },
        ClocksDisagree,
        ClocksAgree,
        ClockDrifts { ppm: 5_000 },
        StoreFailed { error: StoreError::new("no route") },
        StoreRecovered,
        TakeoverPending { by: id("n2"), wait: None, record_lost: false },
        TakeoverCancelled { by: id("n2") },
        TakenOver { epoch },
        VoteNotHandedOver { has_store: false },
        Lagged { lost: 17 },
        StateNotHandedOver { version: 7 },
    ]
}
