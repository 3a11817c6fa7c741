//! The alert rules and the queries of the manual, against the figures that members really have, and
//! played by Prometheus's own tool.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use gossip::Node;
use gossip::store::{Store, StoreError, Version};
use gossip::testing::Network;

const RULES: [&str; 2] =
    [include_str!("../../alerts/gossip.rules.yml"), include_str!("../../alerts/leases.rules.yml")];
const CASES: &str = include_str!("../../alerts/gossip.test.yml");
const MANUAL: &str = include_str!("../../../docs/reference/alerts.md");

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
    let alerts = Path::new(env!("CARGO_MANIFEST_DIR")).join("alerts");
    assert!(fs::exists(alerts.join("gossip.test.yml")).unwrap());
    let played = Command::new("promtool")
        .current_dir(alerts)
        .args(["test", "rules", "gossip.test.yml"])
        .output();
    match played {
        Ok(output) => {
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
        }
        Err(_) => skip::missing("promtool", "Run .ci/tools."),
    }
}
