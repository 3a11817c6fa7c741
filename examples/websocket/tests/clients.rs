//! Runs the server as a process, with real clients that crash, stall and reconnect.
#![cfg(unix)]
#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

use futures_util::{SinkExt, StreamExt};
use rustix::process::{Pid, Signal, kill_process};
use std::io::{BufRead, BufReader};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::time::Duration;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::time::{self, Instant};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::Message;

const SECOND: Duration = Duration::from_secs(1);

struct Server {
    process: Child,
    address: String,
    output: BufReader<ChildStdout>,
}

impl Server {
    fn start() -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_websocket-server"));
        let mut process = command.arg("127.0.0.1:0").stdout(Stdio::piped()).spawn().unwrap();
        let output = BufReader::new(process.stdout.take().unwrap());
        let mut server = Self { process, address: String::new(), output };
        server.address = server.line().trim_start_matches("listening on ").to_owned();
        server
    }

    fn line(&mut self) -> String {
        let mut line = String::new();
        self.output.read_line(&mut line).unwrap();
        line.trim_end().to_owned()
    }

    fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.process), signal).unwrap();
    }

    async fn connect(&self) -> Client {
        let stream = TcpStream::connect(&self.address).await.unwrap();
        let url = format!("ws://{}", self.address);
        Client(tokio_tungstenite::client_async(url, stream).await.unwrap().0)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
    }
}

struct Client(WebSocketStream<TcpStream>);

impl Client {
    /// Sends a request, and expects the reply. The library answers the pings that it reads
    /// meanwhile.
    async fn talk(&mut self) {
        self.0.send(Message::text("hello")).await.unwrap();
        assert_eq!(self.reply().await, Message::text("hello"));
    }

    async fn reply(&mut self) -> Message {
        loop {
            match self.0.next().await.unwrap().unwrap() {
                Message::Ping(_) => self.0.flush().await.unwrap(),
                reply => return reply,
            }
        }
    }
}

#[tokio::test]
#[ignore = "costly: .ci/costly runs it"]
async fn only_the_client_that_stays_silent_is_disconnected_and_it_can_reconnect() {
    let mut server = Server::start();
    let (mut steady, mut stalling) = (server.connect().await, server.connect().await);
    let mut silent = server.connect().await;
    let last_message = Instant::now();
    silent.talk().await;

    let others = async {
        for round in 0..30 {
            steady.talk().await;
            if !(2..4).contains(&round) {
                stalling.talk().await;
            }
            time::sleep(SECOND * 2).await;
        }
    };
    let mut sink = tokio::io::sink();
    tokio::select! {
        () = others => panic!("the silent client is still connected"),
        // It reads the bytes of the pings, and answers none.
        _ = tokio::io::copy(silent.0.get_mut(), &mut sink) => {}
    }
    assert!(last_message.elapsed() >= SECOND * 15, "a new set waits for `timeout_max`");
    assert!(server.line().ends_with("is disconnected: it has stopped responding"));

    let mut returned = server.connect().await;
    returned.talk().await;
    stalling.talk().await;
    // The host of a killed process closes its connections.
    drop(returned);
    assert!(server.line().contains("is disconnected"));
    steady.0.close(None).await.unwrap();
    assert!(server.line().ends_with("has left"));
}

#[tokio::test]
#[ignore = "costly: .ci/costly runs it"]
async fn a_pause_of_the_server_disconnects_no_client() {
    let server = Server::start();
    let mut client = server.connect().await;
    client.talk().await;
    server.signal(Signal::STOP);
    time::sleep(SECOND * 16).await;
    server.signal(Signal::CONT);
    // Like any live client, it answers the pings that follow.
    time::timeout(SECOND * 3, client.reply()).await.expect_err("the server sends only pings");
    client.talk().await;
}

#[tokio::test]
#[ignore = "costly: .ci/costly runs it"]
async fn one_message_may_take_longer_than_the_timeout() {
    let server = Server::start();
    let mut client = server.connect().await;
    // The header of a binary frame of 18 bytes, with a mask of zeros.
    client.0.get_mut().write_all(&[0x82, 0x80 + 18, 0, 0, 0, 0]).await.unwrap();
    for _ in 0..18 {
        time::sleep(SECOND).await;
        client.0.get_mut().write_all(b"x").await.unwrap();
    }
    assert_eq!(client.reply().await, Message::binary(vec![b'x'; 18]));
}

/// The page sets no timer, so it does not matter how seldom a hidden tab would run one.
#[test]
#[ignore = "costly: .ci/costly runs it"]
fn a_browser_stays_connected_although_its_page_sends_nothing() {
    let Some(browser) = browser::Browser::start() else { return };
    let server = Server::start();
    // A browser lets only local pages connect to a local server.
    let page = tempfile::Builder::new().suffix(".html").tempfile().unwrap();
    browser.open(&format!("file://{}", page.path().display()));
    _ = browser.run(&format!(
        "window.socket = new WebSocket('ws://{}'); socket.onmessage = it => window.reply = it.data",
        server.address
    ));
    browser.wait_until("socket.readyState === WebSocket.OPEN");
    std::thread::sleep(SECOND * 17);
    _ = browser.run("socket.send('hello')");
    browser.wait_until("window.reply === 'hello'");
}

#[test]
fn the_guide_shows_this_program() {
    let (_, program) = include_str!("../src/main.rs").split_once("\n\n").unwrap();
    assert!(include_str!("../../../docs/how-to/watch-connections.md").contains(program));
}
