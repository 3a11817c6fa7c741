//! A guard's requests to the agent: acquiring the lease, reading its renewals, and releasing it.

use std::path::PathBuf;
use std::time::Duration;

use axum::http::Method;
use http_body_util::BodyExt as _;
use hyper::body::Incoming;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use super::args::Task;
use super::kill_schedule::{Plan, longest_grace};
use super::log::Log;
use super::start::Context;
use crate::answer::{Held, HeldState, Leases, Problem};
use crate::cgroup;
use crate::client::{Client, Deadline, in_path, in_query};
use crate::client_leases::DECISION_TIME;
use crate::clock::Moment;
use crate::failure::Failure;
use crate::task::spawn;

/// The lines of the agent are much shorter.
const LINE_MAX: usize = 16 << 10;
/// How long the agent may take to confirm a release.
const RELEASE_TIMEOUT: Duration = Duration::from_secs(1);
/// The time between two attempts to reach the next agent. The lease is running out meanwhile.
const RECONNECT_INTERVAL: Duration = Duration::from_millis(20);
/// Two readings of one clock may seem to be in the wrong order by that much, as JSON has rounded
/// them.
const ROUNDING: Duration = Duration::from_millis(1);

/// A lease that this guard holds.
#[derive(Debug)]
pub(super) struct Session {
    /// The line under which the command starts.
    pub(super) granted: Held,
    latest: watch::Receiver<Held>,
}

impl Session {
    /// Waits for the lease until the deadline. If the agent restarts meanwhile, the next one is
    /// asked.
    pub(super) async fn acquire(
        task: &Task,
        context: &Context,
        deadline: Deadline,
        log: &mut Log,
    ) -> Result<Self, Failure> {
        // Without a time limit, a wrong --socket must not make the command wait for ever.
        let mut expects_agent = task.wait.is_some() || context.is_repeat;
        if context.is_repeat {
            // A command whose checks always fail must not keep the voters busy without a pause.
            deadline.pause_before_retry().await;
        }
        loop {
            let failure = match Self::try_acquire(task, &context.id, deadline, log).await {
                Ok(session) => return Ok(session),
                Err(failure) => failure,
            };
            expects_agent |= !matches!(failure, Failure::NoAgent { .. });
            if !failure.is_temporary() || !expects_agent || deadline.has_passed() {
                return Err(failure);
            }
            log.write_once("the agent is starting, stopping or busy: waiting for it, or the next");
            deadline.pause_before_retry().await;
        }
    }

    async fn try_acquire(
        task: &Task,
        id: &str,
        deadline: Deadline,
        log: &mut Log,
    ) -> Result<Self, Failure> {
        let mut client = Client::connect(&task.socket).await?.until(deadline);
        match client.get("/v1/leases").await?.parse::<Leases>()?.length() {
            Some(length) => check_grace(task.grace, length)?,
            None => log.write_once(
                "the agent knows no voters yet: waiting for them. If that lasts, run `gossipd \
                 doctor`",
            ),
        }
        let wait =
            deadline.left().map(|wait| format!("&wait={}ms", wait.as_micros().div_ceil(1000)));
        // Resuming repeats the watchdog, so that a next agent that has none refuses.
        let watchdog = task.watchdog.map(|period| format!("&watchdog={}", in_query(period)));
        let path = format!("{}&renewals{}", path(task, id), watchdog.unwrap_or_default());
        // The agent counts from this request, and its refusal must not look like its absence.
        let deadline = deadline.extended(DECISION_TIME);
        let client = client.until(deadline);
        let asked = Moment::now();
        let mut renewals =
            Renewals::open(client, Method::POST, &(path.clone() + &wait.unwrap_or_default()))
                .await?;
        let granted = deadline.run(renewals.next()).await;
        let granted = granted.ok_or_else(|| Failure::NoAnswer { socket: task.socket.clone() })?;
        let granted = granted.ok_or_else(|| Failure::Refused(Problem::leaving()))?;
        check_clocks(&granted, asked)?;
        // This process may have been stopped since.
        if granted.until.until_first(Moment::now()).is_zero() {
            release(task, id).await;
            return Err(Failure::NoAnswer { socket: task.socket.clone() });
        }
        let granted = deadline.run(renewals.first_to_start_with(granted, task.grace)).await;
        let Some(Some(granted)) = granted else {
            release(task, id).await;
            return Err(match granted {
                Some(_) => Failure::Refused(Problem::leaving()),
                None => {
                    Failure::Late("no renewal of the lease has covered --grace in time".to_owned())
                }
            });
        };
        let (sender, latest) = watch::channel(granted.clone());
        spawn(follow(renewals, task.socket.clone(), path, sender));
        Ok(Self { granted, latest })
    }

