//! The agent of the latest release hands a lease over to today's. `.ci/upgrade` builds the
//! release's programs and runs this.

use std::env;
use std::path::PathBuf;

use rustix::process::Signal;

use super::http::{ask, line};
use crate::agents::Agent;
use crate::process::signal;

#[tokio::test]
#[ignore = "needs the programs of the release: run .ci/upgrade"]
async fn a_client_keeps_its_lease_when_the_agent_of_a_release_hands_over() {
    let programs =
        env::var_os("RELEASED_PROGRAMS").expect("run .ci/upgrade, which sets this variable");
    let released = PathBuf::from(programs).join("gossipd");
    let mut agent = Agent::only_voter_of(&released, "30s").await;
    let (_, mut held) = ask(&agent.socket, "POST /v1/leases/db?id=me");
    let grant = line(&mut held);
    signal(agent.process.pid(), Signal::USR2);
    agent.start_again().await;
    let (_, mut held) = ask(&agent.socket, "PUT /v1/leases/db?id=me");
    let resumed = line(&mut held);
    assert_eq!((&resumed["token"], &resumed["state"]), (&grant["token"], &"held".into()),);
}
