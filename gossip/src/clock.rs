//! Offsets between wall clocks, and cluster time.

pub use crate::core::clock_offset::{Bounds, ClockOffset, MemberClock, Order};
#[cfg(feature = "tokio")]
pub use crate::driver::OnWrongClock;
#[cfg(feature = "tokio")]
pub use crate::handle::Clock;
