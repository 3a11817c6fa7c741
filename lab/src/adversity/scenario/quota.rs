//! A scenario in which hosts get only a small share of a CPU, like containers with a quota.

use std::time::Duration;

use super::{Claim, Scenario, Stage};
use crate::adversity::fleet::{Cgroup, Helper, State, Throttling, Trouble, interrupt};
use crate::adversity::observe::holder;

const QUOTA: Duration = Duration::from_millis(5);
const PERIOD: Duration = Duration::from_millis(100);
const LASTS_S: f64 = 30.0;
const VOTERS: usize = 5;
const TROUBLE: &str = "CPU quota";

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "cpu-quota",
            "three nodes, a voter that holds a lease among them, each share 5 ms of CPU time in \
             every 100 ms with a busy process, for 30 s, as in a container with a quota of 5 %; \
             all others want the lease",
            vec![
                Claim::quota_bites(0.5),
                Claim::mistakes_end_within_s(2.0),
                Claim::recovers_within_s(5.0),
                Claim::lease_used(1),
            ],
            cpu_quota,
        )
        .uncontested(),
    ]
}

/// The nodes that get a quota: one voter, and the last two nodes that are not voters.
fn starved(nodes: usize) -> Vec<usize> {
    let voters = VOTERS.min(nodes);
    let others = voters.max(nodes.saturating_sub(2))..nodes;
    [voters - 1].into_iter().chain(others).collect()
}

fn cpu_quota(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let starved = starved(stage.nodes());
    if stage.has_verdicts() {
        stage.want_lease(starved[0]);
        stage.wait_until(10.0, |stage| holder(stage.log()).is_some());
        stage.wait(1.0);
    }
    match confine(stage, &starved) {
        Ok(containers) => {
            stage.starve(TROUBLE, &starved);
            for_a_while(stage, |stage| stage.wait(1.0));
            for (&node, container) in starved.iter().zip(&containers) {
                stage.throttled(
                    node,
                    container.group.kind().to_owned(),
                    container.group.throttling()?,
                );
            }
        }
        Err(why) => {
            stage.starve(TROUBLE, &starved);
            by_signals(stage, &starved, &format!("SIGSTOP and SIGCONT, because of this: {why:#}"))?;
        }
    }
    stage.trouble(TROUBLE, false);
    stage.settle()?;
    Ok(())
}

/// A control group with a quota, and the busy process in it. The process is dropped first, so that
/// the group can be removed.
struct Container {
    _busy: Trouble,
    group: Cgroup,
}

/// Puts each of these nodes into a container.
fn confine(stage: &mut Stage, nodes: &[usize]) -> anyhow::Result<Vec<Container>> {
    let own = std::process::id();
    // Create all groups before using any. If one fails, all nodes are limited in another way.
    let groups = nodes
        .iter()
        .map(|node| Cgroup::new(&format!("adversity-{own}-n{}", node + 1), QUOTA, PERIOD))
        .collect::<anyhow::Result<Vec<_>>>()?;
    let mut containers = Vec::new();
    for (&node, group) in nodes.iter().zip(groups) {
        // The busy process ends by itself long after the scenario, in case the harness does not end
        // it.
        let busy = stage.fleet().helper(Some(node), &Helper::Busy { seconds: 2.0 * LASTS_S })?;
        group.take(busy.id())?;
        if let Some(pid) = stage.fleet().pid(node) {
            group.take(pid)?;
        }
        containers.push(Container { _busy: busy, group });
    }
    Ok(containers)
}

fn for_a_while(stage: &mut Stage, mut step: impl FnMut(&mut Stage)) {
    let begun = stage.now();
    while stage.now() - begun < LASTS_S && !interrupt::happened() {
        if stage.has_verdicts() {
            for node in stage.fleet().in_state(State::Running) {
                stage.want_lease(node);
            }
        }
        step(stage);
    }
}

/// Limits the nodes by signals: in each period they run for the quota and are stopped for the rest.
/// There are no busy processes, as they would not take time away from the nodes here.
fn by_signals(stage: &mut Stage, nodes: &[usize], means: &str) -> anyhow::Result<()> {
    let mut counts = vec![Throttling::default(); nodes.len()];
    let mut failed = Ok(());
    for_a_while(stage, |stage| {
        for (&node, count) in nodes.iter().zip(&mut counts) {
            if stage.fleet().in_state(State::Running).contains(&node) {
                count.periods += 1;
                failed = std::mem::replace(&mut failed, Ok(())).and(stage.fleet().stop(node));
            }
        }
        stage.wait((PERIOD - QUOTA).as_secs_f64());
        for (&node, count) in nodes.iter().zip(&mut counts) {
            if stage.fleet().in_state(State::Paused).contains(&node) {
                count.throttled += u64::from(stage.fleet().is_stopped(node));
                failed = std::mem::replace(&mut failed, Ok(())).and(stage.fleet().go_on(node));
            }
        }
        stage.wait(QUOTA.as_secs_f64());
    });
    failed?;
    for (&node, count) in nodes.iter().zip(counts) {
        stage.throttled(node, means.to_owned(), count);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_voter_and_two_others_starve_and_never_a_majority_of_voters() {
        assert_eq!(starved(20), [4, 18, 19]);
        for nodes in 3..=32 {
            let starved = starved(nodes);
            let voters = starved.iter().filter(|node| **node < VOTERS).count();
            assert!(
                voters == 1 && starved.len() <= 3 && starved.iter().all(|node| *node < nodes),
                "{nodes}"
            );
        }
    }
}
