//! The agent's page in a real browser.

use browser::Browser;
use gossip::voters::QuorumStatus;
use gossip::{Event, Node};

use crate::agents::{Agent, cluster_name};

#[tokio::test]
async fn a_new_visitor_of_the_page_sees_earlier_events() {
    let Some(browser) = Browser::start() else { return };
    let agent = Agent::start("n1", None, &["--voters", "n1", "--http", "127.0.0.1:0"]);
    let (udp, http) = (agent.addr(), agent.http_addr());

    let join = async |name: &str| {
        Node::builder(cluster_name(), name).seed(&udp).start_on_thread().await.unwrap()
    };
    // A node that hears no other node suspects none of them, since it may be cut off itself.
    let other = join("web-2").await;
    let doomed = join("web-1").await;
    let mut events = doomed.events();
    while !matches!(
        events.next().await,
        Some(Event::Standing { standing: QuorumStatus::InQuorum, .. })
    ) {}
    doomed.shutdown().await;

    browser.resize(1400, 900);
    browser.open(&format!("http://{http}/"));
    let headline = "document.getElementById('headline').textContent";
    browser.wait_until(&format!("{headline}.startsWith('web-1 died')"));
    assert_eq!(browser.run("return document.title"), format!("! {}", cluster_name()));
    let lane = "document.querySelector('#members tbody tr:first-child .lane')";
    browser.wait_until(&format!("{lane}.querySelector('.alive') && {lane}.querySelector('.dead')"));
    let row = browser.run(&format!("return {lane}.closest('tr').innerText"));
    assert!(
        row.as_str().is_some_and(|it| it.contains(" ago, ") && it.contains("127.0.0.1:")),
        "{row}"
    );
    assert_eq!(browser.run("return document.querySelectorAll('button, input, form').length"), 0);
    assert_eq!(browser.complaints(), [""; 0]);

    // The page must say that its data is out of date.
    other.shutdown().await;
    drop(agent);
    browser.wait_until(&format!("{headline}.startsWith('No answer from the node')"));
}

#[tokio::test]
async fn a_lease_is_only_last_known_once_the_quorum_is_lost() {
    let Some(browser) = Browser::start() else { return };
    let voters = ["--voters", "n1,n2", "--lease-length", "1s", "--http", "127.0.0.1:0"];
    let agent = Agent::start("n1", None, &voters);
    let other = Agent::start("n2", Some(&agent), &voters);
    let builder = Node::builder(cluster_name(), "web").seed(agent.addr());
    let holder = builder.metadata("gossip.internal", "true").start_on_thread().await.unwrap();
    let _lease = holder.acquire("leader").await.unwrap();

    browser.open(&format!("http://{}/", agent.http_addr()));
    let leases = "document.getElementById('leases').innerText";
    browser.wait_until(&format!("{leases}.includes('web') && !{leases}.includes('last known')"));
    assert_eq!(browser.run("return document.querySelectorAll('#members .says').length"), 0);
    drop(other);
    browser.wait_until(&format!("{leases}.includes('last known: web')"));
}

#[test]
fn the_page_of_a_lone_agent_with_metadata_is_legible_at_both_widths() {
    let Some(browser) = Browser::start() else { return };
    let metadata = format!("note={}", "x".repeat(60));
    let agent = Agent::start("a", None, &["--meta", &metadata, "--http", "127.0.0.1:0"]);
    browser.resize(1280, 720);
    browser.open(&format!("http://{}/", agent.http_addr()));
    browser.wait_until("document.querySelector('#members td.says')");
    let lines = browser.run(
        "const text = document.createRange()
         text.selectNodeContents(document.querySelector('#members thead th'))
         return text.getClientRects().length",
    );
    assert_eq!(lines, 1, "the heading of the names is broken");

    browser.resize(400, 720);
    let matrix = browser.run("return document.querySelector('#matrix div').innerText");
    assert_eq!(matrix, "No member is suspected.");
}

#[test]
fn the_state_covers_no_long_name_on_a_phone() {
    let Some(browser) = Browser::start() else { return };
    let name = "orders-worker-7d9f8c6b5d-x2k4q.eu-west-1.internal";
    let agent = Agent::start(name, None, &["--http", "127.0.0.1:0"]);
    browser.resize(360, 720);
    browser.open(&format!("http://{}/", agent.http_addr()));
    browser.wait_until("document.querySelector('#members .tag')");
    let gap = browser.run(
        "const [name, tag] = ['tbody th', '.tag'].map(it => document.querySelector(`#members ${it}`))
         tag.textContent = '! suspected by 2'
         return tag.getBoundingClientRect().left - name.getBoundingClientRect().right",
    );
    assert!(gap.as_f64().unwrap() >= 0.0, "{gap}");
}
