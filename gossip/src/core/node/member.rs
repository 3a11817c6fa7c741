//! A member, as queries return it.

use std::sync::Arc;
use std::time::Duration;

use crate::core::events::event::Verdict;
use crate::core::membership::reports::ACCUSERS_MIN;
use crate::core::types::opinion::Opinion;
use crate::core::types::record::{Record, Status};

/// One member, as this node knows it.
#[derive(Debug, Clone)]
pub struct Member {
    /// The newest record known.
    pub record: Arc<Record>,
    /// This node's opinion of the member, if this node observes it. A member that it does not
    /// observe is [`Opinion::Suspect`] while it is [unreachable](crate::Event::Unreachable), and
    /// [`Opinion::Unsure`] while this node hears no other node. Any member, also this node, is
    /// [`Opinion::Suspect`] while it is [partially
    /// connected](crate::pool#members-that-only-some-can-reach), and so is one that this node does
    /// not reach in a [partial partition](crate::pool#partial-partitions). It is `None` for a
    /// neighbour that only relays have ever reached. An [unconfirmed](crate::member::Health) member
    /// is `Unsure`, or `Suspect` if it has a link.
    pub opinion: Option<Opinion>,
    /// How many observers publish that they suspect the member. An observer that this node or two
    /// others doubt does not count: a crashed node's last opinions remain until it returns, and it
    /// has never heard members that started since. In a partial partition, none counts against a
    /// member that this node reaches.
    ///
    /// A suspicion stops counting once the member has answered a probe that this node sent after
    /// the suspicion arrived. For this node itself, the count is always 0.
    pub accusers: usize,
    /// The link to the member, if this node observes it and has heard it.
    pub link: Option<Link>,
    /// The verdict on the member.
    pub verdict: Verdict,
}

impl Member {
    /// Whether to send this member work: it is running, has no verdict against it, and neither this
    /// node nor two others suspect it. False for an [unreachable](crate::Event::Unreachable)
    /// member, and for a neighbour that this node has never heard and no relay reaches. Its
    /// [`Health`](crate::member::Health) gives the reason, and lists the rarer ones.
    ///
    /// It stays false for a suspended member that has [returned to the
    /// pools](crate::pool::Tracker::update_from).
    ///
    /// Unlike [`Verdict::Alive`], this needs no majority of voters. The member may have just
    /// crashed, so be ready to retry with another.
    ///
    /// ```
    /// use gossip::error::Stopped;
    /// use gossip::{Member, Node};
    ///
    /// /// The members that resize images.
    /// async fn resizers(node: &Node) -> Result<Vec<Member>, Stopped> {
    ///     let mut workers = node.workers().await?;
    ///     workers.retain(|member| member.record.metadata.value("role") == Some("resize"));
    ///     Ok(workers)
    /// }
    /// ```
    pub fn takes_work(&self) -> bool {
        let undecided = matches!(self.verdict, Verdict::Alive | Verdict::Undecided);
        let doubted = self.opinion == Some(Opinion::Suspect) || self.accusers >= ACCUSERS_MIN;
        let unheard = self.opinion.is_some() && self.link.is_none();
        self.record.status == Status::Running && undecided && !doubted && !unheard
    }
}

/// The quality of the link to a neighbour, measured with heartbeats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Link {
    /// The smoothed round-trip time, without the time for which the neighbour held its
    /// acknowledgements.
    pub rtt: Option<Duration>,
    /// The age, in intervals, of the neighbour's newest heartbeat for which it has received this
    /// node's acknowledgement. 65,535 means that or more, or none. A large value means that this
    /// node hears the neighbour, but not the reverse.
    pub ack_lag: u16,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::context::tests::record;
    use crate::core::types::record::Pause;
    use crate::core::types::view::Epoch;

    fn member(change: impl FnOnce(&mut Member)) -> bool {
        let mut member = Member {
            record: record(1),
            opinion: Some(Opinion::Trust),
            accusers: 0,
            link: Some(Link { rtt: None, ack_lag: 0 }),
            verdict: Verdict::Alive,
        };
        change(&mut member);
        member.takes_work()
    }

    #[test]
    fn a_running_unsuspected_member_takes_work_even_without_a_majority() {
        let epoch = Epoch::GENESIS;
        assert!(member(|_| {}));
        assert!(member(|m| m.verdict = Verdict::Undecided));
        assert!(member(|m| (m.opinion, m.link) = (None, None)));
        assert!(!member(|m| m.link = None), "it was never heard");
        assert!(member(|m| m.opinion = Some(Opinion::Unsure)));
        assert!(member(|m| m.accusers = 1));
        assert!(!member(|m| m.accusers = 2));
        assert!(!member(|m| m.opinion = Some(Opinion::Suspect)));
        assert!(!member(|m| m.verdict = Verdict::Suspended { epoch }));
        assert!(!member(|m| m.verdict = Verdict::Dead { epoch }));
        assert!(!member(|m| m.verdict = Verdict::Left { epoch }));
        let pausing = Status::Pausing { max: Pause::clamped(Duration::from_secs(1)) };
        assert!(!member(|m| Arc::make_mut(&mut m.record).status = pausing));
    }
}
