//! How far the wall clocks of the cluster are apart, and what time it is.
//!
//! Lives here: bounds on the neighbours' wall clocks ([`Heard`], which each peer of the watch carries), the median of the voters'
//! clocks ([`Clock`]), and whose clock is wrong. Flows in: heartbeats, and readings of this host's clocks. Flows out: bounds, and
//! events. Never here: an estimate. Everything rests on causes that come before effects, and on rates within `clock_drift_max`; a
//! round trip is never halved, and nothing is averaged.
//!
//! All differences are in microseconds, and against this node's `raw` clock, which is never slewed or set.

mod alarm;
mod bounds;
mod cluster_clock;
mod local;
mod median;
mod offset;
mod peer_clock;
mod send_time;

use std::time::Duration;

use self::alarm::{Judged, Lasting, Turned};
pub use self::bounds::{Bounds, Order};
pub use self::cluster_clock::Clock;
use self::local::{Found, Own, wall_over_raw};
use self::median::Middle;
pub use self::offset::Ahead;
pub(super) use self::peer_clock::Heard;
use self::send_time::Written;
use super::chain::View;
use super::clock::{Moment, Now};
use super::context::Context;
use super::directory::Directory;
use super::event::Event;
use super::identity::NodeId;
use super::watch::Watch;
use super::watch::peer::Peer;
use crate::wire::{Age, Heartbeat, Time};

/// The longest that reading all clocks may take, in microseconds. A reading that took longer is none.
pub(crate) const READING: i64 = 20;
/// A wall clock that has moved by more than this, in microseconds, was set.
const STEP: i64 = 1_000;
/// In intervals: a neighbour that has not told its time for so long has none, and neither has a node that has heard nobody.
const GOOD_FOR: u32 = 20;
/// The same for what neighbours tell about voters that this node does not hear. It comes a long way, a few intervals at each node.
const TOLD_FOR: u32 = 60;

/// A neighbour's wall clock.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberClock {
    /// The neighbour.
    pub id: NodeId,
    /// How far its clock is ahead of this host's.
    pub ahead: Ahead,
    /// How far its clock is ahead of the cluster's time, if that is known.
    pub off: Option<Ahead>,
    /// How long ago, at most, the neighbour last told its time. What was done to its clock since is not known here.
    pub age: Duration,
}

#[derive(Debug, Clone)]
pub(super) struct Clocks {
    own: Own,
    judged: Judged,
    /// As of the last tick.
    clock: Clock,
    /// What a neighbour last told, where this node does not hear most of the voters itself.
    told: Option<Told>,
    disagreement: Lasting,
    /// Whether a majority of the voters may be right, so that it can be said who is wrong.
    agree: bool,
}

/// How far the cluster's time is ahead of this node's `raw` clock, says a neighbour.
#[derive(Debug, Clone, Copy)]
struct Told {
    ahead: Ahead,
    at: i64,
    /// Since when nothing newer was known of the voters' clocks.
    as_of: i64,
}

impl Default for Clocks {
    fn default() -> Self {
        Self {
            own: Own::default(),
            judged: Judged::default(),
            clock: Clock::UNKNOWN,
            told: None,
            disagreement: Lasting::default(),
            agree: true,
        }
    }
}

/// This host's own clocks.
impl Clocks {
    /// Takes each reading of the clocks, and notices if they were set or stood still.
    pub(super) fn read(&mut self, cx: &mut Context, watch: &mut Watch) {
        match self.own.read(cx.now, cx.config.clock_drift_max) {
            Found::Nothing => {}
            Found::Set(by) => cx.events.push(Event::ClockStepped { id: cx.identity.id.clone(), by }),
            Found::Slept => {
                (self.clock, self.told) = (Clock::UNKNOWN, None);
                watch.peers.iter_mut().for_each(|peer| peer.clock.forget());
            }
        }
    }

    /// When something arrived that is said to have `arrived` then. Stamps are made by the wall clock: if that was set between the
    /// arrival and now, only the latest possible moment is certain.
    pub(super) fn arrived(&self, cx: &Context, arrived: Duration) -> Duration {
        // Datagrams are never left unread for longer than an interval.
        if self.own.was_set_within(cx.config.interval, cx.now.boot) { cx.now.boot } else { arrived }
    }

    /// This host's wall clock for others to compare with theirs, if it runs as a clock should.
    pub(super) fn shown(&self, now: Now) -> Option<u64> {
        let wall = now.wall.filter(|_| self.own.is_steady())?;
        u64::try_from(wall.as_micros()).ok()
    }
}

