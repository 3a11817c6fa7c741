//! The application's streams and datagrams suffer the network's faults.

use std::convert::Infallible;
use std::io::ErrorKind;
use std::time::Duration;

use gossip::testing::{Network, Outcome, TcpStream};
use http_body_util::{BodyExt as _, Full};
use hyper::body::Bytes;
use hyper::service::service_fn;
use hyper::{Request, Response};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::time::{Instant, sleep, timeout};

use super::SECOND;

/// The ends of a connection from n1 to n2.
pub(super) async fn connection(network: &Network) -> (TcpStream, TcpStream) {
    let hosts = network.hosts(2);
    let mut listener = hosts[1].tcp_listen(80).expect("the port is free");
    let client = hosts[0].tcp_connect("n2:80").await.expect("it listens");
    let (server, from) = listener.accept().await.expect("it runs");
    assert_eq!((from, client.peer_addr()), (client.local_addr(), listener.local_addr()));
    (client, server)
}

pub(super) async fn stalls(stream: &mut TcpStream) -> bool {
    timeout(60 * SECOND, stream.read_u8()).await.is_err()
}

#[tokio::test(start_paused = true)]
async fn a_stream_stalls_in_a_partition_and_goes_on_after_it() -> Outcome {
    let network = Network::new(1);
    let (mut client, mut server) = connection(&network).await;
    network.partition(&["n1"]);
    assert!(network.is_cut("n1", "n2") && network.is_cut("n2", "n1"));
    client.write_all(b"late").await?;
    drop(client);
    assert!(stalls(&mut server).await);
    assert!(timeout(60 * SECOND, network.host("n1").tcp_connect("n2:80")).await.is_err());

    network.heal();
    assert!(!network.is_cut("n1", "n2"));
    let mut text = String::new();
    server.read_to_string(&mut text).await?;
    assert_eq!(text, "late");
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn bytes_arrive_once_and_in_order_despite_loss_and_delay() -> Outcome {
    let network = Network::new(1);
    let (mut client, mut server) = connection(&network).await;
    network.set_loss(0.5);
    network.set_delay(Duration::ZERO..=SECOND / 10);
    let sent: Vec<u8> = (0..200_000_u32).map(|number| (number % 251) as u8).collect();
    let write = async {
        for chunk in sent.chunks(1000) {
            client.write_all(chunk).await?;
        }
        client.shutdown().await
    };
    let (began, mut received) = (Instant::now(), Vec::new());
    tokio::try_join!(write, server.read_to_end(&mut received))?;
    assert!(received == sent && began.elapsed() > SECOND);
    assert_eq!(client.write_u8(1).await.map_err(|error| error.kind()), Err(ErrorKind::BrokenPipe));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_write_waits_while_64_kib_are_unread() -> Outcome {
    let network = Network::new(1);
    let (mut client, mut server) = connection(&network).await;
    assert_eq!(client.write(&vec![0; 100_000]).await?, 65_536);
    assert!(timeout(60 * SECOND, client.write_u8(1)).await.is_err());
    server.read_exact(&mut [0; 10]).await?;
    assert_eq!(client.write(&[0; 100]).await?, 10);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_crashed_host_is_silent_and_resets_its_streams_when_it_is_back() -> Outcome {
    let network = Network::new(1);
    let (mut client, server) = connection(&network).await;
    let host = network.host("n2");
    host.spawn(async move {
        let _held = server;
        std::future::pending().await
    });
    host.crash();
    client.write_all(b"lost").await?;
    assert!(stalls(&mut client).await, "the destructor has closed the stream");

    host.restart();
    assert_eq!(client.read_u8().await.map_err(|it| it.kind()), Err(ErrorKind::ConnectionReset));
    let refused = network.host("n1").tcp_connect("n2:80").await;
    assert_eq!(refused.map(drop).map_err(|it| it.kind()), Err(ErrorKind::ConnectionRefused));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_paused_host_buffers_what_arrives_whichever_task_has_its_stream() -> Outcome {
    let network = Network::new(1);
    let (mut client, mut server) = connection(&network).await;
    network.host("n2").pause();
    client.write_u8(7).await?;
    let reader = tokio::spawn(async move { server.read_u8().await });
    sleep(60 * SECOND).await;
    assert!(!reader.is_finished());
    network.host("n2").resume();
    assert_eq!(reader.await??, 7);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn datagrams_are_lost_on_a_cut_link() -> Outcome {
    let network = Network::new(1);
    let (one, two) = (network.host("n1").udp_bind(53)?, network.host("n2").udp_bind(53)?);
    network.cut("n1", "n2");
    one.send_to(b"lost", "n2:53").await?;
    network.repair("n1", "n2");
    one.send_to(b"next", two.local_addr()).await?;
    let mut buffer = [0; 4];
    assert_eq!((two.recv_from(&mut buffer).await?, &buffer), ((4, one.local_addr()), b"next"));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_crash_closes_a_datagram_socket_whichever_task_has_it() -> Outcome {
    let network = Network::new(1);
    let host = network.host("n1");
    let old = host.udp_bind(53)?;
    host.restart();
    let new = host.udp_bind(53)?;
    assert!(old.recv_from(&mut [0]).await.is_err() && old.send_to(b"x", "n1:53").await.is_err());
    drop(old);
    new.send_to(b"x", "n1:53").await?;
    assert_eq!(new.recv_from(&mut [0]).await?.0, 1);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_wrong_address_or_a_used_port_is_an_error() -> Outcome {
    let network = Network::new(1);
    let host = network.host("n1");
    for addr in ["n9:80", "n1", "127.0.0.1:80", "n1:http"] {
        let error = host.tcp_connect(addr).await.expect_err("no host has it");
        assert!(error.to_string().contains(addr), "{error}");
    }
    let _listener = host.tcp_listen(80)?;
    assert_eq!(host.tcp_listen(80).map(drop).map_err(|it| it.kind()), Err(ErrorKind::AddrInUse));
    assert!(host.udp_bind(53)?.send_to(&vec![0; 70_000], "n1:53").await.is_err());
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn port_0_picks_a_free_port() -> Outcome {
    let network = Network::new(1);
    let host = network.host("n1");
    let (one, mut other) = (host.tcp_listen(0)?, host.tcp_listen(0)?);
    assert!(one.local_addr().port() != 0 && one.local_addr() != other.local_addr());
    let client = host.tcp_connect(other.local_addr()).await?;
    assert_eq!(other.accept().await?.1, client.local_addr());

    let one = host.udp_bind(0)?;
    let next_in_turn = host.udp_bind(one.local_addr().port() + 2)?;
    let other = host.udp_bind(0)?;
    assert_ne!(other.local_addr(), next_in_turn.local_addr());
    one.send_to(b"x", other.local_addr()).await?;
    assert_eq!(other.recv_from(&mut [0]).await?, (1, one.local_addr()));
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn hyper_runs_on_the_streams() -> Outcome {
    let network = Network::new(1);
    let (client, server) = connection(&network).await;
    let greet = service_fn(async |request: Request<_>| {
        Ok::<_, Infallible>(Response::new(Full::<Bytes>::from(format!("at {}", request.uri()))))
    });
    let serving =
        hyper::server::conn::http1::Builder::new().serve_connection(TokioIo::new(server), greet);
    network.host("n2").spawn(async { Ok(serving.await?) });
    let (mut sender, driving) = hyper::client::conn::http1::handshake(TokioIo::new(client)).await?;
    network.host("n1").spawn(async { Ok(driving.await?) });

    let response = sender.send_request(Request::get("/x").body(Full::<Bytes>::default())?).await?;
    assert_eq!(response.into_body().collect().await?.to_bytes(), "at /x");
    Ok(())
}
