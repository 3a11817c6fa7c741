//! A scripted demonstration that checks itself: it breaks the cluster in several ways and checks how the nodes react.

use std::io::{self, Write};
use std::time::{Duration, Instant};

use tokio::time::{sleep_until, timeout_at};

use crate::fleet::{Fleet, State};
use crate::model::{Model, Opinion};

/// How long each expected reaction may take, generous enough for a busy machine. The time it really took is printed.
const LIMIT: Duration = Duration::from_secs(15);
/// The lease that the nodes pass on to each other.
const LEASE: &str = "tour";

/// Plays all chapters. Returns whether every check passed.
pub(crate) async fn play(fleet: &mut Fleet, model: &mut Model) -> anyhow::Result<bool> {
    let last = fleet.len() - 1;
    let mut tour = Tour { fleet, model, failures: 0, chapter: 0 };
    tour.begin().await?;
    tour.crash_and_restart(2).await?;
    tour.pause(1, Duration::from_secs(3)).await?;
    tour.partition().await;
    tour.move_lease(0, 1).await;
    tour.loss(0.2, Duration::from_secs(5)).await;
    tour.farewell(last).await;
    let failures = tour.failures;
    say("");
    match failures {
        0 => say("all checks passed"),
        1 => say("1 check failed"),
        n => say(&format!("{n} checks failed")),
    }
    Ok(failures == 0)
}

struct Tour<'a> {
    fleet: &'a mut Fleet,
    model: &'a mut Model,
    failures: usize,
    /// The index of the first fact of the current chapter.
    chapter: usize,
}

