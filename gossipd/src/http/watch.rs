//! Streams for readers: their format, their keep-alives, and their limit.

use std::sync::Arc;

use axum::body::Bytes;
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::http::{StatusCode, header};
use axum::response::Response;

use super::limits::Quota;
use crate::access::Caller;
use crate::answer::Problem;
use crate::streamed_response::{self, Out};

/// The client of a request that may open a stream.
#[derive(Debug)]
pub(super) struct Watcher {
    /// What `Accept` asks for.
    pub(super) format: Format,
    /// Whether the request has the highest priority of RFC 9218.
    urgent: bool,
    quota: Arc<Quota>,
}

/// Marks a stream whose reader may be as slow as it likes. On the Unix socket, a client cannot
/// vanish unnoticed, and a stream that waits collects no items.
#[derive(Debug, Clone, Copy)]
pub(super) struct WaitsForReader;

impl<S: Sync> FromRequestParts<S> for Watcher {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let text = |name: &str| parts.headers.get(name).and_then(|value| value.to_str().ok());
        let format = match text(header::ACCEPT.as_str()).unwrap_or_default() {
            accept if accept.contains("text/event-stream") => Format::ServerSent,
            accept if accept.contains("text/plain") => Format::Text,
            _ => Format::Json,
        };
        let quota = parts.extensions.get().cloned().ok_or_else(|| {
            Problem::new(
                StatusCode::INTERNAL_SERVER_ERROR,
                "internal",
                "the request has no connection",
            )
        })?;
        Ok(Self { format, urgent: text("priority") == Some("u=0"), quota })
    }
}

impl Watcher {
    /// Answers with what `write` sends, until it returns or the client disconnects.
    ///
    /// Server-sent events always have keep-alives. Lines have them only if `keepalive` asks,
    /// because a client may parse every line.
    pub(super) fn stream<F: Future<Output = ()> + Send + 'static>(
        self,
        keepalive: bool,
        write: impl FnOnce(Out) -> F,
    ) -> Result<Response, Problem> {
        let permit = self.quota.stream(self.urgent)?;
        let keepalive = if self.format == Format::ServerSent {
            Some(":\n\n")
        } else {
            keepalive.then_some("\n")
        };
        let mut response =
            streamed_response::open_with_keepalive(self.format.content_type(), keepalive, |out| {
                let (client, writing) = (out.clone(), write(out));
                async move {
                    tokio::select! {
                        () = writing => {}
                        () = client.closed() => {}
                    }
                    drop(permit);
                }
            });
        if matches!(self.quota.caller, Caller::Owner | Caller::Group) {
            response.extensions_mut().insert(WaitsForReader);
        }
        Ok(response)
    }
}

/// How the items of a stream are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    /// What `EventSource` reads in a browser.
    ServerSent,
    /// One object a line.
    Json,
    /// One line of text each, for people. Items that have no text are written as JSON.
    Text,
}

impl Format {
    pub(super) fn content_type(self) -> &'static str {
        match self {
            Self::ServerSent => "text/event-stream",
            Self::Json => "application/x-ndjson",
            Self::Text => "text/plain; charset=utf-8",
        }
    }

    /// One item, which has neither an id nor a text.
    pub(super) fn item(self, item: &impl serde::Serialize) -> Bytes {
        let json = serde_json::to_string(item).unwrap_or_default();
        if self == Self::ServerSent { format!("data: {json}\n\n") } else { json + "\n" }.into()
    }
}
