//! Participants whose handlers report to one checker, and can be made to misbehave.

use std::collections::BTreeMap;
use std::future::pending;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use gossip::Node;
use gossip::lease::Epoch;
use gossip::testing::{Host, Network, Outcome, TaskHandle};
use tokio::time::{Instant, sleep};

use super::{MS, SECOND};
use crate::{Deadlines, Handler, Shard, ShardId, Shards};

pub(super) const VOTERS: [&str; 3] = ["v1", "v2", "v3"];

/// One call of `serve`.
#[derive(Debug, Clone)]
pub(super) struct Ownership {
    pub(super) host: String,
    pub(super) shard: Shard,
    pub(super) was_prepared: bool,
    pub(super) began: Instant,
    /// When the handler returned or was dropped.
    pub(super) ended: Option<Instant>,
}

/// What all handlers have done, and the first violation of the promise.
#[derive(Debug, Default)]
pub(super) struct History {
    /// The owners of each shard of each group, in the order of their first passed check.
    pub(super) owners: BTreeMap<(String, ShardId), Vec<Ownership>>,
    violation: Option<String>,
    /// While this is set, every call of `serve` fails, those with a `work_gap` even after their start.
    pub(super) is_database_down: bool,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Checker(Arc<Mutex<History>>);

impl Checker {
    pub(super) fn history(&self) -> MutexGuard<'_, History> {
        self.0.lock().expect("not poisoned")
    }

    pub(super) fn result(&self) -> Outcome {
        self.history().violation.clone().map_or(Ok(()), |what| Err(what.into()))
    }

    /// Notes a new owner, whose check has just passed. Returns its place among the shard's owners.
    fn admit(&self, new: Ownership) -> usize {
        let History { owners, violation, .. } = &mut *self.history();
        let (id, group) = (new.shard.id(), new.shard.group());
        // A shard of another count may have any of this one's keys.
        let rivals = owners.iter().filter(|((other, shard), _)| other != group || *shard == id);
        for ((other, _), earlier) in rivals {
            // A handle never becomes valid again, and each was checked when the next one came.
            let Some(last) = earlier.last() else { continue };
            let what = if last.shard.check().is_ok() {
                "two owners"
            } else if other == group && last.shard.token() >= new.shard.token() {
                "the token does not rise"
            } else {
                continue;
            };
            violation
                .get_or_insert(format!("{what}: shard {id} on {} and {}", last.host, new.host));
        }
        let all = owners.entry((group.to_owned(), id)).or_default();
        all.push(new);
        all.len() - 1
    }

    /// The host whose handler serves each shard, in the order of the shards.
    pub(super) fn servers(&self) -> Vec<String> {
        let last = self.last_owners().into_iter();
        last.filter(|it| it.ended.is_none() && it.shard.check().is_ok()).map(|it| it.host).collect()
    }

    pub(super) fn last_owners(&self) -> Vec<Ownership> {
        self.history().owners.values().filter_map(|all| all.last().cloned()).collect()
    }

    pub(super) fn tokens(&self) -> Vec<Epoch> {
        self.last_owners().iter().map(|owner| owner.shard.token()).collect()
    }

    /// Waits until `count` shards are served, by exactly these hosts.
    pub(super) async fn served_by(&self, count: usize, hosts: &[&str]) {
        loop {
            let servers = self.servers();
            if servers.len() == count
                && servers.iter().all(|server| hosts.contains(&server.as_str()))
                && hosts.iter().all(|host| servers.iter().any(|server| server == host))
            {
                return;
            }
            sleep(5 * MS).await;
        }
    }

    /// The calls of `serve` that have begun `since`.
    pub(super) fn starts(&self, since: Instant) -> Vec<Ownership> {
        self.history().owners.values().flatten().filter(|it| it.began > since).cloned().collect()
    }

    /// The longest time without an owner of each shard that has got a new one `since`.
    pub(super) fn pauses(&self, since: Instant) -> Vec<Duration> {
        let mut pauses = Vec::new();
        for all in self.history().owners.values() {
            let moves = all.array_windows().filter(|[_, next]| next.began > since);
            pauses.extend(moves.map(|pair| pair[1].began - pair[0].ended.unwrap_or(since)).max());
        }
        pauses
    }
}

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Behaviour {
    pub(super) prepare_takes: Duration,
    pub(super) stop_takes: Duration,
    /// The time between two checks. Without it, the handler only waits to be stopped.
    pub(super) work_gap: Option<Duration>,
    /// Whether the first owner of each shard panics.
    pub(super) panics: bool,
    /// For the shards below this number, `prepare` panics and `serve` returns at once.
    pub(super) broken_below: usize,
    /// When each call of `serve` returns by itself.
    pub(super) fails_after: Option<Duration>,
    /// How long the shard of this number takes to prepare and to stop, on top of the above.
    pub(super) large: Option<(usize, Duration)>,
}

