//! Lists of faults: how they are chosen, played and reported.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use gossip::lease::LeaseWait;
use gossip::testing::{
    Failure, Fault, FaultKind, Moment, Network, Outcome, Target, check_seeds, search,
};
use tokio::time::{Instant, sleep};

use super::SECOND;

/// The lines of a run that ends in an error.
async fn timeline(test: impl AsyncFn(&Network) -> Outcome) -> Vec<String> {
    let failing = async |network: &Network| test(network).await.and(Err("the end".into()));
    let Failure { reason, timeline, .. } = search([1], failing).await.expect_err("it fails");
    assert_eq!(reason, "the end");
    timeline.iter().map(|line| line.trim().to_owned()).collect()
}

fn run_idle_programs(network: &Network) {
    for host in network.hosts(3) {
        host.run(|_| std::future::pending());
    }
}

#[tokio::test(start_paused = true)]
async fn overlapping_faults_last_until_the_last_has_ended() {
    let lines = timeline(async |network| {
        run_idle_programs(network);
        let faults = [
            Fault::pause("n1").for_ms(200),
            Fault::pause("n1").at_ms(100).for_ms(200),
            Fault::isolate("n2").at_ms(400).for_ms(200),
            Fault::cut("n2", "n3").at_ms(500).for_ms(u64::MAX),
        ];
        let look = async {
            sleep(SECOND * 7 / 10).await;
            assert!(network.is_cut("n2", "n3") && !network.is_cut("n3", "n2"));
        };
        tokio::join!(network.play(SECOND, faults), look);
        assert!(!network.is_cut("n2", "n3"));
        Ok(())
    });
    assert_eq!(lines.await[..2], ["0.000 s  n1: is paused", "0.300 s  n1: resumes"]);
}

