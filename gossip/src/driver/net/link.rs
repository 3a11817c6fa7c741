//! The task's interface to the network: the sockets and, in tests, the fault emulator.

use std::io;
use std::net::SocketAddr;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use super::batch::Batch;
#[cfg(feature = "faults")]
use super::faults::{Direction, Emulator};
use super::heartbeat_filter::Queue;
use super::throttle::{Sender, Throttle};
use super::udp::Udp;
use crate::Counters;

/// The minimum time between warnings about unsent datagrams.
const LOG_INTERVAL: Duration = Duration::from_secs(60);

/// Sends and receives datagrams, and counts those that could not be sent.
#[derive(Debug)]
pub(crate) struct Link {
    socket: Udp,
    /// The [heartbeat socket](super::heartbeat_filter), if any. It is also the [throttle](super::throttle)'s spare socket.
    heartbeats: Option<Udp>,
    #[cfg(feature = "faults")]
    emulator: Option<Emulator>,
    throttle: Throttle,
    send_errors: u64,
    sends_throttled: u64,
    logged: Option<Instant>,
}

impl Link {
    /// `heartbeat_gap` is the longest regular time between two heartbeats of a neighbour.
    pub(crate) fn new(socket: Udp, heartbeats: Option<Udp>, heartbeat_gap: Duration) -> Self {
        Self {
            throttle: Throttle::new(socket.send_capacity(), heartbeat_gap),
            socket,
            heartbeats,
            #[cfg(feature = "faults")]
            emulator: None,
            send_errors: 0,
            sends_throttled: 0,
            logged: None,
        }
    }

    /// Writes the totals of datagrams that could not be sent.
    pub(crate) fn update_counters(&self, counters: &mut Counters) {
        counters.send_errors = self.send_errors;
        counters.sends_throttled = self.sends_throttled;
    }

    #[cfg(feature = "faults")]
    pub(crate) fn set_emulator(&mut self, emulator: Option<Emulator>) {
        self.emulator = emulator;
    }

    /// Ready if there may be something to receive. Otherwise the task is woken when there is.
    pub(crate) fn poll_readable(&self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match (self.socket.poll_readable(cx), &self.heartbeats) {
            (Poll::Pending, Some(heartbeats)) => heartbeats.poll_readable(cx),
            (polled, _) => polled,
        }
    }

    /// Whether heartbeats have a queue of their own.
    pub(crate) fn sorts(&self) -> bool {
        self.heartbeats.is_some()
    }

    /// Whether heartbeats may stay queued for a while, which is true unless faults are being emulated.
    pub(crate) fn can_defer(&self) -> bool {
        #[cfg(feature = "faults")]
        return self.emulator.as_ref().is_none_or(Emulator::is_idle);
        #[cfg(not(feature = "faults"))]
        true
    }

    /// Sets whether the queue of heartbeats wakes the task.
    pub(crate) fn set_watched(&mut self, watched: bool) -> io::Result<()> {
        self.heartbeats.as_mut().map_or(Ok(()), |heartbeats| heartbeats.set_watched(watched))
    }

    /// Receives up to a batch of datagrams. Returns whether the queue is now empty.
    pub(crate) fn receive(&mut self, queue: Queue, batch: &mut Batch) -> io::Result<bool> {
        batch.clear();
        #[cfg(feature = "faults")]
        while batch.len() < Batch::CAPACITY
            && let Some((from, bytes)) = self.arrived(Direction::In)
        {
            batch.put(from, &bytes);
        }
        #[cfg(feature = "faults")]
        if batch.len() > 0 {
            return Ok(false);
        }
        let socket = match (queue, &self.heartbeats) {
            (Queue::Others, _) => &self.socket,
            (Queue::Heartbeats, Some(heartbeats)) => heartbeats,
            (Queue::Heartbeats, None) => return Ok(true),
        };
        let all = match socket.receive(batch) {
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => true,
            received => received?,
        };
        if self.throttle.is_tracking() {
            let now = Instant::now();
            batch.iter().for_each(|(datagram, _)| self.throttle.heard(datagram.from.ip(), now));
        }
        #[cfg(feature = "faults")]
        if let Some(emulator) = &mut self.emulator {
            let received = batch.len();
            batch.retain(|from, bytes| !emulator.take(Direction::In, from, bytes));
            // Datagrams that the emulator has taken may be due at once.
            return Ok(all && batch.len() == received);
        }
        Ok(all)
    }

    /// Sends one datagram, or drops it: a full local buffer is treated like loss in the network.
    pub(crate) fn send(&mut self, to: SocketAddr, bytes: &[u8]) {
        #[cfg(feature = "faults")]
        if self.emulator.as_mut().is_some_and(|e| e.take(Direction::Out, to, bytes)) {
            return;
        }
        self.send_now(to, bytes);
    }