/// Heartbeats. This path must not allocate.
impl Clocks {
    /// Takes what a heartbeat says about a neighbour's clocks. It acknowledges one that was sent when this node `asked`.
    pub(super) fn hear(
        &mut self,
        cx: &mut Context,
        peer: &mut Peer,
        beat: &Heartbeat,
        asked: Moment,
        time: Option<&Time>,
        name: impl Fn() -> Option<NodeId>,
    ) {
        let drift = cx.config.clock_drift_max;
        let held = Duration::from_micros(beat.ack.map_or(0, |ack| u64::from(ack.held)));
        let Some(written) = Written::between(asked.raw, held, self.arrived_raw(cx), drift) else {
            peer.clock.forget();
            return;
        };
        peer.clock.expire(written, beat.interval.get());
        peer.clock.beat(beat.sent.get(), written, drift);
        if let Some(time) = time {
            self.hear_time(cx, written, time, beat.interval.get());
        }
        let Some(survey) = &beat.survey else { return };
        let set = peer.clock.survey(survey.wall.map(Duration::from_micros), written, drift);
        let stepped = set.and_then(|by| Some(Event::ClockStepped { id: name()?, by }));
        cx.events.extend(stepped);
        let turned = match (peer.clock.wall(written.latest, drift), self.clock.over_raw(cx.now)) {
            (Some((wall, _)), Some(time)) if self.agree => {
                let ahead = wall.minus(time);
                peer.clock.judged.judge(ahead, cx.config.clock_offset_max).map(|turned| (turned, ahead))
            }
            _ => {
                peer.clock.judged.wait();
                None
            }
        };
        cx.events.extend(turned.and_then(|turned| Some(told(turned, name()?))));
    }

    /// When the datagram that is being handled arrived, on the `raw` clock: not before that, for certain.
    fn arrived_raw(&self, cx: &Context) -> Duration {
        let ago = offset::micros(cx.now.boot.saturating_sub(cx.arrived));
        // How long ago is known by a clock that may be slewed.
        let ago =
            if self.own.is_steady() { ago - offset::drifted(cx.config.clock_drift_max, ago) } else { 0 };
        cx.now.raw.saturating_sub(Duration::from_micros(ago.unsigned_abs()))
    }

    /// Takes the cluster's time from a neighbour, if that is nearer to the voters than what was told before. News of a clock that was
    /// set thus replaces what nodes go on telling each other.
    fn hear_time(&mut self, cx: &Context, written: Written, time: &Time, interval: Duration) {
        let Some(age) = time.age.get(interval).filter(|_| time.earliest.abs() <= offset::FAR) else { return };
        let as_of = written.earliest - offset::micros(age);
        let known = self.told.filter(|told| told.as_of >= as_of);
        if known.is_none() && written.latest - as_of <= offset::micros(TOLD_FOR * cx.config.interval) {
            let ahead = Ahead {
                at_least: time.earliest - written.latest,
                at_most: time.earliest + i64::from(time.width) - written.earliest,
            };
            self.told = Some(Told { ahead, at: written.earliest, as_of });
        }
    }

    /// The cluster's time as a neighbour is to hear it that does not hear the voters.
    pub(super) fn tell(&self, cx: &Context) -> Option<Time> {
        let now = cx.now;
        let ahead = self.clock.over_raw(now).filter(|_| self.own.is_steady())?;
        let raw = offset::micros(now.raw);
        let age = Duration::from_micros(u64::try_from(raw - self.clock.as_of).unwrap_or(0));
        Some(Time {
            earliest: raw + ahead.at_least,
            width: u32::try_from(ahead.at_most + 1 - ahead.at_least).ok()?,
            age: Age::at_least(Some(age), cx.config.interval),
        })
    }
}

/// What follows from them.
impl Clocks {
    /// What the cluster's clock shows now.
    pub(super) fn clock(&self, cx: &Context, rooms: (&Directory, &Watch), view: Option<&View>) -> Clock {
        let (drift, now) = (cx.config.clock_drift_max, offset::micros(cx.now.raw));
        let clock = Clock {
            middle: Middle::UNKNOWN,
            at: cx.now.into(),
            as_of: now,
            drift,
            good_for: GOOD_FOR * cx.config.interval,
        };
        if let Some(view) = view {
            let votes = view.electorate.votes(&cx.identity.storage);
            let others = voters(cx, rooms, view).map(|peer| wall_of(cx, peer?));
            let middle = Middle::of(others, votes);
            if middle.with(wall_over_raw(cx.now), 0).is_some() {
                return Clock { middle, ..clock };
            }
            // What others tell may rest on what this voter's own clock showed before it was set.
            if votes && self.own.was_set_within((TOLD_FOR + GOOD_FOR) * cx.config.interval, cx.now.boot) {
                return clock;
            }
        }
        let told = self.told.filter(|told| now - told.as_of <= offset::micros(TOLD_FOR * cx.config.interval));
        told.map_or(clock, |told| {
            let ahead = told.ahead.widened(offset::drifted(drift, now - told.at));
            Clock { middle: Middle::told(ahead), as_of: told.as_of, ..clock }
        })
    }

