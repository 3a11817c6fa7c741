//! A node's UDP sockets or its transport, and the layers between them and the task.

pub(crate) mod batch;
pub(crate) mod error_queue;
#[cfg(feature = "faults")]
pub(crate) mod faults;
pub(crate) mod heartbeat_filter;
pub(crate) mod link;
#[cfg(unix)]
pub(crate) mod readable;
pub(crate) mod sent_log;
pub(crate) mod socket;
pub(crate) mod throttle;
#[cfg(unix)]
pub(crate) mod timestamps;
pub(crate) mod transport;
pub(crate) mod udp;
pub(crate) mod udp_link;