    fn send_now(&mut self, to: SocketAddr, bytes: &[u8]) {
        let socket = |sender| match (sender, &self.heartbeats) {
            (Sender::Spare, Some(spare)) => spare,
            _ => &self.socket,
        };
        let now = Instant::now();
        let sender = self.throttle.route(to.ip(), now, |sender| socket(sender).is_half_full());
        match sender.map(|sender| socket(sender).send(to, bytes)) {
            Some(Ok(_)) => {}
            Some(Err(error)) => {
                self.send_errors += 1;
                if self.may_log(now) {
                    tracing::warn!(%to, %error, count = self.send_errors, "gossip.send_failed");
                }
            }
            None => {
                self.sends_throttled += 1;
                if self.may_log(now) {
                    let advice = "the send buffer is filling up, probably with datagrams for dead hosts: raise net.core.wmem_max";
                    tracing::warn!(%to, count = self.sends_throttled, advice, "gossip.sends_throttled");
                }
            }
        }
    }

    fn may_log(&mut self, now: Instant) -> bool {
        let may = self.logged.is_none_or(|at| now.duration_since(at) >= LOG_INTERVAL);
        if may {
            self.logged = Some(now);
        }
        may
    }

    /// Sends the datagrams that the emulator has delayed until now.
    pub(crate) fn flush(&mut self) {
        #[cfg(feature = "faults")]
        while let Some((to, bytes)) = self.arrived(Direction::Out) {
            self.send_now(to, &bytes);
        }
    }

    /// The next datagram that the emulator has delayed until now.
    #[cfg(feature = "faults")]
    fn arrived(&mut self, direction: Direction) -> Option<(SocketAddr, Vec<u8>)> {
        let emulator = self.emulator.as_mut().filter(|e| !e.is_idle())?;
        emulator.poll(direction, Instant::now())
    }

    /// When the next datagram in the emulator is due.
    pub(crate) fn due(&self) -> Option<Instant> {
        #[cfg(feature = "faults")]
        return self.emulator.as_ref().and_then(Emulator::due);
        #[cfg(not(feature = "faults"))]
        None
    }
}

#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests {
    use std::io::Write as _;
    use std::net::UdpSocket;
    use std::process::Command;

    use super::*;
    use crate::driver::net::heartbeat_filter;
    use crate::driver::net::socket::{SocketOptions, open};

    /// Set in the copy of the test that runs in a network namespace.
    const INSIDE: &str = "GOSSIP_TEST_IN_NAMESPACE";
    /// A network on which no other host answers ARP.
    const NETWORK: &str = "ip link set lo up && ip link add near type veth peer name far \
                           && ip addr add 10.81.0.1/24 dev near && ip link set near up && ip link set far up";

    /// Runs the current test again in a network namespace of its own.
    fn run_in_namespace() {
        let unshare = |script: &str| {
            let mut command = Command::new("unshare");
            command.args(["--map-root-user", "--net", "sh", "-c", script]);
            command
        };
        if !unshare(NETWORK).output().is_ok_and(|output| output.status.success()) {
            // The test harness would capture the output of `eprintln!`.
            _ = io::stderr()
                .write_all(b"\nSKIPPED: dead hosts on the LAN. Needs iproute2 and user namespaces.\n");
            return;
        }
        let output = unshare(&format!(r#"{NETWORK} && exec "$0" --exact "$1""#))
            .arg(std::env::current_exe().expect("this program"))
            .arg(std::thread::current().name().expect("the name of the test"))
            .env(INSIDE, "1")
            .output()
            .expect("started");
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && printed.contains("1 passed"), "{printed}");
    }

    #[tokio::test]
    async fn dead_hosts_on_the_lan_do_not_cost_a_live_host_any_datagram() {
        if std::env::var_os(INSIDE).is_none() {
            return run_in_namespace();
        }
        let bind = SocketAddr::from(([10, 81, 0, 1], 7001));
        let socket =
            open(&SocketOptions { bind, buffer: 212_992, dscp: None, insecure: true }).expect("bound");
        let spare = heartbeat_filter::heartbeats_of(&socket).map(|spare| Udp::new(spare).expect("watched"));
        let mut link = Link::new(Udp::new(socket).expect("watched"), spare, Duration::from_secs(60));
        let live = UdpSocket::bind("10.81.0.1:7002").expect("bound");
        live.set_read_timeout(Some(Duration::from_secs(10))).expect("set");
        let mut batch = Batch::new();
        for round in 0..200 {
            (2..42).for_each(|dead| link.send(([10, 81, 0, dead], 7001).into(), &[0; 100]));
            link.send(live.local_addr().expect("bound"), &[round]);
            let mut got = [0];
            assert_eq!((live.recv_from(&mut got).expect("sent"), got), ((1, bind), [round]));
            live.send_to(b"answer", bind).expect("sent");
            link.receive(Queue::Others, &mut batch).expect("received");
        }
        let mut counters = Counters::default();
        link.update_counters(&mut counters);
        assert_eq!(counters.send_errors, 0);
        assert!(counters.sends_throttled > 0, "the buffers did not fill");

        // The namespace has no route there.
        link.send(([10, 82, 0, 1], 7001).into(), &[0]);
        link.update_counters(&mut counters);
        assert_eq!(counters.send_errors, 1);
    }
}
