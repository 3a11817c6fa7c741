use std::time::Duration;

use super::*;
use crate::config::Config;
use crate::core::context::outbox::Outgoing;
use crate::core::context::tests::{addr, context, identity, record};
use crate::core::events::event::Event;
use crate::core::types::identity::{BootId, Incarnation, Version};
use crate::core::types::opinion::{Doubt, Doubts, Level, Opinion};
use crate::core::types::record::Status;
use crate::wire::{Head, Minor, Tag, decode};

fn rooms(number: u8, config: &crate::ConfigBuilder) -> (Context, Membership) {
    let cx = context(number, config);
    let membership = Membership::new(&cx, Record::clone(&record(number)));
    (cx, membership)
}

fn events(cx: &mut Context) -> Vec<Event> {
    std::iter::from_fn(|| cx.events.pop()).collect()
}

#[test]
fn a_record_is_taken_once_and_says_what_has_changed() {
    let (mut cx, mut membership) = rooms(1, &Config::builder("directory"));
    let first = record(2);
    assert!(matches!(membership.learn(&mut cx, None, &first), Merged::New));
    assert!(matches!(membership.learn(&mut cx, None, &first), Merged::Known));
    let (id, incarnation) = (first.identity.id.clone(), first.identity.incarnation);
    assert_eq!(events(&mut cx), [Event::Joined { id: id.clone(), incarnation, addr: addr(2) }]);

    let mut moved = Record::clone(&first);
    (moved.addr, moved.version) = (addr(9), moved.version.next());
    assert!(matches!(membership.learn(&mut cx, None, &moved.clone().into()), Merged::Newer(_)));
    assert!(matches!(membership.learn(&mut cx, None, &first), Merged::Older));
    assert_eq!(events(&mut cx), [Event::AddrChanged { id: id.clone(), addr: addr(9) }]);

    (moved.status, moved.version) = (Status::Left, moved.version.next());
    assert!(matches!(membership.learn(&mut cx, None, &moved.into()), Merged::Left(_)));
    assert_eq!(events(&mut cx), [Event::Left { id, incarnation }]);
    assert_eq!(membership.members.len(), 1);
}

#[test]
fn in_a_large_cluster_neighbours_are_those_on_the_rings_and_those_needed() {
    let (mut cx, mut membership) = rooms(0, &Config::builder("directory").full_mesh_max(8));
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
    assert!(
        near.iter().all(|&key| membership.observers_of(key).contains(&cx.key)),
        "neighbours observe each other"
    );
}

#[test]
fn the_opinions_of_a_former_life_are_dropped_with_it() {
    let (mut cx, mut membership) = rooms(1, &Config::builder("directory"));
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
    let said = events(&mut cx);
    assert!(matches!(&said[..], [Event::Opinion { opinion: Opinion::Suspect, phi: 4.0, .. }]), "{said:?}");
    assert_eq!(membership.members.of(identity(3).id.key()).map(|slot| slot.accusers), Some(1));

    let mut again = Record::clone(&record(2));
    (again.identity.incarnation, again.identity.boot) = (Incarnation::FIRST.next(), BootId([99; 16]));
    assert!(matches!(membership.learn(&mut cx, None, &again.into()), Merged::Reborn(_)));
    assert_eq!(membership.members.of(identity(3).id.key()).map(|slot| slot.accusers), Some(0));
}

/// A forged source address gains its sender nothing.
#[test]
fn nobody_is_answered_with_more_bytes_than_he_has_sent() {
    let (mut cx, mut membership) = rooms(1, &Config::builder("directory"));
    (2..60).for_each(|number| drop(membership.learn(&mut cx, None, &record(number))));
    membership.call(&mut cx, addr(9));
    let Some(Outgoing::Written(_, call)) = cx.outbox.pop() else { panic!("no call") };
    for len in [call.len(), 300, 200, 40] {
        membership.welcome(&mut cx, addr(9), (identity(9).instance_id(), Minor::OURS), len, true);
        let Some(Outgoing::Written(_, answer)) = cx.outbox.pop() else {
            assert_eq!(len, 40, "there is no room for this node's own record");
            continue;
        };
        assert!(answer.len() <= len, "{} to {len}", answer.len());
        let mut items = Vec::new();
        let frame = decode(&cx.config, &answer, &mut items).expect("well formed");
        assert!(matches!(frame.head, Head::Welcome { .. }) && !items.is_empty());
    }
}

#[test]
fn two_tables_agree_after_a_few_comparisons() {
    let (mut one, mut other) =
        (rooms(1, &Config::builder("directory")), rooms(2, &Config::builder("directory")));
    (3..90).for_each(|number| drop(one.1.learn(&mut one.0, None, &record(number))));
    (80..200).for_each(|number| drop(other.1.learn(&mut other.0, None, &record(number))));
    one.0.now.boot = Duration::from_secs(60);
    for _ in 0..20 {
        let to = (addr(2), Tag::default());
        one.0.now.boot += Duration::from_secs(60);
        one.1.anti_entropy.on_difference(
            &mut one.0,
            one.1.members.table_for(Minor::OURS),
            to,
            Duration::ZERO,
            (true, false),
        );
        // The two answer each other until nothing is left to say.
        loop {
            let said = exchange(&mut one, &mut other) + exchange(&mut other, &mut one);
            if said == 0 {
                break;
            }
        }
    }
    assert_eq!((one.1.members.len(), other.1.members.len()), (199, 199));
    assert_eq!(
        one.1.members.table_for(Minor::OURS).digest(),
        other.1.members.table_for(Minor::OURS).digest()
    );
}

/// Delivers all that one directory has to say to another. Returns how many datagrams that were.
fn exchange(from: &mut (Context, Membership), to: &mut (Context, Membership)) -> usize {
    let sent: Vec<_> = std::iter::from_fn(|| from.0.outbox.pop()).collect();
    let back = (addr(0), Tag::default());
    for outgoing in &sent {
        let Outgoing::Written(_, bytes) = outgoing else { panic!("a heartbeat") };
        let mut items = Vec::new();
        let (cx, membership) = to;
        match decode(&cx.config, bytes, &mut items).expect("well formed").head {
            Head::Summary { bucket, sums } => {
                anti_entropy::on_summary(cx, membership.members.table_for(Minor::OURS), back, bucket, &sums)
            }
            Head::Versions { first, last } => {
                anti_entropy::on_versions(
                    cx,
                    membership.members.table_for(Minor::OURS),
                    back,
                    (first, last),
                    &items,
                );
            }
            Head::Want => anti_entropy::on_want(cx, membership.members.table_for(Minor::OURS), back, &items),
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
