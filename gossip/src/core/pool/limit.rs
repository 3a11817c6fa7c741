//! The limit on exclusions: they never keep out more than half of a pool's weight, because the rest
//! could not carry the load. Envoy calls this the panic threshold.

use std::time::Duration;

use crate::Metadata;
use crate::core::types::exclusion::Exclusion;

/// Whether a pool that would otherwise have these members keeps out those that ask for it. It keeps
/// out all of them or none, so that the choice depends on no order.
pub(crate) fn allows_exclusions<'a>(
    members: impl Iterator<Item = &'a Metadata>,
    hold: Duration,
) -> bool {
    let (mut excluded, mut remaining) = (0, 0);
    for metadata in members {
        match Exclusion::of(metadata, hold) {
            Some(_) => excluded += u64::from(metadata.load_share()),
            None => remaining += u64::from(metadata.load_share()),
        }
    }
    remaining > 0 && excluded <= remaining
}
