//! Reads recordings of heartbeats: when each was sent, and when it arrived, if it did.
//!
//! Every file takes the same path. `text` turns its bytes into lines. One of the `formats` turns
//! the lines into `records`, a list for each host. `series` turns each list into a [`Recording`],
//! or `clients` merges all of them into a [`ClientLog`], or `requests` into a [`RequestLog`].
//! Whatever a step leaves out or assumes goes into the `notes`.
//!
//! A [`Trace`] that was read is well formed: sequence numbers and send times increase, and nothing
//! arrives before it was sent.

mod bursts;
mod clients;
mod error;
mod formats;
mod hints;
mod load;
mod notes;
mod number;
mod numbering;
mod period;
pub mod readable;
mod reading;
mod records;
mod requests;
mod roles;
mod series;
mod stamp;
#[cfg(test)]
mod tests;
mod text;
mod trace;

pub use clients::{ClientArrival, ClientLog};
pub use error::{Fault, TraceError};
pub use hints::{Columns, Hints, Pattern};
pub use load::{
    Loaded, directory, file, from_bytes, load, load_requests, read, recording, recordings, requests,
};
pub use number::Unit;
pub use period::Moment;
pub use reading::Reading;
pub use requests::{Request, RequestLog};
pub use stamp::TimeFormat;
pub use trace::{ARRIVALS_MIN, Calendar, Nature, Recording, Row, Trace};
