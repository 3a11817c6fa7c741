//! The bounds within which the model is explored: the voters that get requests, and the possible
//! events.

use super::mutants::Mutant;

#[derive(Debug, Clone)]
pub struct Scope {
    /// The voters that are asked for a lease, each by another owner.
    pub asked: Vec<u8>,
    /// The highest epoch.
    pub epochs: u64,
    /// The highest round of a ballot.
    pub rounds: u64,
    /// How often voters may crash, in total.
    pub crashes: u8,
    /// Whether the third voter may lose its disk.
    pub wipes: bool,
    /// Whether timers fire: then voters finish what they have accepted, and proposers retransmit
    /// and give up.
    pub timers: bool,
    /// Whether a write takes time.
    pub slow_disks: bool,
    pub mutant: Option<Mutant>,
}

impl Default for Scope {
    fn default() -> Self {
        Self {
            asked: vec![0, 1],
            epochs: 1,
            rounds: 2,
            crashes: 0,
            wipes: false,
            timers: false,
            slow_disks: false,
            mutant: None,
        }
    }
}
