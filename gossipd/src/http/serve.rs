//! Connections: how many, for how long, and which caller each one is.

use std::convert::Infallible;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::http::{Request, Response, StatusCode, header};
use axum::response::IntoResponse as _;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, UnixListener};
use tokio::sync::{Semaphore, watch};
use tokio::time::{sleep, timeout};
use tower_service::Service as _;

use super::connection::Connection;
use super::request::REQUEST_MAX;
use crate::access::Caller;
use crate::answer::Problem;

/// How many connections a listener has open at a time. Each has its own, so that readers over TCP cannot lock out the owner.
const CONNECTIONS_MAX: usize = 256;
/// How many more are told that there are too many. Beyond that they are closed without a word.
const REFUSALS_MAX: usize = 32;
/// How long the head of a request may take to arrive, and how long a connection may be idle.
const HEAD_TIMEOUT: Duration = Duration::from_secs(5);
/// How long the last answers may take once the agent ends.
const END_TIMEOUT: Duration = Duration::from_secs(2);
/// How long to wait if the system has no room for another connection.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);

/// Where connections come from.
#[derive(Debug)]
pub(crate) enum Listener {
    Unix(UnixListener),
    Http(TcpListener, Caller),
}

/// Serves connections until dropped or ended.
#[derive(Debug)]
pub(crate) struct Server {
    ending: watch::Sender<bool>,
    /// Closed when the last connection has ended.
    served: watch::Sender<()>,
}

impl Server {
    pub(crate) fn start(router: &Router, listeners: impl IntoIterator<Item = Listener>) -> Self {
        let (ending, served) = (watch::Sender::new(false), watch::Sender::new(()));
        for listener in listeners {
            let acceptor = Acceptor {
                router: router.clone(),
                ending: ending.subscribe(),
                _served: served.subscribe(),
                permits: Arc::new(Semaphore::new(CONNECTIONS_MAX)),
                refusals: Arc::new(Semaphore::new(REFUSALS_MAX)),
            };
            tokio::spawn(acceptor.accept_all(listener));
        }
        Self { ending, served }
    }

    /// Accepts nothing more, and waits for the last answers. Streams must have been told to end.
    pub(crate) async fn end(self) {
        self.ending.send_replace(true);
        _ = timeout(END_TIMEOUT, self.served.closed()).await;
    }
}

/// What the connections of one listener share.
#[derive(Clone)]
struct Acceptor {
    router: Router,
    ending: watch::Receiver<bool>,
    _served: watch::Receiver<()>,
    permits: Arc<Semaphore>,
    refusals: Arc<Semaphore>,
}

impl Acceptor {
    async fn accept_all(mut self, listener: Listener) {
        let mut ending = self.ending.clone();
        loop {
            let accepted = tokio::select! {
                accepted = self.accept(&listener) => accepted,
                _ = ending.wait_for(|ending| *ending) => return,
            };
            if let Err(error) = accepted {
                tracing::warn!(%error, "a connection cannot be accepted");
                sleep(ACCEPT_RETRY_DELAY).await;
            }
        }
    }

    async fn accept(&mut self, listener: &Listener) -> io::Result<()> {
        match listener {
            Listener::Unix(listener) => {
                let (stream, _) = listener.accept().await?;
                // Whoever has gone already needs no answer.
                if let Ok(user) = stream.peer_cred() {
                    self.admit(stream, Caller::of_user(user.uid()));
                }
            }
            Listener::Http(listener, caller) => {
                let (stream, _) = listener.accept().await?;
                self.admit(stream, *caller);
            }
        }
        Ok(())
    }

    fn admit(&self, stream: impl AsyncRead + AsyncWrite + Unpin + Send + 'static, caller: Caller) {
        let (acceptor, refused) = (self.clone(), self.permits.available_permits() == 0);
        let permits = if refused { &self.refusals } else { &self.permits };
        let Ok(permit) = permits.clone().try_acquire_owned() else { return };
        tokio::spawn(async move {
            if refused {
                acceptor.serve(stream, |_| async { Ok(full()) }).await;
            } else {
                let router = acceptor.router.clone();
                let answer = move |mut request: Request<Incoming>| {
                    request.extensions_mut().insert(caller);
                    router.clone().call(request)
                };
                acceptor.serve(stream, answer).await;
            }
            drop(permit);
        });
    }

    async fn serve<F>(
        mut self,
        stream: impl AsyncRead + AsyncWrite + Unpin + Send + 'static,
        answer: impl Fn(Request<Incoming>) -> F,
    ) where
        F: Future<Output = Result<Response<Body>, Infallible>>,
    {
        let connection = http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(HEAD_TIMEOUT)
            .max_buf_size(REQUEST_MAX)
            .serve_connection(TokioIo::new(Connection::new(stream)), service_fn(answer));
        tokio::pin!(connection);
        tokio::select! {
            // Whatever went wrong is the other side's affair.
            _ = connection.as_mut() => return,
            _ = self.ending.wait_for(|ending| *ending) => {}
        }
        connection.as_mut().graceful_shutdown();
        _ = connection.await;
    }
}

fn full() -> Response<Body> {
    let message = format!("{CONNECTIONS_MAX} connections are open already: close some");
    let problem = Problem::new(StatusCode::SERVICE_UNAVAILABLE, "connections", message);
    ([(header::CONNECTION, "close")], problem).into_response()
}
