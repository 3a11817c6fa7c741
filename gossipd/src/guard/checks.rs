//! How `lease check` tells the inner guard its result. A command that ends because a check has
//! failed has not finished its work, and its exit status does not show that.
//!
//! The result is a datagram to an abstract Unix socket. Unlike a file or an inherited pipe, that
//! works on a read-only file system, and for a command that closes descriptors or changes its user.
//! Any process can send to it, so a result carries a secret from the command's environment.
//!
//! A check returns only after the guard has confirmed its result. So the guard learns of every
//! result that the command has seen while the command still runs.

use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{self, SocketAddr};
use std::time::Duration;
use std::{env, io};

use gossip::lease::LeaseName;
use serde::{Deserialize, Serialize};
use tokio::net::UnixDatagram;
use tokio::time::timeout;

use crate::answer::Held;

/// Holds the name of the guard's socket and the secret, with a space between them.
pub(super) const VARIABLE: &str = "GOSSIPD_LEASE_CHECKS";
/// A [`Message`] with the longest name of a lease is shorter.
const MESSAGE_MAX: usize = 512;
/// A result is sent again after that long. Only sending shows whether the guard has died.
const REPEAT_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug, Serialize, Deserialize)]
struct Message {
    secret: String,
    lease: LeaseName,
    token: u64,
    passed: bool,
}

/// The guard's socket.
#[derive(Debug)]
pub(super) struct Checks {
    socket: UnixDatagram,
    /// The same socket, because tokio's cannot send to an abstract address.
    replies: net::UnixDatagram,
    name: String,
    secret: String,
}

/// A check that waits for [`Checks::confirm`].
#[derive(Debug)]
pub(super) struct Check {
    pub(super) passed: bool,
    sender: SocketAddr,
}

impl Checks {
    pub(super) fn listen() -> io::Result<Self> {
        let (replies, name) = bind()?;
        let socket = UnixDatagram::from_std(replies.try_clone()?)?;
        Ok(Self { socket, replies, name, secret: random_word()? })
    }

    /// The value of [`VARIABLE`] for the command.
    pub(super) fn variable(&self) -> String {
        format!("{} {}", self.name, self.secret)
    }

    /// Waits for a check of this grant. Cancel safe.
    pub(super) async fn next(&self, granted: &Held) -> io::Result<Check> {
        let mut buffer = [0; MESSAGE_MAX];
        loop {
            let (length, sender) = self.socket.recv_from(&mut buffer).await?;
            let Ok(message) = serde_json::from_slice::<Message>(&buffer[..length]) else {
                continue;
            };
            if message.secret != self.secret {
                continue;
            }
            let check = Check { passed: message.passed, sender: sender.into() };
            if message.lease == granted.lease && message.token == granted.token.get() {
                return Ok(check);
            }
            self.confirm(&check);
        }
    }

    /// Lets a check return.
    pub(super) fn confirm(&self, check: &Check) {
        // It may have been killed. Otherwise it sends its result again.
        _ = self.replies.send_to_addr(&[1], &check.sender);
    }
}

/// Tells the guard of this process the result of a check, and waits until it has noted that. Does
/// nothing outside a command of `lease hold`.
pub(crate) async fn report_check(lease: &LeaseName, token: u64, passed: bool) -> io::Result<()> {
    let variable = env::var(VARIABLE).unwrap_or_default();
    let Some((guard, secret)) = variable.split_once(' ') else { return Ok(()) };
    let message = Message { secret: secret.to_owned(), lease: lease.clone(), token, passed };
    let message = serde_json::to_vec(&message)?;
    let (socket, _) = bind()?;
    socket.connect_addr(&SocketAddr::from_abstract_name(guard)?)?;
    let socket = UnixDatagram::from_std(socket)?;
    loop {
        socket.send(&message).await?;
        if let Ok(confirmed) = timeout(REPEAT_INTERVAL, socket.recv(&mut [0])).await {
            return confirmed.map(drop);
        }
    }
}

/// A non-blocking socket with a new abstract name, and that name.
fn bind() -> io::Result<(net::UnixDatagram, String)> {
    let name = format!("gossipd-{}", random_word()?);
    let socket = net::UnixDatagram::bind_addr(&SocketAddr::from_abstract_name(&name)?)?;
    socket.set_nonblocking(true)?;
    Ok((socket, name))
}

fn random_word() -> io::Result<String> {
    let random = getrandom::u64().map_err(|error| io::Error::other(error.to_string()))?;
    Ok(format!("{random:016x}"))
}
