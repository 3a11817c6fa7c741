//! How the news of a partial partition gets to all members: in the nonces of the test's probes.
//!
//! A node that has found one probes the members that it reaches, and those probe all that they
//! reach. So the news crosses any member that reaches both sides, gets to nodes that start later,
//! and ends when its source does. Earlier releases only answer the probes.

use super::entry::FRESH_INTERVALS;
use crate::core::failure_detection::probing::{FOUND_NONCE, NO_NONCE, PASSED_ON_NONCE};
use crate::wire::Tag;

/// What a probe says about a partial partition.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Notice {
    #[default]
    None,
    /// Its sender reaches a node that has found one.
    PassedOn,
    /// Its sender has found one.
    Found,
}

impl Notice {
    pub(super) fn nonce(self) -> Tag {
        match self {
            Self::None => NO_NONCE,
            Self::PassedOn => PASSED_ON_NONCE,
            Self::Found => FOUND_NONCE,
        }
    }
}

/// The ticks until which the received notices count.
#[derive(Debug, Clone, Default)]
pub(super) struct Notices {
    any_until: u64,
    found_until: u64,
}

impl Notices {
    pub(super) fn receive(&mut self, nonce: Tag, now: u64, slowness: u32) {
        let until = now + FRESH_INTERVALS * u64::from(slowness);
        if nonce == FOUND_NONCE || nonce == PASSED_ON_NONCE {
            self.any_until = until;
        }
        if nonce == FOUND_NONCE {
            self.found_until = until;
        }
    }

    /// Renews the notices that still count, while this node cannot receive any.
    pub(super) fn hold(&mut self, now: u64) {
        for until in [&mut self.any_until, &mut self.found_until] {
            if now < *until {
                *until = (now + FRESH_INTERVALS).max(*until);
            }
        }
    }

    pub(super) fn is_told(&self, now: u64) -> bool {
        now < self.any_until
    }

    pub(super) fn to_pass_on(&self, now: u64) -> Notice {
        if now < self.found_until { Notice::PassedOn } else { Notice::None }
    }
}
