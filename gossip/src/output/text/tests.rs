#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

use std::sync::Arc;
use std::time::Duration;

use crate::core::types::identity::{BootId, StorageId, Version};
use crate::core::types::view::Epoch;
use crate::{
    Event, Identity, Incarnation, Member, Metadata, NodeId, Opinion, Record, Status, Verdict,
};

fn id(name: &str) -> NodeId {
    NodeId::new(name).expect("a name")
}

fn record(name: &str, metadata: &[(&str, &str)]) -> Arc<Record> {
    let (storage, incarnation, boot) = (StorageId::default(), Incarnation::FIRST, BootId([1; 16]));
    let identity = Identity { id: id(name), storage, incarnation, boot };
    let mut said = Metadata::default();
    for (key, value) in metadata {
        said.set(key, value).expect("fits");
    }
    let addr = ([10, 0, 0, 2], 7000).into();
    Arc::new(Record {
        identity,
        version: Version::FIRST,
        addr,
        status: Status::Running,
        metadata: said,
    })
}

#[test]
fn members_and_events_read_as_sentences_about_one_incarnation() {
    let record = record("n2", &[("role", "db")]);
    let (verdict, opinion) = (Verdict::Undecided, Some(Opinion::Suspect));
    let member = Member { record, opinion, accusers: 2, link: None, verdict };
    let said = r#"n2 at 10.0.0.2:7000, incarnation 1: undecided, suspected here, suspected by 2, role="db""#;
    assert_eq!(member.to_string(), said);
    let (epoch, incarnation) = (Epoch::FIRST.next(), Incarnation::FIRST);
    let suspended =
        Event::Verdict { id: id("n2"), incarnation, verdict: Verdict::Suspended { epoch } };
    assert_eq!(suspended.to_string(), "n2, incarnation 1: suspended (view 1)");
    assert_eq!(
        Event::Lagged { lost: 1 }.to_string(),
        "1 event was not read in time and is lost: read the state again"
    );
    let paused = Event::ProcessPaused { length: Duration::from_millis(1500) };
    assert_eq!(paused.to_string(), "this process did not run for 1.5s");
    assert_eq!(format!("{:>9}|{:<8}|", Verdict::Alive, Opinion::Trust), "    alive|trust   |");
}

/// U+202E reverses the direction of all that follows it on the line. ESC begins a command to a
/// terminal.
#[test]
fn foreign_text_cannot_garble_the_line() {
    let record = record("<b>d'b</b>\u{202e}", &[("k\u{1b}[2J", "v\u{1b}[2J\n")]);
    let changes = Metadata::default().changes_to(&record.metadata).into();
    let name = record.identity.id.clone();
    let member = Member { record, opinion: None, accusers: 0, link: None, verdict: Verdict::Alive };
    let changed = Event::MetadataChanged { id: name.clone(), changes };
    for line in [member.to_string(), changed.to_string(), Event::Updated { id: name }.to_string()] {
        assert!(line.contains(r"<b>d'b</b>\u{202e}"), "{line}");
        assert!(!line.contains(['\u{202e}', '\u{1b}', '\n']), "{line:?}");
    }
}
