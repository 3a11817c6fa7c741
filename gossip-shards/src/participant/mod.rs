//! A participant: it takes a slot, runs shards under that lease, and does so again if it loses it.
//!
//! | file | job |
//! | --- | --- |
//! | `context` | what the node's handles share with it |
//! | `count`, `slot` | whether it may join, and acquiring the lease of a slot |
//! | `arrivals`, `hint` | joining together with others |
//! | `term` | the loop under one lease, and when to give that up |
//! | `publisher` | writing its record |
//! | `assignment`, `preparations`, `drain` | which shards to prepare, start and stop |
//! | `failures`, `new_view` | restarting a handler with a higher token |
//! | `tasks` | the tasks that run the handler |

mod arrivals;
mod assignment;
mod context;
mod count;
mod drain;
mod failures;
pub(crate) mod hint;
mod new_view;
mod preparations;
mod publisher;
mod slot;
mod tasks;
mod term;

use std::sync::Arc;
use std::time::Duration;

use gossip::log;
use tokio::time::{Instant, sleep, timeout_at};

pub(crate) use self::context::Context;
use self::term::{End, Reason, Term};
use crate::error::Error;
use crate::handler::Handler;
use crate::observer::Observer;

/// The delay before a participant rejoins. It doubles after each term that was short, so that one
/// that keeps failing seldom moves shards.
const REJOIN_DELAY_MIN: Duration = Duration::from_millis(100);
const REJOIN_DELAY_MAX: Duration = Duration::from_secs(30);
/// A term of this length resets that delay.
const LONG_TERM: Duration = Duration::from_mins(1);
/// The same after its handler has failed. Each return may stop its shards for a whole deadline.
/// Only a term as long as the longest delay resets this one.
const FAILED_DELAY_MIN: Duration = Duration::from_secs(5);
const FAILED_DELAY_MAX: Duration = Duration::from_mins(5);

pub(crate) async fn run<H: Handler>(context: Arc<Context>, handler: Arc<H>) -> Result<(), Error> {
    if context.is_draining() {
        return Ok(());
    }
    let _participation = context.begin_participation()?;
    let mut observer = Observer::new(&context.node, context.group.clone()).await?;
    let (group, mut delay, mut has_joined) = (context.group.label(), None, false);
    loop {
        let joining = async {
            if let Some(delay) = delay {
                back_off(&context, &mut observer, delay).await?;
                term::wait_until_state_flows(&context, &mut observer).await?;
            }
            slot::acquire(&context, &mut observer).await
        };
        let joined = tokio::select! {
            biased;
            () = context.drain_requested() => None,
            joined = joining => Some(joined),
        };
        arrivals::withdraw(&context).await;
        let Some(joined) = joined else { return Ok(()) };
        let began = Instant::now();
        let end = match joined {
            Ok(lease) => Term::new(&context, &handler, lease).run(&mut observer).await,
            Err(error) => Err(error),
        };
        let (least, most, long_term) = match end {
            Ok(End::GaveUp(Reason::HandlerFails)) => {
                (FAILED_DELAY_MIN, FAILED_DELAY_MAX, FAILED_DELAY_MAX)
            }
            _ => (REJOIN_DELAY_MIN, REJOIN_DELAY_MAX, LONG_TERM),
        };
        match end {
            Ok(End::Drained) => return Ok(()),
            // The next attempt finds out whether the conflict lasts.
            Ok(End::Conflict) => {}
            Ok(End::GaveUp(reason)) => {
                has_joined = true;
                log_giving_up(group, reason);
            }
            Err(error) if !has_joined || matches!(error, Error::Node(_)) => return Err(error),
            Err(error) => {
                let group = group.to_owned();
                log::defer(move || tracing::warn!(group, %error, "gossip_shards.cannot_rejoin"));
            }
        }
        delay = Some(match delay {
            Some(delay) if began.elapsed() < long_term => Duration::clamp(2 * delay, least, most),
            _ => least,
        });
    }
}

/// Waits for the delay, or only until no other participant is left that serves its shards.
async fn back_off(
    context: &Context,
    observer: &mut Observer,
    delay: Duration,
) -> Result<(), Error> {
    let deadline = Instant::now() + delay;
    sleep(REJOIN_DELAY_MIN).await;
    while observer.roster().has_sound_others(context.node.id())
        && let Ok(changed) = timeout_at(deadline, observer.changed()).await
    {
        changed?;
    }
    Ok(())
}

fn log_giving_up(group: &str, reason: Reason) {
    let (group, reason) = (group.to_owned(), reason.to_string());
    log::defer(move || tracing::warn!(group, reason, "gossip_shards.gave_up"));
}
