//! A holder that has restarted before the voters could free its lease.

use browser::Browser;

use crate::agents::{Agent, eventually, lines_of};
use crate::leases::http::ask;
use crate::process::Process;

/// Returns `n1`, which held `db` before its restart, `n2` and the voter. The lease is so long that
/// it stays in the view.
fn restart_the_holder<T>(before: impl FnOnce(&Agent) -> T) -> ([Agent; 3], T) {
    let voter = Agent::start("voter", None, &["--voters", "voter", "--lease-length", "5m"]);
    let mut n1 = Agent::start("n1", Some(&voter), &[]);
    let n2 = Agent::start("n2", Some(&voter), &["--http", "127.0.0.1:0"]);
    // Once the agent has answered, its exit no longer frees the lease.
    let (status, _held) = ask(&n1.socket, "POST /v1/leases/db");
    assert_eq!(status, 200);
    n2.ask(&["wait", "quorum", "--timeout", "60s"]);
    eventually("the grant", || n2.run(&["holder", "db"]).status.success());
    let prepared = before(&n2);
    n1.restart("n1", &["--seeds", &n2.addr()]);
    ([n1, n2, voter], prepared)
}

#[test]
fn the_commands_say_that_it_has_ended() {
    let ([n1, n2, _voter], (_watch, mut lines)) = restart_the_holder(|n2| {
        let mut watch = Process::start(&mut n2.command(&["holder", "db", "--watch"]));
        let mut lines = lines_of(&mut watch.0);
        assert_eq!(lines.next().as_deref(), Some("n1"));
        assert_eq!(n2.json(&["holder", "db"])["holder"].get("ended"), None);
        (watch, lines)
    });
    assert_eq!(lines.next().as_deref(), Some("(holder ended)"));
    eventually("the new incarnation", || n2.get("/v1/holders/db")["holder"]["addr"].is_null());
    let holder = &n2.get("/v1/holders/db")["holder"];
    assert!(holder["node"] == "n1" && holder["ended"] == true, "{holder}");
    for agent in [&n1, &n2] {
        let output = agent.run(&["holder", "db"]);
        assert_eq!((output.status.code(), &*output.stdout), (Some(69), &b""[..]), "{output:?}");
    }
    assert!(String::from_utf8_lossy(&n2.run(&["holder", "db"]).stderr).contains("has ended"));
    assert!(n2.ask(&["lease", "list"]).contains("n1 (ended)"));
}

#[test]
fn the_page_says_that_it_has_ended() {
    let Some(browser) = Browser::start() else { return };
    let leases = "document.getElementById('leases').innerText";
    let _agents = restart_the_holder(|n2| {
        browser.open(&format!("http://{}/", n2.http_addr()));
        browser.wait_until(&format!("{leases}.includes('n1') && !{leases}.includes('ended')"));
    });
    browser.wait_until(&format!("{leases}.includes('n1 (ended)')"));
}
