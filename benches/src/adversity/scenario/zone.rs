//! Scenarios in which a whole zone or region is lost at once.

use std::time::Duration;

use super::{Claim, Need, Scenario, Stage};
use crate::adversity::network::{Impairment, Links};
use crate::adversity::observe::holder;

/// The nodes are spread over this many zones or regions in turn.
const ZONES: usize = 3;
/// How long the traffic is watched before a zone is lost, and afterwards.
const BEFORE_S: f64 = 5.0;
const AFTER_S: f64 = 20.0;
/// The delay in one direction between two regions, in milliseconds.
const DELAYS_MS: [[u64; ZONES]; ZONES] = [[0, 40, 75], [40, 0, 115], [75, 115, 0]];
/// How long to wait for a grant. The claim is stricter.
const GRANT_MAX_S: f64 = 15.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        Scenario::new(
            "zone",
            "60 nodes; a third of them, with one of five voters, gets SIGKILL at once",
            vec![Claim::declared_dead_within_s(5.0), Claim::busiest_second_within(8.0), Claim::leases_kept()],
            zone,
        )
        .nodes(60)
        .uncontested()
        .needs(Need::Namespaces),
        Scenario::new(
            "regions",
            "24 nodes in three regions with round trips of 80, 150 and 230 ms, and a voter in each; each region in turn \
             goes silent while one of its nodes holds the lease",
            vec![Claim::lease_passes_within_s(4.0)],
            regions,
        )
        .nodes(24)
        .uncontested()
        .ours_only()
        .needs(Need::Verdicts)
        .needs(Need::Network(Impairment::Delay(Duration::from_millis(DELAYS_MS[1][2]))))
        .called(|call| call.voters = ZONES),
    ]
}

fn zone(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let (lost, survivors): (Vec<usize>, Vec<usize>) = (0..stage.nodes()).partition(|node| node % ZONES == 2);
    if stage.has_verdicts() {
        stage.want_lease(survivors[survivors.len() - 1]);
        stage.wait_until(GRANT_MAX_S, |stage| holder(stage.log()).is_some());
    }
    stage.watch_traffic(&survivors, BEFORE_S);
    stage.kill_at_once(&lost)?;
    stage.watch_traffic(&survivors, AFTER_S);
    Ok(())
}

fn regions(stage: &mut Stage) -> anyhow::Result<()> {
    let nodes = stage.nodes();
    let pairs = (0..nodes).flat_map(|from| (0..nodes).map(move |to| (from, to)));
    let distant = pairs.filter(|(from, to)| from % ZONES != to % ZONES);
    stage.set_links(distant.fold(Links::fine(nodes), |links, (from, to)| {
        let delay = Duration::from_millis(DELAYS_MS[from % ZONES][to % ZONES]);
        links.one_way(from, to, Impairment::Delay(delay))
    }))?;
    stage.form_cluster()?;
    // These nodes do not vote. Each takes the lease over from the one before.
    let candidate = |region: usize| ZONES + region % ZONES;
    stage.want_lease(candidate(0));
    stage.wait_until(GRANT_MAX_S, |stage| holder(stage.log()).is_some());
    for region in 0..ZONES {
        stage.want_lease(candidate(region + 1));
        stage.wait(BEFORE_S);
        let lost: Vec<usize> = (region..nodes).step_by(ZONES).collect();
        // A lost region is silent. The host of a killed process would refuse datagrams.
        lost.iter().try_for_each(|node| stage.stop(*node))?;
        stage.wait_until(GRANT_MAX_S, |stage| holder(stage.log()) == Some(candidate(region + 1)));
        stage.wait(BEFORE_S);
        lost.iter().try_for_each(|node| stage.kill(*node))?;
        lost.iter().try_for_each(|node| stage.start(*node))?;
        stage.settle()?;
    }
    Ok(())
}
