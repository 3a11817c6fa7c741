//! Kills commands that hold a lock through a server on their host, as a service manager does: all
//! processes of a control group.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{fs, thread};

use anyhow::{Context as _, bail, ensure};

use super::site::{Site, VOTERS, name, pause};

/// The command that holds the lock.
const WORK: [&str; 4] = ["--", "sh", "-c", "echo runs; exec sleep 600"];
const START_MAX: Duration = Duration::from_secs(40);

#[derive(Debug, Clone, Copy)]
pub(super) enum Service<'a> {
    Gossipd {
        program: &'a Path,
        nodes: usize,
        lease_s: u64,
    },
    /// Three members with their default settings.
    Etcd,
}

impl Service<'_> {
    pub(super) fn etcd_version() -> Option<String> {
        let first_line = |program, argument| {
            let output = Command::new(program).arg(argument).output().ok()?;
            Some(String::from_utf8_lossy(&output.stdout).lines().next()?.to_owned())
        };
        first_line("etcdctl", "version").and(first_line("etcd", "--version"))
    }

    fn hosts(self) -> usize {
        if let Self::Gossipd { nodes, .. } = self { nodes } else { VOTERS }
    }

    fn server(self, site: &Site, host: usize) -> Command {
        let mut command = site.on(host);
        // Neither server ends with its parent by itself.
        command.args(["setpriv", "--pdeathsig", "KILL"]);
        match self {
            Self::Gossipd { program, lease_s, .. } => {
                command.arg(program).arg("--socket").arg(site.path(host, "sock")).arg("run");
                site.node_options(&mut command, host, lease_s);
            }
            Self::Etcd => {
                let peers = |host| format!("http://{}", site.network.addr(host));
                let all: Vec<_> =
                    (0..VOTERS).map(|host| format!("{}={}", name(host), peers(host))).collect();
                let clients = format!("http://{}", site.network.addr_beside(host));
                command.args([
                    "etcd",
                    "--log-level",
                    "error",
                    "--name",
                    &name(host),
                    "--initial-cluster",
                    &all.join(","),
                ]);
                command.args([
                    "--listen-peer-urls",
                    &peers(host),
                    "--initial-advertise-peer-urls",
                    &peers(host),
                ]);
                command.args([
                    "--listen-client-urls",
                    &clients,
                    "--advertise-client-urls",
                    &clients,
                ]);
                command.arg("--data-dir").arg(site.path(host, "data"));
            }
        }
        command
    }

    /// Appends a client's command line, with the arguments for whichever service this is.
    fn client(
        self,
        site: &Site,
        host: usize,
        command: &mut Command,
        (ours, etcd): (&[&str], &[&str]),
    ) {
        match self {
            Self::Gossipd { program, .. } => {
                command.arg(program).arg("--socket").arg(site.path(host, "sock")).args(ours)
            }
            Self::Etcd => command
                .args(["etcdctl", "--endpoints", &site.network.addr_beside(host).to_string()])
                .args(etcd),
        };
    }

    fn await_server(self, site: &Site, host: usize) -> anyhow::Result<()> {
        let mut ask = site.on(host);
        self.client(
            site,
            host,
            &mut ask,
            (&["wait", "ready", "--timeout", "5s"], &["endpoint", "health"]),
        );
        let deadline = Instant::now() + START_MAX;
        while !ask.stdout(Stdio::null()).stderr(Stdio::null()).status()?.success() {
            ensure!(
                Instant::now() < deadline && !fleet::interrupt::happened(),
                "the server on {} does not answer",
                name(host)
            );
            thread::sleep(Duration::from_millis(50));
        }
        Ok(())
    }

    /// Starts a command that waits for the lock. Its slot in the fleet follows those of the
    /// servers.
    fn contend(self, site: &mut Site, host: usize) -> anyhow::Result<Group> {
        let (group, mut command) = (Group::new(host)?, site.on(host));
        command.args(["sh", "-c", r#"echo $$ > "$0"/cgroup.procs && exec "$@""#]).arg(&group.0);
        self.client(
            site,
            host,
            &mut command,
            (&["lease", "hold", "lock"], &["lock", "--ttl", "1", "lock"]),
        );
        command.args(WORK);
        site.fleet.start(self.hosts() + host, command).map(|()| group)
    }
}

/// The times from each kill until the next command has printed its first line. The holder's host
/// changes each time.
pub(super) fn measure(
    service: Service<'_>,
    with_server: bool,
    kills: usize,
) -> anyhow::Result<Vec<Duration>> {
    let hosts = service.hosts();
    let mut site = Site::new(hosts, 2 * hosts)?;
    (0..hosts).try_for_each(|host| site.fleet.start(host, service.server(&site, host)))?;
    (0..hosts).try_for_each(|host| service.await_server(&site, host))?;
    let mut holder = service.contend(&mut site, 0)?;
    await_work(&mut site)?;
    let mut times = Vec::new();
    for kill in 0..kills {
        let (host, waiter) = (kill % hosts, service.contend(&mut site, (kill + 1) % hosts)?);
        pause(kill);
        let killed = site.now();
        if with_server {
            site.fleet.kill(host)?;
        }
        holder.kill()?;
        match (await_work(&mut site)?.checked_sub(killed), service) {
            (Some(time), _) => times.push(time),
            // `etcdctl lock` leaves its command running when its lease expires, for example during
            // an election.
            (None, Service::Etcd) => {
                eprintln!("kill {kill} is left out: the next command ran before it");
            }
            (None, Service::Gossipd { .. }) => bail!("the lock had two holders"),
        }
        holder = waiter;
        if with_server {
            site.fleet.start(host, service.server(&site, host))?;
            service.await_server(&site, host)?;
            // A voter that has just started certifies nothing for a lease length.
            thread::sleep(Duration::from_secs(1));
        }
    }
    Ok(times)
}

fn await_work(site: &mut Site) -> anyhow::Result<Duration> {
    let mut began = Duration::ZERO;
    site.until("a command to get the lock", |_, at, line| {
        began = at;
        line == "runs"
    })?;
    Ok(began)
}

/// A control group of version 2, below that of this program. Dropping it kills its processes and
/// removes it.
struct Group(PathBuf);

impl Group {
    fn new(host: usize) -> anyhow::Result<Self> {
        let own = procfs::process::Process::myself()?;
        let mount = own.mountinfo()?.into_iter().find(|mount| mount.fs_type == "cgroup2");
        let home = own.cgroups()?.into_iter().find(|group| group.hierarchy == 0);
        let (mount, home) = mount.zip(home).context("no cgroup2 file system is mounted")?;
        let parent = mount.mount_point.join(home.pathname.trim_start_matches('/'));
        let dir = parent.join(format!("adversity-{}-{}", std::process::id(), name(host)));
        fs::create_dir(&dir).with_context(|| format!("cannot make {}", dir.display()))?;
        Ok(Self(dir))
    }

    fn kill(&self) -> anyhow::Result<()> {
        fs::write(self.0.join("cgroup.kill"), "1")
            .context("cannot kill a control group, which needs Linux 5.14")
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        let deadline = Instant::now() + Duration::from_secs(5);
        _ = self.kill();
        while fs::remove_dir(&self.0).is_err() && Instant::now() < deadline {
            thread::sleep(Duration::from_millis(5));
        }
    }
}
