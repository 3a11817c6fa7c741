//! A bounded log of the latest events, from which a reader can resume.
//!
//! Each reader has a position in the log and no queue, so a slow reader uses no memory.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Instant, SystemTime, UNIX_EPOCH};

use axum::body::Bytes;
use gossip::report::{Line, Report};
use gossip::{Node, NodeId};
use tokio::sync::watch;

use crate::answer::{EventId, EventRecord};
use crate::print::plain;
use crate::task::spawn;
use crate::time;

/// How many events are kept, and about how many bytes: a view of a large cluster alone may take
/// some ten kilobytes.
const EVENTS_MAX: usize = 4096;
const BYTES_MAX: usize = 4 << 20;

/// The latest events. Clones are handles to the same ones.
#[derive(Debug, Clone)]
pub(crate) struct EventLog(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    /// Tells the events of this process from those of an earlier one.
    boot: u64,
    kept: Mutex<Kept>,
    progress: watch::Sender<Progress>,
}

#[derive(Debug, Default)]
struct Kept {
    entries: VecDeque<Arc<Entry>>,
    bytes: usize,
}

#[derive(Debug, Clone, Copy, Default)]
struct Progress {
    /// The number of the newest event. The first has 1.
    newest: u64,
    /// Whether there will be no more.
    over: bool,
}

/// An event in the log.
#[derive(Debug)]
pub(crate) struct Entry {
    /// The event, with its time.
    pub(crate) record: EventRecord,
    /// Its text, for people. Names in it are escaped.
    pub(crate) text: String,
    /// The same as JSON, on one line.
    pub(crate) json: Bytes,
    /// The node that the event concerns: its field `node`, if it has one.
    pub(crate) subject: Option<NodeId>,
}

impl Entry {
    pub(crate) fn new(record: EventRecord, text: String) -> Self {
        #[derive(serde::Deserialize)]
        struct Subject {
            node: Option<NodeId>,
        }
        let json: Bytes = serde_json::to_vec(&record).unwrap_or_default().into();
        let subject = serde_json::from_slice(&json).ok().and_then(|Subject { node }| node);
        Self { record, text, json, subject }
    }

    /// The event for a reader that may not see the application's data: a broadcast has an empty
    /// body.
    pub(crate) fn without_body(self: Arc<Self>) -> Arc<Self> {
        let Report::Told { node, topic, .. } = &self.record.line.report else { return self };
        let text = format!("{} broadcasts on {}", plain(node.as_str()), topic.escape_debug());
        let mut record = self.record.clone();
        if let Report::Told { body, .. } = &mut record.line.report {
            body.clear();
        }
        Arc::new(Self::new(record, text))
    }

    /// About how much memory it takes. The typed event is about as large as its JSON.
    fn bytes(&self) -> usize {
        size_of::<Self>() + self.text.len() + 2 * self.json.len()
    }
}

impl EventLog {
    fn new() -> Self {
        let boot =
            SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_micros() as u64;
        Self(Arc::new(Shared { boot, kept: Mutex::default(), progress: watch::Sender::default() }))
    }

    /// Records all events of a node, until it has stopped.
    pub(crate) fn follow(node: &Node) -> Self {
        let event_log = Self::new();
        spawn(event_log.clone().append_all(node.clone()));
        event_log
    }

    async fn append_all(self, node: Node) {
        let (started, mut events) = (Instant::now(), node.events());
        while let Some(event) = events.next().await {
            if let Ok(Some(report)) = node.report(&event).await {
                self.append(Line::new(started.elapsed(), report), event.to_string());
            }
        }
        let report = Report::stopped(node.id(), &node.stopped().await);
        let text = match &report {
            Report::Stopped { reason, .. } => format!("this node has stopped: {reason}"),
            _ => String::new(),
        };
        self.append(Line::new(started.elapsed(), report), text);
        self.0.progress.send_modify(|progress| progress.over = true);
    }

    fn append(&self, line: Line, text: String) {
        let number = self.0.progress.borrow().newest + 1;
        let time = time::now();
        let id = EventId { boot: self.0.boot, number };
        let entry = Entry::new(EventRecord { id, time, line }, text);
        let mut kept = self.kept();
        kept.bytes += entry.bytes();
        kept.entries.push_back(Arc::new(entry));
        while kept.entries.len() > EVENTS_MAX || kept.bytes > BYTES_MAX && kept.entries.len() > 1 {
            kept.bytes -= kept.entries.pop_front().map_or(0, |oldest| oldest.bytes());
        }
        drop(kept);
        self.0.progress.send_modify(|progress| progress.newest = number);
    }

    fn kept(&self) -> MutexGuard<'_, Kept> {
        self.0.kept.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// All events that are kept, the oldest first.
    pub(crate) fn entries(&self) -> Vec<Arc<Entry>> {
        self.kept().entries.iter().cloned().collect()
    }

    /// Reads all that is kept, and then what happens.
    pub(crate) fn read_all(&self) -> Reader {
        let next = self.kept().entries.front().map_or(1, |oldest| oldest.record.id.number);
        Reader { event_log: self.clone(), progress: self.0.progress.subscribe(), next }
    }

