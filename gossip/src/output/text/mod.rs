//! One line of text for each value that programs print: verdicts, members, events.
//!
//! Names and metadata come from other nodes. Characters in them that would garble a terminal or a
//! log, or reverse the direction of the text around it, are shown as `\u{…}`.

pub(super) mod event;
#[cfg(test)]
mod tests;

use std::fmt::{self, Display, Formatter};

use super::sorted_names;
use crate::core::events::event::Refusal;
use crate::core::events::voter_health::VoterCondition;
use crate::core::exports::StorageState;
use crate::core::types::opinion::SuspicionReason;
use crate::core::types::quorum_status::{Denial, LeaseState, QuorumStatus};
use crate::core::types::view::View;
use crate::{Member, Metadata, NodeId, Opinion, Status, Suspicion, Verdict};

/// A name from another node, escaped for use in the middle of a line.
struct Name<'a>(&'a NodeId);

impl Display for Name<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        // Quotes do no harm here.
        for part in self.0.as_str().split_inclusive(['\'', '"']) {
            let plain = part.trim_end_matches(['\'', '"']);
            write!(f, "{}{}", plain.escape_debug(), &part[plain.len()..])?;
        }
        Ok(())
    }
}

/// Several names, with commas.
struct Names<I>(I);

impl<'a, I: Iterator<Item = &'a NodeId> + Clone> Display for Names<I> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        for (at, name) in self.0.clone().enumerate() {
            write!(f, "{}{}", if at > 0 { ", " } else { "" }, Name(name))?;
        }
        Ok(())
    }
}

/// Implements `Display`, with padding, for enums that have a fixed text for each variant.
macro_rules! words {
    ($($name:ident { $($value:pat => $word:expr,)* })*) => {$(
        impl Display for $name {
            fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
                f.pad(match self { $($value => $word,)* })
            }
        }
    )*};
}

words! {
    Verdict {
        Self::Alive => "alive",
        Self::Undecided => "undecided",
        Self::Suspended { .. } => "suspended",
        Self::Dead { .. } => "dead",
        Self::Left { .. } => "left",
    }
    Opinion {
        Self::Trust => "trust",
        Self::Suspect => "suspect",
        Self::Unsure => "unsure",
    }
    QuorumStatus {
        Self::Unvoted => "unvoted",
        Self::InQuorum => "in quorum",
        Self::Isolated => "isolated",
        Self::Evicted => "evicted",
    }
    Status {
        Self::Running => "running",
        Self::Pausing { .. } => "pausing",
        Self::Left => "left",
    }
    StorageState {
        Self::None => "none",
        Self::Good => "good",
        Self::Failed => "failed",
    }
    VoterCondition {
        Self::Healthy => "well",
        Self::Silent => "silent",
        Self::DiskLost => "disk lost",
        Self::DiskFailed => "disk failed",
        Self::OtherHistory => "other history",
    }
    // A clause about the suspect.
    SuspicionReason {
        Self::Silence => "it is silent",
        Self::Refused => "its port is closed (ICMP port unreachable)",
        Self::Exited => "its process has exited",
    }
    // Why a request was denied, and what to do about it.
    Denial {
        Self::Full => "the cluster has the maximum number of leases; release some, or use one for \
            several resources",
        Self::EarlierIncarnation => "an earlier incarnation of this node still owns a lease; wait until \
            it has been evicted",
        Self::Voters => "the list of voters is empty",
        Self::Unchanged => "the requested state is already in effect; there is nothing to do",
        Self::Overtaken => "the voters have changed in another way since; ask again if it is still \
            wanted",
        Self::Lapsed => {
            "some voters were absent for a minute; start them, each with a data directory and a \
                release that supports the cluster version, and ask again; if a voter had accepted \
                the request before, it may still take effect"
        },
        Self::ShortGrace => "the lease length is more than a tenth of a voter's store_grace; ask \
            for a shorter length, or first raise store_grace on all members",
    }
}

