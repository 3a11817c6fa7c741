//! An etcd cluster, and an API server that uses it.

use std::net::Ipv4Addr;

use anyhow::{Result, ensure};
use servers::{ApiServer, EtcdCluster};

#[derive(Debug)]
pub(crate) struct ControlPlane {
    pub(crate) api: ApiServer,
    pub(crate) etcd: EtcdCluster,
}

impl ControlPlane {
    /// etcd has three members.
    pub(crate) fn start(ip: Ipv4Addr) -> Result<Self> {
        ensure!(servers::installed("pods", ApiServer::PROGRAMS), "a program is missing");
        let etcd = EtcdCluster::start(ip, 3, None)?;
        Ok(Self { api: ApiServer::start(ip, &etcd)?, etcd })
    }

    /// Stops all its processes with SIGSTOP. Requests then get no answer.
    pub(crate) fn pause(&self) -> Result<()> {
        self.api.process()?.pause()?;
        (0..3).try_for_each(|member| self.etcd.member(member)?.pause())
    }

    pub(crate) fn resume(&self) -> Result<()> {
        (0..3).try_for_each(|member| self.etcd.member(member)?.resume())?;
        self.api.process()?.resume()
    }
}