    /// Waits for a newer line of the agent. `None` once there will be none. Cancel safe.
    pub(super) async fn next(&mut self) -> Option<Held> {
        self.latest.changed().await.ok()?;
        Some(self.latest.borrow_and_update().clone())
    }
}

/// Reads renewals, and resumes the lease whenever the connection ends. Returns when the lease is
/// over, or unknown to the agent.
async fn follow(
    mut renewals: Renewals,
    socket: PathBuf,
    path: String,
    latest: watch::Sender<Held>,
) {
    loop {
        while let Some(renewal) = renewals.next().await {
            let is_lost = renewal.state == HeldState::Lost;
            if renewal.token != latest.borrow().token || latest.send(renewal).is_err() || is_lost {
                return;
            }
        }
        renewals = loop {
            sleep(RECONNECT_INTERVAL).await;
            match async {
                Renewals::open(Client::connect(&socket).await?, Method::PUT, &path).await
            }
            .await
            {
                Ok(renewals) => break renewals,
                // A new socket gets its permissions a moment after it appears.
                Err(Failure::NoAccess { .. }) => {}
                Err(failure) if failure.is_temporary() => {}
                Err(_) => return,
            }
        };
    }
}

/// Tells the agent that no process works under the lease any more. If it does not learn that, the
/// lease ends a little later.
pub(super) async fn release(task: &Task, id: &str) {
    let call = async {
        Client::connect(&task.socket)
            .await?
            .call(Method::DELETE, &path(task, id), None::<&()>)
            .await
    };
    _ = timeout(RELEASE_TIMEOUT, call).await;
}

fn path(task: &Task, id: &str) -> String {
    format!("/v1/leases/{}?id={id}", in_path(task.lease.as_str()))
}

/// Refuses a grace period that would end the command while all is well. This happens before the
/// wait, which may take days.
fn check_grace(grace: Option<Duration>, length: Duration) -> Result<(), Failure> {
    match grace {
        Some(grace) if grace > longest_grace(length) => Err(Failure::Arguments(format!(
            "--grace {grace:?} is more than a third of a lease, which lasts {length:?}: make \
             leases longer first, with `gossipd lease length {:?}`",
            grace.saturating_mul(3)
        ))),
        _ => Ok(()),
    }
}

/// The agent states the expiry on its own clocks. A forwarded socket leads to another host, which
/// has others.
fn check_clocks(granted: &Held, asked: Moment) -> Result<(), Failure> {
    let written = granted.until.minus(granted.good_for);
    let (asked, now) = (asked.minus(ROUNDING), Moment::now().plus(ROUNDING));
    if written.earliest(asked) == asked && written.latest(now) == now {
        return Ok(());
    }
    let message = "the agent has other clocks than this process: run `gossipd lease hold` on the \
                   agent's own host, and in no time namespace of its own";
    Err(Failure::Failed(message.to_owned()))
}

/// The stream that the agent sends to a holder.
#[derive(Debug)]
struct Renewals {
    body: Incoming,
    unread: Vec<u8>,
    /// Without it, the connection would end.
    _client: Client,
}

impl Renewals {
    async fn open(mut client: Client, method: Method, path: &str) -> Result<Self, Failure> {
        if let Some(group) = cgroup::own() {
            client.set_header(cgroup::HEADER, group);
        }
        let body =
            client.open(method, path, "application/x-ndjson", None::<&()>).await?.into_body();
        Ok(Self { body, unread: Vec::new(), _client: client })
    }

    /// The first line, from `line` on, under which a command can start. Just after the lease length
    /// was raised, a renewal may be shorter than the grace period. `None` if the lease ends first.
    async fn first_to_start_with(
        &mut self,
        mut line: Held,
        grace: Option<Duration>,
    ) -> Option<Held> {
        while line.state == HeldState::Held
            && !Plan::new(line.until, line.length, grace).allows_start(Moment::now())
        {
            line = self.next().await?;
        }
        (line.state != HeldState::Lost).then_some(line)
    }

    /// The next line. `None` at the end of the stream.
    async fn next(&mut self) -> Option<Held> {
        loop {
            if let Some(end) = self.unread.iter().position(|&byte| byte == b'\n') {
                let line: Vec<u8> = self.unread.drain(..=end).collect();
                // A later release may send lines that this one does not understand.
                if let Ok(renewal) = serde_json::from_slice(&line) {
                    return Some(renewal);
                }
                continue;
            }
            let frame = self.body.frame().await?.ok().filter(|_| self.unread.len() < LINE_MAX)?;
            self.unread.extend_from_slice(frame.data_ref().map_or(&[], |data| data));
        }
    }
}
