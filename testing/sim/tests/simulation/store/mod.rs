//! Clusters whose views are decided in an external store (`docs/design/store-protocol.md`).

mod auto_voters;
mod ended_voters;
mod executions;
mod misconfigured;
mod random;
mod recovery;
mod slow;
mod targets;

use std::time::Duration;

use gossip::{Config, ConfigBuilder};
use gossip_sim::network::Rule;
use gossip_sim::pods::Pods;
use gossip_sim::{Nanos, SECOND};

/// The shortest grace period that the default lease length allows.
const GRACE: Nanos = 10 * SECOND;

fn defaults() -> ConfigBuilder {
    Config::builder("sim")
}

fn with_grace(grace: Nanos) -> Config {
    let grace = if grace == Nanos::MAX { Duration::MAX } else { Duration::from_nanos(grace) };
    defaults().store_grace(grace).build().expect("valid")
}

/// Starts `running` of `hosts` pods, the first one ahead of the others, and waits until they have
/// chosen their voters.
fn cluster(config: Config, running: usize, hosts: usize, seed: u64) -> Pods {
    let mut pods = Pods::new(config, hosts, seed);
    settle(&mut pods, running);
    pods
}

fn settle(pods: &mut Pods, running: usize) {
    pods.start(0);
    pods.run_for(SECOND / 2);
    (1..running).for_each(|host| pods.start(host));
    let voters = [5, 3, 1].into_iter().find(|&count| count <= running);
    within(pods, 20 * SECOND, "the voters are chosen", |pods| Some(pods.voters().len()) == voters);
    pods.run_for(2 * SECOND);
}

/// Runs until `done` holds, and returns how long that took. Fails after `limit`, or if an invariant
/// was violated.
#[track_caller]
fn within(pods: &mut Pods, limit: Nanos, what: &str, done: impl Fn(&Pods) -> bool) -> Nanos {
    let took = pods.run_until(limit, done);
    assert_eq!(pods.violation, None);
    took.unwrap_or_else(|| panic!("not within {} s: {what}", limit as f64 / 1e9))
}

#[track_caller]
fn has_holder_within(pods: &mut Pods, limit: Nanos) -> Nanos {
    within(pods, limit, "the lease has a holder", |pods| pods.holder().is_some())
}

/// Blocks UDP between these hosts and all others.
fn cut_off(pods: &mut Pods, hosts: &[usize]) {
    pods.world.network.rules.push((0, Rule::Partition(hosts.to_vec())));
}

fn node(pods: &Pods, host: usize) -> &gossip::core::Node {
    pods.world.hosts[host].node.as_ref().expect("it runs")
}

fn force_takeover(pods: &mut Pods, host: usize) -> Result<(), gossip::error::CommandError> {
    let now = pods.world.hosts[host].now(pods.world.now);
    let outcome = pods.world.hosts[host].node.as_mut().expect("it runs").force_takeover(now);
    pods.drain(host);
    outcome
}

fn status(pods: &Pods, host: usize) -> gossip::store::StoreStatus {
    node(pods, host)
        .store_status(pods.world.hosts[host].now(pods.world.now))
        .expect("it has a store")
}
