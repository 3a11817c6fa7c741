//! A server that gives one fixed answer.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use gossip::store::{Store as _, Version};
use gossip_store::Etcd;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpSocket};

use crate::contract::assert_fails;

const SWAPPED: &str = r#"{"header":{"revision":"8"},"succeeded":true}"#;

struct Mock {
    endpoint: String,
    requests: Arc<AtomicUsize>,
}

impl Mock {
    /// Reads each request, writes `answer` and closes the connection.
    async fn start(answer: String) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mock =
            Self { endpoint: listener.local_addr().unwrap().to_string(), requests: Arc::default() };
        let requests = mock.requests.clone();
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                let mut request = Vec::new();
                while !request.ends_with(b"}")
                    && stream.read_buf(&mut request).await.is_ok_and(|len| len > 0)
                {
                }
                requests.fetch_add(1, Ordering::Relaxed);
                _ = stream.write_all(answer.as_bytes()).await;
            }
        });
        mock
    }

    async fn answering(head: &str, body: &str) -> Self {
        Self::start(format!(
            "HTTP/1.1 {head}\r\nconnection: close\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        ))
        .await
    }

    fn requests(&self) -> usize {
        self.requests.load(Ordering::Relaxed)
    }
}

#[tokio::test]
async fn no_strange_answer_counts_as_a_missing_record_or_a_conflict() {
    let huge = " ".repeat(5 << 20);
    for (head, body, part) in [
        ("200 OK", "{}", "not etcd's"),
        ("200 OK", "<html>", "not etcd's"),
        ("200 OK", &huge, "length limit"),
        ("404 Not Found", "", "client port"),
        ("302 Found\r\nlocation: /elsewhere", "", "302"),
        ("500 Internal Server Error", "a\u{1b}[2Jb", "a [2Jb"),
        (
            "429 Too Many Requests",
            r#"{"message":"etcdserver: mvcc: database space exceeded"}"#,
            "compact",
        ),
    ] {
        let mut store = Etcd::new([Mock::answering(head, body).await.endpoint], "key").unwrap();
        assert_fails(store.read().await, part);
        assert_fails(store.swap(None, b"record").await, part);
    }
}

#[tokio::test]
async fn a_swap_goes_to_the_next_endpoint_only_if_it_was_not_sent() {
    let (cut, good) = (Mock::start(String::new()).await, Mock::answering("200 OK", SWAPPED).await);
    let swapped = Ok(Some(Version::new("8")));
    let mut store = Etcd::new([&cut.endpoint, &good.endpoint], "key").unwrap();
    assert_fails(store.swap(None, b"record").await, &cut.endpoint);
    assert_eq!(good.requests(), 0);
    for _ in 0..2 {
        assert_eq!(store.swap(None, b"record").await, swapped);
    }
    assert_eq!(cut.requests(), 1);

    // The port is taken, and refuses connections.
    let closed = TcpSocket::new_v4().unwrap();
    closed.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let mut store =
        Etcd::new([&closed.local_addr().unwrap().to_string(), &good.endpoint], "key").unwrap();
    assert_eq!(store.swap(None, b"record").await, swapped);
    assert_eq!(Etcd::new([&cut.endpoint, &good.endpoint], "key").unwrap().read().await, Ok(None));
}

#[tokio::test]
async fn a_dropped_request_moves_on_to_the_next_endpoint() {
    if !skip::kernel::has_half_close_events() {
        return;
    }
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let good = Mock::answering("200 OK", SWAPPED).await;
    let mut store =
        Etcd::new([&silent.local_addr().unwrap().to_string(), &good.endpoint], "key").unwrap();
    let mut connection = tokio::select! {
        result = store.read() => panic!("{result:?}"),
        accepted = silent.accept() => accepted.unwrap().0,
    };
    assert_eq!(store.swap(None, b"record").await, Ok(Some(Version::new("8"))));
    // The client has closed its end.
    connection.read_to_end(&mut Vec::new()).await.unwrap();
}

#[tokio::test]
async fn retry_after_is_passed_on_if_it_is_a_number_of_seconds() {
    for (value, delay) in [("7", Some(Duration::from_secs(7))), ("-1", None), ("soon", None)] {
        let mock =
            Mock::answering(&format!("429 Too Many Requests\r\nretry-after: {value}"), "").await;
        assert_eq!(
            Etcd::new([mock.endpoint], "key").unwrap().read().await.unwrap_err().retry_after(),
            delay
        );
    }
}

/// A server that reads requests on open connections, and lets `answer` decide about each. `None`
/// leaves it unanswered.
async fn scripted(
    answer: impl Fn(&str) -> Option<(&'static str, &'static str)> + Send + Sync + 'static,
) -> String {
    let (listener, answer) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), Arc::new(answer));
    let endpoint = listener.local_addr().unwrap().to_string();
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            let answer = answer.clone();
            tokio::spawn(async move {
                let mut request = Vec::new();
                while stream.read_buf(&mut request).await.is_ok_and(|len| len > 0) {
                    if request.ends_with(b"}")
                        && let Some((head, body)) =
                            answer(&String::from_utf8_lossy(&std::mem::take(&mut request)))
                    {
                        let text = format!(
                            "HTTP/1.1 {head}\r\ncontent-length: {}\r\n\r\n{body}",
                            body.len()
                        );
                        _ = stream.write_all(text.as_bytes()).await;
                    }
                }
            });
        }
    });
    endpoint
}

/// As etcd does after a restore.
#[tokio::test]
async fn a_token_whose_request_gets_no_answer_is_replaced() {
    let restores = Arc::new(AtomicUsize::new(0));
    let seen = restores.clone();
    let endpoint = scripted(move |request| {
        let (token, login) = [("old", r#"{"token":"old"}"#), ("new", r#"{"token":"new"}"#)]
            [seen.load(Ordering::SeqCst)];
        if request.contains("/v3/auth/authenticate") {
            Some(("200 OK", login))
        } else if !request.contains("authorization: ") {
            Some(("400 Bad Request", r#"{"message":"etcdserver: user name is empty"}"#))
        } else {
            request.contains(&format!("authorization: {token}")).then_some(("200 OK", SWAPPED))
        }
    });
    let password = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&password, "secret").unwrap();
    let mut store =
        Etcd::new([endpoint.await], "key").unwrap().with_user("orders", password.path()).unwrap();
    assert_eq!(store.read().await, Ok(None));
    restores.store(1, Ordering::SeqCst);
    store.set_timeout(Duration::from_millis(200));
    assert_fails(store.read().await, "in time");
    store.set_timeout(Duration::from_mins(1));
    assert_eq!(store.read().await, Ok(None));
}

#[tokio::test]
async fn a_port_that_closes_each_connection_may_be_for_grpc_only() {
    let mut store = Etcd::new([Mock::start(String::new()).await.endpoint], "key").unwrap();
    assert_fails(store.read().await, "--listen-client-http-urls");
}
