use super::*;
use crate::config::Config;
use crate::core::context::tests::{addr, context, identity, record};

fn incarnation(number: u64) -> Incarnation {
    Incarnation::new(number).expect("in range")
}

fn events(cx: &mut Context) -> Vec<Event> {
    std::iter::from_fn(|| cx.events.pop()).collect()
}

#[test]
fn a_farewell_is_repeated_until_more_than_half_know_it() {
    let mut cx = context(1, &Config::builder("life"));
    let mut course = Course::default();
    let peers = || (2..=5).map(|number| (identity(number).life(), addr(number)));
    course.take_leave(&cx, &record(1), peers().map(|(life, _)| life).collect());
    assert_eq!(course.check_running(), Err(CommandError::Left));

    course.say_farewell(&mut cx, peers());
    let version = Version::FIRST.next();
    assert_eq!(std::iter::from_fn(|| cx.outbox.pop()).count(), 4);
    // A stranger's word does not count, nor does an acknowledgement of something else.
    course.on_leave_ack(identity(9).life(), version);
    course.on_leave_ack(identity(2).life(), Version::FIRST);
    course.on_leave_ack(identity(3).life(), version);
    course.say_farewell(&mut cx, peers());
    assert_eq!(std::iter::from_fn(|| cx.outbox.pop()).count(), 3, "all but the one that knows");

    course.on_leave_ack(identity(2).life(), version);
    course.say_farewell(&mut cx, peers());
    assert_eq!(course.end(), Some(End::Left { acknowledged: 2, told: 4 }));
    assert_eq!(events(&mut cx), [Event::LeaveDone { acknowledged: 2, told: 4 }]);
    assert_eq!(cx.timers.next(), None);
}

#[test]
fn a_farewell_that_nobody_acknowledges_ends_in_time() {
    let mut cx = context(1, &Config::builder("life"));
    let mut course = Course::default();
    let peers = || [(identity(2).life(), addr(2))].into_iter();
    course.take_leave(&cx, &record(1), peers().map(|(life, _)| life).collect());
    cx.now.boot = cx.config.leave_timeout - Duration::from_millis(1);
    course.say_farewell(&mut cx, peers());
    assert_eq!(course.end(), None);
    cx.now.boot = cx.config.leave_timeout;
    course.say_farewell(&mut cx, peers());
    assert_eq!(course.end(), Some(End::Left { acknowledged: 0, told: 1 }));
}

#[test]
fn a_rival_is_reported_once_and_sixteen_are_remembered() {
    let mut cx = context(1, &Config::builder("life"));
    let mut course = Course::default();
    let rival = |number: u8| Identity { boot: BootId([number; 16]), ..identity(1) };
    for _ in 0..2 {
        (2..=17).for_each(|number| course.report_rival(&mut cx, &rival(number), identity(1).boot));
    }
    assert_eq!(events(&mut cx).len(), 16);
    assert_eq!(cx.counters.conflicts, 32);
    course.report_rival(&mut cx, &rival(18), identity(1).boot);
    course.report_rival(&mut cx, &rival(2), identity(1).boot);
    assert_eq!(events(&mut cx).len(), 2, "the one reported longest ago was forgotten");
}

#[test]
fn only_a_refusal_of_this_life_or_a_later_one_is_an_objection() {
    let own = incarnation(3);
    let refused = |ready, reason| {
        let mut course = Course::default();
        course.note_refusal(own, ready, reason);
        course.over(&Identity { incarnation: own, ..identity(1) }, None, Standing::Unvoted)
    };
    let at = |number| Refusal::Incarnation { highest: incarnation(number) };
    assert_eq!(refused(true, at(2)), None);
    assert_eq!(refused(true, Refusal::Full), None);
    let evicted = Why::Evicted { epoch: None };
    assert_eq!(refused(true, at(3)), Some(Over { highest: own, why: evicted }));
    assert_eq!(refused(false, at(3)), Some(Over { highest: own, why: Why::TooLow }));
}
