//! A rack that flaps or is deaf, and suspects the members outside it.

use super::{PROMPT_TICKS, Stage, Timing, UPDATES_PER_TICK};
use crate::fault::Fault;
use crate::network::Rule;
use crate::run::Failure;

/// After about half of these, the other members have learnt to expect the outages.
const OUTAGES: u32 = 8;

impl Stage<'_, '_> {
    /// Less than half of the members are cut off, or receive nothing from the others, for 2 or 3 s
    /// in every 5. The others stay in each other's pools.
    pub fn rack(mut self) -> Result<Timing, Failure> {
        let hosts = self.hosts.clone();
        let largest = (hosts.len() - 1) / 2;
        let size = if self.rng.chance(0.3) { largest } else { 1 + self.rng.index(largest) };
        let (rack, others) = hosts.split_at(size);
        if self.decides_alone(rack) {
            return self.finish();
        }
        let rule = match self.rng.chance(0.5) {
            true => Rule::Partition(rack.to_vec()),
            false => Rule::OneWay(others.to_vec(), rack.to_vec()),
        };
        let ticks = if self.rng.chance(0.5) { 20 } else { 30 };
        for _ in 0..OUTAGES {
            let outage = self.run.begin(Fault::Net(rule.clone()))?;
            self.keep_together(others, ticks)?;
            self.run.end(&outage)?;
            self.keep_together(others, PROMPT_TICKS - ticks)?;
        }
        self.keep_together(others, PROMPT_TICKS)?;
        self.finish()
    }

    fn keep_together(&mut self, hosts: &[usize], ticks: u32) -> Result<(), Failure> {
        for _ in 0..UPDATES_PER_TICK * ticks {
            self.update()?;
            if let Some(what) = self.rules.drops(&self.run.world, hosts) {
                return Err(self.run.failed(format!("rack: {what}")));
            }
        }
        Ok(())
    }
}
