//! The wire format: golden bytes, and the rejection of malformed datagrams.

use crate::golden;

use std::assert_matches;
use std::sync::Arc;
use std::time::Duration;

use crate::golden::encode;
use gossip::core::DATAGRAM_MAX;
use gossip::core::quorum::LeaseLength;
use gossip::lease::Epoch;
use gossip::member::{BootId, Pause, Refusal, StorageId, Version};
use gossip::wire::{
    Ack, Age, Bucket, Caller, Contact, Count, Doubt, Doubts, Encoder, Extension, Frame, Head,
    Heartbeat, HeartbeatInterval, InstanceId, Item, Key, Level, Micros, Minor, Opinions, Pace,
    Padding, QuorumStatus, Reach, Reachability, Reject, Stamp, Sums, Survey, Tag, Time, ViewHash,
    Voucher, decode, pack, reseal, unpack,
};
use gossip::{Config, Identity, Incarnation, Metadata, NodeId, Opinion, Record, Status};

fn config() -> Config {
    Config::builder("golden").build().expect("valid")
}

fn record(status: Status) -> Arc<Record> {
    let mut metadata = Metadata::default();
    metadata.set("rack", "b7").expect("fits");
    metadata.set("role", "größer").expect("fits");
    Arc::new(Record {
        identity: Identity {
            id: NodeId::new("n1").expect("a name"),
            storage: StorageId([7; 16]),
            incarnation: Incarnation::new(3).expect("in range"),
            boot: BootId([0xa5; 16]),
        },
        version: Version::new(300).expect("in range"),
        addr: "[2001:db8::1]:7001".parse().expect("an address"),
        status,
        metadata,
    })
}

fn opinions() -> Arc<Opinions> {
    let doubt = |target, opinion| Doubt {
        target: Key(target),
        incarnation: Incarnation::FIRST,
        opinion,
        level: Level::of(5.25),
    };
    Arc::new(Opinions {
        observer: Key(9),
        incarnation: Incarnation::FIRST,
        version: Version::new(2).expect("in range"),
        doubts: Doubts::sorted(vec![doubt(8, Opinion::Unsure), doubt(5, Opinion::Suspect)]),
    })
}

fn heartbeat() -> Heartbeat {
    Heartbeat {
        seq: Count::clamped(70_000),
        sent: Micros::of(Duration::from_micros(0x0102_0304_0506)),
        interval: HeartbeatInterval::clamped(Duration::from_millis(100)),
        ack: Some(Ack { seq: Count::clamped(69_999), held: 1234 }),
        ack_lag: 2,
        quorum_status: QuorumStatus::Unvoted,
        epoch: None,
        returning: false,
        voucher: None,
        survey: None,
    }
}

/// How long ago each of five voters was alive, at most; unknown for the last one.
fn age(voter: usize) -> Option<Duration> {
    let ms = [0, 110, 900, 6_350].get(voter).copied();
    ms.map(Duration::from_millis)
}

