//! Streams can be as unkind as TCP, and the search finds the code that forgets it.

use std::io::ErrorKind;

use gossip::testing::{Fault, FaultKind, Network, Outcome, search};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::time::{sleep, timeout};

use super::SECOND;
use super::sockets::{connection, stalls};

/// Runs `test` while `faults` are played.
async fn during(faults: impl Future<Output = ()>, test: impl Future<Output = Outcome>) -> Outcome {
    tokio::select! {
        biased;
        () = faults => Err("the test has outlasted its faults".into()),
        outcome = test => outcome,
    }
}

/// The calls that the search prints for the first failure.
async fn replay_of(test: impl AsyncFn(&Network) -> Outcome) -> String {
    search(0..20, test).await.expect_err("a seed fails").replay.expect("it has faults")
}

#[tokio::test(start_paused = true)]
async fn a_half_open_stream_is_reset_only_after_a_write() -> Outcome {
    let network = Network::new(1);
    let (mut client, _server) = connection(&network).await;
    network.play(SECOND, [Fault::half_open_streams(), Fault::crash("n2")]).await;
    network.host("n2").restart();
    assert!(stalls(&mut client).await);
    client.write_u8(1).await?;
    assert_eq!(client.read_u8().await.map_err(|it| it.kind()), Err(ErrorKind::ConnectionReset));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn bytes_on_their_way_and_a_full_buffer_draw_a_reset() -> Outcome {
    for (len, at_ms) in [(1, 0), (65_536, 100)] {
        let network = Network::new(1);
        let (mut client, _server) = connection(&network).await;
        client.write_all(&vec![0; len]).await?;
        network.play(SECOND, [Fault::half_open_streams(), Fault::crash("n2").at_ms(at_ms)]).await;
        assert_eq!(client.read_u8().await.map_err(|it| it.kind()), Err(ErrorKind::ConnectionReset));
    }
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_cut_stalls_the_other_direction_only_during_two_way_stalls() -> Outcome {
    let network = Network::new(1);
    let (mut client, mut server) = connection(&network).await;
    network.cut("n2", "n1");
    let overlapping = [Fault::two_way_stalls(), Fault::two_way_stalls().for_ms(90_000)];
    during(network.play(90 * SECOND, overlapping), async {
        client.write_u8(7).await?;
        assert!(stalls(&mut server).await);
        Ok(())
    })
    .await?;
    assert_eq!(server.read_u8().await?, 7);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn split_streams_have_short_reads_and_writes_and_lose_nothing() -> Outcome {
    let network = Network::new(1);
    let (mut client, mut server) = connection(&network).await;
    during(network.play(SECOND, [Fault::split_streams()]), async {
        let (sent, mut short_writes, mut short_reads) = (*b"a request", 0, 0);
        for _ in 0..20 {
            let written = client.write(&sent).await?;
            client.write_all(&sent[written..]).await?;
            sleep(SECOND / 100).await;
            let mut received = [0; 9];
            let read = server.read(&mut received).await?;
            server.read_exact(&mut received[read..]).await?;
            assert_eq!(received, sent);
            short_writes += u32::from(written < sent.len());
            short_reads += u32::from(read < sent.len());
        }
        assert!(short_writes > 0 && short_reads > 0);
        Ok(())
    })
    .await
}

#[tokio::test(start_paused = true)]
async fn the_search_finds_a_read_without_a_timeout() {
    let replay = replay_of(async |network| {
        let (mut client, server) = connection(network).await;
        network.host("n2").run(|_| std::future::pending());
        network.explore(FaultKind::ALL, 30 * SECOND).await;
        drop(server);
        if stalls(&mut client).await { Err("the client hangs".into()) } else { Ok(()) }
    })
    .await;
    assert!(replay.contains("half_open_streams()") && replay.contains("crash("), "{replay}");
    assert_eq!(replay.matches("Fault::").count(), 2, "{replay}");
}

#[tokio::test(start_paused = true)]
async fn the_search_finds_a_read_that_expects_a_whole_message() {
    let replay = replay_of(async |network| {
        let (mut client, mut server) = connection(network).await;
        during(network.explore(FaultKind::ALL, 90 * SECOND), async {
            client.write_all(b"ping").await?;
            if server.read(&mut [0; 4]).await? < 4 { Err("a part".into()) } else { Ok(()) }
        })
        .await
    })
    .await;
    assert!(replay.contains("split_streams()"), "{replay}");
}

#[tokio::test(start_paused = true)]
async fn the_search_stalls_streams_both_ways() {
    let replay = replay_of(async |network| {
        let (mut client, mut server) = connection(network).await;
        network.cut("n2", "n1");
        during(network.explore(&[FaultKind::Cut], SECOND), async {
            client.write_u8(1).await?;
            timeout(SECOND / 100, server.read_u8()).await??;
            Ok(())
        })
        .await
    })
    .await;
    assert!(replay.contains("two_way_stalls()"), "{replay}");
}
