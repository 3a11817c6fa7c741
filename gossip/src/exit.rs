//! Reporting that a node's process has exited, or handing the node over to a new process. Linux
//! only.
//!
//! # Exit notices
//!
//! An *exit notice* is a message from a node's host which tells the cluster that the node's process
//! has exited. The other nodes then do not have to wait until they notice the missing heartbeats.
//!
//! To make this possible, a node keeps a locked file in its [exit
//! directory](crate::Builder::exit_dir). It also keeps such a file in its data directory, if it has
//! one and you have set [`release_on_exit`](crate::Builder::release_on_exit). Once the node's
//! process has exited, any process of the same user on that host can take the lock and send the
//! notice. `gossipd notify-exit` and `gossipd wrap` do that, and you can do the same in your own
//! supervisor:
//!
//! ```no_run
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! std::process::Command::new("my-service")
//!     .env(gossip::exit::DIR_VARIABLE, "/run/my-service")
//!     .status()?;
//! for file in gossip::exit::files("/run/my-service")? {
//!     println!("{:?}", gossip::exit::notify(file)?);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! # Handover
//!
//! When you replace a process, for example to upgrade it, the new process can continue as the same
//! incarnation of the node, and keep its leases. In the old process, call
//! [`Node::hand_over`](crate::Node::hand_over), which stops the node and returns a [`Handover`]. In
//! the new process, pass that value to [`Builder::start_from`](crate::Builder::start_from). The
//! documentation of `hand_over` has an example.

// For `gossipd doctor`.
#[doc(hidden)]
pub use crate::driver::exit::file_system::remote_file_system;
pub use crate::driver::exit::notify::{NotifyError, Outcome, files, notify};
pub use crate::driver::exit::writer::DIR_VARIABLE;
pub use crate::driver::handover::Handover;
pub use crate::handle::exit::ExternalWork;
