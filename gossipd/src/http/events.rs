//! What happens, as it happens: server-sent events, JSON lines, or words.

use axum::body::Bytes;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse as _, Response};
use gossip::report::{Line, Report};
use serde::Deserialize;

use super::request::{Flag, Params};
use crate::access::ToRead;
use crate::answer::{EventId, EventRecord, Problem};
use crate::event_log::{Entry, Read};
use crate::print::time;
use crate::stream;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Wanted {
    /// Those after this one. `Last-Event-ID` says the same.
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
}

pub(super) async fn events(
    ToRead(agent): ToRead,
    Params(wanted): Params<Wanted>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
    let last = text(header::HeaderName::from_static("last-event-id")).filter(|id| !id.is_empty());
    let last = last.map(str::parse).transpose().map_err(Problem::invalid)?;
    let form = Form::accepted(text(header::ACCEPT).unwrap_or_default());
    let event_log = agent.event_log();
    if wanted.past.0 {
        let entries =
            event_log.entries().into_iter().filter(|entry| wanted.opinions.0 || !is_of_another(entry));
        let past: Vec<u8> = entries.flat_map(|entry| form.write(&entry)).collect();
        return Ok(([(header::CONTENT_TYPE, form.content_type())], past).into_response());
    }
    let mut reader = if wanted.all.0 { event_log.read_all() } else { event_log.read(wanted.after.or(last)) };
    stream::answer(agent.streams(), form.content_type(), move |out| async move {
        loop {
            let read = tokio::select! {
                read = reader.next() => read,
                () = out.closed() => return,
            };
            let bytes = match read {
                None => return,
                Some(Read::Event(entry)) if !wanted.opinions.0 && is_of_another(&entry) => continue,
                Some(Read::Event(entry)) => form.write(&entry),
                Some(Read::Lost { count, before }) => form.write(&lost(count, before)),
            };
            if !out.send(bytes).await {
                return;
            }
        }
    })
}

fn is_of_another(entry: &Entry) -> bool {
    matches!(entry.record.line.report, Report::Opinion { .. })
}

/// Stands for events that are no longer kept. Whoever comes back with its id gets the next one.
fn lost(count: u64, before: EventId) -> Entry {
    let id = EventId { number: before.number - 1, ..before };
    let text = match count {
        0 => "this agent was started anew, so events may be missing here".to_owned(),
        _ => format!("{count} events are missing here, as they are no longer kept"),
    };
    let line = Line::new(std::time::Duration::ZERO, Report::lagged(count));
    Entry::new(EventRecord { id, time: time::now(), line }, text)
}

/// How events are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Form {
    /// What `EventSource` reads in a browser.
    ServerSent,
    /// One object a line.
    Json,
    /// One line of words each, with the time.
    Words,
}

impl Form {
    fn accepted(accept: &str) -> Self {
        match accept {
            _ if accept.contains("text/event-stream") => Self::ServerSent,
            _ if accept.contains("text/plain") => Self::Words,
            _ => Self::Json,
        }
    }

    fn content_type(self) -> &'static str {
        match self {
            Self::ServerSent => "text/event-stream",
            Self::Json => "application/x-ndjson",
            Self::Words => "text/plain; charset=utf-8",
        }
    }

    fn write(self, entry: &Entry) -> Bytes {
        let json = &entry.json;
        match self {
            Self::ServerSent => {
                let id = entry.record.id.to_string();
                [b"id: ", id.as_bytes(), b"\ndata: ", json, b"\n\n"].concat().into()
            }
            Self::Json => [&json[..], b"\n"].concat().into(),
            Self::Words => format!("{}  {}\n", time::show(entry.record.time), entry.text).into(),
        }
    }
}
