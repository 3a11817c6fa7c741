//! What the application provides: the work on its shards, and how long that may take.

use std::time::Duration;

use crate::error::Error;
use crate::placement::ShardId;
use crate::shard::Shard;

/// The application's work on its shards. Each call runs in a task of its own, and thousands may run
/// at once.
pub trait Handler: Send + Sync + 'static {
    /// What [`prepare`](Self::prepare) passes to [`serve`](Self::serve), such as a warm cache.
    type Prepared: Send + 'static;

    /// Gets ready to take a shard over. **The old owner still serves it, so only read.**
    ///
    /// The future is dropped at the [deadline](Deadlines::prepare), and if the shard can start
    /// without it or goes to another participant. A panic counts as a [failure](Deadlines::stall).
    fn prepare(&self, shard: ShardId) -> impl Future<Output = Self::Prepared> + Send;

    /// Works on a shard until it is [stopped](Shard::stopped), and then returns soon.
    ///
    /// First present the token to the resource, and only then read from it. `prepared` may be out of
    /// date. It is `None` if there was no time to prepare, as after a crash.
    ///
    /// If this panics or returns early, it has *failed*, and is called again after 1 to 3 s with a
    /// higher token. If it misses the [stop deadline](Deadlines::stop), its handle becomes invalid
    /// and the future is dropped.
    fn serve(
        &self,
        shard: Shard,
        prepared: Option<Self::Prepared>,
    ) -> impl Future<Output = ()> + Send;
}

/// How long a participant waits for others, and for its own handler. Give all participants of a
/// group the same. Each is from 10 ms to an hour, and none affects safety.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Deadlines {
    /// How long [`Handler::prepare`] may take, while the old owner goes on serving. Default: 5 s.
    pub prepare: Duration,
    /// How soon [`Handler::serve`] must return once it is stopped. Default: 2 s.
    pub stop: Duration,
    /// For how long the participant's own task may stall, its record fail to reach other nodes, or
    /// its handler fail for most of its shards, before it gives them all up. Default: 5 s.
    pub stall: Duration,
}

impl Default for Deadlines {
    fn default() -> Self {
        let seconds = Duration::from_secs;
        Self { prepare: seconds(5), stop: seconds(2), stall: seconds(5) }
    }
}

impl Deadlines {
    pub(crate) fn check(self) -> Result<(), Error> {
        for (name, value) in [("prepare", self.prepare), ("stop", self.stop), ("stall", self.stall)]
        {
            if !(Duration::from_millis(10)..=Duration::from_hours(1)).contains(&value) {
                return Err(Error::Deadline { name, value });
            }
        }
        Ok(())
    }
}
