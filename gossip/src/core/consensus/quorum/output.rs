//! The quorum's output queue, which holds each output back until the state that it depends on is
//! persisted.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use super::message::{Message, Recipient};
use crate::core::events::event::Event;
use crate::core::types::identity::{Incarnation, Key};
use crate::core::types::view::View;

/// An output of the quorum's state machine.
#[derive(Debug, Clone, PartialEq)]
pub enum Output {
    /// A message to send.
    Send {
        /// The receiver.
        to: Recipient,
        /// The message.
        message: Message,
    },
    /// A view has been stored, and is in force now.
    Adopted {
        /// The view.
        view: Arc<View>,
        /// The view before, if there was one.
        before: Option<Arc<View>>,
        /// Whether this node's own ballot decided the view. If so, this node disseminates it.
        decided_here: bool,
    },
    /// A direct probe must be sent to a member, because the poll of its observers was inconclusive.
    Probe {
        /// The member.
        member: Key,
        /// The number of the poll, which the reply repeats.
        question: u32,
    },
    /// The low-water mark has passed this incarnation, which has ended or started too low. The node
    /// must restart above the mark.
    BelowLowWaterMark {
        /// The low-water mark of the view that has just been stored.
        low_water_mark: Incarnation,
    },
    /// An event for the user.
    Event(Event),
}

/// Outputs in order, each held back until the changes that it depends on are persisted.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Outputs {
    queue: VecDeque<(u64, Output)>,
    dropped: u64,
}

impl Outputs {
    /// The length from which messages are dropped. It bounds the memory that a hanging write costs,
    /// and is above the burst of a voter that sends a query for each of its rounds to nine voters.
    const MAX: usize = 4096;
    /// The maximum number of views that wait for a write. Beyond that, the newest two are merged
    /// into one output. Each keeps a whole view in memory, while merging hides the views in between
    /// from the user.
    const ADOPTED_MAX: usize = 64;

    /// Queues an output that may leave once `version` is persisted.
    pub fn push(&mut self, output: Output, version: u64) {
        // While a write hangs, messages may be dropped, as in a network. Decisions are never
        // dropped.
        if self.queue.len() >= Self::MAX
            && let Some(at) =
                self.queue.iter().position(|(_, output)| matches!(output, Output::Send { .. }))
        {
            self.queue.remove(at);
            self.dropped += 1;
        }
        if let Output::Adopted { view, decided_here, .. } = &output
            && self.adopted() >= Self::ADOPTED_MAX
        {
            // The merged output keeps its `before`, so the reader still sees the whole difference.
            for (known_version, known) in self.queue.iter_mut().rev() {
                if let Output::Adopted { view: known, decided_here: known_here, .. } = known {
                    *known = view.clone();
                    *known_version = version;
                    *known_here |= decided_here;
                    return;
                }
            }
        }
        self.queue.push_back((version, output));
    }

    /// The next output whose changes are persisted.
    ///
    /// A waiting output does not block others, so the expiry of a lease is reported even while a
    /// write hangs.
    pub fn pop(&mut self, written: u64) -> Option<Output> {
        let at = self.queue.iter().position(|(version, _)| *version <= written)?;
        let (_, output) = self.queue.remove(at)?;
        Some(output)
    }

    /// Drops all messages that wait for a later version than `written`.
    pub fn forget_unwritten(&mut self, written: u64) {
        self.queue.retain(|(version, output)| {
            *version <= written || !matches!(output, Output::Send { .. })
        });
    }

    /// How many outputs wait.
    pub fn len(&self) -> usize {
        self.queue.len()
    }

    /// Whether no output waits.
    pub fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }

    /// How many of the waiting outputs are views.
    pub fn adopted(&self) -> usize {
        self.queue.iter().filter(|(_, output)| matches!(output, Output::Adopted { .. })).count()
    }

    /// How many messages were dropped.
    pub fn dropped(&self) -> u64 {
        self.dropped
    }

    /// Hashes the outputs that wait for a write, as a set, since the network duplicates and
    /// reorders messages anyway.
    ///
    /// Queries are periodic and events only inform the user, so both are left out.
    pub(super) fn hash_state(&self, written: u64, into: &mut impl Hasher) {
        let mut waiting = std::collections::BTreeSet::new();
        for (version, output) in &self.queue {
            let mut hasher = std::hash::DefaultHasher::new();
            version.saturating_sub(written).hash(&mut hasher);
            match output {
                Output::Send {
                    message: Message::Query { .. } | Message::ObserverPoll { .. },
                    ..
                } => {
                    continue;
                }
                Output::Send { to, message } => (to, message).hash(&mut hasher),
                Output::Adopted { view, .. } => view.epoch.hash(&mut hasher),
                Output::Probe { .. } | Output::BelowLowWaterMark { .. } | Output::Event(_) => {
                    continue;
                }
            }
            waiting.insert(hasher.finish());
        }
        waiting.hash(into);
    }
}
