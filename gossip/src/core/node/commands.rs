//! What users ask for: commands, and queries, which can be made at any time and change nothing.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use super::member::{Link, Member};
use crate::config::Config;
use crate::core::clock_offset::{Clock, MemberClock};
use crate::core::context::timers::Timer;
use crate::core::detection::between_looks;
use crate::core::events::counters::Counters;
use crate::core::events::event::Verdict;
use crate::core::events::votes::Votes;
use crate::core::lifecycle::{End, Over};
use crate::core::membership::roster::Roster;
use crate::core::membership::slot::Slot;
use crate::core::quorum::{Names, Quorum, Standing};
use crate::core::status::cluster_version::{self, ViewLevel};
use crate::core::status::voter_health::Look;
use crate::core::types::identity::{Identity, Key, NodeId};
use crate::core::types::opinion::{Opinion, Suspicion};
use crate::core::types::record::{Pause, Record, Status};
use crate::core::types::time::Now;
use crate::error::{CommandError, SetError, TellError};
use crate::wire::{Head, Item, Minor};

/// Commands.
impl Node {
    /// Sets one metadata entry of this node. Returns true if that changed anything.
    ///
    /// # Errors
    ///
    /// [`SetError`] if the entry breaks a limit, or if the node is leaving or has stopped. Nothing is changed then.
    pub fn set_metadata(&mut self, now: Now, key: &str, value: &str) -> Result<bool, SetError> {
        self.advance(now);
        self.check_running()?;
        let mut metadata = self.membership.own().metadata.clone();
        let changed = metadata.set(key, value)?;
        if changed {
            self.membership.rewrite(&mut self.cx, |record| record.metadata = metadata);
        }
        Ok(changed)
    }

    /// Removes one metadata entry of this node. Returns true if the entry existed.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn remove_metadata(&mut self, now: Now, key: &str) -> Result<bool, CommandError> {
        self.advance(now);
        self.check_running()?;
        let mut metadata = self.membership.own().metadata.clone();
        let changed = metadata.remove(key);
        if changed {
            self.membership.rewrite(&mut self.cx, |record| record.metadata = metadata);
        }
        Ok(changed)
    }

    /// Sends a small message to all members, which may be lost ([`Event::Told`](crate::Event::Told)).
    ///
    /// # Errors
    ///
    /// [`TellError`] if the message breaks a limit, or the node is leaving or has stopped. Nothing is sent then.
    pub fn tell_all(&mut self, now: Now, topic: &str, body: &[u8]) -> Result<(), TellError> {
        self.advance(now);
        self.check_running()?;
        self.broadcasts.begin(self.cx.now.boot, self.cx.instance, topic, body)
    }

    /// Tells the other nodes that this node now has another address.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn set_addr(&mut self, now: Now, addr: SocketAddr) -> Result<(), CommandError> {
        self.advance(now);
        self.check_running()?;
        if self.record().addr != addr {
            self.membership.rewrite(&mut self.cx, |record| record.addr = addr);
        }
        Ok(())
    }

    /// Replaces the seeds, for instance after their names have been resolved again.
    pub fn set_seeds(&mut self, now: Now, seeds: Vec<SocketAddr>) {
        self.advance(now);
        self.seeds.replace(seeds);
    }

    /// Whether somebody is missing, so that it is worth looking up the names of the seeds again. It is said once in each round of
    /// calls.
    pub fn takes_seeds(&mut self) -> bool {
        std::mem::take(&mut self.seeds.outdated)
    }

    /// Notes that this node has learnt its address from others, in a former life of the same process, and is to learn it anew if it
    /// changes. For a node that has just been made.
    pub fn follow_place(&mut self) {
        self.own_address.learnt = true;
    }

    /// Whether this node has learnt its address from others.
    pub fn follows_place(&self) -> bool {
        self.own_address.learnt
    }

    /// Takes in members from a list that was saved in an earlier life, or comes with the deployment.
    ///
    /// The records are hearsay: newer records from their owners replace them, and none of the members counts as heard.
    /// Nodes that are on record as dead on this node's disk are left out.
    pub fn introduce(&mut self, now: Now, records: impl IntoIterator<Item = Arc<Record>>) {
        self.advance(now);
        let view = self.quorum.view().map(|view| &**view);
        for record in records {
            let over = record.status == Status::Left || self.membership.gone_up_to(view, &record).is_some();
            let key = record.identity.id.key();
            if record.identity.id != self.cx.identity.id
                && !over
                && self.membership.introduce(&self.cx, record)
            {
                self.verdicts.start_over(key);
            }
        }
        self.update_neighbours();
        self.cx.revision += 1;
    }

    /// Like [`introduce`](Self::introduce), for a whole roster, which many nodes can share. On a node that knows no
    /// other node yet, the roster takes no more memory than a few pointers until one of its entries changes.
    pub fn introduce_all(&mut self, now: Now, roster: &Roster) {
        self.advance(now);
        // The view on the disk may say that some of the members are dead.
        if self.quorum.view().is_some() || !self.membership.take_over(&self.cx, roster) {
            return self.introduce(now, roster.records());
        }
        for key in self.membership.members.keys().filter(|&key| key != self.cx.key) {
            self.verdicts.start_over(key);
        }
        self.update_neighbours();
        self.cx.revision += 1;
    }

    /// Announces that this node will be silent on purpose, for up to `max`. Its observers do not suspect it meanwhile.
    ///
    /// The announced pause ends when [`resume`](Self::resume) is called, when the node notices that it has been paused,
    /// or when `max` has passed.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn announce_pause(&mut self, now: Now, max: Duration) -> Result<(), CommandError> {
        self.advance(now);
        self.check_running()?;
        let max = Pause::clamped(max);
        self.membership.rewrite(&mut self.cx, |record| record.status = Status::Pausing { max });
        self.cx.timers.set(Timer::Resume, self.cx.now.boot + max.get());
        // This does not wait for the next heartbeat: by then, this process may already be stopped.
        let record = [Item::Record(self.membership.own().clone())];
        for peer in self.detection.peers.iter() {
            self.cx.send(peer.addr, peer.instance.tag(), &Head::Delta, &record);
        }
        Ok(())
    }

    /// Ends an announced pause.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is leaving or has stopped.
    pub fn resume(&mut self, now: Now) -> Result<(), CommandError> {
        self.advance(now);
        self.check_running()?;
        self.end_pause();
        Ok(())
    }

    /// Leaves the cluster for good: tells the other nodes, waits for acknowledgements
    /// ([`Event::LeaveDone`](crate::Event::LeaveDone)), and stops.
    ///
    /// First the node gives back its leases. Then, where there are voters, its departure is decided. A voter's departure is
    /// not decided: it stays a voter until it is replaced, so that a restart does not cost the cluster a voter.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node is already leaving or has stopped.
    pub fn leave(&mut self, now: Now) -> Result<(), CommandError> {
        self.advance(now);
        self.check_running()?;
        let follows = self.quorum.view().is_some() && !self.is_voter();
        self.quorum.leave(follows);
        self.drain_quorum();
        if self.quorum.owes_nothing() {
            self.start_leave();
        } else {
            self.lifecycle.depart(self.cx.now.boot + self.cx.config.leave_timeout);
        }
        Ok(())
    }

    fn check_running(&self) -> Result<(), CommandError> {
        self.lifecycle.check_running()
    }
}

