//! Reads a starting node's keys, and opens its link to the network.

use std::io::ErrorKind;
use std::net::{SocketAddr, UdpSocket};
use std::time::Duration;

use super::builder::{Builder, SOCKET_BUFFER_DEFAULT};
use crate::Config;
use crate::core::driver_api::Keys;
use crate::driver::disk_thread::Worker;
use crate::driver::error::StartError;
use crate::driver::key_file::KeyFile;
use crate::driver::net::heartbeat_filter::heartbeats_of;
use crate::driver::net::link::Link;
use crate::driver::net::socket::{self, Capacity, SocketOptions};
use crate::driver::net::transport::{Transport, TransportLink};
use crate::driver::net::udp::Udp;
use crate::driver::net::udp_link::UdpLink;
use crate::driver::platform::Platform;

/// How often binding is retried while the address is in use. The retries take about a second in
/// all: with less, a restart on a busy host may fail, and with more, a real conflict is reported
/// later.
const BIND_RETRIES: u32 = 100;
/// The delay before each retry. It is short, because the address is usually free as soon as a child
/// process has called exec.
const BIND_RETRY_DELAY: Duration = Duration::from_millis(10);

/// An open link, and the keys for it.
pub(super) struct Listener {
    pub(super) link: Box<dyn Link>,
    pub(super) bound: SocketAddr,
    /// How many datagrams may wait in the link.
    pub(super) capacity: Capacity,
    pub(super) keys: Option<(Keys, KeyFile)>,
}

impl Builder {
    pub(super) fn has_udp_socket(&self) -> bool {
        self.transport.is_none() && !self.platform.is_virtual()
    }

    pub(super) async fn listen(&self, config: &Config) -> Result<Listener, StartError> {
        let transport = self.open_transport().await?;
        let mut options = self.socket.clone();
        if let Some(transport) = &transport {
            options.bind = transport.local_addr();
            options.insecure |= self.platform.is_virtual();
        }
        // The keys come before the socket, because they decide which addresses the node may listen
        // on.
        let mut keys = None;
        if let Some(path) = self.key_file.clone() {
            let file = KeyFile { path, cluster: config.cluster().to_owned(), exposed: None };
            let (read, allowed) = read_keys(&self.platform, file, options).await?;
            (keys, options) = (Some(read), allowed);
        }
        if let Some(transport) = transport {
            options.check_exposure()?;
            let link = Box::new(TransportLink::new(transport));
            let capacity = Capacity::in_bytes(SOCKET_BUFFER_DEFAULT);
            return Ok(Listener { link, bound: options.bind, capacity, keys });
        }

        let socket = open(&options).await?;
        let fail = |action| move |source| StartError::Socket { action, addr: options.bind, source };
        let bound = socket.local_addr().map_err(fail("ask for the address of the"))?;
        let capacity = Capacity::of(&socket);
        let heartbeats = heartbeats_of(&socket).map(Udp::new).transpose();
        let heartbeats = heartbeats.map_err(fail("hand tokio the"))?;
        let socket = Udp::new(socket).map_err(fail("hand tokio the"))?;
        let mut link = UdpLink::new(socket, heartbeats, config.watch_interval);
        if config.icmp {
            link.collect_refusals();
        }
        #[cfg(feature = "faults")]
        link.set_emulator(self.faults.clone().map(crate::driver::net::faults::Emulator::new));
        Ok(Listener { link: Box::new(link), bound, capacity, keys })
    }

    /// The transport of a virtual host, or else the application's.
    async fn open_transport(&self) -> Result<Option<Box<dyn Transport>>, StartError> {
        #[cfg(feature = "faults")]
        if self.faults.is_some() && !self.has_udp_socket() {
            let problem = "takes no `faults`: inject them in its transport or test network";
            return Err(StartError::Transport { problem });
        }
        if let Some(host) = &self.platform.virtual_host {
            let addr = self.socket.bind;
            let fail = |source| StartError::Socket { action: "bind a simulated", addr, source };
            return host.bind(addr.port()).await.map(Some).map_err(fail);
        }
        let Some(transport) = &self.transport else { return Ok(None) };
        let problem = "needs a new transport for each start: a clone of its builder has used it";
        transport.take().map(Some).ok_or(StartError::Transport { problem })
    }
}

/// Reads the cluster's keys. If they exclude plain text, the node may listen on any address, and
/// `plain` must not be added later.
async fn read_keys(
    platform: &Platform,
    file: KeyFile,
    mut options: SocketOptions,
) -> Result<((Keys, KeyFile), SocketOptions), StartError> {
    let fail = |source| StartError::Thread { purpose: "read the key file", source };
    // Reading from a mounted file system may hang.
    let read = Worker::start_on(platform).map_err(fail)?.run(move || {
        file.warn_if_open();
        file.read().map(|keys| (keys, file))
    });
    let (keys, mut file) =
        read.await.map_err(|_| fail(std::io::Error::other("it has panicked")))??;
    file.exposed = (!options.bind.ip().is_loopback() && !options.insecure).then_some(options.bind);
    options.insecure |= keys.is_closed();
    Ok(((keys, file), options))
}

/// Opens the socket, with retries. The address of a node that has just stopped may briefly remain
/// in use, because a child process holds copies of its parent's sockets between fork and exec.
async fn open(options: &SocketOptions) -> Result<UdpSocket, StartError> {
    for _ in 0..BIND_RETRIES {
        match socket::open(options) {
            Err(StartError::Socket { source, .. }) if source.kind() == ErrorKind::AddrInUse => {
                tokio::time::sleep(BIND_RETRY_DELAY).await;
            }
            opened => return opened,
        }
    }
    socket::open(options)
}

/// The address that other nodes are told. Port 0 in `wanted` stands for the bound port.
pub(super) fn advertised(
    wanted: Option<SocketAddr>,
    bound: SocketAddr,
) -> Result<SocketAddr, StartError> {
    let Some(mut addr) = wanted else { return Ok(bound) };
    if addr.port() == 0 {
        addr.set_port(bound.port());
    }
    if addr.ip().is_unspecified() || addr.is_ipv4() != bound.is_ipv4() {
        return Err(StartError::Advertise { addr });
    }
    Ok(addr)
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: &str = "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    /// A node that other hosts can reach needs either keys without `plain`, or `insecure`.
    #[tokio::test]
    async fn only_a_key_list_without_plain_allows_public_addresses() {
        let dir = tempfile::tempdir().expect("a directory");
        let path = dir.path().join("keys");
        for (bind, exposed) in [("127.0.0.1:0", false), ("0.0.0.0:0", true)] {
            for insecure in [false, true] {
                for (list, closed) in [(KEY.to_owned(), true), (format!("{KEY}\nplain"), false)] {
                    std::fs::write(&path, &list).expect("writable");
                    let file =
                        KeyFile { path: path.clone(), cluster: "golden".to_owned(), exposed: None };
                    let bind = bind.parse().expect("an address");
                    let options = SocketOptions { bind, buffer: 1 << 20, dscp: None, insecure };
                    let ((_, file), options) =
                        read_keys(&Platform::default(), file, options).await.expect("readable");
                    assert_eq!(options.insecure, insecure || closed, "{bind} {insecure} {list}");
                    // `plain` must not be added later either.
                    assert_eq!(
                        file.exposed.is_some(),
                        exposed && !insecure,
                        "{bind} {insecure} {list}"
                    );
                }
            }
        }
    }
}
