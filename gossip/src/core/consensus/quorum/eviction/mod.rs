//! How voters suspend, restore and evict nodes.
//!
//! A voter runs a suspicion round (`suspension`) for each suspect, in which it queries all voters
//! for their `opinion`. A voter that does not observe the suspect first runs an `observer_poll`,
//! whose replies are counted in `tally`. A majority of *suspect* answers suspends the node, and a
//! majority of `death_certificates` then evicts it.

mod death_certificates;
mod early_release;
mod observer_poll;
pub(super) mod opinion;
pub(super) mod rounds;
mod suspension;
mod tally;
