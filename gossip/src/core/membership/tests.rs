use std::assert_matches;
use std::time::Duration;

use super::*;
use crate::config::Config;
use crate::core::context::outbox::Outgoing;
use crate::core::context::tests::{addr, context, identity, record};
use crate::core::events::event::Event;
use crate::core::types::identity::{BootId, Incarnation, Version};
use crate::core::types::opinion::{Doubt, Doubts, Level, Opinion};
use crate::core::types::record::Status;
use crate::wire::{Head, Tag, decode};

fn node(number: u8, config: &crate::ConfigBuilder) -> (Context, Membership) {
    let cx = context(number, config);
    let membership = Membership::new(&cx, Record::clone(&record(number)));
    (cx, membership)
}

fn events(cx: &mut Context) -> Vec<Event> {
    std::iter::from_fn(|| cx.events.pop()).collect()
}

#[test]
fn a_record_is_merged_once_and_its_changes_are_reported() {
    let (mut cx, mut membership) = node(1, &Config::builder("members"));
    let first = record(2);
    assert_matches!(membership.learn(&mut cx, None, &first), Merged::New);
    assert_matches!(membership.learn(&mut cx, None, &first), Merged::Known);
    let (id, incarnation) = (first.identity.id.clone(), first.identity.incarnation);
    assert_eq!(events(&mut cx), [Event::Joined { id: id.clone(), incarnation, addr: addr(2) }]);

    let mut moved = Record::clone(&first);
    (moved.addr, moved.version) = (addr(9), moved.version.next());
    assert_matches!(membership.learn(&mut cx, None, &moved.clone().into()), Merged::Newer(_));
    assert_matches!(membership.learn(&mut cx, None, &first), Merged::Older);
    assert_eq!(events(&mut cx), [Event::AddrChanged { id: id.clone(), addr: addr(9) }]);

    (moved.status, moved.version) = (Status::Left, moved.version.next());
    assert_matches!(membership.learn(&mut cx, None, &moved.into()), Merged::Left(_));
    assert_eq!(events(&mut cx), [Event::Left { id, incarnation }]);
    assert_eq!(membership.members.len(), 1);
}

#[test]
fn a_stale_incarnation_does_not_replace_a_forgotten_one() {
    let (mut cx, mut membership) = node(1, &Config::builder("members"));
    let (stale, key) = (record(2), identity(2).id.key());
    let mut restarted = Record::clone(&stale);
    restarted.identity.incarnation = Incarnation::new(2).expect("not zero");
    membership.learn(&mut cx, None, &restarted.into());
    assert!(membership.mark_unreachable(&mut cx, key, addr(2)));
    membership.forget(&mut cx, key, false);
    assert_matches!(membership.learn(&mut cx, None, &stale), Merged::Forgotten);
}

#[test]
fn a_newer_version_cannot_change_the_storage_id() {
    let (mut cx, mut membership) = node(1, &Config::builder("members"));
    membership.learn(&mut cx, None, &record(2));
    let mut forged = Record::clone(&record(2));
    forged.identity.storage = identity(3).storage;
    forged.version = forged.version.next();
    assert_matches!(membership.learn(&mut cx, None, &forged.into()), Merged::Conflict { .. });

    membership.remove_ended(identity(2).id.key(), None);
    assert_eq!(membership.members.by_instance(identity(2).instance_id()), None);
}

#[test]
fn in_a_large_cluster_neighbours_are_those_on_the_rings_and_those_needed() {
    let (mut cx, mut membership) = node(0, &Config::builder("members").full_mesh_max(8));
    for number in 1..8 {
        membership.learn(&mut cx, None, &record(number));
    }
    assert_eq!(membership.neighbours(Vec::new()).len(), 7);
    for number in 8..100 {
        membership.learn(&mut cx, None, &record(number));
    }
    let near = membership.neighbours(Vec::new());
    assert!((2..=2 * cx.config.rings).contains(&near.len()), "{}", near.len());
    let far = (1..100).map(|number| identity(number).id.key()).find(|key| !near.contains(key));
    let far = far.expect("most are no neighbours");
    assert_eq!(membership.neighbours(vec![far]).len(), near.len() + 1);
    let symmetric = near.iter().all(|&key| membership.observers_of(key).contains(&cx.key));
    assert!(symmetric, "neighbours observe each other");
}

#[test]
fn a_restart_drops_the_opinions_of_the_previous_incarnation() {
    let (mut cx, mut membership) = node(1, &Config::builder("members"));
    membership.learn(&mut cx, None, &record(2));
    membership.learn(&mut cx, None, &record(3));
    events(&mut cx);
    let doubt = Doubt {
        target: identity(3).id.key(),
        incarnation: Incarnation::FIRST,
        opinion: Opinion::Suspect,
        level: Level::of(4.0),
    };
    let opinions = Opinions {
        observer: identity(2).id.key(),
        incarnation: Incarnation::FIRST,
        version: Version::FIRST,
        doubts: Doubts::sorted(vec![doubt]),
    };
    membership.learn_opinions(&mut cx, &opinions.clone().into(), true);
    membership.learn_opinions(&mut cx, &opinions.into(), true);
    let emitted = events(&mut cx);
    let suspected =
        matches!(&emitted[..], [Event::Opinion { opinion: Opinion::Suspect, phi: 4.0, .. }]);
    assert!(suspected, "{emitted:?}");
    assert_eq!(membership.members.of(identity(3).id.key()).map(|slot| slot.suspected_by), Some(1));

    let mut again = Record::clone(&record(2));
    (again.identity.incarnation, again.identity.boot) =
        (Incarnation::FIRST.next(), BootId([99; 16]));
    assert_matches!(membership.learn(&mut cx, None, &again.into()), Merged::NewIncarnation(_));
    assert_eq!(membership.members.of(identity(3).id.key()).map(|slot| slot.suspected_by), Some(0));
}

