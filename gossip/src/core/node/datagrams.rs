//! What each datagram means for the rooms.

use std::net::SocketAddr;
use std::sync::Arc;

use super::Node;
use crate::core::chain::GenesisId;
use crate::core::directory::greet::history;
use crate::core::directory::members::Learnt;
use crate::core::directory::sync;
use crate::core::event::{Event, Refusal};
use crate::core::identity::{Identity, Life};
use crate::core::life::End;
use crate::core::opinion::{Opinion, Opinions};
use crate::core::record::{Record, Status};
use crate::core::watch::{is_same_place, written_after};
use crate::wire::{
    self, DATAGRAM_MAX, Frame, Head, Heartbeat, History, Item, Minor, More, Reject, Survey, Tag,
};

/// A foreign datagram is answered only if it is longer than this, and so longer than the answer, which has 25 bytes.
const ANSWERED_MIN: usize = 40;

impl Node {
    pub(super) fn on_frame(&mut self, from: SocketAddr, frame: &Frame, items: &[Item], len: usize) {
        if !self.is_meant(frame) {
            self.cx.counters.senseless += 1;
            return;
        }
        if !matches!(frame.head, Head::Heartbeat(_)) {
            self.conversed = self.cx.now.boot;
        }
        let (cx, members) = (&mut self.cx, &self.directory.members);
        // Tables are compared with peers only.
        let peer = || self.watch.address(frame.from);
        match &frame.head {
            Head::Heartbeat(heartbeat) => self.on_heartbeat(from, frame, heartbeat, items),
            Head::Hello { reply } => self.on_hello(from, frame, *reply, items, len),
            Head::Welcome { observed } => self.on_welcome(from, frame, *observed, items),
            Head::Refused(reason) => self.on_refused(from, frame, *reason),
            Head::Who => self.on_who(from, frame),
            Head::Probe { nonce, target } => self.on_probe(frame, *nonce, *target),
            // As the target of a question: answers.
            Head::Ping { nonce, origin } => {
                cx.send(from, frame.from.tag(), &Head::Pong { nonce: *nonce, origin: *origin }, &[]);
            }
            Head::Pong { nonce, origin } => self.on_pong(frame, *nonce, *origin),
            Head::Alive { nonce, life } => self.watch.on_answer(cx, *nonce, *life),
            Head::Summary { bucket, sums } => {
                peer().into_iter().for_each(|to| sync::on_summary(cx, members, to, *bucket, sums));
            }
            Head::Versions { first, last } => {
                peer().into_iter().for_each(|to| sync::on_versions(cx, members, to, (*first, *last), items));
            }
            Head::Want => peer().into_iter().for_each(|to| sync::on_want(cx, members, to, items)),
            Head::Delta => self.on_delta(from, frame, items),
            Head::Leave => self.on_leave(from, frame, items),
            Head::LeaveAck { version } => self.course.on_leave_ack(frame.from, *version),
            Head::Quorum(envelope) => self.on_quorum(from, frame, envelope),
        }
    }

    /// Whether a datagram may mean something to this life. What was said to a former life, or to another node, may be an old
    /// copy that somebody has kept.
    fn is_meant(&self, frame: &Frame) -> bool {
        match frame.head {
            // Their senders may not know this life yet, and are told. A question is answered without believing anything, and a
            // farewell is true for ever.
            Head::Heartbeat(_) | Head::Hello { .. } | Head::Ping { .. } | Head::Leave => true,
            _ => frame.to == Tag::default() || frame.to == self.cx.life.tag(),
        }
    }
}