/// The chapters.
impl Tour<'_> {
    async fn begin(&mut self) -> anyhow::Result<()> {
        let count = self.fleet.len();
        self.chapter(&format!("start: {count} nodes, each in its own process"));
        for index in 0..count {
            self.fleet.start(index)?;
        }
        self.until("all nodes are ready and trust each other", |tour| {
            tour.model.ready.iter().all(|&ready| ready) && tour.all_trust()
        })
        .await;
        self.all_in_quorum(
            "all nodes have stored the same view and are in quorum (a majority of voters vouches for them)",
        )
        .await;
        // A detector that has heard few heartbeats is slow to suspect. Let every detector hear some more.
        self.wait(30 * self.fleet.plan().interval).await;
        self.nobody_else_is_suspected("no node is suspected", |_, _| false);
        Ok(())
    }

    async fn crash_and_restart(&mut self, victim: usize) -> anyhow::Result<()> {
        let name = Fleet::name(victim);
        self.chapter(&format!("crash: {name} is killed (SIGKILL)"));
        self.fleet.kill(victim).await?;
        self.model.forget(victim);
        self.until(&format!("all other nodes suspect {name}"), |tour| tour.all_others_suspect(victim)).await;
        self.dead_everywhere(victim).await;
        self.nobody_else_is_suspected("no other node was suspected", |_, target| target == victim);

        self.chapter(&format!("restart: {name} is started again, from the same data directory"));
        let before = self.model.incarnations[victim];
        self.model.forget(victim);
        self.fleet.start(victim)?;
        self.until(&format!("all nodes trust {name} again, and {name} trusts them"), |tour| {
            tour.model.ready[victim] && tour.all_trust()
        })
        .await;
        let after = self.model.incarnations[victim];
        self.check(&format!("the incarnation of {name} rose from {before} to {after}"), after > before);
        self.alive_everywhere(victim).await;
        self.nobody_else_is_suspected("no other node was suspected", |_, target| target == victim);
        self.wait(30 * self.fleet.plan().interval).await;
        Ok(())
    }

    async fn pause(&mut self, victim: usize, length: Duration) -> anyhow::Result<()> {
        let (name, heir) = (Fleet::name(victim), (victim + 1) % self.fleet.len());
        self.chapter(&format!("lease: {name} acquires it, and {} waits for it", Fleet::name(heir)));
        let before = self.model.incarnations[victim];
        let token = self.acquire(victim).await;
        self.fleet.command(heir, format!("acquire {LEASE}"));

        self.chapter(&format!("pause: {name} is paused for {length:?} (SIGSTOP)"));
        let begun = Instant::now();
        self.fleet.pause(victim)?;
        self.until(&format!("all other nodes suspect {name}"), |tour| tour.all_others_suspect(victim)).await;
        self.dead_everywhere(victim).await;
        self.until_with(
            &format!("{} gets the lease, with a higher token", Fleet::name(heir)),
            |tour| tour.token(heir) > token,
            |tour| format!("{name} had {}, {}", words(token), tour.token_of(heir)),
        )
        .await;
        self.wait(length.saturating_sub(begun.elapsed())).await;
        self.nobody_else_is_suspected("no other node was suspected", |_, target| target == victim);

        self.chapter(&format!("resume: {name} wakes up (SIGCONT)"));
        self.fleet.resume(victim)?;
        self.until(&format!("{name} notices that it was paused"), |tour| tour.has_said(victim, "paused", ""))
            .await;
        let expired = format!("expired, {}", words(token));
        self.until(
            &format!(
                "{name} sees by its own clock that its lease has expired, and steps down: {expired}, isolated"
            ),
            |tour| tour.has_said(victim, "lease", &expired) && tour.has_said(victim, "standing", "isolated"),
        )
        .await;
        self.until_with(
            &format!("{name} rejoins by itself, with a higher incarnation than {before}"),
            |tour| tour.model.incarnations[victim] > before,
            |tour| tour.model.incarnations[victim].to_string(),
        )
        .await;
        self.until(&format!("all nodes trust {name} again"), |tour| tour.all_trust()).await;
        self.alive_everywhere(victim).await;
        self.wait(20 * self.fleet.plan().interval).await;
        let others = |by, target| by != victim && target == victim;
        self.nobody_else_is_suspected(
            &format!("{name} suspected no other node because of its own pause"),
            others,
        );
        self.fleet.command(heir, format!("release {LEASE}"));
        // Wait for this decision, so that it does not arrive in the middle of the next chapter.
        self.until("the lease is released, and all nodes know it", |tour| {
            (0..tour.fleet.len()).all(|index| tour.model.is_free(index, LEASE))
        })
        .await;
        Ok(())
    }

    /// Cuts off the last nodes: fewer than half of all nodes, with fewer than half of the voters.
    async fn partition(&mut self) {
        let (count, cut) = (self.fleet.len(), self.fleet.len().div_ceil(2).max(self.fleet.len() / 2 + 1));
        let across = move |a: usize, b: usize| (a < cut) != (b < cut);
        self.chapter(&format!("partition: the first {cut} nodes are cut off from the other {}", count - cut));
        let before: Vec<_> = self.model.quorum.iter().map(|quorum| quorum.epoch).collect();
        let incarnations = self.model.incarnations.clone();
        self.cut_where(across, true);
        self.until("each side suspects every node of the other side", |tour| {
            pairs(count).all(|(a, b)| !across(a, b) || tour.suspects(a, b))
        })
        .await;
        self.until_with(
            "each node of the smaller side sees by its own clock that it is isolated",
            |tour| (cut..count).all(|index| tour.stands(index, "isolated")),
            |tour| tour.standings(cut..count),
        )
        .await;
        self.until_with(
            "the larger side declares every node of the smaller side dead",
            |tour| (0..cut).all(|by| (cut..count).all(|node| tour.is_dead(by, node))),
            |tour| tour.deaths(0, cut..count),
        )
        .await;
        self.same_order(&(0..cut).collect::<Vec<_>>());
        let idle = (cut..count).all(|index| self.model.quorum[index].epoch == before[index]);
        let (larger, smaller) = (self.standings(0..1), self.standings(cut..count));
        self.check(&format!("the smaller side has decided nothing: {smaller}, while {larger}"), idle);
        self.nobody_else_is_suspected("no node was suspected by its own side", across);

        self.chapter("heal: both sides are connected again");
        self.cut_where(across, false);
        self.until("all nodes trust each other again", |tour| tour.all_trust()).await;
        self.until_with(
            "the nodes that were declared dead are back, with higher incarnations",
            |tour| (cut..count).all(|index| tour.model.incarnations[index] > incarnations[index]),
            |tour| {
                let rise = |i: usize| {
                    format!("{} from {} to {}", Fleet::name(i), incarnations[i], tour.model.incarnations[i])
                };
                (cut..count).map(rise).collect::<Vec<_>>().join(", ")
            },
        )
        .await;
        self.all_in_quorum("all nodes have stored the same view and are in quorum").await;
        self.nobody_else_is_suspected("no node was suspected by its own side", across);
    }

    async fn move_lease(&mut self, from: usize, to: usize) {
        self.chapter(&format!("lease: {} passes it on to {}", Fleet::name(from), Fleet::name(to)));
        let token = self.acquire(from).await;
        self.fleet.command(to, format!("acquire {LEASE}"));
        self.wait(5 * self.fleet.plan().interval).await;
        let (holder, waiting) = (self.token_of(from), self.token_of(to));
        let held = format!("while the lease is held, no other node gets it: {holder}, {waiting}");
        self.check(&held, self.token(to).is_none());
        self.fleet.command(from, format!("release {LEASE}"));
        self.until_with(
            &format!("once the lease is released, {} gets it, with a higher token", Fleet::name(to)),
            |tour| tour.token(to) > token && tour.token(from).is_none(),
            |tour| format!("{} had {}, {}", Fleet::name(from), words(token), tour.token_of(to)),
        )
        .await;
        self.fleet.command(to, format!("release {LEASE}"));
        self.until("then the lease is free again", |tour| tour.token(to).is_none()).await;
    }

    async fn loss(&mut self, loss: f64, length: Duration) {
        self.chapter(&format!(
            "loss: every node drops {:.0} % of the datagrams that it sends, for {length:?}",
            100.0 * loss
        ));
        for index in 0..self.fleet.len() {
            self.fleet.command(index, format!("fault loss {loss}"));
        }
        self.wait(length).await;
        let suspected = self.facts().iter().filter(|f| f.event == "suspected").count();
        say(&format!("    {suspected} suspicions arose"));
        self.until("none of them lasts", |tour| tour.all_trust()).await;
        for index in 0..self.fleet.len() {
            self.fleet.command(index, "fault heal");
        }
        self.until("without loss, all nodes trust each other", |tour| tour.all_trust()).await;
    }

    async fn farewell(&mut self, leaver: usize) {
        let name = Fleet::name(leaver);
        self.chapter(&format!("leave: {name} leaves the cluster on purpose"));
        self.fleet.command(leaver, "leave");
        self.until(&format!("all other nodes know that {name} has left"), |tour| {
            tour.others(leaver).all(|by| {
                // A node may learn this from the leaver's farewell or from the voters' decision, whichever comes first.
                tour.facts().iter().any(|f| f.by == by && f.event == "left" && f.node == Some(leaver))
                    || tour.model.verdict(by, leaver) == "left"
            })
        })
        .await;
        self.until(&format!("the process of {name} has ended"), |tour| {
            tour.fleet.state(leaver) == State::Down
        })
        .await;
        self.wait(20 * self.fleet.plan().interval).await;
        self.nobody_else_is_suspected("no node took this for a failure", |_, _| false);
    }
}

