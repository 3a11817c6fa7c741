//! Logs when the default pool begins or ceases to keep a member out.

use std::collections::BTreeMap;
use std::time::{Duration, UNIX_EPOCH};

use crate::NodeId;
use crate::core::Node as Core;
use crate::log;
use crate::pool::Exclusion;

/// The least time between two scans of the members.
const SCAN_GAP: Duration = Duration::from_secs(1);

#[derive(Debug, Default)]
pub(super) struct ExclusionLog {
    logged: BTreeMap<NodeId, Exclusion>,
    /// The core's revision at the last scan.
    revision: u64,
    next_scan: Duration,
}

impl ExclusionLog {
    pub(super) fn update(&mut self, core: &Core, now: Duration) {
        if now < self.next_scan || self.revision == core.revision() {
            return;
        }
        (self.revision, self.next_scan) = (core.revision(), now + SCAN_GAP);
        let exclusions = core.exclusions();
        for (member, exclusion) in &exclusions {
            // Each further flap puts off the end, which is not worth a line.
            let reason = exclusion.reason();
            if self.logged.get(member).map(|logged| logged.reason()) != Some(reason) {
                let until =
                    exclusion.until().and_then(|until| until.duration_since(UNIX_EPOCH).ok());
                let until = until.map(|until| until.as_secs());
                let ends = until.map_or_else(|| "when the fault ends".to_owned(), time_of_day);
                let member = member.to_string();
                log::defer(move || {
                    tracing::warn!(?member, reason, until, ends, "gossip.member_excluded");
                });
            }
        }
        for member in self.logged.keys().filter(|member| !exclusions.contains_key(*member)) {
            let member = member.to_string();
            log::defer(move || tracing::info!(?member, "gossip.exclusion_ended"));
        }
        self.logged = exclusions;
    }
}

/// A Unix time for people. An exclusion lasts less than a day, so the date is left out.
fn time_of_day(seconds: u64) -> String {
    format!("at {:02}:{:02}:{:02} UTC", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_end_of_an_exclusion_is_readable() {
        assert_eq!(super::time_of_day(1_799_035_994), "at 04:13:14 UTC");
    }
}
