//! What the readers of all formats have in common.

use crate::error::ParseError;
use crate::records::{Contents, Format};

/// The header row must be among this many first lines.
pub(crate) const HEADER_LINES_MAX: usize = 100;
/// How many lines are sampled to detect the format of cells. A thousands separator may first appear
/// in the thousandth row.
pub(crate) const SAMPLE_LINES: usize = 2_100;

/// Turns the lines of one format into records.
pub(crate) trait Reader {
    /// Reads a line. One that is not understood is an error, or is counted in the notes.
    fn read(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), ParseError>;

    /// Ends the file, whose last line `may_be_cut`, and says what its records are.
    fn finish(&mut self, may_be_cut: bool, contents: &mut Contents) -> Result<Format, ParseError>;
}
