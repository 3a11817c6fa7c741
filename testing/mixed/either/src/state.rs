//! Key/value state as the simulator uses it, for a node of either version. The real types cannot be
//! converted into each other.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use today::NodeId;
pub use today::state::Status;

pub type Snapshot = dyn AnySnapshot;
pub type MemberState = dyn AnyMemberState;

pub trait AnySnapshot {
    fn of(&self, member: &NodeId) -> Option<&MemberState>;
    fn iter(&self) -> Box<dyn Iterator<Item = (&NodeId, &MemberState)> + '_>;
}

pub trait AnyMemberState: Debug {
    fn version(&self) -> u64;
    fn status(&self) -> Status;
    fn iter(&self) -> Box<dyn Iterator<Item = (&str, &[u8])> + '_>;
}

#[derive(Debug, Default)]
pub struct Batch(pub(crate) Vec<Change>);

#[derive(Debug)]
pub(crate) enum Change {
    Set(String, Vec<u8>),
    SetWithTtl(String, Vec<u8>, Duration),
    Remove(String),
}

impl Batch {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn set(self, key: String, value: Vec<u8>) -> Self {
        self.with(Change::Set(key, value))
    }

    pub fn set_with_ttl(self, key: String, value: Vec<u8>, ttl: Duration) -> Self {
        self.with(Change::SetWithTtl(key, value, ttl))
    }

    pub fn remove(self, key: String) -> Self {
        self.with(Change::Remove(key))
    }

    fn with(mut self, change: Change) -> Self {
        self.0.push(change);
        self
    }
}

/// A name in today's type that can be lent out. A run has few names.
pub(crate) fn interned(name: &str) -> &'static NodeId {
    static NAMES: Mutex<BTreeMap<String, &'static NodeId>> = Mutex::new(BTreeMap::new());
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    names
        .entry(name.to_owned())
        .or_insert_with(|| Box::leak(Box::new(NodeId::new(name).expect("a name"))))
}

/// Connects the types of this file to those of one version of the library.
macro_rules! implement_for_release {
    ($gossip:ident) => {
        const _: () = {
            use $crate::state::{
                AnyMemberState, AnySnapshot, Batch, Change, MemberState, Status, interned,
            };
            use $gossip::state as real;

            impl AnySnapshot for real::Snapshot {
                fn of(&self, member: &today::NodeId) -> Option<&MemberState> {
                    Some(self.of(&$gossip::NodeId::new(member.as_str()).expect("a name"))?)
                }

                fn iter(&self) -> Box<dyn Iterator<Item = (&today::NodeId, &MemberState)> + '_> {
                    Box::new(
                        self.iter()
                            .map(|(id, state)| (interned(id.as_str()), state as &MemberState)),
                    )
                }
            }

            impl AnyMemberState for real::MemberState {
                fn version(&self) -> u64 {
                    self.version()
                }

                fn status(&self) -> Status {
                    match self.status() {
                        real::Status::Live => Status::Live,
                        real::Status::Gone => Status::Gone,
                        _ => Status::Stale,
                    }
                }

                fn iter(&self) -> Box<dyn Iterator<Item = (&str, &[u8])> + '_> {
                    Box::new(self.iter())
                }
            }

            impl From<&Batch> for real::Batch {
                fn from(batch: &Batch) -> Self {
                    batch.0.iter().fold(Self::new(), |batch, change| match change {
                        Change::Set(key, value) => batch.set(key, value.clone()),
                        Change::SetWithTtl(key, value, ttl) => {
                            batch.set_with_ttl(key, value.clone(), *ttl)
                        }
                        Change::Remove(key) => batch.remove(key),
                    })
                }
            }
        };
    };
}
implement_for_release!(today);
implement_for_release!(released);
