//! What follows the advice for a recording: what was recorded, and the longest silences.

use super::text::Block;
use crate::accuracy::answer::silences::{Place, Silence};
use crate::accuracy::replay::Replay;
use crate::number::{grouped, losses, seconds};

/// What was recorded, and how to read the figures.
pub(super) fn outline(replay: &Replay) -> Vec<Block> {
    let recorded = format!(
        "The recording has {} heartbeats in {}, one every {}, {}. The detectors learn from the \
         first {} arrivals, and are judged on the following {}.",
        grouped(replay.rows),
        seconds(replay.length()),
        seconds(replay.interval()),
        losses(replay.lost, replay.shows_losses),
        grouped(replay.first_gap + 1),
        seconds(replay.judged_length())
    );
    let terms = "A peer is suspected when its suspicion level φ reaches the threshold, or after \
                 the longest timeout. The suspicion is false if another heartbeat arrives. The \
                 timeout runs from the last heartbeat, and the detection time from a crash at a \
                 random moment outside outages; p99 is its 99th percentile.";
    let caution = "All times are measured on this recording, and are no forecast: the timeout of φ \
                   follows the link. A confidence of 95 % assumes that the link stays as recorded, \
                   and that false suspicions are independent. If they come in a few bursts, it is \
                   much lower.";
    let cluster = "A cluster also probes, so its figures differ. On recorded links with outages or \
                   pauses, it made three to four times the false suspicions that threshold 5 \
                   stands for. Adding 2 about halved them under pauses, and changed little under \
                   outages: see `lab/MEASURED.md#a-cluster-on-recorded-links`.";
    vec![
        Block::Heading("About these figures".into()),
        Block::List(vec![recorded, terms.into(), caution.into(), cluster.into()]),
    ]
}

pub(super) fn silences(replay: &Replay, silences: &[Silence]) -> Vec<Block> {
    let row = |silence: &Silence| {
        let note = match silence.place {
            Place::WarmUp => "not judged: the detectors were learning",
            Place::Judged => "",
            Place::End => "not judged: it lasts to the end",
        };
        [seconds(silence.length), began(replay, silence.from_ns), note.to_owned()]
    };
    vec![
        Block::Heading("The longest silences".into()),
        Block::table(["length", "began", "note"], silences.iter().map(row)),
    ]
}

/// The time since the start of the recording, and the date if the file had dates.
fn began(replay: &Replay, at_ns: u64) -> String {
    let since = at_ns.saturating_sub(replay.span_ns.start) / 1_000_000_000;
    let since = format!("{}:{:02}:{:02}", since / 3_600, since / 60 % 60, since % 60);
    match &replay.calendar {
        Some(calendar) => format!("{since} ({})", calendar.date(at_ns)),
        None => since,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::answer::tests::with_outages;

    #[test]
    fn silences_have_their_time() {
        assert_eq!(began(&with_outages(), 3_725_000_000_000), "1:02:05");
    }
}
