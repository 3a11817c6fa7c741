//! Learning what has been decided: step by step, or as a whole view when too far behind.

mod state;

use std::sync::Arc;
use std::time::Duration;

pub(crate) use self::state::*;
use crate::core::chain::{Delta, Epoch, View};
use crate::core::event::Event;
use crate::core::identity::{Identity, Incarnation};
use crate::core::quorum::machine::Quorum;
use crate::core::quorum::message::{Message, Recipient};
use crate::core::quorum::output::Output;
use crate::core::quorum::register::Register;
use crate::core::standing::Standing;
use crate::hash;
use crate::wire::{self, Bytes, Minor};

/// Learning.
impl<R: Register> Quorum<R> {
    /// Takes the epoch that another node has shown. If there is one, a history exists, and this node founds none.
    pub fn hear_of_history(&mut self, epoch: Option<Epoch>) {
        self.bootstrap.begun |= epoch.is_some();
    }

    /// Takes the epoch that a neighbour says it has stored, and asks for what is missing here.
    pub fn handle_epoch(&mut self, from: Recipient, epoch: Option<Epoch>) {
        self.hear_of_history(epoch);
        if epoch > self.journal.newest_epoch() {
            self.fetch(from);
        }
    }

    /// Asks the voters in turn for new views, as a node that has no neighbours to tell it. When thousands die, it would soon have missed
    /// so many that it could not know whether its own life has ended in one of them.
    pub(crate) fn follow_voters(&mut self, turn: u64) {
        let Some(voters) = self.view().map(|view| &view.electorate.voters) else { return };
        let voter = voters.keys().nth(turn as usize % voters.len().max(1)).copied();
        if let Some(voter) = voter {
            // Nobody knows whether there is anything new, so this must not keep back a question to somebody who has shown that.
            let not_before = std::mem::take(&mut self.catchup.not_before);
            self.fetch(Recipient::Voter(voter));
            self.catchup.not_before = not_before;
        }
    }

    /// Asks for missing views, unless this node has only just asked.
    pub(crate) fn fetch(&mut self, from: Recipient) {
        let now = self.now.boot;
        if now >= self.catchup.not_before && !self.outdated {
            self.catchup.not_before = now + self.settings.ballot_timeout / 2;
            let reading = self.catchup.reading.as_ref();
            let snapshot = reading.map(|reading| (reading.epoch, reading.bytes.len() as u32));
            let after = self.journal.newest_epoch();
            self.send(from, Message::Fetch { after, snapshot });
        }
    }

    pub(crate) fn on_decided(&mut self, from: Recipient, epoch: Epoch, before: u64, delta: &Delta) {
        let known = self.journal.newest_epoch();
        match known {
            Some(known) if epoch <= known => {}
            Some(known) if epoch == known.next() => {
                if before != self.newest_hash {
                    // This step belongs to another history, or is damaged.
                    self.refused += 1;
                    return;
                }
                self.catchup.not_before = Duration::ZERO;
                self.learn(delta, false);
            }
            _ => self.fetch(from),
        }
    }

    /// Takes in a decision about the newest view.
    pub(crate) fn learn(&mut self, delta: &Delta, decided_here: bool) {
        let Some(newest) = self.journal.newest().view.clone() else { return };
        let Ok(view) = newest.after(delta) else {
            // What was decided can always follow. If it seems not to, the view here must be damaged.
            self.refused += 1;
            return;
        };
        if view.level() > Minor::OURS {
            self.mark_outdated();
            return;
        }
        let step = Step { epoch: view.epoch, before: self.newest_hash, delta: delta.clone() };
        if self.catchup.steps.len() >= Catchup::STEPS_MAX {
            self.catchup.steps.pop_front();
        }
        self.catchup.steps.push_back(step);
        self.adopt(view, Some(newest), decided_here);
    }

    /// Stays at the present view, since this release cannot follow the next one.
    fn mark_outdated(&mut self) {
        if !std::mem::replace(&mut self.outdated, true) {
            self.catchup.reading = None;
            self.emit(Event::Outdated { id: self.identity.id.clone(), reads: Minor::OURS });
        }
    }

    /// Hands a view to the disk. It is in force once it is written.
    fn adopt(&mut self, view: Arc<View>, known: Option<Arc<View>>, decided_here: bool) {
        self.newest_hash = view.hash();
        self.note_own_eviction(&view);
        self.catchup.reading = None;
        (self.catchup.sought_until, self.catchup.spared_until) = (None, None);
        let before = self.journal.view().cloned();
        self.journal.change(|durable| {
            durable.vouch_for_max = durable.vouch_for_max.max(Some(view.vouch_for.at(Minor::FIRST)));
            durable.ballots = Default::default();
            durable.view = Some(view.clone());
        });
        let output = Output::Adopted { view, before: known, decided_here };
        self.outputs.push(output, self.journal.version());
        self.on_stored(before.as_deref());
    }

