//! A link over UDP: the sockets and, in tests, the fault emulator.

use std::io;
use std::net::SocketAddr;
use std::task::{Context, Poll};
use std::time::{Duration, Instant};

use super::batch::Batch;
use super::error_queue::{ErrorQueue, is_icmp_error};
#[cfg(feature = "faults")]
use super::faults::{Direction, Emulator};
use super::heartbeat_filter::Queue;
use super::link::Link;
use super::sent_log::SentLog;
use super::throttle::{Sender, Throttle};
use super::udp::Udp;
use crate::core::driver_api::Counters;
use crate::log;

/// The minimum time between warnings about unsent datagrams. Less would fill the log during an
/// outage, and with more an operator could not tell whether it has ended.
const LOG_INTERVAL: Duration = Duration::from_secs(60);
/// How often a send is tried while it fails with what may be the ICMP error of an earlier datagram.
/// Each failure consumes the pending error, so only one that arrives between two attempts fails the
/// next. With fewer attempts, a burst of errors would cost datagrams to live hosts. More waste
/// system calls if the error is this datagram's own.
const SEND_ATTEMPTS: usize = 8;
/// The most errors read from a socket at a time, so that a flood of them does not delay the timers.
/// With fewer, the crash of many neighbours would take more iterations to read.
const ERRORS_MAX: usize = 64;

/// Sends and receives datagrams, and counts those that could not be sent.
#[derive(Debug)]
pub(crate) struct UdpLink {
    socket: Udp,
    /// The [heartbeat socket](super::heartbeat_filter), if any. It is also the
    /// [throttle](super::throttle)'s spare socket.
    heartbeats: Option<Udp>,
    #[cfg(feature = "faults")]
    emulator: Option<Emulator>,
    throttle: Throttle,
    /// The sockets' error queues, and the datagrams that an error may quote. Present if refusals
    /// are reported.
    refusals: Option<(Vec<ErrorQueue>, SentLog)>,
    refusals_unmatched: u64,
    send_errors: u64,
    sends_throttled: u64,
    logged: Option<Instant>,
}

impl UdpLink {
    /// `heartbeat_gap` is the longest regular time between two heartbeats of a neighbour.
    pub(crate) fn new(socket: Udp, heartbeats: Option<Udp>, heartbeat_gap: Duration) -> Self {
        Self {
            throttle: Throttle::new(socket.send_capacity(), heartbeat_gap),
            socket,
            heartbeats,
            #[cfg(feature = "faults")]
            emulator: None,
            refusals: None,
            refusals_unmatched: 0,
            send_errors: 0,
            sends_throttled: 0,
            logged: None,
        }
    }

    /// Starts to collect ICMP "port unreachable", if the OS reports it. The kernel picks either
    /// socket for each, so both are read.
    pub(crate) fn collect_refusals(&mut self) {
        #[cfg(target_os = "linux")]
        let queues = std::iter::once(&self.socket).chain(&self.heartbeats).filter_map(|socket| {
            socket
                .error_queue()
                .map_err(|error| {
                    log::defer(move || tracing::debug!(%error, "ICMP errors are not reported"));
                })
                .ok()
        });
        #[cfg(not(target_os = "linux"))]
        let queues = std::iter::empty();
        let queues: Vec<ErrorQueue> = queues.collect();
        self.refusals = if queues.is_empty() { None } else { Some((queues, SentLog::new())) };
    }

    #[cfg(feature = "faults")]
    pub(crate) fn set_emulator(&mut self, emulator: Option<Emulator>) {
        self.emulator = emulator;
    }

