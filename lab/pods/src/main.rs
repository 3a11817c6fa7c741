//! Runs the pods of `gossipd/deploy/kubernetes.yaml` in network namespaces, against a real API
//! server and etcd.
//!
//! This program stands in for the Deployment controller, the scheduler and the kubelet. Containers
//! are plain processes, with the command, variables and volumes that the API server returns for the
//! manifest.

cfg_select! {
    target_os = "linux" => {
        mod cli;
        mod control_plane;
        mod deployment;
        mod gate;
        mod network;
        mod pod;
        mod rows;
        mod show;

        fn main() -> anyhow::Result<()> {
            cli::run()
        }
    }
    _ => {
        fn main() -> Result<(), &'static str> {
            Err("pods needs the network namespaces of Linux")
        }
    }
}
