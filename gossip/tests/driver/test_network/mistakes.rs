//! Mistakes fail a search with a message that names the cause. Other tests go on, with a warning.

use gossip::Node;
use gossip::testing::{FaultKind, Network, Outcome, search};
use tokio::time::sleep;

use super::{SECOND, output_of_own_process};

async fn reason(test: impl AsyncFn(&Network) -> Outcome) -> String {
    search([1], test).await.expect_err("it fails").reason
}

async fn spawn_a_panic(network: &Network) -> Outcome {
    network.host("n1").spawn(async {
        tokio::spawn(async { panic!("an invariant is broken") });
        Ok(())
    });
    sleep(SECOND / 100).await;
    Ok(())
}

async fn crash_a_misspelt_host(network: &Network) -> Outcome {
    network.hosts(3);
    network.host("node1").crash();
    Ok(())
}

async fn start_with_a_loopback_seed(network: &Network) -> Outcome {
    let builder = Node::builder("demo", "n1").seed("127.0.0.1:7002");
    network.host("n1").attach(builder).start().await?;
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_search_names_each_mistake() {
    assert!(reason(spawn_a_panic).await.ends_with("has panicked: an invariant is broken"));
    assert!(reason(crash_a_misspelt_host).await.starts_with("the host \"node1\" crashes, but"));
    assert!(reason(start_with_a_loopback_seed).await.starts_with("the seed 127.0.0.1:7002 of"));
    let without_hosts = reason(async |network| {
        network.explore(FaultKind::ALL, SECOND).await;
        Ok(())
    });
    assert!(without_hosts.await.contains("finds no host"));
    assert_eq!(reason(async |_| panic!("in the test itself")).await, "in the test itself");
}

#[tokio::test(start_paused = true)]
async fn tasks_that_outlive_their_network_do_not_fail_the_next_seed() -> Outcome {
    search(0..3, async |network| {
        let mut listener = network.host("n1").tcp_listen(80)?;
        tokio::spawn(async move { listener.accept().await.expect("the host runs") });
        let node = network.host("n1").builder().start().await?;
        tokio::spawn(async move { node.cluster_id().await.expect("the node runs") });
        sleep(SECOND).await;
        Ok(())
    })
    .await?;
    Ok(())
}

#[tokio::test]
async fn a_search_needs_paused_time() {
    assert!(reason(async |_| Ok(())).await.contains("start_paused"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_search_needs_a_single_thread() {
    assert!(reason(async |_| Ok(())).await.contains("several threads"));
}

#[tokio::test(start_paused = true)]
async fn a_loop_on_a_closed_channel_fails_a_search() {
    let reason = reason(async |network| {
        let (_, mut receiver) = tokio::sync::mpsc::channel::<()>(1);
        let task = network.host("n1").spawn(async move {
            loop {
                receiver.recv().await;
            }
        });
        task.finished().await;
        Ok(())
    });
    assert!(reason.await.starts_with("n1: tasks run on and on"));
}

#[tokio::test]
async fn other_tests_pass_with_a_warning_for_each() -> Outcome {
    let Some(printed) = output_of_own_process() else {
        spawn_a_panic(&Network::new(1)).await?;
        crash_a_misspelt_host(&Network::new(1)).await?;
        return start_with_a_loopback_seed(&Network::new(1)).await;
    };
    for cause in ["start_paused", "tokio::spawn", "node1", "127.0.0.1:7002"] {
        assert_eq!(printed.matches(cause).count(), 1, "{cause}: {printed}");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_log_line_of_a_task_names_its_host() {
    let Some(line) = output_of_own_process() else {
        let subscriber = tracing_subscriber::fmt().with_max_level(tracing::Level::WARN);
        subscriber.with_writer(std::io::stderr).init();
        let network = Network::new(1);
        let task = network.host("alpha").spawn(async {
            tracing::warn!("opened a shard");
            Ok(())
        });
        return assert!(task.finished().await);
    };
    assert!(line.contains("host{name=\"alpha\"}") && line.contains("opened a shard"), "{line}");
}