    /// If another view is stored than `before`, does what follows from that.
    pub(crate) fn on_stored(&mut self, before: Option<&View>) {
        let Some(view) = self.view().cloned() else { return };
        if before.map(|before| before.epoch) == Some(view.epoch) {
            return;
        }
        let newest = self.journal.newest_epoch() == Some(view.epoch);
        self.hash = if newest { self.newest_hash } else { view.hash() };
        self.apply_own_eviction(&view);
        self.note_floor(before, &view);
        self.vouched.adopt(&view);
        self.register.rebase(self.now.boot);
        if before.is_none_or(|before| before.gone != view.gone) {
            // A life has ended, so evictions are making progress: the first voter gets its time again for the rest.
            // Other views do not restart that wait, or a death that the first voter cannot propose would wait behind
            // leases.
            self.cases.unripe();
        }
        if before.is_none_or(|before| before.suspended != view.suspended) {
            self.cases.gathering = None;
        }
        self.requests.waiters.adopt(before, &view, self.now.boot);
        self.cases.start_over(before, &view, self.now.boot);
        self.inquiries.start_over(before, &view);
        self.on_electorate(before, &view);
        self.update_standing();
        self.settle_leases(&view);
    }

    /// Whether this node has all steps from `shown` to `until`, and none of them ends the life `whom`.
    pub(crate) fn is_spared_since(&self, shown: Epoch, whom: &Identity, until: Epoch) -> bool {
        let mut since = self.catchup.steps.iter().filter(|step| step.epoch > shown && step.epoch <= until);
        let known = since.clone().next().is_some_and(|first| first.epoch == shown.next());
        known && !since.any(|step| step.delta.ends(whom))
    }
}

/// Serving.
impl<R: Register> Quorum<R> {
    pub(crate) fn on_fetch(&mut self, to: Recipient, after: Option<Epoch>, snapshot: Option<(Epoch, u32)>) {
        let Some(view) = self.view().cloned() else { return };
        let serving = self.catchup.serving.as_ref().map(|serving| serving.epoch);
        match snapshot {
            Some((epoch, at)) if Some(epoch) == serving && Some(epoch) > after => {
                self.send_part(to, &view, after, at);
            }
            _ => self.serve(to, after),
        }
    }

    /// Sends what follows the view `after`: the next steps, or the first part of a snapshot.
    pub(crate) fn serve(&mut self, to: Recipient, after: Option<Epoch>) {
        let Some(view) = self.view().cloned() else { return };
        if after >= Some(view.epoch) {
            return;
        }
        let next = after.map(Epoch::next);
        let steps: Vec<Step> = self
            .catchup
            .steps
            .iter()
            .filter(|step| Some(step.epoch) >= next && step.epoch <= view.epoch)
            .take(Catchup::ANSWER_MAX)
            .cloned()
            .collect();
        if next.is_none() || steps.first().map(|step| step.epoch) != next {
            self.send_part(to, &view, after, 0);
            return;
        }
        for Step { epoch, before, delta } in steps {
            self.send(to, Message::Decided { epoch, before, delta });
        }
    }

    /// The newest step, for nodes that have the view before it.
    pub fn newest_step(&self) -> Option<Message> {
        let step = self.catchup.steps.back()?;
        let Step { epoch, before, delta } = step.clone();
        Some(Message::Decided { epoch, before, delta })
    }

    /// Sends a part of a snapshot to a node whose newest view is `after`.
    fn send_part(&mut self, to: Recipient, view: &View, after: Option<Epoch>, at: u32) {
        let now = self.now.boot;
        // A new reader gets a recent snapshot, so that the steps kept here lead on from it. A snapshot that is being
        // read stays the same to its end; otherwise nobody could finish it while views come quickly.
        let near =
            |s: &Upload| view.epoch.get().saturating_sub(s.epoch.get()) < Catchup::STEPS_MAX as u64 / 2;
        // A new reader also needs a later view than it has.
        let helps = |s: &Upload| at != 0 || near(s) && Some(s.epoch) > after;
        let good = |s: &Upload| now < s.until && helps(s);
        if !self.catchup.serving.as_ref().is_some_and(good) {
            let whole = wire::pack(view);
            self.catchup.serving = Some(Upload { epoch: view.epoch, hash: self.hash, whole, until: now });
        }
        let Some(serving) = &mut self.catchup.serving else { return };
        serving.until = now + Catchup::SERVED_FOR;
        let Some(rest) = serving.whole.get(at as usize..).filter(|rest| !rest.is_empty()) else { return };
        let (epoch, hash, len) = (serving.epoch, serving.hash, serving.whole.len() as u32);
        let part = Bytes::of(rest);
        self.send(to, Message::Snapshot { epoch, hash, len, at, part });
    }

