//! A scripted, self-checking demo: it injects several kinds of fault and checks how the nodes
//! react.

mod steps;

use std::time::{Duration, Instant};

use examples::stage::{Checks, say};
use fleet::State;
use gossip::report::{LeaseState, QuorumStatus, Report, Verdict};

use crate::model::{Fact, Model, Quorum, What};
use crate::nodes::{LEASE, Nodes};
use crate::storage::Series;
use steps::{is_suspicion, number, pairs, words};

/// The timeout for each expected reaction, long enough for a busy machine. The tour prints the time
/// that it really took.
const LIMIT: Duration = Duration::from_secs(15);

/// Runs all chapters. Returns whether every check passed.
pub(crate) fn play(nodes: &mut Nodes, model: &mut Model) -> anyhow::Result<bool> {
    let last = nodes.len() - 1;
    let mut tour = Tour { nodes, model, checks: Checks::default(), chapter: 0 };
    tour.begin()?;
    tour.crash_and_restart(2)?;
    if cfg!(unix) {
        tour.pause(Duration::from_secs(3))?;
    } else {
        tour.chapter("pause: skipped, because only Unix can pause a process");
    }
    tour.partition()?;
    tour.move_lease()?;
    tour.loss(0.2, Duration::from_secs(5))?;
    tour.graceful_leave(last)?;
    Ok(tour.checks.conclude())
}

struct Tour<'a> {
    nodes: &'a mut Nodes,
    model: &'a mut Model,
    checks: Checks,
    /// The index of the first event of the current chapter.
    chapter: usize,
}

