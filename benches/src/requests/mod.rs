//! Judges ways to choose the timeout of a request, on recorded response times.

mod replay;

pub use replay::{Fixed, Method, Replay, Score};
