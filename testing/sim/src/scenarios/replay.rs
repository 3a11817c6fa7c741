//! One of five nodes suffers what was recorded on a real link. It runs all the time, so every
//! suspicion and every eviction is a mistake.

use std::sync::Arc;

use gossip::{ConfigBuilder, Event, Opinion, Verdict};

use crate::network::Rule;
use crate::recording::Recording;
use crate::world::{Next, Step, World};
use crate::{Nanos, SECOND};

/// The time at the start in which mistakes do not count.
pub const WARM_UP: Nanos = 60 * SECOND;

/// A voter, whose suspicions are counted.
const OBSERVER: usize = 0;
const IMPAIRED: usize = 4;

/// What the recording is applied to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Impairment {
    /// What the node sends.
    Outgoing,
    /// What it sends and what it receives.
    BothWays,
    /// Its process, which is paused whenever the recorded sender was.
    Pauses,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Mistakes {
    /// How often one observer suspected the impaired node.
    pub suspicions: usize,
    /// How often any node was declared dead.
    pub deaths: usize,
}

/// Plays the whole recording with three voters, and counts the mistakes `from` that time on.
pub fn replay(
    recording: &Arc<Recording>,
    impairment: Impairment,
    config: ConfigBuilder,
    from: Nanos,
) -> Mistakes {
    let config = config.voters(["n0", "n1", "n2"]);
    let mut world = World::new(config.build().expect("valid"), IMPAIRED + 1, 1);
    if impairment == Impairment::Pauses {
        for (start, end) in recording.pauses() {
            world.schedule(start, Next::Mark(IMPAIRED));
            world.schedule(end, Next::Mark(IMPAIRED));
        }
    } else {
        let both_ways = impairment == Impairment::BothWays;
        let rule = Rule::Recorded { host: IMPAIRED, both_ways, recording: recording.clone() };
        world.network.rules.push((0, rule));
    }
    world.give_disks();
    world.start_all();

    let mut mistakes = Mistakes::default();
    while let Some(step) = world.step(recording.length()) {
        match step {
            Step::Mark(host) if world.hosts[host].paused => _ = world.unpause(host),
            Step::Mark(host) => world.pause(host),
            Step::Host(OBSERVER, events) if world.now >= from => {
                events.iter().for_each(|event| mistakes.count(&world, event));
            }
            _ => {}
        }
    }
    assert!(
        world.now < WARM_UP || world.view(OBSERVER).is_some(),
        "the voters never decided anything"
    );
    mistakes
}

impl Mistakes {
    fn count(&mut self, world: &World, event: &Event) {
        match event {
            Event::Opinion { observer, target, opinion: Opinion::Suspect, .. }
                if *observer == world.hosts[OBSERVER].id && *target == world.hosts[IMPAIRED].id =>
            {
                self.suspicions += 1;
            }
            Event::Verdict { verdict: Verdict::Dead { .. }, .. } => self.deaths += 1,
            _ => {}
        }
    }
}
