//! One epoch, or two, decided by real voters: the whole `Quorum` with `Paxos` behind it, on real
//! disks and a bad network.
//!
//! Every message that was ever sent may arrive at any time, any number of times, or never. A voter
//! may crash at any moment, before, during or after a write, and restarts from what the disk had or
//! from what was being written. Timers may run out at any moment, since all intervals are zero. Two
//! owners each ask another voter for a lease, so that different deltas compete. Any voter that has
//! accepted one finishes it.

mod actions;
mod actors;
mod bounds;
mod messages;
mod mutants;
mod names;
mod properties;
mod state;

use actors::Epochs;
use bounds::Scope;
use mutants::Mutant;

use super::explore::{caught, full, holds};

fn check(name: &str, scope: Scope) {
    holds(name, Epochs(scope), None);
}

fn mutant(mutant: Mutant, scope: Scope) {
    caught(
        &format!("{mutant:?}"),
        Epochs(Scope { mutant: Some(mutant), ..scope }),
        mutant.breaks(),
    );
}

#[test]
fn register_one_epoch() {
    let round = || Scope { rounds: 1, ..Scope::default() };
    check("register, two proposers, round 0 against round 1", round());
    check("register, two proposers, both in round 1", Scope { asked: vec![1, 2], ..round() });
    mutant(Mutant::DropsForced, Scope::default());
    mutant(Mutant::TwoValues, Scope::default());
    mutant(Mutant::Alone, Scope::default());
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn register_crashes() {
    let crashes = Scope { crashes: 1, rounds: 1, ..Scope::default() };
    let one = Scope { asked: vec![0], slow_disks: true, wipes: true, ..crashes };
    check("register, one proposer, a crash during a write, a disk lost", one.clone());
    if full() {
        check(
            "register, two proposers, a crash, a disk lost",
            Scope { wipes: true, ..crashes.clone() },
        );
        let rounds = Scope { crashes: 1, asked: vec![0], wipes: true, ..Scope::default() };
        check("register, one proposer, two rounds, a crash, a disk lost", rounds);
    }
    // The first voter proposes in round 0, and the second one runs both phases.
    let second = Scope { asked: vec![1], ..one };
    check(
        "register, one proposer with both phases, a crash during a write, a disk lost",
        second.clone(),
    );
    mutant(Mutant::SameIncarnation, second);
    mutant(Mutant::Unwritten, one);
    mutant(Mutant::ForgetsPromise, crashes.clone());
    mutant(Mutant::Amnesiac, crashes);
}

/// These have too many states to finish. They explore as many as the limit allows, breadth first.
#[test]
fn register_further() {
    let far = if full() { 2_000_000 } else { 100_000 };
    let cut = |name: &str, scope| holds(name, Epochs(scope), Some(far));
    let all = Scope { crashes: 1, slow_disks: true, timers: true, wipes: true, ..Scope::default() };
    cut("register, two proposers, two rounds", Scope::default());
    cut("register, two epochs", Scope { epochs: 2, ..Scope::default() });
    cut("register, two proposers, crashes, timers, a disk lost", all);
}
