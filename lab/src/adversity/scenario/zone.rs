//! Scenarios in which a whole zone or region is lost at once.

use std::time::Duration;

use super::{Claim, Need, Scenario, Stage};
use crate::adversity::fleet::Launch;
use crate::adversity::network::{Impairment, Links};
use crate::adversity::observe::holder;

/// The nodes are spread over this many zones or regions in turn.
const ZONES: usize = 3;
/// How long a new cluster may take until its traffic is that of an idle one.
const WARM_UP_S: f64 = 10.0;
/// How long the traffic is watched before a zone is lost, and afterwards.
const BEFORE_S: f64 = 5.0;
const AFTER_S: f64 = 15.0;
/// The delay in one direction between two regions, in milliseconds.
const DELAYS_MS: [[u64; ZONES]; ZONES] = [[0, 40, 75], [40, 0, 115], [75, 115, 0]];
/// How long to wait for a grant. The claim is stricter.
const GRANT_MAX_S: f64 = 15.0;

pub(super) fn scenarios() -> Vec<Scenario> {
    vec![
        with_voters(
            "zone",
            "a third of the nodes (60 by default), with one of five voters, gets SIGKILL at once \
             while a survivor holds a lease",
            zone,
        ),
        with_voters("zone-silent", "as zone, but the hosts of the victims are silent", silent_zone),
        without_voters("zone-no-voters", "as zone, in a cluster without voters", zone),
        without_voters(
            "zone-silent-no-voters",
            "as zone-silent, in a cluster without voters",
            silent_zone,
        ),
        Scenario::new(
            "regions",
            "24 nodes in three regions with round trips of 80, 150 and 230 ms, and a voter in \
             each; each region in turn goes silent while one of its nodes holds the lease",
            vec![Claim::lease_passes_within_s(4.0)],
            regions,
        )
        .nodes(24)
        .uncontested()
        .ours_only()
        .needs(Need::Verdicts)
        .needs(Need::Network(Impairment::Delay(Duration::from_millis(DELAYS_MS[1][2]))))
        .launched(|launch| launch.voters = ZONES),
    ]
}

type Script = fn(&mut Stage) -> anyhow::Result<()>;

fn with_voters(name: &'static str, about: &'static str, script: Script) -> Scenario {
    let claims =
        [Claim::declared_dead_within_s(5.0), Claim::no_survivor_dead(), Claim::leases_kept()];
    mass_failure(name, about, &claims, script).launched(light_launch)
}

fn without_voters(name: &'static str, about: &'static str, script: Script) -> Scenario {
    mass_failure(name, about, &[Claim::detected_within_s(5.0, 5.0)], script).ours_only().launched(
        |launch| {
            light_launch(launch);
            launch.voters = 0;
        },
    )
}

fn mass_failure(
    name: &'static str,
    about: &'static str,
    claims: &[Claim],
    script: Script,
) -> Scenario {
    let traffic = [Claim::busiest_second_within(8.0), Claim::failure_costs_kb(60.0, 200)];
    Scenario::new(name, about, [claims, &traffic].concat(), script)
        .default_nodes(60)
        .uncontested()
        .needs(Need::Namespaces)
}

/// Starts the nodes so that observing them costs little: they do not print the opinions of others,
/// and only voters have a disk.
fn light_launch(launch: &mut Launch) {
    launch.disks = false;
    // The harness has to kill and measure on time, however busy the nodes are.
    launch.nice = 10;
    // The cluster uses the newest protocol, as one does that has run for a while.
    launch.options = &["--raise-after", "1s"];
    // The script needs the lines of the last survivor, which takes the lease. The last node may be
    // a victim.
    launch.spooled = launch.nodes - 2;
}

fn silent_zone(stage: &mut Stage) -> anyhow::Result<()> {
    stage.fleet().network().silence_dead_hosts()?;
    zone(stage)
}

fn zone(stage: &mut Stage) -> anyhow::Result<()> {
    let mut meter = stage.fleet().network().meter()?;
    stage.form_cluster()?;
    let (lost, survivors): (Vec<usize>, Vec<usize>) =
        (0..stage.nodes()).partition(|node| node % ZONES == 2);
    if stage.has_verdicts() && stage.fleet().voters() > 0 {
        stage.want_lease(survivors[survivors.len() - 1]);
        stage.wait_until(GRANT_MAX_S, |stage| holder(stage.log()).is_some());
    }
    stage.wait(WARM_UP_S);
    stage.watch_traffic(&mut meter, &survivors, BEFORE_S)?;
    stage.kill_at_once(&lost)?;
    stage.watch_traffic(&mut meter, &survivors, AFTER_S)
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
