//! Mutants that report tighter bounds on clocks than their measurements justify.

use std::collections::BTreeMap;

use gossip::wire::{Extension, Head, Heartbeat, Item};

use super::forge;
use crate::world::World;

fn forge_heartbeats(
    world: &mut World,
    mut change: impl FnMut(usize, &mut Heartbeat) + Clone + Send + 'static,
) {
    let config = world.config.clone();
    world.mutants.tamper = Some(forge(&config, move |from, frame, _| {
        if let Head::Heartbeat(heartbeat) = &mut frame.head {
            change(from, heartbeat);
        }
    }));
}

/// Nodes that assume symmetric delays, as NTP does. Here a round trip takes up to 12 ms, so the
/// receiver dates a heartbeat 6 ms later than it may have been sent.
pub fn halves_round_trips(world: &mut World) {
    forge_heartbeats(world, |_, heartbeat| {
        if let Some(ack) = &mut heartbeat.ack {
            ack.held += 6_000;
        }
    });
}

/// A node that allows for a tenth of what its clock really drifts.
pub fn forgets_drift(world: &mut World) {
    world.hosts[0].raw.set_rate(0, 10_000.0);
}

/// Nodes that keep using the first measurement of a clock, as if its host had crashed since.
pub fn keeps_old_measurements(world: &mut World) {
    let mut first = BTreeMap::new();
    forge_heartbeats(world, move |from, heartbeat| {
        let sent = heartbeat.sent.get().as_micros() as u64;
        if let Some(wall) = heartbeat.survey.as_mut().and_then(|survey| survey.wall.as_mut()) {
            *wall = sent + *first.entry(from).or_insert(*wall - sent);
        }
    });
}

/// Nodes that send a time without its uncertainty.
pub fn tells_an_exact_time(world: &mut World) {
    let config = world.config.clone();
    world.mutants.tamper = Some(forge(&config, |_, _, items| {
        for item in items {
            if let Item::Extension(Extension::Time(time)) = item {
                time.earliest += i64::from(std::mem::take(&mut time.width));
            }
        }
    }));
}
