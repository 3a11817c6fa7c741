//! The measurements. Each has its own Deployment and thread, and makes one row of a table.

mod failover;
mod recovery;
mod steady;
mod subject;

use std::path::PathBuf;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, anyhow, ensure};
use clap::ValueEnum;

use self::subject::{Row, Subject};
use crate::control_plane::ControlPlane;
use crate::deployment::Deployment;
use crate::network::SERVERS;

#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// What to measure, all at the same time [default: everything]
    groups: Vec<Group>,
    /// How often each failover and each start is measured
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u16).range(1..=100))]
    rounds: u16,
    /// The number of rolling updates
    #[arg(long, default_value_t = 100, value_parser = clap::value_parser!(u16).range(1..=10_000))]
    updates: u16,
    /// The program of lab/peers/kube-lease. Without it, its rows are left out
    #[arg(long, value_name = "FILE")]
    kube_lease_agent: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, ValueEnum)]
enum Group {
    /// The holder's host goes silent
    Failover,
    /// The same for etcdctl lock and kube-lease-manager
    Peers,
    /// Requests while nothing happens
    Idle,
    /// The store is away for 45 s
    Outage,
    /// All voters, all pods or the only voter are lost
    Loss,
    /// The first start, and scaling up from zero
    Start,
    /// Rolling updates
    Updates,
}

type Measurement<'a> = Box<dyn FnOnce() -> Result<Vec<Row>> + Send + 'a>;

pub(crate) fn run(options: &Options) -> Result<()> {
    let groups = if options.groups.is_empty() { Group::value_variants() } else { &options.groups };
    let plane = ControlPlane::start(SERVERS[0])?;
    // The outage must not affect the other rows.
    let second =
        groups.contains(&Group::Outage).then(|| ControlPlane::start(SERVERS[1])).transpose()?;
    // All is applied before anything is measured, since kubectl takes much CPU time.
    let mut measurements = Vec::new();
    for &group in groups {
        let plane = second.as_ref().filter(|_| group == Group::Outage).unwrap_or(&plane);
        measurements.extend(prepare(group, plane, options)?);
    }
    let results = run_all(measurements);

    println!("| case | measured | target |\n| --- | --- | --- |");
    let mut failed = 0;
    for row in results.iter().flatten().flatten() {
        let target = match &row.target {
            Some((target, true)) => format!("{target}: met"),
            Some((target, false)) => format!("{target}: **missed**"),
            None => String::new(),
        };
        failed += usize::from(matches!(row.target, Some((_, false))));
        println!("| {} | {} | {target} |", row.case, row.measured);
    }
    for error in results.iter().filter_map(|result| result.as_ref().err()) {
        failed += 1;
        eprintln!("\nerror: {error:#}");
    }
    ensure!(failed == 0, "{failed} measurements failed or missed their target");
    Ok(())
}

/// Runs the measurements side by side, and reports each on standard error when it has ended.
fn run_all<'a>(measurements: Vec<Measurement<'a>>) -> Vec<Result<Vec<Row>>> {
    let began = Instant::now();
    thread::scope(|scope| {
        let start = |measurement: Measurement<'a>| {
            // So that not all pods start in the same second.
            thread::sleep(Duration::from_millis(500));
            scope.spawn(move || {
                let result = measurement();
                let rows = result.iter().flatten();
                rows.for_each(|row| {
                    eprintln!("after {:.0?}: {}: {}", began.elapsed(), row.case, row.measured);
                });
                result
            })
        };
        // The last one takes longest.
        let threads: Vec<_> = measurements.into_iter().rev().map(start).collect();
        threads
            .into_iter()
            .rev()
            .map(|thread| thread.join().map_err(|_| anyhow!("a thread panicked"))?)
            .collect()
    })
}

fn prepare<'a>(
    group: Group,
    plane: &'a ControlPlane,
    options: &Options,
) -> Result<Vec<Measurement<'a>>> {
    let (rounds, updates) = (usize::from(options.rounds), usize::from(options.updates));
    let mut all: Vec<Measurement<'a>> = Vec::new();
    let mut add =
        |subject: Subject, measure: Box<dyn FnOnce(Deployment) -> Result<Vec<Row>> + Send + 'a>| {
            let (deployment, label) = (subject.apply(plane)?, subject.to_string());
            all.push(Box::new(move || {
                let rows = measure(deployment)
                    .map_err(|error| error.context(format!("{group:?}, {label}")))?;
                Ok(rows
                    .into_iter()
                    .map(|row| Row { case: format!("{label}: {}", row.case), ..row })
                    .collect())
            }));
            anyhow::Ok(())
        };
    let lease_manager = |duration, renew_before| {
        let program = options.kube_lease_agent.clone()?;
        Some(Subject::LeaseManager { program, duration, renew_before })
    };
    match group {
        Group::Failover => {
            for subject in [Subject::Kubernetes, Subject::Etcd] {
                add(subject, Box::new(move |pods| failover::ours(pods, rounds)))?;
            }
        }
        Group::Peers => {
            // Each with its defaults and with its shortest times, and the Lease also with the 15 s
            // of client-go.
            let locks = [10, 2].map(|ttl| Subject::EtcdLock { ttl });
            let leases = [lease_manager(30, 5), lease_manager(15, 5), lease_manager(2, 1)];
            for subject in locks.into_iter().chain(leases.into_iter().flatten()) {
                let ttl = subject.ttl();
                add(subject, Box::new(move |pods| failover::peer(pods, rounds, ttl)))?;
            }
        }
        Group::Idle => {
            for replicas in [5, 15] {
                add(
                    Subject::Kubernetes,
                    Box::new(move |pods| steady::idle(pods, plane, replicas)),
                )?;
            }
        }
        Group::Outage => {
            let on_etcd = Subject::Etcd.apply(plane)?;
            all.push({
                let on_kubernetes = Subject::Kubernetes.apply(plane)?;
                Box::new(move || {
                    steady::outage(
                        [(Subject::Kubernetes, on_kubernetes), (Subject::Etcd, on_etcd)],
                        plane,
                    )
                })
            });
        }
        Group::Loss => {
            add(Subject::Kubernetes, Box::new(recovery::all_voters))?;
            add(Subject::Kubernetes, Box::new(recovery::all_pods))?;
            add(Subject::Etcd, Box::new(recovery::all_pods))?;
            for (replicas, grace) in [(1, None), (2, None), (1, Some(15)), (2, Some(15))] {
                add(
                    Subject::Kubernetes,
                    Box::new(move |pods| recovery::only_voter(pods, replicas, grace)),
                )?;
            }
        }
        Group::Start => {
            for subject in [Subject::Kubernetes, Subject::Etcd] {
                add(subject, Box::new(move |pods| recovery::start(pods, rounds)))?;
            }
        }
        Group::Updates => {
            add(Subject::Kubernetes, Box::new(move |pods| steady::updates(pods, updates)))?;
        }
    }
    Ok(all)
}
