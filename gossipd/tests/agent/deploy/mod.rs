//! The deployment files at work: what they say is read from them, and each container runs as a
//! process of its own.
//!
//! The short form puts them on loopback. The long one gives each pod a network namespace, where it
//! finds the others by their names, and replaces all voters while a lease is held. It needs root,
//! iproute2 and bash:
//!
//!     cargo test -p gossipd --test agent deploy:: -- --ignored
//!
//! What only a real engine shows is not tested: images, the order of containers in a pod, volumes
//! that arrive late. `.ci/manifests` applies the files to a Kubernetes control plane, and
//! `lab/pods` runs the pods of kubernetes.yaml. Like these tests, it reads their containers with
//! `servers::kubelet`.

mod manifest;
mod net;
mod pod;
mod replicas;
mod rollout;

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use manifest::{Pods, Service};
use net::Net;
use pod::{PROGRAM, Pod};
use servers::kubelet::list;
use tempfile::TempDir;

use crate::agents::eventually;
use crate::process::{Process, unshare};

const VOTERS: &str = include_str!("../../../deploy/voters.yaml");
const SIDECAR: &str = include_str!("../../../deploy/sidecar.yaml");
const KUBERNETES: &str = include_str!("../../../deploy/kubernetes.yaml");
const COMPOSE: &str = include_str!("../../../deploy/compose.yaml");
const DOCKERFILE: &str = include_str!("../../../deploy/Dockerfile");
const DEMO_DOCKERFILE: &str = include_str!("../../../deploy/Dockerfile.demo");
const UNIT: &str = include_str!("../../../deploy/gossipd.service");
const SETTINGS: &str = include_str!("../../../deploy/gossipd.env");

/// A folder for all volumes, and a file with new keys in it.
fn disk() -> (TempDir, PathBuf) {
    let dir = tempfile::tempdir().unwrap();
    let ring = dir.path().join("ring");
    let keys = Command::new(PROGRAM).args(["keys", "new"]).output().unwrap();
    assert!(keys.status.success(), "{keys:?}");
    fs::write(&ring, keys.stdout).unwrap();
    fs::set_permissions(&ring, fs::Permissions::from_mode(0o600)).unwrap();
    (dir, ring)
}

fn pods(Pods { names, service, container, .. }: &Pods, dir: &Path, ring: &Path) -> Vec<Pod> {
    let pod = |name: &String| {
        let names = vec![service.clone(), format!("{name}.{service}")];
        Pod::new(name, if service.is_empty() { Vec::new() } else { names }, container, dir, ring)
    };
    names.iter().map(pod).collect()
}

/// The cluster ids of these pods, once all are in quorum.
fn cluster_ids(net: &Net, pods: &[Pod]) -> BTreeSet<String> {
    let cluster_id = |pod: &Pod| {
        pod.ask(&["wait", "quorum", "--timeout", "20s"]);
        let metrics = pod.get(net, 7002, "/metrics");
        let line = metrics.lines().find(|line| line.starts_with("gossip_view_info"));
        line.unwrap_or_else(|| panic!("{} knows no cluster id: {metrics}", pod.name)).to_owned()
    };
    pods.iter().map(cluster_id).collect()
}

/// A command that works under a lease, in the service next to a member.
struct Worker {
    _process: Process,
    said: PathBuf,
}

impl Worker {
    fn start(pod: &Pod, dir: &Path) -> Self {
        let said = dir.join("worker");
        let script = r#"echo $GOSSIP_TOKEN >> "$0"; exec sleep 1000"#;
        let mut command = pod.exec(&["lease", "hold", "job", "--", "sh", "-c", script]);
        command.arg(&said);
        let worker = Self { _process: Process::spawn(command.stdin(Stdio::null())), said };
        let until = Instant::now() + Duration::from_secs(20);
        while worker.starts() == 0 {
            assert!(Instant::now() < until, "the lease is not granted");
            sleep(Duration::from_millis(20));
        }
        worker
    }

    /// How often the command has started.
    fn starts(&self) -> usize {
        fs::read_to_string(&self.said).map_or(0, |said| said.lines().count())
    }
}

/// Starts the voters in any order, and a member beside a service. Then all of them are killed and
/// restart with another address.
fn found_and_move(net: &mut Net, dir: &Path, ring: &Path) -> (Vec<Pod>, Vec<Pod>) {
    let (voters, sidecar) = (manifest::kubernetes(VOTERS), manifest::kubernetes(SIDECAR));
    let (mut voters, mut web) = (pods(&voters, dir, ring), pods(&sidecar, dir, ring));
    assert_eq!((voters.len(), web.len()), (3, 2));
    for pod in voters.iter_mut().chain(&mut web) {
        pod.place(net);
    }
    // A member that waits for voters is no reason to restart it.
    for pod in web.iter_mut().chain(voters.iter_mut().rev()) {
        pod.start(net);
    }
    for pod in voters.iter().chain(&web) {
        pod.await_ready(net);
    }
    let first = cluster_ids(net, &voters);
    assert_eq!(first.len(), 1);
    assert_eq!(cluster_ids(net, &web), first);

    let mut all: Vec<&mut Pod> = voters.iter_mut().chain(&mut web).collect();
    all.iter_mut().for_each(|pod| pod.kill());
    all.iter_mut().for_each(|pod| pod.place(net));
    all.iter_mut().for_each(|pod| pod.start(net));
    all.iter_mut().for_each(|pod| pod.await_ready(net));
    assert_eq!(cluster_ids(net, &voters), first, "a second cluster was bootstrapped");
    assert_eq!(cluster_ids(net, &web), first);
    (voters, web)
}

