//! Replacing the agent under a holder.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use rustix::process::Signal;
use serde_json::Value;

use crate::agents::{Agent, gossipd_at};
use crate::leases::cluster::Cluster;
use crate::leases::commands::{said, status, text};
use crate::leases::http::{ask, line, read};
use crate::process::{Process, run, signal, soon};

#[tokio::test]
async fn a_command_keeps_its_lease_and_token_while_the_agent_is_replaced() {
    const LEASE_SECONDS: u64 = 6;
    if !skip::kernel::has_subreapers() {
        return;
    }
    let mut cluster = Cluster::start(LEASE_SECONDS).await;
    let file = cluster.dir.path().join("token");
    let script = r#"echo "$GOSSIP_TOKEN" > "$0"; while "$1" lease check db; do sleep 0.05; done"#;
    let mut hold = gossipd_at(&cluster.socket);
    hold.args(["lease", "hold", "db", "--", "sh", "-c", script])
        .arg(&file)
        .arg(env!("CARGO_BIN_EXE_gossipd"));
    let mut hold = Process::start(&mut hold);
    let token: u64 = said(&file).await.parse().expect("a token");
    let rival = cluster.others[0].clone();
    let rival = tokio::spawn(async move { rival.acquire("db").await });

    let output = run(gossipd_at(&cluster.socket).arg("handover"));
    assert_eq!(status(&output), 0, "{}", text(&output.stderr));
    assert_eq!(cluster.agent.end().await, Some(0));
    cluster.start_again(&["--meta", "release=next"]).await;
    // Longer than anything that the first agent has promised.
    tokio::time::sleep(Duration::from_secs(LEASE_SECONDS)).await;
    assert!(!hold.has_ended() && !rival.is_finished());
    assert_eq!(read(&cluster.socket, "GET /v1/leases/db").1["token"], token);
    assert!(text(&run(gossipd_at(&cluster.socket).arg("members")).stdout).contains("release=next"));

    assert_eq!(status(&run(gossipd_at(&cluster.socket).args(["lease", "release", "db"]))), 0);
    assert_eq!(hold.end().await, Some(124));
    assert!(rival.await.expect("no panic").expect("granted").token().get() > token);
}

#[tokio::test]
async fn a_client_resumes_with_its_id_and_is_promised_nothing_new_until_then() {
    let mut agent = Agent::only_voter("30s").await;
    let until = |line: &Value| line["until"]["boot"].as_f64().expect("a time");
    let (_, mut held) = ask(&agent.socket, "POST /v1/leases/db?id=me");
    let grant = line(&mut held);
    assert_eq!(read(&agent.socket, "DELETE /v1/leases/db?wait=0").0, 202);
    assert_eq!(line(&mut held)["state"], "recalled");
    signal(agent.process.pid(), Signal::USR2);
    let last = line(&mut held);
    assert!(last["state"] == "recalled" && until(&last) > until(&grant) - 0.01, "{grant} {last}");
    agent.start_again().await;
    assert!(!agent.socket.with_added_extension("handover").exists(), "it is used once");

    // The agent is renewed ten times a second. What it promises to the absent client only runs out.
    let good_for =
        || read(&agent.socket, "GET /v1/leases/db").1["good_for"].as_f64().expect("held here");
    let first = good_for();
    soon("less time", async || (good_for() < first - 0.5).then_some(())).await;
    assert_eq!(read(&agent.socket, "PUT /v1/leases/db").0, 400);
    assert_eq!(read(&agent.socket, "PUT /v1/leases/db?id=another").0, 404);
    assert_eq!(read(&agent.socket, "POST /v1/leases/db?wait=0").1["error"], "late");
    let (_, mut held) = ask(&agent.socket, "PUT /v1/leases/db?id=me&renewals");
    let resumed = line(&mut held);
    assert_eq!((&resumed["token"], &resumed["state"]), (&grant["token"], &"recalled".into()));
    assert!(until(&resumed) > until(&last), "{last} {resumed}");
}

#[tokio::test]
async fn a_handover_that_is_damaged_or_not_private_is_ignored() {
    let faults: [fn(&std::path::Path); 2] = [
        |file| fs::write(file, "{").expect("writable"),
        |file| fs::set_permissions(file, fs::Permissions::from_mode(0o666)).expect("it is ours"),
    ];
    for fault in faults {
        let mut agent = Agent::only_voter("30s").await;
        let file = agent.socket.with_added_extension("handover");
        let (_, _held) = ask(&agent.socket, "POST /v1/leases/db?id=me");
        let before = agent.get("/v1/self")["incarnation"].as_u64().expect("a number");
        signal(agent.process.pid(), Signal::USR2);
        assert_eq!(agent.process.end().await, Some(0));
        fault(&file);
        agent.start_again().await;
        assert_eq!(read(&agent.socket, "GET /v1/self").1["incarnation"], before + 1);
        assert_eq!(read(&agent.socket, "PUT /v1/leases/db?id=me").0, 404);
    }
}
