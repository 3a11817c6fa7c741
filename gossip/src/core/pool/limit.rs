//! The limit on exclusions: they never keep out more than half of a pool's weight, because the rest
//! could not carry the load. Envoy calls this the panic threshold.

use std::time::Duration;

use crate::Metadata;
use crate::core::types::exclusion::Exclusion;

/// Returns the test of whether a pool that would otherwise have these members keeps one of them out.
/// The half goes to the partially connected members first. Of each kind, all stay out or none, so
/// that the choice depends on no order.
pub(crate) fn exclusion_test(
    members: &[&Metadata],
    hold: Duration,
) -> impl Fn(&Metadata) -> Option<Exclusion> + use<> {
    let (mut partial, mut flapping, mut others) = (0, 0, 0);
    for metadata in members {
        let weight = u64::from(metadata.load_share());
        match Exclusion::of(metadata, hold) {
            Some(Exclusion::PartiallyConnected) => partial += weight,
            Some(Exclusion::Flapping { .. }) => flapping += weight,
            None => others += weight,
        }
    }
    move |metadata| {
        let exclusion = Exclusion::of(metadata, hold)?;
        let (out, remaining) = match exclusion {
            Exclusion::PartiallyConnected => (partial, flapping + others),
            Exclusion::Flapping { .. } => (partial + flapping, others),
        };
        (remaining > 0 && out <= remaining).then_some(exclusion)
    }
}
