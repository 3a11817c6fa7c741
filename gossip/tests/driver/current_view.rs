//! A node that has started or rejoined answers only from a current view, on virtual time.

use std::time::Duration;

use gossip::testing::{Host, Network, Outcome};
use gossip::{Builder, Event, Verdict};
use tokio::time::{sleep, timeout};

use crate::common::{NAMES, id};

const MS: Duration = Duration::from_millis(1);

fn builder(host: &Host, has_disk: bool) -> Builder {
    let builder = host.builder().voters(NAMES);
    if has_disk { builder.data_dir("data") } else { builder }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_has_missed_a_grant_does_not_call_the_lease_free() -> Outcome {
    for (seed, has_disk, restarts) in
        [(1, false, true), (2, true, true), (3, false, false), (4, true, false)]
    {
        let network = Network::new(seed);
        network.set_delay(MS..=2 * MS);
        let (voters, host) = (network.start_cluster(3).await?, network.host("worker"));
        let mut worker = builder(&host, has_disk).start().await?;
        sleep(3_000 * MS).await;
        host.pause();
        for _ in 0..12 {
            voters[0].acquire("other").await?.release().await;
        }
        let _lease = voters[0].acquire("job").await?;
        sleep(3_000 * MS).await;
        if restarts {
            host.restart();
            worker = builder(&host, has_disk).start().await?;
        } else {
            host.resume();
        }

        let watch = worker.watch_holder("job").await?;
        for _ in 0..2_000 {
            if worker.has_current_view() || (worker.has_joined() && !worker.is_cut_off()) {
                assert!(watch.current().is_some(), "seed {seed}");
                assert!(worker.holder("job").await?.is_some(), "seed {seed}");
            }
            sleep(MS).await;
        }
        assert!(worker.has_current_view() && !worker.is_cut_off(), "seed {seed}");
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_rejoin_without_a_disk_does_not_take_back_a_verdict() -> Outcome {
    let network = Network::new(1);
    let _voters = network.start_cluster(3).await?;
    let (host, victim) = (network.host("worker"), network.host("victim"));
    let (worker, _victim) = (builder(&host, false).start().await?, victim.builder().start().await?);
    sleep(3_000 * MS).await;
    victim.crash();
    sleep(3_000 * MS).await;
    let (dead, before) = (worker.verdict(&id("victim")).await?, worker.identity().await?);
    assert!(matches!(dead, Verdict::Dead { .. }), "{dead}");

    let (mut events, mut verdicts) = (worker.events(), Vec::new());
    host.pause();
    sleep(3_000 * MS).await;
    host.resume();
    while let Ok(Some(event)) = timeout(3_000 * MS, events.next()).await {
        if let Event::Verdict { id: name, verdict, .. } = event
            && name == id("victim")
        {
            verdicts.push(verdict);
        }
    }
    // The first stream of events begins at the node's start.
    let mut since_death = verdicts.iter().skip_while(|verdict| **verdict != dead).peekable();
    assert!(since_death.peek().is_some() && since_death.all(|it| *it == dead), "{verdicts:?}");
    assert!(worker.identity().await?.incarnation > before.incarnation);
    Ok(())
}
