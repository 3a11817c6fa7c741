//! What releases have stored and sent is read today, with the same values.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

#[cfg(target_os = "linux")]
mod agent;
#[path = "../../sim/src/frame.rs"]
#[allow(unreachable_pub, reason = "it is public in its own package")]
mod frame;
mod records;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use fencing_gate::{GateError, PersistentGate, Refused, Token};
use gossip::core::quorum::Durable;
use gossip::crypto::{Keys, Sealer};
use gossip::lease::{ClusterId, Denial, Epoch};
use gossip::member::{BootId, Pause, Refusal, StorageId, Version};
use gossip::voters::{QuorumStatus, View};
use gossip::wire::{self, pack, unpack};
use gossip::{
    Config, ConfigBuilder, Identity, Incarnation, Metadata, Node, NodeId, Opinion, Record, Status,
};
use phi_detector::{Calibration, Learnt, LearntAnswers, PhiDetector, ProbingDetector};
use serde::de::DeserializeOwned;
use serde::{Deserialize as _, Serialize};
use serde_json::Value;

/// The folder of each release, and the hash of its content.
fn releases() -> impl Iterator<Item = (PathBuf, &'static str)> {
    include_str!("../releases.txt").lines().filter(|line| !line.starts_with('#')).map(|line| {
        let mut columns = line.split(' ');
        let (version, hash) =
            (columns.next().unwrap_or_default(), columns.nth(1).unwrap_or_default());
        (Path::new(env!("CARGO_MANIFEST_DIR")).join(version), hash)
    })
}

/// The paths of this file or folder in all releases that added or changed it.
fn in_releases(name: &str) -> Vec<PathBuf> {
    let paths: Vec<_> =
        releases().map(|(folder, _)| folder.join(name)).filter(|path| path.exists()).collect();
    assert!(!paths.is_empty(), "no release has {name}");
    paths
}

/// The files in this list of all releases: the name, the bytes, and what the JSON file beside it
/// says about them.
fn with_values(list: &str) -> Vec<(String, Vec<u8>, Value)> {
    let mut found = Vec::new();
    for path in in_releases(list) {
        let files = files(&path);
        for (name, bytes) in files.iter().filter(|(name, _)| !name.contains('.')) {
            let values = serde_json::from_slice(&files[&format!("{name}.json")]).expect("JSON");
            found.push((format!("{name} of {}", path.display()), bytes.clone(), values));
        }
    }
    found
}

