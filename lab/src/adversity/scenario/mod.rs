//! The scenarios: what is done to the processes, one file for each family of faults.
//!
//! A [`Scenario`] names its claims before it runs. Its script only does things and waits; it never
//! judges. Scripts use a [`Stage`], which records every action in the log.

mod churn;
mod clock;
mod contest;
mod crash;
mod delay;
mod economy;
mod firewall;
mod frontier;
mod idle;
mod join;
mod loss;
mod partition;
mod pause;
mod pressure;
mod quorum;
mod quota;
mod restart;
mod sick_member;
mod stage;
mod zone;

pub(crate) use stage::{Setting, Stage};

use super::claim::Claim;
use super::fleet::System;
use super::network::Impairment;

/// How long a node may use its lease after it has lost the majority. Vouchers last ten intervals of
/// 100 ms, and the log records an action a little before it is done.
fn writes_in_touch() -> Claim {
    Claim::writes_in_touch(1.1)
}

/// How soon a killed node is declared dead, for the same vouchers.
fn dead_soon() -> Claim {
    Claim::dead_soon(1.0, 0.3, 2.0)
}

/// A scenario.
#[derive(Debug, Clone)]
pub(crate) struct Scenario {
    pub(crate) name: &'static str,
    /// What is done, in words.
    pub(crate) about: &'static str,
    /// What must hold in addition to [`Claim::always`].
    pub(crate) claims: Vec<Claim>,
    pub(crate) needs: Vec<Need>,
    /// The number of nodes, if the scenario needs a fixed one.
    pub(crate) nodes: Option<usize>,
    /// The number of nodes without `--nodes`, if it differs from that of other scenarios.
    pub(crate) default_nodes: Option<usize>,
    /// Whether the scenario is part of a quick run.
    pub(crate) quick: bool,
    /// Whether the scenario runs only when named or with `--long`.
    pub(crate) long: bool,
    /// Whether peers play this scenario too.
    pub(crate) peers: bool,
    /// Whether our nodes use their economy profile.
    pub(crate) economy: bool,
    /// The settings with which a system plays.
    pub(crate) settings: fn(&System) -> Vec<System>,
    /// Whether three nodes compete for a lease all the time, if the system has leases.
    pub(crate) contested: bool,
    /// Changes how nodes are started, if this scenario needs it.
    pub(crate) launch: fn(&mut super::fleet::Launch),
    pub(crate) play: fn(&mut Stage) -> anyhow::Result<()>,
}

/// What a scenario needs to run.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Need {
    /// A network that can cause this fault.
    Network(Impairment),
    /// A kernel network stack for each node, with its packet filter and its limits on ICMP.
    Namespaces,
    /// The same, connected by the relay.
    Relay,
    /// Nodes whose quorum decides.
    Verdicts,
    /// Root privileges, to mount a file system.
    Root,
    /// A library that gives a process its own wall clock.
    Faketime,
}

impl Scenario {
    fn new(
        name: &'static str,
        about: &'static str,
        claims: Vec<Claim>,
        play: fn(&mut Stage) -> anyhow::Result<()>,
    ) -> Self {
        Self {
            name,
            about,
            claims,
            needs: Vec::new(),
            nodes: None,
            default_nodes: None,
            quick: false,
            long: false,
            peers: true,
            economy: false,
            settings: |system| vec![system.clone()],
            contested: true,
            launch: |_| {},
            play,
        }
    }

    fn quick(self) -> Self {
        Self { quick: true, ..self }
    }

    fn long(self) -> Self {
        Self { long: true, ..self }
    }

    fn ours_only(self) -> Self {
        Self { peers: false, ..self }
    }

    fn in_economy(self) -> Self {
        Self { economy: true, ..self }
    }

    fn with_settings(self, settings: fn(&System) -> Vec<System>) -> Self {
        Self { settings, ..self }
    }

    /// Our nodes also print the lists from which an application chooses a member.
    fn with_lists(self) -> Self {
        self.launched(|launch| launch.options = &["--opinions", "--workers", "--pool"])
    }

    /// Only the script asks for a lease.
    fn uncontested(self) -> Self {
        Self { contested: false, ..self }
    }

