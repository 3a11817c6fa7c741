//! Writes every kind of file that the libraries store. `freeze` builds it as an example in the
//! source of a release.
//!
//!     write_files FOLDER GOSSIPD

mod agent;
mod records;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc::{Receiver, TryRecvError, channel};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use fencing_gate::{PersistentGate, Token};
use gossip::core::DATAGRAM_MAX;
use gossip::core::quorum::Durable;
use gossip::crypto::{Keys, Sealer};
use gossip::member::{BootId, StorageId};
use gossip::voters::View;
use gossip::wire::{self, Encoder, Head, Tag};
use gossip::{Config, Identity, Incarnation, Node, NodeId};
use phi_detector::ProbingDetector;
use serde_json::{Value, json};

const MS: Duration = Duration::from_millis(1);

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let arguments: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let [out, gossipd] = &arguments[..] else { anyhow::bail!("usage: write_files FOLDER GOSSIPD") };
    for folder in ["agent", "gates", "keys", "learnt", "records", "states"] {
        fs::create_dir(out.join(folder))?;
    }
    gates(&out.join("gates"))?;
    keys(&out.join("keys"), gossipd)?;
    learnt(&out.join("learnt"))?;
    let config =
        Config::builder("released").economy().voters(["n1", "n2", "n3"]).threshold(6.5).build()?;
    write_json(&out.join("config.json"), &serde_json::to_value(config)?)?;
    detector_configs(out)?;
    agent::write(&out.join("agent"), gossipd)?;
    tokio::time::timeout(Duration::from_secs(300), records::write(&out.join("records"))).await??;
    tokio::time::timeout(Duration::from_secs(300), states(&out.join("states"))).await?
}

