//! Each public item of `gossip::faults`, used as programs may use it.

fn direction_build_in() { let _ = || -> gossip::faults::Direction { gossip::faults::Direction::In }; }
fn direction_build_out() { let _ = || -> gossip::faults::Direction { gossip::faults::Direction::Out }; }
fn direction_match(it: &gossip::faults::Direction) { match it {
    gossip::faults::Direction::In { .. } => {}
    gossip::faults::Direction::Out { .. } => {}
} }
fn direction_traits() where gossip::faults::Direction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn fault_build() { let _ = |loss: f64, burst: f64, duplicate: f64, delay: std::time::Duration, jitter: std::time::Duration, overtake: u32| -> gossip::faults::Fault { gossip::faults::Fault { loss, burst, duplicate, delay, jitter, overtake } }; }
fn fault_cut() -> gossip::faults::Fault { const { <gossip::faults::Fault>::CUT } }
fn fault_traits() where gossip::faults::Fault: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn faulty_link_new<T: std::clone::Clone + std::convert::AsRef<[u8]>>(fault: &gossip::faults::Fault, seed: u64) -> gossip::faults::FaultyLink<T> { <gossip::faults::FaultyLink<T>>::new(fault, seed) }
fn faulty_link_put<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &mut gossip::faults::FaultyLink<T>, now: std::time::Instant, datagram: T) { <gossip::faults::FaultyLink<T>>::put(it, now, datagram) }
fn faulty_link_poll<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &mut gossip::faults::FaultyLink<T>, now: std::time::Instant) -> std::option::Option<T> { <gossip::faults::FaultyLink<T>>::poll(it, now) }
fn faulty_link_due<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &gossip::faults::FaultyLink<T>) -> std::option::Option<std::time::Instant> { <gossip::faults::FaultyLink<T>>::due(it) }
fn faulty_link_under_way<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &gossip::faults::FaultyLink<T>) -> usize { <gossip::faults::FaultyLink<T>>::under_way(it) }
fn faulty_link_traits<T>() { fn has<T>() where gossip::faults::FaultyLink<T>: std::fmt::Debug {} has::<T>(); }
fn faulty_link_traits_2<T>() where T: std::marker::Send { fn has<T>() where T: std::marker::Send, gossip::faults::FaultyLink<T>: std::marker::Send {} has::<T>(); }
fn faulty_link_traits_3<T>() where T: std::marker::Sync { fn has<T>() where T: std::marker::Sync, gossip::faults::FaultyLink<T>: std::marker::Sync {} has::<T>(); }
fn faulty_link_traits_4<T>() where T: std::marker::Unpin { fn has<T>() where T: std::marker::Unpin, gossip::faults::FaultyLink<T>: std::marker::Unpin {} has::<T>(); }

fn link_faults_new(seed: u64) -> gossip::faults::LinkFaults { <gossip::faults::LinkFaults>::new(seed) }
fn link_faults_set(it: &gossip::faults::LinkFaults, direction: gossip::faults::Direction, peer: std::option::Option<std::net::SocketAddr>, fault: gossip::faults::Fault) { <gossip::faults::LinkFaults>::set(it, direction, peer, fault) }
fn link_faults_heal_peer(it: &gossip::faults::LinkFaults, peer: std::net::SocketAddr) { <gossip::faults::LinkFaults>::heal_peer(it, peer) }
fn link_faults_set_clock(it: &gossip::faults::LinkFaults, ahead: i64) { <gossip::faults::LinkFaults>::set_clock(it, ahead) }
fn link_faults_heal(it: &gossip::faults::LinkFaults) { <gossip::faults::LinkFaults>::heal(it) }
fn link_faults_traits() where gossip::faults::LinkFaults: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
