//! The interface of a checker of safety.

use gossip::Event;

use crate::world::World;

/// An invariant that must hold after every step.
pub trait Check {
    /// Checks the invariant after a step in which `host` ran and produced `events`.
    fn after(&mut self, world: &World, host: usize, events: &[Event]) -> Result<(), String>;
}
