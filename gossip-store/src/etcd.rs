//! The record as the value of one key, through the JSON gateway of etcd's v3 API.

use std::path::PathBuf;
use std::time::Duration;

use base64ct::{Base64, Encoding as _};
use gossip::store::{Store, StoreError, Version};
use hyper::header::{AUTHORIZATION, HeaderValue};
use hyper::{Request, StatusCode};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::endpoint::{self, Endpoint, Failure, REQUEST_TIMEOUT, Response, call_timeout};
use crate::endpoint_timeouts::{Access, ENDPOINT_TIMEOUT_MIN, EndpointTimeouts};
use crate::error::SetupError;
use crate::file;
use crate::tls::Tls;

/// With `--listen-client-http-urls`, etcd's client port closes every connection that is not gRPC.
const GRPC_ONLY: &str = "; if etcd has --listen-client-http-urls, give that port";

/// Parts of etcd's error messages, and what to do about each.
const ADVICE: [(&str, &str); 9] = [
    ("user name is empty", "etcd has authentication on: give a user and a password"),
    ("authentication failed", "check the user and the password"),
    ("permission denied", "give the user a role with readwrite permission on the key"),
    (
        "CommonName",
        "with authentication on, etcd's JSON gateway needs a client certificate without a common \
         name",
    ),
    (
        "database space exceeded",
        "compact and defragment etcd, disarm its alarm, and set --auto-compaction-retention",
    ),
    ("too large", "raise etcd's --max-request-bytes"),
    ("no leader", "this member of etcd has no contact with a majority"),
    (
        "connection",
        "etcd's JSON gateway cannot reach etcd itself, which may be starting or stopping. If this \
         lasts and etcd has --client-cert-auth, the server's certificate needs the extended key \
         usage clientAuth besides serverAuth",
    ),
    ("HTTPS", "the server expects TLS: give its CA certificate"),
];

/// A [`Store`] in one key of etcd 3.4 or later.
///
/// Requests go to one endpoint for as long as it works, and then to the next. Turn on etcd's
/// automatic compaction, since it otherwise keeps every version of the record.
///
/// ```no_run
/// use gossip_store::{Etcd, Tls};
///
/// let store = Etcd::new(["db1:2379", "db2:2379", "db3:2379"], "gossip/orders")?
///     .with_tls(Tls::new("ca.crt").with_client_certificate("client.crt", "client.key"))?
///     .with_user("orders", "password.txt")?;
/// # Ok::<(), gossip_store::SetupError>(())
/// ```
#[derive(Debug)]
pub struct Etcd {
    endpoints: Vec<Endpoint>,
    /// The index of the endpoint to try first.
    preferred: usize,
    /// In base64.
    key: String,
    tls: Option<Tls>,
    /// The user's name and password file.
    user: Option<(String, PathBuf)>,
    login: Login,
    /// Whether the password may be sent to other hosts without TLS.
    is_insecure: bool,
    /// How long one call may take, and how long one of several endpoints may take within it.
    timeout: Duration,
    endpoint_timeouts: EndpointTimeouts,
}

#[derive(Debug)]
enum Login {
    /// etcd has not asked for a token.
    NotNeeded,
    Due,
    Token(HeaderValue),
}

#[derive(Deserialize)]
struct Header {
    revision: String,
}

/// The gateway omits fields that are empty or false. Demanding the header keeps another server's
/// `{}` from meaning "no record".
#[derive(Deserialize)]
struct Range {
    #[serde(rename = "header")]
    _header: Header,
    #[serde(default)]
    kvs: Vec<Entry>,
}

#[derive(Deserialize)]
struct Entry {
    mod_revision: String,
    #[serde(default)]
    value: String,
}

#[derive(Deserialize)]
struct Transaction {
    header: Header,
    #[serde(default)]
    succeeded: bool,
}

#[derive(Deserialize)]
struct Authenticated {
    token: String,
}

