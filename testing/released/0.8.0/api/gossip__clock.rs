//! Each public item of `gossip::clock`, used as programs may use it.

fn bounds_build() { let _ = |earliest: std::time::Duration, latest: std::time::Duration| -> gossip::clock::Bounds { gossip::clock::Bounds { earliest, latest } }; }
fn bounds_order(it: gossip::clock::Bounds, other: gossip::clock::Bounds) -> gossip::clock::Order { <gossip::clock::Bounds>::order(it, other) }
fn bounds_width(it: gossip::clock::Bounds) -> std::time::Duration { <gossip::clock::Bounds>::width(it) }
fn bounds_traits() where gossip::clock::Bounds: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn bounds_traits_2<'de>() { fn has<'de>() where gossip::clock::Bounds: serde::de::Deserialize<'de> {} has(); }

fn clock_now(it: &gossip::clock::Clock) -> std::option::Option<gossip::clock::Bounds> { <gossip::clock::Clock>::now(it) }
fn clock_ahead(it: &gossip::clock::Clock) -> std::option::Option<gossip::clock::ClockOffset> { <gossip::clock::Clock>::ahead(it) }
async fn clock_members(it: &gossip::clock::Clock) -> std::result::Result<std::vec::Vec<gossip::clock::MemberClock>, gossip::error::Stopped> { super::send(<gossip::clock::Clock>::members(it)).await }
async fn clock_wait_past(it: &gossip::clock::Clock, moment: gossip::clock::Bounds) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::clock::Clock>::wait_past(it, moment)).await }
fn clock_traits() where gossip::clock::Clock: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn clock_offset_build() { let _ = |at_least: i64, at_most: i64| -> gossip::clock::ClockOffset { gossip::clock::ClockOffset { at_least, at_most } }; }
fn clock_offset_width(it: gossip::clock::ClockOffset) -> std::time::Duration { <gossip::clock::ClockOffset>::width(it) }
fn clock_offset_is_beyond(it: gossip::clock::ClockOffset, limit: std::time::Duration) -> bool { <gossip::clock::ClockOffset>::is_beyond(it, limit) }
fn clock_offset_is_within(it: gossip::clock::ClockOffset, limit: std::time::Duration) -> bool { <gossip::clock::ClockOffset>::is_within(it, limit) }
fn clock_offset_traits() where gossip::clock::ClockOffset: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn clock_offset_traits_2<'de>() { fn has<'de>() where gossip::clock::ClockOffset: serde::de::Deserialize<'de> {} has(); }

fn member_clock_build() { let _ = |id: gossip::NodeId, ahead: gossip::clock::ClockOffset, off: std::option::Option<gossip::clock::ClockOffset>, age: std::time::Duration| -> gossip::clock::MemberClock { gossip::clock::MemberClock { id, ahead, off, age } }; }
fn member_clock_traits() where gossip::clock::MemberClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_clock_traits_2() where for<'any> gossip::report::MemberClock: std::convert::From<&'any gossip::clock::MemberClock> {}

fn on_wrong_clock_build_report() { let _ = || -> gossip::clock::OnWrongClock { gossip::clock::OnWrongClock::Report }; }
fn on_wrong_clock_build_step_down() { let _ = || -> gossip::clock::OnWrongClock { gossip::clock::OnWrongClock::StepDown }; }
fn on_wrong_clock_match(it: &gossip::clock::OnWrongClock) { match it {
    gossip::clock::OnWrongClock::Report { .. } => {}
    gossip::clock::OnWrongClock::StepDown { .. } => {}
    _ => {}
} }
fn on_wrong_clock_traits() where gossip::clock::OnWrongClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn order_build_before() { let _ = || -> gossip::clock::Order { gossip::clock::Order::Before }; }
fn order_build_after() { let _ = || -> gossip::clock::Order { gossip::clock::Order::After }; }
fn order_build_unknown() { let _ = || -> gossip::clock::Order { gossip::clock::Order::Unknown }; }
fn order_match(it: &gossip::clock::Order) { match it {
    gossip::clock::Order::Before { .. } => {}
    gossip::clock::Order::After { .. } => {}
    gossip::clock::Order::Unknown { .. } => {}
} }
fn order_traits() where gossip::clock::Order: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
