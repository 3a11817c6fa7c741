//! What queries return is written as in a line, so that a program can answer with it as it is.
//!
//! A [`View`](crate::View) is not among these: it is written as datagrams have it. Take [`report::View`](super::View) for people.

use serde::{Serialize, Serializer};

/// Writes values of the library as the types of this module that stand for them.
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
    crate::LeaseState: |state| super::LeaseState::from(*state),
    crate::StorageState: |state| super::Storage::from(*state),
    crate::VoterCondition: |condition| super::VoterCondition::from(*condition),
    crate::Counters: |counters| super::Counters::from(counters),
    #[cfg(feature = "tokio")]
    crate::HeldOpinion: |held| super::Suspicion::from(held),
}
