//! Plays a list of faults, which may overlap and may wait for their moments.

use std::net::IpAddr;
use std::thread;
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

use super::fault::{Effect, Ending, Fault, Target};
use super::host::Host;
use super::lock::lock;
use super::moments::{Awaited, Moment, Wait};
use super::net::Quirk;
use super::network::Network;
use super::random_faults::step_clock;
use super::scheduler::HostState;

/// For how long a fault waits for its moment. Without a limit, those of a long outage would all hit
/// its first sign of recovery.
const WAIT_MAX: Duration = Duration::from_secs(5);

impl Network {
    /// Plays these faults for `length`. They may overlap. All end when this returns or is dropped.
    /// So does a loss, delay or cut that the test has set itself, if one of them has replaced it.
    ///
    /// To repeat a failure of [`search`](super::search()), put this call in the place of
    /// [`explore`](Self::explore), and search only the failed seed.
    ///
    /// # Panics
    ///
    /// If a name is that of no host.
    pub async fn play(&self, length: Duration, faults: impl IntoIterator<Item = Fault>) {
        self.play_and_tell(length, faults.into_iter().collect(), |_| {}).await;
    }

    /// The same, and calls `on_begin` for each fault that happens.
    pub(super) async fn play_and_tell(
        &self,
        length: Duration,
        faults: Vec<Fault>,
        mut on_begin: impl FnMut(&Fault),
    ) {
        let start = Instant::now();
        let entries = faults.into_iter().map(|fault| Entry::new(self, fault)).collect();
        let stopped = self.all_hosts().iter().filter(|it| !it.is_running()).map(Host::ip).collect();
        let mut player = Player { network: self, entries, stopped };
        loop {
            let mut moment = std::pin::pin!(self.world.moment_has_come.notified());
            moment.as_mut().enable();
            let now = start.elapsed();
            if now >= length {
                return;
            }
            player.advance(now, &mut on_begin);
            let next = player.entries.iter().map(|entry| entry.due).fold(length, Duration::min);
            // No test runs for a year, and a longer time may not fit into an instant.
            let next = start + next.min(now + Duration::from_hours(365 * 24));
            tokio::select! {
                biased;
                () = moment => {}
                () = sleep_until(next) => {}
            }
        }
    }
}

struct Player<'a> {
    network: &'a Network,
    entries: Vec<Entry>,
    /// The hosts that the test had stopped itself, which the end of a fault would start.
    stopped: Vec<IpAddr>,
}

struct Entry {
    fault: Fault,
    phase: Phase,
    /// When the phase ends, counted from the start of the schedule.
    due: Duration,
    /// The id of the wait for a moment that would end the phase sooner.
    wait: Option<u64>,
}

#[derive(Clone)]
enum Phase {
    Scheduled,
    AwaitingMoment,
    Delayed(Host),
    Active(Host),
    Over,
}

impl Entry {
    fn new(network: &Network, fault: Fault) -> Self {
        let mut names: Vec<&str> = match &fault.effect {
            Effect::Partition(side) => side.iter().map(String::as_str).collect(),
            Effect::Cut(_, to) => vec![to],
            _ => Vec::new(),
        };
        if let Some(Target::Host(name)) = fault.effect.target() {
            names.push(name);
        }
        for name in names {
            network.assert_exists(name);
        }
        Self { due: Duration::from_millis(fault.at_ms), fault, phase: Phase::Scheduled, wait: None }
    }
}

