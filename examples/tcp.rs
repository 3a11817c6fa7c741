//! A cluster that sends its datagrams over TCP, for networks that block UDP.
//!
//! `cargo run --example tcp [SECONDS]` starts three nodes with a key, lets them run for so long,
//! and ends the leader.

use std::collections::HashMap;
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::task::{Context, Poll, ready};
use std::time::{Duration, Instant};

use anyhow::Context as _;
use gossip::transport::{DATAGRAM_MAX, Transport};
use gossip::{Event, Node, Opinion};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

/// More datagrams than this are dropped, as by a full socket buffer.
const QUEUE_MAX: usize = 256;
/// A connection that is stuck or unused for this long is closed. The next datagram opens a new one.
const STALL_MAX: Duration = Duration::from_secs(5);

/// One outgoing connection for each member, and one incoming. The first frame on a connection is
/// the address at which the sender listens, and each further one is a datagram.
struct Tcp {
    addr: SocketAddr,
    outgoing: HashMap<SocketAddr, mpsc::Sender<Vec<u8>>>,
    incoming: mpsc::Receiver<(SocketAddr, Vec<u8>)>,
    /// Dropping these closes all connections.
    tasks: JoinSet<io::Result<()>>,
}

impl Tcp {
    async fn listen() -> io::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let addr = listener.local_addr()?;
        let (received, incoming) = mpsc::channel(QUEUE_MAX);
        let mut tasks = JoinSet::new();
        tasks.spawn(async move {
            let mut readers = JoinSet::new();
            loop {
                let (stream, _) = listener.accept().await?;
                while readers.try_join_next().is_some() {}
                readers.spawn(read_from(BufReader::new(stream), received.clone()));
            }
        });
        Ok(Self { addr, outgoing: HashMap::new(), incoming, tasks })
    }
}

impl Transport for Tcp {
    fn local_addr(&self) -> SocketAddr {
        self.addr
    }

    fn send(&mut self, to: SocketAddr, datagram: &[u8]) -> io::Result<()> {
        while self.tasks.try_join_next().is_some() {
            self.outgoing.retain(|_, queue| !queue.is_closed());
        }
        let queue = self.outgoing.entry(to).or_insert_with(|| {
            let (queue, waiting) = mpsc::channel(QUEUE_MAX);
            self.tasks.spawn(write_to(self.addr, to, waiting));
            queue
        });
        queue.try_send(datagram.to_vec()).map_err(io::Error::other)
    }

    fn poll_receive(
        &mut self,
        cx: &mut Context<'_>,
        buffer: &mut [u8],
    ) -> Poll<io::Result<(usize, SocketAddr)>> {
        let (from, datagram) = ready!(self.incoming.poll_recv(cx))
            .ok_or_else(|| io::Error::other("the listener has failed"))?;
        let len = datagram.len().min(buffer.len());
        buffer[..len].copy_from_slice(&datagram[..len]);
        Poll::Ready(Ok((len, from)))
    }
}

async fn write_to(
    own: SocketAddr,
    to: SocketAddr,
    mut waiting: mpsc::Receiver<Vec<u8>>,
) -> io::Result<()> {
    let mut stream = timeout(STALL_MAX, TcpStream::connect(to)).await??;
    // Otherwise small heartbeats wait for the acknowledgement of earlier ones.
    stream.set_nodelay(true)?;
    let mut next = Some(own.to_string().into_bytes());
    while let Some(bytes) = next {
        let frame = [&(bytes.len() as u16).to_be_bytes(), bytes.as_slice()].concat();
        timeout(STALL_MAX, stream.write_all(&frame)).await??;
        next = timeout(STALL_MAX, waiting.recv()).await?;
    }
    Ok(())
}

async fn read_from(
    mut stream: BufReader<TcpStream>,
    received: mpsc::Sender<(SocketAddr, Vec<u8>)>,
) -> io::Result<()> {
    let from = String::from_utf8_lossy(&read_frame(&mut stream).await?).parse();
    let from = from.map_err(io::Error::other)?;
    loop {
        // A full queue drops the datagram.
        _ = received.try_send((from, read_frame(&mut stream).await?));
    }
}

async fn read_frame(stream: &mut BufReader<TcpStream>) -> io::Result<Vec<u8>> {
    let len = usize::from(timeout(2 * STALL_MAX, stream.read_u16()).await??);
    if len > DATAGRAM_MAX {
        return Err(io::Error::other("a frame is longer than any datagram"));
    }
    let mut bytes = vec![0; len];
    timeout(STALL_MAX, stream.read_exact(&mut bytes)).await??;
    Ok(bytes)
}

async fn start_cluster(dir: &Path) -> anyhow::Result<Vec<Node>> {
    let names = ["n1", "n2", "n3"];
    // A real cluster takes its key from `openssl rand -base64 32`.
    std::fs::write(dir.join("keys"), "key AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")?;
    let mut nodes: Vec<Node> = Vec::new();
    for name in names {
        let builder = Node::builder("tcp", name)
            .transport(Tcp::listen().await?)
            .key_file(dir.join("keys"))
            .seeds(nodes.iter().map(|node| node.addr().to_string()))
            .voters(names)
            .data_dir(dir.join(name));
        nodes.push(builder.start().await?);
    }
    Ok(nodes)
}

async fn end_the_leader(after: Duration) -> anyhow::Result<()> {
    let dir = tempfile::tempdir()?;
    let nodes = start_cluster(dir.path()).await?;
    let first = nodes[0].acquire("leader").await?;
    println!("n1 leads over TCP, with token {}", first.token());
    sleep(after).await;

    // The first subscription has all events since the start.
    drop(nodes[1].events());
    let (mut events, ended) = (nodes[1].events(), Instant::now());
    nodes[0].shutdown().await;
    loop {
        let event = events.next().await.context("n2 has stopped")?;
        if let Event::Opinion { target, opinion: Opinion::Suspect, .. } = event
            && target == *nodes[0].id()
        {
            break;
        }
    }
    println!("n1 has ended, and is suspected after {:.2} s", ended.elapsed().as_secs_f64());
    let second = nodes[1].acquire("leader").await?;
    anyhow::ensure!(second.token() > first.token(), "tokens grow");
    println!("n2 leads with token {} after {:.2} s", second.token(), ended.elapsed().as_secs_f64());
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> anyhow::Result<()> {
    let seconds = std::env::args().nth(1).map_or(Ok(3), |seconds| seconds.parse());
    end_the_leader(Duration::from_secs(seconds.context("give a whole number of seconds")?)).await
}

#[tokio::test]
async fn the_lease_passes_on_over_tcp() -> anyhow::Result<()> {
    timeout(Duration::from_mins(1), end_the_leader(Duration::from_secs(1))).await?
}
