//! The end of a node's process: reporting it, or handing the node to the next process. Linux only.
//!
//! # Exit notices
//!
//! An exit notice reports that a node's process has ended, so that the cluster need not wait for
//! its silence.
//!
//! A node with an [exit directory](crate::Builder::exit_dir), or one that has [opted
//! in](crate::Builder::release_on_exit) and has a data directory, keeps a locked file there. Once
//! its process has ended, any process of the same user on that host can take the lock and send the
//! notice. `gossipd notify-exit` and `gossipd wrap` do that, and so can a supervisor of your own:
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
//! A process that is being replaced can keep its node's incarnation and leases alive instead.
//! [`Node::hand_over`](crate::Node::hand_over), which has an example, stops the node and returns a
//! [`Handover`]. The next process passes that to
//! [`Builder::start_from`](crate::Builder::start_from).

pub use crate::driver::exit::notify::{NotifyError, Outcome, files, notify};
pub use crate::driver::exit::options::DIR_VARIABLE;
pub use crate::driver::handover::Handover;
pub use crate::handle::exit::ExternalWork;
pub use crate::wire::ExitNotice;
