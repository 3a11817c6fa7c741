//! A participant: it takes a slot, runs shards under that lease, and does so again if it loses it.
//!
//! | file | job |
//! | --- | --- |
//! | `slot` | acquiring the lease of a slot |
//! | `term` | the loop under one lease, and when to give that up |
//! | `assignment` | which shards to prepare, start and stop |
//! | `tasks` | the tasks that run the handler |

mod assignment;
mod slot;
mod tasks;
mod term;

use std::sync::Arc;
use std::time::Duration;

use gossip::Node;
use tokio::sync::{Mutex, watch};
use tokio::time::{Instant, sleep, timeout, timeout_at};

use self::term::{End, Term};
use crate::group::Group;
use crate::observer::Observer;
use crate::shards::Spawner;
use crate::{Deadlines, Error, Handler};

/// The delay before a participant rejoins. It doubles after each term that was short, so that one
/// that keeps failing seldom moves shards.
const REJOIN_DELAY_MIN: Duration = Duration::from_millis(100);
const REJOIN_DELAY_MAX: Duration = Duration::from_secs(30);
/// A term of this length resets that delay.
const LONG_TERM: Duration = Duration::from_secs(60);

/// What a node's handles to a group share with its participant.
pub(crate) struct Context {
    node: Node,
    pub(crate) group: Arc<Group>,
    deadlines: Deadlines,
    spawner: Spawner,
    is_draining: watch::Sender<bool>,
    /// The participant holds this while it runs.
    participation: Mutex<()>,
}

impl Context {
    pub(crate) fn new(
        node: Node,
        group: Arc<Group>,
        deadlines: Deadlines,
        spawner: Spawner,
    ) -> Self {
        let (is_draining, participation) = (watch::Sender::new(false), Mutex::new(()));
        Self { node, group, deadlines, spawner, is_draining, participation }
    }

    pub(crate) async fn drain(&self) {
        self.is_draining.send_replace(true);
        // If the participant's task has stalled, the watchdog has ended its lease by then.
        let Deadlines { prepare, stop, stall } = self.deadlines;
        _ = timeout(prepare + stop + stall, self.participation.lock()).await;
    }

    async fn drain_requested(&self) {
        // This holds the sender, so the channel stays open.
        _ = self.is_draining.subscribe().wait_for(|is_draining| *is_draining).await;
    }
}

pub(crate) async fn run<H: Handler>(context: Arc<Context>, handler: Arc<H>) -> Result<(), Error> {
    if *context.is_draining.borrow() {
        return Ok(());
    }
    let _participation =
        context.participation.try_lock().map_err(|_| Error::AlreadyParticipating)?;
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
            () = context.drain_requested() => return Ok(()),
            joined = joining => joined,
        };
        let began = Instant::now();
        let end = match joined {
            Ok(lease) => Term::new(&context, &handler, lease).run(&mut observer).await,
            Err(error) => Err(error),
        };
        match end {
            Ok(End::Drained) => return Ok(()),
            // The next attempt finds out whose count is wrong.
            Ok(End::OtherCount) => {}
            Ok(End::GaveUp(reason)) => {
                has_joined = true;
                tracing::warn!(group, reason, "gossip_shards.gave_up");
            }
            Err(error) if !has_joined || matches!(error, Error::Node(_)) => return Err(error),
            Err(error) => tracing::warn!(group, %error, "gossip_shards.cannot_rejoin"),
        }
        delay = Some(match delay {
            Some(delay) if began.elapsed() < LONG_TERM => REJOIN_DELAY_MAX.min(2 * delay),
            _ => REJOIN_DELAY_MIN,
        });
    }
}

/// Waits for the delay, or only until no other participant is left whose shards could move.
async fn back_off(
    context: &Context,
    observer: &mut Observer,
    delay: Duration,
) -> Result<(), Error> {
    let deadline = Instant::now() + delay;
    sleep(REJOIN_DELAY_MIN).await;
    while observer.roster().has_others(context.node.id())
        && let Ok(changed) = timeout_at(deadline, observer.changed()).await
    {
        changed?;
    }
    Ok(())
}
