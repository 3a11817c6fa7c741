//! What gossip must reach, and whether it does.

use crate::cluster::{GOSSIP, System};
use crate::figures::{Figure, Figures, Value};

/// A lease of one second is endangered if less than this is left of it.
const LEASE_LEFT_MIN_MS: u64 = 500;

/// What was measured, and whether it meets the requirement. `None` if the workloads for it were not
/// run.
type Outcome = Option<(String, bool)>;

/// The table in Markdown, and whether any requirement is missed.
pub fn table(figures: &Figures) -> (String, bool) {
    use Figure::*;
    let rows = [
        (Join.title(), "2 s", at_most(figures, Join, 2.0)),
        (
            "… against chitchat at its best".into(),
            "3 times as fast",
            faster_than_best(figures, 3.0),
        ),
        (FarJoin.title(), "15 s", at_most(figures, FarJoin, 15.0)),
        (Spread.title(), "0.5 s", at_most(figures, Spread, 0.5)),
        ("… against chitchat at equal traffic".into(), "sooner", sooner_at_equal_traffic(figures)),
        (
            BurstTraffic.title(),
            "no more than chitchat at equal delay",
            at_equal_delay(figures, BurstTraffic),
        ),
        (
            BurstCpu.title(),
            "no more than chitchat at equal delay",
            at_equal_delay(figures, BurstCpu),
        ),
        ("memory for 10 MB of state".into(), "30 MB", at_most(figures, Memory, 30.0)),
        ("time at ten times the state".into(), "12 times", growth(figures, Join, LargeJoin, 12.0)),
        (
            "memory at ten times the state".into(),
            "12 times",
            growth(figures, Memory, LargeMemory, 12.0),
        ),
        (
            "during all of these".into(),
            "no false suspicion, and half of a lease of 1 s left",
            health(figures),
        ),
    ];
    let mut table =
        String::from("| workload | required | measured | result |\n| --- | --- | --- | --- |\n");
    for (title, required, outcome) in &rows {
        let (measured, result) = match outcome {
            Some((measured, true)) => (measured.as_str(), "met"),
            Some((measured, false)) => (measured.as_str(), "**missed**"),
            None => ("", "not measured"),
        };
        table += &format!("| {title} | {required} | {measured} | {result} |\n");
    }
    (table, rows.iter().any(|(_, _, outcome)| matches!(outcome, Some((_, false)))))
}

fn at_most(figures: &Figures, figure: Figure, bound: f64) -> Outcome {
    let ours = figures.get(figure, GOSSIP)?;
    Some((figure.show(ours), ours.is_at_most(bound)))
}

fn growth(figures: &Figures, small: Figure, large: Figure, bound: f64) -> Outcome {
    let small = figures.get(small, GOSSIP).filter(|small| small.is_exact())?;
    let times = figures.get(large, GOSSIP)?.divided_by(small.number());
    Some((format!("{times} times"), times.is_at_most(bound)))
}

fn faster_than_best(figures: &Figures, bound: f64) -> Outcome {
    let ours = figures.get(Figure::Join, GOSSIP).filter(|ours| ours.is_exact())?;
    let (best, theirs) = least(figures.of_chitchat(Figure::Join))?;
    let times = theirs.divided_by(ours.number());
    Some((format!("{times} times ({}: {theirs} s)", best.name), times.number() >= bound))
}

/// Compares with the quickest run of chitchat, whatever its traffic. Some run must have sent at
/// least as much as gossip.
fn sooner_at_equal_traffic(figures: &Figures) -> Outcome {
    let (ours, traffic) =
        (figures.get(Figure::Spread, GOSSIP)?, figures.get(Figure::SpreadTraffic, GOSSIP)?);
    figures
        .of_chitchat(Figure::SpreadTraffic)
        .find(|(_, theirs)| theirs.number() >= traffic.number())?;
    let (best, theirs) = least(figures.of_chitchat(Figure::Spread))?;
    let their_traffic = figures.get(Figure::SpreadTraffic, best)?;
    let measured =
        format!("{ours} s at {traffic} kB/s ({}: {theirs} s at {their_traffic} kB/s)", best.name);
    Some((measured, ours.is_exact() && ours.number() < theirs.number()))
}

/// Compares with the quickest run of chitchat that is no quicker than gossip. To be as quick, it
/// would need a shorter interval, which costs more.
fn at_equal_delay(figures: &Figures, cost: Figure) -> Outcome {
    let (ours, delay) = (figures.get(cost, GOSSIP)?, figures.get(Figure::Burst, GOSSIP)?);
    let slower =
        figures.of_chitchat(Figure::Burst).filter(|(_, theirs)| delay.is_at_most(theirs.number()));
    let (nearest, their_delay) = least(slower)?;
    let theirs = figures.get(cost, nearest)?;
    let (shown, theirs_shown, name) = (cost.show(ours), cost.show(theirs), nearest.name);
    let measured = format!("{shown} at {delay} s ({name}: {theirs_shown} at {their_delay} s)");
    Some((measured, ours.is_at_most(theirs.number())))
}

fn health(figures: &Figures) -> Outcome {
    let health = figures.health(|_| true)?;
    let measured =
        format!("{} suspicions, at least {} ms left", health.suspicions, health.least_left_ms);
    Some((
        measured,
        health.suspicions + health.leases_lost == 0 && health.least_left_ms >= LEASE_LEFT_MIN_MS,
    ))
}

fn least(runs: impl Iterator<Item = (System, Value)>) -> Option<(System, Value)> {
    runs.min_by(|(_, a), (_, b)| a.number().total_cmp(&b.number()))
}
