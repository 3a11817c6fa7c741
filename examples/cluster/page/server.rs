//! A small HTTP server for a browser on this machine. It serves the page, streams overviews and
//! samples of a detector, and accepts commands.
//!
//! Commands kill processes, so only the user may send them: the server listens on loopback, all its
//! paths begin with a random token, and it rejects cross-origin requests.

mod feed;
mod request;

use std::io::{self, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;
use std::time::Duration;

use anyhow::Context;
use gossip_page::{FILES, File, HEADERS, STREAM};

use super::order::Order;
use feed::Feed;
use request::{Refused, Request};

/// Browsers open six connections at most.
const CONNECTIONS_MAX: usize = 32;
/// The server disconnects a client that stalls for this long.
const CLIENT_TIMEOUT: Duration = Duration::from_secs(5);
/// The path of the event stream of a detector's samples.
const SAMPLES: &str = "samples";
/// The files that only this server has: the buttons and the charts.
const CONTROLS: [File; 3] = [
    File {
        path: "chart.js",
        media_type: "text/javascript; charset=utf-8",
        text: include_str!("chart.js"),
    },
    File {
        path: "controls.js",
        media_type: "text/javascript; charset=utf-8",
        text: include_str!("controls.js"),
    },
    File {
        path: "controls.css",
        media_type: "text/css; charset=utf-8",
        text: include_str!("controls.css"),
    },
];

/// The server. Its threads end with the program.
#[derive(Debug)]
pub(crate) struct Server {
    shared: Arc<Shared>,
    orders: Receiver<Order>,
}

/// The state that all connections share.
#[derive(Debug)]
struct Shared {
    addr: SocketAddr,
    /// The random token with which all paths begin.
    word: String,
    overviews: Feed,
    samples: Feed,
    connections: AtomicUsize,
    streams: AtomicUsize,
    orders: SyncSender<Order>,
}

impl Server {
    /// Listens on loopback, on a free port if `port` is 0.
    pub(crate) fn open(port: u16) -> anyhow::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).with_context(|| {
            format!("cannot listen on 127.0.0.1:{port}: choose another port with --page=PORT")
        })?;
        let mut word = [0; 16];
        getrandom::fill(&mut word).context("cannot get random bytes from the system")?;
        let (sender, orders) = sync_channel(64);
        let shared = Arc::new(Shared {
            addr: listener.local_addr()?,
            word: word.iter().map(|byte| format!("{byte:02x}")).collect(),
            overviews: Feed::default(),
            samples: Feed::default(),
            connections: AtomicUsize::new(0),
            streams: AtomicUsize::new(0),
            orders: sender,
        });
        let server = Self { shared: shared.clone(), orders };
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let shared = shared.clone();
                if shared.connections.fetch_add(1, Ordering::Relaxed) < CONNECTIONS_MAX {
                    thread::spawn(move || {
                        // A browser may disconnect at any time.
                        _ = shared.serve(&stream);
                        shared.connections.fetch_sub(1, Ordering::Relaxed);
                    });
                } else {
                    shared.connections.fetch_sub(1, Ordering::Relaxed);
                }
            }
        });
        Ok(server)
    }

    /// The URL of the page.
    pub(crate) fn address(&self) -> String {
        format!("http://{}/{}/", self.shared.addr, self.shared.word)
    }

    /// The user's next command, if one is waiting.
    pub(crate) fn next_order(&self) -> Option<Order> {
        self.orders.try_recv().ok()
    }

    /// Whether any browser is subscribed to a stream.
    pub(crate) fn is_watched(&self) -> bool {
        self.shared.streams.load(Ordering::Relaxed) > 0
    }

    /// Sends an overview to all subscribed browsers.
    pub(crate) fn publish_overview(&self, overview: &str) {
        self.shared.overviews.publish(overview);
    }

    /// Sends the latest samples of the detector to all subscribed browsers.
    pub(crate) fn publish_samples(&self, samples: &str) {
        self.shared.samples.publish(samples);
    }
}

impl Shared {
    fn serve(&self, stream: &TcpStream) -> io::Result<()> {
        stream.set_read_timeout(Some(CLIENT_TIMEOUT))?;
        stream.set_write_timeout(Some(CLIENT_TIMEOUT))?;
        let answer =
            Request::read(stream, self.addr).and_then(|request| self.answer(stream, &request));
        match answer {
            Ok(()) => Ok(()),
            Err(Refused::Gone(error)) => Err(error),
            Err(Refused::With(status, why)) => {
                respond(stream, status, "text/plain; charset=utf-8", &why)
            }
        }
    }

