//! A machine is rolled back to a snapshot of its memory while the cluster keeps running.

use std::time::Duration;

use gossip::crypto::Keys;
use gossip::member::Refusal;
use gossip::{Event, Opinion};
use gossip_sim::rng::Rng;
use gossip_sim::run::Mutation;
use gossip_sim::world::{World, config};

const KEY: &[u8] = b"key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

/// Whether it resumes right after its latest incarnation or after that has been evicted, the node
/// must detect the rollback, start a new incarnation and be trusted by all.
fn restore_snapshot(seed: u64, mutation: Mutation<'_>) -> Result<(), String> {
    let mut rng = Rng::new(seed);
    let (hosts, sealed) = (4 + rng.index(5), rng.chance(0.7));
    let config =
        config(100).sealed(sealed).voters((0..[0, 3][rng.index(2)]).map(|n| format!("n{n}")));
    let mut world = World::new(config.build().expect("valid"), hosts, rng.word());
    world.encryption.keys =
        sealed.then(|| Keys::parse(KEY, world.config.cluster()).expect("a key"));
    world.give_disks();
    world.start_all();
    mutation(&mut world);
    world.run_for(Duration::from_secs(10));

    let host = rng.index(hosts);
    let snapshot = world.snapshot(host);
    world.run_for(Duration::from_millis(rng.between(500, 30_000)));
    if rng.chance(0.5) {
        world.crash(host);
        world.run_for(Duration::from_millis(rng.between(0, 30_000)));
    }
    let before = world.hosts[host].starts;
    let said = world.restore_snapshot(snapshot);
    let ended =
        |event: &Event| matches!(event, Event::Refused { reason: Refusal::RolledBack { .. }, .. });
    assert!(!said.iter().any(ended), "no node has sent it anything yet");
    world.run_for(Duration::from_secs(20));

    let own = world.hosts[host].node.as_ref().map(|node| node.identity().clone());
    if world.hosts[host].starts <= before + 1 {
        return Err(format!("n{host} goes on as if nothing had happened"));
    }
    for other in (0..hosts).filter(|&other| other != host) {
        let node = world.hosts[other].node.as_ref().ok_or(format!("n{other} has ended"))?;
        let known = node.member(&world.hosts[host].id);
        let identity = known.as_ref().map(|member| member.record.identity.clone());
        if identity != own || known.and_then(|member| member.opinion) != Some(Opinion::Trust) {
            return Err(format!("n{other} does not trust n{host}"));
        }
    }
    Ok(())
}

#[test]
fn a_machine_that_is_restored_from_a_snapshot_detects_it() {
    for seed in 0..30 {
        restore_snapshot(seed, &|_| {}).unwrap_or_else(|what| panic!("seed {seed}: {what}"));
    }
}
