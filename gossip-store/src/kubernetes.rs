//! The record as an annotation of a Lease object.
//!
//! A Lease is used because the API server refuses to update one without a resource version, whereas
//! it would overwrite a ConfigMap.

use std::collections::BTreeMap;
use std::env;
use std::path::PathBuf;
use std::time::Duration;

use base64ct::{Base64, Encoding as _};
use gossip::store::{Store, StoreError, Version};
use gossip::voters::View;
use hyper::body::Bytes;
use hyper::header::{AUTHORIZATION, HeaderValue};
use hyper::{Method, Request, StatusCode};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use tokio::time::Instant;

use crate::endpoint::{self, Endpoint, Failure, REQUEST_TIMEOUT, Response, call_timeout};
use crate::error::SetupError;
use crate::file;
use crate::tls::Tls;

/// Where the kubelet mounts the pod's service account.
const ACCOUNT_FOLDER: &str = "/var/run/secrets/kubernetes.io/serviceaccount";
/// The annotation with the record, in base64. No manifest names it, so that `kubectl apply` leaves
/// it as it is.
const RECORD: &str = "gossipd/record";
/// The annotation in which a manifest gives the record, as text. It counts until [`RECORD`] exists.
const INITIAL_RECORD: &str = "gossipd/initial-record";
/// The field of `spec` that `kubectl get lease` shows.
const HOLDER: &str = "holderIdentity";

