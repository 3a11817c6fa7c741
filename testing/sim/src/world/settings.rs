//! The configuration of the simulated nodes.

use std::time::Duration;

use gossip::{Config, ConfigBuilder};

use crate::MS;
use crate::fault::Scenario;

/// A configuration for simulations. Nodes retry silent seeds soon, so that healing does not take
/// virtual hours.
pub fn config(interval_ms: u64) -> ConfigBuilder {
    let interval = Duration::from_nanos(interval_ms * MS);
    Config::builder("sim").interval(interval).seed_retry_max(20 * interval)
}

/// The configuration of all nodes in a scenario.
pub(crate) fn scenario_config(scenario: &Scenario) -> ConfigBuilder {
    let config = config(scenario.interval_ms).full_mesh_max(scenario.full_mesh_max);
    let config =
        config.forget_after(Duration::from_millis(scenario.interval_ms) * scenario.forget_after);
    let wait = Duration::from_millis(20 * scenario.interval_ms);
    config.voters((0..scenario.voters).map(|n| format!("n{n}"))).raise_after(if scenario.raises {
        wait
    } else {
        Duration::MAX
    })
}