    pub(crate) fn on_snapshot(
        &mut self,
        from: Recipient,
        epoch: Epoch,
        hash: u64,
        (len, at): (u32, u32),
        part: &Bytes,
    ) {
        if Some(epoch) <= self.journal.newest_epoch() || len > Catchup::SNAPSHOT_MAX {
            return;
        }
        let now = self.now.boot;
        let fits =
            |r: &Download| (r.epoch, r.hash, r.len) == (epoch, hash, len) && r.bytes.len() as u32 == at;
        let mut reading = match self.catchup.reading.take() {
            Some(reading) if fits(&reading) => reading,
            // Do not begin another snapshot while this one makes progress: several nodes may serve different ones, and
            // answers may cross.
            Some(reading)
                if at != 0
                    || (reading.epoch, reading.hash) == (epoch, hash)
                    || now < reading.grew + Catchup::STUCK_AFTER * self.settings.ballot_timeout =>
            {
                self.catchup.reading = Some(reading);
                return;
            }
            _ if at == 0 => Download { epoch, hash, len, bytes: Vec::new(), grew: now },
            _ => return,
        };
        reading.bytes.extend_from_slice(part.get());
        reading.grew = now;
        let complete = reading.bytes.len() as u32 >= len;
        if !complete {
            self.catchup.reading = Some(reading);
            self.catchup.not_before = Duration::ZERO;
            self.fetch(from);
            return;
        }
        self.verify_snapshot(&reading);
    }

    /// Whether the skipped views may still be learnt step by step. A node that has just started can serve only whole
    /// views, but others may have the steps.
    fn hopes_for_steps(&mut self, view: &View, known: Option<&View>) -> bool {
        let near =
            known.is_some_and(|known| view.epoch.get() - known.epoch.get() <= Catchup::STEPS_MAX as u64);
        let until = self.now.boot + Catchup::STEPS_SOUGHT_FOR * self.settings.ballot_timeout;
        near && self.now.boot < *self.catchup.sought_until.get_or_insert(until)
    }

    /// Whether this node still waits for steps that a refusing member may already have.
    fn waits_for_floor(&mut self) -> bool {
        let until = self.now.boot + Catchup::STEPS_SOUGHT_FOR * self.settings.ballot_timeout;
        self.now.boot < *self.catchup.spared_until.get_or_insert(until)
    }

    /// Whether this life ignores a refusal as being below `floor`.
    ///
    /// It does if it has outlived that floor. If it has yet to see the floor, it also does so for a while, provided
    /// that it is in quorum or was once above a floor: the refusing member may be a few steps ahead, and know hardly
    /// anybody. Waiting loses nothing. In quorum, this life cannot be dead (S4); otherwise nobody vouches for it, and
    /// it may do nothing.
    pub fn spared_by_floor(&mut self, floor: Incarnation) -> bool {
        let unseen = self.view().is_some_and(|view| view.floor < Some(floor));
        let waits = match self.standing() {
            Standing::InQuorum => true,
            Standing::Unvoted => self.above_floor && !self.ended && !self.below_floor,
            _ => false,
        };
        self.outlives_floor(floor) || (unseen && waits && self.waits_for_floor())
    }

    /// Checks a complete snapshot, and takes it in.
    fn verify_snapshot(&mut self, reading: &Download) {
        let whole: Option<View> = wire::unpack(&reading.bytes).ok();
        // What is whole and cannot be read is no damage: a later release has written it.
        let readable = whole.as_ref().is_some_and(|view| view.level() <= Minor::OURS);
        if !readable && hash::bytes(&reading.bytes) == reading.hash {
            self.mark_outdated();
            return;
        }
        let sound = |view: &View| {
            // A founder follows only the history of the list that it has agreed to, unless that list is void (I1).
            let known = self.journal.newest().view.as_ref().map(|known| known.genesis);
            let genesis = known.or_else(|| self.promised());
            let known = genesis.is_none_or(|genesis| genesis == view.genesis);
            view.epoch == reading.epoch && view.hash() == reading.hash && known
        };
        let Some(view) = whole.filter(sound) else {
            self.refused += 1;
            return;
        };
        let known = self.journal.newest().view.clone();
        let floor_before = known.as_ref().and_then(|view| view.floor);
        let risen =
            view.floor.filter(|&floor| Some(floor) > floor_before && floor >= self.identity.incarnation);
        if risen.is_some() && self.hopes_for_steps(&view, known.as_deref()) {
            return;
        }
        let unvoted = risen.is_some() && self.on_floor_passed_unseen();
        self.catchup.steps.clear();
        self.adopt(Arc::new(view), known, false);
        if let Some(floor) = risen.filter(|_| unvoted) {
            self.outputs.push(Output::BelowFloor { floor }, self.journal.version());
        }
    }
}
