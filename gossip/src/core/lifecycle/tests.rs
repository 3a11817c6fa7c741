use super::*;
use crate::config::Config;
use crate::core::context::tests::{addr, context, identity, record};
use crate::wire::Minor;

fn incarnation(number: u64) -> Incarnation {
    Incarnation::new(number).expect("in range")
}

fn events(cx: &mut Context) -> Vec<Event> {
    std::iter::from_fn(|| cx.events.pop()).collect()
}

#[test]
fn a_leave_notice_is_repeated_until_a_majority_knows_it() {
    let mut cx = context(1, &Config::builder("lifecycle"));
    let mut lifecycle = Lifecycle::default();
    let peers = || (2..=5).map(|number| (identity(number).instance_id(), addr(number)));
    lifecycle.start_leave(&cx, &record(1), peers().map(|(instance, _)| instance).collect());
    assert_eq!(lifecycle.check_running(), Err(CommandError::Left));

    lifecycle.announce_leave(&mut cx, peers());
    let version = Version::FIRST.next();
    assert_eq!(std::iter::from_fn(|| cx.outbox.pop()).count(), 4);
    // Acknowledgements from an unknown node, or of another version, do not count.
    lifecycle.on_leave_ack(identity(9).instance_id(), version);
    lifecycle.on_leave_ack(identity(2).instance_id(), Version::FIRST);
    lifecycle.on_leave_ack(identity(3).instance_id(), version);
    lifecycle.announce_leave(&mut cx, peers());
    assert_eq!(
        std::iter::from_fn(|| cx.outbox.pop()).count(),
        3,
        "all but the one that acknowledged"
    );

    lifecycle.on_leave_ack(identity(2).instance_id(), version);
    lifecycle.announce_leave(&mut cx, peers());
    assert_eq!(lifecycle.end(), Some(End::Left { acknowledged: 2, notified: 4 }));
    assert_eq!(events(&mut cx), [Event::LeaveDone { acknowledged: 2, told: 4 }]);
    assert_eq!(cx.timers.next(), None);
}

#[test]
fn an_unacknowledged_leave_times_out() {
    let mut cx = context(1, &Config::builder("lifecycle"));
    let mut lifecycle = Lifecycle::default();
    let peers = || [(identity(2).instance_id(), addr(2))].into_iter();
    lifecycle.start_leave(&cx, &record(1), peers().map(|(instance, _)| instance).collect());
    cx.now.boot = cx.config.leave_timeout - Duration::from_millis(1);
    lifecycle.announce_leave(&mut cx, peers());
    assert_eq!(lifecycle.end(), None);
    cx.now.boot = cx.config.leave_timeout;
    lifecycle.announce_leave(&mut cx, peers());
    assert_eq!(lifecycle.end(), Some(End::Left { acknowledged: 0, notified: 1 }));
}

#[test]
fn a_name_conflict_is_reported_once_and_sixteen_are_remembered() {
    let mut cx = context(1, &Config::builder("lifecycle"));
    let mut lifecycle = Lifecycle::default();
    let other = |number: u8| Identity { boot: Minor::announce([number; 11]), ..identity(1) };
    for _ in 0..2 {
        (2..=17).for_each(|number| {
            lifecycle.report_conflict(&mut cx, &other(number), identity(1).boot);
        });
    }
    assert_eq!(events(&mut cx).len(), 16);
    assert_eq!(cx.counters.conflicts, 32);
    lifecycle.report_conflict(&mut cx, &other(18), identity(1).boot);
    lifecycle.report_conflict(&mut cx, &other(2), identity(1).boot);
    assert_eq!(events(&mut cx).len(), 2, "the one reported longest ago was forgotten");
}

#[test]
fn a_refusal_of_an_earlier_incarnation_is_ignored() {
    let own = incarnation(3);
    let refused = |ready, reason| {
        let mut lifecycle = Lifecycle::default();
        lifecycle.note_refusal(own, ready, reason);
        lifecycle.must_rejoin(
            &Identity { incarnation: own, ..identity(1) },
            None,
            QuorumStatus::Unvoted,
        )
    };
    let at = |number| Refusal::Incarnation { highest: incarnation(number) };
    assert_eq!(refused(true, at(2)), None);
    assert_eq!(refused(true, Refusal::Full), None);
    let evicted = RejoinReason::Evicted { epoch: None };
    assert_eq!(refused(true, at(3)), Some(Rejoin { highest: own, why: evicted }));
    assert_eq!(refused(false, at(3)), Some(Rejoin { highest: own, why: RejoinReason::TooLow }));
}