/// Heartbeats. This path must not allocate.
impl Node {
    fn on_heartbeat(&mut self, from: SocketAddr, frame: &Frame, beat: &Heartbeat, items: &[Item]) {
        let known = self.watch.peers.position(frame.from).or_else(|| self.meet_again(from, frame.from, beat));
        // A sender that has a view knows of a history, even if it is a stranger or takes this node for another life. But a stranger
        // may follow the one that this node has given up.
        if known.is_some() || self.cx.config.abandoned.is_none() {
            self.quorum.hear_of_history(beat.epoch);
        }
        let Some(at) = known else {
            // The sender's news is ignored until it has introduced itself. A sender that only answers is not asked who
            // it is: otherwise the two nodes would go on meeting and forgetting each other.
            if !beat.returning {
                self.ask_stranger(from, frame.from);
            }
            return;
        };
        if beat.returning && !self.watch.peers.at(at).neighbour {
            // Neither node takes the other for a neighbour. Without this check, they would answer each other for ever.
            return;
        }
        if frame.to != self.cx.life.tag() {
            // The sender takes this node for an earlier life, or somebody repeats what was said to another node. Either way it is
            // no sign of life, and says nothing about where the sender is. Within limits, it is answered all the same.
            if self.watch.beat.may_ask(frame.from) {
                self.directory.answer(&mut self.cx, from, (frame.from, frame.reads));
            }
            return;
        }
        let pace = items.iter().find_map(|item| match item {
            Item::More(More::Pace(pace)) => Some(*pace),
            _ => None,
        });
        if !self.watch.hear(&mut self.cx, at, beat, pace) {
            return;
        }
        if self.watch.is_set_back(beat) {
            // What this process has promised since is lost with its memory, as if its disk had gone back.
            return self.hear_objection(from, Refusal::Rewound { highest: self.cx.identity.incarnation });
        }
        let (key, moved) = (self.watch.peers.at(at).key, self.watch.follow(at, from));
        self.watch.peers.at(at).reads = frame.reads;
        if let Some(sent) = self.watch.acknowledged(&self.cx, at, beat) {
            if frame.reads >= Minor::MORE {
                // The first release does not read its clocks together.
                self.hear_clock(at, beat, sent, items);
            }
            if let Some(contact) = beat.survey.as_ref().and_then(|survey| survey.contact.as_ref()) {
                self.reader.contacts.hear(contact, beat.interval.get(), written_after(&self.cx, beat, sent));
            }
            if let Some(voucher) = &beat.voucher {
                self.on_voucher(at, voucher, sent);
            }
        }
        self.on_said(at, from, beat);
        if moved && let Some(record) = self.directory.members.record(key) {
            self.cx.events.push(Event::AddrChanged { id: record.identity.id.clone(), addr: from });
        }
        if self.watch.on_sign_of_life(&mut self.cx, at) {
            self.publish_opinions();
            self.run_quorum();
        }
        if let Some(survey) = &beat.survey {
            self.on_survey(at, survey);
        }
        if !items.is_empty() {
            self.on_items(from, items, true);
            self.on_hints(items);
        }
    }

    /// Takes small messages to all members, whoever passes them on.
    fn on_hints(&mut self, items: &[Item]) {
        for item in items {
            let Item::More(More::Hint(hint)) = item else { continue };
            let members = &self.directory.members;
            let Some(from) = members.by_life(hint.life()).filter(|from| *from != self.cx.key) else {
                continue;
            };
            if self.hints.hear(self.cx.now.boot, from, hint, members)
                && let Some(record) = members.record(from)
            {
                let (topic, body) = (hint.topic().into(), hint.body().into());
                self.cx.events.push(Event::Told { from: record.identity.id.clone(), topic, body });
            }
        }
    }

    /// Handles the digest of a peer's table.
    fn on_survey(&mut self, at: usize, survey: &Survey) {
        self.tell_place(at);
        let peer = self.watch.peers.at(at);
        if survey.digest.0 == self.directory.members.digest() {
            peer.differs = None;
            self.become_ready();
            return;
        }
        let since = *peer.differs.get_or_insert(self.cx.now.boot);
        let (to, members) = ((peer.addr, peer.life.tag()), &self.directory.members);
        let state = (self.seeds.ready, self.directory.news.is_flood());
        self.directory.sync.on_difference(&mut self.cx, members, to, since, state);
    }

    /// Makes a known member a guest if it is no longer a peer and sends from its known address. Either too many of its
    /// heartbeats were lost, or the two nodes differ about who is whose neighbour. There is no need to ask the sender
    /// who it is, and the answer could be lost too.
    fn meet_again(&mut self, from: SocketAddr, life: Life, beat: &Heartbeat) -> Option<usize> {
        let key = self.directory.members.by_life(life).filter(|_| !beat.returning && !self.is_stopped())?;
        let record = self.directory.members.of(key).map(|slot| &slot.record);
        let record = record.filter(|record| is_same_place(record.addr, from))?.clone();
        if self.directory.disks.rewound(&record.identity).is_some() {
            // The sender is refused when it introduces itself.
            return None;
        }
        self.take_guest(&record);
        self.watch.peers.position(life)
    }

