//! Exit files: what a process leaves on its host, so that another process can report its end (X1).
//!
//! `format` is the file's encoding. `writer` keeps the file locked and current while the process
//! runs. `notify` takes the lock afterwards, and sends the notice.

pub(crate) mod file_system;
mod format;
pub(crate) mod notify;
pub(crate) mod writer;

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests;
