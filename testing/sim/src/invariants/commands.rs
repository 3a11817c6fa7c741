//! The checker of commands that outlive their agent.

use gossip::Event;

use super::check::Check;
use crate::exits::Command;
use crate::world::World;

/// S5 for commands: no node holds a lease while a command of an earlier holder may still work under
/// it.
#[derive(Debug, Clone)]
pub struct CommandsAreAlone;

impl Check for CommandsAreAlone {
    fn after(&mut self, world: &World, host: usize, _: &[Event]) -> Result<(), String> {
        let Some(node) = &world.hosts[host].node else { return Ok(()) };
        for Command { host: other, cluster, lease, until } in &world.exits.commands {
            if !until.passed_on_either(world.hosts[*other].now(world.now).into())
                && world.view(host).is_some_and(|view| view.cluster_id == *cluster)
                && node.quorum().holds(lease).is_some()
            {
                return Err(format!(
                    "S5: n{host} holds {lease} while a command on n{other} works under it"
                ));
            }
        }
        Ok(())
    }
}
