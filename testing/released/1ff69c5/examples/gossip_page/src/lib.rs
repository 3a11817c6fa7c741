//! A page that shows a cluster in a browser: who is alive, who suspects whom, and what has happened in the last ten minutes.
//!
//! The crate has the files of the page ([`FILES`]) and what they draw ([`Picture`]), but no server. Whoever serves the page
//!
//! 1. answers `GET` requests for the files, each with the [`HEADERS`];
//! 2. tells a [`Story`] all that a node reports: its events, and about once a second what it [answers](Story::ask);
//! 3. sends [pictures](Story::picture) as JSON in a stream of server-sent events, at [`STREAM`].
//!
//! Names and metadata come from other nodes and may be anything. They are passed on as they are; the page shows them as text, with
//! escapes for what cannot be seen.

mod lanes;
mod news;
mod order;
mod phrase;
mod picture;
mod story;
mod summary;
#[cfg(test)]
mod tests;

pub use lanes::{Span, WINDOW};
pub use phrase::Phrase;
pub use picture::{ClockRow, Matrix, MemberRow, News, Own, Picture, State, Views};
pub use story::Story;
pub use summary::{Mood, Sentence, Summary};

/// A file of the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct File {
    /// Its path below that of the page, which itself is the empty one.
    pub path: &'static str,
    /// What `Content-Type` says.
    pub media_type: &'static str,
    /// What it contains.
    pub text: &'static str,
}

/// The files of the page. They refer to each other, and to the [`STREAM`], by relative paths.
pub const FILES: [File; 3] = [
    File { path: "", media_type: "text/html; charset=utf-8", text: include_str!("../web/page.html") },
    File { path: "page.css", media_type: "text/css; charset=utf-8", text: include_str!("../web/page.css") },
    File {
        path: "page.js",
        media_type: "text/javascript; charset=utf-8",
        text: include_str!("../web/page.js"),
    },
];

/// Where the page expects pictures, below its own path.
pub const STREAM: &str = "v1/overview";

/// What goes with each file. The page loads nothing from elsewhere, is framed by nobody, and runs no script but its own.
pub const HEADERS: [(&str, &str); 4] = [
    (
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; \
         form-action 'none'; frame-ancestors 'none'",
    ),
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "no-referrer"),
    // A newer release may draw other pictures.
    ("Cache-Control", "no-store"),
];