    fn nodes(self, nodes: usize) -> Self {
        Self { nodes: Some(nodes), ..self }
    }

    fn default_nodes(self, nodes: usize) -> Self {
        Self { default_nodes: Some(nodes), ..self }
    }

    /// Adds a bound near the measured value, where the protocol's own bound would hide a slowdown.
    fn regression_bound(mut self, claim: Claim) -> Self {
        self.claims.push(claim);
        self
    }

    fn needs(mut self, need: Need) -> Self {
        self.needs.push(need);
        self
    }

    fn launched(self, launch: fn(&mut super::fleet::Launch)) -> Self {
        Self { launch, ..self }
    }

    /// This scenario, and the same under another name for our nodes without voters or disks.
    fn and_without_voters(self, name: &'static str) -> [Self; 2] {
        let about = "as the scenario without -no-voters in its name, but no node is a voter";
        let without = Self { name, about, ..self.clone() }.ours_only();
        let without = without.launched(|launch| (launch.voters, launch.disks) = (0, false));
        [self, without]
    }

    /// All claims of the scenario, the common ones last.
    pub(crate) fn all_claims(&self) -> Vec<Claim> {
        // A contest in which the lease never moves tests nothing.
        let contested = [Claim::lease_used(2), Claim::lease_used_after_all()];
        let contested = contested.into_iter().filter(|_| self.contested);
        self.claims.iter().cloned().chain(contested).chain(Claim::always()).collect()
    }
}

/// All scenarios, in the order in which they run.
pub(crate) fn all() -> Vec<Scenario> {
    [
        crash::scenarios(),
        pause::scenarios(),
        loss::scenarios(),
        partition::scenarios(),
        delay::scenarios(),
        clock::scenarios(),
        pressure::scenarios(),
        quota::scenarios(),
        restart::scenarios(),
        join::scenarios(),
        churn::scenarios(),
        sick_member::scenarios(),
        join::lossy_scenarios(),
        quorum::scenarios(),
        firewall::scenarios(),
        idle::scenarios(),
        economy::scenarios(),
        frontier::scenarios(),
        zone::scenarios(),
    ]
    .concat()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    #[test]
    fn names_differ_and_every_scenario_claims_something() {
        let all = super::all();
        let names: BTreeSet<&str> = all.iter().map(|scenario| scenario.name).collect();
        assert_eq!(names.len(), all.len());
        assert!(
            all.iter().all(|scenario| !scenario.claims.is_empty() && !scenario.about.is_empty())
        );
        let quick: Vec<&str> = all.iter().filter(|s| s.quick).map(|s| s.name).collect();
        assert_eq!(
            quick,
            ["crash", "pause-5", "loss-30", "one-way-loss", "partition-3-2", "lease-kills"]
        );
    }

    #[test]
    fn a_lease_is_contested_nearly_everywhere_and_must_then_be_used() {
        let all = super::all();
        let without: Vec<&str> = all.iter().filter(|s| !s.contested).map(|s| s.name).collect();
        let expected = [
            "kill",
            "kill-halved",
            "kill-economy",
            "silent",
            "kill-notice",
            "clock-step",
            "clock-second",
            "cpu-quota",
            "churn",
            "partial-20",
            "partial-20-no-voters",
            "partial-6",
            "partial-6-no-voters",
            "flapping",
            "flapping-no-voters",
            "join-loss",
            "join-loss-no-voters",
            "verdict",
            "lease",
            "lease-cut",
            "lease-kills",
            "wiped-voter",
            "majority-lost",
            "reject-brief",
            "reject",
            "idle-20",
            "idle-50",
            "economy",
            "frontier",
            "silent-lossy",
            "silent-distant",
            "zone",
            "zone-silent",
            "zone-no-voters",
            "zone-silent-no-voters",
            "regions",
        ];
        assert_eq!(without, expected);
        let used = |s: &super::Scenario| {
            s.all_claims().iter().any(|claim| *claim == super::Claim::lease_used(2))
        };
        assert!(all.iter().filter(|s| s.contested).all(used));
    }
}