#[tokio::test(start_paused = true)]
async fn an_aimed_pause_takes_the_holder_after_its_check_and_ends_after_the_next_grant() -> Outcome
{
    let network = Network::new(1);
    let nodes = network.start_cluster(3).await?;
    let (lease, gaps) = (nodes[1].acquire("leader").await?, Arc::new(Mutex::new(Vec::new())));
    let noted = gaps.clone();
    network.host("n2").spawn(async move {
        while lease.check().is_ok() {
            let checked = Instant::now();
            tokio::task::yield_now().await;
            noted.lock().expect("not poisoned").push((checked, Instant::now()));
            sleep(SECOND / 10).await;
        }
        Ok(())
    });
    let fault = Fault::pause(Target::Holder).at_ms(250).after(Moment::Check);
    let next = async { (nodes[2].acquire("leader").await, Instant::now()) };
    let ((), (_lease, granted)) =
        tokio::join!(network.play(10 * SECOND, [fault.for_ms(9000).until_grant_ms(7)]), next);
    let gaps = gaps.lock().expect("not poisoned");
    assert!(gaps[..3].iter().all(|(checked, acted)| checked == acted), "{gaps:?}");
    assert_eq!((gaps.len(), gaps[3].1), (4, granted + Duration::from_millis(7)));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_worker_check_is_a_peek_if_there_are_any_and_counts_as_a_check() -> Outcome {
    use Moment::{Check, WorkerCheck};
    // The steps are 100 ms apart, and every fourth may peek.
    for (moment, peeks, at_ms, paused_at) in [
        (WorkerCheck, true, 150, 4),
        (WorkerCheck, false, 150, 2),
        (Check, true, 150, 2),
        (Check, true, 350, 4),
    ] {
        let network = Network::new(1);
        let nodes = network.start_cluster(1).await?;
        let lease = nodes[0].acquire("leader").await?;
        let (steps, last_step) = tokio::sync::watch::channel(0);
        network.host("n1").spawn(async move {
            for step in 0..10 {
                steps.send_replace(step);
                _ = if peeks && step % 4 == 0 { lease.peek() } else { lease.check().ok() };
                sleep(SECOND / 10).await;
            }
            Ok(())
        });
        network.play(SECOND, [Fault::pause("n1").at_ms(at_ms).after(moment)]).await;
        assert_eq!(*last_step.borrow(), paused_at, "{moment:?} at {at_ms} ms, peeks: {peeks}");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_takeover_of_one_lease_is_its_next_grant() -> Outcome {
    let network = Network::new(1);
    let nodes = network.start_cluster(3).await?;
    let _first = nodes[0].acquire("leader").await?;
    let first_after_pause = network.host("n1").spawn(async { Ok(()) });
    let ((), (_second, granted), (_, resumed)) = tokio::join!(
        network.play(5 * SECOND, [Fault::pause("n1").for_ms(4000).until_takeover_ms(7)]),
        async { (nodes[1].acquire("leader").await, Instant::now()) },
        async { (first_after_pause.finished().await, Instant::now()) },
    );
    assert_eq!(resumed, granted + Duration::from_millis(7));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_failure_prints_the_call_that_plays_its_fewest_faults() {
    let found = search(0..20, async |network| {
        // The bug needs two hosts to be down together.
        let running = Arc::new(());
        for host in network.hosts(3) {
            let running = Arc::downgrade(&running);
            host.run(move |_| {
                let held = running.upgrade();
                async move {
                    let _held = held;
                    std::future::pending().await
                }
            });
        }
        let watch = async {
            while Arc::strong_count(&running) > 2 {
                sleep(SECOND / 100).await;
            }
        };
        tokio::select! {
            biased;
            () = network.explore(FaultKind::ALL, 30 * SECOND) => Ok(()),
            () = watch => Err("two are down".into()),
        }
    });
    let failure = found.await.expect_err("two hosts crash together");
    let [one, other] = &failure.faults[..] else { panic!("{failure}") };
    let code = format!(
        "network.play(Duration::from_millis(30000), [\n    {one},\n    {other},\n]).await;"
    );
    assert!(failure.to_string().ends_with(&code), "{failure}");
    assert!(one.to_string().starts_with("Fault::crash(\"n"), "{one}");
}

#[test]
fn a_fault_prints_as_the_calls_that_make_it() {
    macro_rules! same {
        ($($fault:expr),*) => {$(
            let code: String = stringify!($fault).split_whitespace().collect();
            assert_eq!($fault.to_string().replace(' ', ""), code);
        )*};
    }
    same!(
        Fault::pause(Target::Holder).at_ms(1).after(Moment::Grant).delay_ms(2).for_ms(3),
        Fault::crash("n\"1").at_ms(1).after(Moment::Send).for_ms(3).until_grant_ms(0),
        Fault::isolate("n1").at_ms(1).for_ms(3),
        Fault::partition(&["n1", "n2"]).at_ms(1).for_ms(3),
        Fault::cut("n1", "n2").at_ms(1).for_ms(3),
        Fault::loss(30).at_ms(1).for_ms(3),
        Fault::delay(20).at_ms(1).for_ms(3),
        Fault::clock_step("n1", -5).at_ms(1).for_ms(3),
        Fault::clock_drift("n1", 200).at_ms(1).for_ms(3),
        Fault::pause("n1").at_ms(1).for_ms(3).until_takeover_ms(2),
        Fault::half_open_streams().at_ms(1).for_ms(3),
        Fault::two_way_stalls().at_ms(1).for_ms(3),
        Fault::split_streams().at_ms(1).for_ms(3),
        Fault::store_outage().at_ms(1).for_ms(3)
    );
}

#[tokio::test(start_paused = true)]
async fn a_spared_or_stopped_host_is_never_hit_and_one_without_a_program_never_crashes() {
    let failure = check_seeds([1], async |network| {
        run_idle_programs(network);
        network.host("n1").spare();
        network.host("n4").spawn(std::future::pending());
        network.host("n3").crash();
        for _ in 0..10 {
            network.explore(&[FaultKind::Pause, FaultKind::Crash], 30 * SECOND).await;
        }
        Err("the end".into())
    });
    let report = failure.await.expect_err("it fails").to_string();
    assert!(report.contains("n2: crashes") && report.contains("n4: is paused"), "{report}");
    assert!(!report.contains("n1:") && !report.contains("n4: crashes"), "{report}");
    assert_eq!(report.matches("n3:").count(), 1, "{report}");
}

#[tokio::test(start_paused = true)]
async fn both_sides_of_a_partition_reach_a_spared_host() {
    let network = Network::new(1);
    run_idle_programs(&network);
    network.host("n3").spare();
    let look = async {
        sleep(SECOND / 2).await;
        assert!(network.is_cut("n1", "n2") && !network.is_cut("n1", "n3"));
    };
    tokio::join!(network.play(SECOND, [Fault::isolate("n1")]), look);
}

#[tokio::test(start_paused = true)]
async fn without_leases_and_sockets_an_aimed_fault_happens_all_the_same() {
    let lines = timeline(async |network| {
        run_idle_programs(network);
        network.play(SECOND, [Fault::pause(Target::Holder).at_ms(1).after(Moment::Check)]).await;
        Ok(())
    });
    assert_eq!(lines.await[0], "0.001 s  n2: is paused");
}

#[tokio::test(start_paused = true)]
async fn a_failure_that_does_not_repeat_says_so() {
    let has_failed = AtomicBool::new(false);
    let found = search([1], async |network| {
        run_idle_programs(network);
        network.explore(FaultKind::ALL, 60 * SECOND).await;
        if has_failed.swap(true, Ordering::Relaxed) { Ok(()) } else { Err("once".into()) }
    });
    assert!(found.await.expect_err("it fails").reason.starts_with("once (and then passed"));
}

#[tokio::test(start_paused = true)]
async fn seeds_vary_the_order_of_tasks_that_are_ready_together() -> Result<(), Failure> {
    let orders = Mutex::new(BTreeSet::new());
    search(0..50, async |network| {
        let order = Arc::new(Mutex::new(Vec::new()));
        for (index, host) in network.hosts(3).into_iter().enumerate() {
            let order = order.clone();
            host.spawn(async move {
                sleep(SECOND).await;
                order.lock().expect("not poisoned").push(index);
                Ok(())
            });
        }
        sleep(2 * SECOND).await;
        orders.lock().expect("not poisoned").insert(order.lock().expect("not poisoned").clone());
        Ok(())
    })
    .await?;
    assert_eq!(orders.into_inner().expect("not poisoned").len(), 6);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn the_report_keeps_a_fault_among_128_grants_and_why_waiting_names_the_full_table() {
    let lines = timeline(async |network| {
        let nodes = network.start_cluster(3).await?;
        network.host("n1").set_clock_drift(1);
        let mut held = Vec::new();
        for shard in 0..128 {
            held.push(nodes[1].acquire(format!("shard/{shard}")).await?);
        }
        assert_eq!(nodes[1].why_waiting("one more").await?, Some(LeaseWait::Full));
        assert_eq!(nodes[1].why_waiting("shard/1").await?, None);
        Ok(())
    });
    let lines = lines.await;
    assert!(lines.len() == 31 && lines[0].ends_with("n1: its clocks drift by 1 ppm"), "{lines:?}");
}

#[tokio::test(start_paused = true)]
async fn a_cluster_without_voters_starts_with_complete_pools() -> Outcome {
    let network = Network::new(1);
    for node in network.start_cluster_without_voters(12).await? {
        assert_eq!((node.workers().await?.len(), node.view().await?), (11, None));
    }
    Ok(())
}

/// A user may have recorded a seed because of the faults that it plays.
#[tokio::test(start_paused = true)]
async fn a_seed_keeps_its_random_faults() {
    let failure = check_seeds([1], async |network| {
        run_idle_programs(network);
        network.random_faults(FaultKind::ALL, 12 * SECOND).await;
        Err("the end".into())
    });
    let timeline = failure.await.expect_err("it fails").timeline;
    assert_eq!(
        timeline,
        [
            "   2.160 s  loss of 17 %",
            "   3.555 s  loss of 0 %",
            "   5.218 s  store is down",
            "   6.189 s  link from n2 to n3 cut",
            "   6.300 s  store is back",
            "   7.955 s  link from n2 to n3 repaired",
            "   8.097 s  delay of 0ns to 248ms",
            "   9.824 s  delay ends",
            "  10.120 s  n2: is paused",
            "  11.417 s  n1 cut off from the others",
            "  12.000 s  n2: resumes",
            "  12.000 s  partition ends"
        ]
    );
}