    /// Once an interval: brings the clock up to date. With every fourth heartbeat, looks whose clock is wrong.
    pub(super) fn look(
        &mut self,
        cx: &mut Context,
        rooms: (&Directory, &Watch),
        view: Option<&View>,
        surveys: bool,
    ) {
        let drift = cx.config.clock_drift_max;
        self.own.tick(cx.now.into(), drift);
        self.clock = self.clock(cx, rooms, view);
        if !surveys {
            return;
        }
        let limit = cx.config.clock_offset_max;
        let (time, own) = (self.clock.over_raw(cx.now), self.clock.ahead(cx.now));
        let (Some(time), Some(own)) = (time, own) else {
            self.judged.wait();
            self.disagreement.miss();
            return;
        };
        if let Some(view) = view {
            let others = voters(cx, rooms, view).flatten().filter_map(|peer| wall_of(cx, peer));
            let wrong = others.filter(|wall| wall.minus(time).is_beyond(limit)).count();
            let own = view.electorate.votes(&cx.identity.storage) && own.is_beyond(limit);
            let voters = view.electorate.voters.iter().len();
            self.agree = voters - (wrong + usize::from(own)).min(voters) > voters / 2;
        }
        if self.agree {
            if self.disagreement.is_over() {
                cx.events.push(Event::ClocksAgree);
            }
            let turned = self.judged.judge(own, limit).map(|turned| (turned, own));
            cx.events.extend(turned.map(|turned| told(turned, cx.identity.id.clone())));
        } else {
            self.judged.wait();
            if self.disagreement.see() {
                cx.events.push(Event::ClocksDisagree);
            }
        }
    }

    /// Whether this host's wall clock is known to be wrong.
    pub(super) fn is_off(&self) -> bool {
        self.judged.is_off() && self.agree
    }

    /// The clocks of all neighbours that are known.
    pub(super) fn neighbours(
        &self,
        cx: &Context,
        rooms: (&Directory, &Watch),
        view: Option<&View>,
        now: Now,
    ) -> Vec<MemberClock> {
        let (directory, watch) = rooms;
        let time = self.clock(cx, rooms, view).over_raw(now);
        let Some(own) = wall_over_raw(now) else { return Vec::new() };
        let known = watch.peers.iter().filter(|peer| peer.neighbour).filter_map(|peer| {
            let (wall, age) = peer.clock.wall(offset::micros(now.raw), cx.config.clock_drift_max)?;
            let id = directory.members.record(peer.key)?.identity.id.clone();
            let off = time.map(|time| wall.minus(time));
            let told_lately = age <= GOOD_FOR * peer.detector.interval();
            told_lately.then_some(MemberClock { id, ahead: wall.minus(own), off, age })
        });
        known.collect()
    }
}

/// The other voters, as far as this node exchanges heartbeats with them. Each counts by its disk, so that no clock counts twice.
fn voters<'a>(
    cx: &'a Context,
    (directory, watch): (&'a Directory, &'a Watch),
    view: &'a View,
) -> impl Iterator<Item = Option<&'a Peer>> {
    let others = view.electorate.voters.iter().filter(|(storage, _)| **storage != cx.identity.storage);
    others.map(move |(storage, name)| {
        let peer = watch.peers.iter().find(|peer| peer.key == name.key())?;
        let identity = &directory.members.record(peer.key)?.identity;
        (identity.storage == *storage && identity.life() == peer.life).then_some(peer)
    })
}

/// How far a peer's wall clock is ahead of this node's `raw` one, if the peer has told its time lately.
fn wall_of(cx: &Context, peer: &Peer) -> Option<Ahead> {
    let (wall, age) = peer.clock.wall(offset::micros(cx.now.raw), cx.config.clock_drift_max)?;
    (age <= GOOD_FOR * peer.detector.interval()).then_some(wall)
}

fn told((turned, ahead): (Turned, Ahead), id: NodeId) -> Event {
    match turned {
        Turned::Off => Event::ClockOff { id, ahead },
        Turned::Good => Event::ClockGood { id },
    }
}
