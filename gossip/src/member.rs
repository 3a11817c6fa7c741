//! Details of a [`Member`](crate::Member), and of events about one.
//!
//! Most programs need only the types at the root of the crate, and meet these as their fields.
//! [`StorageId`] and [`BootId`] are parts of an [`Identity`](crate::Identity). [`Version`] and
//! [`Pause`] belong to a member's [`Record`](crate::Record), and [`Link`] is the quality of the
//! link to a neighbour. Events carry a [`MetadataChange`], a [`SuspicionReason`] or a [`Refusal`].
//! [`Node::matrix`](crate::Node::matrix) returns a [`HeldOpinion`] for each observer and target,
//! and [`Node::detector`](crate::Node::detector) a [`DetectorReading`]. A
//! [`SuspicionLevel`](crate::SuspicionLevel) has a [`LevelSource`], and a wait for one ends with a
//! [`WaitOutcome`]. A member's [`Health`] says why it takes no work.

pub use crate::core::DetectorReading;
pub use crate::core::events::event::Refusal;
pub use crate::core::node::member::Link;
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
