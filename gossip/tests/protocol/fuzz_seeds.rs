//! Generates the fuzzer's seed corpus, and checks that it is complete and causes no failure.
//!
//! With `FUZZ_CORPUS=DIR`, it is written into a folder for each target.

use crate::{fuzz, golden};

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::time::Duration;

use crate::fuzz::fixture::Disk;
use crate::fuzz::{decode, fixture, messages, sample, script, state};
use gossip::core::quorum::{Delta, LeaseLength, Message, Setting};
use gossip::lease::Epoch;
use gossip::wire::{self, Head, Reject};

type Inputs = BTreeMap<String, Vec<u8>>;

fn datagrams() -> Inputs {
    let heads = sample::heads().map(|head| (sample::name(&head), sample::datagram(1, &head)));
    let heads = heads.chain(sample::mass_failure().map(|(name, bytes)| (name.to_owned(), bytes)));
    let about_state =
        state::datagrams().into_iter().map(|(name, datagram)| (name.to_owned(), datagram));
    heads.chain([("exit_notice".to_owned(), sample::exit_notice())]).chain(about_state).collect()
}

/// One script for each kind of datagram, sent to a node that has just heard from the sender; and
/// some with all kinds in a row.
fn scripts() -> Inputs {
    let heads: Vec<Head> = sample::heads().collect();
    let heartbeat = sample::datagram(1, &heads[0]);
    let about = |head: &Head| {
        let heard = [script::header(Disk::Founded, true), script::step(1, 5, &heartbeat)].concat();
        let said = match head {
            Head::Quorum(envelope) => script::message_step(1, 2, &envelope.message),
            _ => script::step(1, 2, &sample::datagram(1, head)),
        };
        let tick = script::step(2, 6, &[]);
        [heard, said, tick.clone(), tick].concat()
    };
    let mut scripts: Inputs = heads.iter().map(|head| (sample::name(head), about(head))).collect();
    let about_views =
        heads.iter().position(|head| matches!(head, Head::Quorum(_))).expect("the last head");
    let members = (1..fixture::KNOWN).flat_map(|from| {
        heads[..about_views]
            .iter()
            .flat_map(move |head| script::step(from, 3, &sample::datagram(from, head)))
    });
    let everything = [script::header(Disk::None, true), members.collect()].concat();
    scripts.insert("everything".to_owned(), everything);
    for (name, disk, fast) in [
        ("new", Disk::New, true),
        ("founded", Disk::Founded, true),
        ("later", Disk::Later, true),
        ("slow", Disk::Founded, false),
    ] {
        scripts.insert(format!("everything_{name}"), voting(disk, fast));
    }
    let (heard, exit) =
        (script::step(1, 5, &heartbeat), script::step(1, 2, &sample::exit_notice()));
    let exit = [script::header(Disk::Founded, true), heard, exit, script::step(2, 6, &[])];
    scripts.insert("exit_notice".to_owned(), exit.concat());
    scripts.insert("decisions_while_the_disk_hangs".to_owned(), hanging());
    scripts.insert("refusals".to_owned(), refusals());
    scripts.insert("state".to_owned(), replicating());
    scripts
}

/// The node writes state, is offered that of another, pulls it, and passes it on.
fn replicating() -> Vec<u8> {
    let datagrams =
        state::datagrams().into_iter().flat_map(|(_, datagram)| script::step(1, 0, &datagram));
    let datagrams: Vec<u8> = datagrams.collect();
    let written = script::act(1, 5, script::WRITE_STATE, b"value");
    let reply = script::act(1, 0, script::STATE_REPLY, state::REPLY);
    [
        script::header(Disk::Founded, true),
        script::step(2, 6, &[]),
        written,
        datagrams.clone(),
        script::act(1, 0, script::STATE_ECHO, &[]),
        reply,
        datagrams,
    ]
    .concat()
}

#[test]
fn the_script_about_state_reaches_the_store() {
    assert_eq!(script::state_size(&replicating()), 38 + 70);
}

/// A neighbour refuses the node's datagrams and a probe that the node relays, and a relay reports
/// the same.
fn refusals() -> Vec<u8> {
    let heartbeat = sample::heads().next().expect("the first");
    let (nonce, target) = (wire::Tag(1), fixture::record(2).identity.id.key());
    let steps = [
        script::header(Disk::None, true),
        script::step(1, 1, &sample::datagram(1, &heartbeat)),
        script::step(2, 1, &sample::datagram(2, &heartbeat)),
        script::step(
            1,
            1,
            &sample::extended(1, &Head::Probe { nonce, target }, wire::Extension::ReportRefusal),
        ),
        script::act(2, 1, script::REFUSED, &[]),
        script::act(2, 1, script::REFUSED, &[]),
        script::step(
            1,
            1,
            &sample::extended(1, &Head::Delta, wire::Extension::ProbeRefused(nonce)),
        ),
        script::step(1, 8, &[]),
    ];
    steps.concat()
}

