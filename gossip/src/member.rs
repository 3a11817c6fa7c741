//! Details of a [`Member`](crate::Member), and of events about one.

pub use crate::core::events::event::Refusal;
pub use crate::core::node::member::Link;
pub use crate::core::types::identity::{BootId, StorageId, Version};
pub use crate::core::types::metadata::MetadataChange;
pub use crate::core::types::opinion::SuspicionReason;
pub use crate::core::types::record::Pause;
#[cfg(feature = "tokio")]
pub use crate::handle::HeldOpinion;
