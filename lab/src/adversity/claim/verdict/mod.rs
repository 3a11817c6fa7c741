//! Claims about what the quorum decides.

mod death;
mod eviction;
mod mistake;
mod order;
mod service;
mod view;

pub(crate) use death::quantile;

/// A tolerance for events that cross: lines take time to arrive, and a node that has just continued
/// may have been declared dead during its pause.
const GRACE_S: f64 = 1.0;

/// The line in which a node reports that the view with epoch 2 declares the target dead.
#[cfg(test)]
fn dead(target: usize) -> crate::adversity::observe::Line {
    crate::adversity::observe::Line::Verdict {
        target,
        incarnation: 1,
        verdict: "dead".into(),
        epoch: 2,
    }
}