#[test]
fn pods_find_each_other_after_all_have_moved() {
    let (dir, ring) = disk();
    found_and_move(&mut Net::loopback(), dir.path(), &ring);
}

#[test]
fn services_of_the_compose_file_form_a_cluster() {
    let (dir, ring) = disk();
    let mut net = Net::loopback();
    let services = manifest::compose(COMPOSE);
    let pod = |Service { container, .. }: &Service| {
        Pod::new(&container.name, vec![container.name.clone()], container, dir.path(), &ring)
    };
    let mut pods: Vec<Pod> = services.iter().map(pod).collect();
    pods.iter_mut().for_each(|pod| pod.place(&mut net));
    pods.iter_mut().for_each(|pod| pod.start(&net));
    for (pod, service) in pods.iter().zip(&services) {
        pod.await_healthy(&service.check);
    }
    pods[0].ask(&["wait", "quorum", "--timeout", "20s"]);
}

/// An engine pulls an image without a tag on every start, and one without a registry from a public
/// registry.
#[test]
fn images_are_local_and_tagged_with_this_version() {
    let own = concat!("localhost/gossipd:", env!("CARGO_PKG_VERSION"));
    assert!(DOCKERFILE.contains(&format!("--tag {own} ")), "the Dockerfile does not name {own}");
    let demo = concat!("localhost/gossipd-demo:", env!("CARGO_PKG_VERSION"));
    assert!(DEMO_DOCKERFILE.contains(&format!("--tag {demo} ")) && KUBERNETES.contains(demo));
    assert!(DEMO_DOCKERFILE.contains(&format!("COPY --from={own} ")));
    for file in [VOTERS, SIDECAR, KUBERNETES, COMPOSE] {
        let images: Vec<_> =
            file.lines().filter_map(|line| line.trim().strip_prefix("image: ")).collect();
        assert!(images.contains(&own), "{images:?} lacks {own}");
        assert!(
            images.iter().all(|image| image.starts_with("localhost/") && image.contains(':')),
            "{images:?}"
        );
    }
}

#[test]
fn state_fits_the_memory_limits() {
    for file in [VOTERS, SIDECAR, KUBERNETES] {
        assert!(file.contains("limits: {memory: 64Mi}"));
        assert!(file.contains("{name: GOSSIP_STATE_TOTAL_MAX, value: 16MiB}"));
    }
}

#[test]
fn a_stuck_agent_is_restarted() {
    let sidecar = |file| manifest::pod(file)["initContainers"][0].clone();
    for agent in [manifest::application(VOTERS), sidecar(SIDECAR), sidecar(KUBERNETES)] {
        let get = &agent["livenessProbe"]["httpGet"];
        assert_eq!(get["path"], "/livez", "{agent}");
        assert!(list(&agent["ports"]).any(|port| port["name"] == get["port"]), "{agent}");
    }
}

/// A Service looks for its `targetPort` among the ports of sidecars too.
#[test]
fn a_sidecar_leaves_the_usual_port_names_to_the_application() {
    for file in [SIDECAR, KUBERNETES] {
        for port in list(&manifest::pod(file)["initContainers"][0]["ports"]) {
            assert!(port["name"].as_str().unwrap().starts_with("gossip"), "{port}");
        }
    }
}

/// Without it, the Service waits for a ready pod, and each pod waits for the Service.
const PUBLISH: &str = "publishNotReadyAddresses: true";

#[test]
fn a_headless_service_is_advised_only_with_pods_that_are_not_ready() {
    for text in [
        VOTERS,
        include_str!("../../../../docs/how-to/deploy.md"),
        include_str!("../../../../docs/reference/node-settings.md"),
    ] {
        assert!(text.contains(PUBLISH), "{}", text.lines().next().unwrap());
    }
}

#[test]
fn the_warning_of_an_unresolved_seed_says_what_a_headless_service_needs() {
    // No name resolves without a network.
    let Some(mut run) = unshare(&["--net"]) else { return };
    let dir = tempfile::tempdir().unwrap();
    run.args([PROGRAM, "--socket"]).arg(dir.path().join("api.sock"));
    run.args(["run", "--cluster", "c", "--bind", "0.0.0.0:7001", "--insecure"]);
    let log = dir.path().join("log");
    run.args(["--seeds", "seed.invalid:7001"]).stderr(fs::File::create(&log).unwrap());
    let _agent = Process::spawn(&mut run);
    let has_advice = |line: &str| line.contains("gossip.seed_unresolved") && line.contains(PUBLISH);
    eventually("the warning", || fs::read_to_string(&log).unwrap().lines().any(has_advice));
}

