//! The manifest in a namespace of its own, and what the Deployment controller would do with its
//! pods.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::Command;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};
use servers::kubelet::{self, list, text, texts};
use servers::{output, wait_until};
use tempfile::TempDir;

use crate::control_plane::ControlPlane;
use crate::gate::{Gate, Term};
use crate::pod::{Pod, Template};

const MANIFEST: &str = include_str!("../../../gossipd/deploy/kubernetes.yaml");
const LEASE: &str = include_str!("../../../gossipd/deploy/kubernetes-lease.yaml");
/// How long anything may take. It is well above the default grace period.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(100);

#[derive(Debug)]
pub(crate) struct Deployment {
    pub(crate) pods: Vec<Pod>,
    pub(crate) template: Template,
    /// Where new pods may go.
    pub(crate) zones: Vec<&'static str>,
    pub(crate) namespace: String,
    pub(crate) gate: Gate,
    /// The number of pods that were ever started.
    pub(crate) started: usize,
    dir: TempDir,
}

impl Deployment {
    /// Creates a namespace at the restricted Pod Security level, and follows the manifest's
    /// instructions there. Starts no pod.
    pub(crate) fn apply(plane: &ControlPlane) -> Result<Self> {
        static NEXT: AtomicU32 = AtomicU32::new(1);
        let (namespace, dir) =
            (format!("shop-{}", NEXT.fetch_add(1, Ordering::Relaxed)), tempfile::tempdir()?);
        let kubectl = |command: &str, input: &str| {
            plane.api.kubectl(
                &["--namespace", &namespace]
                    .into_iter()
                    .chain(command.split(' '))
                    .collect::<Vec<_>>(),
                input,
            )
        };
        let labels = json!({"pod-security.kubernetes.io/warn": "restricted"});
        let object = json!({
            "apiVersion": "v1",
            "kind": "Namespace",
            "metadata": {"name": namespace, "labels": labels}
        });
        kubectl("create --validate=false --filename -", &object.to_string())?;
        let ring = output(Command::new("gossipd").args(["keys", "new"]), "")?;
        let secret = kubectl(
            "create secret generic gossip-keys --from-file ring=/dev/stdin --output name",
            &ring,
        )?;
        kubectl("create --filename -", LEASE)?;
        let applied: Value = serde_json::from_str(&kubectl(
            "apply --warnings-as-errors --output json --filename -",
            MANIFEST,
        )?)?;
        let deployment = list(&applied["items"])
            .find(|item| item["kind"] == "Deployment")
            .context("no Deployment")?;
        let spec = &deployment["spec"]["template"]["spec"];
        let containers = kubelet::containers(spec)?;

        let volumes = dir.path().join("volumes");
        for mount in containers.iter().flat_map(|container| &container.mounts) {
            // `/var/run` is a link to `/run`.
            let path = Path::new(mount.path.trim_start_matches("/var"));
            let folder = volumes.join(path.strip_prefix("/run")?);
            fs::create_dir_all(&folder)?;
            let volume = list(&spec["volumes"])
                .find(|volume| volume["name"] == mount.volume)
                .context("no volume")?;
            if volume.get("projected").is_some() {
                plane.api.mount_account(
                    &namespace,
                    &text(&spec["serviceAccountName"])?,
                    &[],
                    &folder,
                )?;
            }
            if let Some(source) = volume.get("secret") {
                ensure!(
                    secret.trim() == format!("secret/{}", text(&source["secretName"])?),
                    "{source} does not exist"
                );
                fs::write(folder.join("ring"), &ring)?;
                let mode = source["defaultMode"].as_u64().context("no mode")?.try_into()?;
                fs::set_permissions(folder.join("ring"), fs::Permissions::from_mode(mode))?;
            }
        }
        let server = plane.api.addr();
        let template = Template {
            containers,
            variables: vec![
                ("KUBERNETES_SERVICE_HOST".to_owned(), server.ip().to_string()),
                ("KUBERNETES_SERVICE_PORT".to_owned(), server.port().to_string()),
            ],
            volumes,
            termination_grace: Duration::from_secs(
                spec["terminationGracePeriodSeconds"].as_u64().context("no grace")?,
            ),
        };
        let gate = Gate::listen(&dir.path().join("gate"))?;
        Ok(Self {
            pods: Vec::new(),
            template,
            zones: vec!["a", "b", "c"],
            namespace,
            gate,
            started: 0,
            dir,
        })
    }

    /// Makes the writer the program that new pods run under the lease.
    pub(crate) fn use_writer(&mut self) -> Result<()> {
        let gate = self.dir.path().join("gate").display().to_string();
        let program = std::env::current_exe()?.display().to_string();
        self.template.containers.last_mut().context("no container")?.args =
            vec![program, "write".to_owned(), gate];
        Ok(())
    }

