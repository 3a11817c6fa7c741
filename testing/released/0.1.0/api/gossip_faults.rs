//! Each public item of `gossip::faults`, used once as programs may use it.

use gossip::faults::{Direction, Fault, FaultyLink, LinkFaults};
use std::fmt::Debug;
use std::hash::Hash;
use std::net::SocketAddr;
use std::time::Instant;

pub fn direction(it: Direction) -> Direction { match it { Direction::In => Direction::In, Direction::Out => Direction::Out, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<Direction>(); };

pub fn link_faults_new(seed: u64) -> LinkFaults { LinkFaults::new(seed) }
pub fn link_faults_set(it: &LinkFaults, direction: Direction, peer: Option<SocketAddr>, fault: Fault) { LinkFaults::set(it, direction, peer, fault) }
pub fn link_faults_heal_peer(it: &LinkFaults, peer: SocketAddr) { LinkFaults::heal_peer(it, peer) }
pub fn link_faults_heal(it: &LinkFaults) { LinkFaults::heal(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default>() {} has::<LinkFaults>(); };

pub fn fault(it: Fault) -> Fault { let Fault { loss, burst, duplicate, delay, jitter, overtake } = it; Fault { loss, burst, duplicate, delay, jitter, overtake } }
pub const FAULT_CUT: Fault = Fault::CUT;
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + PartialEq>() {} has::<Fault>(); };

pub fn faulty_link_new<T: Clone + AsRef<[u8]>>(fault: &Fault, seed: u64) -> FaultyLink<T> { <FaultyLink<T>>::new(fault, seed) }
pub fn faulty_link_put<T: Clone + AsRef<[u8]>>(it: &mut FaultyLink<T>, now: Instant, datagram: T) { <FaultyLink<T>>::put(it, now, datagram) }
pub fn faulty_link_poll<T: Clone + AsRef<[u8]>>(it: &mut FaultyLink<T>, now: Instant) -> Option<T> { <FaultyLink<T>>::poll(it, now) }
pub fn faulty_link_due<T: Clone + AsRef<[u8]>>(it: &FaultyLink<T>) -> Option<Instant> { <FaultyLink<T>>::due(it) }
pub fn faulty_link_under_way<T: Clone + AsRef<[u8]>>(it: &FaultyLink<T>) -> usize { <FaultyLink<T>>::under_way(it) }
