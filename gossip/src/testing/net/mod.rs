//! What passes between hosts: datagrams and streams.

mod conditions;
mod links;
mod streams;

pub(super) use self::conditions::{Conditions, Quirk, between};
pub(super) use self::links::{Links, Socket};
pub(super) use self::streams::{EndId, crashed};
