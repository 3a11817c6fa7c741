//! Finds the containers of gossipd in the deployment files.

use std::time::Duration;

use serde::Deserialize as _;
use serde_json::Value;
use serde_norway::Deserializer;
use servers::kubelet::{self, Container, Mount, Source, text, texts};

/// Pods that are all alike.
#[derive(Debug)]
pub(crate) struct Pods {
    pub(crate) names: Vec<String>,
    /// The service by whose name they are found.
    pub(crate) service: String,
    pub(crate) container: Container,
    /// For how long one has to be ready before an update goes on to the next.
    pub(crate) rest: Duration,
}

/// A service of a compose file.
#[derive(Debug)]
pub(crate) struct Service {
    pub(crate) container: Container,
    /// The arguments with which Docker runs gossipd to find out whether it is healthy.
    pub(crate) check: Vec<String>,
}

/// The `StatefulSet` or `Deployment` in a manifest of Kubernetes.
fn workload(manifest: &str) -> Value {
    let mut documents =
        Deserializer::from_str(manifest).map(|document| Value::deserialize(document).unwrap());
    let is_pods =
        |document: &Value| matches!(document["kind"].as_str(), Some("StatefulSet" | "Deployment"));
    documents.find(is_pods).expect("the manifest has pods")
}

/// The pods of a manifest of Kubernetes.
pub(crate) fn kubernetes(manifest: &str) -> Pods {
    let document = workload(manifest);
    let (name, spec) = (text(&document["metadata"]["name"]).unwrap(), &document["spec"]);
    let mut containers = kubelet::containers(&spec["template"]["spec"]).unwrap().into_iter();
    Pods {
        names: (0..spec["replicas"].as_u64().unwrap()).map(|at| format!("{name}-{at}")).collect(),
        service: spec["serviceName"].as_str().unwrap_or_default().to_owned(),
        container: containers.find(|of| of.name == "gossipd").expect("gossipd is in it"),
        rest: Duration::from_secs(spec["minReadySeconds"].as_u64().unwrap_or_default()),
    }
}

/// The specification of the pods in a manifest.
pub(crate) fn pod(manifest: &str) -> Value {
    workload(manifest)["spec"]["template"]["spec"].clone()
}

/// The application's container in a manifest.
pub(crate) fn application(manifest: &str) -> Value {
    pod(manifest)["containers"][0].clone()
}

/// The services of a compose file.
pub(crate) fn compose(file: &str) -> Vec<Service> {
    let mut file: serde_norway::Value = serde_norway::from_str(file).unwrap();
    file.apply_merge().unwrap();
    let file = serde_json::to_value(file).unwrap();
    let mount = |(volume, path): (&str, &str)| Mount { volume: volume.into(), path: path.into() };
    let service = |(name, service): (&String, &Value)| {
        let env = service["environment"].as_object().unwrap().iter();
        let env = env.map(|(name, value)| (name.clone(), Source::Text(text(value).unwrap())));
        let [volumes, tmpfs] = ["volumes", "tmpfs"].map(|field| texts(&service[field]).unwrap());
        let mounts = volumes
            .iter()
            .map(|volume| volume.split_once(':').unwrap())
            .chain(tmpfs.iter().map(|path| ("tmpfs", path.as_str())))
            .chain([("secrets", "/run/secrets")]);
        let container = Container {
            name: name.clone(),
            args: texts(&service["command"]).unwrap(),
            env: env.collect(),
            mounts: mounts.map(mount).collect(),
            ..Container::default()
        };
        // Without `CMD` and the program.
        Service { container, check: texts(&service["healthcheck"]["test"]).unwrap().split_off(2) }
    };
    file["services"].as_object().unwrap().iter().map(service).collect()
}