/// What is asked of the voters.
impl Node {
    /// Asks for a lease until it is granted ([`Event::Lease`](crate::Event::Lease)), or until
    /// [`release`](Self::release) is called.
    ///
    /// Returns false if the node already holds the lease or asks for it, or if it has too many leases.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has stopped.
    pub fn acquire(&mut self, now: Now, lease: &NodeId) -> Result<bool, CommandError> {
        self.advance(now);
        self.check_running()?;
        let new = self.quorum.acquire(lease);
        self.update_neighbours();
        self.drain_quorum();
        Ok(new)
    }

    /// Gives a lease back, or stops asking for it. The handle is dead when this returns.
    ///
    /// Returns false if there was nothing to give back.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has stopped.
    pub fn release(&mut self, now: Now, lease: &NodeId) -> Result<bool, CommandError> {
        self.advance(now);
        self.check_running()?;
        let held = self.quorum.release(lease);
        self.drain_quorum();
        Ok(held)
    }

    /// Asks for these nodes to become the voters. Each of them must have stable storage and be reachable.
    ///
    /// The change is complete when a view says so ([`Event::View`](crate::Event::View)).
    ///
    /// # Errors
    ///
    /// [`CommandError`] if the node has stopped, or [`CommandError::Voters`] if the list is empty or too long.
    pub fn change_voters(&mut self, now: Now, names: &[NodeId]) -> Result<(), CommandError> {
        self.advance(now);
        self.check_running()?;
        let mut voters = Names::default();
        for name in names {
            if !voters.insert(name.clone(), ()) {
                return Err(CommandError::Voters);
            }
        }
        if voters.is_empty() {
            return Err(CommandError::Voters);
        }
        self.quorum.change_voters(voters);
        self.drain_quorum();
        Ok(())
    }