    /// Reads what happens from now on, or what has happened after an event that was read earlier.
    pub(crate) fn read(&self, after: Option<EventId>) -> Reader {
        let progress = self.0.progress.subscribe();
        let newest = progress.borrow().newest;
        let next = match after {
            None => newest + 1,
            Some(id) if id.boot == self.0.boot => id.number.min(newest) + 1,
            // It was read from an earlier process, or another agent.
            Some(_) => 0,
        };
        Reader { event_log: self.clone(), progress, next }
    }
}

/// A position in the event log.
#[derive(Debug)]
pub(crate) struct Reader {
    event_log: EventLog,
    progress: watch::Receiver<Progress>,
    /// The number of the next event. 0 if the reader resumes from an event of another process.
    next: u64,
}

/// What a reader gets.
#[derive(Debug)]
pub(crate) enum Read {
    /// The next event.
    Event(Arc<Entry>),
    /// This many events are no longer kept; 0 if the number is unknown. The next one has this id.
    Lost { count: u64, before: EventId },
}

impl Reader {
    /// Waits for the next event. `None` once the node has stopped and all has been read. Cancel
    /// safe.
    pub(crate) async fn next(&mut self) -> Option<Read> {
        let (next, needed) = (self.next, self.next.max(1));
        let progress =
            *self.progress.wait_for(|now| now.newest >= needed || now.over).await.ok()?;
        if progress.newest < needed {
            return None;
        }
        let kept = self.event_log.kept();
        let oldest = kept.entries.front()?.record.id;
        if next < oldest.number {
            self.next = oldest.number;
            let count = if next == 0 { 0 } else { oldest.number - next };
            return Some(Read::Lost { count, before: oldest });
        }
        let entry = kept.entries.get(usize::try_from(next - oldest.number).ok()?)?.clone();
        self.next += 1;
        Some(Read::Event(entry))
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;
    use std::time::Duration;

    use super::*;

    fn append(event_log: &EventLog, count: u64, text: &str) {
        for _ in 0..count {
            event_log.append(Line::new(Duration::ZERO, Report::error(text)), String::new());
        }
    }

    /// The numbers of the events that are there, and in brackets how many are lost before them.
    async fn read(mut reader: Reader, count: usize) -> Vec<u64> {
        let mut numbers = Vec::new();
        while numbers.len() < count {
            match reader.next().await.expect("there is more") {
                Read::Event(entry) => numbers.push(entry.record.id.number),
                Read::Lost { count, before } => {
                    assert_eq!(before.number, event_log_start(&reader));
                    numbers.push(1000 * 1000 + count);
                }
            }
        }
        numbers
    }

    fn event_log_start(reader: &Reader) -> u64 {
        reader.event_log.entries()[0].record.id.number
    }

    #[tokio::test]
    async fn a_reader_that_resumes_gets_each_missed_event_once_or_a_gap() {
        const LOST: u64 = 1000 * 1000;
        let event_log = EventLog::new();
        append(&event_log, 5, "");
        let id = |number| EventId { boot: event_log.0.boot, number };
        assert_eq!(read(event_log.read(Some(id(3))), 2).await, [4, 5]);
        assert_eq!(read(event_log.read_all(), 5).await, [1, 2, 3, 4, 5]);
        let (mut now, mut ahead) = (event_log.read(None), event_log.read(Some(id(99))));
        append(&event_log, 1, "");
        for reader in [&mut now, &mut ahead] {
            assert_matches!(
                reader.next().await,
                Some(Read::Event(entry)) if entry.record.id.number == 6
            );
        }
        let of_another_process = EventId { boot: 7, number: 3 };
        assert_eq!(read(event_log.read(Some(of_another_process)), 2).await, [LOST, 1]);

        append(&event_log, EVENTS_MAX as u64, "");
        assert_eq!(read(event_log.read(Some(id(4))), 2).await, [LOST + 2, 7]);
        event_log.0.progress.send_modify(|progress| progress.over = true);
        assert!(now.next().await.is_some());
        assert!(event_log.read(None).next().await.is_none(), "nothing more will come");
    }

    #[test]
    fn an_event_concerns_the_node_that_its_line_names() {
        let (event_log, id) = (EventLog::new(), NodeId::new("n1").expect("a name"));
        event_log.append(Line::new(Duration::ZERO, Report::ready(&id, 1)), String::new());
        append(&event_log, 1, "n1");
        let subjects: Vec<_> =
            event_log.entries().iter().map(|entry| entry.subject.clone()).collect();
        assert_eq!(subjects, [Some(id), None]);
    }

    #[test]
    fn long_events_take_no_more_memory_than_many_short_ones() {
        let event_log = EventLog::new();
        append(&event_log, 50, &"x".repeat(100_000));
        let kept = event_log.kept();
        assert!(kept.bytes <= BYTES_MAX && kept.entries.len() > 10);
        assert_eq!(kept.bytes, kept.entries.iter().map(|entry| entry.bytes()).sum::<usize>());
    }
}
