//! The host's clocks, read together.

use std::fmt::Debug;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use tokio::time::Instant;

#[cfg(feature = "faults")]
use super::net::faults::LinkFaults;
use crate::core::Now;
use crate::core::driver_api::{Moment, READ_TIME_MAX_US};

pub(super) use system::thread_cpu_time;

/// The clocks of a host in memory, which follow tokio's clock.
pub(crate) trait VirtualClock: Debug + Send + Sync {
    fn now(&self) -> Now;
    /// How long the `boot` clock takes to advance by `length`, on tokio's clock.
    fn time_for(&self, length: Duration) -> Duration;
}

/// Reads the clocks relative to an origin, which clones share. This keeps datagrams small, and
/// hides the host's uptime.
#[derive(Debug, Clone)]
pub(crate) struct Clocks {
    /// A reading of the host's own clocks.
    origin: Moment,
    /// Replaces the operating system's clocks.
    virtual_clock: Option<Arc<dyn VirtualClock>>,
    #[cfg(feature = "faults")]
    faults: Option<LinkFaults>,
}

impl Clocks {
    /// How often `now` tries to read all clocks without being interrupted. With fewer attempts, a
    /// busy host would more often go without a wall clock reading. With more, a host whose clocks
    /// are always slow to read would waste CPU time.
    const ATTEMPTS: u32 = 8;

    pub(crate) fn start() -> Self {
        Self::since(host_moment())
    }

    pub(super) fn start_on(clock: Arc<dyn VirtualClock>) -> Self {
        let origin = clock.now().into();
        Self { virtual_clock: Some(clock), ..Self::since(origin) }
    }

    /// Counts from the [`origin`](Self::origin) of another process.
    pub(super) fn since(origin: Moment) -> Self {
        Self {
            origin,
            virtual_clock: None,
            #[cfg(feature = "faults")]
            faults: None,
        }
    }

    /// The origin of these clocks, on systems where other processes can read the same clocks.
    pub(super) fn origin(&self) -> Option<Moment> {
        (cfg!(target_os = "linux") && !self.is_virtual()).then_some(self.origin)
    }

    pub(super) fn is_virtual(&self) -> bool {
        self.virtual_clock.is_some()
    }

    /// When the `boot` clock shows `boot`, on tokio's clock.
    pub(super) fn instant_of(&self, boot: Duration) -> Instant {
        let left = boot.saturating_sub(self.boot());
        Instant::now() + self.virtual_clock.as_ref().map_or(left, |clock| clock.time_for(left))
    }

    /// Applies the wall clock offset that these faults inject.
    #[cfg(feature = "faults")]
    pub(crate) fn set_faults(&mut self, faults: Option<LinkFaults>) {
        self.faults = faults;
    }

    /// The reading of the host's own `boot` clock that corresponds to `boot`.
    #[cfg(target_os = "linux")]
    pub(super) fn host_boot(&self, boot: Duration) -> Duration {
        self.origin.boot.saturating_add(boot)
    }

    /// The `boot` clock alone.
    pub(super) fn boot(&self) -> Duration {
        let boot = self.virtual_clock.as_ref().map_or_else(system::boot, |clock| clock.now().boot);
        boot.saturating_sub(self.origin.boot)
    }

    /// The wall clock alone. Unlike [`now`](Self::now), this also has it on a host that is too busy
    /// to read all clocks together.
    pub(crate) fn wall(&self) -> Option<Duration> {
        if let Some(clock) = &self.virtual_clock {
            return clock.now().wall;
        }
        self.with_fault(SystemTime::now()).duration_since(UNIX_EPOCH).ok()
    }

    /// The two clocks that measure leases.
    pub(super) fn moment(&self) -> Moment {
        let clock = self.virtual_clock.as_ref();
        self.since_start(clock.map_or_else(host_moment, |clock| clock.now().into()))
    }

    fn since_start(&self, Moment { boot, raw }: Moment) -> Moment {
        Moment {
            boot: boot.saturating_sub(self.origin.boot),
            raw: raw.saturating_sub(self.origin.raw),
        }
    }

