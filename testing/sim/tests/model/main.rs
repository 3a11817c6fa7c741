//! Model checking: the real state machines in an adversarial environment, and their safety
//! properties.
//!
//! Each file or folder has a small environment around the library's own
//! [`Quorum`](gossip::core::quorum::Quorum), which `stateright` explores breadth first. It takes a
//! scope (the participants, how many views, which faults) and optionally a mutant. It reports the
//! number of states, and the shortest path to a violation.
//!
//! No model copies a rule. A mutant changes what one node is told, shown or allowed to remember, so
//! that the code under test stays as it is.
//!
//! ```text
//! cargo test --manifest-path lab/Cargo.toml --test model -- --include-ignored    # the short form: a minute
//! GOSSIP_MODEL=full cargo test --release --manifest-path lab/Cargo.toml --test model -- --include-ignored --nocapture --test-threads 1
//! ```
//!
//! `README.md` lists what is explored, within which bounds and with what result; `testing/rules.md`
//! what covers each rule.
#![allow(unreachable_pub, reason = "a program of its own, in several files")]
#![allow(missing_docs, reason = "tests")]
#![allow(clippy::unwrap_used, reason = "a model that cannot be set up has to stop")]

mod bootstrap;
mod explore;
mod holder;
mod lease;
mod opinion;
mod register;
mod restore;
mod stubs;
