//! Keeps the health record current.

use super::Node;
use crate::core::failure_detection::health::{EvidenceReader, HealthRecord};

impl Node {
    pub(super) fn evidence_reader(&self) -> EvidenceReader<'_> {
        EvidenceReader::new(&self.cx, self.known_cluster(), &self.reachability)
    }

    pub(super) fn with_health<T>(
        &mut self,
        input: impl FnOnce(&mut HealthRecord, &EvidenceReader<'_>) -> T,
    ) -> T {
        let Self { cx, membership, detection, voting, reachability, health, .. } = self;
        input(
            health,
            &EvidenceReader::new(cx, voting.known_cluster(cx, membership, detection), reachability),
        )
    }

    /// Gives the record the view that an incarnation starts with.
    pub(super) fn start_health(&mut self) {
        if let Some(view) = self.quorum().view().cloned() {
            self.with_health(|health, reader| health.on_view(reader, &view));
        }
    }

    /// Ends each input that may have changed what this node thinks of a member.
    pub(super) fn update_health(&mut self) {
        if !self.is_leaving() {
            let (tracker, mut env) = self.reachability_and_surroundings();
            tracker.probe_accused(&mut env);
        }
        let has_changed_work = self.with_health(HealthRecord::update);
        if has_changed_work {
            self.cx.note_change();
        }
        self.report_withdrawals();
    }

    pub(super) fn tick_health(&mut self) {
        for key in self.with_health(HealthRecord::tick) {
            let (tracker, mut env) = self.reachability_and_surroundings();
            tracker.check_cleared(&mut env, key);
        }
    }

    /// An observer that withdraws its doubt about a missing member has more likely stopped observing
    /// it than heard it. So the report waits until the member is back.
    fn report_withdrawals(&mut self) {
        while let Some(key) = self.membership.withdrawals.pop_due() {
            if self.membership.members.of(key).is_none() {
                // It is due again if it becomes reachable.
                continue;
            }
            // Without relays, this node would never learn that a silent neighbour is heard elsewhere.
            let is_beyond_probes = self.cx.config.indirect_probes == 0
                && self.detection.neighbour(key).is_some_and(|it| it.judgement.reason().is_none())
                && !self.known_cluster().is_suspended(key);
            if self.health.is_missing(key) && !is_beyond_probes {
                self.membership.withdrawals.postpone(key);
            } else {
                self.membership.report_trust(&mut self.cx, key);
            }
        }
    }
}
