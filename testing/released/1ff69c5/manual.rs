//! The Rust code of the READMEs and the manual.

mod readme_1 {
use gossip::Node;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let node = Node::builder("demo", "n1") // start n2 and n3 likewise
        .bind("127.0.0.1:7001".parse()?)
        .seeds(["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"]) // the same list for all
        .data_dir("/var/lib/demo/n1")
        .founders(["n1", "n2", "n3"]) // the first to vote; also the same for all
        .start_apart() // on a thread of its own: it goes on whatever blocks yours
        .await?;
    let mut events = node.events();
    while let Some(event) = events.next().await {
        println!("{event}"); // n3, incarnation 2: dead (view 7)
    }
    Ok(())
}
}

mod docs_configure_1 {
fn main() { let _ = || {
use gossip::Node;
use std::time::Duration;

let node = Node::builder("orders", "n1")
    .seeds(["10.0.0.1:7001", "10.0.0.2:7001"])
    .configure(|c| c.interval(Duration::from_millis(200)).threshold(6.0));
drop(node);
}; }
}

mod docs_configure_2 {
fn main() { let _ = || {
use gossip::{ConfigBuilder, Node};

#[derive(serde::Deserialize)]
struct Settings {
    name: String,
    seeds: Vec<String>,
    gossip: ConfigBuilder, // its `cluster` is needed; all else has defaults
}

let file = r#"{
    "name": "n1",
    "seeds": ["10.0.0.1:7001", "10.0.0.2:7001"],
    "gossip": { "cluster": "orders", "interval": "200ms", "threshold": 6, "founders": ["n1", "n2", "n3"] }
}"#;
let settings: Settings = serde_json::from_str(file)?; // or TOML, YAML, …
let node = Node::builder("orders", settings.name).seeds(settings.seeds).configure(|_| settings.gossip);
drop(node);
Ok::<(), serde_json::Error>(())
}; }
}

mod docs_configure_3 {
fn main() { let _ = || {
use gossip::Config;
use std::time::Duration;
let config = Config::builder("orders").fast().lease(Duration::from_millis(500));
assert!(config.build().is_ok());
}; }
}

mod docs_configure_4 {
fn main() { let _ = || {
use gossip::Config;
use std::time::Duration;
let config = Config::builder("orders").lease(Duration::from_secs(5)); // on all founders
assert!(config.build().is_ok());
}; }
}

mod docs_configure_5 {
fn main() { let _ = || {
use gossip::Config;
let config = Config::builder("orders").economy(); // all nodes or none
assert!(config.build().is_ok());
}; }
}

mod docs_guide_1 {
use phi_detector::{Config, ConfigError, PhiDetector};
use std::time::Duration;

fn main() -> Result<(), ConfigError> {
    let mut detector = PhiDetector::new(Config::new(Duration::from_millis(100)))?;
    let mut now = Duration::ZERO; // any monotonic clock
    for seq in 0..1_000 {
        now += Duration::from_millis(100 + seq % 7); // a heartbeat arrives
        detector.heartbeat(seq, now);
    }
    let level = detector.phi(now + Duration::from_millis(350)); // how improbable is this silence?
    let when = detector.deadline(4.0); // by the same clock; sleep until then instead of polling
    println!("φ = {level:.1} after 350 ms; 4 is reached {:?} after the last heartbeat", when - now);
    Ok(())
}
}

mod docs_guide_2 {
use gossip::{Event, Node};

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let node = Node::builder("demo", "n1")
        .bind("127.0.0.1:7001".parse()?) // beyond loopback, also .key_file("/etc/demo.keys")
        .seeds(["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"]) // the same list for all
        .data_dir("/var/lib/demo")
        .founders(["n1", "n2", "n3"]) // the first to vote; also the same for all
        .metadata("role", "db") // all members can read it
        .start_apart() // on a thread of its own
        .await?;

