//! Whether congestion has made the agent limit its traffic.

use super::finding::Finding;
use super::input::AgentState;

const CHECK: &str = "load";
/// A fault may cause an overload that passes by itself. It is a problem if it has taken both this
/// many seconds and this share of the agent's run.
const PASSING_SECONDS: f64 = 30.0;
const PASSING_SHARE: f64 = 0.01;

pub(super) fn check(state: &AgentState) -> Finding {
    judge(state.counters.overloaded_us as f64 / 1e6, state.own.uptime)
}

fn judge(overloaded: f64, uptime: f64) -> Finding {
    if overloaded == 0.0 {
        return Finding::good(CHECK, "the agent was never overloaded");
    }
    let message = format!(
        "the agent was overloaded for {overloaded:.1} s of {uptime:.0} s, and detected failures \
         later then: look for packet loss, and allow three times its idle traffic and CPU time"
    );
    if overloaded > PASSING_SECONDS.max(PASSING_SHARE * uptime) {
        Finding::wrong(CHECK, message)
    } else {
        Finding::note(CHECK, message)
    }
}

#[cfg(test)]
mod tests {
    use super::super::finding::Severity;
    use super::*;

    #[test]
    fn only_a_lasting_overload_is_wrong() {
        for (overloaded, uptime, state) in [
            (0.0, 60.0, Severity::Good),
            (10.0, 60.0, Severity::Note),
            (40.0, 60.0, Severity::Wrong),
            (40.0, 86_400.0, Severity::Note),
        ] {
            assert_eq!(judge(overloaded, uptime).state, state, "{overloaded} of {uptime} s");
        }
    }
}
