//! The executions that break simpler versions of the takeover rule. Each runs twice: the real core
//! must survive it, and a mutant must be caught. A mutant changes what a node is told, so the code
//! under test stays as it is.
//!
//! Unless a test says otherwise, A is the only voter and holds the lease, and C is a second pod.

use std::time::Duration;

use gossip::core::quorum::{Delta, Voters};
use gossip::store::{INITIAL_RECORD, Record, StoreReply, StoreRequest};
use gossip_sim::pods::Pods;
use gossip_sim::pods::store::{Access, failure};
use gossip_sim::{MS, Nanos, SECOND};

use super::{GRACE, cluster, cut_off, has_holder_within, with_grace, within};

const A: usize = 0;
const C: usize = 1;

/// The script must end with a takeover, which only the mutant makes too early.
#[track_caller]
fn only_the_mutant_takes_over_too_early(script: impl Fn(bool) -> Pods) {
    for mutant in [false, true] {
        let mut pods = script(mutant);
        assert!(
            pods.run_until(3 * GRACE, |pods| pods.takeovers == 2).is_some(),
            "no takeover, mutant: {mutant}"
        );
        pods.run_for(SECOND);
        assert_eq!(pods.violation.as_deref(), mutant.then_some("n0 is in quorum at a takeover"));
    }
}

fn two_pods() -> Pods {
    cluster(with_grace(GRACE), 2, 2, 1)
}

/// Waits for the next request of a host whose access is scripted.
fn next_request(pods: &mut Pods, host: usize) -> StoreRequest {
    pods.access.insert(host, Access::Scripted);
    within(pods, 2 * GRACE, "a request", |pods| pods.scripted.contains_key(&host));
    pods.scripted.remove(&host).expect("it has come")
}

/// Serves a host's reads until it makes a swap, which is returned.
fn next_swap(pods: &mut Pods, host: usize) -> StoreRequest {
    loop {
        match next_request(pods, host) {
            StoreRequest::Read => serve(pods, host, StoreRequest::Read),
            swap => return swap,
        }
    }
}

fn serve(pods: &mut Pods, host: usize, request: StoreRequest) {
    let reply = pods.serve(host, request);
    pods.answer(host, reply);
}

/// For this long, answers a host's reads with `reply`, and fails its swaps.
fn replay(pods: &mut Pods, host: usize, reply: &StoreReply, length: Nanos) {
    for _ in 0..length / (10 * MS) {
        pods.run_for(10 * MS);
        if let Some(request) = pods.scripted.remove(&host) {
            pods.answer(
                host,
                if request == StoreRequest::Read { reply.clone() } else { failure() },
            );
        }
    }
}

/// Ends the script for a host, and fails its pending request.
fn set_access(pods: &mut Pods, host: usize, access: Access) {
    pods.access.insert(host, access);
    if pods.scripted.remove(&host).is_some() {
        pods.answer(host, failure());
    }
}

/// The tightest execution: the claim is written right after A's last read. A has its own grace
/// period, and C is told `GRACE`.
fn claim_right_after_a_read(grace_of_a: Nanos) -> Pods {
    let mut pods = Pods::new(with_grace(grace_of_a), 2, 1);
    pods.start(A);
    pods.run_for(SECOND);
    pods.world.config = with_grace(GRACE);
    pods.tampers_reads =
        Some((C, |record| set_all(record, |voter| voter.grace = Duration::from_nanos(GRACE))));
    pods.start(C);
    pods.run_for(2 * SECOND);
    pods.access.insert(A, Access::ReadOnly);
    cut_off(&mut pods, &[A]);
    let claim = next_swap(&mut pods, C);
    while next_request(&mut pods, A) != StoreRequest::Read {
        pods.answer(A, failure());
    }
    pods.access.extend([(A, Access::Refused), (C, Access::Full)]);
    serve(&mut pods, A, StoreRequest::Read);
    serve(&mut pods, C, claim);
    pods
}

fn set_all(record: &mut Record, change: impl Fn(&mut gossip::store::Registration)) {
    for (id, registration) in record.voters.clone().iter() {
        let mut registration = registration.clone();
        change(&mut registration);
        assert!(record.voters.insert(*id, registration));
    }
}

/// 1: any wait is too short if voters vouch without reaching the store.
#[test]
fn a_voter_that_needs_no_confirmation_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        claim_right_after_a_read(if mutant { Nanos::MAX } else { GRACE })
    });
}

/// 2: A's read is served before the claim, and its reply arrives long after.
#[test]
fn a_confirmation_that_counts_from_the_reply_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        let mut pods = two_pods();
        let read = next_request(&mut pods, A);
        let reply = pods.serve(A, read);
        cut_off(&mut pods, &[A]);
        pods.run_for(7 * SECOND);
        if mutant {
            // The node takes the reply for that to a request which it has just made.
            pods.answer(A, failure());
            assert_eq!(next_request(&mut pods, A), StoreRequest::Read);
        }
        pods.access.insert(A, Access::Refused);
        pods.answer(A, reply);
        pods
    });
}

/// 3: A reaches only a cache of the store.
#[test]
fn a_confirmation_from_a_cache_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        let mut pods = two_pods();
        let cached = if mutant { pods.serve(A, StoreRequest::Read) } else { failure() };
        pods.access.insert(A, Access::Scripted);
        cut_off(&mut pods, &[A]);
        replay(&mut pods, A, &cached, 2 * GRACE);
        pods
    });
}