    /// Asks an unknown sender who it is, within limits.
    fn ask_stranger(&mut self, from: SocketAddr, life: Life) {
        self.cx.counters.strangers += 1;
        if self.watch.beat.may_ask(life) {
            self.cx.send(from, life.tag(), &Head::Who, &[]);
        }
    }
}

/// Introductions.
impl Node {
    fn on_hello(&mut self, from: SocketAddr, frame: &Frame, reply: bool, items: &[Item], len: usize) {
        let Some(record) = self.introduced(frame, items) else { return };
        let (sender, follows) = ((frame.from, frame.reads), history(items));
        // Whoever can say which history it follows is not believed before it has, to this very life. Until then, this may be an old
        // copy of a call, and its sender long dead.
        let unknown = frame.reads >= Minor::MORE && (follows.is_none() || frame.to != self.cx.life.tag());
        let mut refusal = self.objection(from, record, !unknown);
        if refusal.is_none() && !unknown {
            if self.is_foreign(from, frame, follows) {
                return;
            }
            refusal = self.take_in(record);
        }
        if let Some(refusal) = refusal {
            self.cx.send(from, frame.from.tag(), &Head::Refused(refusal), &[]);
            // An old node says it once. Others answer the first refusal.
            let asks = if frame.reads >= Minor::MORE { !unknown } else { reply };
            if asks && refusal == Refusal::NameConflict {
                self.directory.show_successor(&mut self.cx, from, frame.from, &record.identity);
            }
            return;
        }
        if self.is_stopped() {
            return;
        }
        if !unknown {
            self.follow_lost(from, frame.from);
            self.take_guest(record);
        }
        let known = self.directory.members.by_life(frame.from).is_some();
        if (reply || unknown) && (known || self.watch.beat.may_welcome()) {
            self.directory.welcome(&mut self.cx, from, sender, len, unknown);
        }
    }

    /// Whether the sender follows another history, so that it belongs to another cluster, whatever that is called. Both
    /// sides report that. Without it, one node that knows both clusters would merge them for good.
    fn is_foreign(&mut self, from: SocketAddr, frame: &Frame, follows: Option<History>) -> bool {
        let Some(theirs) = follows.and_then(|history| history.genesis) else { return false };
        let genesis = if self.cx.config.abandoned == Some(theirs) {
            self.directory.history.unwrap_or(GenesisId(0))
        } else {
            *self.directory.history.get_or_insert(theirs)
        };
        if genesis != theirs {
            self.cx.send(from, frame.from.tag(), &Head::Refused(Refusal::OtherCluster { genesis }), &[]);
            self.report_foreign(from, frame.from, theirs);
        }
        genesis != theirs
    }

    /// Reports a node of another cluster, once in its life.
    fn report_foreign(&mut self, by: SocketAddr, life: Life, genesis: GenesisId) {
        if self.course.foreigners.is_new(life) {
            self.cx.events.push(Event::Refused { by, reason: Refusal::OtherCluster { genesis } });
        }
    }

    /// Answers a datagram of a cluster with another name, within limits, by the shortest one that there is. Neither side can read
    /// the other, but a node that has called a seed learns why it hears nothing else. That answer itself is never answered.
    pub(super) fn on_foreign(&mut self, from: SocketAddr, bytes: &[u8], reason: Reject) {
        let misled = match reason {
            Reject::Cluster => Event::SeedOfOtherCluster { addr: from },
            #[cfg(feature = "seal")]
            Reject::Flags if let Some(entry) = crate::seal::Sealer::entry_of(bytes) => {
                Event::KeyUnknown { from, entry }
            }
            _ => return,
        };
        if self.seeds.has(from) && self.course.misled.is_new(from) {
            self.cx.events.push(misled);
        }
        let answered = reason == Reject::Cluster && bytes.len() > ANSWERED_MIN;
        if answered && self.watch.beat.may_ask(wire::frame::sender(bytes)) {
            self.cx.send(from, Tag::default(), &Head::Who, &[]);
        }
    }

