//! Reads the lines of a log that match the user's pattern.

use regex::CaptureLocations;

use super::overview;
use super::rows::{Field, Rows, Values};
use crate::error::{Fault, ParseError};
use crate::formats::reader::Reader;
use crate::hints::{Hints, Pattern};
use crate::readable::quoted;
use crate::records::{Contents, Format};
use crate::roles::Role;
use crate::stamp::first_stamp;
use crate::text::without_colours;

/// What has been read of a log.
pub(crate) struct Log {
    pattern: Pattern,
    locations: CaptureLocations,
    /// The error if no line matches.
    no_match: Option<ParseError>,
    rows: Rows,
}

impl Log {
    pub(crate) fn new(pattern: &Pattern, lines: &[(u64, &str)], hints: &Hints) -> Self {
        let field = |role: Role, unit| Field { role, name: role.word().into(), unit };
        let groups = pattern.groups.iter().map(|(role, unit, _)| field(*role, *unit));
        let of_line = Field { name: "first timestamp".into(), ..field(Role::Time, None) };
        let fields = pattern.uses_line_time().then_some(of_line).into_iter().chain(groups);
        Self {
            pattern: pattern.clone(),
            locations: pattern.regex.capture_locations(),
            no_match: Some(overview::of_log("no line matches --pattern", lines)),
            rows: Rows::new("log with a pattern".into(), fields, false, hints),
        }
    }
}

impl Reader for Log {
    fn read(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), ParseError> {
        let text = &*without_colours(text);
        if self.pattern.regex.captures_read(&mut self.locations, text).is_none() {
            contents.notes.skip(line, text);
            return Ok(());
        }
        self.no_match = None;
        let mut values = Values::default();
        // The timestamp is outside the groups, as a client's number may look like a Unix time.
        let (mut stamp, mut from) = (None, 0);
        let needs_stamp = self.pattern.uses_line_time();
        for (role, _, index) in &self.pattern.groups {
            let Some((start, end)) = self.locations.get(*index) else { continue };
            values[*role as usize] = text[start..end].trim();
            if needs_stamp {
                stamp = stamp.or_else(|| first_stamp(text.get(from..start)?));
            }
            from = from.max(end);
        }
        if needs_stamp {
            let stamp = stamp.or_else(|| first_stamp(&text[from..]));
            values[Role::Time as usize] =
                stamp.ok_or_else(|| Fault::NoTimestamp { found: quoted(text) }.at(line))?;
        }
        self.rows.add(line, text, &values, contents)
    }

    fn finish(&mut self, may_be_cut: bool, contents: &mut Contents) -> Result<Format, ParseError> {
        self.no_match.take().map_or_else(|| self.rows.finish(may_be_cut, contents), Err)
    }
}