    fn send_now(&mut self, to: SocketAddr, bytes: &[u8]) {
        let socket = |sender| match (sender, &self.heartbeats) {
            (Sender::Spare, Some(spare)) => spare,
            _ => &self.socket,
        };
        let now = Instant::now();
        let sender = self.throttle.route(to.ip(), now, |sender| socket(sender).is_half_full());
        match sender.map(|sender| send_past_icmp_errors(socket(sender), to, bytes)) {
            Some(Ok(_)) => {
                if let Some((_, sent)) = &mut self.refusals {
                    sent.record(to, bytes, now);
                }
            }
            Some(Err(error)) => {
                self.send_errors += 1;
                if self.may_log(now) {
                    let count = self.send_errors;
                    log::defer(move || tracing::warn!(%to, %error, count, "gossip.send_failed"));
                }
            }
            None => {
                self.sends_throttled += 1;
                if self.may_log(now) {
                    let advice = "the send buffer is filling up, probably with datagrams for dead \
                                  hosts: raise net.core.wmem_max";
                    let count = self.sends_throttled;
                    log::defer(move || {
                        tracing::warn!(
                            %to, count, advice, "gossip.sends_throttled"
                        );
                    });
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

    /// The next datagram that the emulator has delayed until now.
    #[cfg(feature = "faults")]
    fn arrived(&mut self, direction: Direction) -> Option<(SocketAddr, Vec<u8>)> {
        let emulator = self.emulator.as_mut().filter(|e| !e.is_idle())?;
        emulator.poll(direction, Instant::now())
    }
}

impl Link for UdpLink {
    fn send(&mut self, to: SocketAddr, bytes: &[u8]) {
        #[cfg(feature = "faults")]
        if let Some(emulator) = &mut self.emulator
            && emulator.take(Direction::Out, to, bytes)
        {
            return;
        }
        self.send_now(to, bytes);
    }

    fn poll_readable(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        if let Some((queues, _)) = &mut self.refusals {
            for queue in queues {
                if let Poll::Ready(outcome) = queue.poll_ready(cx) {
                    return Poll::Ready(outcome);
                }
            }
        }
        match (self.socket.poll_readable(cx), &self.heartbeats) {
            (Poll::Pending, Some(heartbeats)) => heartbeats.poll_readable(cx),
            (polled, _) => polled,
        }
    }

    fn receive(&mut self, queue: Queue, batch: &mut Batch) -> io::Result<bool> {
        batch.clear();
        #[cfg(feature = "faults")]
        while batch.len() < Batch::CAPACITY
            && let Some((from, bytes)) = self.arrived(Direction::In)
        {
            batch.put(from, &bytes);
        }
        #[cfg(feature = "faults")]
        if batch.len() > 0 {
            // The socket has not been read, so it may hold more.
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
            for (datagram, _) in batch.iter() {
                self.throttle.heard(datagram.from.ip(), now);
            }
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

    fn update_counters(&self, counters: &mut Counters) {
        counters.send_errors = self.send_errors;
        counters.sends_throttled = self.sends_throttled;
        counters.refusals_unmatched = self.refusals_unmatched;
    }

    fn receive_refusals(&mut self, refused: &mut dyn FnMut(SocketAddr, Instant)) -> bool {
        let Some((queues, sent)) = &mut self.refusals else { return true };
        let mut all = true;
        for queue in queues {
            let mut count = 0;
            for error in std::iter::from_fn(|| queue.read()).take(ERRORS_MAX) {
                count += 1;
                let Some(error) = error else { continue };
                match sent.take(error.to, error.quote()) {
                    #[cfg(feature = "faults")]
                    Some(_)
                        if self
                            .emulator
                            .as_mut()
                            .is_some_and(|e| e.impairs(Direction::In, error.to)) => {}
                    Some(at) => refused(error.to, at),
                    None => self.refusals_unmatched += 1,
                }
            }
            all &= count < ERRORS_MAX;
        }
        all
    }

    fn has_heartbeat_queue(&self) -> bool {
        self.heartbeats.is_some()
    }

    fn can_defer(&self) -> bool {
        #[cfg(feature = "faults")]
        return self.emulator.as_ref().is_none_or(Emulator::is_idle);
        #[cfg(not(feature = "faults"))]
        true
    }

    fn has_only_heartbeats(&self) -> bool {
        self.has_heartbeat_queue() && self.can_defer() && !self.socket.is_readable()
    }

    fn set_watched(&mut self, watched: bool) -> io::Result<()> {
        match &mut self.heartbeats {
            Some(heartbeats) => heartbeats.set_watched(watched),
            None => Ok(()),
        }
    }

    #[cfg(feature = "faults")]
    fn has_injected_fault(&mut self, peer: SocketAddr) -> bool {
        let Some(emulator) = &mut self.emulator else { return false };
        emulator.impairs(Direction::Out, peer) || emulator.impairs(Direction::In, peer)
    }

    fn flush(&mut self) {
        #[cfg(feature = "faults")]
        while let Some((to, bytes)) = self.arrived(Direction::Out) {
            self.send_now(to, &bytes);
        }
    }

    fn due(&self) -> Option<Instant> {
        #[cfg(feature = "faults")]
        return self.emulator.as_ref().and_then(Emulator::due);
        #[cfg(not(feature = "faults"))]
        None
    }
}

/// Sends a datagram. After an ICMP error, Linux fails the next send to any destination without
/// sending, so that one is repeated.
fn send_past_icmp_errors(socket: &Udp, to: SocketAddr, bytes: &[u8]) -> io::Result<usize> {
    for _ in 1..SEND_ATTEMPTS {
        match socket.send(to, bytes) {
            Err(error) if is_icmp_error(&error) => {}
            sent => return sent,
        }
    }
    socket.send(to, bytes)
}

#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests {
    use std::net::UdpSocket;
    use std::process::Command;

    use super::*;
    use crate::driver::net::heartbeat_filter;
    use crate::driver::net::socket::{SocketOptions, open};

    /// Set in the copy of the test that runs in a network namespace.
    const INSIDE: &str = "GOSSIP_TEST_IN_NAMESPACE";
    /// A network on which no other host answers ARP.
    const NETWORK: &str = "ip link set lo up && ip link add near type veth peer name far && ip \
                           addr add 10.81.0.1/24 dev near && ip link set near up && ip link set \
                           far up";

    /// Runs the current test again in a network namespace of its own.
    fn run_in_namespace() {
        let unshare = |script: &str| {
            let mut command = Command::new("unshare");
            command.args(["--map-root-user", "--net", "sh", "-c", script]);
            command
        };
        if !unshare(NETWORK).output().is_ok_and(|output| output.status.success()) {
            skip::missing("namespaces", "Install iproute2, and allow user namespaces.");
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

    /// Loopback refuses every datagram at once, so an error is pending at each send to the live
    /// socket.
    #[tokio::test]
    async fn refusals_wake_the_task_cost_no_datagram_and_leave_the_link_idle() {
        if !skip::kernel::has_refusals() {
            return;
        }
        const CLOSED: u8 = 32;

        for local in skip::loopback_addrs() {
            let bind: SocketAddr = local.parse().expect("an address");
            let live = UdpSocket::bind(bind).expect("bound");
            live.set_read_timeout(Some(Duration::from_secs(10))).expect("set");
            let socket =
                open(&SocketOptions { bind, buffer: 212_992, dscp: None, insecure: false })
                    .expect("bound");
            let unlogged = socket.try_clone().expect("cloned");
            let spare = heartbeat_filter::heartbeats_of(&socket)
                .map(|spare| Udp::new(spare).expect("watched"));
            let mut link =
                UdpLink::new(Udp::new(socket).expect("watched"), spare, Duration::from_secs(60));
            link.collect_refusals();
            link.set_watched(false).expect("set");
            // A connected socket refuses all others and keeps its port. With this many ports, the
            // kernel picks both sockets for errors.
            let closed: Vec<UdpSocket> =
                (0..CLOSED).map(|_| UdpSocket::bind(bind).expect("bound")).collect();
            closed
                .iter()
                .for_each(|closed| closed.connect(live.local_addr().expect("bound")).expect("set"));
            let mut closed_at: Vec<SocketAddr> =
                closed.iter().map(|closed| closed.local_addr().expect("bound")).collect();
            unlogged.send_to(b"not in the log", closed_at[0]).expect("sent");
            for (round, to) in (0..CLOSED).zip(&closed_at) {
                link.send(*to, &[round; 600]);
                link.send(live.local_addr().expect("bound"), &[round]);
                let mut got = [0];
                assert_eq!((live.recv(&mut got).expect("sent"), got), (1, [round]), "{local}");
            }
            let (mut refused, mut batch) = (Vec::new(), Batch::new());
            while refused.len() < closed_at.len() {
                let woken = std::future::poll_fn(|cx| link.poll_readable(cx));
                tokio::time::timeout(Duration::from_secs(10), woken)
                    .await
                    .expect("woken")
                    .expect("readable");
                link.receive_refusals(&mut |to, _| refused.push(to));
                link.receive(Queue::Others, &mut batch).expect("no error is pending");
            }
            refused.sort_unstable();
            closed_at.sort_unstable();
            assert_eq!(refused, closed_at);
            assert_eq!((link.send_errors, link.refusals_unmatched), (0, 1), "{local}");
            assert!(
                link.poll_readable(&mut Context::from_waker(std::task::Waker::noop())).is_pending()
            );
        }
    }

    #[tokio::test]
    async fn dead_hosts_on_the_lan_do_not_cost_a_live_host_any_datagram() {
        if std::env::var_os(INSIDE).is_none() {
            return run_in_namespace();
        }
        let bind = SocketAddr::from(([10, 81, 0, 1], 7001));
        let socket = open(&SocketOptions { bind, buffer: 212_992, dscp: None, insecure: true })
            .expect("bound");
        let spare =
            heartbeat_filter::heartbeats_of(&socket).map(|spare| Udp::new(spare).expect("watched"));
        let mut link =
            UdpLink::new(Udp::new(socket).expect("watched"), spare, Duration::from_secs(60));
        link.collect_refusals();
        let live = UdpSocket::bind("10.81.0.1:7002").expect("bound");
        live.set_read_timeout(Some(Duration::from_secs(10))).expect("set");
        let mut batch = Batch::new();
        for round in 0..200 {
            (2..42).for_each(|dead| link.send(([10, 81, 0, dead], 7001).into(), &[0; 100]));
            link.send(live.local_addr().expect("bound"), &[round]);
            let mut got = [0];
            assert_eq!((live.recv_from(&mut got).expect("sent"), got), ((1, bind), [round]));
            live.send_to(b"answer", bind).expect("sent");
            assert!(
                link.receive(Queue::Others, &mut batch).err().as_ref().is_none_or(is_icmp_error)
            );
            link.receive_refusals(&mut |to, _| panic!("{to} is unreachable, and does not refuse"));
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
