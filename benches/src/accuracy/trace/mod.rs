//! Heartbeat traces: the readers of the package `recordings`, and the recordings that are built in.

mod own;

pub use ::recordings::{
    Calendar, Fault, Hints, Nature, Recording, Row, Trace, TraceError, Unit, directory, file, read,
    recording, recordings,
};
pub use own::own;