#[test]
fn the_key_file_stays_out_of_commits_and_images() {
    let file = COMPOSE.split_once("{file: ./").unwrap().1.split_once('}').unwrap().0;
    let path = format!("gossipd/deploy/{file}");
    for rules in [include_str!("../../../../.gitignore"), include_str!("../../../../.dockerignore")]
    {
        assert!(
            rules.lines().any(|rule| rule.trim_start_matches('/') == path),
            "{path} is not in:\n{rules}"
        );
    }
}

#[test]
fn the_key_files_of_the_guide_stay_out_of_commits_and_images() {
    let guide = include_str!("../../../../docs/how-to/encrypt.md");
    let created = guide.split("keys new > ").skip(1).filter_map(|rest| rest.split_once(')'));
    let files = Vec::from_iter(created.map(|(file, _)| file));
    assert!(!files.is_empty(), "the guide creates its keys in another way");
    let git = include_str!("../../../../.gitignore");
    let docker = include_str!("../../../../.dockerignore");
    for file in files {
        assert!(git.lines().any(|rule| rule == file), "git takes {file}");
        assert!(docker.lines().any(|rule| rule == format!("**/{file}")), "Docker takes {file}");
    }
}

/// `gossipd doctor` reports a disk with less than 16 MiB free, and a file system takes a part of
/// its volume.
#[test]
fn the_volume_of_a_voter_is_large_enough_for_the_doctor() {
    let size = VOTERS.split_once("{storage: ").unwrap().1.split_once('}').unwrap().0;
    assert!(
        size.strip_suffix("Gi").is_some_and(|count| count.parse::<u32>().unwrap() >= 1),
        "{size}"
    );
}

/// Runs `systemd-analyze` on a unit, without the units and drop-ins of the host. The error is its
/// output, if it fails or warns about this unit.
fn analyze(check: &[&str], unit: &str) -> Result<(), String> {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("gossipd.service");
    // The program has to exist, and is not run.
    fs::write(&file, unit.replace("/usr/bin/gossipd", "/bin/sh")).unwrap();
    let mut command = Command::new("systemd-analyze");
    command.env("SYSTEMD_UNIT_PATH", dir.path()).env("SYSTEMD_LOG_LEVEL", "info");
    let output = command.args(check).arg(file).output().unwrap();
    let warns = String::from_utf8_lossy(&output.stderr).contains("gossipd.service");
    if output.status.success() && !warns { Ok(()) } else { Err(format!("{output:?}")) }
}

#[test]
fn systemd_finds_nothing_wrong_with_the_unit() {
    let verify = ["verify", "--recursive-errors=no"];
    if !servers::installed("the test of the unit", &["systemd-analyze"]) {
        return;
    }
    if let Err(output) = analyze(&verify, "[Service]\nExecStart=/bin/sh\n") {
        let advice = format!("Version 250 or later must accept a minimal unit: {output}");
        return skip::missing("systemd-analyze", &advice);
    }
    analyze(&verify, UNIT).unwrap();
    analyze(&verify, &UNIT.replace("ExecStopPost=", "Misspelt=")).unwrap_err();
    // 20 stands for an exposure of 2.0, where 10 is that of a unit without any precaution.
    analyze(&["security", "--offline=true", "--threshold=20"], UNIT).unwrap();
}

#[test]
fn each_variable_of_the_unit_is_a_setting() {
    let lines = SETTINGS.lines().filter(|line| !line.starts_with('#'));
    let variables: Vec<(&str, &str)> = lines.map(|line| line.split_once('=').unwrap()).collect();
    let mut command = Command::new(PROGRAM);
    let output =
        command.args(["settings", "--json"]).env_clear().envs(variables.clone()).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let told = String::from_utf8(output.stdout).unwrap();
    for (name, value) in variables {
        assert!(
            told.contains(&format!(r#""value":"{value}","from":"{name}""#)),
            "{name} is missing in {told}"
        );
    }
}

#[test]
#[ignore = "needs root, for network namespaces: .ci/long runs it"]
fn voters_are_updated_one_by_one_while_a_lease_is_held() {
    let (dir, ring) = disk();
    let mut net = Net::namespaces();
    let (mut voters, web) = found_and_move(&mut net, dir.path(), &ring);
    let worker = Worker::start(&web[0], dir.path());
    let rest = manifest::kubernetes(VOTERS).rest;
    for pod in voters.iter_mut().rev() {
        pod.stop();
        pod.place(&mut net);
        pod.start(&net);
        pod.await_ready(&net);
        // The others have to hear it again before the next one stops.
        sleep(rest);
        web[0].ask(&["lease", "check", "job"]);
        assert_eq!(worker.starts(), 1, "the lease was lost while {} was updated", pod.name);
    }
}
