//! What a running cluster does while nothing happens, while its store is away, and during rolling
//! updates.

use std::fs;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;
use servers::kubelet::list;
use servers::wait_until;

use super::subject::{Row, Subject, summary};
use crate::control_plane::ControlPlane;
use crate::deployment::Deployment;

const IDLE: Duration = Duration::from_mins(1);
/// Five voters read every tenth of the grace period. The window may catch one more read of each.
const IDLE_READS_MAX: usize = 5 * 11;
const OUTAGE: Duration = Duration::from_secs(45);

/// Counts requests in the API server's audit log.
pub(super) fn idle(
    mut deployment: Deployment,
    plane: &ControlPlane,
    replicas: usize,
) -> Result<Vec<Row>> {
    deployment.scale_up(replicas)?;
    deployment.voters()?;
    deployment.holder()?;
    // If later pods allow a better spread, the voters change once more after 10 s.
    sleep(Duration::from_secs(15));
    let requests = || -> Result<(usize, usize)> {
        let log = fs::read_to_string(plane.api.audit_log())?;
        let namespace = format!("\"namespace\":\"{}\"", deployment.namespace);
        let own = log.lines().filter(|line| line.contains(&namespace));
        let verbs: Vec<Value> = own
            .filter_map(|line| serde_json::from_str::<Value>(line).ok())
            .map(|event| event["verb"].clone())
            .collect();
        let reads = verbs.iter().filter(|verb| *verb == "get").count();
        Ok((reads, verbs.len() - reads))
    };
    let before = requests()?;
    ensure!(before.1 > 0, "the audit log lacks the writes of the start");
    sleep(IDLE);
    let after = requests()?;
    let (reads, writes) = (after.0 - before.0, after.1 - before.1);
    Ok(vec![Row {
        case: format!("nothing happens for {} s, {replicas} pods", IDLE.as_secs()),
        measured: format!("{writes} writes, {reads} reads"),
        target: Some((
            "no write, and only voters read".to_owned(),
            writes == 0 && reads <= IDLE_READS_MAX,
        )),
    }])
}

/// Pauses the API server and etcd. Halfway through, the host of a pod that is not the holder goes
/// silent.
pub(super) fn outage(
    mut deployments: [(Subject, Deployment); 2],
    plane: &ControlPlane,
) -> Result<Vec<Row>> {
    let mut holders = Vec::new();
    for (_, deployment) in &mut deployments {
        deployment.scale_up(3)?;
    }
    for (_, deployment) in &deployments {
        deployment.voters()?;
        holders.push(deployment.holder()?);
    }
    // The worst moment is just before the voters' next read, which comes 6 s after their last
    // write.
    sleep(Duration::from_millis(5500));
    plane.pause()?;
    let end = Instant::now() + OUTAGE;
    sleep(OUTAGE / 2);
    let mut detections = Vec::new();
    for ((_, deployment), holder) in deployments.iter_mut().zip(&holders) {
        let victim = deployment
            .pods
            .iter()
            .find(|pod| pod.name != holder.pod)
            .context("one pod only")?
            .name
            .clone();
        let start = Instant::now();
        let _silent = deployment.cut_off(|pod| pod.name == victim)?;
        let dropped = || {
            for pod in &deployment.pods {
                ensure!(
                    list(&pod.ask("/v1/pool")?["members"]).all(|member| member["node"] != victim),
                    "{} lists it",
                    pod.name
                );
            }
            Ok(start.elapsed())
        };
        detections.push(wait_until("the pools drop a silent pod", OUTAGE / 4, dropped)?);
    }
    sleep(end.saturating_duration_since(Instant::now()));
    plane.resume()?;

    let mut rows = Vec::new();
    for (((subject, deployment), holder), detection) in
        deployments.iter_mut().zip(holders).zip(detections)
    {
        // New voters show that the store is in use again.
        deployment.scale_up(3)?;
        deployment.voters()?;
        let kept = deployment.holder()? == holder;
        let lease = if kept { "the lease went on" } else { "the lease ended" };
        rows.push(Row {
            case: format!("{subject}: the store is away for {} s, 3 pods", OUTAGE.as_secs()),
            measured: format!(
                "{lease}; meanwhile the pools dropped a silent pod in {}",
                summary(vec![detection])
            ),
            target: Some(("no lease ends, and detection goes on".to_owned(), kept)),
        });
    }
    Ok(rows)
}

pub(super) fn updates(mut deployment: Deployment, updates: usize) -> Result<Vec<Row>> {
    deployment.scale_up(3)?;
    deployment.voters()?;
    for update in 1..=updates {
        deployment
            .roll()
            .and_then(|()| deployment.holder())
            .with_context(|| format!("update {update}"))?;
    }
    deployment.voters()?;
    deployment.holder()?;
    let (terms, writes) = deployment.gate.counts();
    Ok(vec![Row {
        case: format!("{updates} rolling updates of 3 pods, {} names", deployment.started),
        measured: format!(
            "{terms} holders, {writes} writes, none refused; without a holder: {}",
            summary(deployment.gate.gaps())
        ),
        target: Some(("never two holders, and no token goes back".to_owned(), true)),
    }])
}
