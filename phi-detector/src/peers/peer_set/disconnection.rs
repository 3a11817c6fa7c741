//! Whether the caller disconnects its suspects: as it has said, or else as its calls show.

/// One suspect that is removed at once starts the conclusion, and at most so many that are kept end
/// it.
const SCORE_MAX: i8 = 8;

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Disconnection {
    declared: Option<bool>,
    /// The recent suspects that were removed at once, less those that were kept.
    score: i8,
}

impl Disconnection {
    pub(super) const fn declare(&mut self, disconnects: bool) {
        self.declared = Some(disconnects);
    }

    /// Records what became of a suspect.
    pub(super) fn record(&mut self, was_removed_at_once: bool) {
        let step = if was_removed_at_once { 1 } else { -1 };
        self.score = (self.score + step).clamp(0, SCORE_MAX);
    }

    #[inline]
    pub(super) fn is_usual(self) -> bool {
        self.declared.unwrap_or(self.score > 0)
    }
}
