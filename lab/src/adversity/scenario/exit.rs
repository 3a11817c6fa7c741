//! A scenario in which the host of a killed node reports its exit. `failover` measures how soon
//! leases then pass on.

use super::crash::{timed, timed_kills};
use super::{Claim, Scenario};

pub(super) fn scenarios() -> Vec<Scenario> {
    let scenario = timed(
        "kill-notice",
        "as kill, but the host then starts `gossipd notify-exit`, as a supervisor would",
        Claim::all_know_within_ms(15.0, 40.0),
        |stage| {
            timed_kills(stage, 0.0, |stage, victim| {
                stage.kill(victim).and_then(|()| stage.fleet().notify_exit(victim))
            })
        },
    );
    vec![scenario.ours_only().launched(|launch| launch.exit_notices = true)]
}
