//! The faults that a run has played, and that another run can play in their place.

use std::fmt::Write as _;
use std::time::Duration;

use super::fault::Fault;

/// A fault, with the number of the call of `explore` that plays it.
pub(super) type Numbered = (usize, Fault);

#[derive(Debug, Clone, Default)]
pub(super) struct Schedule {
    /// What to play instead of the seed's faults.
    pub(super) replacement: Option<Vec<Numbered>>,
    /// The length of each call of `explore` so far.
    pub(super) lengths: Vec<Duration>,
    /// The faults that were to be played, and those that have begun.
    pub(super) planned: Vec<Numbered>,
    pub(super) begun: Vec<Numbered>,
}

impl Schedule {
    /// A call of `play` for each call of `explore`.
    pub(super) fn as_code(&self) -> String {
        let mut code = String::new();
        for (call, length) in self.lengths.iter().enumerate() {
            // Writing to a string does not fail.
            _ = writeln!(code, "network.play(Duration::from_millis({}), [", length.as_millis());
            for (_, fault) in self.planned.iter().filter(|(number, _)| *number == call) {
                _ = writeln!(code, "    {fault},");
            }
            code.push_str("]).await;\n");
        }
        code
    }
}
