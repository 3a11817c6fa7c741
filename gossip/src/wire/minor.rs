//! What a node can read, how it says so, and what may be sent to whom.
//!
//! The version byte of every datagram tells its receiver which minor version the sender can read. The boot id tells
//! everybody else: it is the one thing in a record that all releases pass on unchanged.
//!
//! | minor | reads in addition |
//! | --- | --- |
//! | 0 | nothing: version 0.1.0 does not announce what it reads |
//! | 1 | version 0.2.0: [`Item::More`](super::Item::More) after any head, which is skipped if its kind is unknown; names of keys; with the key, sealed datagrams; views of level 1; and its sender reads its clocks together |
//! | 2 | [`Reachability`](super::Reachability) and [`Caller`](super::Caller); between two such nodes, digests cover reachable members only |
//!
//! Programs may match [`Head`](super::Head), [`Item`](super::Item) and [`Message`](super::Message) exhaustively and build the structs in
//! them, so none of these gains a variant or a field. To add to the wire:
//!
//! | what | how |
//! | --- | --- |
//! | data on an existing message | a kind of [`More`](super::More), which is `#[non_exhaustive]`. A receiver skips kinds that it does not know. Nodes of minor version 0 refuse the datagram, so do not send them one |
//! | a message that needs no reply | a kind of `More` after [`Head::Delta`](super::Head::Delta), which has no effect by itself |
//! | a message that needs a reply | the same, to receivers of the new minor version; the old way for the others |
//! | a [`Refusal`](crate::Refusal), which is `#[non_exhaustive]` | a variant at the end, to receivers of the new minor version; older nodes get the nearest one that they know |
//! | anything in a record or in opinions | only when all members can read it, and with a new version of the record |
//! | a field at the end of a message | never: its bytes could be read as an item |
//! | anything in views or deltas | from a higher level on ([`Minor::LEVEL`]): voters compare hashes of them |
//! | anything else in state files | with another format (`driver::storage`) |

use crate::core::types::identity::BootId;

/// A minor version of the wire format, up to which a node can read datagrams.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Minor(u8);

impl Minor {
    /// What nodes read that say nothing about it.
    pub const FIRST: Self = Self(0);
    /// The first that can skip what it does not know.
    pub const MORE: Self = Self(1);
    /// The first that leaves unreachable members out of its digest, and can forget them.
    pub const REACHABILITY: Self = Self(2);
    /// What this release reads.
    pub const OURS: Self = Self::REACHABILITY;
    /// The first that knows the level of views.
    const LEVELS: Self = Self::MORE;
    /// The level to which this release raises views once all can follow ([`View::level`](crate::View::level)): at most
    /// [`OURS`](Self::OURS), and below it if nothing new in views needs more.
    pub const LEVEL: Self = Self::MORE;
    const MAX: u8 = 0x0f;

    /// Marks a boot id: the bytes before say nothing, and random ones look like this once in four billion starts.
    const MARK: [u8; 4] = [0xcf, 0x86, b'v', b'1'];
    const MARKED_AT: usize = 11;

    /// The number, at most 15.
    pub const fn get(self) -> u8 {
        self.0
    }

    /// The minor version with this number, if there can be one.
    pub const fn new(number: u8) -> Option<Self> {
        if number <= Self::MAX { Some(Self(number)) } else { None }
    }

    /// Whether views of this level can be sent to whoever reads this: it follows them, or can tell that it cannot.
    pub(crate) fn can_be_sent(self, level: Self) -> bool {
        self >= level.min(Self::LEVELS)
    }

    /// What the lower half of a version byte says.
    pub(super) const fn of_version(version: u8) -> Self {
        Self(version & Self::MAX)
    }

    /// Makes a boot id of 88 random bits. It tells every member what this release reads, also through older nodes.
    pub fn announce(random: [u8; 11]) -> BootId {
        let mut boot = [0; 16];
        boot[..Self::MARKED_AT].copy_from_slice(&random);
        boot[Self::MARKED_AT..15].copy_from_slice(&Self::MARK);
        boot[15] = Self::OURS.0;
        BootId(boot)
    }

    /// What the process with this boot id reads.
    pub fn announced(boot: BootId) -> Self {
        let marked = boot.0[Self::MARKED_AT..15] == Self::MARK;
        if marked { Self(boot.0[15].min(Self::MAX)) } else { Self::FIRST }
    }
}
