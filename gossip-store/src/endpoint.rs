//! One HTTP server, and a connection to it that is kept between requests.

use std::error::Error;
use std::fmt;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::store::StoreError;
use http_body_util::{BodyExt as _, Full, Limited};
use hyper::body::Bytes;
use hyper::client::conn::http1::{self, SendRequest};
use hyper::header::{ACCEPT, CONTENT_TYPE, HOST, HeaderValue, RETRY_AFTER, USER_AGENT};
use hyper::http::request;
use hyper::http::uri::Authority;
use hyper::{Request, StatusCode};
use hyper_util::rt::TokioIo;
use rustls::pki_types::ServerName;
use serde::Deserialize;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout_at};

use crate::connect::{Connector, connect_any};
use crate::error::SetupError;
use crate::tls::Tls;

/// A connection that was idle for longer is not used again, since a firewall may have forgotten it.
const IDLE_MAX: Duration = Duration::from_secs(30);
/// The limit on an answer's body, in bytes. Neither store accepts a value of half this size.
const BODY_MAX: usize = 4 << 20;

type AnyError = Box<dyn Error + Send + Sync>;

/// The time allowed for a call until a node sets another, as when a store is used without one.
pub(crate) const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);

/// How long one call of a store may take, if the node drops it after `timeout`. It ends earlier, so
/// that the error can name the server.
pub(crate) fn call_timeout(timeout: Duration) -> Duration {
    timeout - (timeout / 10).min(Duration::from_millis(500))
}

/// The address of a server, and the connection to it.
#[derive(Debug)]
pub(crate) struct Endpoint {
    authority: Authority,
    name: ServerName<'static>,
    connector: Connector,
    idle: Option<(Connection, Instant)>,
    /// What else it may mean if this kind of server closes a connection without an answer. It
    /// continues a sentence.
    hint: &'static str,
}

/// Dropping it closes the socket.
#[derive(Debug)]
struct Connection {
    sender: SendRequest<Full<Bytes>>,
    addr: SocketAddr,
    _task: JoinSet<hyper::Result<()>>,
}

/// A complete answer.
#[derive(Debug)]
pub(crate) struct Response {
    pub(crate) status: StatusCode,
    pub(crate) body: Bytes,
    retry_after: Option<Duration>,
}

/// A failed request.
#[derive(Debug)]
pub(crate) struct Failure {
    /// What went wrong, and what to do.
    pub(crate) message: String,
    /// Whether the server may have carried the request out.
    pub(crate) sent: bool,
    pub(crate) retry_after: Option<Duration>,
}

impl Endpoint {
    /// Whether the server is on this host.
    pub(crate) fn is_loopback(&self) -> bool {
        match &self.name {
            ServerName::IpAddress(ip) => std::net::IpAddr::from(*ip).is_loopback(),
            _ => self.authority.host().eq_ignore_ascii_case("localhost"),
        }
    }

    /// Parses `HOST:PORT`.
    pub(crate) fn new(address: &str, hint: &'static str) -> Result<Self, SetupError> {
        let parse = || {
            let authority: Authority = address.parse().ok().filter(|_| !address.contains('@'))?;
            let name =
                ServerName::try_from(authority.host().trim_matches(['[', ']'])).ok()?.to_owned();
            authority.port_u16().filter(|&port| port != 0)?;
            Some(Self {
                connector: Connector::new(authority.as_str()),
                authority,
                name,
                idle: None,
                hint,
            })
        };
        // What precedes an @ is a password.
        let shown =
            address.rsplit_once('@').map_or(address.to_owned(), |(_, host)| format!("…@{host}"));
        parse().ok_or_else(|| {
            SetupError(format!(
                "{shown:?} is no endpoint: write HOST:PORT, such as db1:2379 or [fd00::1]:2379"
            ))
        })
    }

