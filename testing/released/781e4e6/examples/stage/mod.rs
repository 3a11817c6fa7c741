//! Shared by `fencing` and `leader`: the program starts itself several times, tells these processes what to do, reads what they
//! print, and leaves none behind.

#![allow(dead_code, reason = "compiled into two programs, each of which uses a part of it")]

mod actor;
mod member;

pub(crate) use actor::{Actor, act_until_interrupted};
pub(crate) use member::{Member, die_with_parent};

use std::io::{self, Write};
use std::net::{SocketAddr, UdpSocket};

use anyhow::Context;

/// Finds `count` free addresses. All sockets are open at the same time, so that the addresses differ.
pub(crate) fn free_addrs(count: usize) -> anyhow::Result<Vec<SocketAddr>> {
    let sockets: Result<Vec<_>, _> = (0..count).map(|_| UdpSocket::bind("127.0.0.1:0")).collect();
    let addrs = sockets.and_then(|sockets| sockets.iter().map(UdpSocket::local_addr).collect());
    addrs.context("cannot find free ports on loopback")
}

/// Prints a line. If nobody reads standard output any more, the exit status still tells the result.
pub(crate) fn say(line: &str) {
    _ = writeln!(io::stdout(), "{line}");
}

/// Prints the result of each check and counts the failures.
#[derive(Debug, Default)]
pub(crate) struct Checks {
    failures: usize,
}

impl Checks {
    pub(crate) fn check(&mut self, what: &str, good: bool) {
        if good {
            say(&format!("  ✓ {what}"));
        } else {
            self.failures += 1;
            say(&format!("  ✗ FAILED: {what}"));
        }
    }

    /// Prints the last line of the story, and returns whether all checks passed.
    pub(crate) fn conclude(&self) -> bool {
        say(&match self.failures {
            0 => "\nall checks passed".to_owned(),
            1 => "\n1 check failed".to_owned(),
            n => format!("\n{n} checks failed"),
        });
        self.failures == 0
    }
}
