//! Accepts connections, and serves their requests within the limits.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::http::{Request, header};
use axum::response::{IntoResponse as _, Response};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, UnixListener};
use tokio::sync::watch;
use tokio::time::timeout;
use tower_service::Service as _;

use super::connection::{Answering, Connection};
use super::limits::{self, Quota, Wait};
use super::request::REQUEST_MAX;
use super::watch::WaitsForReader;
use crate::access::Caller;
use crate::answer::Problem;
use crate::task::spawn;

/// How long the head of a request may take to arrive, and how long a connection may be idle.
const HEAD_TIMEOUT: Duration = Duration::from_secs(5);
/// How long the last answers may take once the agent ends.
const END_TIMEOUT: Duration = Duration::from_secs(2);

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
        limits::raise_open_files();
        for listener in listeners {
            let acceptor = Acceptor {
                router: router.clone(),
                ending: ending.subscribe(),
                _served: served.subscribe(),
            };
            match listener {
                Listener::Unix(listener) => {
                    let (owner, group) = (Quota::new(Caller::Owner), Quota::new(Caller::Group));
                    spawn(acceptor.accept_all(listener, move |stream| {
                        // This fails only if the client has gone already.
                        let is_owner =
                            Caller::of_user(stream.peer_cred().ok()?.uid()) == Caller::Owner;
                        Some(if is_owner { owner.clone() } else { group.clone() })
                    }));
                }
                Listener::Http(listener, caller) => {
                    let quota = Quota::new(caller);
                    spawn(acceptor.accept_all(listener, move |_| Some(quota.clone())));
                }
            }
        }
        Self { ending, served }
    }

    /// Accepts nothing more, and waits for the last answers. Streams must have been told to end.
    pub(crate) async fn end(self) {
        self.ending.send_replace(true);
        _ = timeout(END_TIMEOUT, self.served.closed()).await;
    }
}

/// A TCP or Unix stream. With one type for both, hyper's server is compiled only once.
trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}

impl<T: AsyncRead + AsyncWrite + Unpin + Send> Stream for T {}

/// What the connections of one listener share.
#[derive(Clone)]
struct Acceptor {
    router: Router,
    ending: watch::Receiver<bool>,
    _served: watch::Receiver<()>,
}

impl Acceptor {
    async fn accept_all<L: axum::serve::Listener>(
        mut self,
        mut listener: L,
        quota_of: impl Fn(&L::Io) -> Option<Arc<Quota>>,
    ) {
        loop {
            let stream = tokio::select! {
                // This logs errors, and tries again.
                (stream, _) = listener.accept() => stream,
                _ = self.ending.wait_for(|ending| *ending) => return,
            };
            let Some(quota) = quota_of(&stream) else { continue };
            let Some((permit, refusal)) = quota.connection() else { continue };
            let acceptor = self.clone();
            spawn(async move {
                acceptor.serve(Box::new(stream), quota, refusal).await;
                drop(permit);
            });
        }
    }

    async fn serve(mut self, stream: Box<dyn Stream>, quota: Arc<Quota>, refusal: Option<Problem>) {
        let answering = Answering::default();
        let stream = TokioIo::new(Connection::new(stream, answering.clone()));
        let service = service_fn(|mut request: Request<Incoming>| {
            let wait = Wait::of(&request);
            let is_for_grant = matches!(wait, Some(Wait::Grant(_)));
            let admitted = refusal
                .clone()
                .map_or_else(|| wait.map(|wait| quota.waiter(wait)).transpose(), Err);
            answering.set(!is_for_grant || admitted.is_err());
            request.extensions_mut().insert(quota.caller);
            request.extensions_mut().insert(quota.clone());
            let (mut router, answering) = (self.router.clone(), answering.clone());
            async move {
                let response = match admitted {
                    Ok(_waiter) => router.call(request).await?,
                    Err(problem) => refuse(problem),
                };
                answering.set(false);
                answering
                    .set_waits_for_reader(response.extensions().get::<WaitsForReader>().is_some());
                Ok::<_, Infallible>(response)
            }
        });
        let connection = http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(HEAD_TIMEOUT)
            .max_buf_size(REQUEST_MAX)
            .serve_connection(stream, service);
        tokio::pin!(connection);
        tokio::select! {
            // An error concerns only this client.
            _ = connection.as_mut() => return,
            _ = self.ending.wait_for(|ending| *ending) => {}
        }
        connection.as_mut().graceful_shutdown();
        _ = connection.await;
    }
}

fn refuse(problem: Problem) -> Response {
    ([(header::CONNECTION, "close")], problem).into_response()
}

#[cfg(test)]
mod tests {
    use axum::routing::get;
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

    use super::*;
    use crate::http::watch::Watcher;

    #[tokio::test(start_paused = true)]
    async fn a_stream_on_the_socket_waits_for_its_reader_and_another_answer_does_not() {
        const BODY: &[u8] = &[b'x'; 10_000];
        let stream =
            async |watcher: Watcher| watcher.stream(false, async |out| _ = out.send(BODY).await);
        let router =
            Router::new().route("/stream", get(stream)).route("/other", get(async || BODY));
        let (ending, served) = (watch::Sender::new(false), watch::Sender::new(()));
        let acceptor = Acceptor { router, ending: ending.subscribe(), _served: served.subscribe() };
        for (path, is_whole) in [("/stream", true), ("/other", false)] {
            let (ours, mut theirs) = tokio::io::duplex(100);
            spawn(acceptor.clone().serve(Box::new(ours), Quota::new(Caller::Owner), None));
            let request = format!("GET {path} HTTP/1.1\r\nConnection: close\r\n\r\n");
            theirs.write_all(request.as_bytes()).await.expect("the agent reads");
            tokio::time::sleep(Duration::from_hours(1)).await;
            let len = theirs.read_to_end(&mut Vec::new()).await.expect("no error");
            assert_eq!(len > BODY.len(), is_whole, "{path}");
        }
    }
}
