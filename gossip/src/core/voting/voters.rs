//! Who the voters are, how they are, and which cluster version they can support.

use std::net::SocketAddr;

use super::{Surroundings, Voting};
use crate::core::context::Context;
use crate::core::events::voter_health::VoterHealth;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::known_cluster::voter_keys;
use crate::core::membership::Membership;
use crate::core::types::identity::{Key, NodeId};
use crate::core::types::view::View;
use crate::core::voting::status::voter_monitor::HealthSources;

impl Voting {
    pub(crate) fn is_voter(&self, cx: &Context) -> bool {
        self.view().is_some_and(|view| view.voter_config.vouches(&cx.identity.storage))
    }

    /// The current and next voters or, before bootstrap, the initial voters.
    pub(super) fn voter_keys(&self, cx: &Context) -> Vec<Key> {
        match self.view() {
            Some(view) => voter_keys(view),
            None => cx.config.voters.iter().map(NodeId::key).collect(),
        }
    }

    /// The members that this node must observe in a cluster of any size. Voters observe each other,
    /// as do the initial voters before bootstrap, and a node that holds or requests a lease
    /// observes the voters. So does a node that has met another history.
    pub(crate) fn needed(&self, cx: &Context, membership: &Membership) -> Vec<Key> {
        let needs = match self.view() {
            None => cx.config.voters.contains(&cx.identity.id),
            Some(_) => self.is_voter(cx) || self.quorum.wants_vouchers() || self.has_dispute,
        };
        let mut keys = if needs { self.voter_keys(cx) } else { Vec::new() };
        keys.retain(|&key| key != cx.key && membership.members.listed(key).is_some());
        keys
    }

    /// If this node votes: the last addresses of the voters that are not members. They may return
    /// and know no current member.
    pub(crate) fn absent_voters(
        &self,
        cx: &Context,
        membership: &Membership,
    ) -> Vec<(SocketAddr, Key)> {
        let mut absent = Vec::new();
        if self.is_voter(cx)
            && let Some(view) = self.view()
        {
            for (&storage, name) in view.voter_config.voters.iter() {
                let key = name.key();
                if membership.runs_from(key, storage) {
                    continue;
                }
                if let Some(addr) = membership.voter_addrs.of(storage) {
                    absent.push((addr, key));
                } else if let Some(record) = membership.members.leave_record(key) {
                    absent.push((record.addr, key));
                }
            }
        }
        absent
    }

    /// The health of the voters as this node sees it. `None` before bootstrap.
    pub(crate) fn voter_health(
        &self,
        cx: &Context,
        membership: &Membership,
        detection: &Detection,
    ) -> Option<VoterHealth> {
        Some(self.health_sources(membership, detection).votes(cx, self.view()?))
    }

    /// The health by which voters are replaced. A node that lacks most vouchers may be the cause
    /// itself, or the store may be, so that is no reason to replace a voter.
    pub(super) fn health_for_replacement(&self, env: &Surroundings<'_>) -> Option<VoterHealth> {
        let sources = HealthSources {
            requires_vouchers: self.quorum.is_steadily_in_quorum(),
            ..self.health_sources(env.membership, env.detection)
        };
        Some(sources.votes(env.cx, self.view()?))
    }

    fn health_sources<'a>(
        &'a self,
        membership: &'a Membership,
        detection: &'a Detection,
    ) -> HealthSources<'a> {
        let (quorum, in_touch) = (&self.quorum, self.verdicts.in_touch);
        HealthSources { membership, detection, quorum, in_touch, requires_vouchers: true }
    }

    /// Reports the voters' health and any missing requested voters, and readmits voters that have
    /// lost their storage. Returns whether there may be [effects](Self::poll_effect).
    pub(crate) fn update_voter_health(&mut self, env: &mut Surroundings<'_>, view: &View) -> bool {
        let Self { quorum, verdicts, health, .. } = self;
        let Surroundings { cx, membership, detection, .. } = env;
        let sources = HealthSources {
            membership,
            detection,
            quorum,
            in_touch: verdicts.in_touch,
            requires_vouchers: true,
        };
        health.update(cx, view, &sources);
        health.report_missing_voters(
            cx,
            (membership, detection),
            quorum.requested_voters(),
            view.cluster_version(),
        );
        if cx.config.readmit_voters
            && quorum.requested_voters().is_none()
            && view.voter_config.next.is_none()
            && let Some(names) = health.to_readmit(cx, view, membership)
        {
            quorum.change_voters(names);
            return true;
        }
        false
    }

    /// Reports outdated neighbours, and proposes the next cluster version when it is due. Returns
    /// whether there may be [effects](Self::poll_effect).
    pub(crate) fn update_cluster_version(
        &mut self,
        env: &mut Surroundings<'_>,
        view: &View,
    ) -> bool {
        self.upgrade.report_outdated(env.cx, view, env.membership, env.detection);
        if self.is_voter(env.cx)
            && let Some(version) =
                self.upgrade.due(env.cx, view, env.membership, self.quorum.quorum_status())
        {
            self.quorum.raise_cluster_version(version);
            return true;
        }
        false
    }
}
