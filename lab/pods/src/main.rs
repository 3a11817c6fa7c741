//! Runs the pods of `gossipd/deploy/kubernetes.yaml` in network namespaces, against a real API
//! server and etcd.
//!
//! This program stands in for the Deployment controller, the scheduler and the kubelet. Containers
//! are plain processes, with the command, variables and volumes that the API server returns for the
//! manifest.

#[cfg(target_os = "linux")]
mod cli;
#[cfg(target_os = "linux")]
mod control_plane;
#[cfg(target_os = "linux")]
mod deployment;
#[cfg(target_os = "linux")]
mod gate;
#[cfg(target_os = "linux")]
mod network;
#[cfg(target_os = "linux")]
mod pod;
#[cfg(target_os = "linux")]
mod rows;
#[cfg(target_os = "linux")]
mod show;

#[cfg(target_os = "linux")]
fn main() -> anyhow::Result<()> {
    cli::run()
}

#[cfg(not(target_os = "linux"))]
fn main() -> Result<(), &'static str> {
    Err("pods needs the network namespaces of Linux")
}
