//! Scenarios in which the network is partitioned and heals.

use super::{Claim, Need, Scenario, Stage, writes_in_touch};
use crate::adversity::network::{Impairment, Links};

pub(super) fn scenarios() -> Vec<Scenario> {
    let claims = || {
        vec![
            writes_in_touch(),
            Claim::one_view_within_s(2.0),
            Claim::noticed_within_s(2.0),
            Claim::mistakes_end_within_s(1.0),
            Claim::recovers_within_s(2.0),
        ]
    };
    let of_a_majority = [Claim::evicted_return_within_s(1.0), Claim::lease_passes_within_s(4.0)];
    let needs = Need::Network(Impairment::Cut);
    vec![
        Scenario::new(
            "partition-3-2",
            "three fifths of the nodes, three voters of five among them, and the rest, who hold a \
             lease, cannot reach each other for 20 s (10 s in a quick run)",
            [&claims()[..], &of_a_majority].concat(),
            |stage| split(stage, &[3, 2], stage.length(20.0, 10.0)),
        )
        .quick()
        .with_lists()
        .needs(needs),
        Scenario::new(
            "partition-2-2-1",
            "two fifths, two fifths and one fifth of the nodes cannot reach each other for 20 s: \
             no majority of voters anywhere",
            [claims(), vec![Claim::no_node_dead()]].concat(),
            |stage| split(stage, &[2, 2, 1], 20.0),
        )
        .needs(needs),
        Scenario::new(
            "partition-again",
            "two fifths, two fifths and one fifth of the nodes cannot reach each other for 7 s, \
             eight times, with 6 s between",
            vec![
                writes_in_touch(),
                Claim::one_view_within_s(2.0),
                // Detectors learn to expect silences that come again and again, up to five seconds.
                Claim::noticed_within_s(5.5),
                Claim::mistakes_end_within_s(4.0),
                Claim::recovers_within_s(4.5),
                Claim::no_node_dead(),
            ],
            split_again,
        )
        .needs(needs),
        Scenario::new(
            "partition-10min",
            "three fifths of the nodes and the rest cannot reach each other for ten minutes",
            [&claims()[..], &of_a_majority].concat(),
            |stage| split(stage, &[3, 2], 600.0),
        )
        .long()
        .needs(needs),
    ]
}

/// Splits the cluster by fifths. The last node, on the smallest side, holds the lease, and
/// competing nodes on other sides want it.
fn split(stage: &mut Stage, fifths: &[usize], seconds: f64) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let nodes = stage.nodes();
    if stage.setting.contested {
        stage.let_keep_lease(nodes - 1);
        stage.wait(0.5);
    }
    stage.fault("partition", Links::fine(nodes).apart(|node| side(node, fifths)))?;
    stage.wait(seconds);
    stage.heal("partition")?;
    stage.settle()?;
    Ok(())
}

fn split_again(stage: &mut Stage) -> anyhow::Result<()> {
    stage.form_cluster()?;
    let parts = Links::fine(stage.nodes()).apart(|node| side(node, &[2, 2, 1]));
    for _ in 0..8 {
        stage.fault("partition", parts.clone())?;
        stage.wait(7.0);
        stage.heal("partition")?;
        stage.wait(6.0);
    }
    stage.settle()?;
    Ok(())
}

/// The side that a node is on. Each side gets the given number of fifths of all nodes, and of the
/// voters, which are the first five.
fn side(node: usize, fifths: &[usize]) -> usize {
    let fifth = node % 5;
    let mut end = 0;
    let at = fifths.iter().position(|share| {
        end += share;
        fifth < end
    });
    at.unwrap_or(fifths.len())
}

#[cfg(test)]
mod tests {
    use super::side;

    #[test]
    fn sides_are_as_large_as_said() {
        let sizes = |nodes: usize, fifths: &[usize]| -> Vec<usize> {
            (0..fifths.len())
                .map(|s| (0..nodes).filter(|n| side(*n, fifths) == s).count())
                .collect()
        };
        assert_eq!(sizes(5, &[3, 2]), [3, 2]);
        assert_eq!((0..5).map(|voter| side(voter, &[3, 2])).collect::<Vec<_>>(), [0, 0, 0, 1, 1]);
        assert_eq!(sizes(20, &[2, 2, 1]), [8, 8, 4]);
    }
}