    /// Why a node that introduces itself is not taken in, as far as that can be said without taking its record. Unless the
    /// introduction is `fresh`, nothing is remembered of it or reported: the refused node says it again, to this very life.
    fn objection(&mut self, from: SocketAddr, record: &Record, fresh: bool) -> Option<Refusal> {
        let view = self.quorum.view().map(|view| &**view);
        if let Some(highest) = self.directory.rewound(view, &record.identity, fresh) {
            return Some(Refusal::Rewound { highest });
        }
        if let Some(known) = self.directory.namesake(record) {
            let Identity { id, incarnation, boot, .. } = &known.identity;
            let life = known.identity.life();
            let lives = match () {
                () if id.key() == self.cx.key => true,
                // An address is bound while its process lives, so whoever speaks from it has come after that process.
                () if known.addr == from => false,
                () if self.directory.is_full_mesh() => self.is_trusted(id.key()),
                () if self.watch.neighbour(id.key()).is_some_and(|peer| peer.heard.is_some()) => {
                    !self.watch.doubts(id.key())
                }
                () => self.watch.may_live(&self.cx, life, known.addr),
            };
            if lives {
                if fresh {
                    self.course.report_rival(&mut self.cx, &record.identity, *boot);
                }
                return Some(Refusal::NameConflict);
            }
            if record.identity.incarnation <= *incarnation {
                return Some(Refusal::Incarnation { highest: *incarnation });
            }
        }
        if let Some(highest) = self.directory.below_floor(view, record) {
            return Some(Refusal::BelowFloor { highest });
        }
        let gone =
            self.directory.gone_up_to(view, record).filter(|_| record.identity.id != self.cx.identity.id);
        gone.map(|highest| Refusal::Incarnation { highest })
    }

    /// Takes in the record of a node that introduces itself, or says why not.
    fn take_in(&mut self, record: &Arc<Record>) -> Option<Refusal> {
        match self.learn_record(record, true) {
            Learnt::Over { highest } => Some(Refusal::Incarnation { highest }),
            Learnt::Conflict { .. } | Learnt::Collision => Some(Refusal::NameConflict),
            Learnt::Full => Some(Refusal::Full),
            _ => None,
        }
    }

