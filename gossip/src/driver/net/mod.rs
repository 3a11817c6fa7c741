//! A node's UDP sockets, and the layers between them and the task.

pub(crate) mod batch;
#[cfg(feature = "faults")]
pub(crate) mod faults;
pub(crate) mod heartbeat_filter;
pub(crate) mod link;
#[cfg(unix)]
pub(crate) mod readable;
pub(crate) mod socket;
pub(crate) mod throttle;
#[cfg(unix)]
pub(crate) mod timestamps;
pub(crate) mod udp;
