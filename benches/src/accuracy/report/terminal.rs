//! What the program prints. The files have the rest.

use super::text::{Block, plain};
use super::{advice, measurement, overview, settings};
use crate::accuracy::answer::{Advice, Answer};
use crate::accuracy::replay::Replay;
use crate::accuracy::study::Study;

/// False suspicions against the length of the timeout.
pub fn measurement(replay: &Replay, advice: &Advice) -> String {
    let recorded = Block::Paragraph(format!("{}: {}", replay.name, measurement::recorded(replay)));
    plain(&[recorded]) + &plain(&measurement::table(replay, advice))
}

/// The settings to copy.
pub fn settings(replay: &Replay, advice: &Advice) -> String {
    let mut blocks = Vec::from_iter(advice::warning(replay, advice));
    blocks.extend(match advice.fixed {
        Some(timeout) => settings::for_fixed(timeout),
        None => settings::for_detector(&advice.advised.settings),
    });
    blocks.extend(settings::for_cluster(replay, &advice.cluster));
    plain(&blocks)
}

/// φ against a fixed timeout on all recorded links.
pub fn lead(study: &Study) -> String {
    plain(overview::lead(study).as_slice())
}

/// One setting for all recorded links, for the detectors that most readers know.
pub fn known_detectors(study: &Study) -> String {
    plain(&overview::known_detectors(study, false))
}

/// A table of the advice on each recording.
pub fn recordings(replays: &[Replay], answers: &[(usize, Answer)]) -> String {
    plain(&overview::recordings(replays, answers))
}
