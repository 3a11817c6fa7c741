//! Tests that a session ends even if something blocks it.
#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

use std::future::{Future, poll_fn, ready};
use std::io::{self, Write};
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use gossip::Node;
use gossip::faults::LinkFaults;
use gossip::report::Report;
use tokio::sync::mpsc;

use super::command::Command;
use super::output::Printer;
use super::{Inputs, Session};

/// A pipe that stays full until the other end of the channel is dropped.
struct Full(std::sync::mpsc::Receiver<()>);

impl Write for Full {
    fn write(&mut self, _: &[u8]) -> io::Result<usize> {
        _ = self.0.recv();
        Err(io::ErrorKind::BrokenPipe.into())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn session(node: Node) -> Session {
    let (error_sender, errors) = mpsc::channel(1);
    Session {
        node,
        faults: LinkFaults::new(1),
        printer: Printer::start(io::sink()),
        opinions: false,
        workers: None,
        write_to: None,
        writing: Arc::default(),
        error_sender,
        errors,
        quitting: false,
    }
}

#[tokio::test(start_paused = true)]
async fn a_lease_is_given_back_only_when_no_write_is_under_way() {
    let network = gossip::testing::Network::new(1);
    let mut session = session(network.host("n1").builder().start().await.expect("starts"));
    let writing = session.writing.clone();
    let write = writing.lock().await;
    let mut release = pin!(session.on_line("release lock"));
    assert!(
        tokio::time::timeout(Duration::from_millis(100), &mut release).await.is_err(),
        "it waits"
    );
    drop(write);
    release.await;
}

#[tokio::test]
async fn a_stalled_reader_cannot_keep_the_node_from_ending() {
    let (_reader, full) = std::sync::mpsc::channel();
    let mut printer = Printer::start(Full(full));
    printer.print(Report::help(Command::HELP));
    printer.finish(ready(())).await;
}

#[test]
fn signals_are_heard_while_the_node_does_not_answer() {
    let runtime =
        || tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let stopped = runtime();
    let node = stopped.block_on(Node::builder("test", "n1").start()).expect("starts");
    // From here on the node's task does not run, because its runtime is not driven.
    runtime().block_on(async {
        let (ask, mut asked) = mpsc::channel(3);
        let (say, commands) = mpsc::channel(1);
        let inputs = Inputs {
            events: node.events(),
            writes: mpsc::channel(1).1,
            pool: None,
            commands,
            commands_open: true,
            exit_with_commands: false,
        };
        let session = session(node);
        let mut live = pin!(session.run(inputs, async || _ = asked.recv().await));
        say.send("members".to_owned()).await.expect("open");
        assert!(poll_fn(|cx| Poll::Ready(live.as_mut().poll(cx).is_pending())).await);
        assert_eq!(say.capacity(), 1, "it waits for the answer");

        // The first signal asks the node to leave, the second to stop without leaving, and the
        // third not to wait even for that.
        for _ in 0..3 {
            ask.send(()).await.expect("open");
        }
        tokio::time::timeout(Duration::from_secs(30), live).await.expect("it ends");
    });
}