    /// The sender's own record, which comes first in an introduction. None if anything else does.
    fn introduced<'a>(&mut self, frame: &Frame, items: &'a [Item]) -> Option<&'a Arc<Record>> {
        let record = match items.first() {
            Some(Item::Record(record)) => Some(record),
            _ => None,
        };
        let own = record.filter(|r| r.identity.life() == frame.from && r.status != Status::Left);
        if own.is_none() {
            self.cx.counters.senseless += 1;
        }
        own
    }

    /// Makes a node that takes this node for a neighbour a guest: its heartbeats are answered, even if this node does
    /// not take it for a neighbour.
    ///
    /// A life that is over does not become a guest. Its welcome may have been on its way for long.
    fn take_guest(&mut self, record: &Record) {
        let key = record.identity.id.key();
        let lives =
            self.directory.members.of(key).is_some_and(|slot| slot.record.identity == record.identity);
        if lives && self.watch.peers.by_key(key).is_none() {
            self.watch.add_peer(&self.cx, record, false);
        }
    }

    fn on_welcome(&mut self, from: SocketAddr, frame: &Frame, observed: SocketAddr, items: &[Item]) {
        let Some(record) = self.introduced(frame, items) else { return };
        let follows = history(items);
        if self.is_foreign(from, frame, follows) {
            return;
        }
        self.hear_of_own_place(from, frame, observed);
        self.follow_lost(from, frame.from);
        if let Some(History { genesis, unknown: true }) = follows {
            self.directory.answer(&mut self.cx, from, (frame.from, frame.reads));
            if genesis.is_none() && self.directory.history.is_some() {
                // It may follow another history by the time that this answer arrives. If it follows this one, it will send
                // heartbeats, and be asked who it is.
                return;
            }
        }
        self.seeds.answered = true;
        self.on_items(from, items, false);
        if !self.is_stopped() {
            self.take_guest(record);
        }
    }

    /// Takes over the address at which others see this node, if its own has changed, and tells the sender at once: nobody else may
    /// know it yet.
    fn hear_of_own_place(&mut self, from: SocketAddr, frame: &Frame, observed: SocketAddr) {
        let (own, hearing) = (self.record().addr, self.watch.trusted().count());
        let time = (self.cx.now.boot, self.cx.config.interval);
        if let Some(addr) = self.place.hear((frame.from, observed), own, hearing, time) {
            self.directory.rewrite(&mut self.cx, |record| record.addr = addr);
            self.directory.answer(&mut self.cx, from, (frame.from, frame.reads));
        }
    }

    /// Follows a peer that is not heard to where it has just called from. Whoever is heard is followed by heartbeats, which have
    /// an order. A call may be an old copy, but then there is nothing to lose.
    fn follow_lost(&mut self, from: SocketAddr, life: Life) {
        let Some(at) = self.watch.peers.position(life) else { return };
        let peer = self.watch.peers.at(at);
        let (lost, key) = (peer.heard.is_some() && peer.opinion != Opinion::Trust, peer.key);
        if lost
            && self.watch.follow(at, from)
            && let Some(record) = self.directory.members.record(key)
        {
            self.cx.events.push(Event::AddrChanged { id: record.identity.id.clone(), addr: from });
        }
    }

    /// Tells a peer where this node sees it, if its record says otherwise: at first each time, then less and less often. Behind
    /// some networks the two always differ.
    fn tell_place(&mut self, at: usize) {
        let peer = self.watch.peers.at(at);
        let (addr, reader, key) = (peer.addr, (peer.life, peer.reads), peer.key);
        let known = self.directory.members.of(key).map(|slot| slot.record.addr.ip());
        if known.is_none_or(|ip| ip == addr.ip()) {
            peer.displaced = 0;
            return;
        }
        peer.displaced = peer.displaced.saturating_add(1);
        if peer.displaced.is_power_of_two() {
            self.directory.tell_place(&mut self.cx, addr, reader);
        }
    }

    pub(super) fn on_refused(&mut self, by: SocketAddr, frame: &Frame, reason: Refusal) {
        if frame.to != self.cx.life.tag() {
            return;
        }
        self.seeds.refused = true;
        if let Refusal::BelowFloor { highest } = reason
            && self.quorum.spared_by_floor(highest)
        {
            self.cx.counters.senseless += 1;
            if self.quorum.outlives_floor(highest) {
                // The refusing member does not know this node, and perhaps every node that could introduce it is
                // refused as well. Without this answer, both sides would stay apart for ever.
                let reader = (frame.from, frame.reads);
                self.directory.welcome(&mut self.cx, by, reader, DATAGRAM_MAX, false);
            }
            return;
        }
        if let Refusal::OtherCluster { genesis } = reason {
            return self.report_foreign(by, frame.from, genesis);
        }
        let once = reason == Refusal::NameConflict && frame.reads >= Minor::MORE;
        if once && self.course.refusers.is_new(frame.from) {
            // The call may have been an old copy. What is said to that very life is not, and it reports that.
            self.directory.answer(&mut self.cx, by, (frame.from, frame.reads));
        }
        self.hear_objection(by, reason);
    }

    /// No node talks to a dead one, so the view that records this node's end may never arrive. The objection is enough.
    fn hear_objection(&mut self, by: SocketAddr, reason: Refusal) {
        self.step_down(reason);
        self.drain_quorum();
        if self.is_leaving() && reason.highest() >= Some(self.cx.identity.incarnation) {
            // The departure is on record, and those who refuse this node have buried it.
            if self.course.is_departing() {
                self.take_leave();
            }
            return;
        }
        self.note_refusal(reason);
        self.cx.events.push(Event::Refused { by, reason });
    }

    /// Answers a node that got a heartbeat from this one and does not know the sender.
    fn on_who(&mut self, from: SocketAddr, frame: &Frame) {
        let written_to = self.watch.peers.iter().any(|peer| peer.addr == from);
        if written_to && frame.to == self.cx.life.tag() {
            self.directory.answer(&mut self.cx, from, (frame.from, frame.reads));
        }
    }

    /// Handles another node's farewell.
    fn on_leave(&mut self, from: SocketAddr, frame: &Frame, items: &[Item]) {
        let record = match items {
            [Item::Record(record)] if record.status == Status::Left => Some(record),
            _ => None,
        };
        let Some(record) = record.filter(|record| record.identity.life() == frame.from) else {
            self.cx.counters.senseless += 1;
            return;
        };
        self.learn_record(record, true);
        let version = record.version;
        self.cx.send(from, frame.from.tag(), &Head::LeaveAck { version }, &[]);
    }
}

/// Records and opinions, wherever they come from.
impl Node {
    /// Takes what a comparison has shown to be missing here. Others know it already, so it is not passed on as news. An
    /// observer's own opinions are, if they are new here.
    fn on_delta(&mut self, from: SocketAddr, frame: &Frame, items: &[Item]) {
        let Some(key) = self.watch.peers.by_life(frame.from).map(|peer| peer.key) else { return };
        for item in items {
            let own = matches!(item, Item::Opinions(opinions) if opinions.observer == key);
            self.on_items(from, std::slice::from_ref(item), own);
        }
    }

