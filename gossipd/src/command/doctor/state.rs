//! Whether the agent's copies of key/value state follow their owners.

use super::finding::Finding;
use super::input::AgentState;
use crate::answer::StateSize;

const CHECK: &str = "state";
const CHECK_PATH: &str = "check that UDP datagrams of 1,200 bytes pass in both directions (the MTU \
                          of tunnels, firewall rules), and that the link is not overloaded";

/// `None` if no member has state, or the agent has not joined, which other checks report.
pub(super) fn check(state: &AgentState) -> Option<Finding> {
    match &state.copies {
        Some(copies) => judge(copies),
        None if state.addrs.len() > 1 => {
            let message = format!(
                "the state of other members has not arrived yet: if that lasts, {CHECK_PATH}"
            );
            Some(Finding::note(CHECK, message))
        }
        None => None,
    }
}

fn judge(copies: &[StateSize]) -> Option<Finding> {
    let is_stale = |copy: &StateSize| copy.status == "stale";
    let worst = copies.iter().max_by_key(|copy| (is_stale(copy), copy.behind_for as u64))?;
    let StateSize { node, versions_behind, behind_for, .. } = worst;
    let lag =
        format!("that of {node} has been behind for {behind_for} s, by {versions_behind} versions");
    Some(if is_stale(worst) {
        let count = copies.iter().filter(|copy| is_stale(copy)).count();
        let advice = if worst.exceeds_limits {
            "it does not fit, so raise --state-member-max or --state-total-max"
        } else {
            CHECK_PATH
        };
        Finding::wrong(
            CHECK,
            format!("{count} of {} copies are stale, and {lag}: {advice}", copies.len()),
        )
    } else if *behind_for > 0.0 {
        Finding::note(CHECK, format!("copies are still arriving, and {lag}"))
    } else {
        Finding::good(CHECK, "no copy is known to be behind")
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::finding::Severity;
    use super::*;

    #[test]
    fn a_stale_copy_is_wrong_and_a_slow_one_is_noted() {
        let copy = |status: &str, seconds: u64, exceeds: bool| -> StateSize {
            let fields = json!({"node": "n2", "status": status, "version": 1, "keys": 1,
                "bytes": 40, "versions_behind": 7, "behind_for": seconds,
                "exceeds_limits": exceeds});
            serde_json::from_value(fields).expect("valid")
        };
        for (worst, severity, says) in [
            (copy("live", 0, false), Severity::Good, "no copy"),
            (copy("live", 9, false), Severity::Note, "n2 has been behind for 9 s, by 7 versions"),
            (copy("stale", 3, false), Severity::Wrong, "1,200 bytes"),
            (copy("stale", 0, true), Severity::Wrong, "--state-member-max"),
        ] {
            let finding = judge(&[worst, copy("gone", 0, false)]).expect("there is state");
            assert!(finding.state == severity && finding.message.contains(says), "{finding:?}");
        }
        assert!(judge(&[]).is_none());
    }
}
