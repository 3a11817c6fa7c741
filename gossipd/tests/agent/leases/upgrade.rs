//! The agent of a release hands a lease over to today's. `.ci/upgrade` builds the releases'
//! programs and runs this.

use std::path::PathBuf;
use std::{env, fs};

use rustix::process::Signal;

use super::http::{ask, line};
use crate::agents::Agent;
use crate::process::signal;

#[tokio::test]
#[ignore = "needs the programs of the releases: run .ci/upgrade"]
async fn a_client_keeps_its_lease_when_the_agent_of_a_release_hands_over() {
    let programs =
        env::var_os("RELEASED_PROGRAMS").expect("run .ci/upgrade, which sets this variable");
    let releases =
        fs::read_dir(programs).expect("a folder").map(|entry| entry.expect("an entry").path());
    let agents: Vec<PathBuf> =
        releases.map(|folder| folder.join("gossipd")).filter(|it| it.exists()).collect();
    assert!(!agents.is_empty(), "no release has an agent");
    for released in agents {
        let mut agent = Agent::only_voter_of(&released, "30s").await;
        let (_, mut held) = ask(&agent.socket, "POST /v1/leases/db?id=me");
        let grant = line(&mut held);
        signal(agent.process.pid(), Signal::USR2);
        agent.start_again().await;
        let (_, mut held) = ask(&agent.socket, "PUT /v1/leases/db?id=me");
        let resumed = line(&mut held);
        assert_eq!(
            (&resumed["token"], &resumed["state"]),
            (&grant["token"], &"held".into()),
            "{released:?}"
        );
    }
}
