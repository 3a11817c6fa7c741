//! Timeouts of requests, and the choice of an upstream for each.

pub(crate) mod request_timeout;
#[cfg(feature = "tokio")]
pub(crate) mod upstream_set;
