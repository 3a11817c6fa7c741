//! Starts real etcd clusters, Kubernetes API servers and PostgreSQL for tests and measurements.
//!
//! The programs must be on `PATH`; `.ci/tools` installs them. Each server keeps its files in a
//! temporary folder, and is killed when its value is dropped or the thread that started it ends.
//!
//! No real kubelet is started. [`kubelet`] reads what one would run for a pod.
#![cfg(target_os = "linux")]

mod api_server;
mod certificates;
mod etcd;
pub mod kubelet;
mod postgres;
mod program;

pub use api_server::ApiServer;
pub use certificates::{Authority, Certificate};
pub use etcd::{EtcdCluster, Tls as EtcdTls};
pub use postgres::{Connection as PostgresConnection, Postgres};
pub use program::{installed, loopback, output, wait_until};
