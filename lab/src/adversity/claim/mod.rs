//! Claims: what must and must not happen in a scenario.
//!
//! A [`Claim`] has a text for people, and judges a log. The judgement says whether the claim holds,
//! and what was measured.

mod calm;
mod churn;
mod clock;
mod cost;
mod lease;
mod lossy_join;
mod sick_member;
mod suspicion;
mod traffic;
mod verdict;

pub(crate) use verdict::quantile;

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use super::observe::Log;

/// The name of the fault that claims about full disks look for.
pub(crate) const FULL_DISK: &str = "disk full";

/// A statement that must hold.
///
/// Each is made by a function in the file of its subject, which says its text and how it is judged.
/// Two claims with the same text are the same.
#[derive(Clone)]
pub(crate) struct Claim {
    text: Cow<'static, str>,
    judge: Arc<dyn Fn(&Log) -> Judgement + Send + Sync>,
    about_verdicts: bool,
    about_cpu: bool,
}

/// The result of judging a claim.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Judgement {
    /// The claim holds. The text says what was measured.
    Held(String),
    /// The claim does not hold. The text says what happened instead.
    Broken(String),
    /// The claim cannot be judged from this log. The text says why.
    Open(String),
}

impl Claim {
    fn new(
        text: impl Into<Cow<'static, str>>,
        judge: impl Fn(&Log) -> Judgement + Send + Sync + 'static,
    ) -> Self {
        Self { text: text.into(), judge: Arc::new(judge), about_verdicts: false, about_cpu: false }
    }

    /// The claim is about verdicts or leases, and makes no sense for systems without a quorum.
    fn about_verdicts(self) -> Self {
        Self { about_verdicts: true, ..self }
    }

    /// The claim is about CPU time, of which a node needs more while other programs keep the
    /// machine busy.
    fn about_cpu(self) -> Self {
        Self { about_cpu: true, ..self }
    }

    /// The claims that must hold in every scenario.
    pub(crate) fn always() -> [Self; 12] {
        [
            Self::no_healthy_dead(),
            Self::views_agree(),
            Self::same_order(),
            Self::majorities_decide(),
            Self::views_never_go_back(),
            Self::steps_down_first(),
            Self::one_holder(),
            Self::tokens_increase(),
            Self::gate_refuses_no_holder(),
            Self::writes_in_turn(),
            Self::right_clocks_trusted(),
            Self::no_surprise(),
        ]
    }

    /// The text of the claim.
    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    /// Whether the claim is about verdicts or leases, and so makes no sense for systems without a
    /// quorum.
    pub(crate) fn needs_verdicts(&self) -> bool {
        self.about_verdicts
    }

    /// Whether the claim is about CPU time, and so cannot be judged on a busy machine.
    pub(crate) fn needs_quiet_machine(&self) -> bool {
        self.about_cpu
    }

    /// Judges a finished log.
    pub(crate) fn judge(&self, log: &Log) -> Judgement {
        (self.judge)(log)
    }
}

impl PartialEq for Claim {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl fmt::Debug for Claim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Claim").field(&self.text).finish()
    }
}

impl Judgement {
    /// `Held` or `Broken`, with the same text for what was measured.
    fn of(holds: bool, measured: String) -> Self {
        if holds { Self::Held(measured) } else { Self::Broken(measured) }
    }

    pub(crate) fn is_broken(&self) -> bool {
        matches!(self, Self::Broken(_))
    }

    pub(crate) fn words(&self) -> (&'static str, &str) {
        match self {
            Self::Held(text) => ("holds", text),
            Self::Broken(text) => ("BROKEN", text),
            Self::Open(text) => ("not judged", text),
        }
    }
}

/// `1 kill`, `3 kills`.
fn counted(count: usize, what: &str) -> String {
    if count == 1 { format!("1 {what}") } else { format!("{count} {what}s") }
}

/// The median. Of an even number of figures, the upper of the two in the middle.
pub(crate) fn median(figures: &mut [f64]) -> Option<f64> {
    figures.sort_by(f64::total_cmp);
    figures.get(figures.len() / 2).copied()
}