fn text(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn json(path: &Path) -> Value {
    serde_json::from_str(&text(path)).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn unhex(hex: &str) -> Vec<u8> {
    let byte = |at| u8::from_str_radix(&hex[at..at + 2], 16).expect("hexadecimal digits");
    (0..hex.len()).step_by(2).map(byte).collect()
}

/// The named byte strings in a list, each on a line of its own.
fn named_bytes(list: &Path) -> Vec<(String, Vec<u8>)> {
    let all = text(list);
    let lines =
        all.lines().map(|line| line.split_once(' ').expect("a name and hexadecimal digits"));
    lines.map(|(name, hex)| (name.to_owned(), unhex(hex))).collect()
}

fn files(list: &Path) -> BTreeMap<String, Vec<u8>> {
    named_bytes(list).into_iter().collect()
}

/// The byte strings in this list of all releases.
fn bytes(list: &str) -> Vec<(String, Vec<u8>)> {
    in_releases(list).iter().flat_map(|path| named_bytes(path)).collect()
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
    for (root, expected) in releases() {
        let mut files = Vec::new();
        all(&root, &mut files);
        files.sort();
        // FNV-1a.
        let fold = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
        let hash = files.iter().fold(0xcbf2_9ce4_8422_2325, |hash, path| {
            let name = path
                .strip_prefix(&root)
                .expect("it is inside")
                .to_string_lossy()
                .replace('\\', "/");
            let content = fs::read(path).expect("a file");
            content.iter().fold(name.as_bytes().iter().fold(hash, fold), fold)
        });
        assert_eq!(format!("{hash:016x}"), expected, "restore it: git checkout {}", root.display());
    }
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
    for (kind, stored, values) in with_values("states.txt") {
        let durable: Durable = unpack(promises(&stored)).expect("it is read");
        assert_eq!(
            serde_json::to_value(&durable).expect("it has a JSON form"),
            values["durable"],
            "{kind}"
        );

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
        let before =
            Incarnation::new(values["incarnation"].as_u64().expect("a number")).expect("in range");
        assert_eq!(identity.incarnation, durable.begins_at(before.next()), "{kind}");
        assert_eq!(
            serde_json::to_value(identity.storage).expect("JSON"),
            values["storage"],
            "{kind}"
        );
        assert_eq!(node.view().await.expect("it runs"), durable.view, "{kind}");
        node.shutdown().await;
        // Written again, so that the release can also go on from it.
        assert_eq!(
            (&written[..10], promises(&written)),
            (&stored[..10], promises(&stored)),
            "{kind}"
        );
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
        let read = clusters
            .iter()
            .find_map(|config| Some((config, wire::decode(config, &bytes, &mut items).ok()?)));
        let (config, frame) = read.unwrap_or_else(|| panic!("{name} is refused"));
        let again = frame::encoded(config, &frame, &items);
        bytes[2] = bytes[2] & 0xf0 | again[2] & 0x0f;
        wire::reseal(config, &mut bytes);
        assert_eq!(again, bytes, "{name}: {frame:?} {items:?}");
    }
}

#[test]
fn gates_remember_the_highest_token() {
    for gates in in_releases("gates.txt") {
        let dir = tempfile::tempdir().expect("a folder");
        for (name, bytes) in files(&gates) {
            fs::write(dir.path().join(name), bytes).expect("it can be written");
        }
        let (cluster_id, lease, highest) = (u64::MAX - 1, "größer", Token::new(70_000));
        let mut gate =
            PersistentGate::open(dir.path().join("used"), cluster_id, lease).expect("it opens");
        assert_eq!(gate.highest(), Some(highest));
        let stale = gate.admit(cluster_id, lease, Token::new(69_999));
        assert!(matches!(
            stale, Err(GateError::Refused(Refused::Stale { highest: of, .. })) if of == highest
        ));
        gate.admit(cluster_id, lease, Token::new(70_001)).expect("it is newer");
        let gate = PersistentGate::open(dir.path().join("new"), 7, "leader").expect("it opens");
        assert_eq!(gate.highest(), None);
    }
}

/// What a detector had learnt, and the values that this must give.
struct Saved {
    name: String,
    learnt: Learnt,
    answers: Option<Vec<u8>>,
    values: Value,
}

/// Detectors after few and many heartbeats.
fn saved_detectors() -> Vec<Saved> {
    let mut all = Vec::new();
    for path in in_releases("learnt.txt") {
        let files = files(&path);
        all.extend(["new", "short", "long"].map(|name| Saved {
            name: format!("{name} of {}", path.display()),
            learnt: serde_json::from_slice(&files[&format!("{name}.json")]).expect("it is read"),
            answers: files.get(&format!("{name}.answers.json")).cloned(),
            values: serde_json::from_slice(&files[&format!("{name}.values.json")]).expect("JSON"),
        }));
    }
    all
}

fn assert_calibration(kept: Calibration, values: &Value, name: &str) {
    assert_eq!(Some(kept.heartbeats()), values["heartbeats"].as_u64(), "{name:?}");
    for (level, exceeded) in values["exceeded"].as_array().expect("a list").iter().enumerate() {
        assert_eq!(
            kept.exceeded(level).map(u64::from),
            exceeded.as_u64(),
            "{name:?}, level {level}"
        );
    }
}

#[test]
fn detectors_go_on_from_what_was_learnt() {
    for Saved { name, learnt, values, .. } in saved_detectors() {
        let interval = learnt.interval().map(|interval| interval.as_nanos() as u64);
        assert_eq!(interval, values["interval_ns"].as_u64(), "{name}");
        let kept = learnt.calibration();
        assert_calibration(kept, &values, &name);
        let mut detector =
            PhiDetector::restore(phi_detector::Config::learning(), &learnt).expect("valid");
        assert_eq!(detector.interval(), learnt.interval(), "{name}");
        detector.heartbeat(0, Duration::from_secs(1));
        assert_eq!(
            detector.calibration().heartbeats(),
            kept.heartbeats(),
            "{name}: the first has no silence"
        );
    }
}

#[test]
fn probing_detectors_go_on_from_what_was_learnt_about_answers() {
    let all = saved_detectors();
    assert!(all.iter().any(|saved| saved.answers.is_some()));
    for Saved { name, learnt, answers, values } in all {
        let Some(saved) = answers else { continue };
        let answers: LearntAnswers = serde_json::from_slice(&saved).expect("it is read");
        let values = &values["answers"];
        assert_eq!(
            Some(answers.first_answer().as_nanos() as u64),
            values["first_answer_ns"].as_u64()
        );
        assert_calibration(answers.calibration(), values, &name);
        let config = phi_detector::Config::unbounded(Duration::from_millis(100));
        let detector = ProbingDetector::restore(config, answers.first_answer(), &learnt, &answers)
            .expect("valid");
        assert_eq!(serde_json::to_vec(&detector.learnt_answers()).expect("JSON"), saved, "{name}");
    }
}

#[test]
fn key_files_give_the_keys_that_the_release_sealed_with() {
    let config = Config::builder("released").sealed(true).build().expect("valid");
    let (id, incarnation) =
        (NodeId::new("n2").expect("a name"), Incarnation::new(1).expect("in range"));
    let receiver =
        Identity { id, storage: StorageId::default(), incarnation, boot: BootId([2; 16]) };
    for (path, stored, values) in with_values("keys.txt") {
        let keys = Keys::parse(&stored, "released").expect("it is read");
        let entries: Value = keys.entries().map(|entry| entry.to_string()).collect();
        assert_eq!(entries, values["entries"], "{path:?}");
        let plain = unhex(values["plain"].as_str().expect("a text"));
        for sent in values["sent"].as_array().expect("a list") {
            let mut datagram = unhex(sent.as_str().expect("a text"));
            let len = Sealer::new(&config, keys.clone(), &receiver)
                .open(&mut datagram)
                .expect("it opens");
            // The header and the checksum differ if the datagram names a key.
            assert!(datagram[8..len].starts_with(&plain[8..plain.len() - 4]), "{path:?}");
        }
    }
}

#[test]
fn configuration_files_give_the_same_settings() {
    for path in in_releases("config.json") {
        let saved = json(&path);
        let config =
            ConfigBuilder::deserialize(&saved).expect("it is read").build().expect("valid");
        let today = serde_json::to_value(config).expect("JSON");
        for (name, value) in saved.as_object().expect("an object") {
            assert_eq!(today[name], *value, "{name} of {path:?}");
        }
    }
}

#[test]
fn configurations_of_detectors_give_the_same_settings() {
    let fixed = phi_detector::Config::unbounded(Duration::from_millis(100));
    let full = fixed
        .first_interval(Duration::from_millis(1500))
        .timeout_min(Duration::from_micros(250_500))
        .timeout_max(Duration::from_secs(30))
        .fast_memory(200)
        .slow_memory(50_000);
    let learning = phi_detector::Config::learning();
    for path in in_releases("detector.bincode") {
        let saved = fs::read(&path).expect("a file");
        assert_eq!(unpack(&saved), Ok([learning, fixed, full]), "{path:?}");
        assert_eq!(pack(&[learning, fixed, full]), saved, "{path:?}");
    }
    for path in in_releases("detector.json") {
        for (name, expected) in [("learning", learning), ("fixed", fixed), ("full", full)] {
            let saved = &json(&path)[name];
            let config = phi_detector::Config::deserialize(saved).expect("it is read");
            assert_eq!(config, expected, "{name} of {path:?}");
            let today = serde_json::to_value(config).expect("JSON");
            for (field, value) in saved.as_object().expect("an object") {
                assert_eq!(today[field], *value, "{field} in {name} of {path:?}");
            }
        }
    }
}

#[test]
fn a_stored_recommended_configuration_is_still_the_recommended_one() {
    let interval = Duration::from_millis(100);
    let recommended = phi_detector::Config::recommended(interval);
    for path in in_releases("recommended.bincode") {
        let saved = fs::read(&path).expect("a file");
        let expected = [recommended, phi_detector::Config::unbounded(interval)];
        assert_eq!(unpack(&saved), Ok(expected), "{path:?}");
        assert_eq!(pack(&expected), saved, "{path:?}");
    }
    for path in in_releases("recommended.json") {
        let config = phi_detector::Config::deserialize(json(&path)).expect("it is read");
        assert_eq!(config, recommended, "{path:?}");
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
    let all = json(&in_releases("values.json")[0]);
    same::<BootId>(&all, "BootId");
    same::<Vec<Denial>>(&all, "Denials");
    same::<Epoch>(&all, "Epoch");
    same::<ClusterId>(&all, "GenesisId");
    same::<Identity>(&all, "Identity");
    same::<Incarnation>(&all, "Incarnation");
    same::<Metadata>(&all, "Metadata");
    same::<NodeId>(&all, "NodeId");
    same::<Vec<Opinion>>(&all, "Opinions");
    same::<Pause>(&all, "Pause");
    same::<Vec<Record>>(&all, "Records");
    same::<Vec<Refusal>>(&all, "Refusals");
    same::<Vec<QuorumStatus>>(&all, "Standings");
    same::<Vec<Status>>(&all, "Statuses");
    same::<StorageId>(&all, "StorageId");
    same::<Version>(&all, "Version");
    same::<View>(&all, "View");
}
