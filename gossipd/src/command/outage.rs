//! Warnings that a command leaves the voters without a majority, or a lease without a holder.

use gossip::NodeId;
use gossip::lease::LeaseName;
use gossip::report::{Report, VoterCondition};

use super::Shell;
use crate::answer::{Leases, Members, Own};
use crate::failure::Failure;
use crate::print::plain;
use crate::settings::Settings;

/// What the cluster would miss without the agent's member.
#[derive(Debug)]
pub(super) struct Stakes {
    /// The leases that the voters have granted to this member.
    pub(super) leases: Vec<LeaseName>,
    /// Why the majority depends on this member, if it does.
    majority: Option<String>,
    pub(super) has_store: bool,
    /// Whether a voter that leaves first passes its vote to another member.
    pub(super) hands_vote_over: bool,
}

impl Stakes {
    pub(super) async fn read(shell: &Shell) -> Result<Self, Failure> {
        let mut agent = shell.agent().await?;
        let own: Own = agent.get("/v1/self").await?.parse()?;
        let Leases { leases, .. } = agent.get("/v1/leases").await?.parse()?;
        let Members { members } = agent.get("/v1/members").await?.parse()?;
        let settings: Settings = agent.get("/v1/settings").await?.parse()?;
        let majority = match agent.get("/v1/votes").await {
            // If this is the only member, no other can lose a lease.
            Ok(_) if members.len() < 2 => None,
            Ok(votes) => why_needed(&own.node, &votes.parse()?),
            Err(Failure::Refused(problem)) if problem.is_not_found() => None,
            Err(failure) => return Err(failure),
        };
        let has_store = settings.value("store").is_some();
        let granted = leases.into_iter().filter(|lease| lease.owner == own.node);
        Ok(Self {
            leases: granted.map(|lease| lease.lease).collect(),
            majority,
            has_store,
            hands_vote_over: has_store || settings.value("auto-voters") == Some("true"),
        })
    }

    /// Warns if the majority depends on this member. `when` begins a sentence.
    pub(super) fn warn_of_majority(&self, when: &str) {
        if let Some(why) = &self.majority {
            warn(&format!(
                "{why}. {when}, the voters have no majority, so all leases in the cluster expire, and \
                 no lease is granted. See `gossipd voters`."
            ));
        }
    }

    /// Says that this member's leases were released.
    pub(super) fn explain_released_leases(&self, shell: &Shell) {
        for lease in &self.leases {
            shell.explain(&format!(
                "The lease {:?} has no holder until another program acquires it.",
                lease.as_str()
            ));
        }
    }
}

/// Unlike an explanation, a warning is also printed with `--json`, because scripts cause outages
/// too.
pub(super) fn warn(text: &str) {
    note!("warning: {}", plain(text));
}

fn why_needed(own: &NodeId, votes: &Report) -> Option<String> {
    let Report::Votes { voters, may_fail: Some(0), .. } = votes else { return None };
    let (well, unwell): (Vec<_>, Vec<_>) =
        voters.iter().partition(|voter| voter.condition == VoterCondition::Well);
    well.iter().find(|voter| voter.node == *own)?;
    let names = Vec::from_iter(unwell.iter().map(|voter| voter.node.as_str()));
    Some(match voters.len() {
        1 => "This member is the only voter".to_owned(),
        count if names.is_empty() => format!("This member is one of only {count} voters"),
        _ => format!("This member is a voter, and {} cannot vote now", names.join(" and ")),
    })
}