/// The phases of the faults.
impl Player<'_> {
    fn advance(&mut self, now: Duration, on_begin: &mut impl FnMut(&Fault)) {
        let world = &self.network.world;
        // All stopped hosts run again first, so that each fault finds its host as it would be.
        let mut come = Vec::new();
        for (at, entry) in self.entries.iter_mut().enumerate() {
            let wait = entry.wait.take_if(|id| lock(&world.moments).has_ended(*id));
            come.extend(wait.and_then(|id| world.end_wait(id)).map(|ip| (at, ip)));
        }
        for (at, ip) in come {
            self.on_moment(at, ip, now);
        }
        while let Some(at) = self.entries.iter().position(|entry| entry.due <= now) {
            self.on_due(at, now, on_begin);
        }
    }

    fn on_moment(&mut self, at: usize, ip: IpAddr, now: Duration) {
        let host = self.network.all_hosts().into_iter().find(|host| host.ip() == ip);
        let entry = &mut self.entries[at];
        if let (Phase::AwaitingMoment, Some(host)) = (&entry.phase, host) {
            entry.phase = Phase::Delayed(host);
            entry.due = after(now, entry.fault.delay_ms);
        } else if let Some((_, ms)) = entry.fault.until {
            entry.due = entry.due.min(after(now, ms));
        }
    }

    fn on_due(&mut self, at: usize, now: Duration, on_begin: &mut impl FnMut(&Fault)) {
        let (fault, world) = (self.entries[at].fault.clone(), &self.network.world);
        if let Some(id) = self.entries[at].wait.take() {
            world.end_wait(id);
        }
        let moment = fault.after.and_then(|moment| lock(&world.moments).worth_awaiting(moment));
        let (phase, due, wait) = match (self.entries[at].phase.clone(), moment) {
            (Phase::Scheduled, Some(moment)) => {
                let wait = Wait {
                    awaited: Awaited::Moment(moment),
                    hosts: self.candidates(&fault.effect).iter().map(Host::ip).collect(),
                    needs_holder: fault.effect.target() == Some(&Target::Holder),
                    stops_host: fault.delay_ms == 0,
                };
                (Phase::AwaitingMoment, now + WAIT_MAX, Some(wait))
            }
            (Phase::Scheduled, _) => match self.choose_host(&fault) {
                Some(host) => (Phase::Delayed(host), now, None),
                None => (Phase::Over, Duration::MAX, None),
            },
            (Phase::Delayed(host), _) => {
                on_begin(&fault);
                self.begin(&fault.effect, &host);
                let target = fault.effect.target().map(|_| host.ip());
                let wait = fault.until.map(|(ending, _)| self.wait_for(ending, target));
                (Phase::Active(host), after(now, fault.for_ms), wait)
            }
            (Phase::Active(_) | Phase::AwaitingMoment | Phase::Over, _) => return self.finish(at),
        };
        let wait = wait.map(|wait| lock(&world.moments).add(wait));
        self.entries[at] = Entry { fault, phase, due, wait };
    }

    /// The wait for the ending of a fault, which may have hit one host.
    fn wait_for(&self, ending: Ending, target: Option<IpAddr>) -> Wait {
        let mut hosts: Vec<IpAddr> = self.network.all_hosts().iter().map(Host::ip).collect();
        hosts.retain(|&ip| Some(ip) != target);
        let awaited = match ending {
            Ending::Grant => target.map_or(Awaited::Moment(Moment::Grant), Awaited::GrantAfter),
            Ending::Takeover => Awaited::Takeover(target),
        };
        Wait { awaited, hosts, needs_holder: false, stops_host: false }
    }

    fn finish(&mut self, at: usize) {
        let entry = &mut self.entries[at];
        entry.due = Duration::MAX;
        if let Some(id) = entry.wait.take() {
            self.network.world.end_wait(id);
        }
        if let Phase::Active(host) = std::mem::replace(&mut entry.phase, Phase::Over) {
            self.end(&self.entries[at].fault.effect, &host);
        }
    }

    /// The hosts that a fault may hit.
    fn candidates(&self, effect: &Effect) -> Vec<Host> {
        let mut hosts = self.network.all_hosts();
        hosts.retain(|host| match (effect, effect.target()) {
            (_, Some(Target::Host(name))) => host.name() == name,
            (_, Some(Target::Holder)) if self.stopped.contains(&host.ip()) => false,
            (Effect::Crash(_), _) => host.takes_faults() && host.has_program(),
            (_, Some(Target::Holder)) => host.takes_faults(),
            (_, None) => true,
        });
        hosts
    }

    fn choose_host(&self, fault: &Fault) -> Option<Host> {
        let holder = lock(&self.network.world.moments).holder();
        let holder = holder.filter(|_| fault.effect.target() == Some(&Target::Holder));
        let mut hosts = self.candidates(&fault.effect);
        hosts.retain(|host| holder.is_none_or(|ip| ip == host.ip()));
        // If any will do, the time chooses, so that a fault alone says what happens.
        let index = fault.at_ms.checked_rem(hosts.len() as u64)?;
        hosts.into_iter().nth(index as usize)
    }
}

