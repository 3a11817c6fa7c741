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
use crate::stamp::{TimeFormat, first_stamp};

/// What has been read of a log.
pub(crate) struct Log {
    pattern: Pattern,
    locations: CaptureLocations,
    /// Whether the time comes from the first timestamp of each line.
    needs_stamp: bool,
    time_format: Option<TimeFormat>,
    /// The error if no line matches.
    no_match: Option<ParseError>,
    rows: Rows,
}

impl Log {
    pub(crate) fn new(pattern: &Pattern, lines: &[(u64, &str)], hints: &Hints) -> Self {
        let field = |role: Role, unit| Field { role, name: role.word().into(), unit };
        let groups = pattern.groups.iter().map(|(role, unit, _)| field(*role, *unit));
        let of_line = Field { name: "first timestamp".into(), ..field(Role::Time, None) };
        let needs_stamp = pattern.uses_line_time() && !is_without_times(pattern, lines, hints);
        let fields = needs_stamp.then_some(of_line).into_iter().chain(groups);
        Self {
            pattern: pattern.clone(),
            locations: pattern.regex.capture_locations(),
            needs_stamp,
            time_format: hints.time_format.clone(),
            no_match: Some(overview::of_log("no line matches --pattern", lines, hints)),
            rows: Rows::new("log with a pattern".into(), fields, false, hints),
        }
    }
}

/// Whether `--interval` has to stand in for the timestamps, because the first heartbeats have none.
fn is_without_times(pattern: &Pattern, lines: &[(u64, &str)], hints: &Hints) -> bool {
    let lines = lines.iter().map(|(_, text)| *text);
    let heartbeats = Vec::from_iter(lines.filter(|text| pattern.regex.is_match(text)));
    hints.interval.is_some()
        && hints.time_format.is_none()
        && [Role::Seq, Role::Rtt, Role::Status].into_iter().any(|role| pattern.has(role))
        && !heartbeats.is_empty()
        && heartbeats.iter().all(|text| first_stamp(text).is_none())
}

impl Reader for Log {
    fn read(&mut self, line: u64, text: &str, contents: &mut Contents) -> Result<(), ParseError> {
        if self.pattern.regex.captures_read(&mut self.locations, text).is_none() {
            contents.notes.skip(line, text);
            return Ok(());
        }
        self.no_match = None;
        let mut values = Values::default();
        // The timestamp is outside the groups, as a client's number may look like a Unix time.
        let (mut stamp, mut from) = (None, 0);
        let first_stamp = |text| match &self.time_format {
            Some(format) => format.find(text),
            None => first_stamp(text),
        };
        for (role, _, index) in &self.pattern.groups {
            let Some((start, end)) = self.locations.get(*index) else { continue };
            values[*role as usize] = text[start..end].trim();
            if self.needs_stamp {
                stamp = stamp.or_else(|| first_stamp(text.get(from..start)?));
            }
            from = from.max(end);
        }
        if self.needs_stamp {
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
