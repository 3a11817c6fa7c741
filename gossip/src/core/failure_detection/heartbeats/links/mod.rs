//! What the heartbeats show about this node's own links.

mod congestion_signs;
pub(super) mod connectivity;
mod cut_off;
pub(super) mod loss_rate;