/// The steps that chapters are made of.
impl Tour<'_> {
    fn chapter(&mut self, title: &str) {
        say(&format!("\n{:6.1} s  {title}", self.model.elapsed().as_secs_f64()));
        self.chapter = self.model.facts.len();
    }

    fn facts(&self) -> &[crate::model::Fact] {
        &self.model.facts[self.chapter..]
    }

    fn others(&self, but: usize) -> impl Iterator<Item = usize> {
        (0..self.fleet.len()).filter(move |&i| i != but)
    }

    fn all_trust(&self) -> bool {
        pairs(self.fleet.len()).all(|(a, b)| self.model.holds(a, b, Opinion::Trust))
    }

    fn all_others_suspect(&self, victim: usize) -> bool {
        self.others(victim).all(|by| self.suspects(by, victim))
    }

    /// Whether `by` suspects `node`, or has learnt of its death before it came to suspect it.
    fn suspects(&self, by: usize, node: usize) -> bool {
        self.model.holds(by, node, Opinion::Suspect) || self.is_dead(by, node)
    }

    /// Whether `by`'s newest view lists the current incarnation of `node` as dead.
    fn is_dead(&self, by: usize, node: usize) -> bool {
        self.model.on_record(by, "dead", node, self.model.incarnations[node]).is_some()
    }

    fn stands(&self, index: usize, standing: &str) -> bool {
        self.model.quorum[index].standing == standing
    }

    fn token(&self, index: usize) -> Option<u64> {
        self.model.quorum[index].held.get(LEASE).copied()
    }

    /// The newest view that a node has stored, in words.
    fn view(&self, index: usize) -> String {
        self.model.quorum[index].epoch.map_or("no view".to_owned(), |epoch| format!("view {epoch}"))
    }

    /// A node's token, in words.
    fn token_of(&self, index: usize) -> String {
        format!("{} has {}", Fleet::name(index), words(self.token(index)))
    }

    /// In which views these nodes were declared dead, according to `by`.
    fn deaths(&self, by: usize, nodes: impl Iterator<Item = usize>) -> String {
        let death = |node: usize| {
            let incarnation = self.model.incarnations[node];
            let epoch = self.model.on_record(by, "dead", node, incarnation).unwrap_or_default();
            format!("{}, incarnation {incarnation}, dead in view {epoch}", Fleet::name(node))
        };
        nodes.map(death).collect::<Vec<_>>().join("; ")
    }

    /// The standing and the newest view of each of these nodes, in words.
    fn standings(&self, nodes: impl Iterator<Item = usize>) -> String {
        let stands = |index: usize| {
            let standing = self.model.quorum[index].standing.replace('_', " ");
            format!("{} {standing} at {}", Fleet::name(index), self.view(index))
        };
        nodes.map(stands).collect::<Vec<_>>().join(", ")
    }

    fn has_said(&self, by: usize, event: &str, what: &str) -> bool {
        self.facts().iter().any(|f| f.by == by && f.event == event && f.text.contains(what))
    }

    /// Makes a node acquire the lease, and returns its token.
    async fn acquire(&mut self, index: usize) -> Option<u64> {
        self.fleet.command(index, format!("acquire {LEASE}"));
        self.until_with(
            &format!("{} is granted the lease", Fleet::name(index)),
            |tour| tour.token(index).is_some(),
            |tour| words(tour.token(index)),
        )
        .await;
        self.token(index)
    }

    async fn all_in_quorum(&mut self, what: &str) {
        let all: Vec<usize> = (0..self.fleet.len()).collect();
        self.until_with(
            what,
            |tour| tour.model.agree(&all) && all.iter().all(|&index| tour.stands(index, "in_quorum")),
            |tour| tour.view(0),
        )
        .await;
    }

    async fn dead_everywhere(&mut self, victim: usize) {
        let name = Fleet::name(victim);
        let by = (victim + 1) % self.fleet.len();
        self.until_with(
            &format!("all other nodes know the voters' decision that {name} is dead"),
            |tour| tour.others(victim).all(|by| tour.is_dead(by, victim)),
            |tour| tour.deaths(by, std::iter::once(victim)),
        )
        .await;
        self.same_order(&self.others(victim).collect::<Vec<_>>());
    }

    async fn alive_everywhere(&mut self, node: usize) {
        self.until(&format!("all nodes consider {} alive", Fleet::name(node)), |tour| {
            (0..tour.fleet.len()).all(|by| tour.model.verdict(by, node) == "alive")
        })
        .await;
    }

    /// Checks that all these nodes have learnt of the same decisions in the same order during this chapter.
    fn same_order(&mut self, nodes: &[usize]) {
        let decided = |by: usize| -> Vec<&str> {
            let of = self.facts().iter().filter(|f| f.by == by && f.event == "verdict");
            of.map(|f| f.text.as_str()).filter(|text| text.contains("(view ")).collect()
        };
        let said: Vec<_> = nodes.iter().map(|&by| decided(by)).collect();
        // Some nodes may be ahead of others.
        let longest = said.iter().max_by_key(|said| said.len()).cloned().unwrap_or_default();
        let same = said.iter().all(|said| !said.is_empty() && longest.starts_with(said));
        self.check("all of them learnt of the same decisions, in the same order", same);
    }

    fn cut_where(&self, across: impl Fn(usize, usize) -> bool, cut: bool) {
        for (a, b) in pairs(self.fleet.len()).filter(|&(a, b)| a < b && across(a, b)) {
            self.fleet.cut(a, b, cut);
        }
    }

    fn check(&mut self, what: &str, good: bool) {
        if good {
            say(&format!("  ✓ {what}"));
        } else {
            self.failures += 1;
            say(&format!("  ✗ FAILED: {what}"));
        }
    }

    /// Waits until the condition holds, and reports it as a check.
    async fn until(&mut self, what: &str, is: impl Fn(&Self) -> bool) {
        self.until_with(what, is, |_| String::new()).await;
    }

    /// Like `until`, and prints the figures that `numbers` returns.
    async fn until_with(
        &mut self,
        what: &str,
        is: impl Fn(&Self) -> bool,
        numbers: impl Fn(&Self) -> String,
    ) {
        let begun = Instant::now();
        let end = tokio::time::Instant::now() + LIMIT;
        while !is(self) {
            let Ok(said) = timeout_at(end, self.fleet.next()).await else {
                self.check(&format!("{what} (not within {LIMIT:?})"), false);
                self.explain();
                return;
            };
            self.model.hear(said);
        }
        let (numbers, seconds) = (numbers(self), begun.elapsed().as_secs_f64());
        let colon = if numbers.is_empty() { "" } else { ": " };
        self.check(&format!("{what}{colon}{numbers} ({seconds:.2} s)"), true);
    }

    /// Lets time pass while taking in what the nodes report.
    async fn wait(&mut self, length: Duration) {
        let end = sleep_until(tokio::time::Instant::now() + length);
        tokio::pin!(end);
        loop {
            tokio::select! {
                said = self.fleet.next() => { self.model.hear(said); }
                () = &mut end => return,
            }
        }
    }

    /// Checks that every suspicion of this chapter was expected.
    fn nobody_else_is_suspected(&mut self, what: &str, expected: impl Fn(usize, usize) -> bool) {
        let surprises: Vec<String> = self
            .facts()
            .iter()
            .filter(|f| f.event == "suspected" && f.node.is_some_and(|target| !expected(f.by, target)))
            .map(|f| format!("{:.1} s: {} {}", f.at.as_secs_f64(), Fleet::name(f.by), f.text))
            .collect();
        self.check(what, surprises.is_empty());
        for surprise in surprises {
            say(&format!("      {surprise}"));
        }
    }

    /// Prints the latest facts of this chapter after a failed check.
    fn explain(&self) {
        for fact in self.facts().iter().rev().take(40).rev() {
            say(&format!("      {:.1} s: {} {}", fact.at.as_secs_f64(), Fleet::name(fact.by), fact.text));
        }
    }
}

/// Prints a line. If nobody reads standard output any more, the exit status still tells the result.
fn say(line: &str) {
    _ = writeln!(io::stdout(), "{line}");
}

fn words(token: Option<u64>) -> String {
    token.map_or("no token".to_owned(), |token| format!("token {token}"))
}

/// All ordered pairs of different nodes.
fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..count).flat_map(move |a| (0..count).filter(move |&b| b != a).map(move |b| (a, b)))
}
