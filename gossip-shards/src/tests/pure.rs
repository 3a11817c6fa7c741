//! Placement, names and records, which need no node.

use crate::ShardId;
use crate::group::Group;
use crate::placement::{Ranking, SLOTS};
use crate::record::Record;
use crate::shard_set::ShardSet;

fn ids(count: usize) -> impl Iterator<Item = ShardId> {
    (0..count).map(ShardId::new)
}

/// The values come from a second implementation, in Python. They must never change.
#[test]
fn keys_have_their_golden_shards() {
    let shards = |count| {
        ["", "a", "user/7", "näme"].map(|key| ShardId::of_key(key.as_bytes(), count).index())
    };
    assert_eq!(shards(4096), [3922, 44, 3274, 2752]);
    assert_eq!(shards(1000), [957, 10, 799, 671]);
}

/// Likewise.
#[test]
fn shards_have_their_golden_rankings() {
    assert_eq!(Ranking::shared(256).of(ShardId::new(7))[..8], [75, 105, 123, 106, 30, 62, 125, 88]);
    let digests = [1, 256, 1000, 4096].map(|count| {
        let ranking = Ranking::shared(count);
        let slots = ids(count).flat_map(|id| ranking.of(id));
        slots.fold(0_u64, |digest, &slot| digest.wrapping_mul(131).wrapping_add(slot.into()))
    });
    assert_eq!(
        digests,
        [0xfdc7e254472ebc92, 0x32a77d8318670a7a, 0x7710c0fb4e6ac80, 0xb51070d07ba1f3f8]
    );
}

#[test]
fn the_lowest_slots_have_equal_shares_and_nearly_so_after_a_failure() {
    let ranking = Ranking::shared(4096);
    let busiest = |is_occupied: &dyn Fn(u8) -> bool| {
        let mut shares = [0; SLOTS];
        for slot in
            ids(4096).filter_map(|id| ranking.of(id).iter().find(|&&slot| is_occupied(slot)))
        {
            shares[usize::from(*slot)] += 1;
        }
        shares.into_iter().max().expect("there are slots")
    };
    for count in [1, 2, 3, 7, 20, 100, 128] {
        assert_eq!(busiest(&|slot| slot < count), 4096_usize.div_ceil(count.into()), "{count}");
    }
    for failed in 0..20 {
        assert!(busiest(&|slot| slot < 20 && slot != failed) * 19 * 10 <= 4096 * 11, "{failed}");
    }
}

#[test]
fn only_the_groups_own_leases_have_slots() {
    let group = Group::new("orders", 16).expect("valid");
    assert_eq!(group.parse_lease(&group.lease_name(127)), Some((16, 127)));
    assert_eq!(group.parse_lease("shards/orders/32/0"), Some((32, 0)));
    for end in
        ["/restart", "2/16/0", "/16", "/16/128", "/16/07", "/16/+7", "/016/7", "/16/7/", "/x/7"]
    {
        assert_eq!(group.parse_lease(&format!("shards/orders{end}")), None, "{end}");
    }
    assert!(Group::new(&"x".repeat(40), 4096).expect("valid").lease_name(127).len() <= 64);
}

#[test]
fn a_record_has_its_golden_bytes_and_any_damage_is_survived() {
    let set = |index| ShardSet::of(9, [ShardId::new(index)]);
    let record = Record {
        lease: 5,
        seen: 258,
        is_draining: true,
        is_failing: false,
        running: set(1),
        prepared: set(8),
    };
    let bytes = record.encode();
    assert_eq!(bytes, [1, 1, 5, 0, 0, 0, 0, 0, 0, 0, 2, 1, 0, 0, 0, 0, 0, 0, 2, 0, 0, 1]);
    assert_eq!(Record::decode(&[&bytes[..], b"later fields"].concat(), 9), Some(record.clone()));
    let failing = Record { is_failing: true, ..record.clone() };
    assert_eq!(failing.encode(), [&bytes[..], &[1]].concat());
    assert_eq!(Record::decode(&failing.encode(), 9), Some(failing));
    for at in 0..bytes.len() {
        assert_eq!(Record::decode(&bytes[..at], 9), None);
        for bit in 0..8 {
            let mut damaged = bytes.clone();
            damaged[at] ^= 1 << bit;
            assert_ne!(Record::decode(&damaged, 9).as_ref(), Some(&record));
        }
    }
}
