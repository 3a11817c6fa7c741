//! The addresses of members that were declared dead, which are tried again ever more rarely.

use std::collections::VecDeque;
use std::net::SocketAddr;

use crate::core::types::identity::Key;

#[derive(Debug, Clone, Default)]
pub(crate) struct DeadAddrs {
    addrs: VecDeque<DeadAddr>,
    /// The number of the current round of join requests.
    round: u64,
}

#[derive(Debug, Clone)]
struct DeadAddr {
    addr: SocketAddr,
    key: Key,
    attempts: u32,
    /// The round of the next attempt.
    due: u64,
}

impl DeadAddrs {
    /// Only the latest addresses are kept. One answer merges a partition, so a sample is enough,
    /// and each round contacts only one of them.
    pub(super) const MAX: usize = 32;
    /// The gap between attempts doubles, so at 10 s a round the last is after a week. With fewer, a
    /// long partition would never heal.
    const ATTEMPTS_MAX: u32 = 16;

    /// Remembers an evicted node's address. If only partitioned, it rejoins there and may know no
    /// remaining member.
    pub(crate) fn remember(&mut self, addr: SocketAddr, key: Key) {
        self.forget(addr);
        self.addrs.push_back(DeadAddr { addr, key, attempts: 0, due: self.round + 1 });
        if self.addrs.len() > Self::MAX {
            self.addrs.pop_front();
        }
    }

    /// Forgets an address at which a node is running again.
    pub(crate) fn forget(&mut self, addr: SocketAddr) {
        self.addrs.retain(|known| known.addr != addr);
    }

    /// Starts a round, and returns the address of an evicted node if one is due.
    pub(super) fn next_due(&mut self) -> Option<(SocketAddr, Key)> {
        self.round += 1;
        let index = self.addrs.iter().position(|known| known.due <= self.round)?;
        let mut known = self.addrs.remove(index)?;
        let member = (known.addr, known.key);
        known.attempts += 1;
        if known.attempts < Self::ATTEMPTS_MAX {
            known.due = self.round + (1 << known.attempts);
            self.addrs.push_back(known);
        }
        Some(member)
    }
}
