//! Code that the example programs share. The `[[example]]` entries in `Cargo.toml` list the
//! programs.

pub mod list;
pub mod node;
pub mod stage;

/// The code examples in the README, compiled and run as tests.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
pub struct Readme;

/// The code examples in the guide, likewise.
#[cfg(doctest)]
#[doc = include_str!("../../docs/guide.md")]
pub struct Guide;

/// The code examples in the configuration reference, likewise.
#[cfg(doctest)]
#[doc = include_str!("../../docs/configure.md")]
pub struct Configure;

/// The code examples on key/value state, likewise.
#[cfg(doctest)]
#[doc = include_str!("../../docs/state.md")]
pub struct State;

/// The code examples for users of other libraries, likewise.
#[cfg(doctest)]
#[doc = include_str!("../../docs/migrate.md")]
pub struct Migrate;
