//! Types that describe a [`Member`](crate::Member), or appear in events about a member.
//!
//! Most programs import only the types at the root of the crate, and see the types in this module
//! as fields or return values:
//!
//! - [`Health`] says whether a member can receive requests, and if not, why.
//! - [`LevelSource`] says how a [`SuspicionLevel`](crate::SuspicionLevel) was computed, and
//!   [`WaitOutcome`] is the result of waiting for a level.
//! - [`Ending`] says how an incarnation of a member has ended.
//! - [`StorageId`] and [`BootId`] are parts of an [`Identity`](crate::Identity).
//! - [`Version`] and [`Pause`] are parts of a member's [`Record`](crate::Record).
//! - [`Link`] describes the quality of the link to a neighbour.
//! - [`MetadataChange`], [`SuspicionReason`] and [`Refusal`] appear in events.
//! - [`HeldOpinion`] is one observer's opinion of one member, as
//!   [`Node::matrix`](crate::Node::matrix) returns it.
//! - [`DetectorReading`] is the state of the failure detector for one neighbour, as
//!   [`Node::detector`](crate::Node::detector) returns it.

pub use crate::core::events::event::Refusal;
pub use crate::core::exports::DetectorReading;
pub use crate::core::exports::Link;
#[cfg(feature = "tokio")]
pub use crate::core::types::ending::Ending;
pub use crate::core::types::health::Health;
pub use crate::core::types::identity::{BootId, StorageId, Version};
pub use crate::core::types::metadata::MetadataChange;
pub use crate::core::types::opinion::SuspicionReason;
pub use crate::core::types::record::Pause;
pub use crate::core::types::suspicion_level::LevelSource;
#[cfg(feature = "tokio")]
pub use crate::driver::level_waits::WaitOutcome;
#[cfg(feature = "tokio")]
pub use crate::handle::HeldOpinion;
