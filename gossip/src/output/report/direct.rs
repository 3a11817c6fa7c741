//! Query results serialize as they do in a line, so that a program can return them unchanged.
//!
//! A [`View`](crate::voters::View) is not among these: it serializes in its wire form. Use
//! [`report::View`](super::View) for readable output.

use serde::{Serialize, Serializer};

/// Serializes types of the library as the corresponding types of this module.
macro_rules! written_as {
    ($($(#[$when:meta])* $value:ty: $line:expr,)*) => {$(
        /// As in the lines of [`report`](crate::output::report), whose types also read it.
        $(#[$when])*
        impl Serialize for $value {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                let line: fn(&$value) -> _ = $line;
                line(self).serialize(to)
            }
        }
    )*};
}

written_as! {
    crate::Member: |member| super::Member::from(member),
    crate::Verdict: |verdict| super::Verdict::from(*verdict),
    crate::core::types::quorum_status::LeaseState: |state| super::LeaseState::from(*state),
    crate::core::exports::StorageState: |state| super::Storage::from(*state),
    crate::core::events::voter_health::VoterCondition: |condition| super::VoterCondition::from(*condition),
    crate::core::events::counters::Counters: |counters| super::Counters::from(counters),
    #[cfg(feature = "tokio")]
    crate::handle::HeldOpinion: |held| super::Suspicion::from(held),
}
