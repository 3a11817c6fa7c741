//! The failure detector for a server on tokio that has a task for each connection.
//!
//! The connections share only the model. Each of them (`watched`) has its own state and timer.

mod shared;
mod watched;

pub use watched::WatchedConnection;

use crate::peers::peer_set::Model;
use crate::{Config, ConfigError, TooManyPeers};
use shared::Shared;
use std::sync::Arc;

/// Watches the connections of a server on tokio, and tells the task of each connection when to
/// close it. The connections share what they learn, like the peers of a
/// [`PeerSet`](crate::PeerSet). Clones share the same set.
///
/// ```
/// use phi_detector::{Config, ConnectionSet};
/// use std::time::Duration;
///
/// enum Message {
///     Ping,
///     Text(String),
/// }
///
/// # #[tokio::main(flavor = "current_thread", start_paused = true)]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// # let (_sender, mut socket) = tokio::sync::mpsc::channel(1);
/// let config = Config::recommended(Duration::from_secs(2)).timeout_max(Duration::from_secs(15));
/// let clients = ConnectionSet::new(config, 4.0)?;
///
/// // In the task of each connection:
/// let mut client = clients.watch()?;
/// loop {
///     tokio::select! {
///         biased; // read a waiting message before giving up on the client
///         message = socket.recv() => match message {
///             Some(Message::Ping) => client.heartbeat(),
///             Some(Message::Text(text)) => {
///                 client.activity();
///                 println!("{text}");
///             }
///             None => break,
///         },
///         () = client.suspected() => break,
///     }
/// }
/// # Ok(())
/// # }
/// ```
///
/// `docs/how-to/watch-connections.md` in the repository has a complete WebSocket server.
///
/// # When in doubt, the set waits
///
/// Where nothing shows that a short timeout is safe, a connection gets [`Config::timeout_max`], or
/// else its [limit](Config::recommended):
///
/// - before its first heartbeat, unless it has sent other messages for longer than that timeout;
/// - in a silence during which most clients, and at least four, have missed a heartbeat together,
///   as in a pause of the server or an outage of its network;
/// - after you have marked a [long write or handler](WatchedConnection::expect_delay).
///
/// # Cost
///
/// Each connection has a timer of its own, and the set starts no task. Both of tokio's runtimes
/// work, and so does paused time. A heartbeat takes a lock, for a time that does not depend on the
/// number of connections. Other messages take it at most about twice an interval.
#[derive(Debug, Clone)]
pub struct ConnectionSet {
    shared: Arc<Shared>,
}

impl ConnectionSet {
    /// Creates an empty set that suspects a connection when its level reaches `threshold`.
    ///
    /// The set assumes that you close suspected connections, so [one crash in sixteen is reported
    /// later](crate::PeerSet::disconnects_suspects). Set [`Config::timeout_max`] to bound that
    /// time.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] in the same cases as [`PeerSet::new`](crate::PeerSet::new).
    pub fn new(config: Config, threshold: f64) -> Result<Self, ConfigError> {
        let mut model = Model::new(&config, threshold)?;
        model.declare_disconnection(true);
        model.be_always_patient();
        Ok(Self { shared: Arc::new(Shared::new(model)) })
    }

    /// Tells the set whether you close suspected connections. The default is `true`. See
    /// [`PeerSet::disconnects_suspects`](crate::PeerSet::disconnects_suspects).
    #[must_use]
    pub fn disconnects_suspects(self, disconnects: bool) -> Self {
        self.shared.lock().model.declare_disconnection(disconnects);
        self
    }

    /// Sets how many connections the set may watch at a time. The default is 1,000,000.
    #[must_use]
    pub fn connections_max(self, connections: usize) -> Self {
        self.shared.lock().set_connections_max(connections);
        self
    }

    /// Starts to watch a connection, whose silence begins now. Drop the result to stop watching.
    ///
    /// # Errors
    ///
    /// [`TooManyPeers`] if the set is [full](Self::connections_max).
    pub fn watch(&self) -> Result<WatchedConnection, TooManyPeers> {
        WatchedConnection::new(Arc::clone(&self.shared))
    }

    /// The number of connections that are watched.
    pub fn len(&self) -> usize {
        self.shared.lock().connections()
    }

    /// Whether no connection is watched.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}
