//! Claims about the pools of the healthy nodes while the links of one member are cut.

use super::{Claim, Judgement, counted};
use crate::adversity::observe::SickMember;

impl Claim {
    /// The pools of all healthy nodes are equal within this time, stay so, and lack the member.
    pub(crate) fn pools_agree_within_s(seconds: f64) -> Self {
        let text = format!(
            "within {seconds} s all healthy nodes have the same pool, without the member, and keep it"
        );
        about_sick_member(text, move |sick| {
            let agreed = sick.agreed_s.map_or("never".into(), |s| format!("after {s:.2} s"));
            let pools = counted(sick.pools_at_end, "pool");
            Judgement::of(
                sick.agreed_s.is_some_and(|s| s <= seconds) && sick.pools_at_end == 0,
                format!("agreed {agreed}; the member is in {pools} at the end"),
            )
        })
    }

    /// No pool adds and removes the member more often than this in all.
    pub(crate) fn few_pool_changes(most: usize) -> Self {
        let text = format!("the member causes at most {most} changes in any pool in a minute");
        about_sick_member(text, move |sick| {
            let measured = format!("at most {}", counted(sick.changes_max, "change"));
            Judgement::of(sick.changes_max <= most, measured)
        })
    }

    /// The member is in all pools again within this time of the end of the last cut.
    pub(crate) fn back_in_pools_within_s(seconds: f64) -> Self {
        let text = format!("the member is in all pools within {seconds} s of the last cut");
        about_sick_member(text, move |sick| match sick.back_s {
            Some(back_s) => Judgement::of(back_s <= seconds, format!("after {back_s:.2} s")),
            None => Judgement::Broken("it did not return".into()),
        })
    }

    /// No healthy node loses another from its pool.
    pub(crate) fn healthy_stay_in_pools() -> Self {
        about_sick_member("no healthy node removes another from its pool".into(), |sick| {
            Judgement::of(sick.healthy_removals == 0, counted(sick.healthy_removals, "removal"))
        })
    }
}

fn about_sick_member(
    text: String,
    judge: impl Fn(&SickMember) -> Judgement + Send + Sync + 'static,
) -> Claim {
    Claim::new(text, move |log| match SickMember::of(log) {
        Some(sick) => judge(&sick),
        None => Judgement::Open("no member was cut off while pools were watched".into()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adversity::observe::synthetic::sick_member;

    #[test]
    fn pools_that_agree_late_or_keep_the_member_are_caught() {
        let broken = |claim: Claim, changes: &[_]| {
            claim.judge(&sick_member(&[(10.0, None)], changes)).is_broken()
        };
        let removed = [(12.0, 0, 2, false), (14.0, 1, 2, false)];
        assert!(!broken(Claim::pools_agree_within_s(5.0), &removed));
        assert!(broken(Claim::pools_agree_within_s(3.0), &removed));
        assert!(broken(Claim::pools_agree_within_s(5.0), &[]));
        assert!(!broken(Claim::healthy_stay_in_pools(), &removed));
        assert!(broken(Claim::healthy_stay_in_pools(), &[(12.0, 0, 1, false)]));
    }

    #[test]
    fn many_changes_and_a_late_return_are_caught() {
        let log = sick_member(&[(10.0, Some(12.0))], &[(11.0, 0, 2, false), (42.0, 0, 2, true)]);
        let broken = |claim: Claim| claim.judge(&log).is_broken();
        assert!(!broken(Claim::few_pool_changes(2)) && broken(Claim::few_pool_changes(1)));
        assert!(!broken(Claim::back_in_pools_within_s(30.0)));
        assert!(broken(Claim::back_in_pools_within_s(29.0)));
    }
}
