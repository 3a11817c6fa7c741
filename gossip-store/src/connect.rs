//! Opens TCP connections to a server whose name may have several addresses, some of them silent.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::store::Resolver;
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use tokio::time::timeout;

/// How long an attempt runs before the next address is tried beside it (RFC 8305, section 5).
const ATTEMPT_DELAY: Duration = Duration::from_millis(250);

#[derive(Debug)]
pub(crate) struct Connector {
    resolver: Resolver,
    /// The address of the latest connection, until it has given a good answer. A hung server still
    /// accepts connections.
    unproven: Option<SocketAddr>,
}

impl Connector {
    /// `name` is `HOST:PORT`.
    pub(crate) fn new(name: &str) -> Self {
        Self { resolver: Resolver::new(name), unproven: None }
    }

    /// The addresses in the order in which to try them: those after one that has failed come first.
    pub(crate) async fn addrs(&mut self) -> Vec<SocketAddr> {
        let mut addrs = self.resolver.addrs().await;
        if let Some(failed) = addrs.iter().position(|addr| Some(*addr) == self.unproven) {
            addrs.rotate_left(failed + 1);
        }
        addrs
    }

    /// Notes that a request to this address has begun.
    pub(crate) fn begin(&mut self, addr: SocketAddr) {
        self.unproven = Some(addr);
    }

    /// Notes that the request got a good answer.
    pub(crate) fn succeed(&mut self) {
        self.unproven = None;
    }
}

/// Returns the first connection that any address accepts, or the last error. It has no time limit
/// of its own.
pub(crate) async fn connect_any(addrs: Vec<SocketAddr>) -> io::Result<(TcpStream, SocketAddr)> {
    let (mut untried, mut attempts) = (addrs.into_iter(), JoinSet::new());
    let mut failure = io::Error::other("the name has no address");
    loop {
        if let Some(addr) = untried.next() {
            attempts
                .spawn(async move { Ok::<_, io::Error>((TcpStream::connect(addr).await?, addr)) });
        }
        let ended = if untried.as_slice().is_empty() {
            Ok(attempts.join_next().await)
        } else {
            timeout(ATTEMPT_DELAY, attempts.join_next()).await
        };
        match ended {
            Ok(Some(Ok(Ok((stream, addr))))) => {
                return stream.set_nodelay(true).map(|()| (stream, addr));
            }
            Ok(Some(Ok(Err(error)))) => failure = error,
            Ok(Some(Err(error))) => failure = error.into(),
            Ok(None) => return Err(failure),
            // The attempts so far go on.
            Err(_) => {}
        }
    }
}

#[cfg(test)]
#[cfg(target_os = "linux")]
mod tests {
    use tokio::net::{TcpListener, TcpSocket};

    use super::*;

    #[tokio::test]
    async fn silent_and_closed_addresses_do_not_hide_one_that_works() {
        let bound = || {
            let socket = TcpSocket::new_v4().unwrap();
            socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
            socket
        };
        // Linux drops further attempts while the queue of a listener is full.
        let (silent, closed) = (bound().listen(0).unwrap(), bound());
        let _queued = TcpStream::connect(silent.local_addr().unwrap()).await.unwrap();
        let good = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let addrs =
            [silent.local_addr(), closed.local_addr(), good.local_addr()].map(Result::unwrap);
        assert_eq!(connect_any(addrs.to_vec()).await.unwrap().1, addrs[2]);
        assert_eq!(
            connect_any(vec![addrs[1]]).await.unwrap_err().kind(),
            io::ErrorKind::ConnectionRefused
        );
    }
}
