//! The tables of the manual say what the code does: settings with their defaults and ranges,
//! events, counters, and the names of tests.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use gossip::metrics::Counters;
use gossip::{Config, ConfigBuilder};
use serde_json::{Value, json};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap().to_path_buf()
}

fn page(name: &str) -> String {
    fs::read_to_string(root().join("docs").join(name)).unwrap()
}

/// The rows of the table below `heading`.
fn rows<'a>(page: &'a str, heading: &str) -> Vec<Vec<&'a str>> {
    let section = page
        .split("\n#")
        .find(|section| section.trim_start_matches('#').trim().starts_with(heading));
    cells(section.unwrap_or_else(|| panic!("no heading {heading}")))
}

/// The cells of each row of the one table in `text`, without its header.
fn cells(text: &str) -> Vec<Vec<&str>> {
    let lines = text.lines().filter(|line| line.starts_with('|'));
    lines.skip(2).map(|line| line.trim_matches('|').split('|').map(str::trim).collect()).collect()
}

/// The code spans of `text`.
fn code(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

/// The names of the fields that `{:?}` shows of a struct without structs in it.
fn fields(debug: &str) -> BTreeSet<&str> {
    let inner = debug.split_once('{').unwrap().1;
    inner.split(", ").filter_map(|field| Some(field.split_once(": ")?.0.trim())).collect()
}

/// Builds a configuration as from a file with these settings. `None` if it is rejected.
fn config(settings: &[(&str, Value)]) -> Option<Config> {
    let mut file = json!({ "cluster": "c" });
    for (name, value) in settings {
        file[name] = value.clone();
    }
    let builder: ConfigBuilder =
        serde_json::from_value(file).unwrap_or_else(|error| panic!("{settings:?}: {error}"));
    builder.build().ok()
}

/// The type of a numeric setting.
#[derive(Clone, Copy)]
enum Kind {
    Duration,
    Integer,
    Real,
}

impl Kind {
    /// The kind of a setting that is serialised as `default`.
    fn of(default: &Value) -> Self {
        match default {
            Value::String(_) => Self::Duration,
            Value::Number(number) if number.is_f64() => Self::Real,
            Value::Number(_) => Self::Integer,
            _ => panic!("{default} is neither a duration nor a number"),
        }
    }

    /// `number` as a file has it. Durations are given in seconds.
    fn json(self, number: f64) -> Value {
        match self {
            Self::Duration => json!(format!("{}ms", (number * 1e6).round() / 1e3)),
            Self::Integer => json!(number as u64),
            Self::Real => json!(number),
        }
    }

    /// How far beyond its range a value is tried.
    fn step(self) -> f64 {
        match self {
            Self::Duration => 1e-3,
            Self::Integer => 1.0,
            Self::Real => 1e-5,
        }
    }
}

/// Reads `10 intervals, at least 50 ms`, in seconds where it is a time.
fn value(text: &str, interval: f64) -> f64 {
    const THRESHOLD: f64 = 5.0;
    let store_grace = (100.0 * interval).max(60.0);
    let quantity = |text: &str| {
        match text {
            "`state_member_max`" => return 4.0 * 1024.0 * 1024.0,
            "a third of `store_grace`" => return store_grace / 3.0,
            "half of `store_grace`" => return store_grace / 2.0,
            _ => {}
        }
        let (number, unit) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let scale = match unit {
            "" if number == "`threshold`" => return THRESHOLD,
            "" => 1.0,
            "ms" => 1e-3,
            "KiB" => 1024.0,
            "MiB" => 1024.0 * 1024.0,
            "s" => 1.0,
            "min" => 60.0,
            "h" => 3600.0,
            "days" => 24.0 * 3600.0,
            "interval" | "intervals" => interval,
            "lease" | "leases" => 10.0 * interval,
            "× `threshold`" => THRESHOLD,
            _ => panic!("unknown unit in {text:?}"),
        };
        number.replace(',', "").parse::<f64>().unwrap_or_else(|_| panic!("no number: {text:?}"))
            * scale
    };
    let mut parts = text.split(", ");
    let first = quantity(parts.next().unwrap());
    parts.fold(first, |value, part| {
        match (part.strip_prefix("at least "), part.strip_prefix("at most ")) {
            (Some(least), _) => value.max(quantity(least)),
            (_, Some(most)) => value.min(quantity(most)),
            _ => panic!("neither at least nor at most: {part:?}"),
        }
    })
}

#[test]
fn settings_have_the_defaults_and_ranges_that_the_manual_states() {
    let page = page("reference/settings.md");
    let table = ["Detection and members", "Voters and leases", "Key/value state"]
        .map(|heading| rows(&page, heading))
        .concat();
    let defaults = serde_json::to_value(config(&[]).unwrap()).unwrap();
    // A file has no key for `default_lease`, which only programs set.
    let mut documented = BTreeSet::from(["cluster", "default_lease"]);
    for row in &table {
        let (name, default, range) = (code(row[0]).next().unwrap(), row[1], row[2]);
        documented.insert(name);
        let with = |value: Value| config(&[(name, value)]);
        match (default, range) {
            ("no" | "yes", "") => {
                assert_eq!(with(json!(default == "yes")), config(&[]), "{name}");
                assert_ne!(with(json!(default != "yes")), config(&[]), "{name}");
            }
            ("none", "") => assert_eq!(defaults.get(name), None, "{name}"),
            ("none", _) => {
                let max = range.strip_prefix("up to ").and_then(|max| max.strip_suffix(" names"));
                let max: usize = max.unwrap().parse().unwrap();
                let names = |count: usize| with((0..count).map(|n| n.to_string()).collect());
                assert_eq!(names(0), config(&[]), "{name}");
                assert!(names(max).is_some() && names(max + 1).is_none(), "{name}: {range}");
            }
            _ => {
                // A configuration is written with the key that a release used.
                let key = if name == "indirect_probes" { "probe_relays" } else { name };
                check_number(name, Kind::of(&defaults[key]), default, range);
            }
        }
    }
    assert_eq!(documented, fields(&format!("{:?}", Config::builder("c"))));
}

fn check_number(name: &str, kind: Kind, default: &str, range: &str) {
    let with = |number: f64| config(&[(name, kind.json(number))]);
    assert_eq!(with(value(default, 0.1)), config(&[]), "{name}");
    if name != "interval" {
        for seconds in [1.0, 60.0] {
            let interval = ("interval", Kind::Duration.json(seconds));
            let explicit = config(&[interval.clone(), (name, kind.json(value(default, seconds)))]);
            assert_eq!(
                explicit.unwrap(),
                config(&[interval]).unwrap(),
                "{name}, interval {seconds} s"
            );
        }
    }
    let (min, max) = range.split_once(" to ").unwrap();
    let (min, max) = (value(min.trim_end_matches(','), 0.1), value(max, 0.1));
    assert!(with(min).is_some() && with(max).is_some(), "{name}: {range}");
    assert!(with(max + kind.step()).is_none(), "{name} can be above {max}");
    assert!(min == 0.0 || with(min - kind.step()).is_none(), "{name} can be below {min}");
}

/// The variants of a public enum of `gossip`, each with its named fields. No type can list them, so
/// they are read from the source.
fn variants(name: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut sources = Vec::new();
    collect(&root().join("gossip/src"), &mut sources);
    let head = format!("pub enum {name} {{\n");
    let body = sources.iter().find_map(|source| source.split_once(&head)).unwrap().1;
    let mut variants: Vec<(String, BTreeSet<String>)> = Vec::new();
    for line in body.split_once("\n}").unwrap().0.lines().map(str::trim_start) {
        let word: String = line.chars().take_while(|&c| c.is_alphanumeric() || c == '_').collect();
        if word.starts_with(char::is_uppercase) {
            variants.push((word, BTreeSet::new()));
        } else if !word.is_empty() {
            variants.last_mut().unwrap().1.insert(word);
        }
    }
    variants.into_iter().collect()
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

/// The names in one column of a table.
fn column(rows: &[Vec<&str>], at: usize) -> BTreeSet<String> {
    rows.iter().flat_map(|row| code(row[at])).map(str::to_owned).collect()
}

/// The name that serde gives a variant.
fn snake_case(variant: &str) -> String {
    let marked = |c: char| c.is_uppercase().then_some('_').into_iter().chain(c.to_lowercase());
    variant.chars().flat_map(marked).skip(1).collect()
}

#[test]
fn every_event_is_documented_with_its_fields() {
    let page = page("reference/events.md");
    let tables = page.split("\n\n").filter(|block| block.starts_with("| event |"));
    let events: Vec<_> = tables.flat_map(cells).collect();
    assert_eq!(column(&events, 1), variants("Event").into_keys().collect());

    let mut written: BTreeMap<_, _> = variants("Report")
        .into_iter()
        .map(|(variant, fields)| (snake_case(&variant), fields))
        .collect();
    written.remove("unknown");
    assert_eq!(column(&events, 0), written.keys().cloned().collect());
    // Variants that wrap a struct have no named fields. The two tests below check those structs.
    for row in &events {
        let event = code(row[0]).next().unwrap();
        assert_eq!(
            code(row[2]).map(str::to_owned).collect::<BTreeSet<_>>(),
            written[event],
            "{event}"
        );
    }
}

#[test]
fn every_field_of_a_view_is_documented() {
    let view = json!({
        "epoch": 0, "genesis": "0123456789abcdef", "voters": [], "next": null, "lease": 1.0,
        "suspended": [], "dead": [], "left": [], "leases": [],
    });
    let view = format!("{:?}", serde_json::from_value::<gossip::report::View>(view).unwrap());
    let declared: BTreeSet<_> = fields(&view).into_iter().map(str::to_owned).collect();
    assert_eq!(column(&rows(&page("reference/events.md"), "Views"), 0), declared);
}

#[test]
fn every_counter_is_documented() {
    let page = page("reference/metrics.md");
    let documented = column(&rows(&page, "Counters"), 0);
    let counters = Counters::default();
    for debug in
        [format!("{counters:?}"), format!("{:?}", gossip::report::Counters::from(&counters))]
    {
        assert_eq!(documented, fields(&debug).into_iter().map(str::to_owned).collect());
    }
    assert_eq!(
        column(&rows(&page, "Rejected datagrams"), 0),
        variants("Reject").into_keys().collect()
    );
}

#[test]
fn every_metric_is_documented() {
    let page = page("reference/metrics.md");
    let source = fs::read_to_string(root().join("gossip/src/metrics/gather.rs")).unwrap();
    let names = source.split("\"gossip_").skip(1).filter_map(|rest| rest.split('"').next());
    let exported: BTreeSet<_> = names.map(str::to_owned).collect();
    let documented = column(&rows(&page, "Metrics\n"), 0);
    let unknown: Vec<_> = documented.difference(&exported).collect();
    assert!(unknown.is_empty(), "no node exports {unknown:?}");
    // The last row stands for the counters that have no row of their own.
    let counters = column(&rows(&page, "Counters"), 0);
    for name in exported.difference(&documented) {
        let counter = name.strip_suffix("_total");
        assert!(counter.is_some_and(|counter| counters.contains(counter)), "{name} is missing");
    }
}

#[test]
fn every_setting_of_a_node_is_documented() {
    let source = fs::read_to_string(root().join("gossip/src/handle/builder.rs")).unwrap();
    let methods =
        source.lines().filter_map(|line| line.strip_prefix("    pub fn ")?.split_once('('));
    let mut settings: BTreeSet<_> = methods.map(|(name, _)| name.to_owned()).collect();
    // These set protocol settings, or are for tests.
    for other in ["configure", "voters", "lease", "faults"] {
        assert!(settings.remove(other), "{other}");
    }
    let page = page("reference/node-settings.md");
    assert_eq!(column(&rows(&page, "Address, disk and process"), 0), settings);
}

#[test]
fn every_name_in_the_map_from_rule_to_test_exists() {
    let map = fs::read_to_string(root().join("testing/rules.md")).unwrap();
    let mut sources = Vec::new();
    for folder in
        ["gossip", "gossipd", "fencing-gate", "testing/sim", "testing/fuzz", "testing/mixed"]
    {
        collect(&root().join(folder), &mut sources);
    }
    let rows = map.lines().filter(|line| line.starts_with('|'));
    let names: BTreeSet<&str> =
        rows.flat_map(|row| code(row.trim_matches('|').split_once('|').unwrap().1)).collect();
    assert!(names.len() > 100, "only {} names found: are they still read?", names.len());
    let exists = |name: &str| {
        // An ellipsis stands for the rest of several names. Mutants of the models are variants or
        // strings.
        let function = match name.strip_suffix('…') {
            Some(start) => format!("fn {start}"),
            None => format!("fn {name}("),
        };
        let word = |source: &str| {
            source.match_indices(name).any(|(at, _)| {
                let around =
                    [source[..at].chars().next_back(), source[at + name.len()..].chars().next()];
                around.into_iter().flatten().all(|c| !c.is_alphanumeric() && c != '_')
            })
        };
        let is_test = name.contains('_');
        sources.iter().any(|source| if is_test { source.contains(&function) } else { word(source) })
    };
    let missing: Vec<_> = names.into_iter().filter(|name| !exists(name)).collect();
    assert!(missing.is_empty(), "testing/rules.md names what is not there: {missing:?}");
}

#[test]
fn the_manual_shows_the_test_of_a_paused_leader_as_it_runs() {
    assert!(page("how-to/test.md").contains(include_str!("paused_leader.rs")));
}

#[test]
fn the_blocks_of_the_tutorial_add_up_to_the_tested_program() {
    let page = page("tutorial-leases.md");
    let blocks: Vec<_> =
        page.split("```").filter_map(|block| block.strip_prefix("rust\n")).collect();
    assert_eq!(blocks.join("\n"), include_str!("tutorial.rs"));
}

#[test]
fn the_test_of_the_tutorial_fails_without_the_gate() {
    let output = Command::new(std::env::current_exe().unwrap())
        .args(["--exact", "tutorial::a_former_leader_cannot_write", "--nocapture"])
        .env("NO_GATE", "1")
        .output()
        .unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(errors.contains("a former leader wrote"), "{errors}");
}
