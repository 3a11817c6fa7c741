//! What all releases from 0.3.0 on have: the store, ICMP, exit notices, forgetting and key/value
//! state. This file is compiled once for each of them.

use std::net::SocketAddr;
use std::time::Duration;

use today::core::{Now, Setup};
use today::member::SuspicionReason;
use today::store::{StoreReply, StoreRequest, Version};
use today::wire::ExitNotice;
use today::{Event, NodeId};

use super::{Old, released, translate};
use crate::state::{Batch, Snapshot, implement_for_release};

implement_for_release!(released);

impl Old {
    pub fn with_store(now: Now, setup: &Setup, previous: Option<&Self>) -> Self {
        let previous = previous.map(|old| &old.node);
        let node = released::core::Node::with_store(
            translate::now(now),
            translate::setup(setup),
            previous,
        );
        Self::of(node, setup)
    }

    pub fn poll_store(&mut self) -> Option<StoreRequest> {
        use released::store::StoreRequest as Of;
        Some(match self.node.poll_store()? {
            Of::Read => StoreRequest::Read,
            Of::Swap { expected, record } => StoreRequest::Swap {
                expected: expected.map(|it| Version::new(it.as_str())),
                record,
            },
            other => panic!("this release has no {other:?}"),
        })
    }

    pub fn handle_store(&mut self, now: Now, reply: StoreReply) {
        use released::store::{StoreError, StoreReply as To};
        let version = |of: Version| released::store::Version::new(of.as_str());
        let reply = match reply {
            StoreReply::Read(found) => To::Read(found.map(|(of, record)| (version(of), record))),
            StoreReply::Swapped(of) => To::Swapped(of.map(version)),
            StoreReply::Failed(error) => To::Failed(StoreError::new(error)),
            other => panic!("this release has no {other:?}"),
        };
        self.act(|node| node.handle_store(translate::now(now), reply));
    }

    pub fn handle_port_unreachable(&mut self, now: Now, to: SocketAddr, sent: Duration) {
        self.act(|node| node.handle_port_unreachable(translate::now(now), to, sent));
    }

    pub fn exit_recipients(&self) -> impl Iterator<Item = SocketAddr> {
        self.node.exit_recipients()
    }

    pub fn handle_exit(&mut self, now: Now, notice: &ExitNotice) {
        let notice = released::wire::ExitNotice::new(
            translate::released(&notice.process),
            notice.frees_leases,
        );
        self.act(|node| node.handle_exit(translate::now(now), &notice));
    }

    pub fn forget(&mut self, now: Now, id: &NodeId) -> Result<(), String> {
        self.command(|node| node.forget(translate::now(now), &translate::released(id)))
    }

    pub fn write_state(&mut self, now: Now, batch: &Batch) -> Result<u64, String> {
        self.command(|node| node.write_state(translate::now(now), &batch.into()))
    }

    pub fn state(&self) -> Option<&Snapshot> {
        Some(self.node.state()?)
    }

    /// The next incarnation, which takes this one's key/value state, and its vote in a store.
    #[allow(dead_code, reason = "from 0.5.0 on, the core does this")]
    pub(super) fn successor(&mut self, now: Now, setup: &Setup) -> Self {
        let mut next = match self.node.store_status(translate::now(now)) {
            Some(_) => Self::with_store(now, setup, Some(self)),
            None => Self::new(now, setup),
        };
        next.act(|node| node.inherit_state(&mut self.node));
        next
    }
}

/// The events that the checkers of S8 and L6 need to follow a suspicion.
pub(super) fn event(of: &released::Event) -> Option<Event> {
    use translate::today;
    Some(match of {
        released::Event::SuspicionReason { observer, target, incarnation, reason } => {
            Event::SuspicionReason {
                observer: today(observer),
                target: today(target),
                incarnation: today(incarnation),
                reason: match reason {
                    released::SuspicionReason::Refused => SuspicionReason::Refused,
                    released::SuspicionReason::Exited => SuspicionReason::Exited,
                    _ => SuspicionReason::Silence,
                },
            }
        }
        released::Event::Unobserved { id, incarnation } => {
            Event::Unobserved { id: today(id), incarnation: today(incarnation) }
        }
        released::Event::Joined { id, incarnation, addr } => {
            Event::Joined { id: today(id), incarnation: today(incarnation), addr: *addr }
        }
        _ => return None,
    })
}
