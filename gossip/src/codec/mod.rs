//! Encodings that datagrams, views and state files share: format versions, bounded values, and
//! whole values outside datagrams.

pub(crate) mod bounded;
pub(crate) mod limits;
pub(crate) mod minor;
pub(crate) mod pack;

pub(crate) use bounded::{Bytes, Tag};
pub(crate) use minor::Minor;
pub(crate) use pack::{pack, unpack};
