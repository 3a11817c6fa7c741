//! Why the default pool keeps out a member that is running and ready.

use std::time::UNIX_EPOCH;

use serde::{Deserialize, Serialize};

use crate::escape::plain;
use crate::time;

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Exclusion {
    /// `partially_connected` or `flapping`.
    pub(crate) reason: String,
    /// When it returns unless it fails again, in seconds since the Unix epoch on its own host.
    pub(crate) until: Option<f64>,
}

impl From<gossip::pool::Exclusion> for Exclusion {
    fn from(exclusion: gossip::pool::Exclusion) -> Self {
        let until = exclusion.until().and_then(|until| until.duration_since(UNIX_EPOCH).ok());
        Self { reason: exclusion.reason().to_owned(), until: until.map(|it| it.as_secs_f64()) }
    }
}

impl Exclusion {
    pub(crate) fn is_partially_connected(&self) -> bool {
        self.reason == "partially_connected"
    }

    /// A few words for a table.
    pub(crate) fn summary(&self) -> String {
        format!("{} until {}", plain(&self.reason).replace('_', " "), self.end())
    }

    /// A clause about the member.
    pub(crate) fn explanation(&self) -> String {
        let cause = match &*self.reason {
            "partially_connected" => "it reaches most of its neighbours only through others",
            "flapping" => "it is flapping (it was paused or cut off twice in a short time)",
            // The agent may be of a later release.
            _ => return format!("it is excluded as {}", self.summary()),
        };
        format!("{cause}, and stays out until {}", self.end())
    }

    fn end(&self) -> String {
        match self.until {
            Some(until) => time::show(until),
            None if self.is_partially_connected() => "its links are repaired".to_owned(),
            None => "it has settled".to_owned(),
        }
    }
}
