//! The bounds within which a model is explored: the participants, and the possible events.

use super::mutants::Mutant;
use crate::explore::full;

/// The participants, and the possible events.
#[derive(Debug, Clone)]
pub struct Scope {
    /// The voters of the first view, by the numbers of their disks: 1, 2, …
    pub voters: Vec<u8>,
    /// The disks of all hosts that are in any voter configuration.
    pub disks: Vec<u8>,
    /// The holders whose leases are checked: names and incarnations. The name `vN` is the voter
    /// with disk N.
    pub holders: Vec<(&'static str, u64)>,
    /// The nodes that may be suspended, and in which incarnation.
    pub suspects: Vec<(&'static str, u64)>,
    /// The next voters with which a joint configuration may be entered.
    pub seals: Vec<Vec<u8>>,
    pub unseals: bool,
    pub restores: bool,
    /// How often voters may restart, in total.
    pub restarts: u32,
    /// Whether a write takes time.
    pub slow_disks: bool,
    /// Whether such a write can fail. It is retried at once.
    pub failing_disks: bool,
    /// Whether the holder has been granted a lease, and there is a resource, and another node that
    /// wants the lease.
    pub resource: bool,
    /// The lengths of vouchers that may be set, in units. The first one is in force at the start.
    pub lease_length: Vec<u32>,
    pub rho: f64,
    /// How fast clocks run, in units per tick: (boot, raw) of the voters, then of holders that are
    /// no voters.
    pub rates: [(u32, u32); 2],
    /// The highest epoch.
    pub epochs: u64,
    /// What is decided, in this order. If empty, anything may be decided in any order.
    pub order: &'static [&'static str],
    /// Whether heartbeats may be late, and not only their acknowledgements.
    pub late: bool,
    /// Whether the last holder may exit and, if so, whether its notice frees its leases.
    pub exit: Option<bool>,
    pub mutant: Option<Mutant>,
}

impl Default for Scope {
    fn default() -> Self {
        Self {
            voters: vec![1, 2, 3],
            disks: vec![1, 2, 3],
            holders: vec![("x", 1)],
            suspects: vec![("x", 1)],
            seals: vec![],
            unseals: false,
            restores: false,
            restarts: 0,
            slow_disks: false,
            failing_disks: false,
            resource: false,
            lease_length: vec![2],
            rho: 0.0,
            rates: [(1, 1), (1, 1)],
            epochs: 2,
            order: &[],
            late: full(),
            exit: None,
            mutant: None,
        }
    }
}

/// Any number of restarts.
pub const ANY: u32 = u32::MAX;

pub fn one() -> Scope {
    Scope { voters: vec![1], disks: vec![1], ..Scope::default() }
}

pub fn two() -> Scope {
    Scope { voters: vec![1, 2], disks: vec![1, 2], ..Scope::default() }
}

/// What follows the first grant.
pub const GRANTED: &[&str] = &["grant", "suspend", "evict"];
pub const THERE: &[&str] = &["seal", "change", "suspend", "evict"];
pub const THERE_SUSPENDED: &[&str] = &["suspend", "seal", "change", "evict"];
pub const THERE_MEANWHILE: &[&str] = &["seal", "suspend", "change", "evict"];
pub const THERE_AGAIN: &[&str] = &["seal", "unseal", "seal", "change", "suspend", "evict"];
pub const THERE_AND_BACK: &[&str] = &["seal", "change", "seal", "change", "suspend", "evict"];

/// One voter replaces another. The configurations are disjoint, so the old voter's vouchers are
/// worthless afterwards.
pub fn apart(order: &'static [&'static str]) -> Scope {
    replaced(&[1], &[2], order)
}

pub fn replaced(before: &[u8], after: &[u8], order: &'static [&'static str]) -> Scope {
    let mut disks = [before, after].concat();
    disks.sort_unstable();
    disks.dedup();
    let (voters, seals) = (before.to_vec(), vec![after.to_vec(), before.to_vec()]);
    let epochs = order.len() as u64;
    Scope {
        voters,
        disks,
        seals,
        epochs,
        order,
        unseals: true,
        lease_length: vec![1],
        ..Scope::default()
    }
}
