//! Each public item of `gossip::metrics`, used as programs may use it.
