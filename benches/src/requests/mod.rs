//! Judges ways to choose the timeout of a request, on recorded response times.

mod answer;
mod replay;

pub(crate) use answer::Answer;
pub use replay::{Fixed, Method, Replay, Score};
