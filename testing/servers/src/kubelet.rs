//! Reads from a pod's specification what a kubelet would run.
//!
//! The caller starts the processes. The agent's deployment tests can do that on loopback without
//! privileges, and fail if a process ends. `lab/pods` mounts volumes and restarts containers.

use std::net::IpAddr;

use anyhow::{Context as _, Result, bail};
use serde_json::Value;

/// A container of a pod.
#[derive(Debug, Clone, Default)]
pub struct Container {
    /// Its name within the pod.
    pub name: String,
    /// The entry point of the agent's image, unless the specification replaces it.
    pub command: Vec<String>,
    /// The arguments that follow the command.
    pub args: Vec<String>,
    /// The environment, in the order of the specification.
    pub env: Vec<(String, Source)>,
    /// The volumes that it sees.
    pub mounts: Vec<Mount>,
    /// It must pass before the next container starts.
    pub startup_probe: Option<Probe>,
    /// It must pass before the pod is ready.
    pub readiness_probe: Option<Probe>,
}

/// Where the value of an environment variable comes from.
#[derive(Debug, Clone)]
pub enum Source {
    /// A text, which may refer to earlier variables as `$(NAME)`.
    Text(String),
    /// The path of one of the pod's [`Fields`].
    Field(String),
}

/// A volume in a container.
#[derive(Debug, Clone)]
pub struct Mount {
    /// The name of the volume.
    pub volume: String,
    /// The folder at which the container sees it.
    pub path: String,
}

/// An HTTP request to the pod's address.
#[derive(Debug, Clone)]
pub struct Probe {
    /// The number of the port that the probe names.
    pub port: u16,
    /// The path, with its query.
    pub path: String,
}

/// What the downward API tells a container. Each pod is alone on its Kubernetes node.
#[derive(Debug)]
pub struct Fields<'a> {
    /// The name of the pod.
    pub name: &'a str,
    /// The address of the pod.
    pub ip: IpAddr,
    /// The zone label of the pod, or an empty text if it has none.
    pub zone: &'a str,
}

/// The containers in a pod's `spec`, in the order in which they start.
pub fn containers(spec: &Value) -> Result<Vec<Container>> {
    list(&spec["initContainers"]).chain(list(&spec["containers"])).map(Container::parse).collect()
}

impl Container {
    fn parse(spec: &Value) -> Result<Self> {
        let variable = |variable: &Value| {
            let source = match &variable["valueFrom"]["fieldRef"]["fieldPath"] {
                Value::Null => Source::Text(text(&variable["value"])?),
                field => Source::Field(text(field)?),
            };
            Ok((text(&variable["name"])?, source))
        };
        let mount = |mount: &Value| {
            Ok(Mount { volume: text(&mount["name"])?, path: text(&mount["mountPath"])? })
        };
        let probe = |field: &str| -> Result<Option<Probe>> {
            let Some(get) = spec[field].get("httpGet") else { return Ok(None) };
            let port = list(&spec["ports"]).find(|port| port["name"] == get["port"]);
            let port = port
                .and_then(|port| port["containerPort"].as_u64())
                .context("a probe names no port")?;
            Ok(Some(Probe { port: port.try_into()?, path: text(&get["path"])? }))
        };
        Ok(Self {
            name: text(&spec["name"])?,
            command: match &spec["command"] {
                Value::Null => vec!["gossipd".to_owned()],
                command => texts(command)?,
            },
            args: texts(&spec["args"])?,
            env: list(&spec["env"]).map(variable).collect::<Result<_>>()?,
            mounts: list(&spec["volumeMounts"]).map(mount).collect::<Result<_>>()?,
            startup_probe: probe("startupProbe")?,
            readiness_probe: probe("readinessProbe")?,
        })
    }

    /// The environment, with fields and `$(NAME)` filled in.
    pub fn variables(&self, fields: &Fields<'_>) -> Result<Vec<(String, String)>> {
        let mut variables: Vec<(String, String)> = Vec::new();
        for (name, source) in &self.env {
            let value = match source {
                Source::Text(text) => variables.iter().fold(text.clone(), |text, (name, value)| {
                    text.replace(&format!("$({name})"), value)
                }),
                Source::Field(path) => fields.get(path)?,
            };
            variables.push((name.clone(), value));
        }
        Ok(variables)
    }
}

impl Fields<'_> {
    fn get(&self, path: &str) -> Result<String> {
        Ok(match path {
            "metadata.name" => self.name.to_owned(),
            "status.podIP" => self.ip.to_string(),
            "spec.nodeName" => format!("node-{}", self.ip),
            "metadata.labels['topology.kubernetes.io/zone']" => self.zone.to_owned(),
            other => bail!("unknown field {other}"),
        })
    }
}

/// The items of an array. Any other value has none.
pub fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// A value that must be a string.
pub fn text(value: &Value) -> Result<String> {
    value.as_str().map(str::to_owned).with_context(|| format!("{value} is no text"))
}

/// The items of an array of strings.
pub fn texts(value: &Value) -> Result<Vec<String>> {
    list(value).map(text).collect()
}
