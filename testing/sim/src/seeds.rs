//! Which seeds a test runs.
//!
//! `SIM_SEEDS` replaces the number of seeds of every test that has a range of them, and `SIM_FIRST`
//! the first. So `SIM_FIRST=17 SIM_SEEDS=1` replays one seed.

use std::ops::Range;

/// The seeds to run: `count` of them from `first` on, unless the environment asks for others.
pub fn seed_range(first: u64, count: u64) -> Range<u64> {
    let first = first_seed(first);
    first..first.saturating_add(seed_count(count))
}

pub fn first_seed(default: u64) -> u64 {
    variable("SIM_FIRST").unwrap_or(default)
}

pub fn seed_count(default: u64) -> u64 {
    let count = variable("SIM_SEEDS").unwrap_or(default);
    assert!(count > 0, "SIM_SEEDS is 0, so nothing would be tested; set it to 1 or more");
    count
}

fn variable(name: &str) -> Option<u64> {
    let value = std::env::var_os(name)?;
    let number = value.to_str().and_then(|text| text.parse().ok());
    assert!(number.is_some(), "{name} is {value:?}; set it to a whole number");
    number
}
