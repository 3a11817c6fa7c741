//! Each public item of `gossip::faults`, used as programs may use it.