fn write_json(path: &Path, value: &Value) -> Result<()> {
    Ok(fs::write(path, format!("{value}\n"))?)
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The detector's `Config` with no, one and all settings, and with the recommended ones.
fn detector_configs(out: &Path) -> Result<()> {
    let fixed = phi_detector::Config::unbounded(100 * MS);
    let full = fixed
        .first_interval(1500 * MS)
        .timeout_min(Duration::from_micros(250_500))
        .timeout_max(30_000 * MS)
        .fast_memory(200)
        .slow_memory(50_000);
    let learning = phi_detector::Config::learning();
    // In a row, so that a reader that takes a byte too many or too few fails.
    fs::write(out.join("detector.bincode"), wire::pack(&[learning, fixed, full]))?;
    let recommended = phi_detector::Config::recommended(100 * MS);
    fs::write(out.join("recommended.bincode"), wire::pack(&[recommended, fixed]))?;
    write_json(&out.join("recommended.json"), &json!(recommended))?;
    let named = json!({ "learning": learning, "fixed": fixed, "full": full });
    write_json(&out.join("detector.json"), &named)
}

fn gates(out: &Path) -> Result<()> {
    let dir = tempfile::tempdir()?;
    PersistentGate::create(dir.path().join("new"), 7, "leader")?;
    let mut gate = PersistentGate::create(dir.path().join("used"), u64::MAX - 1, "größer")?;
    gate.admit(u64::MAX - 1, "größer", Token::new(70_000))?;
    for name in ["new", "used"] {
        fs::copy(dir.path().join(name), out.join(name))?;
    }
    Ok(())
}

/// Key files, each with the names of its keys and a datagram that was sealed with it.
fn keys(out: &Path, gossipd: &Path) -> Result<()> {
    let new = || -> Result<String> {
        Ok(String::from_utf8(Command::new(gossipd).args(["keys", "new"]).output()?.stdout)?)
    };
    let files = [
        ("new", new()?),
        ("rotating", new()? + &new()?),
        ("with_plain", new()? + "plain\n"),
        (
            "edited",
            format!(
                "\u{feff}# From an editor on Windows.\r\n\r\n  {} # the newest\r\n",
                new()?.trim()
            ),
        ),
    ];
    let config = Config::builder("released").sealed(true).build()?;
    let (id, incarnation) = (NodeId::new("n1")?, Incarnation::new(1).context("an incarnation")?);
    let sender = Identity { id, storage: StorageId::default(), incarnation, boot: BootId([1; 16]) };
    let mut buf = [0; DATAGRAM_MAX];
    let len = Encoder::new(&config, &mut buf, sender.instance_id(), Tag(7), &Head::Who).finish();
    for (name, text) in files {
        let keys = Keys::parse(text.as_bytes(), "released")?;
        let entries: Vec<String> = keys.entries().map(|entry| entry.to_string()).collect();
        let mut sent = Vec::new();
        Sealer::new(&config, keys, &sender).seal(&buf[..len], |datagram| sent.push(hex(datagram)));
        fs::write(out.join(name), text)?;
        let values = json!({ "entries": entries, "plain": hex(&buf[..len]), "sent": sent });
        write_json(&out.join(format!("{name}.json")), &values)?;
    }
    Ok(())
}

/// What a detector has learnt after 1, 50 and 20,000 heartbeats, of which every seventh is lost and
/// made up for by a probe.
fn learnt(out: &Path) -> Result<()> {
    for (name, heartbeats) in [("new", 1), ("short", 50), ("long", 20_000_u32)] {
        let mut detector =
            ProbingDetector::new(phi_detector::Config::unbounded(100 * MS), 10 * MS)?;
        for seq in 0..heartbeats {
            let (due, jitter) = (100 * MS * seq, MS * (seq * 7919 % 13) / 4);
            if seq % 7 == 6 {
                detector.asked(due + 20 * MS);
                detector.answered(due + 21 * MS + jitter);
            } else {
                detector.heartbeat(seq.into(), due + jitter);
            }
        }
        let (learnt, answers) = (detector.heartbeats().learnt(), detector.learnt_answers());
        let exceeded = |of: phi_detector::Calibration| {
            (0..).map_while(|level| of.exceeded(level)).collect::<Vec<_>>()
        };
        fs::write(out.join(format!("{name}.json")), serde_json::to_string(&learnt)?)?;
        fs::write(out.join(format!("{name}.answers.json")), serde_json::to_string(&answers)?)?;
        let values = json!({
            "interval_ns": learnt.interval().map(|interval| interval.as_nanos() as u64),
            "heartbeats": learnt.calibration().heartbeats(),
            "exceeded": exceeded(learnt.calibration()),
            "answers": {
                "first_answer_ns": answers.first_answer().as_nanos() as u64,
                "heartbeats": answers.calibration().heartbeats(),
                "exceeded": exceeded(answers.calibration()),
            },
        });
        write_json(&out.join(format!("{name}.values.json")), &values)?;
    }
    Ok(())
}

/// Runs a cluster on loopback through every kind of decision, before and after the level is raised.
async fn states(out: &Path) -> Result<()> {
    let dir = tempfile::tempdir()?;
    let (running, stopped) = channel();
    let watched = dir.path().to_owned();
    let collector = std::thread::spawn(move || collect_states(&watched, &stopped));
    let mut nodes: Vec<Node> = Vec::new();
    for number in 1..=8 {
        let builder = Node::builder("released", format!("n{number}"))
            .bind(([127, 0, 0, 1], 0).into())
            .seeds(nodes.first().map(|first| first.addr().to_string()))
            .voters(["n1", "n2", "n3"])
            .lease(3000 * MS)
            // Otherwise the files have format 2 only until just after the bootstrap.
            .configure(|config| config.raise_after(Duration::MAX))
            .data_dir(dir.path().join(format!("n{number}")));
        nodes.push(builder.start_on_thread().await?);
    }
    for node in &nodes {
        node.cluster_id().await?;
    }
    let (first, mut leases) = (&nodes[0], Vec::new());
    for (round, voters) in [["n1", "n2", "n4"], ["n1", "n2", "n3"]].into_iter().enumerate() {
        leases.push(first.acquire(format!("job{round}")).await?);
        let gone = await_view(first, |_| true).await?.tombstones.len();
        nodes[4 + 2 * round].leave().await?;
        nodes[5 + 2 * round].shutdown().await;
        await_view(first, |view| view.tombstones.len() >= gone + 2).await?;
        first.change_voters(voters).await?;
        await_view(first, |view| {
            view.voter_config.voters.iter().any(|(_, name)| name.as_str() == voters[2])
        })
        .await?;
        if round == 0 {
            first.raise_cluster_version().await?;
            await_view(first, |view| view.cluster_version().get() > 0).await?;
        }
    }
    drop(running);
    let states = collector.join().ok().context("the collector has panicked")??;
    for kind in [
        "2-fresh",
        "2-founder",
        "2-accepted",
        "2-sealed",
        "2-full",
        "3-accepted",
        "3-sealed",
        "3-full",
    ] {
        ensure!(states.contains_key(kind), "no state file was seen as {kind}: run this again");
    }
    for (kind, (file, values)) in states {
        fs::write(out.join(&kind), file)?;
        write_json(&out.join(format!("{kind}.json")), &values)?;
    }
    Ok(())
}

async fn await_view(node: &Node, wanted: impl Fn(&View) -> bool) -> Result<std::sync::Arc<View>> {
    loop {
        match node.view().await? {
            Some(view) if wanted(&view) => return Ok(view),
            _ => tokio::time::sleep(20 * MS).await,
        }
    }
}

/// Reads the state files over and over, and keeps the last one of each format and kind.
fn collect_states(
    dir: &Path,
    stopped: &Receiver<()>,
) -> Result<BTreeMap<String, (Vec<u8>, Value)>> {
    let (mut states, mut seen) = (BTreeMap::new(), std::collections::BTreeSet::new());
    while stopped.try_recv() == Err(TryRecvError::Empty) {
        for entry in fs::read_dir(dir)? {
            // A node that is starting has no file yet.
            let Ok(file) = fs::read(entry?.path().join("state")) else { continue };
            if seen.insert(file.clone()) {
                let (kind, values) = describe(&file)?;
                states.insert(kind, (file, values));
            }
        }
    }
    Ok(states)
}

/// The format and the kind of a state file, and its content. The layout is in
/// `driver/storage/format.rs`.
fn describe(file: &[u8]) -> Result<(String, Value)> {
    let text = |at: usize| std::str::from_utf8(&file[at + 1..][..usize::from(file[at])]);
    let cluster = text(14)?;
    let name = text(15 + cluster.len())?;
    let rest = &file[16 + cluster.len() + name.len()..file.len() - 4];
    let (storage, incarnation) = (&rest[..16], u64::from_le_bytes(rest[16..24].try_into()?));
    let durable: Durable = wire::unpack(&rest[28..])?;
    let kind = match &durable.view {
        None if durable.initial_voters.is_none() => "fresh",
        None => "founder",
        Some(_) if durable.acceptor.accepted.is_some() => "accepted",
        Some(_) if durable.acceptor.promised.is_some() => "promised",
        Some(view) if view.voter_config.next.is_some() => "sealed",
        Some(view) if !view.suspended.is_empty() => "suspended",
        Some(view) if !view.tombstones.is_empty() && !view.leases.is_empty() => "full",
        Some(_) => "view",
    };
    let values = json!({
        "cluster": cluster,
        "name": name,
        "storage": storage,
        "incarnation": incarnation,
        "durable": durable
    });
    Ok((format!("{}-{kind}", u16::from_le_bytes([file[8], file[9]])), values))
}
