//! Whether congestion has made the agent limit its traffic.

use std::time::Duration;

use gossip::report::Counters;

use super::finding::Finding;
use super::input::AgentState;
use crate::args::value::duration;
use crate::client::Client;
use crate::failure::Failure;

const CHECK: &str = "load";
/// A fault may cause an overload that passes by itself within this time.
const PASSING_SECONDS: f64 = 30.0;
/// The longest wait for the counter to rise, which it does once an interval.
const WATCH_MAX: Duration = Duration::from_secs(3);

pub(super) async fn check(agent: &mut Client, state: &AgentState) -> Result<Finding, Failure> {
    let before = state.counters.overloaded_us;
    if before == 0 {
        return Ok(Finding::good(CHECK, "the agent was never overloaded"));
    }
    let interval = state.setting("interval").and_then(|text| duration(text).ok());
    tokio::time::sleep(interval.map_or(WATCH_MAX, |it| it.saturating_mul(3).min(WATCH_MAX))).await;
    let counters: Counters = agent.get("/v1/counters").await?.parse()?;
    Ok(judge(before as f64 / 1e6, state.own.uptime, counters.overloaded_us > before))
}

fn judge(overloaded: f64, uptime: f64, lasts: bool) -> Finding {
    let total = format!("for {overloaded:.1} s of {uptime:.0} s");
    if !lasts {
        return Finding::note(CHECK, format!("the agent was overloaded {total}, but is not now"));
    }
    let message = format!(
        "the agent is overloaded, in all {total}, and detects failures later: look for heavy \
         packet loss, and allow at least three times its idle traffic and CPU time"
    );
    if overloaded > PASSING_SECONDS {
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
        for (overloaded, lasts, state) in [
            (10.0, true, Severity::Note),
            (40.0, true, Severity::Wrong),
            (40.0, false, Severity::Note),
        ] {
            assert_eq!(judge(overloaded, 60.0, lasts).state, state, "{overloaded} s, {lasts}");
        }
    }
}
