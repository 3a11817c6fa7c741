//! Authenticated encryption of datagrams: golden bytes, rejection of senders without the key, and
//! key rotation.

mod cast;
mod closed;
mod file;
mod golden;
mod rule;