    /// Asks for leases to last this long on all nodes from now on
    /// ([`ConfigBuilder::lease`](crate::ConfigBuilder::lease)).
    ///
    /// The change is complete when a view says so ([`Event::View`](crate::Event::View)).
    ///
    /// # Errors
    ///
    /// [`SetError`] if this node's own configuration does not allow that length, or if the node has stopped.
    pub fn change_lease_length(&mut self, now: Now, length: Duration) -> Result<(), SetError> {
        self.advance(now);
        self.check_running()?;
        self.quorum.set_vouch(length)?;
        self.drain_quorum();
        Ok(())
    }

    /// Asks for the level of views to be raised now ([`View::level`](crate::View::level)), without waiting for
    /// [`raise_after`](crate::ConfigBuilder::raise_after), nor for members that do not vote. This ends the way back to releases that
    /// cannot follow.
    ///
    /// It is done when a view says so ([`Event::View`](crate::Event::View)). If there is nothing to raise, nothing happens.
    ///
    /// # Errors
    ///
    /// [`CommandError::Behind`] if a voter cannot follow, or is away: [`level`](Self::level) names it. [`CommandError`] if the node has
    /// stopped.
    pub fn raise_level(&mut self, now: Now) -> Result<(), CommandError> {
        self.advance(now);
        self.check_running()?;
        let Some(view) = self.quorum.view().cloned() else { return Err(CommandError::Behind) };
        if view.level() >= Minor::LEVEL {
            return Ok(());
        }
        if !cluster_version::voters_read(&view, &self.membership, Minor::LEVEL) {
            return Err(CommandError::Behind);
        }
        self.quorum.raise_level(Minor::LEVEL);
        self.drain_quorum();
        Ok(())
    }

    /// Whether this node is leaving, has left or has stopped. It takes no commands then.
    pub fn is_leaving(&self) -> bool {
        self.check_running().is_err()
    }

    /// How well the voters are, as far as this node can tell. `None` before there are any.
    pub fn votes(&self) -> Option<Votes> {
        let Self { cx, membership, detection, quorum, verdicts, .. } = self;
        let look = Look { membership, detection, quorum, in_touch: verdicts.in_touch };
        Some(look.votes(cx, quorum.view()?))
    }

    /// The level of the views, and who is in the way of a higher one. `None` before there are any.
    ///
    /// In a large cluster, this goes through all members.
    pub fn level(&self) -> Option<ViewLevel> {
        Some(ViewLevel::of(self.quorum.view()?, &self.membership))
    }

    /// This node's part in the quorum, to read its state.
    pub fn quorum(&self) -> &Quorum {
        &self.quorum
    }
}

/// Queries.
impl Node {
    /// The identity of this node.
    pub fn identity(&self) -> &Identity {
        &self.cx.identity
    }

    /// The settings of this node.
    pub fn config(&self) -> &Config {
        &self.cx.config
    }

    /// The highest suspicion level of any neighbour.
    pub(crate) fn phi_max(&self, now: Duration) -> f64 {
        let neighbours = self.detection.peers.iter().filter(|peer| peer.neighbour);
        neighbours.map(|peer| peer.detector.phi(now)).fold(0.0, f64::max)
    }

    /// This node's own record.
    pub fn record(&self) -> &Arc<Record> {
        self.membership.own()
    }

    /// All members, this node included, in an order that is the same on all nodes.
    pub fn members(&self) -> impl Iterator<Item = Member> {
        let accusers = self.credible_accusers();
        self.membership.members.iter_listed().map(move |(key, slot)| self.member_of(key, slot, &accusers))
    }

    /// Like [`members`](Self::members), without those that are [unreachable](crate::Event::Unreachable). The cost does not depend on how
    /// many of these there are.
    pub fn reachable_members(&self) -> impl Iterator<Item = Member> {
        let accusers = self.credible_accusers();
        self.membership.members.iter().map(move |(key, slot)| self.member_of(key, slot, &accusers))
    }

    /// The member with this name, if this node knows it.
    pub fn member(&self, id: &NodeId) -> Option<Member> {
        let key = id.key();
        let slot = self.membership.members.listed(key).filter(|slot| slot.record.identity.id == *id)?;
        let accused = slot.accusers > 0 || self.membership.members.of(key).is_none();
        let accusers = if accused { self.credible_accusers() } else { BTreeMap::new() };
        Some(self.member_of(key, slot, &accusers))
    }