    /// Gives the agents of new pods one more option. It overrides that of the manifest.
    pub(crate) fn set_option(&mut self, option: &str, value: &str) {
        self.template.containers[0].args.extend([option, value].map(str::to_owned));
    }

    /// Starts a pod with a new name and address in the zone with the fewest pods, not counting the
    /// first `leaving` ones.
    fn add_pod(&mut self, leaving: usize) -> Result<()> {
        let population =
            |zone: &&str| self.pods[leaving..].iter().filter(|pod| pod.zone == *zone).count();
        let zone = self.zones.iter().copied().min_by_key(population).context("no zone")?;
        self.started += 1;
        // As in Kubernetes, the order of the names says nothing about the pods' age.
        let name = format!("orders-{:05x}", self.started.wrapping_mul(0x9e377) & 0xfffff);
        self.pods.push(Pod::start(name, zone, &self.template)?);
        Ok(())
    }

    /// Starts pods, all at once, until there are this many.
    pub(crate) fn scale_up(&mut self, replicas: usize) -> Result<()> {
        (self.pods.len()..replicas).try_for_each(|_| self.add_pod(0))
    }

    /// Stops all pods at once, in order.
    pub(crate) fn scale_to_zero(&mut self) -> Result<()> {
        self.pods.iter().for_each(Pod::terminate);
        self.pods.drain(..).try_for_each(Pod::wait_until_stopped)
    }

    /// Replaces all pods, with a surge of one. As in Kubernetes, the next pod starts while the
    /// previous one is still stopping.
    pub(crate) fn roll(&mut self) -> Result<()> {
        let old = self.pods.len();
        for index in 0..old {
            self.add_pod(old)?;
            self.pods[old + index].wait_until_ready()?;
            self.pods[index].terminate();
        }
        self.pods.drain(..old).try_for_each(Pod::wait_until_stopped)
    }

    /// Silences the hosts of the chosen pods, and takes the pods out of the Deployment. Their
    /// processes run until they are dropped.
    pub(crate) fn cut_off(&mut self, chosen: impl Fn(&Pod) -> bool) -> Result<Vec<Pod>> {
        let pods: Vec<Pod> = self.pods.extract_if(.., |pod| chosen(pod)).collect();
        pods.iter().try_for_each(|pod| pod.host.silence())?;
        Ok(pods)
    }

    /// Waits until a pod of the Deployment writes.
    pub(crate) fn holder(&self) -> Result<Term> {
        self.holder_other_than(None)
    }

    /// The same, in another term than `old`.
    pub(crate) fn holder_other_than(&self, old: Option<&Term>) -> Result<Term> {
        let since = Instant::now();
        let holder = wait_until("a pod holds the lease", TIMEOUT, || {
            let term = self.gate.holder(since)?;
            let exists = self.pods.iter().any(|pod| pod.name == term.pod);
            ensure!(exists && Some(&term) != old, "{} still writes", term.pod);
            Ok(term)
        });
        self.gate.check().and(holder).with_context(|| self.logs())
    }

    /// Waits until all pods agree on healthy voters, as many as the pods allow, and returns their
    /// names.
    pub(crate) fn voters(&self) -> Result<Vec<String>> {
        let wanted = match self.pods.len() {
            ..3 => 1,
            3..5 => 3,
            _ => 5,
        };
        let seen_by = |pod: &Pod| {
            let (view, votes) = (pod.ask("/v1/view")?, pod.ask("/v1/votes")?);
            let names = texts(&view["voters"])?;
            let exist = names.iter().all(|name| self.pods.iter().any(|pod| pod.name == *name));
            let healthy = list(&votes["voters"]).all(|voter| voter["condition"] == "well");
            ensure!(
                names.len() == wanted && exist && healthy && view["next"].is_null(),
                "{}: {votes}",
                pod.name
            );
            Ok(names)
        };
        let agreed = || {
            let mut all = self.pods.iter().map(seen_by).collect::<Result<Vec<_>>>()?;
            all.dedup();
            ensure!(all.len() == 1, "the pods see {all:?}");
            Ok(all.remove(0))
        };
        wait_until(&format!("{wanted} voters are healthy"), TIMEOUT, agreed)
            .with_context(|| self.logs())
    }

    /// The last lines that the pods have printed, for an error message.
    pub(crate) fn logs(&self) -> String {
        let mut logs = String::new();
        for (pod, container) in self
            .pods
            .iter()
            .flat_map(|pod| self.template.containers.iter().map(move |of| (pod, of)))
        {
            let log = pod.log(&container.name);
            let lines: Vec<_> = log.lines().collect();
            logs += &format!(
                "\n-- {} {}\n{}",
                pod.name,
                container.name,
                lines[lines.len().saturating_sub(15)..].join("\n")
            );
        }
        logs
    }
}
