//! Seeds: addresses, or names that may resolve to other addresses later.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use tokio::sync::mpsc::WeakSender;
use tokio::time::timeout;

use super::command::Command;
use super::error::StartError;
use super::seed_parsing::Seed;
use crate::driver::dns::{Answers, Names};
use crate::driver::net::socket::is_own;
use crate::log;

/// How long a starting node waits for slow names if it already has the address of another seed.
/// With less, it would often start without some seeds. With more, one silent name server would
/// delay every start.
const ALL_NAMES_WAIT: Duration = Duration::from_secs(1);
/// The pause between lookups at the start doubles within these bounds: a name that is about to
/// appear is found soon, and a long outage does not load the name servers.
const RETRY_MIN: Duration = Duration::from_millis(250);
const RETRY_MAX: Duration = Duration::from_secs(10);

/// All seeds of a node, and the node's own addresses.
#[derive(Debug, Clone)]
pub(crate) struct Seeds {
    pub(crate) seeds: Vec<Seed>,
    pub(crate) bound: SocketAddr,
    /// The advertised address. With port forwarding, it does not belong to this host.
    pub(crate) advertised: SocketAddr,
    /// The last usable addresses of each name that has ever had some. Clones share them.
    answers: Arc<Mutex<Answers>>,
    names: Names,
}

impl Seeds {
    /// The seeds of a node that is bound to `bound` and reachable at `advertised`. Fails with
    /// [`StartError::SeedFamily`] if a seed has the other address family, because a node that
    /// ignored it might start a new cluster.
    pub(crate) fn new(
        seeds: Vec<Seed>,
        bound: SocketAddr,
        advertised: SocketAddr,
    ) -> Result<Self, StartError> {
        let seeds =
            Self { seeds, bound, advertised, answers: Arc::default(), names: Names::default() };
        for seed in &seeds.seeds {
            if let Seed::Addr(addr) = seed
                && !seeds.can_reach(addr)
            {
                return Err(StartError::SeedFamily { seed: *addr, bound, family: family(&bound) });
            }
        }
        Ok(seeds)
    }

    /// Other seeds for the same node. Names that are in both lists keep their addresses.
    pub(crate) fn replaced_by(&self, seeds: Vec<Seed>) -> Result<Self, StartError> {
        let mut next = Self::new(seeds, self.bound, self.advertised)?;
        let mut known = self.answers.lock().unwrap_or_else(PoisonError::into_inner).clone();
        known.retain(|name, _| next.has_name(name));
        next.answers = Arc::new(Mutex::new(known));
        // The threads are shared, so that lookups that hang cannot pile up.
        next.names = self.names.clone();
        next.names.retain(|name| next.has_name(name));
        Ok(next)
    }

    /// The addresses of the other nodes among the seeds, as far as they are known.
    pub(crate) fn addrs(&self) -> Vec<SocketAddr> {
        let answers = self.names.answers().borrow().clone();
        self.learn(answers).others
    }

    /// Whether this socket can send to `addr`: a socket of one family cannot reach the other.
    fn can_reach(&self, addr: &SocketAddr) -> bool {
        addr.is_ipv4() == self.bound.is_ipv4()
    }

    /// Whether `addr` is this node's own.
    fn is_own(&self, addr: SocketAddr) -> bool {
        addr == self.advertised || is_own(addr, self.bound)
    }

    /// Whether the first seed is this node, and no other.
    pub(crate) fn is_first_own(&self) -> bool {
        match self.seeds.first() {
            None => false,
            Some(Seed::Addr(addr)) => self.is_own(*addr),
            Some(Seed::Name(name)) => {
                let answers = self.names.answers().borrow().clone();
                let mut addrs = answers.get(name).cloned().unwrap_or_default();
                addrs.retain(|addr| self.can_reach(addr));
                !addrs.is_empty() && addrs.iter().all(|addr| self.is_own(*addr))
            }
        }
    }

    /// Whether resolving the seeds again could give other addresses.
    pub(crate) fn can_change(&self) -> bool {
        self.seeds.iter().any(|s| matches!(s, Seed::Name(_)))
    }

    /// Resolves the seeds until at least one has an address, so that a resolver outage does not
    /// make the node start a new cluster. The first seed in the list does not wait for that,
    /// because it may have to serve alone. The result is empty if the node's only seed is itself.
    /// Fails with [`StartError::SeedNameFamily`] if all other seeds resolve only to the other
    /// address family.
    pub(crate) async fn resolve_some(&self) -> Result<Vec<SocketAddr>, StartError> {
        self.look_up();
        let mut resolved =
            self.wait_until(ALL_NAMES_WAIT, |resolved| resolved.pending.is_empty()).await;
        let mut pause = RETRY_MIN;
        while !resolved.decides_start() {
            if self.is_first_own() {
                // The other hosts may not exist yet. With a seed, the core keeps waiting for them.
                return Ok(vec![self.advertised]);
            }
            resolved.warn();
            log::defer(move || {
                tracing::warn!(waiting_for = ?resolved.pending, retry_in = ?pause, "no seed can be \
                resolved");
            });
            resolved = self.wait_until(pause, Resolved::decides_start).await;
            if !resolved.decides_start() {
                self.look_up();
            }
            pause = (2 * pause).min(RETRY_MAX);
        }
        if let Some(problem) = self.loopback_problem(&resolved.others) {
            log::defer(move || tracing::warn!(%problem, "gossip.loopback_address"));
        }
        match resolved.foreign.pop() {
            Some(error) if resolved.others.is_empty() => Err(error),
            _ => Ok(resolved.others),
        }
    }

