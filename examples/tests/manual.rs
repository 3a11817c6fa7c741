//! The tables of the manual say what the code does: settings with their defaults and ranges, events, counters, and the names of
//! tests.

#![allow(clippy::unwrap_used, reason = "helpers of tests may panic as tests do")]

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use gossip::{Config, ConfigBuilder, Counters, GenesisId};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_path_buf()
}

fn page(name: &str) -> String {
    fs::read_to_string(root().join("docs").join(name)).unwrap()
}

/// The cells of all table rows below `heading`, up to the next heading.
fn rows<'a>(page: &'a str, heading: &str) -> Vec<Vec<&'a str>> {
    let section =
        page.split("\n#").find(|section| section.trim_start_matches('#').trim().starts_with(heading));
    let lines = section
        .unwrap_or_else(|| panic!("no heading {heading}"))
        .lines()
        .filter(|line| line.starts_with('|'));
    // The first two lines are the head of the table.
    lines.skip(2).map(|line| line.trim_matches('|').split('|').map(str::trim).collect()).collect()
}

/// What stands in backticks.
fn code(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// The names of the fields that `{:?}` shows of a struct without structs in it.
fn fields(debug: &str) -> BTreeSet<&str> {
    let inner = debug.split_once('{').unwrap().1;
    inner.split(", ").filter_map(|field| Some(field.split_once(": ")?.0.trim())).collect()
}

/// How to set what a row of the settings is about, and the smallest step from a valid value to an invalid one.
fn setter(name: &str) -> (fn(ConfigBuilder, f64) -> ConfigBuilder, f64) {
    fn time(seconds: f64) -> Duration {
        Duration::from_nanos((seconds * 1e9).round() as u64)
    }
    const MS: f64 = 1e-3;
    match name {
        "interval" => (|c, v| c.interval(time(v)), MS),
        "watch_interval" => (|c, v| c.watch_interval(time(v)), MS),
        "threshold" => (|c, v| c.threshold(v), 0.01),
        "probe_threshold" => (|c, v| c.probe_threshold(v), 0.01),
        "probe_relays" => (|c, v| c.probe_relays(v as usize), 1.0),
        "silence_max" => (|c, v| c.silence_max(time(v)), MS),
        "full_mesh_max" => (|c, v| c.full_mesh_max(v as usize), 1.0),
        "rings" => (|c, v| c.rings(v as usize), 1.0),
        "retransmit" => (|c, v| c.retransmit(v as u32), 1.0),
        "members_max" => (|c, v| c.members_max(v as usize), 1.0),
        "events_max" => (|c, v| c.events_max(v as usize), 1.0),
        "pause_max" => (|c, v| c.pause_max(time(v)), MS),
        "pause_reported" => (|c, v| c.pause_reported(time(v)), MS),
        "seed_retry_max" => (|c, v| c.seed_retry_max(time(v)), MS),
        "leave_timeout" => (|c, v| c.leave_timeout(time(v)), MS),
        "left_kept" => (|c, v| c.left_kept(time(v)), MS),
        "forget_after" => (|c, v| c.forget_after(time(v)), MS),
        "lease" => (|c, v| c.lease(time(v)), MS),
        "clock_drift_max" => (|c, v| c.clock_drift_max(v), 1e-5),
        "clock_offset_max" => (|c, v| c.clock_offset_max(time(v)), MS),
        "lease_margin" => (|c, v| c.lease_margin(time(v)), MS),
        "ballot_timeout" => (|c, v| c.ballot_timeout(time(v)), MS),
        "deaf_after" => (|c, v| c.deaf_after(time(v)), MS),
        "raise_after" => (|c, v| c.raise_after(time(v)), MS),
        _ => panic!("`{name}` is no setting, or this test does not know it yet"),
    }
}

/// Reads `10 intervals, at least 50 ms`, in seconds where it is a time.
fn value(text: &str, interval: f64) -> f64 {
    const THRESHOLD: f64 = 5.0;
    let quantity = |text: &str| {
        let (number, unit) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let scale = match unit {
            "" if number == "`threshold`" => return THRESHOLD,
            "" => 1.0,
            "ms" => 1e-3,
            "s" => 1.0,
            "min" => 60.0,
            "h" => 3600.0,
            "days" => 24.0 * 3600.0,
            "interval" | "intervals" => interval,
            "lease" | "leases" => 10.0 * interval,
            "× `threshold`" => THRESHOLD,
            _ => panic!("unknown unit in {text:?}"),
        };
        number.replace(',', "").parse::<f64>().unwrap_or_else(|_| panic!("no number: {text:?}")) * scale
    };
    let mut parts = text.split(", ");
    let first = quantity(parts.next().unwrap());
    parts.fold(first, |value, part| match (part.strip_prefix("at least "), part.strip_prefix("at most ")) {
        (Some(least), _) => value.max(quantity(least)),
        (_, Some(most)) => value.min(quantity(most)),
        _ => panic!("neither at least nor at most: {part:?}"),
    })
}

#[test]
fn settings_have_the_defaults_and_ranges_that_the_manual_states() {
    let page = page("configure.md");
    let table = ["Detection and members", "Votes and leases"].map(|heading| rows(&page, heading)).concat();
    let mut documented = BTreeSet::from(["cluster"]);
    for row in &table {
        let (name, default, range) = (code(row[0]).next().unwrap(), row[1], row[2]);
        documented.insert(name);
        if name == "founders" {
            let founders =
                |count: u32| Config::builder("c").founders((0..count).map(|n| n.to_string())).build();
            assert_eq!((default, range), ("none", "up to 9 names"));
            assert!(
                founders(0) == Config::builder("c").build() && founders(9).is_ok() && founders(10).is_err()
            );
            continue;
        }
        if range.is_empty() {
            let config = || Config::builder("c");
            let (off, on) = match name {
                "readmit_voters" => (config().readmit_voters(false), config().readmit_voters(true)),
                "sealed" => (config().sealed(false), config().sealed(true)),
                "abandon_history" => (config(), config().abandon_history(GenesisId(1))),
                _ => panic!("`{name}` has no range"),
            };
            assert!(["no", "none"].contains(&default), "{name}");
            assert!(off.build() == config().build() && on.build() != config().build(), "{name}");
            continue;
        }
        let (set, step) = setter(name);
        for interval in [0.1, 1.0, 60.0] {
            let config = || Config::builder("c").interval(Duration::from_secs_f64(interval));
            if name != "interval" {
                assert_eq!(
                    set(config(), value(default, interval)).build(),
                    config().build(),
                    "{name}, {interval} s"
                );
            }
        }
        let config = || Config::builder("c");
        assert_eq!(set(config(), value(default, 0.1)).build(), config().build(), "{name}");
        let (min, max) = range.split_once(" to ").unwrap();
        let (min, max) = (value(min.trim_end_matches(','), 0.1), value(max, 0.1));
        let accepted = |value: f64| set(config(), value).build().is_ok();
        assert!(accepted(min) && accepted(max), "{name}: {range}");
        assert!(!accepted(max + step), "{name} can be above {max}");
        assert!(min == 0.0 || !accepted(min - step), "{name} can be below {min}");
    }
    assert_eq!(documented, fields(&format!("{:?}", Config::builder("c"))));
}

/// The variants of a public enum, read from its source, as no type can list them.
fn variants(name: &str) -> BTreeSet<String> {
    let mut sources = Vec::new();
    collect(&root().join("gossip/src"), &mut sources);
    let head = format!("pub enum {name} {{\n");
    let body = sources.iter().find_map(|source| source.split_once(&head)).unwrap().1;
    let body = body.split_once("\n}").unwrap().0;
    let lines = body.lines().filter_map(|line| line.strip_prefix("    "));
    let variants = lines.filter(|line| line.starts_with(char::is_uppercase));
    variants.map(|line| line.trim_end_matches([' ', '{', ',']).to_owned()).collect()
}

/// The text of all Rust files below `folder`.
fn collect(folder: &Path, sources: &mut Vec<String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() && !path.ends_with("target") {
            collect(&path, sources);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            sources.push(fs::read_to_string(path).unwrap());
        }
    }
}

