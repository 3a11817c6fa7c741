//! A switch fails, and all nodes behind it are gone at once: how soon all others know, and what
//! they send meanwhile.

use std::collections::BTreeMap;
use std::fmt;

use gossip::{Event, NodeId, Opinion, Verdict};

use crate::rng::Rng;
use crate::scale::acquainted::{INTERVAL, acquainted};
use crate::world::{Step, World};
use crate::{Nanos, SECOND};

use super::require;

/// How many nodes are behind one switch.
pub const RACK: usize = 48;
/// The window over which a node's traffic is measured.
const WINDOW: Nanos = SECOND;

#[derive(Debug)]
pub struct SwitchFailure {
    nodes: usize,
    crashed: usize,
    /// When the last survivor knew of the last death.
    all_know: Nanos,
    /// When all crashed nodes were evicted.
    decided: Nanos,
    /// The busiest second of each survivor, the voters first.
    peaks: Vec<Peak>,
}

#[derive(Debug, Clone, Copy, Default)]
struct Peak {
    bytes: f64,
    /// As a multiple of what that node usually sends.
    times: f64,
}

impl fmt::Display for Peak {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.0} kB ({:.0} times the usual)", self.bytes / 1e3, self.times)
    }
}

/// The median and the highest.
fn range(peaks: &[Peak]) -> (Peak, Peak) {
    let mut peaks = peaks.to_vec();
    peaks.sort_by(|a, b| a.times.total_cmp(&b.times));
    (peaks[peaks.len() / 2], peaks[peaks.len() - 1])
}

/// What each host has sent so far, with IP and UDP headers.
fn sent(world: &World) -> Vec<f64> {
    let sent = |host: &crate::host::Host| {
        let counters = host.node.as_ref().map(|node| node.counters());
        counters.map_or(0.0, |counters| (counters.sent_bytes + 28 * counters.sent) as f64)
    };
    world.hosts.iter().map(sent).collect()
}

/// The node that an event reports as failing.
fn accused(event: &Event) -> Option<&NodeId> {
    match event {
        Event::Opinion { target, opinion: Opinion::Suspect, .. } => Some(target),
        Event::Verdict {
            id, verdict: Verdict::Suspended { .. } | Verdict::Dead { .. }, ..
        } => Some(id),
        _ => None,
    }
}

/// Crashes this many nodes at once, none of them a voter.
pub fn crash_together(nodes: usize, count: usize, seed: u64) -> SwitchFailure {
    let mut world = acquainted(nodes, seed, &mut |_, _| ());
    world.run_for(std::time::Duration::from_nanos(60 * INTERVAL));
    let before = sent(&world);
    world.run_for(std::time::Duration::from_nanos(2 * WINDOW));
    let usual: Vec<f64> =
        sent(&world).iter().zip(&before).map(|(now, before)| (now - before) / 2.0).collect();
    let mut rng = Rng::new(seed);
    let mut dead: BTreeMap<NodeId, usize> = BTreeMap::new();
    while dead.len() < count {
        let host = 5 + rng.index(nodes - 5);
        let number = dead.len();
        if world.hosts[host].is_up() {
            dead.insert(world.hosts[host].id.clone(), number);
            world.crash(host);
        }
    }
    let (killed, all) = (world.now, (1_u64 << count) - 1);
    let mut known: Vec<u64> =
        world.hosts.iter().map(|host| if host.is_up() { 0 } else { all }).collect();
    let mut ignorant = known.iter().filter(|known| **known != all).count();
    let mut peaks = vec![Peak::default(); ignorant];
    let (mut all_know, mut decided) = (None, None);
    let mut last = sent(&world);
    for second in 1..60 {
        while let Some(step) = world.step(killed + second * WINDOW) {
            let Step::Host(host, events) = step else { continue };
            for number in events.iter().filter_map(accused).filter_map(|id| dead.get(id)) {
                let before = known[host];
                known[host] |= 1 << number;
                ignorant -= usize::from(before != all && known[host] == all);
            }
            if host == 0 && world.view(0).is_some_and(|view| view.tombstones.len() == count) {
                decided.get_or_insert(world.now - killed);
            }
            if ignorant == 0 {
                all_know.get_or_insert(world.now - killed);
            }
        }
        let now = sent(&world);
        let up = (0..nodes).filter(|&host| world.hosts[host].is_up());
        for (peak, host) in peaks.iter_mut().zip(up) {
            let bytes = peak.bytes.max(now[host] - last[host]);
            *peak = Peak { bytes, times: bytes / usual[host] };
        }
        last = now;
        // Then the observers withdraw their opinions, and get new neighbours.
        if let Some((all_know, decided)) =
            all_know.zip(decided).filter(|(_, at)| second * WINDOW > at + WINDOW)
        {
            return SwitchFailure { nodes, crashed: count, all_know, decided, peaks };
        }
    }
    panic!(
        "after a minute, {ignorant} nodes do not know of all {count} deaths; decided after \
         {decided:?} ns"
    );
}

impl SwitchFailure {
    /// Among 300 nodes, the busiest voter sends 86 kB and the busiest other node 21 kB.
    pub fn check(&self) -> Result<(), String> {
        let below = |peaks: &[Peak], bytes| peaks.iter().all(|peak| peak.bytes < bytes);
        require(self.all_know < SECOND / 2, "the crashes are known too late", self)?;
        require(self.decided < 2 * SECOND, "the verdicts come too late", self)?;
        require(below(&self.peaks[..5], 120e3), "a voter sends 120 kB or more", self)?;
        require(below(&self.peaks[5..], 35e3), "a node sends 35 kB or more", self)
    }
}

impl fmt::Display for SwitchFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ((_, voter), (median, other)) = (range(&self.peaks[..5]), range(&self.peaks[5..]));
        let [known_s, decided_s] = [self.all_know, self.decided].map(|time| time as f64 / 1e9);
        writeln!(
            f,
            "{} of {} die: all know after {known_s:.3} s, and it is decided after {decided_s:.2} s",
            self.crashed, self.nodes
        )?;
        write!(f, "  in its busiest second a node sends {median}, at most {other}; a voter {voter}")
    }
}