/// One sample of each message, with its name.
fn samples() -> Vec<(&'static str, Head, Vec<Item>)> {
    let full = Heartbeat {
        quorum_status: QuorumStatus::InQuorum,
        returning: true,
        voucher: Some(Voucher {
            bond: Key(2),
            voter_config: Epoch::FIRST.next(),
            length: LeaseLength::clamped(Duration::from_secs(1)),
        }),
        survey: Some(Survey {
            digest: Tag(6),
            wall: Some(1_700_000_000_000_000),
            contact: Some(Contact {
                voter_config: Epoch::FIRST.next(),
                ages: std::array::from_fn(|voter| {
                    Age::at_least(age(voter), Duration::from_millis(100))
                }),
            }),
        }),
        ..heartbeat()
    };
    let news = vec![Item::Record(record(Status::Running)), Item::Opinions(opinions())];
    let stamp = Stamp {
        key: Key(5),
        record: (Incarnation::FIRST, Version::FIRST),
        opinions: Some((Incarnation::FIRST, Version::FIRST)),
    };
    let pausing = Status::Pausing { max: Pause::clamped(Duration::from_secs(5)) };
    vec![
        ("heartbeat", Head::Heartbeat(heartbeat()), Vec::new()),
        ("heartbeat_full", Head::Heartbeat(full), news.clone()),
        (
            "hello",
            Head::JoinRequest { reply: true },
            vec![news[0].clone(), Item::Padding(Padding::of(9))],
        ),
        (
            "welcome",
            Head::JoinReply { observed: "10.0.0.1:7000".parse().expect("an address") },
            news[..1].to_vec(),
        ),
        (
            "refused",
            Head::Refused(Refusal::Incarnation { highest: Incarnation::new(4).expect("in range") }),
            Vec::new(),
        ),
        ("refused_full", Head::Refused(Refusal::Full), Vec::new()),
        (
            "refused_rewound",
            Head::Refused(Refusal::RolledBack { highest: Incarnation::new(4).expect("in range") }),
            Vec::new(),
        ),
        (
            "refused_below_floor",
            Head::Refused(Refusal::BelowLowWaterMark {
                highest: Incarnation::new(4).expect("in range"),
            }),
            Vec::new(),
        ),
        ("who", Head::Who, Vec::new()),
        ("probe", Head::Probe { nonce: Tag(1), target: Key(2) }, Vec::new()),
        ("ping", Head::Ping { nonce: Tag(1), origin: Key(2) }, Vec::new()),
        ("pong", Head::Pong { nonce: Tag(1), origin: Key(2) }, Vec::new()),
        ("alive", Head::Alive { nonce: Tag(1), instance_id: InstanceId(2) }, Vec::new()),
        (
            "summary",
            Head::Summary { bucket: Some(Bucket::of(63)), sums: Sums::from_fn(|i| i as u32) },
            Vec::new(),
        ),
        (
            "versions",
            Head::Versions { first: Key(0), last: Key(u64::MAX) },
            vec![Item::Stamp(stamp)],
        ),
        ("want", Head::Want, vec![Item::Want(Key(5))]),
        ("delta", Head::Delta, vec![Item::Record(record(pausing)), Item::Opinions(opinions())]),
        ("leave", Head::Leave, vec![Item::Record(record(Status::Left))]),
        ("leave_ack", Head::LeaveAck { version: Version::FIRST }, Vec::new()),
    ]
}

fn decoded(bytes: &[u8]) -> Result<(Frame, Vec<Item>), Reject> {
    let mut items = vec![Item::Want(Key(1))];
    let frame = decode(&config(), bytes, &mut items);
    if frame.is_err() {
        assert!(items.is_empty(), "a refused datagram leaves nothing behind");
    }
    Ok((frame?, items))
}

#[test]
fn every_message_has_the_bytes_it_always_had() {
    for (name, head, items) in samples() {
        let bytes = encode(&config(), &head, &items);
        golden::check(name, &bytes);
        assert_eq!(
            gossip::wire::looks_like_heartbeat(&bytes),
            matches!(head, Head::Heartbeat(_)),
            "{name}"
        );
        let (frame, found) = decoded(&bytes).expect(name);
        assert_eq!((frame.head, found), (head, items), "{name}");
        assert_eq!((frame.from, frame.to), (InstanceId(0x1111_2222_3333_4444), Tag(0x5555_6666)));
    }
}

#[test]
fn an_idle_heartbeat_is_small() {
    let bytes = encode(&config(), &Head::Heartbeat(heartbeat()), &[]);
    assert!(bytes.len() <= 56, "{}", bytes.len());
}

/// A head is copied a few times on its way out of the decoder, and most datagrams are heartbeats.
#[test]
fn every_head_is_little_to_copy() {
    assert!(size_of::<Head>() <= size_of::<Heartbeat>() + 8, "{}", size_of::<Head>());
}

#[test]
fn whatever_is_cut_short_or_damaged_is_refused() {
    for (name, head, items) in samples() {
        let bytes = encode(&config(), &head, &items);
        for len in 0..bytes.len() {
            assert!(decoded(&bytes[..len]).is_err(), "{name} cut to {len}");
        }
        for bit in 0..8 * bytes.len() {
            let mut damaged = bytes.clone();
            damaged[bit / 8] ^= 1 << (bit % 8);
            assert!(decoded(&damaged).is_err(), "{name} with bit {bit} flipped");
        }
    }
}

