//! A Kubernetes API server with RBAC and service-account tokens, and without controllers.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use fleet::Process;
use tempfile::TempDir;

use crate::certificates::{Authority, Certificate};
use crate::etcd::EtcdCluster;
use crate::program::{self, START_TIMEOUT, output, wait_until};

/// Logs each request of a service account for a Lease.
const AUDIT_POLICY: &str = "
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, userGroups: ['system:serviceaccounts'], resources: [{group: \
                            coordination.k8s.io}]}
";

/// A running `kube-apiserver`.
#[derive(Debug)]
pub struct ApiServer {
    process: Option<Process>,
    addr: SocketAddr,
    etcd: String,
    authority: Authority,
    certificate: Certificate,
    dir: TempDir,
}

impl ApiServer {
    /// The programs that this needs.
    pub const PROGRAMS: &[&str] =
        &["etcd", "etcdctl", "kube-apiserver", "kubectl", "openssl", "setpriv"];

    /// Starts a server that keeps its objects in `etcd`, which must not use TLS, and waits until it
    /// is ready.
    pub fn start(ip: Ipv4Addr, etcd: &EtcdCluster) -> Result<Self> {
        let (authority, dir) = (Authority::new()?, tempfile::tempdir()?);
        let certificate = authority.issue("server", "/CN=kube-apiserver", ip)?;
        fs::write(dir.path().join("tokens"), "admin,admin,1,system:masters\n")?;
        fs::write(dir.path().join("audit.yaml"), AUDIT_POLICY)?;
        let (addr, etcd) = ((ip, 16443).into(), etcd.urls().join(","));
        let mut server = Self { process: None, addr, etcd, authority, certificate, dir };
        server.restart()?;
        Ok(server)
    }

    /// Kills the server if it runs, starts it, and waits until it is ready.
    pub fn restart(&mut self) -> Result<()> {
        self.process = None;
        let (ip, port) = (self.addr.ip().to_string(), self.addr.port().to_string());
        // Its start takes seconds of CPU time, which must not starve the processes under test.
        let mut command = program::server("nice");
        command.current_dir(&self.dir).args(["kube-apiserver", "--etcd-servers", &self.etcd]);
        command.args(["--bind-address", &ip, "--advertise-address", &ip, "--secure-port", &port]);
        command.args([
            "--endpoint-reconciler-type=none",
            "--service-cluster-ip-range=10.0.0.0/24",
            "--token-auth-file=tokens",
            "--authorization-mode=RBAC",
            "--service-account-issuer=test",
            "--audit-policy-file=audit.yaml",
            "--audit-log-path=audit.log",
        ]);
        // The server's own key also signs the tokens of service accounts.
        let Certificate { cert, key } = &self.certificate;
        command.arg("--tls-cert-file").arg(cert).arg("--tls-private-key-file").arg(key);
        command
            .arg("--service-account-key-file")
            .arg(cert)
            .arg("--service-account-signing-key-file")
            .arg(key);
        let log = self.dir.path().join("log");
        let process = program::start(command, &log)?;
        let is_ready = || {
            if process.has_ended()? {
                return Ok(false);
            }
            // This is much cheaper than starting kubectl.
            TcpStream::connect(self.addr)?;
            self.kubectl(&["get", "--raw", "/readyz"], "").map(|_| true)
        };
        let ready = wait_until("the API server is ready", START_TIMEOUT, is_ready);
        ensure!(
            ready.with_context(|| program::log_tail(&log))?,
            "the API server has ended: {}",
            program::log_tail(&log)
        );
        self.process = Some(process);
        Ok(())
    }

    /// The server's address.
    pub fn addr(&self) -> SocketAddr {
        self.addr
    }

    /// The server's process, to pause or resume it.
    pub fn process(&self) -> Result<&Process> {
        self.process.as_ref().context("the API server is not running")
    }

    /// Runs `kubectl` as an administrator, with this standard input.
    pub fn kubectl(&self, args: &[&str], input: &str) -> Result<String> {
        let mut command = Command::new("nice");
        command
            .arg("kubectl")
            .env("KUBECONFIG", "/dev/null")
            .env("KUBECACHEDIR", self.dir.path().join("cache"));
        command.args(["--server", &format!("https://{}", self.addr), "--token", "admin"]);
        output(command.arg("--certificate-authority").arg(self.authority.cert()).args(args), input)
    }

    /// Writes the files that a kubelet mounts for a service account into `folder`, with a new
    /// token. `options` go to `kubectl create token`.
    pub fn mount_account(
        &self,
        namespace: &str,
        account: &str,
        options: &[&str],
        folder: &Path,
    ) -> Result<()> {
        let token = self.kubectl(
            &[&["--namespace", namespace, "create", "token", account], options].concat(),
            "",
        )?;
        fs::create_dir_all(folder)?;
        fs::copy(self.authority.cert(), folder.join("ca.crt"))?;
        fs::write(folder.join("namespace"), namespace)?;
        Ok(fs::write(folder.join("token"), token)?)
    }

    /// The file with a line of JSON for each request of a service account for a Lease.
    pub fn audit_log(&self) -> PathBuf {
        self.dir.path().join("audit.log")
    }
}
