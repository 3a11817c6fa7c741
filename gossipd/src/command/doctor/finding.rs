//! The result of a check.

use serde::Serialize;

/// What one check has found.
#[derive(Debug, Serialize)]
pub(super) struct Finding {
    pub(super) state: Severity,
    /// What was looked at.
    pub(super) check: &'static str,
    /// The result, and what to do about it.
    pub(super) message: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Severity {
    /// Something does not work, or soon will not.
    Wrong,
    /// It works, and could be better; or it could not be checked.
    Note,
    Good,
}

impl Finding {
    pub(super) fn wrong(check: &'static str, message: impl Into<String>) -> Self {
        Self { state: Severity::Wrong, check, message: message.into() }
    }

    pub(super) fn note(check: &'static str, message: impl Into<String>) -> Self {
        Self { state: Severity::Note, check, message: message.into() }
    }

    pub(super) fn good(check: &'static str, message: impl Into<String>) -> Self {
        Self { state: Severity::Good, check, message: message.into() }
    }
}