#[test]
fn each_reason_is_told_from_the_others() {
    let good = encode(&config(), &Head::Who, &[]);
    let changed = |at: usize, to: u8| {
        let mut bytes = good.clone();
        bytes[at] = to;
        reseal(&config(), &mut bytes);
        decoded(&bytes).expect_err("changed")
    };
    assert_eq!(decoded(&[]), Err(Reject::Size));
    assert_eq!(decoded(&[0; DATAGRAM_MAX + 1]), Err(Reject::Size));
    assert_eq!(changed(0, 0), Reject::Magic);
    assert_eq!(changed(2, 0x20), Reject::Version);
    assert_eq!(changed(3, 1), Reject::Flags);
    assert_eq!(changed(4, !good[4]), Reject::Cluster);
    assert_eq!(changed(20, 200), Reject::Range);
    let mut bytes = good.clone();
    bytes[9] ^= 1;
    assert_eq!(decoded(&bytes), Err(Reject::Checksum));
    // A newer minor version may contain messages that this one understands, and others that it does
    // not.
    let mut newer = good.clone();
    newer[2] += 1;
    reseal(&config(), &mut newer);
    assert!(decoded(&newer).is_ok());
    newer[20] = 200;
    reseal(&config(), &mut newer);
    assert_eq!(decoded(&newer), Err(Reject::Newer));
    // A datagram of another cluster has another checksum, even if the cluster's tag is the same.
    let other = Config::builder("golden2").build().expect("valid");
    let mut foreign = encode(&other, &Head::Who, &[]);
    assert_eq!(decoded(&foreign), Err(Reject::Cluster));
    foreign[4..8].copy_from_slice(&good[4..8]);
    reseal(&other, &mut foreign);
    assert_eq!(decoded(&foreign), Err(Reject::Checksum));
}

#[test]
fn nothing_may_follow_what_was_said() {
    for (name, head, items) in samples() {
        let mut bytes = encode(&config(), &head, &items);
        bytes.insert(bytes.len() - 4, 0);
        reseal(&config(), &mut bytes);
        assert_eq!(decoded(&bytes), Err(Reject::Malformed), "{name}");
    }
    let misplaced = encode(&config(), &Head::Who, &[Item::Want(Key(1))]);
    assert_eq!(decoded(&misplaced), Err(Reject::Misplaced));
}

/// Replaces the only occurrence of `from` in a good datagram, and decodes the result.
fn patched(
    head: &Head,
    items: &[Item],
    from: &[u8],
    to: &[u8],
) -> Result<(Frame, Vec<Item>), Reject> {
    let bytes = encode(&config(), head, items);
    let at: Vec<usize> = (0..bytes.len()).filter(|&at| bytes[at..].starts_with(from)).collect();
    assert_eq!(at.len(), 1, "{from:?} occurs {} times", at.len());
    let mut bytes = [&bytes[..at[0]], to, &bytes[at[0] + from.len()..]].concat();
    reseal(&config(), &mut bytes);
    decoded(&bytes)
}

