//! Small messages to all members, which may be lost.
//!
//! Whoever gets one passes it on with its next heartbeats, once to each peer, and to few peers more often. So each member is offered
//! several copies, and takes the first. Nothing is asked for, answered or kept.
//!
//! Lives here: what is being passed on, and which messages were here already. Never here: what must arrive.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use super::members::Members;
use crate::core::types::identity::{InstanceId, Key};
use crate::error::TellError;
use crate::wire::{Encoder, Hint, Item, More};

/// How many copies a node sends of each message, at least.
const COPIES_MIN: usize = 8;
/// How many messages can be on their way through a node. Beyond that, those leave that were passed on most.
const PASSING_MAX: usize = 64;
/// In intervals: how long a message is passed on.
const LASTS: u32 = 20;
/// How many messages a node may begin in [`WINDOW`].
pub(crate) const BEGUN_MAX: usize = 8;
const WINDOW: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, Default)]
pub(crate) struct Broadcasts {
    /// The oldest first.
    passing: VecDeque<Passing>,
    heard: BTreeMap<Key, PeerClock>,
    /// How many messages this life has begun, and when the last of them.
    pub(crate) count: u32,
    begun: VecDeque<Duration>,
}

/// A message that is being passed on.
#[derive(Debug, Clone)]
struct Passing {
    item: Item,
    told: usize,
    since: Duration,
}

/// Which messages of one member were here: the highest number, and which of the 64 before it.
#[derive(Debug, Clone, Copy)]
struct PeerClock {
    instance: InstanceId,
    highest: u32,
    before: u64,
}

impl Broadcasts {
    /// Begins a message of this very node.
    pub(crate) fn begin(
        &mut self,
        now: Duration,
        instance: InstanceId,
        topic: &str,
        body: &[u8],
    ) -> Result<(), TellError> {
        while self.begun.front().is_some_and(|&then| now >= then + WINDOW) {
            self.begun.pop_front();
        }
        let hint = Hint::new(instance, self.count, topic, body)?;
        if self.begun.len() >= BEGUN_MAX {
            return Err(TellError::Rate { max: BEGUN_MAX });
        }
        self.begun.push_back(now);
        self.count = self.count.wrapping_add(1);
        self.disseminate(now, hint);
        Ok(())
    }

    /// Takes a message that the member `from` has begun. Returns whether it is new here.
    pub(crate) fn hear(&mut self, now: Duration, from: Key, hint: &Hint, members: &Members) -> bool {
        if self.heard.len() > 64 + 2 * members.len() {
            // Who comes back in the same life is new here. Nothing that it said before is still on its way then.
            self.heard.retain(|key, _| members.of(*key).is_some());
        }
        let (instance, number) = (hint.instance_id(), hint.number());
        let known = self.heard.get(&from).filter(|heard| heard.instance == instance);
        let heard = match known {
            None => PeerClock { instance, highest: number, before: 0 },
            Some(heard) => match heard.with(number) {
                Some(heard) => heard,
                None => return false,
            },
        };
        self.heard.insert(from, heard);
        self.disseminate(now, hint.clone());
        true
    }

    fn disseminate(&mut self, now: Duration, hint: Hint) {
        if self.passing.len() >= PASSING_MAX {
            let most = self
                .passing
                .iter()
                .enumerate()
                .max_by_key(|(at, passing)| (passing.told, std::cmp::Reverse(*at)));
            if let Some((at, _)) = most {
                self.passing.remove(at);
            }
        }
        self.passing.push_back(Passing { item: Item::More(More::Hint(hint)), told: 0, since: now });
    }

    /// Whether there is anything to pass on.
    pub(crate) fn is_passing(&self) -> bool {
        !self.passing.is_empty()
    }

    /// Fills the heartbeat to one of so many peers. Each message goes to all of them equally often, or is forgotten after [`LASTS`]
    /// intervals: whoever was cut off does not hear of it hours later.
    pub(crate) fn fill(
        &mut self,
        to: &mut Encoder<'_>,
        (now, interval): (Duration, Duration),
        peers: impl FnOnce() -> usize,
    ) {
        if self.passing.is_empty() {
            return;
        }
        self.passing.retain(|passing| now < passing.since + LASTS * interval);
        let peers = peers();
        let copies = peers * COPIES_MIN.div_ceil(peers.max(1));
        for passing in &mut self.passing {
            // A smaller one may still fit.
            passing.told += usize::from(to.push(&passing.item));
        }
        self.passing.retain(|passing| passing.told < copies);
    }
}

impl PeerClock {
    /// With another message. `None` if that one was here, or is too old to say.
    fn with(self, number: u32) -> Option<Self> {
        let ahead = number.wrapping_sub(self.highest);
        if ahead == 0 {
            return None;
        }
        if ahead < 1 << 31 {
            // The former highest is the first of those before the new one.
            let before = self.before.checked_shl(ahead).unwrap_or(0);
            let former = 1_u64.checked_shl(ahead - 1).unwrap_or(0);
            return Some(Self { highest: number, before: before | former, ..self });
        }
        let bit = 1_u64.checked_shl(self.highest.wrapping_sub(number) - 1)?;
        (self.before & bit == 0).then_some(Self { before: self.before | bit, ..self })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hint(number: u32) -> Hint {
        Hint::new(InstanceId(1), number, "cache", b"drop 7").expect("short enough")
    }

    #[test]
    fn each_message_is_taken_once_in_any_order() {
        let (mut broadcasts, members, key) = (Broadcasts::default(), Members::new(100), Key(5));
        let mut hear = |number| broadcasts.hear(Duration::ZERO, key, &hint(number), &members);
        let numbers = [10, 12, 11, 75, 9, 13, 74, 12 + 64];
        assert_eq!(
            numbers.map(&mut hear),
            [true, true, true, true, false, true, true, true],
            "9 is too old to say"
        );
        assert!(numbers.into_iter().all(|number| !hear(number)), "no copy is taken");
        assert!(hear(u32::MAX / 2) && !hear(75));
    }

    #[test]
    fn a_life_begins_eight_messages_a_second_and_no_more() {
        let mut broadcasts = Broadcasts::default();
        let mut begin = |ms| broadcasts.begin(Duration::from_millis(ms), InstanceId(1), "t", b"");
        for ms in 0..BEGUN_MAX as u64 {
            assert_eq!(begin(ms), Ok(()));
        }
        assert_eq!(begin(999), Err(TellError::Rate { max: BEGUN_MAX }));
        assert_eq!((begin(1_000), begin(1_000)), (Ok(()), Err(TellError::Rate { max: BEGUN_MAX })));
    }

    #[test]
    fn what_is_passed_on_is_bounded_and_the_newest_stays() {
        let (mut broadcasts, members) = (Broadcasts::default(), Members::new(100));
        for number in 0..200 {
            assert!(broadcasts.hear(Duration::ZERO, Key(5), &hint(number), &members));
        }
        assert_eq!(broadcasts.passing.len(), PASSING_MAX);
        let newest = broadcasts.passing.back().map(|passing| passing.item.clone());
        assert_eq!(newest, Some(Item::More(More::Hint(hint(199)))));
        for stranger in 0..1_000 {
            broadcasts.hear(Duration::ZERO, Key(stranger), &hint(0), &members);
        }
        assert!(broadcasts.heard.len() <= 65, "{} strangers are remembered", broadcasts.heard.len());
    }
}
