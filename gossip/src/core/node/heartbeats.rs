//! What a heartbeat means for the rooms. This path must not allocate.

use std::net::SocketAddr;

use super::Node;
use crate::core::detection::{is_same_place, written_after};
use crate::core::events::event::{Event, Refusal};
use crate::core::types::identity::Life;
use crate::wire::{Frame, Head, Heartbeat, Item, Minor, More, Survey};

impl Node {
    pub(super) fn on_heartbeat(&mut self, from: SocketAddr, frame: &Frame, beat: &Heartbeat, items: &[Item]) {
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
        self.watch.pass_check(&self.cx, key);
        if self.watch.on_sign_of_life(&mut self.cx, at) {
            self.mark_reachable(key, from);
            self.publish_opinions();
            self.run_quorum();
        }
        // Choosing new neighbours may have moved the peer.
        if let Some((survey, at)) =
            beat.survey.as_ref().and_then(|survey| Some((survey, self.watch.peers.position(frame.from)?)))
        {
            self.on_survey(at, survey);
        }
        if !items.is_empty() {
            self.on_items(from, items, true);
            self.on_hints(items);
            for item in items {
                if let Item::More(More::Reachability(report)) = item {
                    self.on_reachability(frame.from, *report, true);
                }
            }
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
        let members = self.directory.members.table_for(peer.reads);
        if survey.digest.0 == members.digest() {
            peer.differs = None;
            self.become_ready();
            return;
        }
        let since = *peer.differs.get_or_insert(self.cx.now.boot);
        let to = (peer.addr, peer.life.tag());
        let state = (self.seeds.ready, self.directory.news.is_flood());
        self.directory.sync.on_difference(&mut self.cx, members, to, since, state);
    }

    /// Makes a known member a guest if it is no longer a peer and sends from its known address. Either too many of its
    /// heartbeats were lost, or the two nodes differ about who is whose neighbour. There is no need to ask the sender
    /// who it is, and the answer could be lost too.
    fn meet_again(&mut self, from: SocketAddr, life: Life, beat: &Heartbeat) -> Option<usize> {
        let key = self.directory.members.by_life(life).filter(|_| !beat.returning && !self.is_stopped())?;
        let record = self.directory.members.listed(key).map(|slot| &slot.record);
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
