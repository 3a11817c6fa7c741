//! Events and states as people and programs read them: text, JSON lines, and advice in the log.

#[cfg(feature = "tokio")]
pub(crate) mod advice;
pub mod report;
mod text;
