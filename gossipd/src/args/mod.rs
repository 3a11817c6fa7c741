//! The options of `run`, and the parsers of option values.

mod run;
mod store;

pub(crate) use gossip_options::value;
pub(crate) use run::Run;
pub(crate) use store::StoreOptions;
