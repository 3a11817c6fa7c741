//! `gossipd lease hold` against its promise: whatever is killed, stopped or cut off, no command of
//! the old holder writes after the next grant. A gate in front of the storage sees all writes.

use std::env;
use std::thread;
use std::time::Duration;

use crate::leases::round::{self, Failure};

/// So many rounds are played side by side.
const AT_ONCE: usize = 7;

/// `HOLD_ROUNDS` says how many rounds there are.
#[test]
fn no_command_writes_after_the_next_grant() {
    if !skip::kernel::has_job_control() || !skip::kernel::has_subreapers() {
        return;
    }
    let rounds = env::var("HOLD_ROUNDS")
        .map_or(Failure::ALL.len(), |rounds| rounds.parse().expect("HOLD_ROUNDS is a number"));
    let mut gaps: Vec<(Duration, Failure)> = Vec::new();
    let mut next = Failure::ALL.into_iter().cycle().take(rounds).peekable();
    while next.peek().is_some() {
        let play = |failure| (failure, thread::spawn(move || round::play(failure)));
        let playing: Vec<_> = next.by_ref().take(AT_ONCE).map(play).collect();
        // All come to their end before one that has failed ends the test. So no process is left
        // behind.
        let played: Vec<_> =
            playing.into_iter().map(|(failure, round)| (failure, round.join())).collect();
        for (failure, gap) in played {
            gaps.extend(gap.unwrap_or_else(|_| panic!("{failure:?}")).map(|gap| (gap, failure)));
        }
    }
    println!("{rounds} rounds. From the last write until the next grant, in ms:");
    for failure in Failure::ALL {
        let mut of: Vec<_> =
            gaps.iter().filter(|(_, of)| *of == failure).map(|(gap, _)| gap.as_millis()).collect();
        of.sort_unstable();
        if let (Some(least), Some(most)) = (of.first(), of.last()) {
            println!("{least:>6} to {most:>5}  {failure:?}");
        }
    }
}