    let mut events = node.events();
    while let Some(event) = events.next().await {
        match event {
            Event::Joined { id, addr, .. } => println!("{id} is at {addr}"),
            event => println!("{event}"), // new events may be added
        }
    }
    Ok(())
}
}

mod docs_guide_3 {
fn main() { let _ = || {
/// Where the pictures go, of nodes built with `.metadata("role", "resize").metadata("http", "10.0.0.7:8080")`.
async fn resizers(node: &gossip::Node) -> Result<Vec<String>, gossip::Stopped> {
    let mut workers = node.workers().await?; // run, are not suspected, and nothing is decided against them
    workers.retain(|member| member.record.metadata.value("role") == Some("resize"));
    Ok(workers.iter().filter_map(|member| member.record.metadata.value("http")).map(str::to_owned).collect())
}
}; }
}

mod docs_guide_4 {
fn main() { let _ = || {
use fencing_gate::{PersistentGate, Token};

async fn lead(node: &gossip::Node) -> Result<(), Box<dyn std::error::Error>> {
    let lease = node.acquire("leader").await?; // granted by a majority of the voters
    while let Ok(permit) = lease.check() {
        // `check` reads the clock at the moment of use. Send token and genesis (the tokens' history) with every read and write
        // that relies on the lease.
        println!("leading with token {}, genesis {}", permit.token(), permit.genesis().0);
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    }
    Ok(()) // lost: step down
}

/// In the resource, before each read and write: a process can be paused between `check` and its write, and only this notices.
/// Keep the gate locked until the write is done. A new token waits for the disk: async code calls this in `spawn_blocking`.
fn serve(gate: &mut PersistentGate, genesis: u64, token: u64) -> Result<(), fencing_gate::GateError> {
    gate.admit(genesis, "leader", Token::new(token))
}
}; }
}

mod docs_guide_5 {
fn main() { let _ = || {
/// Returns a stamp that is greater than that of every write that was done before this one began, on whatever node.
async fn write(node: &gossip::Node) -> Result<std::time::Duration, Box<dyn std::error::Error>> {
    let clock = node.clock();
    let now = clock.now().ok_or("most of the voters are not heard")?; // certainly within these bounds
    // … write, with `now.latest` as the stamp …
    clock.wait_past(now).await?; // only then is the write done
    println!("this host's clock is {}", clock.ahead().ok_or("it is not known")?);
    Ok(now.latest)
}
}; }
}

mod gossip_readme_1 {
use gossip::Node;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let node = Node::builder("demo", "n1") // start n2 and n3 likewise
        .bind("127.0.0.1:7001".parse()?)
        .seeds(["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"]) // the same list for all
        .data_dir("/var/lib/demo/n1")
        .founders(["n1", "n2", "n3"]) // the first to vote; also the same for all
        .start_apart()
        .await?;
    let mut events = node.events();
    while let Some(event) = events.next().await {
        println!("{event}"); // n3, incarnation 2: dead (view 7)
    }
    Ok(())
}
}

mod gossip_fencing_readme_1 {
fn main() { let _ = || {
use fencing_gate::{FencingGate, Token};

let mut gate = FencingGate::new(7, "leader")?; // the history that the tokens belong to, and the lease
assert!(gate.admit(7, "leader", Token::new(12)).is_ok());
assert!(gate.admit(7, "leader", Token::new(9)).is_err()); // somebody newer was here
Ok::<(), fencing_gate::NameError>(())
}; }
}

mod phi_detector_readme_1 {
use phi_detector::{Config, ConfigError, PhiDetector};
use std::time::Duration;

fn main() -> Result<(), ConfigError> {
    let mut detector = PhiDetector::new(Config::new(Duration::from_millis(100)))?;
    let mut now = Duration::ZERO; // any monotonic clock
    for seq in 0..1_000 {
        now += Duration::from_millis(100 + seq % 7); // a heartbeat arrives
        detector.heartbeat(seq, now);
    }
    println!("φ = {:.1} after 350 ms of silence", detector.phi(now + Duration::from_millis(350)));
    Ok(())
}
}