impl Etcd {
    /// Uses `key` in the etcd cluster whose members are at these endpoints, each `HOST:PORT`. This
    /// does not connect yet.
    ///
    /// # Errors
    ///
    /// There is no endpoint, one is invalid, or the key is empty.
    pub fn new(
        endpoints: impl IntoIterator<Item = impl AsRef<str>>,
        key: &str,
    ) -> Result<Self, SetupError> {
        let endpoints: Vec<_> = endpoints
            .into_iter()
            .map(|address| Endpoint::new(address.as_ref(), GRPC_ONLY))
            .collect::<Result<_, _>>()?;
        if endpoints.is_empty() {
            return Err(SetupError(
                "etcd needs at least one endpoint, such as db1:2379".to_owned(),
            ));
        }
        if key.is_empty() {
            return Err(SetupError(
                "etcd needs a key for the record, such as gossip/orders".to_owned(),
            ));
        }
        let key = Base64::encode_string(key.as_bytes());
        Ok(Self {
            endpoints,
            preferred: 0,
            key,
            tls: None,
            user: None,
            login: Login::NotNeeded,
            is_insecure: false,
            timeout: call_timeout(REQUEST_TIMEOUT),
            endpoint_timeouts: EndpointTimeouts::default(),
        })
    }

    /// Connects with TLS.
    ///
    /// # Errors
    ///
    /// A file cannot be used.
    pub fn with_tls(self, tls: Tls) -> Result<Self, SetupError> {
        tls.connector()?;
        Ok(Self { tls: Some(tls), ..self })
    }

    /// Allows [`with_user`](Self::with_user) to send a password to other hosts without TLS.
    #[must_use]
    pub fn insecure(self, allowed: bool) -> Self {
        Self { is_insecure: allowed, ..self }
    }

    /// Authenticates as this user whenever etcd asks for it. The password is read again each time,
    /// so it may rotate. Unless all endpoints are on loopback, call [`with_tls`](Self::with_tls) or
    /// [`insecure`](Self::insecure) first.
    ///
    /// # Errors
    ///
    /// The name is empty or has a colon, the file cannot be read, or the password would cross the
    /// network in the clear.
    pub fn with_user(
        self,
        name: &str,
        password_file: impl Into<PathBuf>,
    ) -> Result<Self, SetupError> {
        if name.is_empty() {
            return Err(SetupError("the name of etcd's user is empty".to_owned()));
        }
        // The message does not repeat the name, since the rest of it may be a password.
        if name.contains(':') {
            return Err(SetupError(
                "the name of etcd's user has a colon: give only the name, and put the password in its file".to_owned(),
            ));
        }
        if let Some(remote) = self.endpoints.iter().find(|endpoint| !endpoint.is_loopback())
            && self.tls.is_none()
            && !self.is_insecure
        {
            return Err(SetupError(format!(
                "etcd's password would be sent to {remote} in the clear: turn on TLS first (with_tls, --etcd-ca), \
                 or allow that (insecure, --insecure)"
            )));
        }
        let password_file = password_file.into();
        file::read("the password", &password_file)?;
        Ok(Self { user: Some((name.to_owned(), password_file)), ..self })
    }

    /// Tries each endpoint at most once. A write that may have arrived is not repeated: it would
    /// then conflict with itself.
    async fn call<T: DeserializeOwned>(
        &mut self,
        access: Access,
        path: &str,
        body: &Value,
    ) -> Result<T, StoreError> {
        let (count, deadline) = (self.endpoints.len(), Instant::now() + self.timeout);
        let mut earlier = String::new();
        let mut left = count;
        loop {
            let at = self.preferred;
            // Before the await, so that the next call moves on if this future is dropped.
            self.preferred = (at + 1) % count;
            let began = Instant::now();
            let allowed = self.endpoint_timeouts.of(access).min(self.timeout);
            let until = if count == 1 { deadline } else { deadline.min(began + allowed) };
            let mut failure = match self.call_endpoint(at, path, body, until).await {
                Ok(answer) => {
                    self.preferred = at;
                    self.endpoint_timeouts.record(access, began.elapsed());
                    return Ok(answer);
                }
                Err(failure) => failure,
            };
            left -= 1;
            if Instant::now() >= until {
                self.endpoint_timeouts.record(access, allowed);
            }
            let has_time = Instant::now() + ENDPOINT_TIMEOUT_MIN <= deadline;
            if left == 0
                || !has_time
                || failure.retry_after.is_some()
                || (failure.sent && access == Access::Write)
            {
                failure.message += &earlier;
                return Err(failure.into_error(format_args!("etcd at {}", self.endpoints[at])));
            }
            earlier = format!("; at {}: {}{earlier}", self.endpoints[at], failure.message);
        }
    }

