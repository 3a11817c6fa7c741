//! An etcd cluster.

use std::net::Ipv4Addr;
use std::path::PathBuf;

use anyhow::{Context as _, Result};
use fleet::Process;
use tempfile::TempDir;

use crate::certificates::{Authority, Certificate};
use crate::program::{self, START_TIMEOUT, output, wait_until, without_settings};

const CLIENT_PORT: usize = 12370;
const PEER_PORT: usize = 12380;

/// The certificates of an etcd cluster.
#[derive(Debug)]
pub struct Tls {
    /// The file with the authorities that members and `etcdctl` trust.
    pub authority: PathBuf,
    /// The certificate of all members.
    pub server: Certificate,
    /// The certificate of `etcdctl`.
    pub client: Certificate,
}

/// The members of an etcd cluster, all at one IP address.
#[derive(Debug)]
pub struct EtcdCluster {
    members: Vec<Option<Process>>,
    ip: Ipv4Addr,
    tls: Option<Tls>,
    dir: TempDir,
}

impl EtcdCluster {
    /// The programs that this needs.
    pub const PROGRAMS: &[&str] = &["etcd", "etcdctl", "openssl", "setpriv"];

    /// Starts up to ten members, and waits until they serve. With an authority, they use TLS and
    /// demand client certificates.
    pub fn start(ip: Ipv4Addr, members: usize, authority: Option<&Authority>) -> Result<Self> {
        let tls = match authority {
            Some(authority) => {
                let server = authority.issue("etcd", "/O=etcd", ip)?;
                Some(Tls { authority: authority.cert(), client: server.clone(), server })
            }
            None => None,
        };
        Self::start_with(ip, members, tls)
    }

    /// The same, with these certificates.
    pub fn start_with(ip: Ipv4Addr, members: usize, tls: Option<Tls>) -> Result<Self> {
        let mut cluster = Self {
            members: (0..members).map(|_| None).collect(),
            ip,
            tls,
            dir: tempfile::tempdir()?,
        };
        (0..members).try_for_each(|member| cluster.start_member(member))?;
        wait_until("etcd serves", START_TIMEOUT, || cluster.etcdctl(&["endpoint", "health"]))
            .with_context(|| program::log_tail(&cluster.log(0)))?;
        Ok(cluster)
    }

    /// `IP:PORT` of each member.
    pub fn endpoints(&self) -> Vec<String> {
        (0..self.members.len())
            .map(|member| format!("{}:{}", self.ip, CLIENT_PORT + member))
            .collect()
    }

    /// The URL of each member.
    pub fn urls(&self) -> Vec<String> {
        let scheme = if self.tls.is_some() { "https" } else { "http" };
        self.endpoints().iter().map(|endpoint| format!("{scheme}://{endpoint}")).collect()
    }

    /// Starts a member that is not running, with the data that it had.
    pub fn start_member(&mut self, member: usize) -> Result<()> {
        let peer = |member| format!("http://{}:{}", self.ip, PEER_PORT + member);
        let peers: Vec<_> =
            (0..self.members.len()).map(|member| format!("m{member}={}", peer(member))).collect();
        let (name, client) = (format!("m{member}"), &self.urls()[member]);
        let mut command = program::server("etcd");
        command.current_dir(&self.dir).args([
            "--name",
            &name,
            "--initial-cluster",
            &peers.join(","),
        ]);
        command.args(["--listen-client-urls", client, "--advertise-client-urls", client]);
        command.args([
            "--listen-peer-urls",
            &peer(member),
            "--initial-advertise-peer-urls",
            &peer(member),
        ]);
        // The lowest cost of hashing a password.
        command.args(["--bcrypt-cost", "4"]);
        if let Some(Tls { authority, server: own, .. }) = &self.tls {
            command.arg("--client-cert-auth").arg("--trusted-ca-file").arg(authority);
            command.arg("--cert-file").arg(&own.cert).arg("--key-file").arg(&own.key);
        }
        self.members[member] = Some(program::start(command, &self.log(member))?);
        Ok(())
    }

    /// The process of a running member, to pause or resume it.
    pub fn member(&self, member: usize) -> Result<&Process> {
        self.members[member].as_ref().context("the member is not running")
    }

    /// Kills a member.
    pub fn kill(&mut self, member: usize) {
        self.members[member] = None;
    }

    /// Runs `etcdctl` against all members.
    pub fn etcdctl(&self, args: &[&str]) -> Result<String> {
        let mut command = without_settings("etcdctl");
        command.env("ETCDCTL_API", "3").args(["--endpoints", &self.urls().join(",")]);
        if let Some(Tls { authority, client, .. }) = &self.tls {
            command
                .arg("--cacert")
                .arg(authority)
                .arg("--cert")
                .arg(&client.cert)
                .arg("--key")
                .arg(&client.key);
        }
        output(command.args(args), "")
    }

    fn log(&self, member: usize) -> PathBuf {
        self.dir.path().join(format!("m{member}.log"))
    }
}
