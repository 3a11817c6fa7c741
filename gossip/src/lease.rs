//! Leases with fencing tokens.

pub use crate::core::holder::{Holder, LeaseWait};
pub use crate::core::types::quorum_status::{Denial, LeaseState};
pub use crate::core::view::{ClusterId, Epoch, LeaseName};
#[cfg(feature = "tokio")]
pub use crate::handle::{Expired, HolderWatch, Lease, Permit};
