//! Keeps the load on the seeds from growing with the cluster.

use crate::core::context::Context;
use crate::core::membership::Membership;

/// The average for the whole cluster, while no member is missing. With fewer, a small side of a
/// healed partition would wait many rounds for a request to cross. More only load the seeds.
const SEED_REQUESTS_PER_ROUND: usize = 8;

/// Whether this node contacts a seed in this round although no member is missing. Only a random few
/// do, because one request heals a partition, and the load on the seeds must not grow with the
/// cluster.
pub(super) fn is_chosen(cx: &mut Context, membership: &Membership) -> bool {
    let members = membership.members.len();
    members <= SEED_REQUESTS_PER_ROUND || cx.rng.below(members) < SEED_REQUESTS_PER_ROUND
}
