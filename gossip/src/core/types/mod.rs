//! Plain data that all parts of a node share. Nothing here decides anything.

pub(crate) mod identity;
pub(crate) mod opinion;
pub(crate) mod record;
pub(crate) mod standing;
pub(crate) mod time;
