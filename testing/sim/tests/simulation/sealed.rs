//! Encrypted clusters, and an attacker on the path who has no key. The attacker can record
//! datagrams, and replay them to any node.

use std::net::SocketAddr;

use gossip::Member;
use gossip::core::DATAGRAM_MAX;
use gossip::wire::Reject;
use gossip::{Identity, Opinion};
use gossip_sim::eavesdropper::Eavesdropper;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::run;
use gossip_sim::seeds::{first_seed, seed_count};
use gossip_sim::world::World;

/// Random schedules keep all invariants on encrypted links, while a fifth of all datagrams is
/// followed by a replay.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn replayed_datagrams_break_nothing() {
    let (first, seeds) = (first_seed(1), seed_count(20));
    let mut repeated = 0;
    for seed in first..first + seeds {
        let scenario = Scenario::random(seed);
        let world = run(&scenario, false, &|world| {
            world.seal(&scenario, Some(Eavesdropper::new(0.2, seed)));
        });
        let world = world.unwrap_or_else(|failure| panic!("seed {seed}: {failure:?}"));
        repeated += world.encryption.eavesdropper.map_or(0, |eavesdropper| eavesdropper.repeated);
    }
    println!("{repeated} datagrams were repeated in {seeds} schedules");
    assert!(repeated > 1000 * seeds);
}

/// All that can be recorded in a cluster in which two nodes restart and one crashes. n4 stopped
/// hearing that node just before, so its last datagrams to others are new to n4.
fn recorded() -> (World, Vec<(SocketAddr, Vec<u8>)>) {
    let scenario = Scenario::calm(1, 6, 100)
        .with(100, 120, Fault::Crash { host: 1, disk: false })
        .with(150, 170, Fault::Crash { host: 2, disk: false })
        .with(190, 205, Fault::Net(Rule::OneWay(vec![5], vec![4])))
        .with(200, 205, Fault::Kill(5));
    let world =
        run(&scenario, false, &|world| world.seal(&scenario, Some(Eavesdropper::new(1.0, 1))));
    let mut world = world.unwrap_or_else(|failure| panic!("{failure:?}"));
    let eavesdropper = world.encryption.eavesdropper.take().expect("he listened");
    let heard = eavesdropper.heard().map(|packet| (packet.from, packet.bytes.to_vec())).collect();
    (world, heard)
}

fn known(world: &World, host: usize) -> Vec<(Identity, SocketAddr, Option<Opinion>)> {
    let node = world.hosts[host].node.as_ref().expect("it is up");
    let shown =
        |member: Member| (member.record.identity.clone(), member.record.addr, member.opinion);
    node.members().map(shown).collect()
}

/// Replays everything to one host, first from the original addresses, then from an unknown one. No
/// member returns, changes its address or is trusted again, and the host sends no more than it
/// received, except for eight introductions per interval. Returns how many replays were recognised.
fn repeat(world: &mut World, host: usize, heard: &[(SocketAddr, Vec<u8>)]) -> usize {
    let stranger = SocketAddr::from(([192, 0, 2, 1], 7000));
    let (before, now) = (known(world, host), world.hosts[host].now(world.now));
    let (mut replays, mut longer, mut datagram) = (0, 0, [0; DATAGRAM_MAX]);
    for from in [None, Some(stranger)] {
        for (sender, bytes) in heard {
            let own = &mut world.hosts[host];
            let (Some(node), Some(sealer)) = (&mut own.node, &mut own.sealer) else {
                panic!("it is up")
            };
            let mut copy = bytes.clone();
            match sealer.open(&mut copy) {
                Ok(len) => node.handle_datagram(now, from.unwrap_or(*sender), &copy[..len]),
                Err(reason) => {
                    assert_eq!(reason, Reject::Replay);
                    replays += 1;
                }
            }
            let mut said = 0;
            while let Some(transmit) = node.poll_transmit(&mut datagram) {
                sealer.seal(&datagram[..transmit.len], |answer| said += answer.len());
            }
            sealer.answered();
            longer += usize::from(said > bytes.len());
            assert_eq!(node.poll_event(), None, "n{host}");
        }
    }
    assert_eq!(known(world, host), before, "n{host}");
    assert!(longer <= 8, "n{host} has said more than it was told {longer} times");
    replays
}

#[test]
fn nothing_that_was_recorded_changes_anything() {
    let (mut world, heard) = recorded();
    let replays: usize = (0..5).map(|host| repeat(&mut world, host, &heard)).sum();
    assert!(replays > 1000 && heard.len() > 1000, "{replays} of {}", heard.len());

    // A node that has just started knows no members, and accepts only senders that have addressed
    // this incarnation.
    world.start(0, 9);
    world.drain(0);
    repeat(&mut world, 0, &heard);
    assert_eq!(known(&world, 0).len(), 1);
}