/// 4: A reads on, and cannot remove the claim.
#[test]
fn a_confirmation_by_a_claimed_record_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        let mut pods = two_pods();
        pods.access.insert(A, Access::ReadOnly);
        pods.tampers_reads = mutant.then_some((A, |record| record.claim = None));
        cut_off(&mut pods, &[A]);
        pods
    });
}

/// 4, second form: vouchers may begin within the grace period, and so end a lease length after it.
#[test]
fn vouchers_that_outlast_the_grace_period_are_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        claim_right_after_a_read(GRACE + u64::from(mutant) * SECOND)
    });
}

/// 5: the claim takes effect long after it was sent, and A is confirmed meanwhile.
#[test]
fn a_wait_that_counts_from_sending_the_claim_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        let mut pods = two_pods();
        pods.access.insert(A, Access::ReadOnly);
        cut_off(&mut pods, &[A]);
        let claim = next_swap(&mut pods, C);
        let mut predicted = pods.store.content.clone();
        let done = predicted.apply(claim.clone());
        if mutant {
            pods.answer(C, done.clone());
        }
        replay(&mut pods, C, &predicted.apply(StoreRequest::Read), 8 * SECOND);
        assert_eq!(pods.serve(C, claim), done);
        set_access(&mut pods, C, Access::Full);
        if !mutant {
            pods.answer(C, done);
        }
        pods
    });
}

/// 6: while C cannot reach the store, A removes its claim, and later another node makes a second
/// one.
#[test]
fn a_second_claim_that_counts_as_the_first_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        let mut pods = two_pods();
        cut_off(&mut pods, &[A]);
        let swap = next_swap(&mut pods, C);
        pods.access.insert(C, Access::Refused);
        serve(&mut pods, C, swap);
        let mut claim =
            pods.store.content.record().and_then(|record| record.claim).expect("C has made it");
        pods.run_for(8 * SECOND);
        let mut record = pods
            .store
            .content
            .record()
            .filter(|record| record.claim.is_none())
            .expect("A has removed it");
        claim.id += u64::from(!mutant);
        record.claim = Some(claim);
        pods.store.content.put(record.encode());
        pods.access.extend([(A, Access::Refused), (C, Access::Full)]);
        pods
    });
}

/// 7: a pod whose UDP is blocked announces its takeover by a joint configuration, in which leases
/// need its vouchers.
#[test]
fn a_claim_that_is_a_change_of_voters_is_caught() {
    for mutant in [false, true] {
        let mut pods = cluster(with_grace(GRACE), 3, 4, 1);
        cut_off(&mut pods, &[3]);
        pods.access.insert(3, Access::Scripted);
        pods.start(3);
        let StoreRequest::Swap { expected, record } = next_swap(&mut pods, 3) else {
            unreachable!("a swap")
        };
        let mut record = Record::decode(&record).expect("valid");
        if mutant {
            let (view, mut next) = (record.view.clone().expect("a view"), Voters::default());
            assert!(next.insert(pods.world.hosts[3].disk, pods.world.hosts[3].id.clone()));
            (record.view, record.claim, record.decisions) =
                (view.after(&Delta::EnterJoint(next)).ok(), None, Vec::new());
        } else {
            pods.access.insert(3, Access::Full);
        }
        serve(&mut pods, 3, StoreRequest::Swap { expected, record: record.encode() });
        pods.run_for(3 * GRACE);
        assert_eq!((pods.losses > 0, pods.takeovers, pods.violation.clone()), (mutant, 1, None));
    }
}

/// 8: the view has no lease, so C does not wait. A node could still count the old vouchers for a
/// lease of the new voters.
#[test]
fn a_takeover_without_a_wait_while_no_lease_is_held_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        let mut pods = Pods::new(with_grace(GRACE), 2, 1);
        pods.idle = vec![A, C];
        super::settle(&mut pods, 2);
        pods.access.insert(A, Access::Refused);
        pods.tampers_reads = mutant.then_some((C, |record| {
            let is_free = record.view.as_ref().is_some_and(|view| view.leases.is_empty());
            set_all(record, |voter| voter.retired = is_free);
        }));
        cut_off(&mut pods, &[A]);
        pods
    });
}

/// 9: C holds the lease and is cut off. A restarts, and so does C on another host. A has forgotten
/// its vouchers for the old C.
#[test]
fn a_vote_that_belongs_to_a_name_is_caught() {
    for mutant in [false, true] {
        let mut pods = Pods::new(with_grace(GRACE), 3, 1);
        pods.idle = vec![A];
        super::settle(&mut pods, 2);
        assert_eq!(pods.holder(), Some(C));
        cut_off(&mut pods, &[C]);
        pods.access.insert(C, Access::Refused);
        pods.world.crash(A);
        if mutant {
            pods.start_with_same_id(A);
        } else {
            pods.start(A);
        }
        pods.world.hosts[2].id = pods.world.hosts[C].id.clone();
        pods.start(2);
        assert!(pods.run_until(2 * GRACE, |pods| pods.grants == 2).is_some());
        assert_eq!(pods.violation.as_deref(), mutant.then_some("two holders: [1, 2]"));
    }
}

/// 10: the record is deleted, and a new pod finds none.
#[test]
fn a_missing_record_that_counts_as_a_first_start_is_caught() {
    only_the_mutant_takes_over_too_early(|mutant| {
        let mut pods = cluster(with_grace(GRACE), 1, 2, 1);
        has_holder_within(&mut pods, SECOND);
        pods.access.insert(A, Access::Refused);
        cut_off(&mut pods, &[A]);
        pods.store.content.delete();
        if mutant {
            pods.store.content.put(INITIAL_RECORD.into());
        }
        pods.start(C);
        pods
    });
}
