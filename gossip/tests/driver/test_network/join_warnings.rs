//! A node that cannot join says so in its log.

use gossip::Node;
use gossip::testing::{Network, Outcome};
use tokio::time::sleep;

use super::SECOND;
use super::own_process::output_of_own_process;

#[tokio::test(start_paused = true)]
async fn a_wrong_seed_and_a_name_in_use_are_logged_every_ten_minutes() -> Outcome {
    if let Some(log) = output_of_own_process() {
        let count = |warning: &str| log.lines().filter(|line| line.contains(warning)).count();
        assert_eq!((count("gossip.seeds_silent"), count("gossip.refused")), (2, 2), "{log}");
        assert_eq!(count("WARN"), 4, "{log}");
        return Ok(());
    }
    let subscriber = tracing_subscriber::fmt().with_max_level(tracing::Level::WARN);
    subscriber.with_writer(std::io::stderr).init();
    let network = Network::new(1);
    network.set_time_limit(1_000 * SECOND);
    let mut nodes = Vec::new();
    // The first node is its own only seed, and stays alone for a while.
    for (host, name, seed) in
        [("a", "a", "a"), ("b", "b", "a"), ("twin", "b", "a"), ("lost", "lost", "unused")]
    {
        let builder = Node::builder("demo", name).seed(format!("{}:7000", network.host(seed).ip()));
        nodes.push(network.host(host).attach(builder).start().await?);
        sleep(30 * SECOND).await;
    }
    sleep(600 * SECOND).await;
    Ok(())
}
