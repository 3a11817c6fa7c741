//! Which of the intervals each reduced-rate link uses: its *round*.
//!
//! A node spreads its links evenly over the rounds, so that some neighbour expects a heartbeat in
//! every interval and notices a silent host. A killed process is noticed when a neighbour *sends*
//! it something, so the heartbeats that a node receives should be spread too. Every node is the
//! successor of one node and the predecessor of another on each ring. Rounds therefore follow the
//! neighbour's place on the rings, and are counted on the wall clock. If clocks differ by more than
//! an interval, heartbeats just arrive at random times.

use std::time::Duration;

use crate::wire::Pace;

const ROUNDS_MAX: usize = Pace::SKIPS_MAX as usize + 1;
/// A multiple of every possible number of rounds.
const CYCLE: u64 = 12;

/// The number to add to this node's heartbeat number `seq`, which is due at `wall`, to get the wall
/// clock's count of intervals.
pub(crate) fn wall_offset(seq: u64, wall: Duration, interval: Duration) -> u8 {
    let count = (wall.as_nanos() / interval.as_nanos().max(1) % u128::from(CYCLE)) as u64;
    ((count + CYCLE - seq % CYCLE) % CYCLE) as u8
}

/// Gives each link one of `rounds` rounds, evenly, and as far as possible the one of its place on
/// the rings. Earlier links choose first.
pub(crate) fn assign(places: &[Option<usize>], rounds: usize) -> Vec<u8> {
    let rounds = rounds.clamp(1, ROUNDS_MAX);
    let (share, mut spare) = (places.len() / rounds, places.len() % rounds);
    let mut loads = [0; ROUNDS_MAX];
    let mut assigned = vec![None; places.len()];
    for (place, assigned) in places.iter().zip(&mut assigned) {
        let Some(place) = place else { continue };
        let round = place % rounds;
        // A round may take one link beyond its share, as long as the division has a remainder left.
        if loads[round] == share && spare > 0 {
            spare -= 1;
        } else if loads[round] >= share {
            continue;
        }
        loads[round] += 1;
        *assigned = Some(round);
    }

    // The other links fill up the emptiest rounds.
    let mut all = Vec::with_capacity(places.len());
    for round in assigned {
        let round = round.unwrap_or_else(|| {
            let emptiest = (0..rounds).min_by_key(|&round| loads[round]).unwrap_or_default();
            loads[emptiest] += 1;
            emptiest
        });
        all.push(round as u8);
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_get_the_round_of_their_place_unless_that_is_full() {
        assert_eq!(
            assign(&[0, 1, 2, 3, 4, 5, 6, 7, 8, 9].map(Some), 4),
            [0, 1, 2, 3, 0, 1, 2, 3, 0, 1]
        );
        assert_eq!(assign(&[0, 1, 2, 4, 5, 6, 8, 9].map(Some), 4), [0, 1, 2, 0, 1, 2, 3, 3]);
        assert_eq!(assign(&[Some(0), Some(4), Some(8), None, None], 4), [0, 0, 1, 2, 3]);
        assert_eq!(assign(&[Some(3), None], 1), [0, 0]);
    }

    #[test]
    fn nodes_that_started_at_different_times_count_the_same_rounds() {
        let (interval, wall) =
            (Duration::from_millis(100), Duration::from_millis(1_700_000_000_730));
        let round = |seq: u64| (seq + u64::from(wall_offset(seq, wall, interval))) % 4;
        assert_eq!([1, 2, 7, 1_000].map(round), [3; 4]);
    }
}
