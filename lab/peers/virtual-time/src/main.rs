//! Runs five idle nodes of each library in memory, and prints how many simulated seconds pass in a
//! real one. Both send every 100 ms. The rounds alternate, so that a busy machine slows both.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use chitchat::transport::ChannelTransport;
use chitchat::{ChitchatConfig, ChitchatId, ProtocolVersion, spawn_chitchat};
use gossip::testing::{Network, Outcome};
use tokio::time::sleep;

const NODES: usize = 5;
const ROUNDS: usize = 9;
const WARM_UP: Duration = Duration::from_secs(5);
const MEASURED: Duration = Duration::from_secs(60);

async fn measure_speed() -> f64 {
    sleep(WARM_UP).await;
    let began = Instant::now();
    sleep(MEASURED).await;
    MEASURED.div_duration_f64(began.elapsed())
}

/// All nodes vote, and one holds a lease.
async fn run_gossip(speeds: &mut Vec<f64>) -> Outcome {
    let network = Network::new(speeds.len() as u64);
    let nodes = network.start_cluster(NODES).await?;
    let lease = nodes[0].acquire("leader").await?;
    speeds.push(measure_speed().await);
    assert!(lease.check().is_ok() && nodes[0].workers().await?.len() == NODES - 1);
    Ok(())
}

async fn run_chitchat(speeds: &mut Vec<f64>) -> Outcome {
    let transport = ChannelTransport::with_mtu(65_507);
    let addr = |index: usize| SocketAddr::from(([127, 0, 0, 1], 7001 + index as u16));
    let mut nodes = Vec::new();
    for index in 0..NODES {
        let config = ChitchatConfig {
            chitchat_id: ChitchatId::new(format!("n{index}").as_str(), 0, addr(index)),
            cluster_id: "test".to_owned(),
            gossip_interval: Duration::from_millis(100),
            listen_addr: addr(index),
            seed_nodes: vec![addr(0).to_string()],
            failure_detector_config: Default::default(),
            marked_for_deletion_grace_period: Duration::from_secs(3_600),
            catchup_callback: None,
            extra_liveness_predicate: None,
            protocol_version: ProtocolVersion::V1,
        };
        nodes.push(spawn_chitchat(config, Vec::new(), &transport).await?);
    }
    speeds.push(measure_speed().await);
    assert_eq!(nodes[0].chitchat().lock().await.live_nodes().count(), NODES);
    for node in nodes {
        node.shutdown().await?;
    }
    Ok(())
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() -> Outcome {
    let (mut gossip, mut chitchat) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        run_gossip(&mut gossip).await?;
        run_chitchat(&mut chitchat).await?;
    }
    for (name, mut speeds) in [("gossip", gossip), ("chitchat", chitchat)] {
        speeds.sort_by(f64::total_cmp);
        let (least, median, most) = (speeds[0], speeds[ROUNDS / 2], speeds[ROUNDS - 1]);
        println!("{name}: {median:.0} times real time (median; {least:.0} to {most:.0})");
    }
    Ok(())
}
