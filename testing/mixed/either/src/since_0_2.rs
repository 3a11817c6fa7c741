//! What all releases from 0.2.0 on have. This file is compiled once for each of them.

use std::time::Duration;

use serde_json::Value;
use today::core::{Now, Rejoin, RejoinReason};

use super::{Old, released, translate};

pub(super) const LEVEL_MAX: u8 = released::wire::Minor::OURS.get();

pub(super) fn boot_id(random: [u8; 11]) -> released::BootId {
    released::wire::Minor::announce(random)
}

/// All of today's settings that this release has.
pub(super) fn config(of: &today::Config) -> released::ConfigBuilder {
    let defaults = released::Config::builder(of.cluster()).build().expect("a valid name");
    let (Ok(Value::Object(known)), Ok(Value::Object(mut settings))) =
        (serde_json::to_value(defaults), serde_json::to_value(of))
    else {
        panic!("a configuration is a JSON object");
    };
    // An unset `abandon_history` is not written.
    settings.retain(|name, _| known.contains_key(name) || name == "abandon_history");
    serde_json::from_value(settings.into()).expect("the release reads today's settings")
}

impl Old {
    pub fn heartbeats_can_wait(&self, now: Duration) -> bool {
        self.node.heartbeats_can_wait(now)
    }

    pub fn is_well(&self) -> bool {
        self.node.is_well()
    }

    pub fn must_rejoin(&self) -> Option<Rejoin> {
        use released::core::Why as Of;
        let over = self.node.over()?;
        let why = match over.why {
            Of::Evicted { epoch } => RejoinReason::Evicted { epoch: translate::today(&epoch) },
            Of::TooLow => RejoinReason::TooLow,
            Of::BelowFloor => RejoinReason::BelowFloor,
            Of::Rewound => RejoinReason::Rewound,
            other => panic!("this release has no {other:?}"),
        };
        Some(Rejoin { highest: translate::today(&over.highest), why })
    }

    pub fn poll_seed_refresh(&mut self) -> bool {
        self.node.takes_seeds()
    }

    pub fn raise_cluster_version(&mut self, now: Now) -> Result<(), String> {
        self.command(|node| node.raise_level(translate::now(now)))
    }
}
