//! Who the peers are, and what is kept of former ones.

mod changes;
pub(super) mod former_links;
pub(super) mod retired_peers;
