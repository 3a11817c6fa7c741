//! Tests of the page in a real browser: its charts, and its use by keyboard, at the width of a
//! phone and with a hostile member.
#![allow(clippy::unwrap_used, clippy::expect_used, reason = "helpers of tests are tests")]

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use browser::{Browser, ENTER, TAB};
use gossip::Node;
use serde_json::json;

use super::server::Server;
use crate::nodes::{Nodes, Plan};

/// A name and metadata that would do harm if the page treated them as anything but text.
const HOSTILE: &str = "<b>db</b>\u{202e}<img src=x onerror=alert(1)>";

const HEADLINE: &str = "document.getElementById('headline').textContent";
const READING: &str = "document.getElementById('reading')?.textContent";
const OUTPUT: &str = "document.querySelector('#controls output').textContent";
const FOCUS: &str = "document.activeElement.getAttribute('aria-label')";

/// A cluster that runs until this is dropped.
struct Shown {
    is_over: Arc<AtomicBool>,
    thread: Option<JoinHandle<anyhow::Result<()>>>,
}

impl Drop for Shown {
    fn drop(&mut self) {
        self.is_over.store(true, Ordering::Relaxed);
        _ = self.thread.take().map(JoinHandle::join);
    }
}

/// Starts a cluster, and opens its page.
#[must_use]
fn show(browser: &Browser, count: usize) -> Shown {
    let (tell, told) = mpsc::channel();
    let is_over = Arc::new(AtomicBool::new(false));
    let flag = Arc::clone(&is_over);
    // Its nodes end with this thread.
    let thread = thread::spawn(move || {
        let plan =
            Plan { count, interval: Duration::from_millis(100), threshold: 5.0, opinions: true };
        let nodes = Nodes::new(plan, None);
        // This executable is a test and cannot run a node.
        let node = fleet::programs_dir().unwrap().join("examples/node");
        let server = Server::open(0).unwrap();
        tell.send(server.address()).unwrap();
        super::run(&mut nodes.unwrap().of_program(node), &server, || flag.load(Ordering::Relaxed))
    });
    let shown = Shown { is_over, thread: Some(thread) };
    browser.open(&told.recv().unwrap());
    shown
}

