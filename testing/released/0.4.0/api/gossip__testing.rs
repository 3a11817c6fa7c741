//! Each public item of `gossip::testing`, used as programs may use it.

fn failure_fields(it: &gossip::testing::Failure) { let _: &u64 = &it.seed; let _: &std::string::String = &it.reason; let _: &std::vec::Vec<std::string::String> = &it.timeline; }
fn failure_traits() where gossip::testing::Failure: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn fault_kind_build_pause() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Pause }; }
fn fault_kind_build_crash() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Crash }; }
fn fault_kind_build_partition() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Partition }; }
fn fault_kind_build_cut() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Cut }; }
fn fault_kind_build_loss() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Loss }; }
fn fault_kind_build_delay() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Delay }; }
fn fault_kind_build_clock_step() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::ClockStep }; }
fn fault_kind_build_clock_drift() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::ClockDrift }; }
fn fault_kind_build_store_outage() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::StoreOutage }; }
fn fault_kind_match(it: &gossip::testing::FaultKind) { match it {
    gossip::testing::FaultKind::Pause { .. } => {}
    gossip::testing::FaultKind::Crash { .. } => {}
    gossip::testing::FaultKind::Partition { .. } => {}
    gossip::testing::FaultKind::Cut { .. } => {}
    gossip::testing::FaultKind::Loss { .. } => {}
    gossip::testing::FaultKind::Delay { .. } => {}
    gossip::testing::FaultKind::ClockStep { .. } => {}
    gossip::testing::FaultKind::ClockDrift { .. } => {}
    gossip::testing::FaultKind::StoreOutage { .. } => {}
    _ => {}
} }
fn fault_kind_all() -> &'static [gossip::testing::FaultKind] { const { <gossip::testing::FaultKind>::ALL } }
fn fault_kind_traits() where gossip::testing::FaultKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn host_name<'it>(it: &'it gossip::testing::Host) -> &'it str { <gossip::testing::Host>::name(it) }
fn host_ip(it: &gossip::testing::Host) -> std::net::IpAddr { <gossip::testing::Host>::ip(it) }
fn host_builder(it: &gossip::testing::Host) -> gossip::Builder { <gossip::testing::Host>::builder(it) }
fn host_attach(it: &gossip::testing::Host, builder: gossip::Builder) -> gossip::Builder { <gossip::testing::Host>::attach(it, builder) }
fn host_run<F>(it: &gossip::testing::Host, program: impl std::ops::Fn(gossip::testing::Host) -> F + std::marker::Send + std::marker::Sync + 'static) where F: std::future::Future<Output = gossip::testing::Outcome> + std::marker::Send + 'static { <gossip::testing::Host>::run::<F>(it, program) }
fn host_spawn(it: &gossip::testing::Host, task: impl std::future::Future<Output = gossip::testing::Outcome> + std::marker::Send + 'static) -> gossip::testing::TaskHandle { <gossip::testing::Host>::spawn(it, task) }
fn host_random(it: &gossip::testing::Host) -> u64 { <gossip::testing::Host>::random(it) }
fn host_note(it: &gossip::testing::Host, what: impl std::fmt::Display) { <gossip::testing::Host>::note(it, what) }
fn host_pause(it: &gossip::testing::Host) { <gossip::testing::Host>::pause(it) }
fn host_resume(it: &gossip::testing::Host) { <gossip::testing::Host>::resume(it) }
fn host_crash(it: &gossip::testing::Host) { <gossip::testing::Host>::crash(it) }
fn host_restart(it: &gossip::testing::Host) { <gossip::testing::Host>::restart(it) }
fn host_restart_with_empty_disk(it: &gossip::testing::Host) { <gossip::testing::Host>::restart_with_empty_disk(it) }
fn host_wall_clock(it: &gossip::testing::Host) -> std::time::SystemTime { <gossip::testing::Host>::wall_clock(it) }
fn host_set_wall_clock(it: &gossip::testing::Host, time: std::time::SystemTime) { <gossip::testing::Host>::set_wall_clock(it, time) }
fn host_set_clock_drift(it: &gossip::testing::Host, ppm: i32) { <gossip::testing::Host>::set_clock_drift(it, ppm) }
fn host_traits() where gossip::testing::Host: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn memory_store_traits() where gossip::testing::MemoryStore: gossip::store::Store + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn network_new(seed: u64) -> gossip::testing::Network { <gossip::testing::Network>::new(seed) }
fn network_host(it: &gossip::testing::Network, name: &str) -> gossip::testing::Host { <gossip::testing::Network>::host(it, name) }
fn network_hosts(it: &gossip::testing::Network, count: usize) -> std::vec::Vec<gossip::testing::Host> { <gossip::testing::Network>::hosts(it, count) }
async fn network_start_cluster(it: &gossip::testing::Network, count: usize) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { super::send(<gossip::testing::Network>::start_cluster(it, count)).await }
async fn network_start_cluster_with(it: &gossip::testing::Network, count: usize, adjust: impl std::ops::FnMut(&gossip::testing::Host, gossip::Builder) -> gossip::Builder) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { <gossip::testing::Network>::start_cluster_with(it, count, adjust).await }
fn network_store(it: &gossip::testing::Network) -> gossip::testing::MemoryStore { <gossip::testing::Network>::store(it) }
fn network_set_time_limit(it: &gossip::testing::Network, limit: std::time::Duration) { <gossip::testing::Network>::set_time_limit(it, limit) }
fn network_partition(it: &gossip::testing::Network, side: &[&str]) { <gossip::testing::Network>::partition(it, side) }
fn network_cut(it: &gossip::testing::Network, from: &str, to: &str) { <gossip::testing::Network>::cut(it, from, to) }
fn network_repair(it: &gossip::testing::Network, from: &str, to: &str) { <gossip::testing::Network>::repair(it, from, to) }
fn network_set_loss(it: &gossip::testing::Network, share: f64) { <gossip::testing::Network>::set_loss(it, share) }
fn network_set_delay(it: &gossip::testing::Network, delay: std::ops::RangeInclusive<std::time::Duration>) { <gossip::testing::Network>::set_delay(it, delay) }
fn network_set_store_available(it: &gossip::testing::Network, is_available: bool) { <gossip::testing::Network>::set_store_available(it, is_available) }
fn network_heal(it: &gossip::testing::Network) { <gossip::testing::Network>::heal(it) }
async fn network_random_faults(it: &gossip::testing::Network, kinds: &[gossip::testing::FaultKind], length: std::time::Duration) { super::send(<gossip::testing::Network>::random_faults(it, kinds, length)).await }
fn network_traits() where gossip::testing::Network: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop {}

fn outcome_alias(it: gossip::testing::Outcome) { let _: std::result::Result<(), std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> = it; }

const _: u16 = gossip::testing::PORT;

async fn task_handle_finished(it: gossip::testing::TaskHandle) -> bool { super::send(<gossip::testing::TaskHandle>::finished(it)).await }
fn task_handle_traits() where gossip::testing::TaskHandle: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn call_check_seeds(seeds: impl std::iter::IntoIterator<Item = u64>, test: impl std::ops::AsyncFn(&gossip::testing::Network) -> gossip::testing::Outcome) -> std::result::Result<(), gossip::testing::Failure> { gossip::testing::check_seeds(seeds, test).await }
