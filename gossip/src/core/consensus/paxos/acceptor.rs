//! The acceptor of single-decree Paxos (Lamport, *Paxos Made Simple*, 2001, §2.2).

use serde::{Deserialize, Serialize};

use super::ballot::{Ballot, RegisterMessage};
use crate::core::types::view::Delta;

/// The acceptor's state: what a voter has promised and accepted for the view after its stored one.
///
/// It is written atomically before any reply is sent (P1), and cleared only by the write that
/// stores the next view (P2).
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Acceptor {
    /// The highest ballot promised. Lower ballots are rejected.
    pub promised: Option<Ballot>,
    /// The highest ballot accepted so far, and its value.
    pub accepted: Option<(Ballot, Delta)>,
}

impl Acceptor {
    /// Handles `Prepare` (phase 1). It repeats a promise for the same ballot, since the first reply
    /// may have been lost.
    pub fn prepare(&mut self, ballot: Ballot) -> RegisterMessage {
        if let Some(promised) = self.promised
            && promised > ballot
        {
            return RegisterMessage::Nack { ballot, promised };
        }
        self.promised = Some(ballot);
        RegisterMessage::Promise { ballot, accepted: self.accepted.clone() }
    }

    /// Handles `Accept` (phase 2).
    pub fn accept(&mut self, ballot: Ballot, delta: &Delta) -> RegisterMessage {
        if let Some(promised) = self.promised
            && promised > ballot
        {
            return RegisterMessage::Nack { ballot, promised };
        }
        if let Some((accepted_in, other)) = &self.accepted
            && *accepted_in == ballot
            && other != delta
        {
            // The proposer has violated the rule of one value per ballot (P1).
            return RegisterMessage::Nack { ballot, promised: ballot };
        }
        self.promised = Some(ballot);
        self.accepted = Some((ballot, delta.clone()));
        RegisterMessage::Accepted { ballot }
    }
}
