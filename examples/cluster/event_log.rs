//! The events below the table: the dashboard's summary of what one node sees, and the errors of all
//! nodes.

use std::collections::VecDeque;
use std::time::Duration;

use fleet::{Heard, Printed};
use gossip::NodeId;
use gossip::report::{Line, Report};
use gossip_page::Collector;

use crate::levels;
use crate::nodes::Nodes;
use crate::storage::{Request, Storage};

/// How many errors are kept: more than fit on most terminals.
const ERRORS_MAX: usize = 100;

#[derive(Debug, Clone)]
pub(crate) struct Entry {
    /// The time since the cluster was created.
    pub(crate) seconds: f64,
    pub(crate) text: String,
    pub(crate) is_error: bool,
    /// Whether it is a suspicion, a verdict or a change of the members.
    pub(crate) is_important: bool,
}

#[derive(Debug)]
pub(crate) struct EventLog {
    /// One for each node.
    collectors: Vec<Collector>,
    errors: VecDeque<Entry>,
}

impl EventLog {
    pub(crate) fn new(count: usize) -> anyhow::Result<Self> {
        let mut collectors = Vec::new();
        for index in 0..count {
            collectors.push(Collector::new("cluster", NodeId::new(Nodes::name(index))?));
        }
        Ok(Self { collectors, errors: VecDeque::new() })
    }

    /// Records one line of a node's output.
    pub(crate) fn record(&mut self, heard: &Heard) {
        match &heard.what {
            Printed::Line(line)
                if levels::parse(line).is_some() || Request::parse(line).is_some() => {}
            Printed::Line(line) => match serde_json::from_str(line) {
                Ok(Line { report: Report::Error { message, .. }, .. }) => {
                    self.record_error(heard, &message);
                }
                Ok(Line { report, .. }) => self.collectors[heard.by].hear(heard.at, &report),
                Err(error) => self.record_error(heard, &format!("not an event ({error}): {line}")),
            },
            Printed::Complaint(line) if is_warning(line) => {}
            Printed::Complaint(line) => self.record_error(heard, line),
            // The table shows that the process is down.
            Printed::End => {}
        }
    }

    fn record_error(&mut self, heard: &Heard, message: &str) {
        if self.errors.len() == ERRORS_MAX {
            self.errors.pop_front();
        }
        let text = format!("{}: {message}", Nodes::name(heard.by));
        self.errors.retain(|earlier| earlier.text != text);
        self.errors.push_back(Entry {
            seconds: heard.at.as_secs_f64(),
            text,
            is_error: true,
            is_important: false,
        });
    }

    /// The recent events that the node `seen_by` knows of, the writes and all errors, oldest first.
    pub(crate) fn entries(&self, seen_by: usize, storage: &Storage, now: Duration) -> Vec<Entry> {
        let events = self.collectors[seen_by].picture(now).news.into_iter().rev();
        let mut entries: Vec<_> = events
            .map(|event| Entry {
                seconds: event.at,
                text: event.text.to_string(),
                is_error: false,
                is_important: event.is_important,
            })
            .chain(storage.series().iter().map(|series| Entry {
                seconds: series.at,
                text: series.in_words(),
                is_error: false,
                is_important: true,
            }))
            .chain(self.errors.iter().cloned())
            .collect();
        entries.sort_by(|a, b| a.seconds.total_cmp(&b.seconds));
        entries
    }
}

/// Whether a node has logged this line as a warning. Every node warns about an injected fault,
/// which the events already describe.
pub(crate) fn is_warning(line: &str) -> bool {
    line.split_whitespace().nth(1) == Some("WARN")
}

#[cfg(test)]
#[allow(clippy::unwrap_used, reason = "tests may panic")]
mod tests {
    use super::*;

    #[test]
    fn a_death_takes_two_lines_and_errors_of_other_nodes_are_kept() {
        let (mut log, at) = (EventLog::new(3).unwrap(), Duration::ZERO);
        for (by, event) in [
            (0, r#""verdict","verdict":"alive""#),
            (0, r#""suspected","phi":7.0"#),
            (1, r#""suspected","phi":6.0"#),
            (0, r#""opinion","observer":"n2","opinion":"suspect","phi":6.0"#),
            (0, r#""verdict","verdict":"dead","epoch":2"#),
            (1, r#""verdict","verdict":"dead","epoch":2"#),
        ] {
            let line = format!(r#"{{"t":1.0,"node":"n3","incarnation":1,"event":{event}}}"#);
            log.record(&Heard { at, by, what: Printed::Line(line) });
        }
        for line in ["2026-01-01T00:00:00Z  WARN gossip.votes votes=n3: not heard", "disk full"] {
            log.record(&Heard { at, by: 1, what: Printed::Complaint(line.to_owned()) });
        }
        let texts: Vec<_> =
            log.entries(0, &Storage::default(), at).into_iter().map(|entry| entry.text).collect();
        assert_eq!(
            texts,
            [
                "n1 and n2 suspect n3",
                "n3, incarnation 1, is dead: decided in view 2",
                "n2: disk full"
            ]
        );
    }
}
