//! `gossipd lease hold` against its promise: whatever is killed, stopped or cut off, no command of
//! the old holder writes after the next grant. A gate in front of the storage sees all writes.
//!
//! In a round, a command writes under a lease, a guard or the agent fails, and another node is
//! granted the lease.

use std::os::unix::process::CommandExt as _;
use std::time::{Duration, Instant};
use std::{env, thread};

use rustix::process::{Pid, Signal, kill_process_group};

use crate::agents::gossipd_at;
use crate::leases::cluster::Cluster;
use crate::leases::gate::{LEASE, Storage};
use crate::leases::writer;
use crate::process::{Process, child_of, is_stopped, signal, soon};

/// So many rounds are played side by side.
const AT_ONCE: usize = 7;

/// `HOLD_ROUNDS` says how many rounds there are.
#[test]
fn no_command_writes_after_the_next_grant() {
    if !skip::kernel::has_job_control() || !skip::kernel::has_subreapers() {
        return;
    }
    let rounds = env::var("HOLD_ROUNDS")
        .map_or(Failure::ALL.len(), |rounds| rounds.parse().expect("HOLD_ROUNDS is a number"));
    let mut gaps: Vec<(Duration, Failure)> = Vec::new();
    let mut next = Failure::ALL.into_iter().cycle().take(rounds).peekable();
    while next.peek().is_some() {
        let start = |failure| (failure, thread::spawn(move || play(failure)));
        let playing: Vec<_> = next.by_ref().take(AT_ONCE).map(start).collect();
        // All come to their end before one that has failed ends the test. So no process is left
        // behind.
        let played: Vec<_> =
            playing.into_iter().map(|(failure, round)| (failure, round.join())).collect();
        for (failure, gap) in played {
            gaps.extend(gap.unwrap_or_else(|_| panic!("{failure:?}")).map(|gap| (gap, failure)));
        }
    }
    println!("{rounds} rounds. From the last write until the next grant, in ms:");
    for failure in Failure::ALL {
        let mut of: Vec<_> =
            gaps.iter().filter(|(_, of)| *of == failure).map(|(gap, _)| gap.as_millis()).collect();
        of.sort_unstable();
        if let (Some(least), Some(most)) = (of.first(), of.last()) {
            println!("{least:>6} to {most:>5}  {failure:?}");
        }
    }
}

/// What happens.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Failure {
    /// The agent is cut off from the other voters.
    Cut,
    CutWhileTheJobIsStopped,
    CutWhileTheInnerGuardIsStopped,
    AgentKilled,
    AgentStopped,
    HandoverWithoutSuccessor,
    HandoverToAnAgentThatIsCutOff,
    RelayKilled,
    JobKilled,
    OuterGuardKilled,
    InnerGuardKilled,
    BothGuardsKilled,
    AgentAndGuardKilled,
    /// No process is left that could end the command: the gate has to refuse it.
    AllStopped,
}

impl Failure {
    const ALL: [Self; 14] = [
        Self::Cut,
        Self::CutWhileTheJobIsStopped,
        Self::CutWhileTheInnerGuardIsStopped,
        Self::AgentKilled,
        Self::AgentStopped,
        Self::HandoverWithoutSuccessor,
        Self::HandoverToAnAgentThatIsCutOff,
        Self::RelayKilled,
        Self::JobKilled,
        Self::OuterGuardKilled,
        Self::InnerGuardKilled,
        Self::BothGuardsKilled,
        Self::AgentAndGuardKilled,
        Self::AllStopped,
    ];

    async fn inject(self, cluster: &mut Cluster, [relay, outer, inner]: [Pid; 3]) {
        let agent = cluster.agent.pid();
        let send = |what, pids: &[Pid]| pids.iter().for_each(|pid| signal(*pid, what));
        match self {
            Self::Cut => cluster.cut(),
            Self::CutWhileTheJobIsStopped => {
                _ = kill_process_group(relay, Signal::STOP);
                cluster.cut();
            }
            Self::CutWhileTheInnerGuardIsStopped => {
                send(Signal::STOP, &[inner]);
                cluster.cut();
            }
            Self::AgentKilled => send(Signal::KILL, &[agent]),
            Self::AgentStopped => send(Signal::STOP, &[agent]),
            Self::HandoverWithoutSuccessor => send(Signal::USR2, &[agent]),
            Self::HandoverToAnAgentThatIsCutOff => {
                send(Signal::USR2, &[agent]);
                cluster.cut();
                cluster.start_again(&[]).await;
            }
            Self::RelayKilled => send(Signal::KILL, &[relay]),
            Self::JobKilled => _ = kill_process_group(relay, Signal::KILL),
            Self::OuterGuardKilled => send(Signal::KILL, &[outer]),
            Self::InnerGuardKilled => send(Signal::KILL, &[inner]),
            Self::BothGuardsKilled => send(Signal::KILL, &[outer, inner]),
            Self::AgentAndGuardKilled => send(Signal::KILL, &[agent, inner]),
            Self::AllStopped => {
                // A process that still runs would continue its child.
                for pid in [relay, outer, inner, agent] {
                    signal(pid, Signal::STOP);
                    soon("a stop", async || is_stopped(pid).then_some(())).await;
                }
            }
        }
    }
}

/// Plays a round, and returns how long the old holder had been silent when the next one was granted
/// the lease. `None` if it was not silent, because no process was left that could end it.
#[tokio::main(flavor = "current_thread")]
async fn play(failure: Failure) -> Option<Duration> {
    let mut cluster = Cluster::start(1).await;
    let (next, socket) = (cluster.others[0].clone(), cluster.socket.clone());
    let genesis = next.cluster_id().await.expect("it runs").0;
    let storage = Storage::open(cluster.dir.path(), genesis);

    // If both guards are killed in the same moment, the kernel ends the command, but not the
    // processes that it has started.
    let alone = failure == Failure::BothGuardsKilled;
    let hold = || {
        let mut guard = gossipd_at(&socket);
        guard.args(["lease", "hold", LEASE, "--"]).process_group(0);
        writer::append(&mut guard, &storage.path, alone);
        Process::start(&mut guard)
    };
    let mut guard = hold();
    let writers = if alone { 1 } else { 2 };
    soon("the first writes", async || {
        if guard.has_ended() {
            // A host that is busy enough loses the lease before any command writes.
            guard = hold();
        }
        let seen = storage.seen();
        (seen.writers == writers && seen.admitted > 20).then_some(())
    })
    .await;

    let outer = child_of(guard.pid()).expect("there is an outer guard");
    let inner = child_of(outer).expect("there is an inner guard");
    failure.inject(&mut cluster, [guard.pid(), outer, inner]).await;
    let lease = soon("the next grant", async || next.acquire(LEASE).await.ok()).await;
    let granted = Instant::now();
    let last = storage.seen().last;
    storage.write(lease.cluster_id().0, lease.token().get());

    if failure == Failure::AllStopped {
        soon("a refusal", async || (storage.seen().refused > 0).then_some(())).await;
    }
    for pid in [cluster.agent.pid(), guard.pid(), outer, inner] {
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
