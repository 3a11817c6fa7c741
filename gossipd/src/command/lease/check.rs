//! `gossipd lease check`

use std::env;
use std::process::ExitCode;
use std::time::Duration;

use gossip::lease::LeaseName;

use crate::answer::{Held, Lease};
use crate::args::value::duration;
use crate::client::{Deadline, in_path};
use crate::clock::Moment;
use crate::command::Shell;
use crate::failure::Failure;
#[cfg(target_os = "linux")]
use crate::guard::report_check;

pub(super) async fn run(shell: &Shell, name: &LeaseName) -> Result<ExitCode, Failure> {
    // A command that runs under the lease has the token of its own grant.
    let own = env::var("GOSSIP_LEASE").is_ok_and(|lease| lease == name.as_str());
    let variable = |name| env::var(name).ok().filter(|_| own);
    let token = variable("GOSSIP_TOKEN");
    // If the agent is not back within a lease length, the guard has ended the command.
    let deadline =
        Deadline::after(variable(Held::LENGTH_VARIABLE).and_then(|length| duration(&length).ok()));
    let answer = ask(shell, name, token.as_deref(), deadline).await;
    let is_held =
        || matches!(answer, Ok(Some(until)) if !until.until_first(Moment::now()).is_zero());

    let token = token.and_then(|token| token.parse().ok());
    if let Some(token) = token
        && is_held()
    {
        // A guard that cannot be reached has not heard of a failed check either.
        _ = report_check(name, token, true).await;
    }
    // The lease may have run out while the guard was told.
    if is_held() {
        return Ok(ExitCode::SUCCESS);
    }
    if let Some(token) = token
        && let Err(error) = report_check(name, token, false).await
    {
        let doing = "cannot tell `lease hold` that the check has failed: it has ended, or runs in \
                     another network namespace";
        Failure::system(doing)(error).tell();
    }
    answer.map(|_| ExitCode::FAILURE)
}

/// Until when this host holds the lease, with `token` if there is one. Prints the agent's answer if
/// JSON is wanted.
async fn ask(
    shell: &Shell,
    name: &LeaseName,
    token: Option<&str>,
    deadline: Deadline,
) -> Result<Option<Moment>, Failure> {
    let mut path = format!("/v1/leases/{}", in_path(name.as_str()));
    if let Some(token) = token.and_then(|token| token.parse::<u64>().ok()) {
        // This feeds the watchdog.
        path = format!("{path}?token={token}");
    }
    let ask = async || Ok((Moment::now(), shell.agent().await?.get(&path).await?));
    let (asked, lease) = match deadline.retry(ask).await {
        Ok((asked, answer)) => (asked, Some(answer.parse::<Lease>()?)),
        // A member that knows of no holder is not the holder itself.
        Err(Failure::Refused(problem)) if problem.is_not_found() || problem.is_uninformed() => {
            (Moment::now(), None)
        }
        Err(failure) => return Err(failure),
    };
    if shell.json {
        let json =
            serde_json::to_vec(&lease).map_err(Failure::system("the answer cannot be written"))?;
        match crate::print::line(json) {
            // The exit status is the answer, also if nobody reads the output.
            Ok(()) | Err(Failure::Unread) => {}
            Err(failure) => return Err(failure),
        }
    }
    let lease = lease.filter(|lease| token.is_none_or(|token| token == lease.token.to_string()));
    let good_for = lease.and_then(|lease| Duration::try_from_secs_f64(lease.good_for?).ok());
    Ok(good_for.map(|good_for| asked.plus(good_for)))
}

/// Only Linux has `lease hold`, so there is no guard to tell.
#[cfg(not(target_os = "linux"))]
async fn report_check(_lease: &LeaseName, _token: u64, _passed: bool) -> std::io::Result<()> {
    Ok(())
}