    /// Reads all clocks. Call this after receiving a datagram, and before sending one (V6).
    ///
    /// The reads cannot be atomic, so they are repeated if the process was interrupted between
    /// them. The wall clock is read first, so that no datagram appears to have arrived earlier than
    /// it did.
    pub(crate) fn now(&self) -> Now {
        if let Some(clock) = &self.virtual_clock {
            let now = clock.now();
            let Moment { boot, raw } = self.since_start(now.into());
            return Now { boot, raw, ..now };
        }
        let mut before = system::boot();
        for _ in 0..Self::ATTEMPTS {
            let wall = SystemTime::now();
            let raw = system::raw();
            let boot = system::boot();
            if boot.saturating_sub(before) <= READ_TIME_MAX {
                let Moment { boot, raw } = self.since_start(Moment { boot, raw });
                return Now {
                    boot,
                    raw,
                    wall: self.with_fault(wall).duration_since(UNIX_EPOCH).ok(),
                };
            }
            before = boot;
        }
        // Leases need only the monotonic clocks. A wall clock reading that may not match them would
        // distort the clock offsets.
        let Moment { boot, raw } = self.moment();
        Now { boot, raw, wall: None }
    }

    /// How long before `now` the system's wall clock showed `stamp`.
    pub(super) fn ago(&self, now: Now, stamp: Duration) -> Option<Duration> {
        let wall = UNIX_EPOCH + now.wall?;
        // Kernel timestamps do not include the injected offset.
        #[cfg(feature = "faults")]
        let wall = shifted(wall, -self.faults.as_ref().map_or(0, LinkFaults::clock));
        Some(wall.duration_since(UNIX_EPOCH).ok()?.saturating_sub(stamp))
    }

    #[cfg(feature = "faults")]
    fn with_fault(&self, wall: SystemTime) -> SystemTime {
        shifted(wall, self.faults.as_ref().map_or(0, LinkFaults::clock))
    }

    #[cfg(not(feature = "faults"))]
    #[expect(clippy::unused_self, reason = "only faults use it")]
    fn with_fault(&self, wall: SystemTime) -> SystemTime {
        wall
    }
}

/// Shifts a time by a signed number of microseconds.
#[cfg(feature = "faults")]
fn shifted(wall: SystemTime, by: i64) -> SystemTime {
    let length = Duration::from_micros(by.unsigned_abs());
    if by < 0 { wall.checked_sub(length) } else { wall.checked_add(length) }.unwrap_or(wall)
}

/// The longest that reading the clocks may take. The bounds on clock offsets allow for this much
/// error, and no more.
const READ_TIME_MAX: Duration = Duration::from_micros(READ_TIME_MAX_US as u64);

/// The host's two monotonic clocks, which count from its own origin.
fn host_moment() -> Moment {
    Moment { boot: system::boot(), raw: system::raw() }
}

#[cfg(target_os = "linux")]
mod system {
    use std::time::Duration;

    use rustix::time::{ClockId, clock_gettime};

    pub(super) fn boot() -> Duration {
        read(ClockId::Boottime).unwrap_or_default()
    }

    pub(super) fn raw() -> Duration {
        read(ClockId::MonotonicRaw).unwrap_or_default()
    }

    /// The CPU time that this thread has used.
    pub(crate) fn thread_cpu_time() -> Option<Duration> {
        read(ClockId::ThreadCPUTime)
    }

    fn read(clock: ClockId) -> Option<Duration> {
        clock_gettime(clock).try_into().ok()
    }
}

/// Other systems use [`std::time::Instant`] for `raw`, and all but Apple's for `boot` too. It may
/// stop while the host sleeps, and leases then do not expire during the sleep.
#[cfg(not(target_os = "linux"))]
mod system {
    use std::sync::OnceLock;
    use std::time::{Duration, Instant};

    pub(super) fn boot() -> Duration {
        cfg_select! {
            // Apple's `CLOCK_MONOTONIC` keeps running while the host sleeps.
            target_vendor = "apple" => {
                use rustix::time::{ClockId, clock_gettime};
                clock_gettime(ClockId::Monotonic).try_into().unwrap_or_default()
            }
            _ => raw(),
        }
    }

    /// On Apple's systems this is `CLOCK_UPTIME_RAW`, which is never slewed.
    pub(super) fn raw() -> Duration {
        static FIRST: OnceLock<Instant> = OnceLock::new();
        FIRST.get_or_init(Instant::now).elapsed()
    }

    /// Implemented only on Linux.
    pub(crate) fn thread_cpu_time() -> Option<Duration> {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_clocks_run_and_neither_goes_back() {
        let clocks = Clocks::start();
        let mut last = clocks.now();
        let first = last;
        while last.boot < first.boot + Duration::from_millis(5) {
            let now = clocks.now();
            assert!(now.boot >= last.boot && now.raw >= last.raw);
            last = now;
        }
        assert!(last.raw > first.raw);
        assert!(
            last.boot < Duration::from_mins(1),
            "counted from the start, not from the boot of the host"
        );
    }
}
