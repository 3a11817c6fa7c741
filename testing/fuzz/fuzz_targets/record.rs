//! Reads the record in a store: see `gossip_fuzz::record`.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| gossip_fuzz::record::check(bytes));