    fn member_of(&self, key: Key, slot: &Slot, accusers: &BTreeMap<Key, usize>) -> Member {
        let peer = self.detection.neighbour(key).filter(|peer| peer.heard.is_some() || !peer.presumed);
        let opinion = match peer {
            _ if self.membership.members.unreachable().mark(key).is_some() => Some(Opinion::Suspect),
            // The absence of an accusation says nothing to a node that gossip does not reach.
            None if key != self.cx.key && self.detection.is_cut_off() => Some(Opinion::Unsure),
            peer => peer.map(|p| p.opinion),
        };
        Member {
            record: slot.record.clone(),
            opinion,
            accusers: accusers.get(&key).copied().unwrap_or_default(),
            verdict: self.verdict(&slot.record.identity.id),
            link: peer.filter(|p| p.heard.is_some()).map(|p| Link { rtt: p.rtt, ack_lag: p.ack_lag }),
        }
    }

    /// How many observers accuse each member, counting only those that are not doubted themselves.
    fn credible_accusers(&self) -> BTreeMap<Key, usize> {
        self.membership.members.accusers(|observer| self.is_credible(observer))
    }

    /// What every observer of a node thinks of it, sorted by observer. Empty if the node is not a member.
    ///
    /// In a large cluster, this goes through all members.
    pub fn suspicion(&self, id: &NodeId, now: Duration) -> Vec<Suspicion> {
        let target = id.key();
        let mut observers = match self.membership.members.of(target) {
            Some(_) => self.observers_of(target),
            None if self.membership.members.listed(target).is_some() => vec![self.cx.key],
            None => return Vec::new(),
        };
        observers.extend(self.membership.members.doubts_about(target).map(|(observer, _)| observer));
        observers.sort_unstable();
        observers.dedup();
        let mut said: Vec<Suspicion> =
            observers.into_iter().filter_map(|observer| self.said(observer, target, now)).collect();
        said.sort_by(|a, b| a.observer.cmp(&b.observer));
        said
    }

    /// What an observer thinks of each node that it observes, with the names of these nodes. Empty if the observer is not
    /// a member.
    pub fn opinions(&self, observer: &NodeId, now: Duration) -> Vec<(NodeId, Suspicion)> {
        let observer = observer.key();
        let Some(slot) = self.membership.members.of(observer) else { return Vec::new() };
        // Neighbours observe each other.
        let mut targets = self.observers_of(observer);
        let doubted =
            slot.opinions.iter().flat_map(|opinions| opinions.doubts.iter()).map(|doubt| doubt.target);
        targets.extend(doubted.filter(|&target| self.membership.members.doubt(observer, target).is_some()));
        targets.sort_unstable();
        targets.dedup();
        let named =
            |target| Some((self.membership.members.listed(target)?.record.identity.id.clone(), target));
        let held = |(name, target)| Some((name, self.said(observer, target, now)?));
        targets.into_iter().filter_map(named).filter_map(held).collect()
    }

    /// The nodes that observe a member. Voters observe each other, however large the cluster is.
    fn observers_of(&self, member: Key) -> Vec<Key> {
        let mut observers = self.membership.observers_of(member);
        let voters = self.quorum.view().into_iter().flat_map(|view| {
            let next = view.electorate.next.iter().flat_map(|next| next.iter());
            view.electorate.voters.iter().chain(next).map(|(_, name)| name.key())
        });
        let voters: Vec<Key> = voters.filter(|key| self.membership.members.of(*key).is_some()).collect();
        if voters.contains(&member) {
            observers.extend(
                voters
                    .into_iter()
                    .filter(|key| *key != member && !observers.contains(key))
                    .collect::<Vec<_>>(),
            );
        }
        observers
    }

    fn said(&self, observer: Key, target: Key, now: Duration) -> Option<Suspicion> {
        let slot = self.membership.members.of(observer)?;
        let observer_id = slot.record.identity.id.clone();
        if observer == self.cx.key {
            let (opinion, phi) = match self.detection.neighbour(target) {
                Some(peer) => (peer.opinion, peer.detector.phi(now)),
                // No detector follows an unreachable member.
                None => self
                    .membership
                    .members
                    .unreachable()
                    .mark(target)
                    .map(|_| (Opinion::Suspect, self.cx.config.threshold))?,
            };
            return Some(Suspicion { observer: observer_id, opinion, phi });
        }
        let doubt = self.membership.members.doubt(observer, target);
        Some(Suspicion {
            observer: observer_id,
            opinion: doubt.map_or(Opinion::Trust, |doubt| doubt.opinion),
            phi: doubt.map_or(0.0, |doubt| doubt.level.phi()),
        })
    }