    async fn call_endpoint<T: DeserializeOwned>(
        &mut self,
        at: usize,
        path: &str,
        body: &Value,
        deadline: Instant,
    ) -> Result<T, Failure> {
        // After a restore, etcd holds a request with an earlier token instead of refusing it. So a
        // token is used again only if its last request got an answer. One that is fetched during
        // this call gets a second chance, since the login has used up time.
        if !matches!(self.login, Login::Due) {
            let mut token = None;
            if let Login::Token(known) = &self.login {
                (token, self.login) = (Some(known.clone()), Login::Due);
            }
            let response = self.post(at, path, body, token.as_ref(), deadline).await?;
            if !needs_token(&response) || self.user.is_none() {
                self.login = token.map_or(Login::NotNeeded, Login::Token);
                return parse(&response);
            }
        }
        // The request itself was not carried out, so another endpoint may get it.
        let token = self
            .log_in(at, deadline)
            .await
            .map_err(|failure| Failure { sent: false, ..failure })?;
        parse(&self.post(at, path, body, token.as_ref(), deadline).await?)
    }

    /// Fetches a token and keeps it. `None` if etcd needs none.
    async fn log_in(
        &mut self,
        at: usize,
        deadline: Instant,
    ) -> Result<Option<HeaderValue>, Failure> {
        let Some((name, password_file)) = &self.user else { return Ok(None) };
        let login = json!({"name": name, "password": file::read("the password", password_file)?});
        self.login = Login::Due;
        let response = self.post(at, "/v3/auth/authenticate", &login, None, deadline).await?;
        let token = if response.message().contains("authentication is not enabled") {
            None
        } else {
            endpoint::secret(&parse::<Authenticated>(&response)?.token)
        };
        self.login = token.clone().map_or(Login::NotNeeded, Login::Token);
        Ok(token)
    }

    async fn post(
        &mut self,
        at: usize,
        path: &str,
        body: &Value,
        token: Option<&HeaderValue>,
        deadline: Instant,
    ) -> Result<Response, Failure> {
        // With this header, a member without a leader fails at once.
        let mut request = Request::post(path).header("grpc-metadata-hasleader", "true");
        if let Some(token) = token {
            request = request.header(AUTHORIZATION, token);
        }
        self.endpoints[at].send(self.tls.as_ref(), request, body.to_string().into(), deadline).await
    }
}

impl Store for Etcd {
    /// A range request is linearizable unless it asks to be serializable.
    async fn read(&mut self) -> Result<Option<(Version, Vec<u8>)>, StoreError> {
        let range: Range =
            self.call(Access::Read, "/v3/kv/range", &json!({"key": self.key})).await?;
        let Some(entry) = range.kvs.into_iter().next() else { return Ok(None) };
        let record = Base64::decode_vec(&entry.value)
            .map_err(|_| StoreError::new("etcd's answer is not base64: check the endpoints"))?;
        Ok(Some((Version::new(entry.mod_revision), record)))
    }

    async fn swap(
        &mut self,
        expected: Option<&Version>,
        record: &[u8],
    ) -> Result<Option<Version>, StoreError> {
        // A key that does not exist has the revision 0.
        let revision = expected.map_or("0", Version::as_str);
        let request = json!({
            "compare": [
                {"key": self.key, "target": "MOD", "result": "EQUAL", "mod_revision": revision}
            ],
            "success": [{"request_put": {"key": self.key, "value": Base64::encode_string(record)}}],
        });
        let answer: Transaction = self.call(Access::Write, "/v3/kv/txn", &request).await?;
        Ok(answer.succeeded.then(|| Version::new(answer.header.revision)))
    }

    fn set_timeout(&mut self, timeout: Duration) {
        self.timeout = call_timeout(timeout);
    }
}

/// Whether etcd has refused a request because its token is missing, expired or older than the last
/// change of a role.
fn needs_token(response: &Response) -> bool {
    let reasons = [
        "user name is empty",
        "invalid auth token",
        "revision of auth store is old",
        "revision in header is old",
    ];
    !response.status.is_success()
        && reasons.iter().any(|reason| response.message().contains(reason))
}

fn parse<T: DeserializeOwned>(response: &Response) -> Result<T, Failure> {
    if response.status == StatusCode::OK {
        return serde_json::from_slice(&response.body).map_err(|error| {
            Failure::sent(format!("the answer is not etcd's: check the address ({error})"))
        });
    }
    let message = response.message();
    Err(response.refusal(match ADVICE.iter().find(|(part, _)| message.contains(part)) {
        Some((_, advice)) => advice,
        None if response.status == StatusCode::NOT_FOUND => {
            "use the client port of etcd 3.4 or later, with --enable-grpc-gateway, or the port of \
             --listen-client-http-urls if it has that"
        }
        None if response.status == StatusCode::TOO_MANY_REQUESTS => "etcd is overloaded",
        None => "check etcd's log",
    }))
}
