//! Drives a real browser in tests: Debian's `chromium`, through its `chromedriver`, by WebDriver
//! over plain HTTP.
//!
//! It is for tests only, so whatever goes wrong is a panic that says what.
#![allow(clippy::expect_used, clippy::panic, reason = "only tests use this")]

mod http;

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use base64ct::{Base64, Encoding as _};
use serde_json::{Value, json};

/// How long a page may take to show something, on a busy machine.
const TIMEOUT: Duration = Duration::from_secs(30);
const LOOK_EVERY: Duration = Duration::from_millis(50);

/// A live page keeps a core busy, so several browsers would starve each other and the nodes that
/// they show.
static TURN: Mutex<()> = Mutex::new(());

/// The key that moves the focus on.
pub const TAB: char = '\u{e004}';
/// The key that pushes a button.
pub const ENTER: char = '\u{e007}';

/// A browser with one page. Dropping it closes the browser.
#[derive(Debug)]
pub struct Browser {
    driver: Child,
    port: u16,
    session: String,
    _turn: MutexGuard<'static, ()>,
}

impl Browser {
    /// Starts a browser. `None` if this machine has none: see [`skip::missing`].
    ///
    /// It waits until this process has no other browser, and reaches 127.0.0.1 only.
    #[must_use]
    pub fn start() -> Option<Self> {
        let turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
        // With `--port=0` and no IPv6, chromedriver does not say which port it has got.
        let unused = TcpListener::bind("127.0.0.1:0").and_then(|socket| socket.local_addr());
        let port = unused.expect("an unused port").port();
        let driver = Command::new("chromedriver")
            .arg(format!("--port={port}"))
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn();
        let Ok(mut driver) = driver else {
            skip::missing("browser", "Install chromium and chromium-driver.");
            return None;
        };
        let output = driver.stdout.take().expect("it is piped");
        let mut lines = BufReader::new(output).lines().map_while(Result::ok);
        if !lines.any(|line| line.contains("started successfully")) {
            _ = driver.kill();
            _ = driver.wait();
            skip::missing("browser", &format!("`chromedriver --port={port}` must start."));
            return None;
        }
        let args = [
            "--headless=new",
            // Tests may run as root, and open only pages of their own.
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--disable-background-networking",
            "--no-first-run",
            "--no-proxy-server",
            "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1",
        ];
        let wanted = json!({"capabilities": {"alwaysMatch": {"browserName": "chrome", "goog:chromeOptions": {"args": args},
            "goog:loggingPrefs": {"browser": "ALL"}}}});
        let mut browser = Self { driver, port, session: String::new(), _turn: turn };
        let answer = http::call(port, "POST", "/session", &wanted);
        let Some(session) = answer["value"]["sessionId"].as_str() else {
            let error = &answer["value"]["message"];
            skip::missing("browser", &format!("Install a Chromium that fits its driver: {error}"));
            return None;
        };
        browser.session = format!("/{session}");
        Some(browser)
    }

    fn call(&self, method: &str, path: &str, body: &Value) -> Value {
        let path = format!("/session{}{path}", self.session);
        let answer = http::call(self.port, method, &path, body);
        let value = answer["value"].clone();
        assert!(value["error"].is_null(), "{method} {path}: {value}");
        value
    }

    /// Opens a page.
    pub fn open(&self, url: &str) {
        self.call("POST", "/url", &json!({"url": url}));
    }

    /// Goes back to the previous page. A script must not do that, because the driver repeats a
    /// script that a navigation has interrupted.
    pub fn go_back(&self) {
        self.call("POST", "/back", &json!({}));
    }

    /// Runs the body of a function in the page, and returns its result.
    #[must_use]
    pub fn run(&self, script: &str) -> Value {
        self.call("POST", "/execute/sync", &json!({"script": script, "args": []}))
    }

    /// Waits until an expression is true in the page.
    pub fn wait_until(&self, expression: &str) {
        let until = Instant::now() + TIMEOUT;
        while self.run(&format!("return Boolean({expression})")) != true {
            let text = || self.run("return document.body.innerText");
            assert!(
                Instant::now() < until,
                "not within {TIMEOUT:?}: {expression}\nThe page:\n{}",
                text()
            );
            thread::sleep(LOOK_EVERY);
        }
    }

    /// Presses a key.
    pub fn press(&self, key: char) {
        let keys = json!([{"type": "keyDown", "value": key}, {"type": "keyUp", "value": key}]);
        self.call(
            "POST",
            "/actions",
            &json!({"actions": [{"type": "key", "id": "keyboard", "actions": keys}]}),
        );
    }

    /// Has the window this size, as on a phone if it is narrow.
    pub fn resize(&self, width: u32, height: u32) {
        let size = json!({
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 700
        });
        self.tell("Emulation.setDeviceMetricsOverride", &size);
    }

    /// Has the page believe that its reader likes dark pages, or light ones.
    pub fn prefer_dark(&self, dark: bool) {
        let value = if dark { "dark" } else { "light" };
        let features = json!({"features": [{"name": "prefers-color-scheme", "value": value}]});
        self.tell("Emulation.setEmulatedMedia", &features);
    }

    fn tell(&self, command: &str, params: &Value) {
        self.call("POST", "/goog/cdp/execute", &json!({"cmd": command, "params": params}));
    }

    /// What the browser has complained about since the last call.
    #[must_use]
    pub fn complaints(&self) -> Vec<String> {
        let log = self.call("POST", "/se/log", &json!({"type": "browser"}));
        log.as_array().expect("a list").iter().map(|entry| entry["message"].to_string()).collect()
    }

    /// What the window shows, as PNG.
    #[must_use]
    pub fn picture(&self) -> Vec<u8> {
        let text = self.call("GET", "/screenshot", &Value::Null);
        Base64::decode_vec(text.as_str().expect("a text")).expect("base64")
    }

    /// The lowest contrast of a text to what is behind it, and that text. At 4.5 most people can
    /// read it.
    #[must_use]
    pub fn lowest_contrast(&self) -> (f64, String) {
        let found = self.run(include_str!("contrast.js"));
        (found[0].as_f64().expect("a number"), found[1].to_string())
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        if !self.session.is_empty() {
            // The driver takes the browser with it only if it is told. That may panic, and this
            // thread may be panicking already.
            let close = || self.call("DELETE", "", &Value::Null);
            _ = thread::scope(|scope| scope.spawn(close).join());
        }
        _ = self.driver.kill();
        _ = self.driver.wait();
    }
}
