//! The options of `run`, and the parsers of option values.

mod run;
pub(crate) mod value;

pub(crate) use run::Run;
