//! The limits on a group's name and shard count.

/// It leaves room in a lease's name for the prefix, the count and the slot.
pub(crate) const NAME_LEN_MAX: usize = 40;
/// A participant's record then fits into a datagram or two.
pub(crate) const COUNT_MAX: usize = 4096;
