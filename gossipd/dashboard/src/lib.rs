//! A browser dashboard for a cluster: which members are alive, who suspects whom, and the events of
//! the last ten minutes.
//!
//! The crate has the static files ([`FILES`]) and the data that they render ([`Overview`]), but no
//! HTTP server. The server
//!
//! 1. answers `GET` requests for the files, each with the [`HEADERS`];
//! 2. passes the node's events to a [`Collector`], and has it [poll](Collector::poll) the node about
//!    once a second;
//! 3. sends [overviews](Collector::picture) as JSON in a stream of server-sent events, at
//!    [`STREAM`].
//!
//! Names and metadata come from other nodes and are untrusted. The crate passes them on unchanged,
//! and the page renders them as text, with invisible characters escaped.

#[cfg(test)]
mod cluster_tests;
mod collector;
mod describe;
mod event_log;
mod natural_order;
mod overview;
mod phrase;
mod render;
mod shorten;
mod summary;
#[cfg(test)]
mod tests;
mod timeline;

pub use collector::Collector;
pub use describe::{clock_offset, short_incarnation};
pub use overview::{
    ClockRow, DataSize, LeaseRow, Matrix, MemberRow, News, Overview, Own, Sentence, Severity,
    State, Summary, Views,
};
pub use phrase::Phrase;
pub use shorten::keep_newest;
pub use timeline::{Span, WINDOW};

/// A static file of the dashboard.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct File {
    /// Its path relative to the dashboard's root. The HTML page has the empty path.
    pub path: &'static str,
    /// The value of `Content-Type`.
    pub media_type: &'static str,
    /// The contents.
    pub text: &'static str,
}

/// The static files. They refer to each other, and to the [`STREAM`], by relative paths.
pub const FILES: [File; 3] = [
    File {
        path: "",
        media_type: "text/html; charset=utf-8",
        text: include_str!("../web/page.html"),
    },
    File {
        path: "page.css",
        media_type: "text/css; charset=utf-8",
        text: include_str!("../web/page.css"),
    },
    File {
        path: "page.js",
        media_type: "text/javascript; charset=utf-8",
        text: include_str!("../web/page.js"),
    },
];

/// The path of the event stream of overviews, relative to the dashboard's root.
pub const STREAM: &str = "v1/overview";

/// The response headers for each file. They forbid loading from other origins, framing, and any
/// script but the page's own.
pub const HEADERS: [(&str, &str); 4] = [
    (
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src \
         data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    ),
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "no-referrer"),
    // The files must match the server's release, which may send different overviews.
    ("Cache-Control", "no-store"),
];
