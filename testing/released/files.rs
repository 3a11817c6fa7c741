//! What releases have stored and sent is read today, with the same values.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use fencing_gate::{GateError, PersistentGate, Refused, Token};
use gossip::core::quorum::Durable;
use gossip::wire::{self, pack, unpack};
use gossip::{
    BootId, Config, Denial, Epoch, GenesisId, Identity, Incarnation, Metadata, Node, NodeId, Opinion, Pause,
    Record, Refusal, Standing, Status, StorageId, Version, View,
};
use phi_detector::{Learnt, PhiDetector};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

fn released() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("781e4e6")
}

fn text(path: &str) -> String {
    fs::read_to_string(released().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn json(path: &str) -> Value {
    serde_json::from_str(&text(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The named byte strings of a file, each on a line of its own.
fn bytes(path: &str) -> Vec<(String, Vec<u8>)> {
    let byte = |hex: &[u8]| std::str::from_utf8(hex).ok().and_then(|hex| u8::from_str_radix(hex, 16).ok());
    let line = |line: &str| {
        let (name, hex) = line.split_once(' ')?;
        Some((name.to_owned(), hex.as_bytes().chunks(2).map(byte).collect::<Option<_>>()?))
    };
    text(path).lines().map(|text| line(text).expect("a name and hexadecimal digits")).collect()
}

/// Nobody may change the files, least of all a test that writes golden files anew.
#[test]
fn what_was_released_is_as_it_was() {
    fn all(dir: &Path, into: &mut Vec<PathBuf>) {
        for entry in fs::read_dir(dir).expect("a folder") {
            let path = entry.expect("an entry").path();
            if path.is_dir() { all(&path, into) } else { into.push(path) }
        }
    }
    let root = released();
    let mut files = Vec::new();
    all(&root, &mut files);
    files.sort();
    // FNV-1a.
    let fold = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
    let hash = files.iter().fold(0xcbf2_9ce4_8422_2325, |hash, path| {
        let name = path.strip_prefix(&root).expect("it is inside").to_string_lossy().replace('\\', "/");
        let content = fs::read(path).expect("a file");
        content.iter().fold(name.as_bytes().iter().fold(hash, fold), fold)
    });
    assert_eq!(format!("{hash:016x}"), "ae37271816d2da8f", "restore it: git checkout {}", root.display());
}

/// What follows the incarnation in a state file: everything that the disk has promised.
fn promises(file: &[u8]) -> &[u8] {
    let cluster = 14;
    let name = cluster + 1 + usize::from(file[cluster]);
    let storage = name + 1 + usize::from(file[name]);
    &file[storage + 16 + 8 + 4..file.len() - 4]
}

#[tokio::test]
async fn nodes_go_on_from_the_state_files_of_a_release() {
    for kind in ["fresh", "founder", "view", "promised", "accepted", "suspended", "floor", "sealed", "full"] {
        let stored = fs::read(released().join("states").join(kind)).expect("a state file");
        let values = json(&format!("states/{kind}.json"));
        let durable: Durable = unpack(promises(&stored)).expect("it is read");
        assert_eq!(serde_json::to_value(&durable).expect("it has a JSON form"), values["durable"], "{kind}");

        let dir = tempfile::tempdir().expect("a folder");
        fs::write(dir.path().join("state"), &stored).expect("it can be written");
        let told = |field: &str| values[field].as_str().expect("a text").to_owned();
        let node = Node::builder(told("cluster"), told("name"))
            .bind(([127, 0, 0, 1], 0).into())
            .configure(|config| config.interval(Duration::from_millis(50)))
            .data_dir(dir.path())
            .start()
            .await
            .unwrap_or_else(|error| panic!("{kind}: {error}"));
        let written = fs::read(dir.path().join("state")).expect("a state file");
        let identity = node.identity().await.expect("it runs");
        let before = Incarnation::new(values["incarnation"].as_u64().expect("a number")).expect("in range");
        assert_eq!(identity.incarnation, durable.begins_at(before.next()), "{kind}");
        assert_eq!(serde_json::to_value(identity.storage).expect("JSON"), values["storage"], "{kind}");
        assert_eq!(node.view().await.expect("it runs"), durable.view, "{kind}");
        node.shutdown().await;
        // Written again, so that the release can also go on from it.
        assert_eq!((&written[..10], promises(&written)), (&stored[..10], promises(&stored)), "{kind}");
    }
}

#[test]
fn packed_states_are_read_and_packed_alike() {
    for (name, bytes) in bytes("packed.txt") {
        let again = match name.as_str() {
            "durable" | "durable_new" => unpack::<Durable>(&bytes).map(|durable| pack(&durable)),
            _ => unpack::<View>(&bytes).map(|view| pack(&view)),
        };
        assert_eq!(again.expect("it is read"), bytes, "{name}");
    }
}

/// Only the second half of the version byte may differ: it says what the sender reads.
#[test]
fn datagrams_are_read_and_sent_alike() {
    let clusters = ["golden", "fuzz"].map(|name| Config::builder(name).build().expect("valid"));
    for (name, mut bytes) in bytes("datagrams.txt") {
        let mut items = Vec::new();
        let read =
            clusters.iter().find_map(|config| Some((config, wire::decode(config, &bytes, &mut items).ok()?)));
        let (config, frame) = read.unwrap_or_else(|| panic!("{name} is refused"));
        let again = gossip_sim::frame::encoded(config, &frame, &items);
        bytes[2] = bytes[2] & 0xf0 | again[2] & 0x0f;
        wire::reseal(config, &mut bytes);
        assert_eq!(again, bytes, "{name}: {frame:?} {items:?}");
    }
}

#[test]
fn gates_remember_the_highest_token() {
    let dir = tempfile::tempdir().expect("a folder");
    for name in ["new", "used"] {
        fs::copy(released().join("gates").join(name), dir.path().join(name)).expect("it can be copied");
    }
    let (genesis, lease, highest) = (u64::MAX - 1, "größer", Token::new(70_000));
    let mut gate = PersistentGate::open(dir.path().join("used"), genesis, lease).expect("it opens");
    assert_eq!(gate.highest(), Some(highest));
    let stale = gate.admit(genesis, lease, Token::new(69_999));
    assert!(matches!(stale, Err(GateError::Refused(Refused::Stale { highest: of, .. })) if of == highest));
    gate.admit(genesis, lease, Token::new(70_001)).expect("it is newer");
    let gate = PersistentGate::open(dir.path().join("new"), 7, "leader").expect("it opens");
    assert_eq!(gate.highest(), None);
}

#[test]
fn detectors_go_on_from_what_was_learnt() {
    for name in ["new", "short", "long"] {
        let learnt: Learnt = serde_json::from_str(&text(&format!("learnt/{name}.json"))).expect("it is read");
        let values = json(&format!("learnt/{name}.values.json"));
        let interval = learnt.interval().map(|interval| interval.as_nanos() as u64);
        assert_eq!(interval, values["interval_ns"].as_u64(), "{name}");
        let kept = learnt.calibration();
        assert_eq!(Some(kept.heartbeats()), values["heartbeats"].as_u64(), "{name}");
        for (level, exceeded) in values["exceeded"].as_array().expect("a list").iter().enumerate() {
            assert_eq!(kept.exceeded(level).map(u64::from), exceeded.as_u64(), "{name}, level {level}");
        }
        let mut detector = PhiDetector::restore(phi_detector::Config::learning(), &learnt).expect("valid");
        assert_eq!(detector.interval(), learnt.interval(), "{name}");
        detector.heartbeat(0, Duration::from_secs(1));
        assert_eq!(
            detector.calibration().heartbeats(),
            kept.heartbeats(),
            "{name}: the first has no silence"
        );
    }
}

/// The JSON forms of `gossip`'s types, which programs may have stored.
#[test]
fn values_have_the_same_json_form() {
    fn same<T: Serialize + DeserializeOwned>(all: &Value, name: &str) {
        let value = &all[name];
        let read = T::deserialize(value).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(serde_json::to_value(&read).expect("it was JSON"), *value, "{name}");
    }
    let all = json("values.json");
    same::<BootId>(&all, "BootId");
    same::<Vec<Denial>>(&all, "Denials");
    same::<Epoch>(&all, "Epoch");
    same::<GenesisId>(&all, "GenesisId");
    same::<Identity>(&all, "Identity");
    same::<Incarnation>(&all, "Incarnation");
    same::<Metadata>(&all, "Metadata");
    same::<NodeId>(&all, "NodeId");
    same::<Vec<Opinion>>(&all, "Opinions");
    same::<Pause>(&all, "Pause");
    same::<Vec<Record>>(&all, "Records");
    same::<Vec<Refusal>>(&all, "Refusals");
    same::<Vec<Standing>>(&all, "Standings");
    same::<Vec<Status>>(&all, "Statuses");
    same::<StorageId>(&all, "StorageId");
    same::<Version>(&all, "Version");
    same::<View>(&all, "View");
}
