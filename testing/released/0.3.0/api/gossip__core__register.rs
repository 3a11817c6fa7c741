//! Each public item of `gossip::core::register`, used as programs may use it.
