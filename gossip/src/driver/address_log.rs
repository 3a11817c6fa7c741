//! Warns of a neighbour that does not reply at its advertised address. Heartbeats fall back to the
//! address that it sends from, so it looks healthy while pools hand out the wrong address.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use crate::NodeId;
use crate::core::Node as Core;
use crate::log;

/// The intervals between two checks. An address is logged once two checks in a row have found it,
/// because a member that moves needs a moment to learn its new address.
const CHECK_INTERVALS: u32 = 30;

#[derive(Debug, Default)]
pub(super) struct AddressLog {
    /// The members and advertised addresses of the last check, and in how many checks in a row.
    found: BTreeMap<(NodeId, SocketAddr), u32>,
    next_check: Duration,
}

impl AddressLog {
    pub(super) fn update(&mut self, core: &Core, now: Duration) {
        if now < self.next_check {
            return;
        }
        self.next_check = now + CHECK_INTERVALS * core.config().interval();
        let before = std::mem::take(&mut self.found);
        for (record, reached_at) in core.fallback_addrs() {
            let (member, advertised) = (&record.identity.id, record.addr);
            let key = (member.clone(), advertised);
            let checks = before.get(&key).map_or(1, |checks| checks.saturating_add(1));
            if checks == 2 {
                let advice = "the member did not reply at the address that it advertises, which \
                              pools hand out: correct its advertise (--advertise) or bind address, \
                              unless it is behind a NAT and serves no requests";
                let member = member.to_string();
                log::defer(
                    move || tracing::warn!(?member, %advertised, %reached_at, advice, "gossip.wrong_address"),
                );
            }
            self.found.insert(key, checks);
        }
    }
}
