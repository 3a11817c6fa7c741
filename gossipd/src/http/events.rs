//! The stream of events: server-sent events, JSON lines, or text.

use std::sync::Arc;

use axum::body::Bytes;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse as _, Response};
use gossip::report::{Line, Report};
use serde::Deserialize;

use super::request::{Flag, Params};
use super::watch::{Format, Watcher};
use crate::access::{ToRead, ToUse};
use crate::answer::{EventId, EventRecord, Problem};
use crate::event_log::{Entry, Read};
use crate::time;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Wanted {
    /// Those after this one. It overrides `all`. `Last-Event-ID` overrides both: an `EventSource`
    /// reconnects to the same URL.
    after: Option<EventId>,
    /// All that are kept, before those to come.
    #[serde(default)]
    all: Flag,
    /// All that are kept, and none to come.
    #[serde(default)]
    past: Flag,
    /// Also what other observers think of others.
    #[serde(default)]
    opinions: Flag,
    /// An empty line whenever the stream is idle.
    #[serde(default)]
    keepalive: Flag,
}

pub(super) async fn events(
    ToRead(agent): ToRead,
    to_use: Result<ToUse, Problem>,
    Params(wanted): Params<Wanted>,
    watcher: Watcher,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let last = headers.get("last-event-id").filter(|id| !id.is_empty());
    let last = last
        .map(|id| String::from_utf8_lossy(id.as_bytes()).parse())
        .transpose()
        .map_err(Problem::invalid)?
        .or(wanted.after);
    let (format, log) = (watcher.format, agent.event_log());
    let own = agent.node().id().clone();
    let is_wanted = move |entry: &Entry| wanted.opinions.0 || !is_opinion_of_another(entry, &own);
    let sees_bodies = to_use.is_ok();
    let show = move |entry: Arc<Entry>| {
        let entry = if sees_bodies { entry } else { entry.without_body() };
        write(format, &entry)
    };
    if wanted.past.0 {
        let is_read = |id: EventId| {
            last.is_some_and(|last: EventId| last.boot == id.boot && id.number <= last.number)
        };
        let entries =
            log.entries().into_iter().filter(|entry| is_wanted(entry) && !is_read(entry.record.id));
        let past: Vec<u8> = entries.flat_map(show).collect();
        return Ok(([(header::CONTENT_TYPE, format.content_type())], past).into_response());
    }
    let mut reader = if wanted.all.0 && last.is_none() { log.read_all() } else { log.read(last) };
    watcher.stream(wanted.keepalive.0, async move |out| {
        while let Some(read) = reader.next().await {
            match read {
                Read::Event(entry) if !is_wanted(&entry) => continue,
                Read::Event(entry) => out.send(show(entry)).await,
                Read::Lost { count, before } => out.send(write(format, &lost(count, before))).await,
            };
        }
    })
}

fn is_opinion_of_another(entry: &Entry, own: &gossip::NodeId) -> bool {
    match &entry.record.line.report {
        Report::Opinion { observer, .. } | Report::SuspicionReason { observer, .. } => {
            observer != own
        }
        _ => false,
    }
}

/// Stands for events that are no longer kept. A reader that resumes from its id gets the oldest
/// event that is kept.
fn lost(count: u64, before: EventId) -> Entry {
    let id = EventId { number: before.number - 1, ..before };
    let text = match count {
        0 => "this agent has restarted, so events may be missing here".to_owned(),
        _ => format!("{count} events are missing here, as they are no longer kept"),
    };
    let line = Line::new(std::time::Duration::ZERO, Report::lagged(count));
    Entry::new(EventRecord { id, time: time::now(), line }, text)
}

fn write(format: Format, entry: &Entry) -> Bytes {
    let json = &entry.json;
    match format {
        Format::ServerSent => {
            let id = entry.record.id.to_string();
            [b"id: ", id.as_bytes(), b"\ndata: ", json, b"\n\n"].concat().into()
        }
        Format::Json => [&json[..], b"\n"].concat().into(),
        Format::Text => format!("{}  {}\n", time::show(entry.record.time), entry.text).into(),
    }
}
