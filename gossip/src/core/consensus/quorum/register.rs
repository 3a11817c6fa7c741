//! The interface to consensus, which is a compare-and-swap on the epoch, and its implementation by
//! [`Paxos`].

use std::borrow::Cow;
use std::fmt::Debug;
use std::time::Duration;

use super::hard_state::HardState;
use super::message::{Message, Recipient};
use super::output::{Output, Outputs};
use crate::core::consensus::paxos::{Paxos, PaxosContext, RegisterMessage, Round};
use crate::core::context::rng::Rng;
use crate::core::types::identity::{Incarnation, StorageId};
use crate::core::types::view::{Delta, View};

/// A consensus engine, which decides the one delta that follows each view.
///
/// An engine must never let two deltas follow one view. Only voters run it. The quorum notifies it
/// of each newly stored view, which invalidates its state about earlier views.
pub trait Register: Debug {
    /// Resets the engine, because another view has been stored.
    fn rebase(&mut self, now: Duration);

    /// Tries to make `delta` follow the stored view. Returns the delta that does follow it, if that
    /// is known at once.
    fn propose(&mut self, cx: &mut RegisterContext<'_>, delta: Delta) -> Option<Delta>;

    /// Handles a message about the stored view from another voter's engine or from this one.
    /// Returns the delta that follows the view, if it is now known.
    fn handle_message(
        &mut self,
        cx: &mut RegisterContext<'_>,
        from: StorageId,
        message: &RegisterMessage,
    ) -> Option<Delta>;

    /// Handles timers. Returns the delta that follows the stored view, if it is now known.
    fn handle_timeout(&mut self, cx: &mut RegisterContext<'_>) -> Option<Delta>;

    /// When the engine wants [`handle_timeout`](Self::handle_timeout) to be called.
    fn poll_timeout(&self) -> Option<Duration>;

    /// Whether the engine has a proposal in progress, or is backing off before a retry.
    fn is_busy(&self, now: Duration) -> bool;

    /// Tells the engine how long this voter's writes take, so that it can wait for other voters
    /// accordingly.
    fn set_write_time(&mut self, _length: Duration) {}

    /// Tells the engine to stop waiting for the voter that has its promise, as that one hears no
    /// reply.
    fn stop_yielding(&mut self) {}
}

/// The context of one call to a [`Register`].
#[derive(Debug)]
pub struct RegisterContext<'a> {
    /// The time, on the clock that timers use.
    pub now: Duration,
    /// The view that this voter has stored. The next one is to follow it.
    pub view: &'a View,
    /// The hash of that view.
    pub hash: u64,
    /// The storage id of this voter.
    pub own: StorageId,
    /// The current incarnation of this voter.
    pub incarnation: Incarnation,
    /// The hard state. A change is persisted before any message that depends on it is sent.
    pub hard_state: &'a mut HardState,
    /// The queue for messages to others.
    pub outputs: &'a mut Outputs,
    /// Randomness for the back-off.
    pub rng: &'a mut Rng,
}

impl RegisterContext<'_> {
    /// Runs one step of the embedded engine. Its votes are held back until its ballots are
    /// persisted.
    fn with_context<T>(&mut self, act: impl FnOnce(&mut PaxosContext<'_>) -> T) -> T {
        let mut cx = PaxosContext {
            now: self.now,
            view: self.view,
            own: self.own,
            incarnation: self.incarnation,
            ballots: Cow::Borrowed(self.hard_state.acceptor()),
            messages: Vec::new(),
            rng: self.rng,
        };
        let result = act(&mut cx);
        let PaxosContext { ballots, messages, .. } = cx;
        // The change comes first, so that the messages below wait for its write (P1).
        if let Cow::Owned(ballots) = ballots {
            self.hard_state.change(|durable| durable.acceptor = ballots);
        }
        for (to, message) in messages {
            // A request promises nothing, except that round 0 is never used again (P6).
            let version = match &message {
                RegisterMessage::Prepare { ballot } | RegisterMessage::Accept { ballot, .. }
                    if ballot.round > Round::default() =>
                {
                    0
                }
                _ => self.hard_state.version(),
            };
            let message = Message::Register { base: self.view.epoch, hash: self.hash, message };
            self.outputs.push(Output::Send { to: Recipient::Voter(to), message }, version);
        }
        result
    }
}

impl Register for Paxos {
    fn rebase(&mut self, now: Duration) {
        self.reset(now);
    }

    fn propose(&mut self, cx: &mut RegisterContext<'_>, delta: Delta) -> Option<Delta> {
        cx.with_context(|cx| self.try_propose(cx, delta));
        None
    }

    fn handle_message(
        &mut self,
        cx: &mut RegisterContext<'_>,
        from: StorageId,
        message: &RegisterMessage,
    ) -> Option<Delta> {
        cx.with_context(|cx| self.on_message(cx, from, message))
    }

    fn handle_timeout(&mut self, cx: &mut RegisterContext<'_>) -> Option<Delta> {
        cx.with_context(|cx| self.on_timeout(cx));
        None
    }

    fn poll_timeout(&self) -> Option<Duration> {
        self.next_timeout()
    }

    fn is_busy(&self, now: Duration) -> bool {
        self.in_progress(now)
    }

    fn set_write_time(&mut self, length: Duration) {
        self.note_write_time(length);
    }

    fn stop_yielding(&mut self) {
        self.note_deaf_rival();
    }
}
