//! The fingerprint, with which `simulate fingerprint` shows whether a change alters behaviour.

use gossip_sim::campaign::fingerprints;
use gossip_sim::fingerprint::Fingerprint;

/// A run has the same fingerprint on any thread, and a different run has a different one.
#[test]
fn a_fingerprint_replays() {
    let (once, again) = (fingerprints(1, 4, 1), fingerprints(1, 4, 3));
    assert_eq!(once, again);
    assert!((1..4).all(|n| once[n] != once[0]), "{once:?}");
    assert_ne!(
        Fingerprint::joined(once.iter().copied()),
        Fingerprint::joined(once.into_iter().rev())
    );
}
