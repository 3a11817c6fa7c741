//! The command line's side of the agent's Unix socket.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use axum::body::Bytes;
use axum::http::header::{ACCEPT, CONTENT_TYPE, HOST};
use axum::http::request::Builder;
use axum::http::{Method, Request, Response};
use http_body_util::{BodyExt as _, Full};
use hyper::body::Incoming;
use hyper::client::conn::http1::{self, SendRequest};
use hyper_util::rt::TokioIo;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::net::UnixStream;

use crate::answer::{Happening, Problem};
use crate::failure::Failure;

const JSON: &str = "application/json";

/// A connection to the agent.
#[derive(Debug)]
pub(crate) struct Client {
    socket: PathBuf,
    sender: SendRequest<Full<Bytes>>,
}

/// What the agent has answered.
#[derive(Debug)]
pub(crate) struct Answer(pub(crate) Bytes);

impl Answer {
    /// Reads the JSON of the answer.
    pub(crate) fn parse<T: DeserializeOwned>(&self) -> Result<T, Failure> {
        let other = "the agent's answer cannot be read: it may be of another release than this command";
        serde_json::from_slice(&self.0).map_err(Failure::system(other))
    }
}

/// Writes a name so that it can stand between the slashes of a path.
pub(crate) fn in_path(name: &str) -> impl std::fmt::Display {
    utf8_percent_encode(name, NON_ALPHANUMERIC)
}

impl Client {
    pub(crate) async fn connect(socket: &Path) -> Result<Self, Failure> {
        let missing = |source: io::Error| match source.kind() {
            ErrorKind::PermissionDenied => {
                let doing = "the agent at {} is for root, its own user and its group: use sudo, or become one of them";
                Failure::system(doing.replace("{}", &socket.display().to_string()))(source)
            }
            _ => Failure::NoAgent { socket: socket.to_owned(), source },
        };
        let stream = UnixStream::connect(socket).await.map_err(missing)?;
        let (sender, connection) = http1::handshake(TokioIo::new(stream))
            .await
            .map_err(Failure::system("the agent does not answer"))?;
        // It says what went wrong to whoever waits for an answer.
        tokio::spawn(connection);
        Ok(Self { socket: socket.to_owned(), sender })
    }

    pub(crate) async fn get(&mut self, path: &str) -> Result<Answer, Failure> {
        self.call(Method::GET, path, None::<&()>).await
    }

    /// Sends a request and reads the whole answer.
    pub(crate) async fn call(
        &mut self,
        method: Method,
        path: &str,
        body: Option<&impl Serialize>,
    ) -> Result<Answer, Failure> {
        let response = self.open(method, path, JSON, body).await?;
        let answer = response.into_body().collect().await.map_err(self.silent())?;
        Ok(Answer(answer.to_bytes()))
    }

    /// Sends a text.
    pub(crate) async fn put_text(&mut self, path: &str, text: &str) -> Result<Answer, Failure> {
        let request = Request::builder().method(Method::PUT).uri(path).header(ACCEPT, JSON);
        let response = self.send(path, request, text.as_bytes().to_vec()).await?;
        let answer = response.into_body().collect().await.map_err(self.silent())?;
        Ok(Answer(answer.to_bytes()))
    }

    /// Sends a request, and returns as soon as the answer begins.
    pub(crate) async fn open(
        &mut self,
        method: Method,
        path: &str,
        accept: &str,
        body: Option<&impl Serialize>,
    ) -> Result<Response<Incoming>, Failure> {
        let mut request = Request::builder().method(method).uri(path).header(ACCEPT, accept);
        let body = match body {
            Some(body) => {
                request = request.header(CONTENT_TYPE, JSON);
                serde_json::to_vec(body).map_err(Failure::system("the request cannot be written"))?
            }
            None => Vec::new(),
        };
        self.send(path, request, body).await
    }

    async fn send(
        &mut self,
        path: &str,
        request: Builder,
        body: Vec<u8>,
    ) -> Result<Response<Incoming>, Failure> {
        let request = request.header(HOST, "localhost");
        let request = request
            .body(Full::new(body.into()))
            .map_err(Failure::system(format!("{path} cannot be asked for")))?;
        self.sender.ready().await.map_err(self.silent())?;
        let response = self.sender.send_request(request).await.map_err(self.silent())?;
        if response.status().is_success() {
            return Ok(response);
        }
        let status = response.status();
        let body = response.into_body().collect().await.map_err(self.silent())?.to_bytes();
        Err(match serde_json::from_slice::<Problem>(&body) {
            Ok(problem) => Failure::Refused(problem),
            Err(_) => Failure::Failed(format!("the agent answers {status}")),
        })
    }

    /// Reads events from now on, or whatever else comes as lines.
    pub(crate) async fn lines(mut self, path: &str, accept: &str) -> Result<Lines, Failure> {
        let body = self.open(Method::GET, path, accept, None::<&()>).await?.into_body();
        Ok(Lines { client: self, body, read: Vec::new() })
    }

    fn silent(&self) -> impl FnOnce(hyper::Error) -> Failure + use<> {
        Failure::system(format!("the agent at {} has gone before it has answered", self.socket.display()))
    }
}

/// An answer that goes on, line by line.
#[derive(Debug)]
pub(crate) struct Lines {
    /// The answer ends with it.
    client: Client,
    body: Incoming,
    read: Vec<u8>,
}

impl Lines {
    /// Waits for the next line, and returns it without its end. `None` once the agent has ended. Cancel safe.
    pub(crate) async fn next(&mut self) -> Result<Option<Vec<u8>>, Failure> {
        loop {
            if let Some(end) = self.read.iter().position(|&byte| byte == b'\n') {
                let mut line: Vec<u8> = self.read.drain(..=end).collect();
                line.pop();
                return Ok(Some(line));
            }
            match self.body.frame().await {
                Some(Ok(frame)) => self.read.extend(frame.data_ref().into_iter().flatten()),
                Some(Err(error)) => return Err(self.client.silent()(error)),
                None => return Ok(None),
            }
        }
    }

    /// Waits for the next event.
    pub(crate) async fn event(&mut self) -> Result<Option<Happening>, Failure> {
        let Some(line) = self.next().await? else { return Ok(None) };
        Answer(line.into()).parse().map(Some)
    }
}
