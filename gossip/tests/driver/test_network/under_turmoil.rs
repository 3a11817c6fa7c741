//! Nodes on the hosts of a turmoil simulation.

use std::time::Duration;

use gossip::testing::turmoil::TurmoilHost;
use gossip::{Builder, Node};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use turmoil::net::{TcpListener, TcpStream};

const NAMES: [&str; 3] = ["n1", "n2", "n3"];

fn builder(host: &TurmoilHost, name: &str) -> Builder {
    host.attach(Node::builder("test", name).seeds(NAMES.map(|name| format!("{name}:7000"))))
}

/// The leader tells each caller its token, over turmoil's TCP.
async fn lead(builder: Builder) -> turmoil::Result {
    let node = builder.voters(NAMES).data_dir("data").start().await?;
    loop {
        let lease = node.acquire("leader").await?;
        let listener = TcpListener::bind("0.0.0.0:80").await?;
        let serve = async {
            while let Ok((mut caller, _)) = listener.accept().await {
                _ = caller.write_u64(lease.token().get()).await;
            }
        };
        tokio::select! { biased; _ = lease.expired() => {}, () = serve => {} }
    }
}

/// Asks the members who leads, and the leader for its token.
fn ask_leader(sim: &mut turmoil::Sim<'_>, client: &'static str) -> (String, u64) {
    let (answer, answered) = std::sync::mpsc::channel();
    sim.client(client, async move {
        let node = builder(&TurmoilHost::new(client, 1), client).start().await?;
        // This node relays probes across a partition, so the voters take five seconds to decide.
        tokio::time::sleep(Duration::from_secs(10)).await;
        let leader = node.holder("leader").await?.ok_or("no leader")?.id().to_string();
        let token = TcpStream::connect((leader.as_str(), 80)).await?.read_u64().await?;
        node.leave().await?;
        Ok(answer.send((leader, token))?)
    });
    sim.run().expect("no host fails");
    answered.recv().expect("an answer")
}

#[test]
fn the_lease_follows_partitions_and_crashes_and_disks_survive_them() {
    let mut sim = turmoil::Builder::new()
        .rng_seed(1)
        .max_message_latency(Duration::from_millis(5))
        .simulation_duration(Duration::from_mins(1))
        .build();
    for name in NAMES {
        let host = TurmoilHost::new(name, 1);
        sim.host(name, move || lead(builder(&host, name)));
    }
    let (first, first_token) = ask_leader(&mut sim, "c1");

    for other in NAMES.into_iter().filter(|other| *other != first) {
        sim.partition(&*first, other);
    }
    let (second, second_token) = ask_leader(&mut sim, "c2");
    assert!(second != first && second_token > first_token);

    // Without their disks, the voters could not go on counting.
    for name in NAMES {
        if name != first {
            sim.repair(&*first, name);
        }
        sim.crash(name);
    }
    NAMES.into_iter().for_each(|name| sim.bounce(name));
    assert!(ask_leader(&mut sim, "c3").1 > second_token);
}

#[test]
fn a_host_whose_disk_was_erased_gets_a_new_storage_id() {
    let mut sim = turmoil::Builder::new().rng_seed(1).build();
    let (host, (started, storage_ids)) = (TurmoilHost::new("n1", 1), std::sync::mpsc::channel());
    let disk = host.clone();
    sim.host("n1", move || {
        let (builder, started) = (host.attach(Node::builder("test", "n1")), started.clone());
        async move {
            let node = builder.data_dir("data").start().await?;
            started.send(node.identity().await?.storage)?;
            std::future::pending().await
        }
    });
    let [first, second, third] = [false, true, false].map(|erases| {
        (0..100).for_each(|_| _ = sim.step().expect("no host fails"));
        sim.crash("n1");
        if erases {
            disk.erase_disk();
        }
        sim.bounce("n1");
        storage_ids.try_recv().expect("the node has started")
    });
    assert!(first == second && second != third);
}