    /// Takes records and opinions from any node. If `tell` is true, what is new here is passed on as news.
    fn on_items(&mut self, from: SocketAddr, items: &[Item], tell: bool) {
        for item in items {
            match item {
                Item::Record(record) => {
                    let learnt = self.learn_record(record, tell);
                    if matches!(learnt, Learnt::Older | Learnt::Over { .. }) {
                        self.directory.answer_stale(&mut self.cx, from, record);
                    }
                }
                Item::Opinions(opinions) if opinions.observer == self.cx.key => self.learn_own(opinions),
                Item::Opinions(opinions) => {
                    if self.directory.learn_opinions(&mut self.cx, opinions, tell) {
                        self.watch.accuse(&mut self.cx, opinions);
                        self.watch.heed(&mut self.cx, opinions);
                    }
                }
                Item::Stamp(_) | Item::Want(_) | Item::Padding(_) | Item::More(_) => {}
            }
        }
    }

    pub(super) fn learn_record(&mut self, record: &Arc<Record>, tell: bool) -> Learnt {
        let key = record.identity.id.key();
        if key == self.cx.key {
            return self.learn_own_record(record);
        }
        let view = self.quorum.view().map(|view| &**view);
        if let Some(highest) = self.directory.gone_up_to(view, record) {
            return Learnt::Over { highest };
        }
        if record.status != Status::Left
            && let Some(highest) = self.directory.disks.rewound(&record.identity)
        {
            // The sender of this record did not know that the disk has gone back in time. The process may never
            // introduce itself here, so it is told now.
            let refused = Head::Refused(Refusal::Rewound { highest });
            self.cx.send(record.addr, record.identity.life().tag(), &refused, &[]);
            return Learnt::Over { highest };
        }
        let learnt = self.directory.learn(&mut self.cx, view, record);
        match &learnt {
            Learnt::New | Learnt::Reborn(_) => {
                if matches!(learnt, Learnt::New) {
                    self.reader.start_over(key);
                }
                self.watch.peers.remove(key);
                self.seeds.forget_buried(record.addr);
                self.meet_neighbours();
            }
            Learnt::Newer(before) => {
                if let Some(peer) = self.watch.peers.by_key(key) {
                    peer.update(before, record, self.cx.config.pause_max, self.cx.now.boot);
                }
            }
            Learnt::Left(_) => {
                self.watch.peers.remove(key);
                self.meet_neighbours();
            }
            Learnt::Conflict { known } => {
                self.course.report_rival(&mut self.cx, &record.identity, *known);
                return learnt;
            }
            _ => return learnt,
        }
        self.directory.pass_on(&mut self.cx, record, tell);
        learnt
    }

    /// Handles what others say about this very node: an echo, a rival, or a successor.
    fn learn_own_record(&mut self, record: &Record) -> Learnt {
        let (own, other) = (&self.cx.identity, &record.identity);
        if own.id != other.id {
            self.cx.counters.conflicts += 1;
            return Learnt::Collision;
        }
        if other.incarnation > own.incarnation {
            let incarnation = other.incarnation;
            self.cx.events.push(Event::Superseded { incarnation });
            self.course.stop(&mut self.cx, End::Superseded { incarnation });
            return Learnt::Known;
        }
        if other.incarnation < own.incarnation {
            return Learnt::Over { highest: own.incarnation };
        }
        if other.boot != own.boot {
            let known = own.boot;
            self.course.report_rival(&mut self.cx, other, known);
            return Learnt::Conflict { known };
        }
        // A leaving node's newest record is its farewell, which is not in its own table.
        if record.version > self.record().version && !self.course.is_taking_leave() {
            // Some node has a higher version than this one has given. The owner's record must become the newest again.
            self.directory.rewrite(&mut self.cx, |own| own.version = record.version);
        }
        Learnt::Known
    }

    /// Handles what others say about this node's own opinions. As with records, only the owner may have the newest
    /// version.
    fn learn_own(&mut self, opinions: &Opinions) {
        let own = self.directory.own_opinions().map(|own| own.version);
        if opinions.incarnation == self.cx.identity.incarnation && own < Some(opinions.version) {
            self.watch.exceed(opinions.version);
            self.publish_opinions();
        }
    }
}
