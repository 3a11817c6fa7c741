//! Leases, with the program itself and agents on loopback.

mod checks;
mod cluster;
mod commands;
mod deadlines;
mod exits;
mod gate;
mod handover;
mod http;
mod leaders;
mod process_tree;
mod restarted;
mod rounds;
mod systemd;
mod terminal;
mod upgrade;
mod watchdog;
mod writer;
mod wrong_clock;