/// Sets a slider or a list, as the user would.
fn set(browser: &Browser, id: &str, value: &str) {
    _ = browser.run(&format!(
        "const input = document.getElementById('{id}'); input.value = '{value}'; \
         input.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    ));
}

fn push(browser: &Browser, text: &str) {
    let buttons = "[...document.querySelectorAll('#controls button, #fencing button')]";
    let button = format!("{buttons}.find(button => button.textContent === '{text}')");
    browser.wait_until(&button);
    _ = browser.run(&format!("{button}.click()"));
}

/// The heights of the close-up's dots, in units of the threshold and to two decimals.
fn close_up_heights(browser: &Browser) -> Vec<f64> {
    let heights = browser.run(
        "const foot = document.querySelector('#closeup .rule').getBBox().y
         const threshold = document.querySelector('#closeup path.threshold').getBBox().y
         return [...document.querySelectorAll('#closeup circle')]
           .map(dot => +((foot - dot.cy.baseVal.value) / (foot - threshold)).toFixed(2))",
    );
    serde_json::from_value(heights).unwrap()
}

#[test]
#[ignore = "costly: .ci/costly runs it"]
fn the_charts_show_the_level_of_a_silent_node_rise() {
    let Some(browser) = Browser::start() else { return };
    browser.resize(1400, 900);
    let _cluster = show(&browser, 5);
    browser.wait_until(&format!("{HEADLINE}.startsWith('All 5 members are healthy')"));
    browser.wait_until(&format!("{READING}?.startsWith('n1 trusts n5. The timeout is')"));

    // Until a link is picked, the charts follow the node that was broken last.
    for (node, link) in [("n1", "n2,n1"), ("n5", "n1,n5")] {
        let button = |text| format!("document.querySelector('[aria-label=\"{text} {node}\"]')");
        _ = browser.run(&format!("{}.click()", button("kill")));
        let shown = "['observer', 'target'].map(id => document.getElementById(id).value).join()";
        browser.wait_until(&format!("{shown} === '{link}'"));
        browser.wait_until(&format!("{HEADLINE}.startsWith('{node} died')"));
        _ = browser.run(&format!("{}.click()", button("restart")));
        browser.wait_until(&format!("{HEADLINE}.startsWith('All 5 members are healthy')"));
    }

    // Picking the other end reverses the link.
    set(&browser, "target", "n1");
    browser.wait_until(&format!("{READING}.startsWith('n5 trusts n1')"));
    push(&browser, "silence n1");
    browser.wait_until(&format!("{HEADLINE}.startsWith('n1 died')"));
    browser.wait_until(&format!("{READING}.startsWith('n1 was declared dead, so its level')"));
    // The verdict may end the rise early, because a node subtracts its own pauses.
    let heights = close_up_heights(&browser);
    assert!(heights.iter().any(|height| *height > 0.0), "{heights:?}");

    push(&browser, "repair");
    browser.wait_until(&format!("{READING}.startsWith('n5 trusts n1')"));
    set(&browser, "jitter", "100");
    browser.wait_until("document.querySelector('#jitter + .amount').textContent === '100 ms'");
    let pause = "document.querySelector('[aria-label=\"pause n3\"]')";
    _ = browser.run(&format!("{pause}.click()"));
    browser.wait_until(&format!("{pause}.ariaPressed === 'true'"));
    push(&browser, "repair");
    browser.wait_until("document.getElementById('jitter').value === '0'");
    browser.wait_until(&format!("{pause}.ariaPressed === 'false'"));

    the_close_up_keeps_the_silence_in_which_trust_ended(&browser);
    the_level_reaches_the_threshold_if_no_verdict_comes_first(&browser);
}

fn text(browser: &Browser, selector: &str) -> String {
    let text = browser.run(&format!("return document.querySelector('{selector}').textContent"));
    text.as_str().unwrap().to_owned()
}

fn click(browser: &Browser, label: &str) {
    _ = browser.run(&format!("document.querySelector('[aria-label=\"{label}\"]').click()"));
}

#[test]
#[ignore = "costly: .ci/costly runs it"]
fn the_late_write_of_a_paused_holder_is_rejected() {
    let Some(browser) = Browser::start() else { return };
    browser.resize(1400, 900);
    let _cluster = show(&browser, 5);
    let writes = "[...document.querySelectorAll('#writes li')].map(item => item.textContent)";
    browser.wait_until(&format!(
        "{HEADLINE}.startsWith('All 5 members are healthy') && {writes}.length && \
         document.querySelector('#holder b')"
    ));
    let holder = text(&browser, "#holder b");
    let waiting = text(&browser, "#waiting");
    assert!(waiting.matches(',').count() == 3 && !waiting.contains(&holder), "{waiting}");
    assert!(text(&browser, "#controls output").contains("pause the holder"));

    push(&browser, "pause the holder");
    browser.wait_until(&format!("!{writes}[0].includes('from {holder}')"));
    assert!(!text(&browser, "#writes").contains("rejected"));
    let accepted_from_holder = || {
        let is_match = format!("it.startsWith('✓ accepted') && it.includes('from {holder}')");
        let line = browser.run(&format!("return {writes}.find(it => {is_match})"));
        line.as_str().unwrap().to_owned()
    };
    let accepted_before = accepted_from_holder();

    push(&browser, &format!("resume {holder}"));
    // The holder checks its lease for the next write while the last one is still queued for its
    // output. If the pause begins just then, both writes are late.
    browser.wait_until(&format!(
        "/^✕ rejected (1 write|\\d+ writes) from {holder} with token/.test({writes}[0])"
    ));
    assert!(text(&browser, "#writes").contains("as it has seen token"));
    assert_eq!(accepted_from_holder(), accepted_before);
    assert_eq!(browser.complaints(), [""; 0]);
}

#[test]
fn the_view_stays_with_a_witness_and_the_buttons_work_without_a_running_node() {
    let Some(browser) = Browser::start() else { return };
    let _cluster = show(&browser, 3);
    let is_healthy = format!("{HEADLINE}.startsWith('All 3 members are healthy')");
    browser.wait_until(&is_healthy);
    set(&browser, "see", "n1");
    click(&browser, "kill n1");
    browser.wait_until(&format!("{HEADLINE}.includes('n1 died')"));
    click(&browser, "restart n1");
    browser.wait_until(&is_healthy);
    let shown = browser.run("return document.getElementById('see').value");
    assert!(shown != "n1" && text(&browser, "#seen").contains(shown.as_str().unwrap()), "{shown}");
    assert_eq!(
        browser.run("return document.querySelector('#members tbody tr .dead') != null"),
        true
    );

    push(&browser, "partition");
    browser.wait_until(
        "document.querySelector('#controls [aria-pressed=true]')?.textContent === 'partition'",
    );
    browser.wait_until(&format!("{OUTPUT}.includes('in quorum: n1, n2.')"));
    browser.wait_until("['n1', 'n2'].includes(document.querySelector('#holder b')?.textContent)");

    click(&browser, "kill n1");
    browser.wait_until(&format!("{OUTPUT}.includes('in quorum: none.')"));
    browser.wait_until("document.getElementById('holder').textContent.includes('last known')");
    click(&browser, "kill n2");
    let pause = "document.querySelector('[aria-label=\"pause n3\"]')";
    _ = browser.run(&format!("{pause}.click(); {pause}.click()"));
    browser.wait_until(&format!("{pause}.ariaPressed === 'true'"));
    let said = text(&browser, "#controls output");
    assert!(said.contains("No node is running") && !said.contains("Paused"), "{said}");
    click(&browser, "pause n3");
    browser.wait_until(&format!("{pause}.ariaPressed === 'false'"));
}

/// One of two nodes is no majority, so it keeps observing the other however late it is scheduled.
fn the_level_reaches_the_threshold_if_no_verdict_comes_first(browser: &Browser) {
    let _cluster = show(browser, 2);
    browser.wait_until(&format!("{READING}?.startsWith('n1 trusts n2')"));
    set(browser, "target", "n1");
    browser.wait_until(&format!("{READING}.startsWith('n2 trusts n1')"));
    push(browser, "silence n1");
    browser.wait_until(&format!("/^n2 (suspects|is unsure of) n1/.test({READING})"));
    let heights = close_up_heights(browser);
    assert!(heights.iter().any(|height| *height >= 0.99), "{heights:?}");
    // Once the cluster has ended, the page would complain about its connection.
    assert_eq!(browser.complaints(), [""; 0]);
}

/// Gives the page fixed samples in place of the cluster's.
fn the_close_up_keeps_the_silence_in_which_trust_ended(browser: &Browser) {
    let sample = |at: f64, silence: f64, phi: f64, opinion: &str| {
        json!({
            "at": at, "level": phi, "silence": silence, "phi": phi, "opinion": opinion,
            "threshold": 5.0, "timeout": 0.25,
        })
    };
    let samples = [
        // An earlier silence.
        sample(0.95, 0.05, 0.5, "trust"),
        sample(1.05, 0.0, 0.0, "trust"),
        sample(1.15, 0.1, 1.0, "trust"),
        sample(1.25, 0.2, 4.0, "trust"),
        sample(1.30, 0.25, 6.0, "suspect"),
        // Too long after the end of trust for the close-up.
        sample(1.45, 0.4, 7.0, "suspect"),
    ];
    // A minute later, the samples have left the charts over time.
    let message = json!({ "link": ["n2", "n3"], "now": 61.3, "samples": samples });
    _ = browser.run(&format!(
        "window.EventSource = class {{ constructor() {{ window.testStream = this }} close() {{}} }}
         document.dispatchEvent(new Event('visibilitychange'))
         window.testStream.onmessage({{ data: JSON.stringify({message}) }})"
    ));
    browser.wait_until(&format!("{READING}.startsWith('n2 does not observe n3')"));
    let story = browser.run("return document.querySelector('#closeup span').textContent");
    assert_eq!(story, "suspected after 250 ms, with probes unanswered");
    assert_eq!(close_up_heights(browser), [0.0, 0.2, 0.8, 1.2]);

    // A suspicion that comes before the forecast timeout is explained, and the forecast is not
    // drawn.
    let samples = [sample(62.0, 0.0, 0.0, "trust"), sample(62.1, 0.1, 1.0, "suspect")];
    let message = json!({ "link": ["n3", "n4"], "now": 62.2, "samples": samples });
    _ = browser.run(&format!("window.testStream.onmessage({{ data: JSON.stringify({message}) }})"));
    browser.wait_until(
        "document.querySelector('#closeup span').textContent.includes('before the timeout of 250 ms')",
    );
    assert_eq!(browser.run("return document.querySelectorAll('#closeup .timeout').length"), 0);
    assert_eq!(browser.run(&format!("return {READING}")), "n3 suspects n4.");

    // If the level has reached the threshold, nothing else is blamed.
    let samples = [sample(63.0, 0.0, 0.0, "trust"), sample(63.2, 0.2, 5.5, "suspect")];
    let message = json!({ "link": ["n4", "n5"], "now": 63.3, "samples": samples });
    _ = browser.run(&format!("window.testStream.onmessage({{ data: JSON.stringify({message}) }})"));
    browser.wait_until("document.querySelector('#closeup span').textContent.endsWith('φ sooner')");
}

#[tokio::test]
#[ignore = "costly: .ci/costly runs it"]
async fn the_page_needs_no_token_and_text_stays_text() {
    let Some(browser) = Browser::start() else { return };
    browser.resize(1400, 900);
    let _cluster = show(&browser, 5);
    browser.wait_until(&format!("{HEADLINE}.startsWith('All 5 members are healthy')"));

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

#[test]
fn a_node_that_does_not_start_is_an_error() {
    let plan =
        Plan { count: 2, interval: Duration::from_millis(100), threshold: 0.0, opinions: true };
    let node = fleet::programs_dir().unwrap().join("examples/node");
    let mut nodes = Nodes::new(plan, Some(Duration::from_mins(1))).unwrap().of_program(node);
    let error =
        super::run(&mut nodes, &Server::open(0).unwrap(), || false).unwrap_err().to_string();
    assert!(error.contains("did not start") && error.contains("threshold"), "{error}");
}

#[test]
fn a_restarted_holder_is_shown_as_ended() {
    let Some(browser) = Browser::start() else { return };
    let _cluster = show(&browser, 3);
    browser.wait_until(&format!(
        "{HEADLINE}.startsWith('All 3 members are healthy') && document.querySelector('#holder b')"
    ));
    let holder = text(&browser, "#holder b");
    // Without a majority, the voters cannot free the lease.
    for other in ["n1", "n2", "n3"].into_iter().filter(|name| *name != holder) {
        click(&browser, &format!("kill {other}"));
        let kill = format!("document.querySelector('[aria-label=\"kill {other}\"]')");
        browser.wait_until(&format!("{kill}.ariaDisabled === 'true'"));
    }
    click(&browser, &format!("restart {holder}"));
    browser.wait_until("document.getElementById('holder').textContent.includes('has restarted')");
    assert!(text(&browser, "#leases").contains(&format!("{holder} (ended)")));
    assert_eq!(browser.complaints(), [""; 0]);
}

#[test]
fn a_killed_holder_does_not_hold_the_lease_again_when_the_majority_returns() {
    let Some(browser) = Browser::start() else { return };
    let _cluster = show(&browser, 3);
    browser.wait_until(&format!(
        "{HEADLINE}.startsWith('All 3 members are healthy') && document.querySelector('#holder b')"
    ));
    let holder = text(&browser, "#holder b");
    let second = if holder == "n3" { "n2" } else { "n3" };
    // In this order, the voters cannot free the lease.
    for node in [second, &holder] {
        click(&browser, &format!("kill {node}"));
        let kill = format!("document.querySelector('[aria-label=\"kill {node}\"]')");
        browser.wait_until(&format!("{kill}.ariaDisabled === 'true'"));
    }
    let said = "document.getElementById('holder').textContent";
    // A new detector has a longer timeout than the lease, so the viewer can lose its quorum while it
    // still trusts the holder. Until it suspects the holder, the page cannot know of the failure.
    let rows = "[...document.querySelectorAll('#members tbody tr')]";
    let state = format!("{rows}.find(row => row.cells[0].textContent === '{holder}').cells[1]");
    browser.wait_until(&format!(
        "{said}.includes('last known') && {state}.textContent.includes('suspected')"
    ));
    _ = browser.run(&format!(
        "window.shown = new Set()
         const cell = () => document.querySelector('#leases td')?.textContent
         new MutationObserver(() => shown.add({said}).add(cell()))
           .observe(document.body, {{ subtree: true, childList: true, characterData: true }})"
    ));
    click(&browser, &format!("restart {second}"));
    browser.wait_until(&format!("{said}.includes(' holds ') && !{said}.startsWith('{holder}')"));
    let shown = browser.run("return [...shown]").to_string();
    for healthy in [format!("{holder} holds"), format!("\"{holder}\"")] {
        assert!(!shown.contains(&healthy), "{shown}");
    }
}

#[test]
#[ignore = "costly: .ci/costly runs it"]
fn a_partition_is_shown_as_the_nodes_report_it() {
    let Some(browser) = Browser::start() else { return };
    let _cluster = show(&browser, 5);
    let is_healthy = format!("{HEADLINE}.startsWith('All 5 members are healthy')");
    browser.wait_until(&is_healthy);
    // This leaves the death of an incarnation of n1 in the view that n5 stores.
    set(&browser, "see", "n5");
    click(&browser, "kill n1");
    browser.wait_until(&format!("{HEADLINE}.includes('n1 died')"));
    click(&browser, "restart n1");
    browser.wait_until(&is_healthy);

    push(&browser, "partition");
    browser.wait_until(&format!("{OUTPUT}.includes('in quorum: n1, n2, n3.')"));
    click(&browser, "restart n5");
    browser.wait_until(&format!("{OUTPUT}.includes('n5 is restarted')"));
    set(&browser, "see", "n5");
    browser.wait_until(&format!(
        "document.getElementById('seen').textContent.includes('n5') && \
         {HEADLINE}.includes('bring back')"
    ));
    let states = "[...document.querySelectorAll('#members .tag')].map(tag => tag.textContent)";
    let states = browser.run(&format!("return {states}.slice(0, 3)"));
    assert!(
        !states.to_string().contains("dead") && !states.to_string().contains("left"),
        "{states}"
    );

    for other in ["n2", "n3"] {
        let order = format!(r#"{{"do":"link","node":"n1","other":"{other}","cut":true}}"#);
        _ = browser.run(&format!("document.querySelector(`[data-order='{order}']`).click()"));
    }
    browser.wait_until(&format!("{OUTPUT}.includes('in quorum: none.')"));
    assert_eq!(browser.complaints(), [""; 0]);
}

#[test]
#[ignore = "costly: .ci/costly runs it"]
fn no_button_moves_and_no_holder_remains_while_all_nodes_are_killed() {
    let Some(browser) = Browser::start() else { return };
    for width in [1280, 390] {
        browser.resize(width, 720);
        let _cluster = show(&browser, 5);
        browser.wait_until(&format!(
            "{HEADLINE}.startsWith('All 5 members are healthy') && \
             document.querySelector('#holder b') && \
             getComputedStyle(document.getElementById('seen')).gridRowStart === '1'"
        ));
        let lowest = browser.run(
            "const places = selector => [...document.querySelectorAll(selector)]
               .map(button => button.getBoundingClientRect())
             const layout = () => places('button')
               .map(({ x, y }) => [Math.round(x), Math.round(y)]).join(' ')
             window.layouts = new Set([layout()])
             window.cutOff = new Set()
             const headline = document.getElementById('headline')
             new MutationObserver(() => {
               layouts.add(layout())
               if (headline.scrollHeight > headline.clientHeight) cutOff.add(headline.textContent)
             }).observe(document.body, { subtree: true, childList: true, characterData: true })
             return places('#members button').at(-1).bottom",
        );
        assert!(width == 390 || lowest.as_f64().unwrap() < 720.0, "{lowest}");
        for (node, then) in [("n5", "n5 died"), ("n4", "n4 and n5 died"), ("n3", "bring back")] {
            click(&browser, &format!("kill {node}"));
            browser.wait_until(&format!("{HEADLINE}.includes('{then}')"));
        }
        click(&browser, "kill n2");
        click(&browser, "kill n1");
        browser.wait_until(&format!("{OUTPUT}.includes('No node is running')"));
        assert_eq!(text(&browser, "#leases div"), "No lease is known.");
        assert_eq!(text(&browser, "#holder"), "No holder is known.");
        let layouts = browser.run("return [...layouts]");
        assert_eq!(layouts.as_array().unwrap().len(), 1, "at {width} px: {layouts:#}");
        if width == 390 {
            assert_eq!(browser.run("return [...cutOff]"), json!([]));
        }
    }
}