    /// What is wrong if this node has a loopback address, and one of the `others` has not.
    fn loopback_problem(&self, others: &[SocketAddr]) -> Option<String> {
        let own = self.advertised;
        if !own.ip().is_loopback() {
            return None;
        }
        let seed = others.iter().find(|seed| !seed.ip().is_loopback())?;
        let option = if self.bound.ip().is_loopback() { "bind" } else { "advertise" };
        Some(format!(
            "the seed {seed} is on the network, but other hosts cannot reach {own}: set {option} \
             (--{option}) to a network address, or correct the host's name in /etc/hosts"
        ))
    }

    /// Starts a lookup of every name that is not being looked up already.
    pub(crate) fn look_up(&self) {
        for name in self.host_names() {
            self.names.request(name);
        }
    }

    /// Tells the node's task whenever an answer changes the addresses of the seeds. `sent`
    /// is what the task has now.
    pub(crate) async fn forward_changes(
        self,
        mut sent: Vec<SocketAddr>,
        task: WeakSender<Command>,
    ) {
        let mut answers = self.names.answers();
        let mut logged = Vec::new();
        loop {
            let resolved = self.learn(answers.borrow_and_update().clone());
            if resolved.failed != logged {
                resolved.warn();
                logged = resolved.failed;
            }
            // A name that many nodes share may briefly resolve to this node only. That is no reason
            // to forget the others.
            if !resolved.others.is_empty() && resolved.others != sent {
                sent = resolved.others;
                let Some(task) = task.upgrade() else { return };
                _ = task.send(Command::SeedsResolved).await;
            }
            if answers.changed().await.is_err() {
                return;
            }
        }
    }

    fn host_names(&self) -> impl Iterator<Item = &String> {
        self.seeds.iter().filter_map(|seed| match seed {
            Seed::Name(name) => Some(name),
            Seed::Addr(_) => None,
        })
    }

    fn has_name(&self, name: &str) -> bool {
        self.host_names().any(|known| known == name)
    }

    /// Returns the lookup results as soon as they satisfy `done`, or after `limit`.
    async fn wait_until(&self, limit: Duration, done: fn(&Resolved) -> bool) -> Resolved {
        let mut answers = self.names.answers();
        _ = timeout(limit, answers.wait_for(|answers| done(&self.learn(answers.clone())))).await;
        self.learn(answers.borrow().clone())
    }

    /// Merges the latest answers. A name that fails to resolve keeps its addresses, because the
    /// host has probably not moved.
    fn learn(&self, mut answers: Answers) -> Resolved {
        // A lookup may end after its name was replaced.
        answers.retain(|name, _| self.has_name(name));
        let pending =
            self.host_names().filter(|name| !answers.contains_key(*name)).cloned().collect();
        let foreign =
            answers.iter().filter_map(|(name, addrs)| self.foreign(name, addrs)).collect();
        for addrs in answers.values_mut() {
            addrs.retain(|addr| self.can_reach(addr));
        }
        let failed =
            answers.extract_if(.., |_, addrs| addrs.is_empty()).map(|(name, _)| name).collect();
        let mut known = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        known.extend(answers);
        let fixed = self.seeds.iter().filter_map(|seed| match seed {
            Seed::Addr(addr) => Some(addr),
            Seed::Name(_) => None,
        });
        let found: BTreeSet<_> = fixed.chain(known.values().flatten()).copied().collect();
        // Recognising an own address may need system calls, so the lock is released first.
        drop(known);
        let others = found.into_iter().filter(|addr| !self.is_own(*addr)).collect();
        Resolved { others, pending, failed, foreign }
    }

    /// The error for a name that resolves only to the other address family.
    fn foreign(&self, seed: &str, addrs: &[SocketAddr]) -> Option<StartError> {
        if addrs.iter().any(|addr| self.can_reach(addr)) {
            return None;
        }
        let (seed, found, bound) = (seed.to_owned(), *addrs.first()?, self.bound);
        Some(StartError::SeedNameFamily {
            seed,
            found,
            theirs: family(&found),
            bound,
            ours: family(&bound),
        })
    }
}

fn family(addr: &SocketAddr) -> &'static str {
    if addr.is_ipv4() { "IPv4" } else { "IPv6" }
}

/// What the lookups have found so far.
#[derive(Debug)]
struct Resolved {
    /// Addresses of nodes other than this one. For names whose latest lookup failed, they are from
    /// earlier lookups.
    others: Vec<SocketAddr>,
    /// Names whose first lookup has not finished.
    pending: Vec<String>,
    /// Names whose latest lookup failed, or found no address that this node's socket can send to.
    failed: Vec<String>,
    /// The problems of those names that have addresses, but of the other family only.
    foreign: Vec<StartError>,
}

impl Resolved {
    /// Whether a starting node can stop waiting: it has another node's address, or more lookups
    /// would not find one.
    fn decides_start(&self) -> bool {
        !self.others.is_empty()
            || (self.pending.is_empty() && self.failed.len() == self.foreign.len())
    }

    /// Logs the seeds that cannot be used.
    fn warn(&self) {
        if !self.failed.is_empty() {
            let seeds = self.failed.clone();
            let advice = "check the names and DNS. A headless Kubernetes Service needs \
                          `publishNotReadyAddresses: true`, or it lists no pod until one is ready";
            log::defer(move || tracing::warn!(?seeds, advice, "gossip.seed_unresolved"));
        }
        for problem in &self.foreign {
            let problem = problem.to_string();
            log::defer(move || tracing::warn!(%problem, "gossip.seed_family"));
        }
    }
}

#[cfg(test)]
mod tests;
