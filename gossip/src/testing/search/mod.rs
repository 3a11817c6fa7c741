//! Searches for the faults that make a test fail.

mod shrink;
mod swarm;

use std::future::poll_fn;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::pin;
use std::task::Poll;
use std::time::Duration;

use tokio::time::sleep;

use self::shrink::{Failed, shrink};
use self::swarm::Hosts;
use super::fault::Fault;
use super::host::Outcome;
use super::lock::lock;
use super::mistakes::{QuietPanics, check_runtime, text_of};
use super::network::Network;
use super::random_faults::FaultKind;
use super::schedule::Numbered;
use super::seeds::chosen_seed;
use super::timeline::{Failure, Timeline};
use super::world::Mode;
use crate::core::driver_api::Rng;
use crate::hash;

/// Runs `test` on a new network for each seed until it fails, and then shrinks the failure to the
/// fewest faults that it finds. The test plays its faults with [`Network::explore`]. If the
/// environment variable `GOSSIP_SEED` is set, only that seed runs.
///
/// ```
/// use std::time::Duration;
/// use gossip::testing::{Failure, FaultKind, search};
///
/// # #[tokio::main(flavor = "current_thread", start_paused = true)]
/// # async fn main() -> Result<(), Failure> {
/// search(0..3, async |network| {
///     let nodes = network.start_cluster(3).await?;
///     network.explore(FaultKind::ALL, Duration::from_secs(10)).await;
///     assert!(nodes[0].acquire("leader").await?.check().is_ok());
///     Ok(())
/// })
/// .await
/// # }
/// ```
///
/// Each seed has its own order of the tasks that are ready together. Shrinking runs the test up to
/// 200 more times, so the test must make all its state anew.
///
/// # Errors
///
/// The first [`Failure`]: the test or a task has returned an error or panicked, or the test has
/// exceeded its time limit. These mistakes are failures too:
///
/// - a runtime with several threads, or whose time is not paused;
/// - a panic in a task from `tokio::spawn`;
/// - a panic that was [caught and reported](crate::Node::report_caught_panic), as is one in a
///   handler of `gossip-shards`;
/// - a fault on a host that has never run anything, as when its name is misspelt;
/// - a seed address on loopback, which is that of no host;
/// - a task that loops while no time passes, as on a closed channel.
///
/// # Panics
///
/// If `GOSSIP_SEED` is not a number.
pub async fn search(
    seeds: impl IntoIterator<Item = u64>,
    test: impl AsyncFn(&Network) -> Outcome,
) -> Result<(), Failure> {
    let chosen = chosen_seed();
    for seed in chosen.into_iter().chain(seeds.into_iter().take_while(|_| chosen.is_none())) {
        check_runtime().map_err(|mistake| Timeline::default().failure(seed, mistake.to_owned()))?;
        let Some(first) = run(seed, None, &test).await else { continue };
        if first.schedule.planned.is_empty() {
            return Err(first.failure);
        }
        let _quiet = QuietPanics::new();
        let (Failed { mut failure, schedule }, repeats) =
            shrink(first, async |faults| run(seed, Some(faults), &test).await).await;
        if !repeats {
            failure.reason.push_str(
                " (and then passed with the same seed: see \"Repeating a failure\" in the \
                 documentation of gossip::testing)",
            );
        }
        failure.replay = Some(schedule.as_code());
        failure.faults = schedule.planned.into_iter().map(|(_, fault)| fault).collect();
        return Err(failure);
    }
    Ok(())
}

async fn run(
    seed: u64,
    replacement: Option<Vec<Numbered>>,
    test: &impl AsyncFn(&Network) -> Outcome,
) -> Option<Failed> {
    let network = Network::in_mode(seed, Mode::Search);
    let world = &network.world;
    lock(&network.schedule).replacement = replacement;
    {
        let mut test = pin!(test(&network));
        let guarded = poll_fn(|cx| {
            catch_unwind(AssertUnwindSafe(|| test.as_mut().poll(cx)))
                .unwrap_or_else(|panic| Poll::Ready(Err(text_of(&*panic).into())))
        });
        tokio::select! {
            biased;
            () = world.failed() => {}
            outcome = guarded => outcome.unwrap_or_else(|error| world.fail(error)),
        }
    }
    let failed = world.take_failure().map(|mut failure| {
        failure.is_of_search = true;
        Failed { failure, schedule: lock(&network.schedule).clone() }
    });
    // Tasks from `tokio::spawn` may end with the network, and their panics are not the next run's.
    drop(network);
    let _quiet = QuietPanics::new();
    sleep(Duration::from_millis(1)).await;
    failed
}

impl Network {
    /// Plays faults on the present hosts for `length`, for [`search`]. Half a minute is a good
    /// start. All faults end when this returns or is dropped.
    ///
    /// Each seed chooses some of the `kinds`, and how often they come. Some faults last up to 30 s,
    /// and some hit several hosts at once. Many are aimed at the holder of a lease, just after a
    /// [`Moment`](super::Moment), and end just after others have taken over. Only hosts that have
    /// a [program](super::Host::run) crash, and none is hit that is
    /// [spared](super::Host::spare), or that the test has stopped itself.
    ///
    /// In some seeds, streams are [half-open](Fault::half_open_streams) after crashes,
    /// [stall both ways](Fault::two_way_stalls) in cuts, or, if `kinds` includes delay, are
    /// [split](Fault::split_streams).
    ///
    /// A later release may choose other faults for a seed. To keep a failure as a test, use the call
    /// of [`play`](Self::play) that it prints.
    pub async fn explore(&self, kinds: &[FaultKind], length: Duration) {
        let (call, faults) = self.plan(kinds, length);
        let on_begin = |fault: &_| lock(&self.schedule).begun.push((call, Clone::clone(fault)));
        self.play_and_tell(length, faults, on_begin).await;
    }

    /// The number of this call of `explore`, and its faults.
    fn plan(&self, kinds: &[FaultKind], length: Duration) -> (usize, Vec<Fault>) {
        let mut hosts = Hosts { names: Vec::new(), with_programs: Vec::new() };
        for host in self.all_hosts().iter().filter(|host| host.takes_faults() && host.is_running())
        {
            hosts.names.push(host.name().to_owned());
            hosts.with_programs.extend(host.has_program().then(|| host.name().to_owned()));
        }
        if hosts.names.is_empty() {
            self.world
                .report_mistake("`explore` finds no host that runs anything: start them first");
        }
        let mut schedule = lock(&self.schedule);
        let call = schedule.lengths.len();
        let faults: Vec<_> = match &schedule.replacement {
            Some(all) => all.iter().filter(|it| it.0 == call).map(|it| it.1.clone()).collect(),
            None => {
                // The world's generator would make a run with `play` differ from this one.
                let mut rng = Rng::new(hash::words(&[self.world.seed(), call as u64]));
                swarm::schedule(&mut rng, kinds, &hosts, length)
            }
        };
        schedule.lengths.push(length);
        schedule.planned.extend(faults.iter().map(|fault| (call, fault.clone())));
        (call, faults)
    }
}
