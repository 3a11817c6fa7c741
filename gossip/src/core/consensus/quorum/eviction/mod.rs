//! How voters suspend, restore and evict nodes.
//!
//! A voter runs a suspicion round (`suspension`) for each suspect, in which it queries all voters
//! for their `opinion`. A voter that does not observe the suspect first runs an `observer_poll`,
//! and counts the `observer_replies`. A majority of *suspect* answers suspends the node, and a
//! majority of `death_certificates` then evicts it. Both majorities are computed in `vote_count`.

mod death_certificates;
mod early_release;
mod observer_poll;
mod observer_replies;
pub(super) mod opinion;
pub(super) mod rounds;
mod suspension;
mod vote_count;
