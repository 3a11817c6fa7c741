#![doc = include_str!("../README.md")]

mod connect;
mod endpoint;
mod endpoint_timeouts;
mod error;
mod etcd;
mod file;
mod kubernetes;
mod tls;

pub use error::SetupError;
pub use etcd::Etcd;
pub use kubernetes::Kubernetes;
pub use tls::Tls;

/// The code example of the manual's page, compiled as a test.
#[cfg(doctest)]
#[doc = include_str!("../../docs/how-to/stores.md")]
pub struct Manual;
