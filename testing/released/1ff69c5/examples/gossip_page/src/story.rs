//! What a node has told so far.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::report::{Counters, Member, MemberClock, Report, Standing, Storage, Suspicion, View, Voter};
use gossip::{HeldOpinion, Node, NodeId, Opinion, Stopped, Verdict};

use crate::gossip_page::lanes::Lanes;
use crate::gossip_page::news::Newspaper;
use crate::gossip_page::picture::MATRIX_MAX;

/// Of a larger cluster, only so many members are listed, those in trouble first.
const LISTED_MAX: usize = 256;

/// All that a node has told: the events of the last ten minutes, and what it answered last.
///
/// ```
/// use std::time::Duration;
/// use gossip_page::Story;
/// use gossip::{Node, report::Report};
///
/// # #[tokio::main(flavor = "current_thread")]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// let node = Node::builder("demo", "n1").start_apart().await?;
/// let mut story = Story::new("demo", node.id().clone());
/// let event = r#"{"event":"joined","node":"n2","incarnation":1,"addr":"10.0.0.2:7001"}"#;
/// story.hear(Duration::from_secs(1), &serde_json::from_str::<Report>(event)?);
/// story.ask(Duration::from_secs(2), &node).await?;
/// let picture = serde_json::to_string(&story.picture(Duration::from_secs(2)))?;
/// # assert!(picture.contains("joins, incarnation 1"), "{picture}");
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct Story {
    pub(crate) cluster: String,
    pub(crate) own: NodeId,
    /// Those who are always listed, in this order.
    pub(crate) cast: Vec<NodeId>,
    /// Whether the node has stopped, so that all this is old.
    pub(crate) stopped: bool,
    pub(crate) members: Vec<Member>,
    /// How many members are not listed. They are well.
    pub(crate) others: usize,
    pub(crate) suspicions: Vec<Suspicion>,
    pub(crate) view: Option<View>,
    pub(crate) votes: Option<Votes>,
    pub(crate) founders_missing: Vec<NodeId>,
    pub(crate) standing: Option<Standing>,
    pub(crate) storage: Option<Storage>,
    pub(crate) counters: Counters,
    /// How far this host's clock is ahead of the cluster's time.
    pub(crate) ahead: Option<[f64; 2]>,
    pub(crate) clocks: Vec<MemberClock>,
    pub(crate) wrong_clocks: BTreeSet<NodeId>,
    pub(crate) lanes: Lanes,
    pub(crate) news: Newspaper,
}

/// How the voters are.
#[derive(Debug, Clone)]
pub(crate) struct Votes {
    pub(crate) voters: Vec<Voter>,
    pub(crate) may_fail: Option<usize>,
    pub(crate) lost: bool,
    pub(crate) message: String,
}

impl Story {
    /// The story of the node `own`, which has told nothing yet.
    pub fn new(cluster: impl Into<String>, own: NodeId) -> Self {
        Self {
            cluster: cluster.into(),
            own,
            cast: Vec::new(),
            stopped: false,
            members: Vec::new(),
            others: 0,
            suspicions: Vec::new(),
            view: None,
            votes: None,
            founders_missing: Vec::new(),
            standing: None,
            storage: None,
            counters: Counters::default(),
            ahead: None,
            clocks: Vec::new(),
            wrong_clocks: BTreeSet::new(),
            lanes: Lanes::default(),
            news: Newspaper::default(),
        }
    }

    /// Lists these members always, first and in this order, whatever happens to them: so a button for one of them stays where it is.
    #[must_use]
    pub fn with_cast(mut self, names: impl IntoIterator<Item = NodeId>) -> Self {
        self.cast = names.into_iter().collect();
        self
    }

