//! A round: a command writes under a lease, something happens to whoever watches over it, and another node is granted the lease.

use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal};

use crate::cluster::{Cluster, gossipd, soon};
use crate::gate::{LEASE, Storage};
use crate::process::{Process, child_of, signal};
use crate::writer;

/// What happens.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The agent hears nobody any more.
    Cut,
    CutWhileTheOuterGuardIsStopped,
    CutWhileTheInnerGuardIsStopped,
    AgentKilled,
    AgentStopped,
    OuterGuardKilled,
    InnerGuardKilled,
    BothGuardsKilled,
    AgentAndGuardKilled,
    /// Nobody is left who could end the command: the gate has to refuse it.
    AllStopped,
}

impl Failure {
    pub(crate) const ALL: [Self; 10] = [
        Self::Cut,
        Self::CutWhileTheOuterGuardIsStopped,
        Self::CutWhileTheInnerGuardIsStopped,
        Self::AgentKilled,
        Self::AgentStopped,
        Self::OuterGuardKilled,
        Self::InnerGuardKilled,
        Self::BothGuardsKilled,
        Self::AgentAndGuardKilled,
        Self::AllStopped,
    ];

    fn inject(self, cluster: &Cluster, outer: Pid, inner: Pid) {
        let agent = cluster.agent.pid();
        let (stopped, killed): (&[Pid], &[Pid]) = match self {
            Self::Cut => (&[], &[]),
            Self::CutWhileTheOuterGuardIsStopped => (&[outer], &[]),
            Self::CutWhileTheInnerGuardIsStopped => (&[inner], &[]),
            Self::AgentKilled => (&[], &[agent]),
            Self::AgentStopped => (&[agent], &[]),
            Self::OuterGuardKilled => (&[], &[outer]),
            Self::InnerGuardKilled => (&[], &[inner]),
            Self::BothGuardsKilled => (&[], &[outer, inner]),
            Self::AgentAndGuardKilled => (&[], &[agent, inner]),
            Self::AllStopped => (&[outer, inner, agent], &[]),
        };
        stopped.iter().for_each(|pid| signal(*pid, Signal::STOP));
        killed.iter().for_each(|pid| signal(*pid, Signal::KILL));
        if matches!(
            self,
            Self::Cut | Self::CutWhileTheOuterGuardIsStopped | Self::CutWhileTheInnerGuardIsStopped
        ) {
            cluster.cut();
        }
    }
}

/// Plays a round, and returns how long the old holder had been silent when the next one was granted the lease. `None` if it was not
/// silent, as nobody was left who could end it.
#[tokio::main(flavor = "current_thread")]
pub(crate) async fn play(failure: Failure) -> Option<Duration> {
    let cluster = Cluster::start().await;
    let next = &cluster.others[0];
    let genesis = next.genesis().await.expect("it runs").0;
    let storage = Storage::open(cluster.dir.path(), genesis);

    // If both guards are killed in the same moment, the kernel ends the command, and nobody what it has started.
    let alone = failure == Failure::BothGuardsKilled;
    let hold = || {
        let mut guard = gossipd(&cluster.socket);
        guard.args(["lease", "hold", LEASE, "--"]);
        writer::append(&mut guard, &storage.path, alone);
        Process::start(&mut guard)
    };
    let mut guard = hold();
    let writers = if alone { 1 } else { 2 };
    soon("the first writes", async || {
        if guard.has_ended() {
            // A host that is busy enough loses the lease before anybody writes.
            guard = hold();
        }
        let seen = storage.seen();
        (seen.writers == writers && seen.admitted > 20).then_some(())
    })
    .await;

    let inner = child_of(guard.pid()).expect("there are two guards");
    failure.inject(&cluster, guard.pid(), inner);
    let lease = soon("the next grant", async || next.acquire(LEASE).await.ok()).await;
    let granted = Instant::now();
    let last = storage.seen().last;
    storage.write(lease.genesis().0, lease.token().get());

    if failure == Failure::AllStopped {
        soon("a refusal", async || (storage.seen().refused > 0).then_some(())).await;
    }
    for pid in [cluster.agent.pid(), guard.pid(), inner] {
        signal(pid, Signal::CONT);
    }
    guard.end().await;
    soon("the end of all writers", async || (storage.seen().writers == 0).then_some(())).await;
    let seen = storage.seen();
    assert_eq!(
        seen.refused > 0,
        failure == Failure::AllStopped,
        "writes after the next grant: {}",
        seen.refused
    );
    (failure != Failure::AllStopped).then(|| granted.saturating_duration_since(last))
}
