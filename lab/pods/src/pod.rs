//! A pod, and a thread that does for it what a kubelet would.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, anyhow, ensure};
use fleet::Process;
use serde_json::Value;
use servers::kubelet::{Container, Fields, Probe};
use servers::{output, wait_until};
use tempfile::TempDir;

use crate::network::Host;

/// How long a pod may take to start, to get ready or to answer.
const TIMEOUT: Duration = Duration::from_secs(30);
/// How often ended containers are started again.
const RESTART_INTERVAL: Duration = Duration::from_millis(250);

/// What all pods of a Deployment have in common.
#[derive(Debug, Clone)]
pub(crate) struct Template {
    /// They start in this order, and stop in the reverse order.
    pub(crate) containers: Vec<Container>,
    /// Variables that every container gets.
    pub(crate) variables: Vec<(String, String)>,
    /// A folder with all volumes. Each pod has a copy as its `/run`.
    pub(crate) volumes: PathBuf,
    /// How long a pod may take to stop.
    pub(crate) termination_grace: Duration,
}

/// Dropping it kills its processes.
#[derive(Debug)]
pub(crate) struct Pod {
    pub(crate) name: String,
    pub(crate) zone: &'static str,
    readiness_probes: Vec<Probe>,
    /// A message stops the pod in order, and closing the channel kills it.
    stop: Option<Sender<()>>,
    kubelet: Option<JoinHandle<Result<()>>>,
    pub(crate) host: Host,
    dir: TempDir,
}

/// How to start one container.
struct Launch {
    container: Container,
    variables: Vec<(String, String)>,
    nsenter_option: String,
    dir: PathBuf,
}

impl Pod {
    pub(crate) fn start(name: String, zone: &'static str, template: &Template) -> Result<Self> {
        let (host, dir) = (Host::new()?, tempfile::tempdir()?);
        output(
            Command::new("cp").arg("-a").arg(&template.volumes).arg(dir.path().join("run")),
            "",
        )?;
        let fields = Fields { name: &name, ip: host.ip.into(), zone };
        let launch = |container: &Container| {
            let mut variables = template.variables.clone();
            variables.push(("HOSTNAME".to_owned(), name.clone()));
            variables.extend(container.variables(&fields)?);
            let (container, dir) = (container.clone(), dir.path().to_owned());
            Ok(Launch { container, variables, nsenter_option: host.nsenter_option(), dir })
        };
        let launches = template.containers.iter().map(launch).collect::<Result<Vec<_>>>()?;
        let (stop, stopped) = mpsc::channel();
        let (ip, grace) = (host.ip, template.termination_grace);
        let kubelet = thread::spawn(move || supervise(&launches, ip, &stopped, grace));
        let readiness_probes =
            template.containers.iter().filter_map(|of| of.readiness_probe.clone()).collect();
        Ok(Self {
            name,
            zone,
            readiness_probes,
            stop: Some(stop),
            kubelet: Some(kubelet),
            host,
            dir,
        })
    }

    pub(crate) fn wait_until_ready(&self) -> Result<()> {
        let probes =
            || self.readiness_probes.iter().try_for_each(|request| probe(self.host.ip, request));
        wait_until(&format!("{} is ready", self.name), TIMEOUT, probes)
            .with_context(|| self.log("gossipd"))
    }

    /// The answer of the pod's agent to a `GET`.
    pub(crate) fn ask(&self, path: &str) -> Result<Value> {
        let stream = UnixStream::connect(self.dir.path().join("run/gossipd/api.sock"))?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        Ok(serde_json::from_str(&get(stream, path)?)?)
    }

    /// What a container has printed.
    pub(crate) fn log(&self, container: &str) -> String {
        fs::read_to_string(log_file(self.dir.path(), container)).unwrap_or_default()
    }

    /// Begins an orderly stop.
    pub(crate) fn terminate(&self) {
        // If the thread has failed, `wait_until_stopped` says why.
        _ = self.stop.as_ref().map(|stop| stop.send(()));
    }

    /// Fails if a container outlives the termination grace period.
    pub(crate) fn wait_until_stopped(mut self) -> Result<()> {
        let ended = self
            .kubelet
            .take()
            .context("stopped twice")?
            .join()
            .map_err(|_| anyhow!("a thread panicked"))?;
        ended.with_context(|| format!("{}:\n{}", self.name, self.log("gossipd")))
    }
}

impl Drop for Pod {
    fn drop(&mut self) {
        self.stop = None;
        _ = self.kubelet.take().map(JoinHandle::join);
    }
}

impl Launch {
    fn start(&self) -> Result<Process> {
        let log = File::options()
            .create(true)
            .append(true)
            .open(log_file(&self.dir, &self.container.name))?;
        let mut command = Command::new("nsenter");
        command.args([&self.nsenter_option, "unshare", "--mount", "sh", "-c"]);
        command.arg(r#"mount -n --bind "$0" /run && exec "$@" >&2"#).arg(self.dir.join("run"));
        command.args(&self.container.command).args(&self.container.args);
        command
            .env_clear()
            .envs(std::env::var_os("PATH").map(|path| ("PATH", path)))
            .envs(self.variables.clone());
        command.stderr(log);
        Process::start_apart(command)
    }
}

fn supervise(
    launches: &[Launch],
    ip: Ipv4Addr,
    stop: &Receiver<()>,
    grace: Duration,
) -> Result<()> {
    let mut processes = Vec::new();
    for launch in launches {
        processes.push(launch.start()?);
        if let Some(request) = &launch.container.startup_probe {
            wait_until("the startup probe passes", TIMEOUT, || probe(ip, request))?;
        }
    }
    loop {
        match stop.recv_timeout(RESTART_INTERVAL) {
            Ok(()) => break,
            Err(RecvTimeoutError::Disconnected) => return Ok(()),
            Err(RecvTimeoutError::Timeout) => {}
        }
        for (process, launch) in processes.iter_mut().zip(launches) {
            if process.has_ended()? {
                *process = launch.start()?;
            }
        }
    }
    let deadline = Instant::now() + grace;
    for process in processes.iter().rev() {
        process.terminate()?;
        while !process.has_ended()? {
            ensure!(Instant::now() < deadline, "a container still runs {grace:?} after SIGTERM");
            thread::sleep(Duration::from_millis(10));
        }
    }
    Ok(())
}

fn log_file(dir: &Path, container: &str) -> PathBuf {
    dir.join(format!("{container}.log"))
}

fn probe(ip: Ipv4Addr, probe: &Probe) -> Result<()> {
    let stream = TcpStream::connect_timeout(&(ip, probe.port).into(), Duration::from_secs(1))?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    get(stream, &probe.path).map(drop)
}

/// The body of a successful answer.
fn get(mut stream: impl Read + Write, path: &str) -> Result<String> {
    stream.write_all(format!("GET {path} HTTP/1.0\r\nHost: localhost\r\n\r\n").as_bytes())?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    let (head, body) = answer.split_once("\r\n\r\n").context("no answer")?;
    ensure!(head.split(' ').nth(1) == Some("200"), "{path}: {body}");
    Ok(body.to_owned())
}
