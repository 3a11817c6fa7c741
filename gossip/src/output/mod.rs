//! Events and states as text, as JSON lines, and as warnings in the log.
//!
//! A new event needs its text and advice in `text/event.rs`, its line in `report/line.rs`, and the
//! conversion in `report/event.rs`.

pub mod report;
mod text;

#[cfg(feature = "tokio")]
pub(crate) use text::event::{advice, routine_event};

use crate::core::types::view::Epoch;
use crate::core::types::view::Voters;
use crate::{NodeId, Verdict};

/// The voters' names in alphabetical order. A view itself sorts voters by storage id.
fn sorted_names(voters: &Voters) -> Vec<NodeId> {
    let mut names: Vec<NodeId> = voters.iter().map(|(_, name)| name.clone()).collect();
    names.sort_unstable();
    names
}

/// The epoch of the view that decided a verdict, if a view did.
fn deciding_epoch(verdict: Verdict) -> Option<Epoch> {
    match verdict {
        Verdict::Suspended { epoch } | Verdict::Dead { epoch } | Verdict::Left { epoch } => {
            Some(epoch)
        }
        Verdict::Alive | Verdict::Undecided => None,
    }
}