impl Behaviour {
    fn extra(self, id: ShardId) -> Duration {
        self.large.filter(|(index, _)| *index == id.index()).map_or(Duration::ZERO, |(_, it)| it)
    }
}

#[derive(Debug, Clone)]
pub(super) struct Worker {
    pub(super) host: Host,
    pub(super) checker: Checker,
    pub(super) behaviour: Behaviour,
}

/// Notes the end of an ownership, also in a crash.
struct End<'a>(&'a Checker, &'a Shard, usize);

impl Drop for End<'_> {
    fn drop(&mut self) {
        if let Some(all) =
            self.0.history().owners.get_mut(&(self.1.group().to_owned(), self.1.id()))
        {
            all[self.2].ended = Some(Instant::now());
        }
    }
}

impl Handler for Worker {
    type Prepared = ();

    async fn prepare(&self, id: ShardId) {
        if id.index() < self.behaviour.broken_below {
            std::panic::resume_unwind(Box::new("a planned panic"));
        }
        sleep(self.behaviour.prepare_takes + self.behaviour.extra(id)).await;
    }

    async fn serve(&self, shard: Shard, prepared: Option<()>) {
        if shard.check().is_err() {
            return;
        }
        let (host, was_prepared) = (self.host.name().to_owned(), prepared.is_some());
        let began = Instant::now();
        let place = self.checker.admit(Ownership {
            host,
            shard: shard.clone(),
            was_prepared,
            began,
            ended: None,
        });
        let _end = End(&self.checker, &shard, place);
        assert!(!self.behaviour.panics || place > 0, "a planned panic");
        let is_stopped = shard.until_stopped(self.work_until_failure(&shard)).await.is_none();
        let stop_takes = self.behaviour.stop_takes + self.behaviour.extra(shard.id());
        if is_stopped && !stop_takes.is_zero() {
            sleep(stop_takes).await;
        }
    }
}

impl Worker {
    async fn work_until_failure(&self, shard: &Shard) {
        let Behaviour { broken_below, fails_after, work_gap, .. } = self.behaviour;
        if let Some(length) = fails_after {
            return sleep(length).await;
        }
        while shard.id().index() >= broken_below && !self.checker.history().is_database_down {
            let Some(gap) = work_gap else { return pending().await };
            sleep(gap).await;
            _ = shard.check();
        }
    }
}

/// Follows a group on a host of the test network.
pub(super) async fn follow(host: &Host, node: &Node, count: usize, deadlines: Deadlines) -> Shards {
    let host = host.clone();
    let builder = Shards::builder("orders", count).deadlines(deadlines).spawn_with(move |task| {
        host.spawn(async {
            task.await;
            Ok(())
        });
    });
    builder.start(node).await.expect("the node runs")
}

/// Three voters that take no shards, and any number of participants.
pub(super) struct Cluster<'a> {
    pub(super) network: &'a Network,
    pub(super) checker: Checker,
    pub(super) voters: Vec<Node>,
    pub(super) count: usize,
}

pub(super) struct Participant {
    pub(super) node: Node,
    pub(super) shards: Shards,
    pub(super) task: TaskHandle,
}

impl<'a> Cluster<'a> {
    pub(super) async fn start(network: &'a Network, count: usize) -> Self {
        network.set_time_limit(300 * SECOND);
        let (hosts, mut voters) = (VOTERS.map(|name| network.host(name)), Vec::new());
        for host in hosts {
            voters.push(
                host.builder().voters(VOTERS).data_dir("data").start().await.expect("starts"),
            );
        }
        voters[0].cluster_id().await.expect("it runs");
        Self { network, checker: Checker::default(), voters, count }
    }

    pub(super) async fn node(&self, name: &str) -> Node {
        self.network.host(name).builder().data_dir("data").start().await.expect("starts")
    }

    pub(super) fn worker(&self, name: &str, behaviour: Behaviour) -> Worker {
        Worker { host: self.network.host(name), checker: self.checker.clone(), behaviour }
    }

    pub(super) async fn join(&self, name: &str, behaviour: Behaviour) -> Participant {
        let (host, node) = (self.network.host(name), self.node(name).await);
        let shards = follow(&host, &node, self.count, Deadlines::default()).await;
        let participation = shards.participate(self.worker(name, behaviour));
        Participant { task: host.spawn(async { Ok(participation.await?) }), node, shards }
    }

    /// Starts participants one after the other, and waits until each has its share.
    pub(super) async fn join_all(&self, names: &[&str], behaviour: Behaviour) -> Vec<Participant> {
        let mut participants = Vec::new();
        for (at, name) in names.iter().enumerate() {
            participants.push(self.join(name, behaviour).await);
            self.served_by(&names[..=at]).await;
        }
        sleep(SECOND).await;
        self.served_by(names).await;
        participants
    }

    pub(super) async fn served_by(&self, hosts: &[&str]) {
        self.checker.served_by(self.count, hosts).await;
    }
}
