//! Routes failure reports between the wire, the member list, the detectors and the voters' probes.

use super::Node;
use crate::core::detection::sweep;
use crate::core::membership::mass_failure::GROUPS;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::opinion::Opinion;
use crate::wire::{FailureReport, Head, Item, Minor, More};

impl Node {
    pub(super) fn on_failure_reports(
        &mut self,
        (from, sender): (Key, InstanceId),
        reports: &[FailureReport],
    ) {
        for report in reports {
            // The subject's other observers probe it at once, so that a second report or a refutation follows soon.
            if let Some(first) = self.membership.learn_report(&mut self.cx, from, *report) {
                self.detection.handle_suspicions(&mut self.cx, &first);
            }
            if let Some(subject) =
                self.membership.members.by_tag(report.subject).filter(|_| report.suspicion.is_none())
            {
                self.on_refuted(subject, sender);
            }
        }
        self.apply_failure_reports();
    }

    /// Ends this node's own doubts about a member that `source` knows to have been heard.
    fn on_refuted(&mut self, member: Key, source: InstanceId) {
        if self.membership.members.of(member).is_none() {
            self.check_rumour(member, source);
        } else if self.detection.neighbour(member).is_none() {
            self.detection.cancel_check(member);
            self.cx.revision += u64::from(self.retries.unconfirmed.remove(&member));
        }
    }

    /// Once an interval: the periodic work of a mass failure, and the sweep that a voter may need without one.
    pub(super) fn tick_mass_failure(&mut self) {
        self.membership.review_mass_failure(&mut self.cx);
        self.tick_view_tree();
        self.apply_failure_reports();
        if self.detection.mass_failure || !self.membership.members.reports.is_empty() {
            self.verify_failure_reports();
        }
    }

    /// Probes some reported members, in case this node has missed their refutations.
    fn verify_failure_reports(&mut self) {
        for key in self.membership.reports_to_verify(&self.cx) {
            sweep::ping(&mut self.cx, &self.membership.members, key);
        }
    }

    /// Refutes the reports about a member that has just been heard, directly or through a relay. A datagram that arrives shortly after
    /// a report may have been sent before the failure.
    pub(super) fn note_heard(&mut self, member: InstanceId) {
        let members = &self.membership.members;
        self.detection.on_sweep_reply(members, member);
        let is_active = self.membership.mass_failure.is_active();
        let is_refuted = |key: &Key| match members.reports.of(*key) {
            Some(entry) => {
                !entry.is_refuted() && self.cx.arrived >= entry.since + self.cx.config.interval / 2
            }
            None => is_active && members.is_suspected_without_reports(*key),
        };
        if (is_active || !members.reports.is_empty())
            && let Some(key) = members.by_instance(member).filter(is_refuted)
        {
            self.membership.refute_reports(&mut self.cx, key);
            self.apply_failure_reports();
        }
    }

    /// Sends the queued reports to the neighbours that may lack them. Doubted ones get only refutations: they may be back too.
    pub(super) fn forward_failure_reports(&mut self) {
        self.apply_failure_reports();
        let (group, queued) = self.membership.mass_failure.flush(&mut self.cx);
        let peers = self.detection.peers.iter().filter(|peer| peer.neighbour && peer.reads >= Minor::REPORTS);
        for peer in peers.filter(|peer| peer.instance.0 % GROUPS == group) {
            let lacking = queued.iter().filter(|queued| !queued.senders.contains(&peer.key));
            let is_wanted = |report: &FailureReport| {
                report.suspicion.is_none() || peer.stated_opinion() == Opinion::Trust && !peer.reported
            };
            let reports: Vec<FailureReport> = lacking.map(|queued| queued.report).filter(is_wanted).collect();
            for reports in reports.chunks(FailureReport::PER_DATAGRAM) {
                let item = Item::More(More::FailureReports(reports.into()));
                self.cx.send_newest(peer.addr, peer.instance.tag(), &Head::Delta, &[item]);
            }
        }
    }

    /// Marks the peers that are reported and, as a voter, starts the probes that are called for.
    pub(super) fn apply_failure_reports(&mut self) {
        self.detection.mass_failure = self.membership.mass_failure.is_active();
        for peer in self.detection.peers.iter_mut() {
            let entry = self.membership.members.reports.of(peer.key).filter(|entry| !entry.is_refuted());
            (peer.reported, peer.agreed) = (entry.is_some(), entry.is_some_and(|entry| entry.is_agreed()));
        }
        if !self.membership.is_full_mesh() && self.is_voter() {
            self.detection.review_sweep(&mut self.cx, &self.membership.members);
        }
    }

    pub(super) fn advance_sweep(&mut self) {
        if !self.is_voter() {
            self.detection.end_sweep();
        } else if self.detection.advance_sweep(&mut self.cx, &self.membership) {
            self.run_quorum();
        }
    }
}
