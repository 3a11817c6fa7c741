//! An in-memory network for testing your application with real nodes. Tests are repeatable, and run
//! much faster than real time.
//!
//! ```
//! use gossip::testing::{Network, Outcome};
//!
//! # #[tokio::main(flavor = "current_thread", start_paused = true)]
//! # async fn main() -> Outcome {
//! // in a #[tokio::test(start_paused = true)]
//! let network = Network::new(1);
//! let nodes = network.start_cluster(3).await?;
//! let first = nodes[0].acquire("leader").await?;
//!
//! network.host("n1").pause();
//! let second = nodes[1].acquire("leader").await?;
//! assert!(first.check().is_err() && second.token() > first.token());
//! # Ok(())
//! # }
//! ```
//!
//! With a [`Network`], you can cut links, and drop or delay datagrams. Each simulated [`Host`] runs
//! nodes and your own tasks, which are paused, crashed and restarted together with the host. The
//! host's [TCP streams](TcpStream) and [UDP sockets](UdpSocket) are affected by the same faults as
//! its nodes. [`search`](search()) generates faults until a test fails, and then reduces them to a
//! few that still make it fail.
//!
//! When you pause or crash a host, each of its tasks stops only at an `await` during which
//! simulated time passes, or at the first `await` after a [`Moment`]. A simulated crash drops the
//! task and so runs its destructors. Make sure that these do not save anything that a real crash
//! would lose.
//!
//! A node on a simulated host starts no thread and opens no socket. Its data directory is in
//! memory, and it reads the real disk only for a key file. The host sends no ICMP errors and no
//! exit notices, and a node cannot be [handed over](crate::Node::hand_over) to another process.
//!
//! # Repeating a failure
//!
//! Each run is determined by its random seed. With the same seed and the same version of this
//! crate, you get exactly the same run, provided that the test:
//!
//! - runs on a current-thread runtime with paused time, which needs tokio's feature `test-util`;
//! - starts tasks with [`Host::run`] and [`Host::spawn`]. A task from `tokio::spawn` is neither
//!   paused nor crashed with its host;
//! - uses no thread, `spawn_blocking`, socket or file;
//! - takes the time from `tokio::time` and [`Host::wall_clock`], and not from `std::time`;
//! - takes random numbers from [`Host::random`];
//! - writes `biased;` in each `tokio::select!`, and does not iterate over a `HashMap` or `HashSet`.

mod clock;
mod disk;
mod fault;
mod host;
mod lock;
mod mistakes;
mod moments;
mod net;
mod network;
mod player;
mod ports;
mod random_faults;
mod schedule;
mod scheduler;
mod search;
mod seeds;
mod sockets;
mod store;
mod timeline;
#[cfg(feature = "turmoil")]
pub mod turmoil;
mod world;

pub use self::fault::{Fault, Target};
pub use self::host::{Host, Outcome, TaskHandle};
pub use self::moments::Moment;
pub use self::network::Network;
pub use self::ports::PORT;
pub use self::random_faults::FaultKind;
pub use self::search::search;
pub use self::seeds::check_seeds;
pub use self::sockets::{TcpListener, TcpStream, UdpSocket};
pub use self::store::MemoryStore;
pub use self::timeline::Failure;