    /// Whether the driver may leave [heartbeats](crate::wire::looks_like_heartbeat) unread from `now`, on the `boot` clock, until the
    /// next [timeout](Self::poll_timeout), provided that it will know then when they arrived, and that any other datagram wakes it. It
    /// may if
    ///
    /// - there have been only heartbeats for five intervals or half a second, so that nobody waits for an answer; and
    /// - the vouchers that this node relies on are far from running out.
    pub fn heartbeats_can_wait(&self, now: Duration) -> bool {
        let interval = self.cx.config.interval;
        let talks = now < self.conversed + 10 * between_looks(interval);
        let needs_vouchers = self.quorum.warns_of_expiry_by(now + 3 * interval);
        !talks && !needs_vouchers
    }

    /// Whether a driver that cannot tell heartbeats from other datagrams may leave all of them unread for [`between_looks`] at `now`,
    /// provided that it will know later when they arrived. It may if [heartbeats can wait](Self::heartbeats_can_wait), and so many arrive
    /// that looking for them regularly is less work than being woken by each.
    pub fn can_wait(&self, now: Duration) -> bool {
        let interval = self.cx.config.interval;
        let looks = interval.as_secs_f64() / between_looks(interval).as_secs_f64();
        self.heartbeats_can_wait(now) && self.detection.peers.len() as f64 >= 1.5 * looks
    }

    /// A number that changes whenever the records or opinions known here change.
    pub fn revision(&self) -> u64 {
        self.cx.revision
    }

    /// What this node has counted.
    pub fn counters(&self) -> Counters {
        let mut counters = self.cx.counters;
        counters.sends_dropped += self.cx.outbox.dropped;
        counters.news_dropped += self.membership.updates.dropped;
        counters
    }

    /// For what happens to datagrams between this node and its network.
    #[cfg(feature = "tokio")]
    pub(crate) fn counters_mut(&mut self) -> &mut Counters {
        &mut self.cx.counters
    }

    /// Goes on counting from what an earlier life of the same process has counted. For a node that has just been made.
    pub fn count_on(&mut self, earlier: Counters) {
        self.cx.counters = earlier;
    }

    /// The verdict on a member, or on a former member.
    pub fn verdict(&self, id: &NodeId) -> Verdict {
        self.verdicts.verdict(&self.membership, self.quorum.view().map(|view| &**view), id)
    }

    /// Whether this life knows the cluster: it has caught up with another node, or has no seeds and is the first.
    pub fn is_ready(&self) -> bool {
        self.seeds.ready
    }

    /// Whether the node has left or has been superseded. It is silent from then on.
    pub fn is_stopped(&self) -> bool {
        self.end().is_some()
    }

    /// How this node has stopped for good. None while it takes part or is still leaving.
    pub fn end(&self) -> Option<End> {
        self.lifecycle.end()
    }

    /// The cluster's time, as far as this node knows it. The answer can be read for a while without asking the node again.
    pub fn clock(&self) -> Clock {
        let view = self.quorum.view().map(|view| &**view);
        self.clocks.clock(&self.cx, (&self.membership, &self.detection), view)
    }

    /// The wall clocks of all neighbours that this node knows.
    pub fn member_clocks(&self, now: Now) -> Vec<MemberClock> {
        let view = self.quorum.view().map(|view| &**view);
        self.clocks.neighbours(&self.cx, (&self.membership, &self.detection), view, now)
    }

    /// Whether the wall clock of this host is known to be wrong: [`Event::ClockOff`](crate::Event::ClockOff) has said so, and
    /// [`Event::ClockGood`](crate::Event::ClockGood) has not come yet. Never while the clocks of the voters disagree.
    pub fn is_clock_off(&self) -> bool {
        self.clocks.is_off()
    }

    /// Whether others hear this node: a majority of the voters vouches for it or, where nobody is meant to, none of them has had a
    /// reason to doubt it for some time.
    pub fn is_well(&self) -> bool {
        match self.quorum.standing() {
            Standing::InQuorum => true,
            Standing::Unvoted => self.verdicts.was_well,
            _ => false,
        }
    }

    /// Whether and why this life is over, so that another one has to begin. None if the node is leaving or has stopped:
    /// others then refuse it as a matter of course.
    pub fn over(&self) -> Option<Over> {
        let view = self.quorum.view().map(|view| &**view);
        self.lifecycle.over(&self.cx.identity, view, self.quorum.standing())
    }

    /// Whether others have seen a later state of this node's disk than the one it runs from. This is independent of
    /// whatever else has become of this life: not even a later process may use the disk under its old storage id.
    pub fn is_rewound(&self) -> bool {
        self.lifecycle.is_rewound()
    }
}
