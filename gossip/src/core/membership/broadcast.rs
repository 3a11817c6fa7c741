//! Best-effort broadcast of small application messages, without acknowledgement, repair or storage.
//!
//! A node forwards each new message on its next heartbeats, once to each peer, or more often if it has few peers. Each
//! member is thus offered several copies, and accepts the first.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use super::members::Members;
use crate::core::types::identity::{InstanceId, Key};
use crate::input_error::BroadcastError;
use crate::wire::{Encoder, Hint, Item, More};

/// The minimum number of copies that a node sends of each message.
const COPIES_MIN: usize = 8;
/// Beyond this many queued messages, the one sent most often is dropped.
const QUEUED_MAX: usize = 64;
const TTL_INTERVALS: u32 = 20;
/// How many messages a node may originate in [`RATE_WINDOW`].
pub(crate) const RATE_MAX: usize = 8;
const RATE_WINDOW: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, Default)]
pub(crate) struct Broadcasts {
    /// Oldest first.
    queued: VecDeque<Queued>,
    seen: BTreeMap<Key, SeenWindow>,
    /// How many messages this incarnation has originated.
    pub(crate) count: u32,
    sent_at: VecDeque<Duration>,
}

#[derive(Debug, Clone)]
struct Queued {
    item: Item,
    transmits: usize,
    since: Duration,
}

/// The messages received from one member: the highest number, and a bitmap of the 64 before it.
#[derive(Debug, Clone, Copy)]
struct SeenWindow {
    instance: InstanceId,
    highest: u32,
    before: u64,
}

impl Broadcasts {
    pub(crate) fn originate(
        &mut self,
        now: Duration,
        instance: InstanceId,
        topic: &str,
        body: &[u8],
    ) -> Result<(), BroadcastError> {
        while self.sent_at.front().is_some_and(|&then| now >= then + RATE_WINDOW) {
            self.sent_at.pop_front();
        }
        let message = Hint::new(instance, self.count, topic, body)?;
        if self.sent_at.len() >= RATE_MAX {
            return Err(BroadcastError::Rate { max: RATE_MAX });
        }
        self.sent_at.push_back(now);
        self.count = self.count.wrapping_add(1);
        self.disseminate(now, message);
        Ok(())
    }

    /// Handles a message that the member `from` originated. Returns whether it is new.
    pub(crate) fn on_message(&mut self, now: Duration, from: Key, message: &Hint, members: &Members) -> bool {
        if self.seen.len() > 64 + 2 * members.len() {
            // Forget former members. If one returns in the same incarnation, its old messages have expired by then.
            self.seen.retain(|key, _| members.of(*key).is_some());
        }
        let (instance, number) = (message.instance_id(), message.number());
        let known = self.seen.get(&from).filter(|seen| seen.instance == instance);
        let seen = match known {
            None => SeenWindow { instance, highest: number, before: 0 },
            Some(seen) => match seen.with(number) {
                Some(seen) => seen,
                None => return false,
            },
        };
        self.seen.insert(from, seen);
        self.disseminate(now, message.clone());
        true
    }

    fn disseminate(&mut self, now: Duration, message: Hint) {
        if self.queued.len() >= QUEUED_MAX {
            let entries = self.queued.iter().enumerate();
            let most = entries.max_by_key(|(at, queued)| (queued.transmits, std::cmp::Reverse(*at)));
            if let Some((at, _)) = most {
                self.queued.remove(at);
            }
        }
        self.queued.push_back(Queued { item: Item::More(More::Hint(message)), transmits: 0, since: now });
    }

    /// Whether any message is queued.
    pub(crate) fn has_queued(&self) -> bool {
        !self.queued.is_empty()
    }

    /// Adds messages to the heartbeat for one of `peers` peers. Each message goes to all peers equally often. It
    /// expires after [`TTL_INTERVALS`], so that a partitioned node does not receive it hours later.
    pub(crate) fn fill(
        &mut self,
        to: &mut Encoder<'_>,
        (now, interval): (Duration, Duration),
        peers: impl FnOnce() -> usize,
    ) {
        if self.queued.is_empty() {
            return;
        }
        self.queued.retain(|queued| now < queued.since + TTL_INTERVALS * interval);
        let peers = peers();
        let copies = peers * COPIES_MIN.div_ceil(peers.max(1));
        for queued in &mut self.queued {
            // Continue after a message that does not fit: a smaller one may.
            queued.transmits += usize::from(to.push(&queued.item));
        }
        self.queued.retain(|queued| queued.transmits < copies);
    }
}

impl SeenWindow {
    /// The window with `number` added. `None` if that is a duplicate, or too old to tell.
    fn with(self, number: u32) -> Option<Self> {
        let ahead = number.wrapping_sub(self.highest);
        if ahead == 0 {
            return None;
        }
        if ahead < 1 << 31 {
            // The previous highest number moves into the bitmap.
            let before = self.before.checked_shl(ahead).unwrap_or(0);
            let previous = 1_u64.checked_shl(ahead - 1).unwrap_or(0);
            return Some(Self { highest: number, before: before | previous, ..self });
        }
        let bit = 1_u64.checked_shl(self.highest.wrapping_sub(number) - 1)?;
        (self.before & bit == 0).then_some(Self { before: self.before | bit, ..self })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn message(number: u32) -> Hint {
        Hint::new(InstanceId(1), number, "cache", b"drop 7").expect("short enough")
    }

    #[test]
    fn each_message_is_accepted_once_in_any_order() {
        let (mut broadcasts, members, key) = (Broadcasts::default(), Members::new(100), Key(5));
        let mut hear = |number| broadcasts.on_message(Duration::ZERO, key, &message(number), &members);
        let numbers = [10, 12, 11, 75, 9, 13, 74, 12 + 64];
        assert_eq!(numbers.map(&mut hear), [true, true, true, true, false, true, true, true], "9 is too old");
        assert!(numbers.into_iter().all(|number| !hear(number)), "duplicates are rejected");
        assert!(hear(u32::MAX / 2) && !hear(75));
    }

    #[test]
    fn a_node_sends_at_most_eight_messages_a_second() {
        let mut broadcasts = Broadcasts::default();
        let mut begin = |ms| broadcasts.originate(Duration::from_millis(ms), InstanceId(1), "t", b"");
        for ms in 0..RATE_MAX as u64 {
            assert_eq!(begin(ms), Ok(()));
        }
        assert_eq!(begin(999), Err(BroadcastError::Rate { max: RATE_MAX }));
        assert_eq!((begin(1_000), begin(1_000)), (Ok(()), Err(BroadcastError::Rate { max: RATE_MAX })));
    }

    #[test]
    fn the_queue_is_bounded_and_keeps_the_newest() {
        let (mut broadcasts, members) = (Broadcasts::default(), Members::new(100));
        for number in 0..200 {
            assert!(broadcasts.on_message(Duration::ZERO, Key(5), &message(number), &members));
        }
        assert_eq!(broadcasts.queued.len(), QUEUED_MAX);
        let newest = broadcasts.queued.back().map(|queued| queued.item.clone());
        assert_eq!(newest, Some(Item::More(More::Hint(message(199)))));
        for unknown in 0..1_000 {
            broadcasts.on_message(Duration::ZERO, Key(unknown), &message(0), &members);
        }
        assert!(broadcasts.seen.len() <= 65, "{} senders are remembered", broadcasts.seen.len());
    }
}