impl Display for LeaseState {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Granted => f.pad("granted"),
            Self::Endangered { remaining } => {
                write!(f, "endangered, good for {} ms", remaining.as_millis())
            }
            Self::Expired => f.pad("expired"),
            Self::Lost => f.pad("lost"),
            Self::Released => f.pad("released"),
            Self::Denied(why) => write!(f, "denied: {why}"),
        }
    }
}

impl Display for Refusal {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Incarnation { highest } => {
                write!(f, "this name has already been used with incarnation {highest}")
            }
            Self::NameConflict => f.write_str("another live process has this name"),
            Self::Full => f.write_str("its member list is full"),
            Self::RolledBack { highest } => write!(
                f,
                "this data directory is a copy or was restored from a backup: incarnation \
                 {highest} has already used it"
            ),
            Self::BelowLowWaterMark { highest } => {
                write!(f, "it treats every unknown node up to incarnation {highest} as dead")
            }
            Self::OtherCluster { cluster_id: genesis } => {
                write!(f, "it belongs to another cluster, with the id {genesis}")
            }
        }
    }
}

/// As `role="db" zone="a"`.
impl Display for Metadata {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        for (at, (key, value)) in self.iter().enumerate() {
            write!(f, "{}{}={value:?}", if at > 0 { " " } else { "" }, key.escape_debug())?;
        }
        Ok(())
    }
}

/// As `n2 at 10.0.0.2:7001, incarnation 3: alive, role="db"`.
impl Display for Member {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let record = &*self.record;
        let (id, incarnation) = (Name(&record.identity.id), record.identity.incarnation);
        write!(f, "{id} at {}, incarnation {incarnation}: {}", record.addr, self.verdict)?;
        match self.opinion {
            Some(Opinion::Suspect) => f.write_str(", suspected here")?,
            Some(Opinion::Unsure) => f.write_str(", not heard here")?,
            Some(Opinion::Trust) | None => {}
        }
        if self.accusers > 0 {
            write!(f, ", suspected by {}", self.accusers)?;
        }
        if record.status != Status::Running {
            write!(f, ", {}", record.status)?;
        }
        if record.metadata.iter().len() > 0 {
            write!(f, ", {}", record.metadata)?;
        }
        Ok(())
    }
}

/// As `n1 suspects it, φ = 5.2`.
impl Display for Suspicion {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write_opinion(f, &self.observer, self.opinion, &"it", self.phi)
    }
}

/// As `n1 suspects n2, φ = 5.2`.
#[cfg(feature = "tokio")]
impl Display for crate::handle::HeldOpinion {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write_opinion(f, &self.observer, self.opinion, &Name(&self.target), self.phi)
    }
}

fn write_opinion(
    f: &mut Formatter<'_>,
    observer: &NodeId,
    opinion: Opinion,
    target: &dyn Display,
    phi: f64,
) -> fmt::Result {
    let verb = match opinion {
        Opinion::Trust => "trusts",
        Opinion::Suspect => "suspects",
        Opinion::Unsure => "is unsure of",
    };
    write!(f, "{} {verb} {target}, φ = {phi:.1}", Name(observer))
}

/// As `view 12: voters n1, n2, n3; gone now n4`, without the tombstones of earlier views.
impl Display for View {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "view {}: voters {}",
            self.epoch,
            Names(sorted_names(&self.voter_config.voters).iter())
        )?;
        if let Some(next) = &self.voter_config.next {
            write!(f, "; next {}", Names(sorted_names(next).iter()))?;
        }
        let mut others = |what: &str, names: Vec<&NodeId>| match names.is_empty() {
            true => Ok(()),
            false => write!(f, "; {what} {}", Names(names.into_iter())),
        };
        others("suspended", self.suspended.keys().collect())?;
        let new = self.tombstones.iter().filter(|(_, tombstone)| tombstone.epoch == self.epoch);
        others("gone now", new.map(|(name, _)| name).collect())?;
        for (lease, grant) in self.leases.iter() {
            let (lease, owner) = (Name(lease), Name(&grant.owner.id));
            write!(f, "; lease {lease} is held by {owner} with token {}", grant.token)?;
        }
        Ok(())
    }
}
