//! Claims about the pools of a cluster that starts on a lossy network.

use super::{Claim, Judgement, counted};
use crate::adversity::observe::LossyJoin;

impl Claim {
    /// Each node has had each other in its pool within this time of the first start.
    pub(crate) fn pools_complete_within_s(seconds: f64) -> Self {
        let text = format!("every node has added every other to its pool within {seconds} s");
        about_join(text, move |join| match join.joined_s {
            Some(joined_s) => Judgement::of(joined_s <= seconds, format!("after {joined_s:.2} s")),
            None => Judgement::Broken("not while the scenario waited".into()),
        })
    }

    /// No pool loses a node once all have joined.
    pub(crate) fn pools_stay_complete() -> Self {
        about_join("no node is removed from a pool afterwards".into(), |join| {
            Judgement::of(join.removals == 0, counted(join.removals, "removal"))
        })
    }
}

fn about_join(
    text: String,
    judge: impl Fn(LossyJoin) -> Judgement + Send + Sync + 'static,
) -> Claim {
    Claim::new(text, move |log| match LossyJoin::of(log) {
        Some(join) => judge(join),
        None => Judgement::Open("no cluster started during a fault".into()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::synthetic::lossy_join;

    #[test]
    fn a_late_join_and_a_removal_are_caught() {
        let broken = |claim: Claim, changes: &[_]| claim.judge(&lossy_join(changes)).is_broken();
        let changes = [(2.0, 0, 1, true), (4.0, 1, 0, true), (25.0, 1, 0, false)];
        assert!(!broken(Claim::pools_complete_within_s(3.0), &changes));
        assert!(broken(Claim::pools_complete_within_s(2.0), &changes));
        assert!(broken(Claim::pools_complete_within_s(60.0), &changes[..1]));
        assert!(!broken(Claim::pools_stay_complete(), &changes[..2]));
        assert!(broken(Claim::pools_stay_complete(), &changes));
    }
}
