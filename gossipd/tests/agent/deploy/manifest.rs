//! Reads from deployment files what an engine would do with them.

use std::time::Duration;

use serde::Deserialize as _;
use serde_norway::{Deserializer, Value};

/// A container with gossipd in it.
#[derive(Debug, Clone, Default)]
pub(crate) struct Container {
    /// The arguments of the program.
    pub(crate) args: Vec<String>,
    /// The environment. A value may refer to those before it, as `$(NAME)`.
    pub(crate) env: Vec<(String, Source)>,
    /// Where there are folders of its own.
    pub(crate) mounts: Vec<String>,
    /// What Kubernetes asks to find out whether it is ready.
    pub(crate) probe: Option<String>,
    /// What Docker runs to find that out.
    pub(crate) check: Vec<String>,
}

/// Where a value of the environment comes from.
#[derive(Debug, Clone)]
pub(crate) enum Source {
    Text(String),
    /// A field of the pod.
    Field(String),
}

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

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("{value:?} is no text")).to_owned()
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_sequence().into_iter().flatten()
}

/// The pods of the `StatefulSet` or `Deployment` in a manifest of Kubernetes.
pub(crate) fn kubernetes(manifest: &str) -> Pods {
    let documents =
        Deserializer::from_str(manifest).map(|document| Value::deserialize(document).unwrap());
    let is_pods =
        |document: &Value| matches!(document["kind"].as_str(), Some("StatefulSet" | "Deployment"));
    let document = documents.into_iter().find(is_pods).expect("the manifest has pods");
    let (name, spec) = (text(&document["metadata"]["name"]), &document["spec"]);
    let pod = &spec["template"]["spec"];
    let mut containers = list(&pod["initContainers"]).chain(list(&pod["containers"]));
    let container =
        containers.find(|container| container["name"] == "gossipd").expect("gossipd is in it");
    let env = list(&container["env"]).map(|variable| {
        let source = match &variable["valueFrom"]["fieldRef"]["fieldPath"] {
            Value::Null => Source::Text(text(&variable["value"])),
            field => Source::Field(text(field)),
        };
        (text(&variable["name"]), source)
    });
    let probe = ["readinessProbe", "startupProbe"]
        .map(|probe| container[probe]["httpGet"]["path"].as_str());
    Pods {
        names: (0..spec["replicas"].as_u64().unwrap()).map(|at| format!("{name}-{at}")).collect(),
        service: spec["serviceName"].as_str().unwrap_or_default().to_owned(),
        rest: Duration::from_secs(spec["minReadySeconds"].as_u64().unwrap_or_default()),
        container: Container {
            args: list(&container["args"]).map(text).collect(),
            env: env.collect(),
            mounts: list(&container["volumeMounts"])
                .map(|mount| text(&mount["mountPath"]))
                .collect(),
            probe: probe.into_iter().flatten().next().map(str::to_owned),
            check: Vec::new(),
        },
    }
}

/// The services of a compose file, with their names.
pub(crate) fn compose(file: &str) -> Vec<(String, Container)> {
    let mut file: Value = serde_norway::from_str(file).unwrap();
    file.apply_merge().unwrap();
    let services = file["services"].as_mapping().unwrap().iter();
    let service = |(name, service): (&Value, &Value)| {
        let env = service["environment"].as_mapping().unwrap().iter();
        let volumes = list(&service["volumes"])
            .map(|volume| text(volume).split_once(':').unwrap().1.to_owned());
        let container = Container {
            args: list(&service["command"]).map(text).collect(),
            env: env.map(|(name, value)| (text(name), Source::Text(text(value)))).collect(),
            mounts: volumes
                .chain(list(&service["tmpfs"]).map(text))
                .chain(["/run/secrets".to_owned()])
                .collect(),
            probe: None,
            // Without `CMD` and the program.
            check: list(&service["healthcheck"]["test"]).skip(2).map(text).collect(),
        };
        (text(name), container)
    };
    services.map(service).collect()
}
