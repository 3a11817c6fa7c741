//! Outgoing datagrams, and the encoding of heartbeats with what is piggybacked on them.

use super::Node;
use crate::core::context::outbox::{Outgoing, Transmit};
use crate::core::types::identity::InstanceId;
use crate::wire::{
    Count, DATAGRAM_MAX, Encoder, Extension, Head, Heartbeat, HeartbeatInterval, Item, Micros,
    Pace, Survey, Tag,
};

impl Node {
    /// Writes the next datagram to send into `buf`.
    pub fn poll_transmit(&mut self, buf: &mut [u8; DATAGRAM_MAX]) -> Option<Transmit> {
        self.answer_urgent_probes();
        let mut transmit = self.write_datagram(buf)?;
        // A member that has yet to learn its address is listed with an unspecified one, which the
        // system would take to mean this host.
        while transmit.to.ip().is_unspecified() {
            transmit = self.write_datagram(buf)?;
        }
        self.cx.counters.sent += 1;
        self.cx.counters.sent_bytes += transmit.len as u64;
        Some(transmit)
    }

    fn write_datagram(&mut self, buf: &mut [u8; DATAGRAM_MAX]) -> Option<Transmit> {
        loop {
            // State goes last, so that it delays no heartbeat, probe or ballot.
            let Some(outgoing) = self.cx.outbox.pop() else { return self.write_state_message(buf) };
            match outgoing {
                Outgoing::Heartbeat(instance, seq) => {
                    if let Some(transmit) = self.write_heartbeat(instance, seq, buf) {
                        return Some(transmit);
                    }
                }
                Outgoing::Written(to, bytes) => {
                    self.last_exchange = self.cx.now.boot;
                    buf[..bytes.len()].copy_from_slice(&bytes);
                    return Some(Transmit { to, len: bytes.len() });
                }
            }
        }
    }

    /// Encodes a heartbeat for one peer. `None` if the peer was removed after the heartbeat was
    /// queued.
    fn write_heartbeat(
        &mut self,
        instance: InstanceId,
        seq: u64,
        buf: &mut [u8; DATAGRAM_MAX],
    ) -> Option<Transmit> {
        let now = self.cx.now.boot;
        let at = self.detection.peers().position(instance)?;
        let interval = HeartbeatInterval::clamped(self.cx.config.interval);
        let mesh = self.membership.is_full_mesh();
        let (voting, env) = self.voting_and_surroundings();
        let voucher = voting.write_voucher(&env, at);
        let peer = &self.detection.peers()[at];
        let pace = peer.rate.announced();
        let surveys = self.detection.schedule.surveys(instance, pace.map_or(0, Pace::skips));
        let survey = surveys.then(|| Survey {
            digest: Tag(self.membership.members.table().digest()),
            wall: self.clocks.wall_to_send(self.cx.now),
            contact: if mesh { None } else { self.voting.write_contact(interval.get(), now) },
        });

        let ack_lag = match peer.acks.newest() {
            Some(acked) => u16::try_from(seq.saturating_sub(acked)).unwrap_or(u16::MAX),
            None => u16::MAX,
        };
        let heartbeat = Heartbeat {
            seq: Count::clamped(seq),
            sent: Micros::of(now),
            interval,
            ack: peer.silence.ack(self.cx.now.into()),
            ack_lag,
            quorum_status: self.voting.quorum_status(),
            epoch: self.voting.announced_epoch(),
            returning: !peer.neighbour,
            voucher,
            survey,
        };
        let head = Head::Heartbeat(heartbeat);
        let mut encoder =
            Encoder::new(&self.cx.config, buf, self.cx.instance, instance.tag(), &head);

        if let Some(hash) = self.voting.write_view_hash(&self.cx, peer, surveys) {
            encoder.push(&Item::Extension(Extension::ViewHash(hash)));
        }
        if let Some(pace) = pace {
            encoder.push(&Item::Extension(Extension::Pace(pace)));
        }
        if let Some(summary) =
            self.state.replicator.as_ref().and_then(|state| state.summary(instance))
        {
            encoder.push(&Item::Extension(Extension::StateSummary(summary)));
        }
        if let Some(rounds) = self.state.catch_up.rounds() {
            encoder.push(&Item::Extension(Extension::StateRounds(rounds)));
        }
        // Each update is sent a limited number of times, so none is spent on a peer that may be
        // dead.
        if peer.is_trusted() {
            self.membership.piggyback(
                &self.cx.config,
                &mut self.cx.budget,
                &mut encoder,
                self.detection.peers().len(),
            );
        }
        if surveys
            && !mesh
            && let Some(time) = self.clocks.time_to_relay(&self.cx, self.voting.view())
        {
            // Updates have priority. If the time does not fit, the next survey carries it.
            encoder.push(&Item::Extension(Extension::Time(time)));
        }
        if peer.is_trusted() {
            let time = (now, self.cx.config.interval);
            self.broadcasts.fill(&mut encoder, time, || {
                self.detection.peers().iter().filter(|peer| peer.is_trusted()).count()
            });
        }
        Some(Transmit { to: peer.addr, len: encoder.finish() })
    }
}