#[test]
fn values_out_of_range_are_refused() {
    let beat = Head::Heartbeat(heartbeat());
    // A sequence number, in the varint form of bincode: 252 and four bytes, or 253 and eight.
    let seq = [252, 0x70, 0x11, 1, 0];
    assert!(patched(&beat, &[], &seq, &[252, 0x71, 0x11, 1, 0]).is_ok());
    assert_eq!(patched(&beat, &[], &seq, &[0]), Err(Reject::Range));
    assert_eq!(patched(&beat, &[], &seq, &[253, 0, 0, 0, 0, 0, 0, 2, 0]), Err(Reject::Range));
    let delta = |from: &[u8], to: &[u8]| {
        patched(&Head::Delta, &[Item::Record(record(Status::Running))], from, to)
    };
    assert!(delta(b"\x02n1", b"\x02n2").is_ok());
    // Names: empty, with a control character, not UTF-8, too long, longer than the datagram.
    assert_eq!(delta(b"\x02n1", b"\x00"), Err(Reject::Range));
    assert_eq!(delta(b"\x02n1", b"\x02\n1"), Err(Reject::Range));
    assert_eq!(delta(b"\x02n1", b"\x02\xff1"), Err(Reject::Malformed));
    assert_eq!(delta(b"\x02n1", &[&[65][..], &[b'x'; 65]].concat()), Err(Reject::Range));
    assert_eq!(
        delta(b"\x02n1", &[253, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x7f]),
        Err(Reject::Malformed)
    );
    // Metadata: unsorted, or with a duplicate key.
    assert_eq!(delta(b"\x04role", b"\x04pole"), Err(Reject::Range));
    assert_eq!(delta(b"\x04role", b"\x04rack"), Err(Reject::Range));
    // Counts that are larger than what follows.
    let opinions = [Item::Opinions(opinions())];
    let doubts = |to: &[u8]| patched(&Head::Delta, &opinions, &[1, 2, 2, 5], to);
    assert!(doubts(&[1, 2, 2, 5]).is_ok());
    assert_eq!(doubts(&[1, 2, 49, 5]), Err(Reject::Range));
    assert!(doubts(&[1, 2, 253, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x7f, 5]).is_err());
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn noise_with_a_good_checksum_is_survived() {
    let mut word = 1_u64;
    let mut next = move || {
        word = word.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        word >> 33
    };
    let config = config();
    let good: Vec<Vec<u8>> =
        samples().iter().map(|(_, head, items)| encode(&config, head, items)).collect();
    let (mut accepted, mut items) = (0, Vec::new());
    for _ in 0..200_000 {
        let mut bytes = good[next() as usize % good.len()].clone();
        for _ in 0..1 + next() % 4 {
            let at = 8 + next() as usize % (bytes.len() - 8);
            bytes[at] = next() as u8;
        }
        reseal(&config, &mut bytes);
        if let Ok(frame) = decode(&config, &bytes, &mut items) {
            accepted += 1;
            // An accepted datagram can be encoded again.
            let again = encode(&config, &frame.head, &items);
            let mut reread = Vec::new();
            assert!(
                decode(&config, &again, &mut reread).is_ok_and(|f| f.head == frame.head)
                    && reread == items
            );
        }
    }
    assert!(accepted > 1000, "the noise is too crude to get anywhere: {accepted}");
}

#[test]
fn the_largest_items_fit_into_one_datagram() {
    let mut metadata = Metadata::default();
    for i in 0..16 {
        metadata.set(&format!("key-{i:05}"), &"v".repeat(23)).expect("fits exactly");
    }
    assert!(metadata.set("key-00000", &"v".repeat(24)).is_err());
    let record = Record {
        identity: Identity {
            id: NodeId::new("x".repeat(64)).expect("a name"),
            storage: StorageId([255; 16]),
            incarnation: Incarnation::MAX,
            boot: BootId([255; 16]),
        },
        version: Version::MAX,
        addr: "[ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff]:65535".parse().expect("an address"),
        status: Status::Pausing { max: Pause::clamped(Duration::from_hours(1)) },
        metadata,
    };
    let doubts = (0..48).map(|i| Doubt {
        target: Key(i),
        incarnation: Incarnation::MAX,
        opinion: Opinion::Suspect,
        level: Level::of(1e9),
    });
    let opinions = Opinions {
        observer: Key(u64::MAX),
        incarnation: Incarnation::MAX,
        version: Version::MAX,
        doubts: Doubts::sorted(doubts.collect()),
    };
    let full =
        samples().into_iter().find(|(name, ..)| *name == "heartbeat_full").expect("a sample").1;
    for (head, item) in [
        (Head::JoinRequest { reply: true }, Item::Record(Arc::new(record.clone()))),
        (Head::Heartbeat(heartbeat()), Item::Record(Arc::new(record))),
        (full, Item::Opinions(Arc::new(opinions))),
    ] {
        // Also if room is left for encryption.
        for sealed in [false, true] {
            let config = Config::builder("golden").sealed(sealed).build().expect("valid");
            let bytes = encode(&config, &head, std::slice::from_ref(&item));
            assert!(decoded(&bytes).is_ok());
        }
    }
}

/// A release skips an extension that it cannot read, whatever follows it, so that more can be added
/// later without negotiation.
#[test]
fn what_was_added_later_is_skipped() {
    let wide = Extension::Unknown { kind: 700, len: 900 };
    let more = [Item::Extension(Extension::Unknown { kind: 699, len: 12 }), Item::Extension(wide)];
    for (name, head, items) in samples() {
        let mut said = items.clone();
        said.extend(more.iter().cloned());
        let (config, mut buf) = (config(), [0; DATAGRAM_MAX]);
        let mut read = Vec::new();
        let mut new = Encoder::new(&config, &mut buf, InstanceId(1), Tag(2), &head);
        let fitted = said.iter().take_while(|item| new.push(item)).count();
        assert!(fitted > items.len(), "{name}");
        let len = new.finish();
        // Whatever its bytes are: this one is the last of them.
        buf[len - 5] = 0xff;
        reseal(&config, &mut buf[..len]);
        let frame = decode(&config, &buf[..len], &mut read).expect(name);
        assert_eq!((frame.reads, &read[..]), (Minor::OURS, &said[..fitted]), "{name}");
    }
}

#[test]
fn what_minor_version_2_adds_has_these_bytes() {
    let (key, incarnation) =
        (Key(0x0807_0605_0403_0201), Incarnation::try_from(9).expect("in range"));
    let report = |reach| Extension::Reachability(Reachability { key, incarnation, reach });
    let cases: [(Extension, &[u8]); 7] = [
        (Extension::ReportRefusal, &[24, 0]),
        (Extension::ProbeRefused(Tag(0x0403_0201)), &[25, 4, 1, 2, 3, 4]),
        (report(Reach::Reachable), &[5, 17, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 0, 0, 0, 0, 0, 0, 0]),
        (report(Reach::Unreachable), &[5, 17, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 0, 0, 0, 0, 0, 0, 1]),
        (report(Reach::Forgotten), &[5, 17, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 0, 0, 0, 0, 0, 0, 2]),
        (
            Extension::Caller(Caller { joined: true, addressee: None }),
            &[6, 9, 0, 0, 0, 0, 0, 0, 0, 0, 1],
        ),
        (
            Extension::Caller(Caller { joined: false, addressee: Some(key) }),
            &[6, 9, 1, 2, 3, 4, 5, 6, 7, 8, 2],
        ),
    ];
    for (more, bytes) in cases {
        let (config, mut buf, mut read) = (config(), [0; DATAGRAM_MAX], Vec::new());
        let mut encoder = Encoder::new(&config, &mut buf, InstanceId(1), Tag(2), &Head::Delta);
        let item = Item::Extension(more);
        assert!(encoder.push(&item));
        let len = encoder.finish();
        assert!(buf[..len - 4].ends_with(bytes), "{item:?}");
        decode(&config, &buf[..len], &mut read).expect("it is valid");
        assert_eq!(read, [item]);
    }
}

#[test]
fn failure_reports_and_batches_have_these_bytes() {
    let item = |kind: u16, list: &[u8]| unpack::<Extension>(&pack(&(kind, list)));
    let bytes = [1, 0, 0, 0, 1, 2, 0, 0, 0, 80, 3, 0, 0, 0, 0];
    let reports = item(10, &bytes).expect("it is valid");
    assert_eq!(pack(&reports)[2..], bytes);
    let Extension::FailureReports(reports) = reports else { panic!("{reports:?}") };
    let read: Vec<_> = reports.iter().map(|report| (report.subject, report.suspicion)).collect();
    assert_eq!(read, [(Tag(1), Some((Tag(2), Level::of(8.0)))), (Tag(3), None)]);
    assert!(item(10, &bytes[..14]).is_err(), "the last report is cut short");

    // A query and a certificate about n@9.
    let bytes = [3, 7, 1, b'n', 9, 5, 1, b'n', 9, 4];
    let batch = item(11, &bytes).expect("it is valid");
    assert_eq!(pack(&batch)[2..], bytes);
    assert_matches!(batch, Extension::Batch(batch) if batch.messages.len() == 2);
    assert!(item(11, &pack(&gossip::wire::Message::Enlist)).is_err(), "other messages go alone");

    // Decision 7, which suspends 64 members with short names. Decoded, it is much larger than a
    // datagram.
    let subjects = (0..64).flat_map(|number| [2, b'a' + number / 8, b'a' + number % 8, 1]);
    let bytes: Vec<u8> = [12, 7, 0, 0, 64].into_iter().chain(subjects).collect();
    let Extension::Batch(batch) = item(11, &bytes).expect("it is valid") else { panic!("a batch") };
    assert_matches!(batch.messages[..], [gossip::wire::Message::Decided { .. }]);
}

#[test]
fn an_exit_notice_has_these_bytes() {
    let process = Identity {
        id: NodeId::new("n1").expect("a name"),
        storage: StorageId([3; 16]),
        incarnation: Incarnation::try_from(9).expect("in range"),
        boot: BootId([4; 16]),
    };
    for frees_leases in [false, true] {
        let notice = gossip::wire::ExitNotice::new(process.clone(), frees_leases);
        let item = Item::Extension(Extension::Exit(Box::new(notice)));
        let (config, mut buf, mut read) = (config(), [0; DATAGRAM_MAX], Vec::new());
        let mut encoder = Encoder::new(&config, &mut buf, InstanceId(1), Tag(0), &Head::Delta);
        assert!(encoder.push(&item));
        let len = encoder.finish();
        let bytes =
            [&[7, 38, frees_leases.into(), 36, 2, b'n', b'1'][..], &[3; 16], &[9], &[4; 16]]
                .concat();
        assert!(buf[..len - 4].ends_with(&bytes), "{item:?}");
        decode(&config, &buf[..len], &mut read).expect("it is valid");
        assert_eq!(read, [item]);
    }
}

#[test]
fn a_level_holds_the_reason_of_a_suspicion_in_values_that_no_detector_reaches() {
    use gossip::member::SuspicionReason::{Exited, Refused, Silence};
    use gossip::wire::Level;

    for (reason, bytes) in
        [(Silence, &[52][..]), (Refused, &[251, 52, 0xf0]), (Exited, &[251, 52, 0xf4])]
    {
        let level = Level::of(5.25).with_reason(reason);
        assert_eq!((&pack(&level)[..], level.phi(), level.reason()), (bytes, 5.2, reason));
        assert_eq!(level.with_reason(Silence), Level::of(5.25));
    }
    for phi in [102.4, 6_143.9, 6_144.0, 6_300.0, 6_451.2, f64::INFINITY] {
        let (level, refused) = (Level::of(phi), Level::of(phi).with_reason(Refused));
        assert!(level.reason() == Silence && level.phi() >= 102.4, "{phi}");
        assert_eq!((refused.reason(), refused.phi()), (Refused, 102.3));
    }
}

/// The cluster's time has 13 bytes, and whatever a later version adds to it is skipped.
#[test]
fn a_time_is_read_as_it_was_written() {
    let time = |earliest, width, age| Time {
        earliest,
        width,
        age: Age::at_least(age, Duration::from_secs(1)),
    };
    let none = time(i64::MIN, u32::MAX, None);
    for time in [time(1_700_000_000_000_000, 250, Some(Duration::from_millis(300))), none] {
        let bytes = pack(&Extension::Time(time));
        assert_eq!(bytes.len(), 2 + 13);
        assert_eq!(unpack::<Extension>(&bytes).ok(), Some(Extension::Time(time)));
        let longer = [&[3, 15][..], &bytes[2..], &[7, 7]].concat();
        assert_eq!(unpack::<Extension>(&longer).ok(), Some(Extension::Time(time)));
        let shorter = [&[3, 12][..], &bytes[2..14]].concat();
        assert!(unpack::<Extension>(&shorter).is_err());
    }
}

/// A node cannot delay suspicion of itself by more than three intervals.
#[test]
fn a_view_hash_is_four_bytes_with_a_flag() {
    let hash = |differs| Extension::ViewHash(ViewHash::new(0x1122_3344_5566_7788, differs));
    for (differs, bytes) in
        [(false, [8, 4, 0x88, 0x77, 0x66, 0x55]), (true, [8, 4, 0x89, 0x77, 0x66, 0x55])]
    {
        assert_eq!(pack(&hash(differs)), bytes);
        assert_eq!(unpack(&bytes).ok(), Some(hash(differs)));
    }
    assert!(unpack::<Extension>(&[8, 3, 0x88, 0x77, 0x66]).is_err());
}

#[test]
fn a_pace_is_one_byte_within_limits() {
    let pace = |skips, spares| Some(Extension::Pace(Pace::new(skips, spares)));
    assert_eq!(pack(&Extension::Pace(Pace::new(1, 3))), [4, 1, 0x31]);
    assert_eq!(unpack(&[4, 2, 0x31, 7]).ok(), pace(1, 3));
    assert_matches!(
        unpack(&[4, 1, 0xff]),
        Ok(Extension::Pace(most)) if (most.skips(), most.spares()) == (3, 3)
    );
    assert!(unpack::<Extension>(&[4, 0]).is_err());
}

#[test]
fn a_boot_id_tells_everybody_what_its_process_reads() {
    let ours = Minor::announce([7; 11]);
    assert_eq!(Minor::announced(ours), Minor::OURS);
    assert_eq!(ours.0[..11], [7; 11]);
    assert_eq!(Minor::announced(BootId([7; 16])), Minor::FIRST, "a process of an earlier release");
    let later = BootId(std::array::from_fn(|at| if at == 15 { 9 } else { ours.0[at] }));
    assert_eq!(Minor::announced(later).get(), 9);
}
