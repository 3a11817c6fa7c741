//! Addresses: learning this node's own, and following those of its peers.

use std::collections::BTreeMap;
use std::net::{IpAddr, SocketAddr};

use super::Node;
use crate::core::events::event::Event;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::lifecycle::own_address::{Claim, Observation, Trusted};
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::record::Record;
use crate::wire::Frame;

impl Node {
    /// Handles a peer's statement that it sees this node at `observed`.
    pub(super) fn handle_observed_addr(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        sender: &Record,
        observed: SocketAddr,
    ) {
        let (by, ip) = (frame.from, observed.ip());
        if self.own_address.defers_claims()
            && ip != self.record().addr.ip()
            && self.seeds.has_ip(ip)
        {
            // A load balancer may have changed the port of the sender's datagrams.
            let known_ip = Some(sender.addr.ip()).filter(|ip| !ip.is_unspecified());
            let observer = SocketAddr::new(known_ip.unwrap_or(from.ip()), sender.addr.port());
            return self.own_address.keep_claim(Claim { by, source: from, observer, ip });
        }
        self.handle_observed_ip(from, by, ip);
    }

    /// Adopts a changed address, and tells its observer at once, because no other node may know it
    /// yet.
    pub(super) fn handle_observed_ip(&mut self, from: SocketAddr, by: InstanceId, ip: IpAddr) {
        let has_changed = self.adopt_observed_addr(by, from.ip(), ip);
        if has_changed {
            self.membership.answer(&mut self.cx, from, by, None);
        }
    }

    /// Counts an observation, and returns whether it has changed this node's address.
    pub(super) fn adopt_observed_addr(
        &mut self,
        by: InstanceId,
        source: IpAddr,
        ip: IpAddr,
    ) -> bool {
        let own = self.record().addr;
        let seen = Observation::new(by, source, ip, self.cx.now.boot);
        let trusted = self.count_trusted([own.ip(), ip]);
        let adopted = self.own_address.on_observed(seen, own, trusted, self.cx.config.interval);
        if let Some(addr) = adopted {
            self.membership.rewrite(&mut self.cx, |record| record.addr = addr);
        }
        adopted.is_some()
    }

    /// Counts the trusted peers. One is on this host if it is heard on loopback, or if it is heard
    /// or listed at one of `own_ips`.
    fn count_trusted(&self, own_ips: [IpAddr; 2]) -> Trusted {
        let mut trusted = Trusted::default();
        for peer in self.detection.trusted() {
            let listed = self.membership.members.record(peer.key);
            let is_local = peer.addr.ip().is_loopback()
                || own_ips.contains(&peer.addr.ip())
                || listed.is_some_and(|record| own_ips.contains(&record.addr.ip()));
            trusted.all += 1;
            if !is_local {
                trusted.on_other_hosts += 1;
            }
        }
        trusted
    }

    /// Asks a member at another IP address where it sees this node, until another host has said so.
    /// In a large cluster, all of this node's neighbours may be on its own host.
    pub(super) fn confirm_own_addr(&mut self) {
        if !self.own_address.is_unconfirmed() {
            return;
        }
        let own = self.record().addr.ip();
        // Each IP address counts once, however many members a host has.
        let mut by_ip = BTreeMap::new();
        for key in self.membership.members.keys() {
            let Some(record) = self.membership.members.record(key) else { continue };
            let ip = record.addr.ip();
            if ip != own && !ip.is_loopback() && !ip.is_unspecified() {
                by_ip.insert(ip, (record.addr, key));
            }
        }
        let members: Vec<_> = by_ip.into_values().collect();
        if !members.is_empty() {
            let next =
                self.own_address.next_to_ask(members.len(), || self.cx.rng.below(members.len()));
            self.seeds.contact_member(&mut self.cx, &self.membership, members[next]);
        }
    }

    /// Has an untrusted peer or an unreachable member probed at its join request's address. That
    /// may be a replay, so for a trusted peer only heartbeats (ordered) count.
    pub(super) fn update_lost_addr(&mut self, from: SocketAddr, instance: InstanceId) {
        if let Some(key) = self.membership.members.by_instance(instance) {
            let (tracker, mut env) = self.reachability_and_surroundings();
            tracker.check_at(&mut env, key, from);
        }
        let Some(at) = self.detection.peers().position(instance) else { return };
        let peer = &self.detection.peers()[at];
        if !peer.is_heard() || peer.is_trusted() {
            return;
        }
        let key = peer.key;
        let has_moved = self.detection.note_source(at, from);
        if has_moved {
            self.report_move(key, from);
        }
    }

    /// Reports that a peer is now reached at another address.
    pub(super) fn report_move(&mut self, key: Key, addr: SocketAddr) {
        if let Some(identity) = self.membership.identity(key) {
            self.cx.events.push(Event::AddrChanged { id: identity.id.clone(), addr });
        }
    }

    /// Tells a peer its observed address if its record differs.
    pub(super) fn send_observed_addr(&mut self, at: usize) {
        let Peer { key, addr, instance, .. } = self.detection.peers()[at];
        let differs =
            self.membership.members.of(key).is_some_and(|slot| slot.record.addr.ip() != addr.ip());
        let is_due = self.detection.notes_mut(at).surveys.note_addr(differs);
        if is_due {
            self.membership.send_observed_addr(&mut self.cx, addr, instance);
        }
    }
}
