//! Each public item of `gossip::testing`, used as programs may use it.

fn failure_fields(it: &gossip::testing::Failure) { let _: &u64 = &it.seed; let _: &std::string::String = &it.reason; let _: &std::vec::Vec<std::string::String> = &it.timeline; let _: &std::vec::Vec<gossip::testing::Fault> = &it.faults; let _: &std::option::Option<std::string::String> = &it.replay; }
fn failure_traits() where gossip::testing::Failure: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn fault_pause(host: impl std::convert::Into<gossip::testing::Target>) -> gossip::testing::Fault { <gossip::testing::Fault>::pause(host) }
fn fault_crash(host: impl std::convert::Into<gossip::testing::Target>) -> gossip::testing::Fault { <gossip::testing::Fault>::crash(host) }
fn fault_isolate(host: impl std::convert::Into<gossip::testing::Target>) -> gossip::testing::Fault { <gossip::testing::Fault>::isolate(host) }
fn fault_partition(side: &[&str]) -> gossip::testing::Fault { <gossip::testing::Fault>::partition(side) }
fn fault_cut(from: impl std::convert::Into<gossip::testing::Target>, to: &str) -> gossip::testing::Fault { <gossip::testing::Fault>::cut(from, to) }
fn fault_loss(percent: u8) -> gossip::testing::Fault { <gossip::testing::Fault>::loss(percent) }
fn fault_delay(max_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::delay(max_ms) }
fn fault_clock_step(host: impl std::convert::Into<gossip::testing::Target>, ms: i32) -> gossip::testing::Fault { <gossip::testing::Fault>::clock_step(host, ms) }
fn fault_clock_drift(host: impl std::convert::Into<gossip::testing::Target>, ppm: i32) -> gossip::testing::Fault { <gossip::testing::Fault>::clock_drift(host, ppm) }
fn fault_store_outage() -> gossip::testing::Fault { <gossip::testing::Fault>::store_outage() }
fn fault_half_open_streams() -> gossip::testing::Fault { <gossip::testing::Fault>::half_open_streams() }
fn fault_two_way_stalls() -> gossip::testing::Fault { <gossip::testing::Fault>::two_way_stalls() }
fn fault_split_streams() -> gossip::testing::Fault { <gossip::testing::Fault>::split_streams() }
fn fault_at_ms(it: gossip::testing::Fault, at_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::at_ms(it, at_ms) }
fn fault_after(it: gossip::testing::Fault, moment: gossip::testing::Moment) -> gossip::testing::Fault { <gossip::testing::Fault>::after(it, moment) }
fn fault_delay_ms(it: gossip::testing::Fault, delay_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::delay_ms(it, delay_ms) }
fn fault_for_ms(it: gossip::testing::Fault, for_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::for_ms(it, for_ms) }
fn fault_until_grant_ms(it: gossip::testing::Fault, ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::until_grant_ms(it, ms) }
fn fault_until_takeover_ms(it: gossip::testing::Fault, ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::until_takeover_ms(it, ms) }
fn fault_traits() where gossip::testing::Fault: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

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
fn host_tcp_listen(it: &gossip::testing::Host, port: u16) -> std::io::Result<gossip::testing::TcpListener> { <gossip::testing::Host>::tcp_listen(it, port) }
async fn host_tcp_connect(it: &gossip::testing::Host, to: impl std::fmt::Display) -> std::io::Result<gossip::testing::TcpStream> { <gossip::testing::Host>::tcp_connect(it, to).await }
fn host_udp_bind(it: &gossip::testing::Host, port: u16) -> std::io::Result<gossip::testing::UdpSocket> { <gossip::testing::Host>::udp_bind(it, port) }
fn host_spare(it: &gossip::testing::Host) { <gossip::testing::Host>::spare(it) }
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

