//! A node of chitchat that reports changes of its set of live nodes on standard output.

use std::collections::BTreeMap;
use std::time::Duration;

use agent::{Args, Profile, Report};
use chitchat::transport::UdpTransport;
use chitchat::{
    ChitchatConfig, ChitchatId, FailureDetectorConfig, ProtocolVersion, spawn_chitchat,
};

const GLANCE: Duration = Duration::from_millis(100);
/// The interval that chitchat's own examples and its users have.
const GOSSIP_INTERVAL: Duration = Duration::from_secs(1);
const GOSSIP_INTERVAL_TUNED_MS: u64 = 100;

/// The detector's settings: the defaults, or, tuned, a shorter initial interval and a shorter
/// longest interval, to match the faster gossip. Both keep the threshold of 8, unless one is given.
fn detector(args: &Args) -> FailureDetectorConfig {
    let config = match args.profile {
        Profile::Default => FailureDetectorConfig::default(),
        Profile::Tuned => FailureDetectorConfig {
            initial_interval: args.ms(200),
            max_interval: args.ms(1_000),
            ..FailureDetectorConfig::default()
        },
    };
    let phi_threshold = args.threshold.map_or(config.phi_threshold, f64::from);
    FailureDetectorConfig { phi_threshold, ..config }
}

fn config(args: &Args) -> ChitchatConfig {
    ChitchatConfig {
        chitchat_id: ChitchatId::new(args.name.as_str(), agent::generation(), args.bind),
        cluster_id: args.cluster.clone(),
        gossip_interval: match args.profile {
            Profile::Default => GOSSIP_INTERVAL,
            Profile::Tuned => args.ms(GOSSIP_INTERVAL_TUNED_MS),
        },
        listen_addr: args.bind,
        seed_nodes: args.seeds.iter().map(ToString::to_string).collect(),
        failure_detector_config: detector(args),
        marked_for_deletion_grace_period: Duration::from_hours(1),
        catchup_callback: None,
        extra_liveness_predicate: None,
        protocol_version: ProtocolVersion::V1,
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> anyhow::Result<()> {
    let args = Args::parse();
    let handle = spawn_chitchat(config(&args), Vec::new(), &UdpTransport).await?;
    let mut live = handle.chitchat().lock().await.live_nodes_watcher();
    let mut report = Report::start(&args);
    let mut asked_to_leave = agent::asked_to_leave();
    let mut glance = tokio::time::interval(GLANCE);
    loop {
        tokio::select! {
            changed = live.changed() => {
                changed?;
                // If there are several incarnations of a node, only the latest counts.
                let mut now: BTreeMap<String, u64> = BTreeMap::new();
                for id in live.borrow_and_update().keys() {
                    let generation = now.entry(id.node_id.to_string()).or_default();
                    *generation = (*generation).max(id.generation_id);
                }
                for name in report.members_up() {
                    if !now.contains_key(&name) {
                        report.down(&name);
                    }
                }
                for (name, generation) in now {
                    report.up(&name, generation);
                }
            }
            _ = glance.tick() => {
                // chitchat cannot leave on purpose. For the others this is a crash.
                if asked_to_leave() {
                    return handle.shutdown().await;
                }
            }
        }
    }
}
