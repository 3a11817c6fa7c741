//! Checks of the external store.

use super::finding::Finding;
use crate::answer::Store;

const CHECK: &str = "store";
/// The longest grace period, in seconds, that suits a cluster with one voter.
const GRACE_FOR_ONE_VOTER: f64 = 15.0;

/// The grace period must be ten lease lengths.
const LEASE_FOR_ONE_VOTER: f64 = GRACE_FOR_ONE_VOTER / 10.0;

/// `members` is their number, including this one. `lease` is the lease length in seconds, if there
/// is a view.
pub(super) fn check(store: &Store, members: usize, lease: Option<f64>) -> Vec<Finding> {
    let mut findings = vec![requests(store)];
    if store.voters_unheard {
        let message = "this member hears no majority of the voters in the store: if they have \
                       crashed, keep the directory of the socket or the exit_dir across restarts. \
                       If they are running, check that no firewall or NetworkPolicy blocks UDP";
        findings.push(Finding::wrong(CHECK, message));
    }
    findings
        .extend(store.takeover.as_ref().map(|takeover| Finding::wrong(CHECK, takeover.describe())));
    if let Some((lease, grace)) = lease.zip(store.grace) {
        findings.extend(short_grace(lease, grace, store.voters_unheard));
    }
    if store.claims_removed > 0 {
        let message = format!(
            "this voter has cancelled {} takeovers: if that number grows, a member reaches the \
             store but not the voters' UDP port",
            store.claims_removed
        );
        findings.push(Finding::note(CHECK, message));
    }
    if let Some(lease) = lease.filter(|_| members < 3)
        && store.grace.is_none_or(|grace| grace > GRACE_FOR_ONE_VOTER)
    {
        let shorter =
            if lease > LEASE_FOR_ONE_VOTER { ", after `gossipd lease length 1.5s`" } else { "" };
        let message = format!(
            "the loss of the only voter stops all leases for the grace period: with fewer than \
             three members, use --store-grace 15s{shorter}"
        );
        findings.push(Finding::note(CHECK, message));
    }
    findings
}

/// A lease length that this member's grace period does not support. Both are in seconds.
fn short_grace(lease: f64, grace: f64, are_voters_unheard: bool) -> Option<Finding> {
    let longest = (grace * 100.0).floor() / 1000.0;
    if lease <= longest {
        return None;
    }
    let first = if are_voters_unheard {
        ". If the voters have ended, first run `gossipd store take-over --voters-have-ended`"
    } else {
        ""
    };
    let message = format!(
        "the lease length of {lease} s is more than a tenth of this member's grace period, so it \
         may be unable to vote: run `gossipd lease length {longest}s`{first}"
    );
    Some(Finding::wrong(CHECK, message))
}

fn requests(store: &Store) -> Finding {
    match (&store.error, store.vouches_for, store.last_success) {
        (Some(error), Some(left), _) if left > 0.0 => Finding::wrong(
            CHECK,
            format!("{error}. This voter stops renewing leases in {left:.0} s"),
        ),
        (Some(error), ..) => Finding::wrong(CHECK, error.clone()),
        (None, _, None) => {
            Finding::note(CHECK, format!("{} has not answered the first request yet", store.store))
        }
        (None, _, Some(age)) => {
            let role = if store.voter { "" } else { ", and only voters keep reading" };
            Finding::good(CHECK, format!("{} answered {age:.0} s ago{role}", store.store))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::finding::Severity;
    use super::*;

    #[test]
    fn each_risk_has_its_finding() {
        let healthy =
            Store { last_success: Some(1.0), grace: Some(60.0), voter: true, ..Store::default() };
        let failing =
            Store { error: Some("refused".to_owned()), vouches_for: Some(41.7), ..healthy.clone() };
        for (store, members, state, part) in [
            (&healthy, 3, Severity::Good, "answered 1 s ago"),
            (&healthy, 1, Severity::Note, "--store-grace 15s"),
            (&healthy, 2, Severity::Note, "--store-grace 15s"),
            (&Store { voters_unheard: true, ..healthy.clone() }, 3, Severity::Wrong, "blocks UDP"),
            (&Store { grace: Some(15.0), ..healthy.clone() }, 1, Severity::Good, "answered"),
            (
                &Store { claims_removed: 2, ..healthy.clone() },
                3,
                Severity::Note,
                "cancelled 2 takeovers",
            ),
            (&failing, 3, Severity::Wrong, "refused. This voter stops renewing leases in 42 s"),
        ] {
            let findings = check(store, members, Some(1.0));
            let worst = findings.iter().min_by_key(|finding| finding.state).expect("a finding");
            assert!(worst.state == state && worst.message.contains(part), "{findings:?}");
        }
    }

    #[test]
    fn a_cluster_whose_lease_length_no_member_supports_is_shown_the_way_out() {
        let store = Store { grace: Some(60.0), voters_unheard: true, ..Store::default() };
        let names_both = |finding: &Finding| {
            finding.message.contains("`gossipd lease length 6s`")
                && finding.message.contains("`gossipd store take-over --voters-have-ended`")
        };
        assert!(check(&store, 3, Some(120.0)).iter().any(names_both));
        assert!(!check(&store, 3, Some(6.0)).iter().any(names_both));
    }
}