/// More decisions than a node may keep, all of which would have to be written.
fn hanging() -> Vec<u8> {
    let mut script = script::header(Disk::Founded, false);
    for number in 0..200 {
        let length = LeaseLength::clamped(Duration::from_millis(500 + number));
        let (epoch, before) = (Epoch::FIRST, 0);
        let decided =
            Message::Decided { epoch, before, delta: Delta::Set(Setting::LeaseLength(length)) };
        script.extend(script::message_step(1, 2, &decided));
        if number == 0 {
            script.extend(script::act(1, 0, script::BEGIN_WRITE, &[]));
        }
    }
    script.extend(script::act(1, 0, script::WRITTEN, &[]));
    script
}

/// All kinds of messages about views, each adapted to the node's view, with heartbeats in between,
/// while the node writes and makes requests.
fn voting(disk: Disk, fast: bool) -> Vec<u8> {
    let heartbeat = sample::heads().next().expect("the first");
    let mut script = script::header(disk, fast);
    script.extend(script::act(1, 0, script::ACQUIRE, &[]));
    for (number, message) in messages::messages().enumerate() {
        for from in 1..fixture::VOTERS {
            script.extend(script::step(from, 3, &sample::datagram(from, &heartbeat)));
            script.extend(script::message_step(from, 1, &message));
        }
        script.extend(script::act(
            1,
            1,
            if number % 2 == 0 { script::BEGIN_WRITE } else { script::WRITTEN },
            &[],
        ));
    }
    for action in [script::RELEASE, script::CHANGE, script::BEGIN_WRITE, script::NOT_WRITTEN] {
        script.extend(script::act(2, 5, action, &[]));
    }
    script
}

fn write_corpus(target: &str, inputs: &Inputs) {
    let Some(corpus) = std::env::var_os("FUZZ_CORPUS") else { return };
    let dir = Path::new(&corpus).join(target);
    fs::create_dir_all(&dir).expect("writable");
    for (name, bytes) in inputs {
        fs::write(dir.join(name), bytes).expect("writable");
    }
}

/// One datagram for each kind whose name begins with `prefix`. The next word of the name tells the
/// kinds apart.
fn kinds(prefix: &str) -> Vec<Vec<u8>> {
    let mut seen = BTreeSet::new();
    let new = |head: &Head| {
        let name = sample::name(head);
        let next =
            name.strip_prefix(prefix).and_then(|rest| rest.split('_').next().map(str::to_owned));
        next.is_some_and(|word| seen.insert(word))
    };
    sample::heads().filter(new).map(|head| sample::datagram(1, &head)).collect()
}

#[test]
fn every_kind_is_sampled() {
    let inner = ["register_", "register_accept_", "request_", "denied_"]
        .map(|inner| format!("quorum_{inner}"));
    for prefix in ["", "quorum_"].into_iter().chain(inner.iter().map(String::as_str)) {
        let kinds = kinds(prefix);
        // The kind is a single byte. A datagram that ends after that byte is incomplete if the kind
        // is known, and out of range if it is not.
        let at = kinds[0].iter().zip(&kinds[1]).position(|(a, b)| a != b).expect("different");
        let known = |kind: usize| {
            let kind = u8::try_from(kind).expect("a short enum");
            let mut bytes = [&kinds[0][..at], &[kind], &[0; 4]].concat();
            wire::reseal(&fixture::config(), &mut bytes);
            wire::decode(&fixture::config(), &bytes, &mut Vec::new()) != Err(Reject::Range)
        };
        assert!((0..kinds.len()).all(known), "{prefix}: a kind that is sampled is known");
        assert!(!known(kinds.len()), "{prefix}: there is a kind that no sample leads to");
    }
}

#[test]
fn datagrams_are_up_to_date_and_decode() {
    let datagrams = datagrams();
    write_corpus("decode", &datagrams);
    for (name, bytes) in &datagrams {
        let decoded = wire::decode(&fixture::config(), bytes, &mut Vec::new());
        assert!(decoded.is_ok(), "{name}: {decoded:?}");
        golden::check(&format!("fuzz_{name}"), bytes);
        decode::check(bytes);
    }
}

#[test]
fn scripts_are_survived() {
    write_corpus("handle_datagram", &scripts());
    let counted = scripts().into_iter().map(|(name, script)| (name, script::check(&script)));
    let counted: BTreeMap<_, _> = counted.collect();
    // The scripts must pass the input checks and reach the protocol logic.
    let everything = &counted["everything"];
    assert_eq!(everything.rejected_all(), 0);
    assert!(
        everything.heartbeats >= 3 && everything.sent > 100 && everything.syncs > 0,
        "{everything:?}"
    );
}

#[test]
fn store_records_are_up_to_date_and_survived_with_any_byte_changed() {
    let sample = fuzz::record::sample().encode();
    let initial = gossip::store::INITIAL_RECORD.into();
    let records =
        Inputs::from([("fuzz".to_owned(), sample.clone()), ("initial".to_owned(), initial)]);
    write_corpus("record", &records);
    for (name, bytes) in &records {
        golden::check(&format!("store_record_{name}"), bytes);
        fuzz::record::check(bytes);
    }
    for at in 0..sample.len() {
        fuzz::record::check(&sample[..at]);
        for value in [0, 1, 0xfd, sample[at] ^ 1] {
            fuzz::record::check(&[&sample[..at], &[value], &sample[at + 1..]].concat());
        }
    }
}
