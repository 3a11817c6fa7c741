//! How the voters' messages reach the voters that they concern.

use gossip::core::quorum::Message;

use super::actors::Leases;
use super::mutants::Mutant;
use super::state::{Host, SentMessage, State};

impl Leases {
    /// Delivers every message to all voters that it concerns, as soon as it does.
    ///
    /// No run is left out by that: certificates only add to what may be proposed, and a proposal
    /// need not be decided.
    pub fn spread(&self, state: &mut State) -> Option<()> {
        let next = self.scope.order.get(state.tip().view.epoch.get() as usize);
        let evictable = self.scope.order.is_empty() || next == Some(&"evict");
        loop {
            // A message that says less than the voter already knows may as well be lost.
            let overtaken = |host: u8, sent: &SentMessage| {
                match sent {
                SentMessage::Sealed(from, _, None) => state.delivered.iter().any(|(receiver, known)| {
                    matches!(
                        known, SentMessage::Sealed(by, _, Some(_)) if *receiver == host && by == from
                    )
                }),
                _ => false,
            }
            };
            let heard =
                |host: u8, sent: &SentMessage| state.delivered.contains(&(host, sent.clone()));
            let next =
                (0_u8..).zip(&state.hosts).take(self.scope.disks.len()).find_map(|(host, it)| {
                    let mut new = state.sent.iter().filter(|sent| {
                        self.concerns(it, sent, evictable)
                            && !heard(host, sent)
                            && !overtaken(host, sent)
                    });
                    new.next().map(|sent| (host, sent.clone()))
                });
            let Some((host, sent)) = next else { return Some(()) };
            state.delivered.insert((host, sent.clone()));
            self.deliver(state, host, sent)?;
        }
    }

    fn deliver(&self, state: &mut State, host: u8, sent: SentMessage) -> Option<()> {
        let view = state.hosts[usize::from(host)].quorum.view()?.clone();
        let (from, message) = match sent {
            SentMessage::Certificate(from, subject, mut since) => {
                if self.scope.mutant == Some(Mutant::CertificateUnbound) {
                    since = view.suspended.get(&subject.id)?.since;
                }
                (from, Message::Certificate { subject, since })
            }
            SentMessage::Sealed(from, epoch, mut certified) => {
                if self.scope.mutant == Some(Mutant::JointUnbound) {
                    certified = certified.map(|_| view.voter_config.since);
                }
                (from, Message::JointProgress { epoch, certified })
            }
        };
        let from = self.identity(from).storage;
        self.receive(state, host, view.cluster_id, from, message);
        Some(())
    }

    /// Whether it makes a difference to a voter to receive this message.
    pub fn concerns(&self, host: &Host, sent: &SentMessage, evictable: bool) -> bool {
        let Some(view) = host.quorum.view() else { return false };
        match sent {
            // Where the order is given, certificates arrive when they can be used: a voter that can
            // evict proposes nothing else.
            SentMessage::Certificate(..) if !evictable => false,
            SentMessage::Certificate(_, subject, since) => {
                let unbound = self.scope.mutant == Some(Mutant::CertificateUnbound);
                view.suspended.get(&subject.id).is_some_and(|s| {
                    s.incarnation == subject.incarnation && (unbound || s.since == *since)
                })
            }
            // A message about an earlier joint configuration has no effect, and would only displace
            // one about the current one.
            SentMessage::Sealed(_, epoch, _) => {
                let unbound = self.scope.mutant == Some(Mutant::JointUnbound);
                view.voter_config.next.is_some() && (unbound || *epoch >= view.voter_config.since)
            }
        }
    }
}
