//! The alert rules and the queries of the manual, against the figures that members really have, and
//! played by Prometheus's own tool.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use gossip::Node;
use gossip::store::{Store, StoreError, Version};
use gossip::testing::{Network, Outcome};
use serde_json::json;

const ALERTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/alerts");
const RULES: [&str; 2] =
    [include_str!("../../alerts/gossip.rules.yml"), include_str!("../../alerts/leases.rules.yml")];
const CASES: &str = include_str!("../../alerts/gossip.test.yml");
const MANUAL: &str = include_str!("../../../docs/how-to/monitor.md");

/// Only a node with a store has its metrics.
struct Unreachable;

impl Store for Unreachable {
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        Err(StoreError::new("unreachable"))
    }

    async fn swap(&mut self, _: Option<&Version>, _: &[u8]) -> Result<Option<Version>, StoreError> {
        Err(StoreError::new("unreachable"))
    }
}

/// All names of figures in a text.
fn figures(text: &str) -> BTreeSet<&str> {
    let is_part = |c: char| c.is_ascii_lowercase() || c == '_';
    text.split(|c| !is_part(c)).filter(|word| word.starts_with("gossip_")).collect()
}

#[tokio::test(start_paused = true)]
async fn rules_and_queries_name_figures_that_members_have() {
    let network = Network::new(1);
    let one = network.host("one").builder().voters(["one"]).data_dir("data").start().await.unwrap();
    let two = network.host("two").builder().start().await.unwrap();
    let three = network.host("three").attach(Node::builder("other", "three"));
    let three = three.store(Unreachable).start().await.unwrap();
    let _lease = one.acquire("leader").await.unwrap();
    let mut named: BTreeSet<&str> = RULES.iter().flat_map(|rules| figures(rules)).collect();
    named.extend(figures(CASES));
    // Round trips and clocks are known after some heartbeats.
    for _ in 0..1_000 {
        let text = format!("{}{}", one.metrics().await.unwrap(), three.metrics().await.unwrap());
        named.retain(|name| !figures(&text).contains(name));
        if named.is_empty() {
            two.shutdown().await;
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("no member has {named:?}");
}

#[test]
fn each_rule_rings_when_it_must_and_is_silent_otherwise() {
    for rule in RULES
        .iter()
        .flat_map(|rules| rules.lines())
        .filter_map(|line| line.trim().strip_prefix("- alert: "))
    {
        assert!(
            CASES.contains(&format!("alertname=\"{rule}\"")),
            "{rule} never rings in the cases"
        );
    }
    for query in MANUAL.lines().filter_map(|line| line.strip_prefix("| ")?.split('`').nth(1)) {
        if query.contains("gossip_") && !RULES[0].contains(query) {
            assert!(CASES.contains(&format!("expr: '{query}'")), "no test case has {query}");
        }
    }
    play(&Path::new(ALERTS).join("gossip.test.yml"));
}

/// Each member is restarted in turn, and then one is killed and replaced under another name.
#[tokio::test(start_paused = true)]
#[ignore = "costly: .ci/costly runs it"]
async fn no_rule_fires_in_a_rollout_or_after_a_replacement() -> Outcome {
    const SCRAPES: usize = 50;
    let mut series = BTreeMap::new();
    for (job, voters) in [("plain", &[][..]), ("voting", &["n1", "n2", "n3"])] {
        let network = Network::new(1);
        network.set_time_limit(Duration::from_hours(1));
        let (hosts, mut nodes) = (network.hosts(6), BTreeMap::new());
        let builder =
            |at: usize| hosts[at].builder().voters(voters.iter().copied()).data_dir("data");
        for at in 0..5 {
            nodes.insert(at, builder(at).start().await?);
        }
        let mut lease = None;
        for scrape in 0..SCRAPES {
            match scrape {
                2..12 if scrape % 2 == 0 => {
                    _ = nodes.remove(&(scrape / 2 - 1)).unwrap().leave().await?;
                }
                2..12 => _ = nodes.insert(scrape / 2 - 1, builder(scrape / 2 - 1).start().await?),
                12 => {
                    hosts[4].crash();
                    nodes.remove(&4);
                }
                13 => _ = nodes.insert(5, builder(5).start().await?),
                _ => {}
            }
            // The first member leads, except while it is replaced.
            if !voters.is_empty() && [0, 3].contains(&scrape) {
                lease.replace(nodes[&0].acquire("leader").await?);
            }
            tokio::time::sleep(Duration::from_secs(15)).await;
            for node in nodes.values() {
                for (name, value) in samples(node, job).await {
                    series.entry(name).or_insert_with(|| vec!["stale".to_owned(); SCRAPES])
                        [scrape] = value;
                }
            }
        }
    }
    let input = series.iter().map(|(name, all)| json!({ "series": name, "values": all.join(" ") }));
    let never_fires = json!({
        "expr": r#"count by (alertname, job) (max_over_time(ALERTS{alertstate="firing"}[1h]))"#,
        "eval_time": "12m",
        "exp_samples": [],
    });
    let case = json!({
        "rule_files": [format!("{ALERTS}/*.rules.yml")],
        "evaluation_interval": "15s",
        "tests": [{
            "interval": "15s",
            "input_series": Vec::from_iter(input),
            "promql_expr_test": [never_fires],
        }],
    });
    let file = tempfile::NamedTempFile::new()?;
    fs::write(&file, case.to_string())?;
    play(file.path());
    Ok(())
}

/// The series of a node, with the labels that Prometheus adds, and their values.
async fn samples(node: &Node, job: &str) -> Vec<(String, String)> {
    let (text, id) = (node.metrics().await.unwrap().to_string(), node.id());
    let sample = |line: &str| {
        let (series, value) = line.rsplit_once(' ').unwrap();
        let (name, labels) = series.split_once('{').unwrap_or((series, "}"));
        (format!(r#"{name}{{job="{job}",instance="{id}",{labels}"#), value.to_owned())
    };
    text.lines().filter(|line| !line.starts_with('#')).map(sample).collect()
}

fn play(cases: &Path) {
    let played = Command::new("promtool").args(["test", "rules"]).arg(cases).output();
    match played {
        Ok(output) => {
            assert!(output.status.success(), "{output:?}");
        }
        Err(_) => skip::missing("promtool", "Run .ci/tools."),
    }
}