#[test]
fn every_event_and_counter_is_explained() {
    let page = page("operate.md");
    let named = |heading| -> BTreeSet<String> {
        rows(&page, heading).iter().flat_map(|row| code(row[0])).map(str::to_owned).collect()
    };
    assert_eq!(named("Events"), variants("Event"));

    // Both tables stand below the same heading.
    let mut counted: BTreeSet<String> =
        fields(&format!("{:?}", Counters::default())).into_iter().map(str::to_owned).collect();
    counted.extend(variants("Reject"));
    counted.insert("Reject".into());
    assert_eq!(named("Counters"), counted);
}

#[test]
fn every_name_in_the_map_from_rule_to_test_exists() {
    let page = page("testing.md");
    let map = page.split_once("\n## From rule to test\n").unwrap().1;
    let mut sources = Vec::new();
    collect(&root().join("gossip"), &mut sources);
    let rows = map.lines().filter(|line| line.starts_with('|'));
    let names: BTreeSet<&str> =
        rows.flat_map(|row| code(row.trim_matches('|').split_once('|').unwrap().1)).collect();
    assert!(names.len() > 100, "only {} names found: are they still read?", names.len());
    let exists = |name: &str| {
        // An ellipsis stands for the rest of several names. Mutants of the models are variants or strings.
        let function = match name.strip_suffix('…') {
            Some(start) => format!("fn {start}"),
            None => format!("fn {name}("),
        };
        let word = |source: &str| {
            source.match_indices(name).any(|(at, _)| {
                let around = [source[..at].chars().next_back(), source[at + name.len()..].chars().next()];
                around.into_iter().flatten().all(|c| !c.is_alphanumeric() && c != '_')
            })
        };
        let is_test = name.contains('_');
        sources.iter().any(|source| if is_test { source.contains(&function) } else { word(source) })
    };
    let missing: Vec<_> = names.into_iter().filter(|name| !exists(name)).collect();
    assert!(missing.is_empty(), "docs/testing.md names what is not there: {missing:?}");
}
