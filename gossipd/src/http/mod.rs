//! What the agent answers, over its Unix socket and over HTTP. `routes` lists all routes; their
//! handlers are grouped by subject.

mod about;
mod changes;
mod connection;
mod events;
mod health;
mod json;
mod key_values;
pub(crate) mod leases;
mod limits;
mod members;
mod overview;
mod parts;
mod pool;
mod request;
mod routes;
pub(crate) mod serve;
mod status;
mod store;
mod watch;

pub(crate) use routes::router;
