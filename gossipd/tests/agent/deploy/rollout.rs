//! Members get no requests while their application starts, hangs or stops.

use std::net::TcpListener;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering::SeqCst};
use std::thread::{scope, sleep};
use std::time::{Duration, Instant};
use std::{env, fs};

use rustix::process::Signal;
use serde_json::Value;
use servers::kubelet::texts;

use super::net::Net;
use super::pod::PROGRAM;
use super::{SIDECAR, VOTERS, disk, manifest, pods};
use crate::agents::{Agent, eventually};
use crate::process::signal;

/// Runs a probe or a hook of the application's container, whose health check gets the URL `health`.
/// Like a kubelet, it kills a probe that times out.
fn run(action: &Value, health: &str, socket: &Path, dir: &Path) {
    let words = texts(&action["exec"]["command"]).unwrap();
    let script = words[2]
        .replace("/tmp/stopping", "stopping")
        .replace("http://localhost:8080/health", health);
    let limit = action["timeoutSeconds"].as_u64().unwrap_or(30).to_string();
    let programs = Path::new(PROGRAM).parent().unwrap().display();
    let mut command = Command::new("timeout");
    command.args(["--signal=KILL", &limit, &words[0], &words[1], &script]);
    command.current_dir(dir).stdout(Stdio::null()).stderr(Stdio::null());
    command.env_clear().env("PATH", format!("{programs}:{}", env::var("PATH").unwrap()));
    command.env("GOSSIP_SOCKET", socket).status().unwrap();
}

/// Tells the other threads to end, even if the test fails.
struct Done<'a>(&'a AtomicBool);

impl Drop for Done<'_> {
    fn drop(&mut self) {
        self.0.store(true, SeqCst);
    }
}

#[test]
fn no_request_goes_to_an_application_that_is_starting_or_has_stopped() {
    if !servers::installed("the test of a rollout", &["curl"]) {
        return;
    }
    let ((dir, ring), mut net) = (disk(), Net::loopback());
    let dir = dir.path();
    let mut all = pods(&manifest::kubernetes(VOTERS), dir, &ring);
    all.push(pods(&manifest::kubernetes(SIDECAR), dir, &ring).remove(0));
    all.iter_mut().for_each(|pod| pod.place(&mut net));
    all.iter_mut().for_each(|pod| pod.start(&net));
    all.iter().for_each(|pod| pod.await_ready(&net));
    let (client, web, application) = (&all[0], &all[3], manifest::application(SIDECAR));
    // This file stands for the application's port.
    let listening = dir.join("listening");
    let health = format!("file://{}", listening.display());
    let (served, failed, is_done) = (AtomicU32::new(0), AtomicU32::new(0), AtomicBool::new(false));

    scope(|threads| {
        let _done = Done(&is_done);
        threads.spawn(|| {
            while !is_done.load(SeqCst) {
                run(&application["readinessProbe"], &health, &web.socket(), dir);
                sleep(Duration::from_millis(200));
            }
        });
        threads.spawn(|| {
            while !is_done.load(SeqCst) {
                if client.ask(&["pool", "--meta", "role=web"]).contains(&web.name) {
                    if listening.exists() { &served } else { &failed }.fetch_add(1, SeqCst);
                }
                sleep(Duration::from_millis(50));
            }
        });
        // The application takes a second to start, and its agent ends a second after it.
        eventually("the join", || client.ask(&["members"]).contains(&web.name));
        sleep(Duration::from_secs(1));
        fs::write(&listening, "").unwrap();
        eventually("a response", || served.load(SeqCst) > 0);
        run(&application["lifecycle"]["preStop"], &health, &web.socket(), dir);
        fs::remove_file(&listening).unwrap();
        sleep(Duration::from_secs(1));
    });
    assert_eq!(failed.into_inner(), 0);
}

#[test]
fn the_first_probe_of_a_hung_application_takes_it_out_of_the_pools() {
    if !servers::installed("the test of a hung application", &["curl"]) {
        return;
    }
    let agent = Agent::start("web", None, &[]);
    assert_eq!(agent.get("/v1/self")["not_ready"], false);
    // The kernel accepts connections, and nothing responds.
    let hung = TcpListener::bind("127.0.0.1:0").unwrap();
    let health = format!("http://{}/health", hung.local_addr().unwrap());
    run(&manifest::application(SIDECAR)["readinessProbe"], &health, &agent.socket, agent.dir());
    assert_eq!(agent.get("/v1/self")["not_ready"], true);
}

/// Without leases, a handover is a leave too.
#[test]
fn an_agent_that_stops_gives_the_others_a_second_to_learn_of_its_drain() {
    let client = Agent::start("client", None, &[]);
    for (name, stop) in [("terminated", Signal::TERM), ("handed-over", Signal::USR2)] {
        let mut agent = Agent::start(name, Some(&client), &[]);
        client.until(&["pool"], name);
        let began = Instant::now();
        signal(agent.process.pid(), stop);
        eventually("the exit", || agent.process.has_ended());
        assert!(began.elapsed() >= Duration::from_secs(1), "{name}: {:?}", began.elapsed());
        assert!(!client.ask(&["pool"]).contains(name));
    }
}
