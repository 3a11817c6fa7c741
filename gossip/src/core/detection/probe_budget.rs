//! How much a node may say about silent nodes, so that many deaths at once, such as a failed switch, do not set off a storm.

/// For each peer and interval, a node may ask so many questions, and pass on as many of others.
const ASKED: usize = 2;
/// It may ask as many at once as would be for so many intervals. So single silences are always looked into, however far apart
/// heartbeats are.
const AT_ONCE: usize = 8;
/// How often it may pass on accusations in quick succession. After that, it may once in an interval.
const WARNINGS: usize = 24;
/// How often in an interval it sends views to members that are not its peers.
const SERVED: usize = 128;

#[derive(Debug, Clone, Default)]
pub(super) struct ProbeBudget {
    /// How many questions about silent nodes were asked lately, and passed on.
    asked: usize,
    relayed: usize,
    /// How often accusations were passed on lately.
    suspicions: usize,
    served: usize,
}

/// Who is asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Whom {
    /// The silent node itself.
    Silent,
    /// Others, which are to ask it. They are the first to be left out.
    Relay,
}

impl ProbeBudget {
    /// Begins another interval, in which so many heartbeats are sent.
    pub(super) fn renew(&mut self, heartbeats: usize) {
        // A node that has lost most of its peers has a smaller limit, and must not owe more than that.
        let repay = |used: usize| used.min(AT_ONCE * ASKED * heartbeats).saturating_sub(ASKED * heartbeats);
        (self.asked, self.relayed) = (repay(self.asked), repay(self.relayed));
        self.suspicions = self.suspicions.saturating_sub(1);
        self.served = 0;
    }

    /// Whether another question may be asked now, by a node that sends so many heartbeats in an interval. Counts it if so.
    pub(super) fn may_ask(&mut self, whom: Whom, heartbeats: usize) -> bool {
        let reserved = usize::from(whom == Whom::Relay);
        add_one(&mut self.asked, (AT_ONCE - reserved) * ASKED * heartbeats)
    }

    /// Whether a question of another node may be passed on now. Counts it if so.
    pub(super) fn may_relay(&mut self, heartbeats: usize) -> bool {
        add_one(&mut self.relayed, AT_ONCE * ASKED * heartbeats)
    }

    /// Whether another member that is no peer may be sent views. Counts it if so.
    pub(super) fn may_serve(&mut self) -> bool {
        add_one(&mut self.served, SERVED)
    }

    /// Whether another accusation may be passed on at once. Counts it if so.
    pub(super) fn may_warn(&mut self) -> bool {
        add_one(&mut self.suspicions, WARNINGS)
    }
}

/// Counts one more, if there have been fewer than `most`.
fn add_one(count: &mut usize, most: usize) -> bool {
    let fits = *count < most;
    *count += usize::from(fits);
    fits
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn many_questions_at_once_are_paid_back() {
        let (mut budget, heartbeats) = (ProbeBudget::default(), 6);
        let ask_all = |budget: &mut ProbeBudget, whom| {
            std::iter::repeat_with(|| budget.may_ask(whom, heartbeats)).take_while(|may| *may).count()
        };
        assert_eq!(ask_all(&mut budget, Whom::Relay), 7 * 2 * 6);
        assert_eq!(ask_all(&mut budget, Whom::Silent), 2 * 6, "these are left for the silent ones");
        budget.renew(heartbeats);
        assert_eq!(ask_all(&mut budget, Whom::Silent), 2 * 6);
        (0..8).for_each(|_| budget.renew(heartbeats));
        assert_eq!(ask_all(&mut budget, Whom::Silent), 8 * 2 * 6);
    }
}
