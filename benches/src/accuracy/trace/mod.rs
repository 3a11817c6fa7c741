//! Heartbeat traces: the readers of the package `recordings`, and the recordings that are built in.

mod own;

pub use ::recordings::{
    Calendar, ClientArrival, ClientLog, Columns, Fault, Hints, Loaded, Nature, Pattern, Reading,
    Recording, Row, Trace, TraceError, Unit, directory, file, load, read, recording, recordings,
};
pub use own::own;
