//! A network in memory, on which you test your application with real nodes, repeatably and far
//! faster than real time.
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
//! A [`Network`] cuts links, and loses and delays datagrams. Each [`Host`] runs nodes and your own
//! tasks, and pauses, crashes and restarts them together. Its [streams](TcpStream) and
//! [datagrams](UdpSocket) suffer the same faults. [`search`](search()) looks for the faults that make
//! a test fail, and shrinks them to a few.
//!
//! A pause or crash takes a task only at an `await` at which simulated time passes, or at the first
//! one after a [`Moment`]. A crash runs the task's destructors, so these must not save anything that
//! a real crash would lose.
//!
//! A node on a host starts no thread and opens no socket. Its data directory is in memory, and only
//! a key file is read from the real disk. The host sends no ICMP errors and no exit notices, and a
//! node cannot [hand over](crate::Node::hand_over).
//!
//! # Repeating a failure
//!
//! A seed repeats a run exactly, with the same version of this crate, if the test:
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
mod holders;
mod host;
mod lock;
mod mistakes;
mod moments;
mod net;
mod network;
mod outcome;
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
pub use self::host::{Host, TaskHandle};
pub use self::moments::Moment;
pub use self::network::Network;
pub use self::outcome::Outcome;
pub use self::ports::PORT;
pub use self::random_faults::FaultKind;
pub use self::search::search;
pub use self::seeds::check_seeds;
pub use self::sockets::{TcpListener, TcpStream, UdpSocket};
pub use self::store::MemoryStore;
pub use self::timeline::Failure;
