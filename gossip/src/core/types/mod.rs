//! Plain data types that all modules of a node share.

pub(crate) mod ending;
pub(crate) mod exclusion;
pub(crate) mod exit_notice;
pub(crate) mod health;
pub(crate) mod identity;
pub(crate) mod metadata;
pub(crate) mod opinion;
pub(crate) mod quorum_status;
pub(crate) mod record;
mod reserved_keys;
pub(crate) mod store;
pub(crate) mod suspicion_level;
pub(crate) mod time;
pub(crate) mod view;
