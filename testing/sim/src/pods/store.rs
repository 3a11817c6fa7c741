//! A linearizable store with one record, and the ways in which requests to it fail.

use gossip::store::{Record, StoreError, StoreReply, StoreRequest, Version};

use crate::{MS, Nanos};

/// What a host can do with the store.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Access {
    #[default]
    Full,
    /// Swaps fail, as without the permission.
    ReadOnly,
    /// Requests fail at once, as when the connection is refused.
    Refused,
    /// Requests get no reply, and the driver times out.
    Silent,
    /// Requests wait until the test serves or answers them.
    Scripted,
}

/// The record and its version. A clone is a backup, and assigning it is a restore: revisions then
/// repeat, as in etcd.
#[derive(Debug, Clone, Default)]
pub struct Content {
    revision: u64,
    record: Option<(Version, Vec<u8>)>,
}

impl Content {
    pub fn put(&mut self, bytes: Vec<u8>) -> Version {
        self.revision += 1;
        self.record.insert((Version::new(self.revision.to_string()), bytes)).0.clone()
    }

    pub fn delete(&mut self) {
        self.record = None;
    }

    pub fn record(&self) -> Option<Record> {
        self.record
            .as_ref()
            .map(|(_, bytes)| Record::decode(bytes).expect("nodes write valid records"))
    }

    pub fn apply(&mut self, request: StoreRequest) -> StoreReply {
        match request {
            StoreRequest::Read => StoreReply::Read(self.record.clone()),
            StoreRequest::Swap { expected, record } => {
                let matches = expected.as_ref() == self.record.as_ref().map(|(version, _)| version);
                StoreReply::Swapped(matches.then(|| self.put(record)))
            }
            _ => unreachable!("there are two kinds of request"),
        }
    }
}

#[derive(Debug, Clone)]
pub struct Store {
    pub content: Content,
    /// The access of every host that has no other of its own.
    pub access: Access,
    /// The delay of each way, at least and at most.
    pub delay: (Nanos, Nanos),
    /// How much longer a swap takes to have its effect, as on a slow disk.
    pub write_time: Nanos,
    /// The probability that a request takes effect and its reply is lost.
    pub loses_replies: f64,
    /// The probability that a request takes effect only after the driver has timed out.
    pub serves_late: f64,
    /// The requests that have reached the store.
    pub reads: u64,
    pub writes: u64,
}

impl Default for Store {
    fn default() -> Self {
        let (content, access) = (Content::default(), Access::Full);
        Self {
            content,
            access,
            delay: (MS, 8 * MS),
            write_time: 0,
            loses_replies: 0.0,
            serves_late: 0.0,
            reads: 0,
            writes: 0,
        }
    }
}

pub fn failure() -> StoreReply {
    StoreReply::Failed(StoreError::new("simulated failure"))
}