    /// Sends a request with a JSON body. After a failure, or if the future is dropped, the next
    /// request opens a new connection.
    pub(crate) async fn send(
        &mut self,
        tls: Option<&Tls>,
        request: request::Builder,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Response, Failure> {
        let request = request
            .header(HOST, self.authority.as_str())
            .header(ACCEPT, "application/json")
            .header(CONTENT_TYPE, "application/json")
            .header(USER_AGENT, concat!("gossip-store/", env!("CARGO_PKG_VERSION")))
            .body(Full::new(body))
            .map_err(|error| Failure::unsent(format!("invalid request: {error}")))?;
        let mut connection = self.connect(tls, deadline).await?;
        self.connector.begin(connection.addr);
        let response = match timeout_at(deadline, connection.exchange(request)).await {
            Ok(Ok(response)) => response,
            Ok(Err(error)) if tls.is_none() => {
                return Err(Failure::sent(describe(
                    &*error,
                    None,
                    &format!("the server is restarting, or it expects TLS{}", self.hint),
                )));
            }
            Ok(Err(error)) => {
                return Err(Failure::sent(describe(
                    &*error,
                    tls,
                    &format!("the server may be restarting{}", self.hint),
                )));
            }
            Err(_) => {
                return Err(Failure::sent(
                    "no answer in time: the server is down, overloaded or cut off",
                ));
            }
        };
        // Behind a load balancer, a new connection may reach a healthy server.
        if !response.status.is_server_error() {
            self.connector.succeed();
            self.idle = Some((connection, Instant::now()));
        }
        Ok(response)
    }

    async fn connect(
        &mut self,
        tls: Option<&Tls>,
        deadline: Instant,
    ) -> Result<Connection, Failure> {
        if let Some((mut connection, since)) = self.idle.take()
            && since.elapsed() < IDLE_MAX
            && matches!(timeout_at(deadline, connection.sender.ready()).await, Ok(Ok(())))
        {
            return Ok(connection);
        }
        let addrs = timeout_at(deadline, self.connector.addrs()).await;
        let addrs =
            addrs.map_err(|_| Failure::unsent("no address in time: check the name servers"))?;
        let connection = timeout_at(deadline, self.open(addrs, tls)).await;
        connection.map_err(|_| {
            Failure::unsent("no connection in time: check the address and any firewall")
        })?
    }

    async fn open(
        &mut self,
        addrs: Vec<SocketAddr>,
        tls: Option<&Tls>,
    ) -> Result<Connection, Failure> {
        let connector = tls.map(Tls::connector).transpose()?;
        let fail =
            |error: &(dyn Error + 'static), advice| Failure::unsent(describe(error, tls, advice));
        let connected = connect_any(addrs).await;
        let (stream, addr) = connected
            .map_err(|error| fail(&error, "check the address, and that the server runs"))?;
        self.connector.begin(addr);
        let connection = match connector {
            Some(connector) => {
                let stream = connector.connect(self.name.clone(), stream).await;
                let stream = stream
                    .map_err(|error| fail(&error, "check that the server uses TLS on this port"))?;
                Connection::new(stream, addr).await
            }
            None => Connection::new(stream, addr).await,
        };
        connection.map_err(|error| fail(&error, "check that the server runs"))
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.authority.fmt(f)
    }
}

impl Connection {
    async fn new(
        stream: impl AsyncRead + AsyncWrite + Send + Unpin + 'static,
        addr: SocketAddr,
    ) -> hyper::Result<Self> {
        let (sender, connection) = http1::handshake(TokioIo::new(stream)).await?;
        let mut task = JoinSet::new();
        task.spawn(connection);
        Ok(Self { sender, addr, _task: task })
    }

    async fn exchange(&mut self, request: Request<Full<Bytes>>) -> Result<Response, AnyError> {
        let (head, body) = self.sender.send_request(request).await?.into_parts();
        let seconds =
            head.headers.get(RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
        let body = Limited::new(body, BODY_MAX).collect().await?.to_bytes();
        Ok(Response { status: head.status, body, retry_after: seconds.map(Duration::from_secs) })
    }
}

impl Response {
    /// The server's own words: the field `message`, which both stores use, or else the start of the
    /// body.
    pub(crate) fn message(&self) -> String {
        #[derive(Deserialize)]
        struct Status {
            message: String,
        }
        let text = match serde_json::from_slice(&self.body) {
            Ok(Status { message }) => message,
            Err(_) => String::from_utf8_lossy(&self.body).into_owned(),
        };
        text.trim().chars().take(400).collect()
    }

    /// This answer as a failure.
    pub(crate) fn refusal(&self, advice: &str) -> Failure {
        Failure {
            message: format!("{advice} ({}: {})", self.status, self.message()),
            sent: !self.status.is_client_error(),
            retry_after: self.retry_after,
        }
    }
}

impl Failure {
    pub(crate) fn sent(message: impl Into<String>) -> Self {
        Self { message: message.into(), sent: true, retry_after: None }
    }

    pub(crate) fn unsent(message: impl Into<String>) -> Self {
        Self { sent: false, ..Self::sent(message) }
    }

    /// The error for the node. Its message begins with `server`.
    pub(crate) fn into_error(self, server: impl fmt::Display) -> StoreError {
        let error = StoreError::new(format_args!("{server}: {}", self.message));
        match self.retry_after {
            Some(delay) => error.with_retry_after(delay),
            None => error,
        }
    }
}

impl From<SetupError> for Failure {
    fn from(error: SetupError) -> Self {
        Self::unsent(error.0)
    }
}

/// A header value that `Debug` does not show. `None` if a header cannot have this text.
pub(crate) fn secret(text: &str) -> Option<HeaderValue> {
    let mut value = HeaderValue::from_str(text).ok()?;
    value.set_sensitive(true);
    Some(value)
}

/// The advice for a TLS error or else `advice`, followed by the error and its causes.
fn describe(error: &(dyn Error + 'static), tls: Option<&Tls>, advice: &str) -> String {
    let causes: Vec<_> = std::iter::successors(Some(error), |&error| error.source())
        .map(ToString::to_string)
        .collect();
    let specific = tls.and_then(|tls| tls.advice(error));
    format!("{} ({})", specific.as_deref().unwrap_or(advice), causes.join(": "))
}