/// The chapters.
impl Tour<'_> {
    fn begin(&mut self) -> anyhow::Result<()> {
        let count = self.nodes.len();
        self.chapter(&format!("start: {count} nodes, each in its own process"));
        for index in 0..count {
            self.nodes.start(index)?;
        }
        self.until("all nodes are ready and trust each other", |tour| {
            tour.model.ready.iter().all(|&ready| ready) && tour.all_trust()
        })?;
        self.all_in_quorum(
            "all nodes have stored the same view and are in quorum (they have lease renewals from \
             a majority of the voters)",
        )?;
        // A detector that has heard few heartbeats is slow to suspect. Let every detector hear some
        // more.
        self.wait(30 * self.nodes.plan().interval)?;
        self.no_other_node_is_suspected("no node is suspected", |_, _| false);
        Ok(())
    }

    fn crash_and_restart(&mut self, victim: usize) -> anyhow::Result<()> {
        let name = Nodes::name(victim);
        self.chapter(&format!("crash: {name} is killed (SIGKILL)"));
        self.nodes.kill(victim)?;
        self.model.forget(victim);
        self.until(&format!("all other nodes suspect {name}"), |tour| {
            tour.all_others_suspect(victim)
        })?;
        self.dead_everywhere(victim)?;
        self.no_other_node_is_suspected("no other node was suspected", |_, target| {
            target == victim
        });

        self.chapter(&format!("restart: {name} is started again, from the same data directory"));
        let before = self.model.incarnations[victim];
        self.model.forget(victim);
        self.nodes.start(victim)?;
        self.until(&format!("all nodes trust {name} again, and {name} trusts them"), |tour| {
            tour.model.ready[victim] && tour.all_trust()
        })?;
        let after = self.model.incarnations[victim];
        self.checks.check(
            &format!("the incarnation of {name} rose from {} to {}", number(before), number(after)),
            after > before,
        );
        self.alive_everywhere(victim)?;
        self.no_other_node_is_suspected("no other node was suspected", |_, target| {
            target == victim
        });
        self.wait(30 * self.nodes.plan().interval)?;
        Ok(())
    }

    fn pause(&mut self, length: Duration) -> anyhow::Result<()> {
        self.chapter("lease: all nodes compete for it, and its holder writes to a storage");
        let victim = self.writing_holder()?;
        let (name, before, token) =
            (Nodes::name(victim), self.model.incarnations[victim], self.token(victim));

        self.chapter(&format!("pause: {name} is paused for {length:?} (SIGSTOP)"));
        let begun = Instant::now();
        self.nodes.pause(victim)?;
        self.until(&format!("all other nodes suspect {name}"), |tour| {
            tour.all_others_suspect(victim)
        })?;
        self.dead_everywhere(victim)?;
        self.next_holder(token)?;
        self.wait(length.saturating_sub(begun.elapsed()))?;
        self.no_other_node_is_suspected("no other node was suspected", |_, target| {
            target == victim
        });

        self.chapter(&format!("resume: {name} wakes up (SIGCONT)"));
        self.nodes.resume(victim)?;
        let rejected = |tour: &Self| {
            let latest = tour.model.storage.latest(false);
            latest
                .filter(|series| Some(series.token) == token.map(|it| it.get()))
                .map(Series::in_words)
        };
        self.until_with(
            &format!("{name} finishes the write that it had begun"),
            |tour| rejected(tour).is_some(),
            |tour| rejected(tour).unwrap_or_default(),
        )?;
        self.until(&format!("{name} notices that it was paused"), |tour| {
            tour.has_said(victim, |report| matches!(report, Report::Paused { .. }))
        })?;
        self.until(
            &format!(
                "{name} sees by its own clock that its lease has expired, and steps down: expired, \
                    {}, isolated",
                words(token)
            ),
            |tour| {
                tour.has_said(victim, |report| {
                    matches!(
                        report,
                        Report::Lease { state: LeaseState::Expired, token: of, .. } if *of == token
                    )
                }) && tour.has_said(victim, |report| {
                    matches!(report, Report::Standing { standing: QuorumStatus::Isolated, .. })
                })
            },
        )?;
        self.until_with(
            &format!("{name} rejoins by itself, with a higher incarnation than {}", number(before)),
            |tour| tour.model.incarnations[victim] > before,
            |tour| number(tour.model.incarnations[victim]),
        )?;
        self.until(&format!("all nodes trust {name} again"), |tour| tour.all_trust())?;
        self.alive_everywhere(victim)?;
        self.wait(20 * self.nodes.plan().interval)?;
        let others = |by, target| by != victim && target == victim;
        self.no_other_node_is_suspected(
            &format!("{name} suspected no other node because of its own pause"),
            others,
        );
        Ok(())
    }

    /// Cuts off the last nodes: fewer than half of all nodes, with fewer than half of the voters.
    fn partition(&mut self) -> anyhow::Result<()> {
        let (count, cut) =
            (self.nodes.len(), self.nodes.len().div_ceil(2).max(self.nodes.len() / 2 + 1));
        let across = move |a: usize, b: usize| (a < cut) != (b < cut);
        self.chapter(&format!(
            "partition: the first {cut} nodes are cut off from the other {}",
            count - cut
        ));
        let before: Vec<_> = self.model.quorum.iter().map(Quorum::epoch).collect();
        let incarnations = self.model.incarnations.clone();
        self.cut_where(across, true);
        self.until("each side suspects every node of the other side", |tour| {
            pairs(count).all(|(a, b)| !across(a, b) || tour.suspects(a, b))
        })?;
        self.until_with(
            "each node of the smaller side sees by its own clock that it is isolated",
            |tour| (cut..count).all(|index| tour.stands(index, QuorumStatus::Isolated)),
            |tour| tour.standings(cut..count),
        )?;
        self.until_with(
            "the larger side declares every node of the smaller side dead",
            |tour| (0..cut).all(|by| (cut..count).all(|node| tour.is_dead(by, node))),
            |tour| tour.deaths(0, cut..count),
        )?;
        self.same_order(&(0..cut).collect::<Vec<_>>());
        let idle = (cut..count).all(|index| self.model.quorum[index].epoch() == before[index]);
        let (larger, smaller) = (self.standings(0..1), self.standings(cut..count));
        self.checks.check(
            &format!("the smaller side has decided nothing: {smaller}, while {larger}"),
            idle,
        );
        self.no_other_node_is_suspected("no node was suspected by its own side", across);

        self.chapter("heal: both sides are connected again");
        self.cut_where(across, false);
        self.until("all nodes trust each other again", |tour| tour.all_trust())?;
        self.until_with(
            "the nodes that were declared dead are back, with higher incarnations",
            |tour| (cut..count).all(|index| tour.model.incarnations[index] > incarnations[index]),
            |tour| {
                let rise = |i: usize| {
                    let now = tour.model.incarnations[i];
                    format!(
                        "{} from {} to {}",
                        Nodes::name(i),
                        number(incarnations[i]),
                        number(now)
                    )
                };
                (cut..count).map(rise).collect::<Vec<_>>().join(", ")
            },
        )?;
        self.all_in_quorum("all nodes have stored the same view and are in quorum")?;
        self.no_other_node_is_suspected("no node was suspected by its own side", across);
        Ok(())
    }

    fn move_lease(&mut self) -> anyhow::Result<()> {
        self.chapter("release: the holder passes the lease on");
        let holder = self.writing_holder()?;
        let token = self.token(holder);
        self.nodes.command(holder, &format!("release {LEASE}"));
        self.next_holder(token)
    }

    fn loss(&mut self, loss: f64, length: Duration) -> anyhow::Result<()> {
        self.chapter(&format!(
            "loss: every node drops {:.0} % of the datagrams that it sends, for {length:?}",
            100.0 * loss
        ));
        for index in 0..self.nodes.len() {
            self.nodes.command(index, &format!("fault loss {loss}"));
        }
        self.wait(length)?;
        let suspected = self.facts().iter().filter(|fact| is_suspicion(fact)).count();
        say(&format!("    {suspected} suspicions arose"));
        self.until("no suspicion persists", |tour| tour.all_trust())?;
        for index in 0..self.nodes.len() {
            self.nodes.command(index, "fault heal");
        }
        self.until("without loss, all nodes trust each other", |tour| tour.all_trust())?;
        Ok(())
    }

    fn graceful_leave(&mut self, leaver: usize) -> anyhow::Result<()> {
        let name = Nodes::name(leaver);
        self.chapter(&format!("leave: {name} leaves the cluster gracefully"));
        self.nodes.command(leaver, "leave");
        self.until(&format!("all other nodes know that {name} has left"), |tour| {
            tour.others(leaver).all(|by| {
                // A node may learn this from the leave message or from the voters' decision,
                // whichever arrives first.
                let is_leave =
                    |fact: &Fact| matches!(fact.what, What::Reported(Report::Left { .. }));
                tour.facts().iter().any(|f| f.by == by && f.node == Some(leaver) && is_leave(f))
                    || tour.model.verdict(by, leaver) == Some(Verdict::Left)
            })
        })?;
        self.until(&format!("the process of {name} has ended"), |tour| {
            tour.nodes.state(leaver) == State::Down
        })?;
        self.wait(20 * self.nodes.plan().interval)?;
        self.no_other_node_is_suspected("no node took this for a failure", |_, _| false);
        Ok(())
    }
}
