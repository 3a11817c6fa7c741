//! One Deployment, from its first start to the loss of a zone.

use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use servers::wait_until;

use crate::control_plane::ControlPlane;
use crate::deployment::{Deployment, TIMEOUT};
use crate::network::SERVERS;
use crate::pod::Pod;

pub(crate) fn run(replicas: usize) -> Result<()> {
    let mut plane = ControlPlane::start(SERVERS[0])?;
    let mut deployment = Deployment::apply(&plane)?;
    println!(
        "The API server has accepted the Secret and the manifest, at the restricted Pod Security \
         level."
    );

    println!("\n{replicas} pods start, exactly as the manifest has them.");
    let start = Instant::now();
    deployment.scale_up(replicas)?;
    let leading = || {
        let line = |pod: &Pod| {
            let log = pod.log("leader");
            Some(format!("{}: {}", pod.name, log.lines().find(|line| line.starts_with("leading"))?))
        };
        deployment.pods.iter().find_map(line).context("no pod leads")
    };
    let line = wait_until("a pod leads", TIMEOUT, leading).with_context(|| deployment.logs())?;
    println!("  after {:.1?}, {line}", start.elapsed());
    print_voters(&deployment)?;

    println!("\nA rolling update makes their program a writer behind a fencing gate.");
    deployment.use_writer()?;
    deployment.roll()?;
    print_voters(&deployment)?;
    let holder = deployment.holder()?;
    println!("  {} writes with token {}", holder.pod, holder.token.context("no token")?.1);

    println!("\nThe API server is killed and started again.");
    let start = Instant::now();
    plane.api.restart()?;
    ensure!(deployment.holder()? == holder, "the lease has ended:{}", deployment.logs());
    println!("  it was away for {:.1?}, and {} has kept the lease", start.elapsed(), holder.pod);

    let zone = deployment
        .pods
        .iter()
        .find(|pod| pod.name == holder.pod)
        .context("the holder is gone")?
        .zone;
    println!(
        "\nZone {zone}, which has the holder, loses its network. Its pods still run, and can \
         reach the gate."
    );
    let start = Instant::now();
    let lost = deployment.cut_off(|pod| pod.zone == zone)?;
    let next = deployment.holder()?;
    println!(
        "  after {:.1?}, {} writes with token {}",
        next.first_write - start,
        next.pod,
        next.token.context("no token")?.1
    );
    deployment.zones.retain(|other| *other != zone);
    deployment.scale_up(replicas)?;
    println!("  the other zones get new pods");
    print_voters(&deployment)?;
    ensure!(deployment.holder()? == next, "the lease has ended:{}", deployment.logs());
    drop(lost);

    println!(
        "\nThe gate has admitted {} writes and refused none: no two holders wrote at once.",
        deployment.gate.counts().1
    );
    Ok(())
}

fn print_voters(deployment: &Deployment) -> Result<()> {
    let names = deployment.voters()?;
    let voters = deployment.pods.iter().filter(|pod| names.contains(&pod.name));
    let voters: Vec<_> = voters.map(|pod| format!("{} (zone {})", pod.name, pod.zone)).collect();
    println!("  voters: {}", voters.join(", "));
    Ok(())
}