    fn answer(&self, mut stream: &TcpStream, request: &Request) -> Result<(), Refused> {
        let Some(path) =
            request.path.strip_prefix('/').and_then(|path| path.strip_prefix(&*self.word))
        else {
            return Err(Refused::with(
                "404 Not Found",
                "open the address that the program has printed",
            ));
        };
        if path.is_empty() {
            // The page refers to its files by relative paths, which need the slash.
            let (word, headers) = (&self.word, headers());
            let head = format!(
                "HTTP/1.1 308 Permanent Redirect\r\nLocation: /{word}/\r\nContent-Length: \
                 0\r\n{headers}\r\n"
            );
            return Ok(stream.write_all(head.as_bytes())?);
        }
        match (&*request.method, path.strip_prefix('/').unwrap_or("?")) {
            ("POST", "order") => {
                let order = Order::read(&request.body)
                    .map_err(|error| Refused::With("400 Bad Request", format!("{error:#}")))?;
                self.orders.try_send(order).map_err(|_| {
                    Refused::with(
                        "503 Service Unavailable",
                        "too many commands at once: wait a moment",
                    )
                })?;
                Ok(respond(stream, "204 No Content", "text/plain", "")?)
            }
            ("GET", STREAM) => Ok(self.stream(stream, &self.overviews)?),
            ("GET", SAMPLES) => Ok(self.stream(stream, &self.samples)?),
            ("GET", path) => match FILES.iter().chain(&CONTROLS).find(|file| file.path == path) {
                Some(file) => Ok(respond(stream, "200 OK", file.media_type, file.text)?),
                None => Err(Refused::with("404 Not Found", "there is no such file")),
            },
            _ => Err(Refused::with("405 Method Not Allowed", "use GET, or POST for commands")),
        }
    }

    /// Streams a feed until the browser disconnects.
    fn stream(&self, mut stream: &TcpStream, feed: &Feed) -> io::Result<()> {
        let _watching = Watching::new(&self.streams);
        write!(stream, "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n{}\r\n", headers())?;
        feed.send_to(stream)
    }
}

/// A guard that counts the open streams.
struct Watching<'a>(&'a AtomicUsize);

impl<'a> Watching<'a> {
    fn new(streams: &'a AtomicUsize) -> Self {
        streams.fetch_add(1, Ordering::Relaxed);
        Self(streams)
    }
}

impl Drop for Watching<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

fn headers() -> String {
    let lines = HEADERS.iter().map(|(name, value)| format!("{name}: {value}\r\n"));
    lines.chain(Some("Connection: close\r\n".to_owned())).collect()
}

fn respond(mut stream: &TcpStream, status: &str, media_type: &str, body: &str) -> io::Result<()> {
    let (length, headers) = (body.len(), headers());
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {media_type}\r\nContent-Length: \
         {length}\r\n{headers}\r\n"
    );
    stream.write_all((head + body).as_bytes())
}

#[cfg(test)]
#[allow(clippy::unwrap_used, reason = "tests may panic")]
mod tests {
    use std::io::Read;

    use super::*;

    fn ask(server: &Server, request: &str) -> String {
        let mut stream = TcpStream::connect(server.shared.addr).unwrap();
        stream.write_all(request.as_bytes()).unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        answer
    }

    #[test]
    fn the_address_without_its_last_slash_leads_to_the_page() {
        let server = Server::open(0).unwrap();
        let Shared { addr, word, .. } = &*server.shared;
        let answer = ask(&server, &format!("GET /{word} HTTP/1.1\r\nHost: {addr}\r\n\r\n"));
        assert!(answer.starts_with("HTTP/1.1 308"), "{answer}");
        assert!(answer.contains(&format!("\r\nLocation: /{word}/\r\n")), "{answer}");
    }

    #[test]
    fn a_command_needs_the_token_and_the_origin_of_the_page() {
        let server = Server::open(0).unwrap();
        let (addr, word) = (server.shared.addr, server.shared.word.clone());
        let get = |path: &str, host: &str| {
            ask(&server, &format!("GET {path} HTTP/1.1\r\nHost: {host}\r\n\r\n"))
        };
        let host = addr.to_string();
        assert!(get(&format!("/{word}/"), &host).contains("<title>gossip</title>"));
        assert!(get(&format!("/{word}/controls.js"), &host).starts_with("HTTP/1.1 200 OK"));
        for (path, host, status) in [
            ("/", &*host, "404"),
            ("/0123/page.js", &host, "404"),
            (&format!("/{word}/../order"), &host, "404"),
            (&format!("/{word}/"), "evil.example", "403"),
        ] {
            let answer = get(path, host);
            assert!(
                answer.starts_with(&format!("HTTP/1.1 {status}")),
                "{path} at {host}: {answer}"
            );
        }
        let order = r#"{"do":"heal"}"#;
        let post = |origin: &str, body: &str| {
            let length = body.len();
            let head = format!(
                "POST /{word}/order HTTP/1.1\r\nHost: {host}\r\nOrigin: \
                 {origin}\r\nContent-Length: {length}\r\n"
            );
            ask(&server, &format!("{head}\r\n{body}"))
        };
        assert!(post("http://evil.example", order).starts_with("HTTP/1.1 403"));
        assert!(post(&format!("http://{host}"), "{}").starts_with("HTTP/1.1 400"));
        assert!(post(&format!("http://{host}"), &"x".repeat(5_000)).starts_with("HTTP/1.1 413"));
        assert_eq!(server.next_order(), None);
        assert!(post(&format!("http://{host}"), order).starts_with("HTTP/1.1 204"));
        assert_eq!(server.next_order(), Some(Order::Heal));
    }
}