/// This prevents amplification with a forged source address.
#[test]
fn a_reply_is_no_longer_than_the_join_request() {
    let (mut cx, mut membership) = node(1, &Config::builder("members"));
    (2..60).for_each(|number| drop(membership.learn(&mut cx, None, &record(number))));
    membership.request_join(&mut cx, addr(9));
    let Some(Outgoing::Written(_, request)) = cx.outbox.pop() else { panic!("no request") };
    for len in [request.len(), 300, 200, 40] {
        membership.send_join_reply(&mut cx, addr(9), identity(9).instance_id(), len, true);
        let Some(Outgoing::Written(_, answer)) = cx.outbox.pop() else {
            assert_eq!(len, 40, "this node's own record does not fit");
            continue;
        };
        assert!(answer.len() <= len, "{} to {len}", answer.len());
        let mut items = Vec::new();
        let frame = decode(&cx.config, &answer, &mut items).expect("well formed");
        assert!(matches!(frame.head, Head::JoinReply { .. }) && !items.is_empty());
    }
}

#[test]
fn anti_entropy_converges_in_a_few_exchanges() {
    let (mut one, mut other) =
        (node(1, &Config::builder("members")), node(2, &Config::builder("members")));
    (3..90).for_each(|number| drop(one.1.learn(&mut one.0, None, &record(number))));
    (80..200).for_each(|number| drop(other.1.learn(&mut other.0, None, &record(number))));
    one.0.now.boot = Duration::from_mins(1);
    for _ in 0..20 {
        let to = (addr(2), Tag::default());
        one.0.now.boot += Duration::from_mins(1);
        let table = one.1.members.table();
        one.1.anti_entropy.on_difference(&mut one.0, table, to, Duration::ZERO, (true, false));
        // Exchange replies until neither node sends any.
        while exchange(&mut one, &mut other) + exchange(&mut other, &mut one) > 0 {}
    }
    assert_eq!((one.1.members.len(), other.1.members.len()), (199, 199));
    let digest = |membership: &Membership| membership.members.table().digest();
    assert_eq!(digest(&one.1), digest(&other.1));
}

/// Delivers all queued datagrams of one node to another, and returns their number.
fn exchange(from: &mut (Context, Membership), to: &mut (Context, Membership)) -> usize {
    let sent: Vec<_> = std::iter::from_fn(|| from.0.outbox.pop()).collect();
    let back = (addr(0), Tag::default());
    for outgoing in &sent {
        let Outgoing::Written(_, bytes) = outgoing else { panic!("a heartbeat") };
        let mut items = Vec::new();
        let (cx, membership) = to;
        let table = membership.members.table();
        match decode(&cx.config, bytes, &mut items).expect("well formed").head {
            Head::Summary { bucket, sums } => {
                anti_entropy::on_summary(cx, table, back, bucket, &sums);
            }
            Head::Versions { first, last } => {
                anti_entropy::on_versions(
                    cx,
                    (table, &StaleRecords::default()),
                    back,
                    (first, last),
                    &items,
                );
            }
            Head::Want => {
                anti_entropy::on_want(cx, (table, &StaleRecords::default()), back, &items);
            }
            Head::Delta => {
                for item in items {
                    let crate::wire::Item::Record(record) = item else { panic!("{item:?}") };
                    membership.learn(cx, None, &record);
                }
            }
            head => panic!("{head:?}"),
        }
    }
    sent.len()
}

#[test]
fn opinions_about_a_removed_member_do_not_count_in_the_digest() {
    let [(mut cx, mut informed), (_, mut ignorant)] =
        [0, 0].map(|number| node(number, &Config::builder("members")));
    for number in 1..4 {
        informed.learn(&mut cx, None, &record(number));
        ignorant.learn(&mut cx, None, &record(number));
    }
    let (target, incarnation) = (identity(3).id.key(), Incarnation::FIRST);
    let doubts = Doubts::sorted(vec![Doubt {
        target,
        incarnation,
        opinion: Opinion::Suspect,
        level: Level::of(8.0),
    }]);
    let opinions =
        Opinions { observer: identity(2).id.key(), incarnation, version: Version::FIRST, doubts };
    informed.learn_opinions(&mut cx, &Arc::new(opinions), false);
    let agree = |one: &Membership, other: &Membership| {
        one.members.table().digest() == other.members.table().digest()
    };
    assert!(!agree(&informed, &ignorant));

    for membership in [&mut informed, &mut ignorant] {
        membership.mark_unreachable(&mut cx, target, addr(3));
    }
    assert!(agree(&informed, &ignorant));
    for membership in [&mut informed, &mut ignorant] {
        membership.mark_reachable(&mut cx, target);
    }
    assert!(!agree(&informed, &ignorant));
    for membership in [&mut informed, &mut ignorant] {
        membership.remove_ended(target, None);
        membership.learn(
            &mut cx,
            None,
            &Arc::new(Record { version: Version::FIRST.next(), ..Record::clone(&record(2)) }),
        );
    }
    assert!(agree(&informed, &ignorant));
}
