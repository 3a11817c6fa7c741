//! A hundred participants.

use gossip::testing::{Network, Outcome};
use tokio::time::{Instant, sleep};

use super::cluster::{Behaviour, Cluster};
use super::{MS, SECOND};

#[tokio::test(start_paused = true)]
#[ignore = "needs an optimised build: .ci/long runs it"]
async fn a_hundred_participants_start_together_and_survive_a_crash_a_join_and_a_drain() -> Outcome {
    const COUNT: usize = 4096;
    for delay in [MS, 20 * MS] {
        let network = Network::new(1);
        let cluster = Cluster::start(&network, COUNT).await;
        network.set_delay(delay..=delay);
        let names: Vec<String> = (0..100).map(|number| format!("p{number}")).collect();
        let mut names: Vec<&str> = names.iter().map(String::as_str).collect();
        let (began, mut all) = (Instant::now(), Vec::new());
        for name in &names {
            all.push(cluster.join(name, Behaviour::default()).await);
        }
        cluster.served_by(&names).await;
        println!("delay {delay:?}: all have shards after {:.1?}", began.elapsed());
        assert!(began.elapsed() <= 6 * SECOND);
        sleep(10 * SECOND).await;
        let starts = cluster.checker.starts(began).len();
        println!("  {starts} starts");
        assert!(2 * starts <= 3 * COUNT);
        let servers = cluster.checker.servers();
        let busiest = names.iter().map(|name| servers.iter().filter(|it| it == name).count()).max();
        assert_eq!((servers.len(), busiest), (COUNT, Some(COUNT.div_ceil(100))));

        let before = cluster.voters[0].counters().await?;
        sleep(10 * SECOND).await;
        let after = cluster.voters[0].counters().await?;
        println!(
            "  a voter sends {} datagrams and {} kB a second, and receives {} and {} kB",
            (after.sent - before.sent) / 10,
            (after.sent_bytes - before.sent_bytes) / 10_000,
            (after.received - before.received) / 10,
            (after.received_bytes - before.received_bytes) / 10_000,
        );

        for change in ["crash", "join", "drain"] {
            let began = Instant::now();
            match change {
                "crash" => network.host(names.remove(0)).crash(),
                "join" => {
                    all.push(cluster.join("new", Behaviour::default()).await);
                    names.push("new");
                }
                _ => {
                    all[1].shards.drain().await;
                    names.remove(0);
                }
            }
            sleep(10 * SECOND).await;
            cluster.served_by(&names).await;
            let mut pauses = cluster.checker.pauses(began);
            pauses.sort_unstable();
            let (moved, longest) = (pauses.len(), pauses[pauses.len() - 1]);
            println!(
                "  {change}: {moved} move, median {:?}, longest {longest:?}",
                pauses[moved / 2]
            );
            assert!(moved <= 43 && longest < if change == "crash" { 2 * SECOND } else { SECOND });
        }
        cluster.checker.result()?;
    }
    Ok(())
}