/// A [`Store`] in one Lease object of the Kubernetes API.
///
/// The service account needs the verbs `get`, `update` and `create` on that object. Its token is
/// read again for each request, so it may rotate. The object's labels, other annotations and `spec`
/// stay as they are, unless you ask it to [show a holder](Self::show_holder_of).
#[derive(Debug)]
pub struct Kubernetes {
    server: Endpoint,
    tls: Tls,
    token_file: PathBuf,
    namespace: String,
    name: String,
    /// The object as the server last sent it, without the record. An update has to repeat the rest.
    last: Option<Lease>,
    /// How long one call may take.
    timeout: Duration,
    /// The lease of the cluster whose holder is written to `spec.holderIdentity`.
    shown: Option<String>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Lease {
    api_version: String,
    kind: String,
    metadata: Metadata,
    #[serde(flatten)]
    rest: Map<String, Value>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Metadata {
    name: String,
    /// Without it, an update with an old resource version would create a deleted Lease anew.
    #[serde(skip_serializing_if = "String::is_empty")]
    uid: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    resource_version: String,
    #[serde(default)]
    annotations: BTreeMap<String, String>,
    #[serde(flatten)]
    rest: Map<String, Value>,
}

impl Lease {
    fn version(&self) -> Version {
        Version::new(format!("{}/{}", self.metadata.uid, self.metadata.resource_version))
    }

    fn set_holder(&mut self, holder: Option<String>) {
        let spec = self.rest.entry("spec").or_insert_with(|| Map::new().into());
        let Some(spec) = spec.as_object_mut() else { return };
        match holder {
            Some(holder) => spec.insert(HOLDER.to_owned(), holder.into()),
            None => spec.remove(HOLDER),
        };
    }
}

impl Kubernetes {
    /// Uses the API server and the service account of the pod in which this process runs. `lease`
    /// is `NAME` for a Lease in the pod's namespace, or `NAMESPACE/NAME`.
    ///
    /// # Errors
    ///
    /// This is no pod, its service account is not mounted, or `lease` is not a valid name.
    pub fn in_cluster(lease: &str) -> Result<Self, SetupError> {
        let variable = |name| {
            env::var(name).map_err(|_| {
                SetupError(format!("{name} is not set, so this is not a Kubernetes pod"))
            })
        };
        let (host, port) =
            (variable("KUBERNETES_SERVICE_HOST")?, variable("KUBERNETES_SERVICE_PORT")?);
        let server =
            if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") };
        Self::new(&server, ACCOUNT_FOLDER, lease)
    }

    /// Uses the API server at `HOST:PORT`. The folder `account` has the files `ca.crt`, `token`
    /// and, unless `lease` is `NAMESPACE/NAME`, `namespace`. This does not connect yet.
    ///
    /// # Errors
    ///
    /// The address or `lease` is invalid, or a file cannot be used.
    pub fn new(server: &str, account: impl Into<PathBuf>, lease: &str) -> Result<Self, SetupError> {
        let account = account.into();
        if !account.is_dir() {
            let advice = "in a pod, set automountServiceAccountToken to true";
            return Err(SetupError(format!(
                "there is no service account in {}: {advice}",
                account.display()
            )));
        }
        let (namespace, name) = match lease.split_once('/') {
            Some((namespace, name)) => (namespace.to_owned(), name),
            None => (file::read("the namespace", &account.join("namespace"))?, lease),
        };
        check_name("a namespace", &namespace)?;
        check_name("a Lease", name)?;
        let (tls, token_file) = (Tls::new(account.join("ca.crt")), account.join("token"));
        let store = Self {
            server: Endpoint::new(server, "")?,
            tls,
            token_file,
            namespace,
            name: name.to_owned(),
            last: None,
            timeout: call_timeout(REQUEST_TIMEOUT),
            shown: None,
        };
        store.tls.connector()?;
        store.authorization()?;
        Ok(store)
    }

    /// Makes `kubectl get lease` show which node holds this lease of the cluster, in
    /// `spec.holderIdentity`.
    ///
    /// The field is set whenever the record is written anyway. It is for display only: it still
    /// names a holder whose lease has expired, until the voters have decided that.
    #[must_use]
    pub fn show_holder_of(self, lease: impl Into<String>) -> Self {
        Self { shown: Some(lease.into()), ..self }
    }

    fn authorization(&self) -> Result<HeaderValue, SetupError> {
        let token = file::read("the service account's token", &self.token_file)?;
        endpoint::secret(&format!("Bearer {token}")).ok_or_else(|| {
            SetupError(format!("{} must have the token on one line", self.token_file.display()))
        })
    }

    async fn send(
        &mut self,
        method: Method,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Response, Failure> {
        let path = format!(
            "/apis/coordination.k8s.io/v1/namespaces/{}/leases/{}",
            self.namespace, self.name
        );
        let request = Request::builder()
            .method(method)
            .uri(path)
            .header(AUTHORIZATION, self.authorization()?);
        self.server.send(Some(&self.tls), request, body, deadline).await
    }

    /// A `GET` without a resource version is linearizable.
    async fn get(&mut self, deadline: Instant) -> Result<Option<(Version, Vec<u8>)>, Failure> {
        self.last = None;
        let response = self.send(Method::GET, Bytes::new(), deadline).await?;
        match response.status {
            StatusCode::OK => self.remember(&response).map(Some),
            // A proxy's 404 does not mean that the record is gone.
            StatusCode::NOT_FOUND if detail(&response, "/kind") == "leases" => Ok(None),
            _ => Err(self.refusal(&response, "the verb get")),
        }
    }

    /// Creating is a `PUT` as well, because RBAC cannot limit a `POST` to one name.
    async fn put(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> Result<Option<Version>, Failure> {
        let deadline = Instant::now() + self.timeout;
        if expected.is_some() && self.last.as_ref().map(Lease::version).as_ref() != expected {
            self.get(deadline).await?;
        }
        let mut lease = match (expected, self.last.take()) {
            (None, _) => Lease {
                api_version: "coordination.k8s.io/v1".to_owned(),
                kind: "Lease".to_owned(),
                metadata: Metadata { name: self.name.clone(), ..Metadata::default() },
                ..Lease::default()
            },
            (Some(expected), Some(last)) if last.version() == *expected => last,
            (Some(_), _) => return Ok(None),
        };
        lease.metadata.annotations.insert(RECORD.to_owned(), Base64::encode_string(record));
        if let Some(shown) = &self.shown {
            lease.set_holder(holder(record, shown));
        }
        let body =
            serde_json::to_vec(&lease).map_err(|error| Failure::unsent(error.to_string()))?;
        let response = self.send(Method::PUT, body.into(), deadline).await?;
        match response.status {
            StatusCode::OK | StatusCode::CREATED => Ok(Some(self.remember(&response)?.0)),
            StatusCode::CONFLICT => Ok(None),
            // The Lease exists, so the server asks for its version.
            StatusCode::UNPROCESSABLE_ENTITY
                if expected.is_none()
                    && detail(&response, "/causes/0/field") == "metadata.resourceVersion" =>
            {
                Ok(None)
            }
            _ => Err(self.refusal(&response, "the verbs update and create")),
        }
    }

    /// Keeps the Lease of an answer for the next update, and returns its version and its record.
    fn remember(&mut self, response: &Response) -> Result<(Version, Vec<u8>), Failure> {
        let mut lease: Lease = serde_json::from_slice(&response.body).map_err(|error| {
            Failure::sent(format!("the answer is no Lease: check the address ({error})"))
        })?;
        // The server keeps these if an update omits them.
        lease.metadata.rest.remove("managedFields");
        let annotations = &mut lease.metadata.annotations;
        let record = match (annotations.remove(RECORD), annotations.get(INITIAL_RECORD)) {
            (Some(record), _) => Base64::decode_vec(&record).map_err(|_| {
                Failure::sent(format!("the annotation {RECORD} is not base64: delete the Lease"))
            })?,
            (None, Some(initial)) => initial.clone().into_bytes(),
            (None, None) => {
                let advice =
                    "if another program uses it, choose another name, and otherwise delete it";
                return Err(Failure::sent(format!(
                    "it has neither of the annotations {RECORD} and {INITIAL_RECORD}: {advice}"
                )));
            }
        };
        Ok((self.last.insert(lease).version(), record))
    }

    /// `verbs` are the permissions that the request needs.
    fn refusal(&self, response: &Response, verbs: &str) -> Failure {
        response.refusal(&match response.status {
            StatusCode::UNAUTHORIZED => {
                format!(
                    "the token in {} has expired, or its pod or account was deleted",
                    self.token_file.display()
                )
            }
            StatusCode::FORBIDDEN => {
                format!("bind the service account to a Role with {verbs} on this Lease")
            }
            StatusCode::NOT_FOUND => "check the address, and that the namespace exists".to_owned(),
            StatusCode::TOO_MANY_REQUESTS => "the API server is limiting requests: if this lasts, \
                                              give the service account a FlowSchema"
                .to_owned(),
            status if status.is_server_error() => "check the API server and its etcd".to_owned(),
            _ => "the API server refuses the request".to_owned(),
        })
    }

    fn error(&self, failure: Failure) -> StoreError {
        failure
            .into_error(format_args!("Lease {}/{} at {}", self.namespace, self.name, self.server))
    }
}

impl Store for Kubernetes {
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        self.get(Instant::now() + self.timeout).await.map_err(|failure| self.error(failure))
    }

    async fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> Result<Option<Version>, StoreError> {
        self.put(expected, record).await.map_err(|failure| self.error(failure))
    }

    fn set_timeout(&mut self, timeout: Duration) {
        self.timeout = call_timeout(timeout);
    }
}

/// The name of the node that holds a lease according to a record.
fn holder(record: &[u8], lease: &str) -> Option<String> {
    let view = View::from_record(record)?;
    let (_, holder, _) = view.leases().find(|(name, ..)| name.as_str() == lease)?;
    Some(holder.id.to_string())
}

/// The value at a JSON pointer into the `details` of a Status object, or null.
fn detail(response: &Response, pointer: &str) -> Value {
    let status: Value = serde_json::from_slice(&response.body).unwrap_or_default();
    status["details"].pointer(pointer).cloned().unwrap_or_default()
}

/// Accepts the DNS subdomain names that Kubernetes accepts. They need no escaping in a URL.
fn check_name(what: &str, name: &str) -> Result<(), SetupError> {
    let is_label = |label: &str| {
        let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        !label.is_empty() && label.chars().all(is_allowed) && label.trim_matches('-') == label
    };
    if name.len() <= 253 && name.split('.').all(is_label) {
        return Ok(());
    }
    let rule =
        "use up to 253 lower-case letters, digits, '-' and '.', with a letter or digit at each end";
    Err(SetupError(format!("{name:?} cannot be the name of {what}: {rule}")))
}