fn moment_build_grant() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Grant }; }
fn moment_build_check() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Check }; }
fn moment_build_send() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Send }; }
fn moment_build_receive() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Receive }; }
fn moment_build_worker_check() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::WorkerCheck }; }
fn moment_match(it: &gossip::testing::Moment) { match it {
    gossip::testing::Moment::Grant { .. } => {}
    gossip::testing::Moment::Check { .. } => {}
    gossip::testing::Moment::Send { .. } => {}
    gossip::testing::Moment::Receive { .. } => {}
    gossip::testing::Moment::WorkerCheck { .. } => {}
    _ => {}
} }
fn moment_traits() where gossip::testing::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn network_new(seed: u64) -> gossip::testing::Network { <gossip::testing::Network>::new(seed) }
fn network_host(it: &gossip::testing::Network, name: &str) -> gossip::testing::Host { <gossip::testing::Network>::host(it, name) }
fn network_hosts(it: &gossip::testing::Network, count: usize) -> std::vec::Vec<gossip::testing::Host> { <gossip::testing::Network>::hosts(it, count) }
async fn network_start_cluster(it: &gossip::testing::Network, count: usize) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { super::send(<gossip::testing::Network>::start_cluster(it, count)).await }
async fn network_start_cluster_with(it: &gossip::testing::Network, count: usize, adjust: impl std::ops::FnMut(&gossip::testing::Host, gossip::Builder) -> gossip::Builder) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { <gossip::testing::Network>::start_cluster_with(it, count, adjust).await }
async fn network_start_cluster_without_voters(it: &gossip::testing::Network, count: usize) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { super::send(<gossip::testing::Network>::start_cluster_without_voters(it, count)).await }
fn network_store(it: &gossip::testing::Network) -> gossip::testing::MemoryStore { <gossip::testing::Network>::store(it) }
fn network_set_time_limit(it: &gossip::testing::Network, limit: std::time::Duration) { <gossip::testing::Network>::set_time_limit(it, limit) }
fn network_partition(it: &gossip::testing::Network, side: &[&str]) { <gossip::testing::Network>::partition(it, side) }
fn network_cut(it: &gossip::testing::Network, from: &str, to: &str) { <gossip::testing::Network>::cut(it, from, to) }
fn network_repair(it: &gossip::testing::Network, from: &str, to: &str) { <gossip::testing::Network>::repair(it, from, to) }
fn network_is_cut(it: &gossip::testing::Network, from: &str, to: &str) -> bool { <gossip::testing::Network>::is_cut(it, from, to) }
fn network_set_loss(it: &gossip::testing::Network, share: f64) { <gossip::testing::Network>::set_loss(it, share) }
fn network_set_delay(it: &gossip::testing::Network, delay: std::ops::RangeInclusive<std::time::Duration>) { <gossip::testing::Network>::set_delay(it, delay) }
fn network_set_store_available(it: &gossip::testing::Network, is_available: bool) { <gossip::testing::Network>::set_store_available(it, is_available) }
fn network_heal(it: &gossip::testing::Network) { <gossip::testing::Network>::heal(it) }
async fn network_play(it: &gossip::testing::Network, length: std::time::Duration, faults: impl std::iter::IntoIterator<Item = gossip::testing::Fault>) { <gossip::testing::Network>::play(it, length, faults).await }
async fn network_random_faults(it: &gossip::testing::Network, kinds: &[gossip::testing::FaultKind], length: std::time::Duration) { super::send(<gossip::testing::Network>::random_faults(it, kinds, length)).await }
async fn network_explore(it: &gossip::testing::Network, kinds: &[gossip::testing::FaultKind], length: std::time::Duration) { super::send(<gossip::testing::Network>::explore(it, kinds, length)).await }
fn network_traits() where gossip::testing::Network: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop {}

fn outcome_alias(it: gossip::testing::Outcome) { let _: std::result::Result<(), std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> = it; }

const _: u16 = gossip::testing::PORT;

fn target_build_host() { let _ = |field_0: std::string::String| -> gossip::testing::Target { gossip::testing::Target::Host(field_0) }; }
fn target_build_holder() { let _ = || -> gossip::testing::Target { gossip::testing::Target::Holder }; }
fn target_match(it: &gossip::testing::Target) { match it {
    gossip::testing::Target::Host { .. } => {}
    gossip::testing::Target::Holder { .. } => {}
    _ => {}
} }
fn target_traits() where for<'any> gossip::testing::Target: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any str> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn task_handle_finished(it: gossip::testing::TaskHandle) -> bool { super::send(<gossip::testing::TaskHandle>::finished(it)).await }
fn task_handle_traits() where gossip::testing::TaskHandle: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn tcp_listener_local_addr(it: &gossip::testing::TcpListener) -> std::net::SocketAddr { <gossip::testing::TcpListener>::local_addr(it) }
async fn tcp_listener_accept(it: &mut gossip::testing::TcpListener) -> std::io::Result<(gossip::testing::TcpStream, std::net::SocketAddr)> { super::send(<gossip::testing::TcpListener>::accept(it)).await }
fn tcp_listener_poll_accept(it: &mut gossip::testing::TcpListener, cx: &mut std::task::Context<'_>) -> std::task::Poll<std::io::Result<(gossip::testing::TcpStream, std::net::SocketAddr)>> { <gossip::testing::TcpListener>::poll_accept(it, cx) }
fn tcp_listener_traits() where gossip::testing::TcpListener: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop {}

fn tcp_stream_local_addr(it: &gossip::testing::TcpStream) -> std::net::SocketAddr { <gossip::testing::TcpStream>::local_addr(it) }
fn tcp_stream_peer_addr(it: &gossip::testing::TcpStream) -> std::net::SocketAddr { <gossip::testing::TcpStream>::peer_addr(it) }
fn tcp_stream_traits() where gossip::testing::TcpStream: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop + tokio::io::AsyncRead + tokio::io::AsyncWrite {}

fn udp_socket_local_addr(it: &gossip::testing::UdpSocket) -> std::net::SocketAddr { <gossip::testing::UdpSocket>::local_addr(it) }
async fn udp_socket_send_to(it: &gossip::testing::UdpSocket, bytes: &[u8], to: impl std::fmt::Display) -> std::io::Result<usize> { <gossip::testing::UdpSocket>::send_to(it, bytes, to).await }
async fn udp_socket_recv_from(it: &gossip::testing::UdpSocket, buffer: &mut [u8]) -> std::io::Result<(usize, std::net::SocketAddr)> { super::send(<gossip::testing::UdpSocket>::recv_from(it, buffer)).await }
fn udp_socket_traits() where gossip::testing::UdpSocket: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn call_check_seeds(seeds: impl std::iter::IntoIterator<Item = u64>, test: impl std::ops::AsyncFn(&gossip::testing::Network) -> gossip::testing::Outcome) -> std::result::Result<(), gossip::testing::Failure> { gossip::testing::check_seeds(seeds, test).await }

async fn call_search(seeds: impl std::iter::IntoIterator<Item = u64>, test: impl std::ops::AsyncFn(&gossip::testing::Network) -> gossip::testing::Outcome) -> std::result::Result<(), gossip::testing::Failure> { gossip::testing::search(seeds, test).await }