/// The effects. Where two overlap, the effect lasts until both have ended.
impl Player<'_> {
    fn begin(&self, effect: &Effect, host: &Host) {
        let network = self.network;
        match effect {
            Effect::Pause(_) => host.pause(),
            Effect::Crash(_) => host.crash(),
            Effect::Isolate(_) | Effect::Partition(_) | Effect::Cut(..) => {
                self.set_cut(effect, host, true);
            }
            Effect::Loss { percent } => network.set_loss(f64::from(*percent) / 100.0),
            Effect::Delay { max_ms } => {
                network.set_delay(Duration::ZERO..=Duration::from_millis(*max_ms));
            }
            Effect::ClockStep(_, ms) => {
                step_clock(host, Duration::from_millis(ms.unsigned_abs()), *ms > 0);
            }
            Effect::ClockDrift(_, ppm) => host.set_clock_drift(*ppm),
            Effect::StoreOutage => network.set_store_available(false),
            Effect::Streams(quirk) => self.set_quirk(*quirk, true),
        }
    }

    fn end(&self, effect: &Effect, host: &Host) {
        let network = self.network;
        let is_alike = |(other, its_host): &(&Effect, &Host)| {
            std::mem::discriminant(*other) == std::mem::discriminant(effect)
                && (effect.target().is_none() || its_host.ip() == host.ip())
        };
        match (effect, self.active().filter(is_alike).last()) {
            (Effect::Isolate(_) | Effect::Partition(_) | Effect::Cut(..), _) => {
                self.set_cut(effect, host, false);
            }
            (Effect::ClockStep(_, ms), _) => {
                step_clock(host, Duration::from_millis(ms.unsigned_abs()), *ms < 0);
            }
            (Effect::Streams(_), _) if self.active().any(|(other, _)| other == effect) => {}
            (Effect::Streams(quirk), _) => self.set_quirk(*quirk, false),
            (Effect::Pause(_) | Effect::Crash(_) | Effect::StoreOutage, Some(_)) => {}
            (_, Some((other, its_host))) => self.begin(other, its_host),
            (Effect::Pause(_), None) => host.resume(),
            (Effect::Crash(_), None) if host.state() == HostState::Crashed => host.restart(),
            (Effect::Crash(_), None) => {}
            (Effect::Loss { .. }, None) => network.set_loss(0.0),
            (Effect::Delay { .. }, None) => network.end_delay(),
            (Effect::ClockDrift(..), None) => host.set_clock_drift(0),
            (Effect::StoreOutage, None) => network.set_store_available(true),
        }
    }

    fn set_quirk(&self, quirk: Quirk, is_on: bool) {
        let world = &self.network.world;
        world.note_fault(format_args!("{quirk} {}", if is_on { "begin" } else { "end" }));
        world.change_conditions(|it| it.set_quirk(quirk, is_on));
    }

    fn set_cut(&self, effect: &Effect, host: &Host, is_cut: bool) {
        let (world, hosts, name) = (&self.network.world, self.network.all_hosts(), host.name());
        let side = if let Effect::Partition(side) = effect { &side.join(", ") } else { name };
        world.note_fault(match (effect, is_cut) {
            (Effect::Cut(_, to), true) => format!("link from {name} to {to} cut"),
            (Effect::Cut(_, to), false) => format!("link from {name} to {to} repaired"),
            (_, true) => format!("{side} cut off from the others"),
            (_, false) => format!("partition of {side} ends"),
        });
        for from in &hosts {
            for to in hosts.iter().filter(|to| cuts(effect, host, from, to)) {
                let stays = self.active().any(|(other, its_host)| cuts(other, its_host, from, to));
                world.change_conditions(|it| it.set_cut(from.ip(), to.ip(), is_cut || stays));
            }
        }
    }

    fn active(&self) -> impl Iterator<Item = (&Effect, &Host)> {
        self.entries.iter().filter_map(|entry| match &entry.phase {
            Phase::Active(host) => Some((&entry.fault.effect, host)),
            _ => None,
        })
    }
}

impl Drop for Player<'_> {
    fn drop(&mut self) {
        // The timeline of a test that panics must end with what has led to it.
        if !thread::panicking() {
            (0..self.entries.len()).for_each(|at| self.finish(at));
        }
    }
}

/// Whether an effect on `host` cuts a link.
fn cuts(effect: &Effect, host: &Host, from: &Host, to: &Host) -> bool {
    let is_inside = |one: &Host| match effect {
        Effect::Isolate(_) => one.ip() == host.ip(),
        Effect::Partition(side) => side.iter().any(|name| name == one.name()),
        _ => false,
    };
    let parts = |inner, outer: &Host| is_inside(inner) && !is_inside(outer) && !outer.is_spared();
    match effect {
        Effect::Cut(_, name) => from.ip() == host.ip() && to.name() == name,
        _ => parts(from, to) || parts(to, from),
    }
}

fn after(time: Duration, ms: u64) -> Duration {
    time.saturating_add(Duration::from_millis(ms))
}
