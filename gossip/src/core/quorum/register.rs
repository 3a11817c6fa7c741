//! What the quorum asks of consensus: a compare-and-swap on the epoch, and nothing more.
//!
//! Lives here: the one trait through which the rest of the protocol sees consensus, and how [`Paxos`] fulfils it.

use std::borrow::Cow;
use std::fmt::Debug;
use std::time::Duration;

use super::hard_state::Journal;
use super::message::{Message, Recipient};
use super::output::{Output, Outputs};
use crate::core::chain::{Delta, View};
use crate::core::identity::{Incarnation, StorageId};
use crate::core::paxos::{Paxos, RegisterMessage, Turn};
use crate::core::rng::Rng;

/// An engine that decides, for each view, the one delta that follows it.
///
/// An engine must never let two deltas follow one view. Only voters use it. It is told of each newly stored view, and
/// what it knew about earlier ones is void from then on.
pub trait Register: Debug {
    /// Starts anew, because another view has been stored.
    fn rebase(&mut self, now: Duration);

    /// Tries to make `delta` follow the stored view. Returns the delta that does follow it, if that is known at once.
    fn propose(&mut self, desk: &mut Desk<'_>, delta: Delta) -> Option<Delta>;

    /// Takes a message about the stored view, sent by another voter's engine or by this one. Returns the delta that
    /// follows the view, if that is known now.
    fn handle_message(
        &mut self,
        desk: &mut Desk<'_>,
        from: StorageId,
        message: &RegisterMessage,
    ) -> Option<Delta>;

    /// Lets time pass. Returns the delta that follows the stored view, if that is known now.
    fn handle_timeout(&mut self, desk: &mut Desk<'_>) -> Option<Delta>;

    /// When the engine wants [`handle_timeout`](Self::handle_timeout) to be called.
    fn poll_timeout(&self) -> Option<Duration>;

    /// Whether the engine is trying to decide something, or is waiting before it tries again.
    fn is_busy(&self, now: Duration) -> bool;
}

/// What an engine may use during a call.
#[derive(Debug)]
pub struct Desk<'a> {
    /// The time, on the clock that timers use.
    pub now: Duration,
    /// The view that this voter has stored. The next one is to follow it.
    pub view: &'a View,
    /// The fingerprint of that view.
    pub hash: u64,
    /// The disk of this voter.
    pub own: StorageId,
    /// The incarnation of this voter's present life.
    pub incarnation: Incarnation,
    /// The durable state. Changes to it are on the disk before anything that depends on them leaves.
    pub journal: &'a mut Journal,
    /// The queue for messages to others.
    pub outputs: &'a mut Outputs,
    /// Randomness for the back-off.
    pub rng: &'a mut Rng,
}

impl Desk<'_> {
    /// Gives the embedded engine its turn: it sees the ballots, and its messages wait until those are on the disk.
    fn turn<T>(&mut self, act: impl FnOnce(&mut Turn<'_>) -> T) -> T {
        let mut turn = Turn {
            now: self.now,
            view: self.view,
            own: self.own,
            incarnation: self.incarnation,
            ballots: Cow::Borrowed(self.journal.ballots()),
            messages: Vec::new(),
            rng: self.rng,
        };
        let result = act(&mut turn);
        let Turn { ballots, messages, .. } = turn;
        if let Cow::Owned(ballots) = ballots {
            self.journal.change(|durable| durable.ballots = ballots);
        }
        for (to, message) in messages {
            let message = Message::Register { base: self.view.epoch, hash: self.hash, message };
            self.outputs.push(Output::Send { to: Recipient::Voter(to), message }, self.journal.version());
        }
        result
    }
}

impl Register for Paxos {
    fn rebase(&mut self, now: Duration) {
        self.start_over(now);
    }

    fn propose(&mut self, desk: &mut Desk<'_>, delta: Delta) -> Option<Delta> {
        desk.turn(|turn| self.try_for(turn, delta));
        None
    }

    fn handle_message(
        &mut self,
        desk: &mut Desk<'_>,
        from: StorageId,
        message: &RegisterMessage,
    ) -> Option<Delta> {
        desk.turn(|turn| self.hear(turn, from, message))
    }

    fn handle_timeout(&mut self, desk: &mut Desk<'_>) -> Option<Delta> {
        desk.turn(|turn| self.wake(turn));
        None
    }

    fn poll_timeout(&self) -> Option<Duration> {
        self.due()
    }

    fn is_busy(&self, now: Duration) -> bool {
        self.is_trying(now)
    }
}
