//! What a guard and the agent say to each other.

use std::time::Duration;

use axum::http::Method;
use http_body_util::BodyExt as _;
use hyper::body::Incoming;
use tokio::time::{Instant, sleep, timeout};

use super::Task;
use super::log::Log;
use super::plan::longest_grace;
use crate::answer::{Held, Leases};
use crate::client::{Client, Deadline, in_path};
use crate::clock::Moment;
use crate::failure::Failure;

/// What the agent says is much shorter.
const LINE_MAX: usize = 16 << 10;
/// How long the agent may take to note that a lease is given back.
const GIVE_BACK_WAIT: Duration = Duration::from_secs(1);
/// How often to ask an agent that still starts.
const KNOCK_AGAIN: Duration = Duration::from_millis(100);
/// Two readings of one clock may seem to be in the wrong order by that much, as JSON has rounded them.
const ROUNDED: Duration = Duration::from_millis(1);

/// A lease, and the connection over which it is held.
#[derive(Debug)]
pub(super) struct Hold {
    /// What the agent said when it was granted.
    pub(super) granted: Held,
    words: Renewals,
    /// Without it, the connection would end.
    _client: Client,
}

impl Hold {
    /// Asks the agent for the lease, and waits until it is granted. If the agent ends meanwhile, the next one is asked.
    pub(super) async fn ask(task: &Task, id: &str, log: &mut Log) -> Result<Self, Failure> {
        check_grace(task).await?;
        let begun = Instant::now();
        let (mut was_there, mut told) = (false, false);
        loop {
            let left = task.wait.map(|wait| wait.saturating_sub(begun.elapsed()));
            match Self::ask_once(task, id, left).await {
                Ok(Some(hold)) => return Ok(hold),
                Err(failure) if left == Some(Duration::ZERO) => return Err(failure),
                Ok(None) => was_there = true,
                Err(Failure::Refused(problem)) if problem.is_temporary() => was_there = true,
                Err(Failure::NoAgent { .. }) if was_there => {}
                Err(failure) => return Err(failure),
            }
            if !std::mem::replace(&mut told, true) {
                log.write("the agent has ended, or still starts: waiting for it");
            }
            sleep(KNOCK_AGAIN).await;
        }
    }

    /// Returns `None` if the agent has gone before it could grant the lease, or if the lease is over already.
    async fn ask_once(task: &Task, id: &str, wait: Option<Duration>) -> Result<Option<Self>, Failure> {
        let wait = wait.map(|wait| format!("&wait={}ms", wait.as_millis())).unwrap_or_default();
        let path = format!("{}?id={id}&renewals{wait}", path(task));
        let mut client = Client::connect(&task.socket).await?.until(Deadline::after(None));
        let asked = Moment::now();
        let answer = match client.open(Method::POST, &path, "application/x-ndjson", None::<&()>).await {
            Err(Failure::Disconnected { .. }) => return Ok(None),
            answer => answer?,
        };
        let mut words = Renewals { answer: Some(answer.into_body()), unread: Vec::new() };
        let Some(granted) = words.next().await else { return Ok(None) };
        check_clocks(&granted, asked)?;
        // This process may have been stopped since.
        if granted.until.until_first(Moment::now()).is_zero() {
            give_back(task, id).await;
            return Ok(None);
        }
        Ok(Some(Self { granted, words, _client: client }))
    }

    /// Waits for the next word of the agent. `None` once it says nothing more. Cancel safe.
    pub(super) async fn next(&mut self) -> Option<Held> {
        self.words.next().await
    }
}

/// Tells the agent that nobody works under the lease any more. If it does not hear that, the lease ends a little later.
pub(super) async fn give_back(task: &Task, id: &str) {
    let path = format!("{}?id={id}", path(task));
    let ask = async { Client::connect(&task.socket).await?.call(Method::DELETE, &path, None::<&()>).await };
    _ = timeout(GIVE_BACK_WAIT, ask).await;
}

fn path(task: &Task) -> String {
    format!("/v1/leases/{}", in_path(task.lease.as_str()))
}

/// Refuses a time of grace that would end the command while all is well. This asks before the lease is waited for, perhaps for days.
async fn check_grace(task: &Task) -> Result<(), Failure> {
    let Some(grace) = task.grace else { return Ok(()) };
    let leases: Leases = Client::connect(&task.socket).await?.get("/v1/leases").await?.parse()?;
    match leases.length() {
        Some(length) if grace > longest_grace(length) => Err(Failure::Arguments(format!(
            "--grace {grace:?} is more than a third of a lease, which lasts {length:?}: make leases longer first, with `gossipd lease \
             length {:?}`",
            grace * 3
        ))),
        _ => Ok(()),
    }
}

/// The promise of the agent counts on its clocks. A forwarded socket leads to another host, which has others.
fn check_clocks(granted: &Held, asked: Moment) -> Result<(), Failure> {
    let said = granted.until.minus(granted.good_for);
    let (asked, now) = (asked.minus(ROUNDED), Moment::now().plus(ROUNDED));
    if said.earliest(asked) == asked && said.latest(now) == now {
        return Ok(());
    }
    let message = "the agent has other clocks than this process: run `gossipd lease hold` on the agent's own host, and in no time \
                   namespace of its own";
    Err(Failure::Failed(message.to_owned()))
}

/// What the agent says, a line at a time.
#[derive(Debug)]
struct Renewals {
    /// `None` once there is nothing more.
    answer: Option<Incoming>,
    unread: Vec<u8>,
}

impl Renewals {
    async fn next(&mut self) -> Option<Held> {
        loop {
            if let Some(end) = self.unread.iter().position(|&byte| byte == b'\n') {
                let line: Vec<u8> = self.unread.drain(..=end).collect();
                // A later release may say more than this one understands.
                if let Ok(word) = serde_json::from_slice(&line) {
                    return Some(word);
                }
                continue;
            }
            match self.answer.as_mut()?.frame().await {
                Some(Ok(frame)) if self.unread.len() < LINE_MAX => {
                    self.unread.extend_from_slice(frame.data_ref().map_or(&[], |data| data));
                }
                _ => self.answer = None,
            }
        }
    }
}
