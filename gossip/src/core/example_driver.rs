use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::Event;
use gossip::core::quorum::Durable;
use gossip::core::{DATAGRAM_MAX, Node, Now, RejoinSetup};
use gossip::member::StorageId;

/// What the driver needs from its runtime.
trait Runtime {
    fn now(&self) -> Now;
    /// The next datagram that has arrived, and its sender. It does not wait.
    fn receive(&mut self) -> Option<(SocketAddr, Vec<u8>)>;
    fn send(&mut self, to: SocketAddr, datagram: &[u8]);
    fn resolve_seeds(&mut self) -> Vec<SocketAddr>;
    /// Replaces what is on disk, atomically and durably.
    fn save(&mut self, state: &RejoinSetup) -> io::Result<()>;
    /// The `durable` that was saved last.
    fn saved(&self) -> Durable;
    fn random(&mut self) -> [u8; 16];
    fn publish(&mut self, event: Event);
}

/// Runs one round of the loop. Call it again when a datagram arrives, after a command, and at the
/// time that it returns. It returns `None` when the node has stopped.
fn run_round(node: &mut Node, runtime: &mut impl Runtime) -> io::Result<Option<Duration>> {
    while let Some((from, datagram)) = runtime.receive() {
        node.handle_datagram(runtime.now(), from, &datagram);
    }
    node.handle_timeout(runtime.now());
    if node.poll_seed_refresh() {
        node.set_seeds(runtime.now(), runtime.resolve_seeds());
    }
    drain(node, runtime);
    while let Some(rejoin) = node.poll_rejoin(runtime.now().boot) {
        let mut storage = node.identity().storage;
        let mut durable = runtime.saved();
        if node.is_rolled_back() {
            storage = StorageId(runtime.random());
            durable = Durable { view: durable.view, ..Durable::default() };
        }
        let incarnation = durable.begins_at(rejoin.highest.next());
        let setup = RejoinSetup { incarnation, storage, durable };
        runtime.save(&setup)?;
        node.rejoin(runtime.now(), setup);
        node.set_seeds(runtime.now(), runtime.resolve_seeds());
        drain(node, runtime);
    }
    Ok(node.poll_timeout())
}

/// Acts on the node's output: writes, datagrams and events.
fn drain(node: &mut Node, runtime: &mut impl Runtime) {
    while let Some(durable) = node.poll_write().cloned() {
        let (incarnation, storage) = (node.identity().incarnation, node.identity().storage);
        let saved = runtime.save(&RejoinSetup { incarnation, storage, durable });
        node.handle_written(runtime.now(), saved.is_ok());
    }
    let mut buf = [0; DATAGRAM_MAX];
    while let Some(transmit) = node.poll_transmit(&mut buf) {
        runtime.send(transmit.to, &buf[..transmit.len]);
    }
    while let Some(event) = node.poll_event() {
        runtime.publish(event);
    }
}
