//! Judges ways to choose the timeout of a request, on recorded response times.

mod replay;
mod table;

pub use replay::{Fixed, Method, Replay, Score};
pub(crate) use table::table;
