//! Scenarios in which a firewall rejects the datagrams of a live lease holder with ICMP "port
//! unreachable".

use anyhow::ensure;

use super::{Claim, Need, Scenario, Stage, writes_in_touch};
use crate::adversity::network::{Impairment, Links};
use crate::adversity::observe::holder;

const FAULT: &str = "holder rejected";
/// Whether the firewall rejects what is sent to the holder, and what the holder sends.
const DIRECTIONS: [(bool, bool); 3] = [(true, true), (true, false), (false, true)];
/// Well below the 0.8 s that a lease of one second has left at least. Changing the rules takes time
/// too.
const BRIEF_S: f64 = 0.25;
const PASSES_MAX_S: f64 = 15.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    let scenarios = [
        Scenario::new(
            "reject-brief",
            "a firewall rejects a holder's datagrams for a quarter of a second: in both \
             directions, inbound and outbound, twice each",
            vec![Claim::leases_kept(), Claim::lease_used(6), Claim::recovers_within_s(2.0)],
            brief,
        ),
        Scenario::new(
            "reject",
            "a firewall rejects a holder's datagrams until another node has the lease: in both \
             directions, inbound and outbound",
            vec![Claim::lease_used(4), writes_in_touch(), Claim::recovers_within_s(2.0)],
            lasting,
        ),
    ];
    let prepare =
        |scenario: Scenario| scenario.needs(Need::Verdicts).needs(Need::Namespaces).ours_only();
    scenarios.map(|scenario| prepare(scenario).uncontested()).into()
}

fn reject(stage: &mut Stage, node: usize, (inbound, outbound): (bool, bool)) -> anyhow::Result<()> {
    let others = 0..stage.nodes();
    let to = others.clone().filter(|_| inbound).map(|other| (other, node));
    let from = others.filter(|_| outbound).map(|other| (node, other));
    let rejected = |links: Links, (from, to)| links.one_way(from, to, Impairment::Reject);
    let links = to.chain(from).fold(Links::fine(stage.nodes()), rejected);
    stage.fault(FAULT, links)
}

fn await_holder(stage: &mut Stage, node: usize) -> anyhow::Result<()> {
    stage.want_lease(node);
    let granted = stage.wait_until(PASSES_MAX_S, |stage| holder(stage.log()) == Some(node));
    ensure!(granted, "n{} was not granted the lease within {PASSES_MAX_S} s", node + 1);
    Ok(())
}

/// Each round has another holder, because observers ignore the refusals of a node that has proved
/// them wrong.
fn holder_in(stage: &Stage, round: usize) -> usize {
    stage.nodes() - 1 - round % stage.nodes()
}

fn brief(stage: &mut Stage) -> anyhow::Result<()> {
    stage.fleet().network().install_firewalls()?;
    stage.form_cluster()?;
    for (round, direction) in DIRECTIONS.repeat(2).into_iter().enumerate() {
        let node = holder_in(stage, round);
        await_holder(stage, node)?;
        stage.wait(1.0);
        reject(stage, node, direction)?;
        stage.wait(BRIEF_S);
        stage.heal(FAULT)?;
        stage.settle()?;
        stage.release_lease(node);
    }
    stage.settle()
}

fn lasting(stage: &mut Stage) -> anyhow::Result<()> {
    stage.fleet().network().install_firewalls()?;
    stage.form_cluster()?;
    await_holder(stage, holder_in(stage, 0))?;
    for (round, direction) in DIRECTIONS.into_iter().enumerate() {
        stage.wait(1.0);
        reject(stage, holder_in(stage, round), direction)?;
        await_holder(stage, holder_in(stage, round + 1))?;
        stage.heal(FAULT)?;
        stage.settle()?;
    }
    Ok(())
}
