//! Measures what real nodes cost on this machine. The programs are `idle.rs` (CPU time while
//! nothing happens) and `throughput.rs` (datagrams that can be taken in), each a file of its own
//! beside this one; `profile/driver` samples where a node spends its time.

pub mod bare_loop;
