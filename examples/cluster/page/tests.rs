//! Tests of the page in a real browser: its charts, and its use by keyboard, at the width of a
//! phone and with a hostile member.
#![allow(clippy::unwrap_used, clippy::expect_used, reason = "helpers of tests are tests")]

use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use browser::{Browser, ENTER, TAB};
use gossip::Node;

use super::server::Server;
use crate::nodes::{Nodes, Plan};

/// A name and metadata that would do harm if the page treated them as anything but text.
const HOSTILE: &str = "<b>db</b>\u{202e}<img src=x onerror=alert(1)>";

const HEADLINE: &str = "document.getElementById('headline').textContent";
const FOCUS: &str = "document.activeElement.getAttribute('aria-label')";

/// Shows a cluster until this test ends, and returns the address of the page.
fn show() -> String {
    let (tell, told) = mpsc::channel();
    // Its nodes end with this thread.
    thread::spawn(move || {
        let plan =
            Plan { count: 5, interval: Duration::from_millis(100), threshold: 5.0, opinions: true };
        let nodes = Nodes::new(plan, None);
        // This executable is a test and cannot run a node. Cargo builds the examples next to it.
        let node = std::env::current_exe().unwrap().with_file_name("node");
        let server = Server::open(0).unwrap();
        tell.send(server.address()).unwrap();
        super::run(&mut nodes.unwrap().of_program(node), &server)
    });
    told.recv().unwrap()
}

/// Sets a slider or a list, as the user would.
fn set(browser: &Browser, id: &str, value: &str) {
    _ = browser.run(&format!(
        "const input = document.getElementById('{id}'); input.value = '{value}'; \
         input.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    ));
}

fn push(browser: &Browser, text: &str) {
    let buttons = "[...document.querySelectorAll('#controls button')]";
    let button = format!("{buttons}.find(button => button.textContent === '{text}')");
    browser.wait_until(&button);
    _ = browser.run(&format!("{button}.click()"));
}

#[test]
fn the_charts_show_the_level_of_a_silent_node_rise() {
    const READING: &str = "document.getElementById('reading')?.textContent";
    const CLOSE_UP: &str = "document.querySelector('#closeup figcaption').textContent";
    let Some(browser) = Browser::start() else { return };
    browser.resize(1400, 900);
    browser.open(&show());
    browser.wait_until(&format!("{HEADLINE}.startsWith('All 5 members are well')"));
    browser.wait_until(&format!("{READING}?.startsWith('n1 trusts n5. The timeout is')"));

    // Picking the other end reverses the link.
    set(&browser, "target", "n1");
    browser.wait_until(&format!("{READING}.startsWith('n5 trusts n1')"));
    push(&browser, "silence n1");
    browser.wait_until(&format!("{HEADLINE}.startsWith('n1 died')"));
    // The rise stays on the page when the observer has dropped its detector.
    browser.wait_until(&format!("{READING}.startsWith('n5 does not observe n1')"));
    let caption = browser.run(&format!("return {CLOSE_UP}"));
    assert!(caption.as_str().unwrap().contains("suspected after"), "{caption}");
    let heights = browser.run(
        "const foot = document.querySelector('#closeup .rule').getBBox().y
         const threshold = document.querySelector('#closeup path.threshold').getBBox().y
         return [...document.querySelectorAll('#closeup circle')]
           .map(dot => (foot - dot.cy.baseVal.value) / (foot - threshold))",
    );
    let heights: Vec<f64> = serde_json::from_value(heights).unwrap();
    // The heights are in units of the threshold. After an ICMP error, the level would be near 0.
    assert!(heights[0] < 1.0 && *heights.last().unwrap() >= 0.99, "{heights:?}");

    push(&browser, "repair");
    browser.wait_until(&format!("{READING}.startsWith('n5 trusts n1')"));
    set(&browser, "jitter", "100");
    browser.wait_until("document.querySelector('#jitter + .amount').textContent === '100 ms'");
    push(&browser, "repair");
    browser.wait_until("document.getElementById('jitter').value === '0'");
    assert_eq!(browser.complaints(), [""; 0]);
}

#[tokio::test]
async fn the_page_needs_no_token_and_text_stays_text() {
    let Some(browser) = Browser::start() else { return };
    browser.resize(1400, 900);
    browser.open(&show());
    browser.wait_until(&format!("{HEADLINE}.startsWith('All 5 members are well')"));

    let seed = browser
        .run("return document.querySelector('#members .addr + td, #members td.addr').textContent");
    let hostile = Node::builder("cluster-example", HOSTILE).seed(seed.as_str().unwrap());
    let hostile =
        hostile.metadata("note", "\u{1b}[31mred</td><script>").start_on_thread().await.unwrap();
    browser.wait_until("document.querySelector('#members tbody').rows.length === 6");
    let shown =
        browser.run("return document.querySelector('#members tbody tr:last-child').innerText");
    let shown = shown.as_str().unwrap();
    assert!(shown.contains("<b>db</b>\\u{202e}<img src=x"), "{shown}");
    assert!(shown.contains("note=\\u{1b}[31mred</td><script>"), "{shown}");
    assert_eq!(browser.run("return document.querySelectorAll('img, main script').length"), 0);

    // By keyboard alone.
    for _ in 0..60 {
        browser.press(TAB);
        if browser.run(&format!("return {FOCUS}")) == "kill n5" {
            break;
        }
    }
    browser.press(ENTER);
    browser.wait_until(&format!("{HEADLINE}.startsWith('n5 died')"));
    assert_eq!(browser.run(&format!("return {FOCUS}")), "kill n5", "redrawing has moved the focus");
    assert_eq!(
        browser.run("return document.getElementById('spoken').textContent.includes(' ago')"),
        false
    );

    for dark in [false, true] {
        browser.prefer_dark(dark);
        let (contrast, text) = browser.lowest_contrast();
        assert!(contrast >= 4.5, "{text} has a contrast of {contrast:.2} only (dark: {dark})");
    }
    // Without colour, symbols and words still show the state.
    let signs = browser
        .run("return [...document.querySelectorAll('#members .tag')].map(tag => tag.innerText)");
    assert!(signs.as_array().unwrap().iter().any(|sign| sign == "✕ dead"), "{signs}");
    assert!(signs.as_array().unwrap().iter().any(|sign| sign == "✓ alive"), "{signs}");

    browser.resize(400, 900);
    assert_eq!(
        browser.run("return document.documentElement.scrollWidth"),
        400,
        "it scrolls sideways"
    );
    let elsewhere = "performance.getEntriesByType('resource').filter(({ name }) => \
                     !name.startsWith(location.origin)).length";
    assert_eq!(browser.run(&format!("return {elsewhere}")), 0);
    assert_eq!(browser.complaints(), [""; 0]);
    hostile.shutdown().await;
}
