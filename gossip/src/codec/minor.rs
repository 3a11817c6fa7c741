//! Minor versions of the wire format.
//!
//! The version byte of a datagram tells the receiver which minor version the sender can decode. All
//! other nodes learn that from the boot id, which is the one part of a record that every release
//! forwards unchanged.
//!
//! | minor | reads in addition |
//! | --- | --- |
//! | 0 | nothing: version 0.1.0 does not announce what it reads |
//! | 1 | version 0.2.0: [`Item::More`](crate::wire::Item::More) after any head, which is skipped if its kind is unknown; names of keys; with the key, encrypted datagrams; cluster version 1; and its sender reads its clocks together |
//! | 2 | [`Reachability`](crate::wire::Reachability) and [`Caller`](crate::wire::Caller); between two such nodes, digests cover reachable members only, and no opinions that are void; [`ReportRefusal`](crate::wire::More::ReportRefusal) and its reply; a reason in a [`Level`](crate::wire::Level); [failure reports](crate::wire::FailureReport) and [batches](crate::wire::Batch); cluster version 2 |

use crate::core::types::identity::BootId;

/// A minor version of the wire format: the highest that a node can decode.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Minor(u8);

impl Minor {
    /// The version of nodes that announce none.
    pub const FIRST: Self = Self(0);
    /// The first version that skips unknown extension items.
    pub const MORE: Self = Self(1);
    /// The first version that omits unreachable members from its digest, and can forget them.
    pub const REACHABILITY: Self = Self(2);
    /// The first version whose nodes, as relays, [report a refused
    /// probe](crate::wire::More::ProbeRefused).
    pub const REFUSALS: Self = Self(2);
    /// The first version that reads failure reports and batches.
    pub(crate) const REPORTS: Self = Self(2);
    /// The cluster version from which one delta may suspend or evict more than eight nodes.
    pub(crate) const LARGE_DELTAS: Self = Self(2);
    /// The version of this release.
    pub const OURS: Self = Self::REACHABILITY;
    /// The first version that knows cluster versions.
    const CLUSTER_VERSIONS: Self = Self::MORE;
    /// The cluster version ([`View::cluster_version`](crate::voters::View::cluster_version)) that
    /// this release moves to once all voters support it. It is at most [`OURS`](Self::OURS), and
    /// lower if views need nothing newer.
    #[doc(alias = "CLUSTER_VERSION")]
    pub const LEVEL: Self = Self::LARGE_DELTAS;
    /// A minor version has the lower half of the version byte.
    const MAX: u8 = 0x0f;

    /// Marks a boot id that announces a version. One in four billion random boot ids matches by
    /// accident.
    const MARK: [u8; 4] = [0xcf, 0x86, b'v', b'1'];
    /// The mark and the version take the last five of the boot id's 16 bytes.
    const MARKED_AT: usize = 11;

    /// The number, at most 15.
    pub const fn get(self) -> u8 {
        self.0
    }

    /// The minor version `number`, or `None` above 15.
    pub const fn new(number: u8) -> Option<Self> {
        if number <= Self::MAX { Some(Self(number)) } else { None }
    }

    /// Whether a node of this version can follow views of cluster version `version`, or at least
    /// detect that it cannot.
    pub(crate) fn can_be_sent(self, version: Self) -> bool {
        self >= version.min(Self::CLUSTER_VERSIONS)
    }

    /// Extracts the lower half of a version byte.
    pub(crate) const fn of_version(version: u8) -> Self {
        Self(version & Self::MAX)
    }

    /// Builds a boot id from 88 random bits. It announces this release's version to all members,
    /// even via older nodes.
    pub fn announce(random: [u8; 11]) -> BootId {
        let mut boot = [0; 16];
        boot[..Self::MARKED_AT].copy_from_slice(&random);
        boot[Self::MARKED_AT..15].copy_from_slice(&Self::MARK);
        boot[15] = Self::OURS.0;
        BootId(boot)
    }

    /// The version that a boot id announces.
    pub fn announced(boot: BootId) -> Self {
        let marked = boot.0[Self::MARKED_AT..15] == Self::MARK;
        if marked { Self(boot.0[15].min(Self::MAX)) } else { Self::FIRST }
    }
}
