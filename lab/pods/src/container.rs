//! Reads from a container's specification what a kubelet would run.

use anyhow::{Context as _, Result, bail};
use serde_json::Value;

/// What the downward API tells a container.
#[derive(Debug)]
pub(crate) struct Fields<'a> {
    pub(crate) name: &'a str,
    pub(crate) ip: String,
    pub(crate) zone: &'a str,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Container {
    pub(crate) name: String,
    /// The image's entry point, unless the specification replaces it.
    pub(crate) command: Vec<String>,
    pub(crate) args: Vec<String>,
    /// As in the specification.
    pub(crate) env: Vec<Value>,
    pub(crate) startup_probe: Option<Probe>,
    pub(crate) readiness_probe: Option<Probe>,
}

/// An HTTP request to the pod's address.
#[derive(Debug, Clone)]
pub(crate) struct Probe {
    pub(crate) port: u16,
    pub(crate) path: String,
}

pub(crate) fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

pub(crate) fn text(value: &Value) -> Result<String> {
    value.as_str().map(str::to_owned).with_context(|| format!("{value} is no text"))
}

impl Container {
    pub(crate) fn parse(spec: &Value) -> Result<Self> {
        let texts = |field: &str| list(&spec[field]).map(text).collect::<Result<Vec<_>>>();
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
            command: if spec["command"].is_null() {
                vec!["gossipd".to_owned()]
            } else {
                texts("command")?
            },
            args: texts("args")?,
            env: list(&spec["env"]).cloned().collect(),
            startup_probe: probe("startupProbe")?,
            readiness_probe: probe("readinessProbe")?,
        })
    }

    /// The variables, with fields and `$(NAME)` filled in. Each pod is alone on its Kubernetes
    /// node.
    pub(crate) fn variables(&self, fields: &Fields<'_>) -> Result<Vec<(String, String)>> {
        let mut variables: Vec<(String, String)> = Vec::new();
        for variable in &self.env {
            let value = match variable["valueFrom"]["fieldRef"]["fieldPath"].as_str() {
                Some("metadata.name") => fields.name.to_owned(),
                Some("status.podIP") => fields.ip.clone(),
                Some("spec.nodeName") => format!("node-{}", fields.ip),
                Some("metadata.labels['topology.kubernetes.io/zone']") => fields.zone.to_owned(),
                Some(other) => bail!("unknown field {other}"),
                None => variables.iter().fold(text(&variable["value"])?, |text, (name, value)| {
                    text.replace(&format!("$({name})"), value)
                }),
            };
            variables.push((text(&variable["name"])?, value));
        }
        Ok(variables)
    }
}
