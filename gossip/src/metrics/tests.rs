#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

use std::collections::BTreeSet;
use std::time::Duration;

use super::Metrics;
use super::{Kind, Metric};
use crate::core::{Node, Now};
use crate::metrics::Counters;

fn node() -> Node {
    Node::for_test(Now::from(Duration::ZERO), "a \"b\"\\c")
}

#[test]
fn the_text_is_what_prometheus_reads() {
    let metrics = node().metrics(Now::from(Duration::from_secs(1)));
    let text = metrics.to_string();
    assert!(
        text.contains("\ngossip_info{cluster_name=\"demo\",node=\"a \\\"b\\\"\\\\c\",version=\""),
        "{text}"
    );
    assert!(
        text.contains("\n# TYPE gossip_standing gauge\ngossip_standing{standing=\"unvoted\"} 1\n"),
        "{text}"
    );
    let helped: Vec<&str> = text.lines().filter(|line| line.starts_with("# HELP")).collect();
    let names: BTreeSet<&str> = metrics.iter().map(|metric| metric.name).collect();
    assert_eq!(helped.len(), names.len(), "samples of one name are adjacent");
    for Metric { name, kind, .. } in &metrics {
        assert_eq!(*kind == Kind::Counter, name.ends_with("_total"), "{name}");
    }
}

/// Fails if a counter is added without a metric.
#[test]
fn every_counter_is_exported() {
    let counted = |counters: &Counters| {
        let mut all = super::gather::Collector::default();
        super::gather::collect_counters(&mut all, counters);
        all.finish("demo", "n1")
    };
    let none = counted(&Counters::default());
    let names = format!("{:?}", Counters::default());
    let fields: Vec<&str> = names
        .split(['{', ','])
        .filter_map(|field| Some(field.split_once(": ")?.0.trim()))
        .collect();
    let exported =
        none.iter().filter(|metric| metric.name != "gossip_datagrams_rejected_total").count();
    assert_eq!(exported, fields.iter().filter(|field| **field != "rejected").count(), "{fields:?}");
    let mut every = Counters::default();
    crate::wire::Reject::ALL.into_iter().for_each(|reason| every.reject(reason));
    let refused = counted(&every);
    let refused = refused.iter().filter(|metric| metric.name == "gossip_datagrams_rejected_total");
    assert_eq!(refused.map(|metric| metric.value).sum::<f64>(), every.rejected_all() as f64);
}

#[test]
fn the_samples_of_two_nodes_do_not_collide() {
    let own = node().metrics(Now::from(Duration::from_secs(1)));
    let unlabelled = own.iter().map(|it| Metric { labels: it.labels[2..].to_vec(), ..it.clone() });
    let other = Metrics::of_node("wan", "b", unlabelled.collect());
    let both = Metrics::from_iter([own, other]);
    let series = BTreeSet::from_iter(both.iter().map(|it| (it.name, &it.labels)));
    assert_eq!(series.len(), both.iter().len());
    let text = both.to_string();
    assert!(text.contains("\ngossip_members{cluster_name=\"wan\",node=\"b\"} 1\n"), "{text}");
    assert_eq!(text.matches("# TYPE gossip_members gauge").count(), 1);
}
