//! Lets virtual time pass while reporting progress.

use std::time::Duration;

use crate::world::World;
use crate::{MS, Nanos};

/// The heartbeat interval.
pub const INTERVAL: Nanos = 100 * MS;

/// A progress callback. It periodically receives the current phase, and the progress in virtual
/// time.
pub type Watch<'a> = &'a mut dyn FnMut(&'static str, Nanos);

/// How much progress introducing one node counts as. It takes no virtual time, but real time:
/// introducing one node to another takes about as long as running it for a millisecond.
pub const INTRODUCTION: Nanos = MS;

/// The progress of a world whose nodes have been introduced.
pub fn done(world: &World) -> Nanos {
    INTRODUCTION * world.hosts.len() as Nanos + world.now
}

/// Runs for `length`, reporting progress after each interval.
pub fn run(world: &mut World, length: Nanos, doing: &'static str, watch: Watch<'_>) {
    let until = world.now + length;
    watch(doing, done(world));
    while world.now < until {
        world.run_for(Duration::from_nanos(INTERVAL.min(until - world.now)));
        watch(doing, done(world));
    }
}