    /// Takes in a line of the node: an event, or an answer. `at` is the time since some moment, the same for all calls.
    pub fn hear(&mut self, at: Duration, report: &Report) {
        match report {
            Report::Members { members, .. } => {
                self.members.clone_from(members);
                self.others = 0;
                self.lanes.settle(at, members);
                // A node that is gone has no clock.
                self.wrong_clocks.retain(|node| members.iter().any(|member| member.node == *node));
            }
            Report::Suspicions { suspicions, .. } => self.suspicions.clone_from(suspicions),
            Report::Counters(counters) => self.counters = *counters,
            Report::Clocks { ahead, members, .. } => {
                self.ahead = *ahead;
                self.clocks.clone_from(members);
            }
            Report::Votes { voters, may_fail, lost, message, .. } => {
                let (voters, message) = (voters.clone(), message.clone());
                self.votes = Some(Votes { voters, may_fail: *may_fail, lost: *lost, message });
            }
            // After a start, older views may still arrive.
            Report::View(view)
                if self
                    .view
                    .as_ref()
                    .is_none_or(|old| view.epoch >= old.epoch || view.genesis != old.genesis) =>
            {
                if let Some(before) = self.view.replace(view.clone()) {
                    self.news.decided(at, &before, view);
                }
                self.founders_missing.clear();
            }
            Report::Standing { standing, storage, .. } => {
                if self.standing.replace(*standing).is_some_and(|before| before != *standing) {
                    self.news.hear(at, &self.own, report);
                }
                self.storage = storage.or(self.storage);
            }
            event => self.on_event(at, event),
        }
    }

    fn on_event(&mut self, at: Duration, event: &Report) {
        match event {
            Report::Started { .. } => self.stopped = false,
            Report::Stopped { .. } => self.stopped = true,
            Report::FoundersMissing { names, .. } => self.founders_missing.clone_from(names),
            Report::StorageFailed { .. } => self.storage = Some(Storage::Failed),
            Report::ClockOff { node, .. } => _ = self.wrong_clocks.insert(node.clone()),
            Report::ClockGood { node, .. } => _ = self.wrong_clocks.remove(node),
            _ => {}
        }
        self.lanes.hear(at, event);
        self.news.hear(at, &self.own, event);
    }

    /// Asks the node for what events do not tell, and takes in the answers.
    ///
    /// In a large cluster, only those members are asked for that are in trouble, and some others: that takes the node a few
    /// milliseconds.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn ask(&mut self, at: Duration, node: &Node) -> Result<(), Stopped> {
        let mut members = node.members().await?;
        let all = members.len();
        if all > LISTED_MAX {
            members.sort_by_key(|member| (!is_doubted(member), member.record.identity.id != self.own));
            members.truncate(LISTED_MAX);
        }
        let opinions = if all <= MATRIX_MAX {
            node.matrix().await?
        } else {
            let mut opinions = Vec::new();
            for member in members.iter().filter(|member| is_doubted(member)).take(MATRIX_MAX) {
                let target = &member.record.identity.id;
                let said = node.suspicion(target).await?.into_iter();
                opinions.extend(said.filter(|said| said.opinion != Opinion::Trust).map(|said| HeldOpinion {
                    observer: said.observer,
                    target: target.clone(),
                    opinion: said.opinion,
                    phi: said.phi,
                }));
            }
            opinions
        };
        let clock = node.clock();
        let clocks = clock.members().await?;
        let view = node.view().await?;
        let answers = [
            Some(Report::members(&members)),
            Some(Report::suspicions(&opinions)),
            view.as_deref().map(Report::view),
            node.votes().await?.as_ref().map(Report::votes),
            Some(Report::counters(&node.counters().await?)),
            Some(Report::clocks(&clock, &clocks)),
            Some(Report::standing(
                &self.own,
                node.standing(),
                view.as_ref().map(|view| view.epoch),
                node.storage(),
            )),
        ];
        answers.iter().flatten().for_each(|answer| self.hear(at, answer));
        self.others = all - members.len();
        Ok(())
    }
}

fn is_doubted(member: &gossip::Member) -> bool {
    member.accusers > 0
        || matches!(member.opinion, Some(Opinion::Suspect | Opinion::Unsure))
        || !matches!(member.verdict, Verdict::Alive | Verdict::Undecided)
}
