//! Parses the parts of an HTTP request that the server needs.

use std::io::{self, BufRead, BufReader, Read};
use std::net::{SocketAddr, TcpStream};

const HEAD_MAX: u64 = 16 * 1024;
const BODY_MAX: u64 = 1024;

#[derive(Debug)]
pub(super) struct Request {
    pub(super) method: String,
    pub(super) path: String,
    pub(super) body: String,
}

/// Why a request failed.
#[derive(Debug)]
pub(super) enum Refused {
    /// The connection has closed or failed.
    Gone(io::Error),
    /// An HTTP status, and an explanation.
    With(&'static str, String),
}

impl Refused {
    pub(super) fn with(status: &'static str, why: &str) -> Self {
        Self::With(status, why.to_owned())
    }
}

impl From<io::Error> for Refused {
    fn from(error: io::Error) -> Self {
        Self::Gone(error)
    }
}

impl Request {
    /// Reads a request to the server at this address. Rejects it if it comes from another origin or
    /// uses another host name.
    pub(super) fn read(stream: &TcpStream, addr: SocketAddr) -> Result<Self, Refused> {
        let mut reader = BufReader::new(stream.take(HEAD_MAX));
        let mut line = String::new();
        let mut next = |reader: &mut BufReader<_>| -> Result<String, Refused> {
            line.clear();
            reader.read_line(&mut line)?;
            match line.strip_suffix('\n') {
                Some(line) => Ok(line.trim_end().to_owned()),
                None => Err(Refused::with(
                    "431 Request Header Fields Too Large",
                    "the request is too long, or not complete",
                )),
            }
        };
        let first = next(&mut reader)?;
        let mut words = first.split(' ');
        let (Some(method), Some(path)) = (words.next(), words.next()) else {
            return Err(Refused::with("400 Bad Request", "malformed request line"));
        };
        let hosts = [addr.to_string(), format!("localhost:{}", addr.port())];
        let (mut host, mut length) = (None, 0);
        loop {
            let line = next(&mut reader)?;
            if line.is_empty() {
                break;
            }
            let (name, value) = line.split_once(':').unwrap_or((&line, ""));
            let value = value.trim();
            match &*name.to_ascii_lowercase() {
                "host" => host = Some(value.to_owned()),
                "origin" if !hosts.iter().any(|host| value == format!("http://{host}")) => {
                    return Err(Refused::with(
                        "403 Forbidden",
                        "cross-origin requests are not allowed",
                    ));
                }
                "content-length" => {
                    length = value.parse().map_err(|_| {
                        Refused::with("400 Bad Request", "Content-Length is not a number")
                    })?;
                }
                _ => {}
            }
        }
        if !host.is_some_and(|host| hosts.contains(&host)) {
            return Err(Refused::with(
                "403 Forbidden",
                "open the address that the program has printed",
            ));
        }
        if length > BODY_MAX {
            return Err(Refused::with("413 Content Too Large", "the command is too long"));
        }
        // The reader may have buffered part of the body already.
        reader.get_mut().set_limit(BODY_MAX);
        let mut body = String::new();
        reader.take(length).read_to_string(&mut body)?;
        Ok(Self { method: method.to_owned(), path: path.to_owned(), body })
    }
}
