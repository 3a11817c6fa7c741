//! What the user says about a file.

use std::str::FromStr;
use std::time::Duration;

use regex::Regex;

use crate::number::Unit;
use crate::period::Moment;
use crate::roles::Role;
use crate::stamp::TimeFormat;

/// What the user specifies for recordings that do not contain it.
#[derive(Debug, Clone, Default)]
pub struct Hints {
    /// How far apart heartbeats were sent.
    pub interval: Option<Duration>,
    /// The unit of times, or of round trips, that the file does not state.
    pub unit: Option<Unit>,
    /// The meaning of the columns of a table.
    pub columns: Option<Columns>,
    /// The lines of a log that are heartbeats. It takes precedence over `columns`.
    pub pattern: Option<Pattern>,
    /// The values of `status` that count as a heartbeat.
    pub ok: Vec<String>,
    /// The round trips, or times of arrival, that stand for a loss.
    pub lost: Vec<String>,
    /// Whether the senders are the clients of one server, even if the file calls them hosts.
    pub clients: bool,
    /// Whether the rows are requests, and not heartbeats.
    pub requests: bool,
    /// The form of the timestamps, if it is not a usual one.
    pub time_format: Option<TimeFormat>,
    /// The time before which heartbeats are left out.
    pub from: Option<Moment>,
    /// The time from which heartbeats are left out.
    pub to: Option<Moment>,
}

impl Hints {
    pub(crate) fn interval_ns(&self) -> Option<i64> {
        self.interval.map(|interval| i64::try_from(interval.as_nanos()).unwrap_or(i64::MAX).max(1))
    }
}

/// The roles of columns, parsed from text such as `time=ts,client=ip+port`.
#[derive(Debug, Clone)]
pub struct Columns(pub(crate) Vec<NamedColumns>);

/// The columns that together have one role.
#[derive(Debug, Clone)]
pub(crate) struct NamedColumns {
    pub(crate) role: Role,
    pub(crate) unit: Option<Unit>,
    /// Their names, or their numbers from 1.
    pub(crate) names: Vec<String>,
}

impl FromStr for Columns {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut all = Vec::new();
        for pair in text.split(',') {
            let (role, names) = pair
                .split_once('=')
                .ok_or_else(|| format!("`{pair}` has no `=`; write ROLE=COLUMN, as in time=ts"))?;
            let (role, unit) = Role::parse(role.trim())?;
            let names = names.split('+').map(|name| name.trim().to_owned()).collect();
            all.push(NamedColumns { role, unit, names });
        }
        Role::check(&Vec::from_iter(all.iter().map(|columns| columns.role)))?;
        Ok(Self(all))
    }
}

/// A regular expression whose named groups are roles, such as `from (?<client>.+)`.
#[derive(Debug, Clone)]
pub struct Pattern {
    pub(crate) regex: Regex,
    /// The role and the unit of each named group, with its index.
    pub(crate) groups: Vec<(Role, Option<Unit>, usize)>,
}

impl Pattern {
    /// Whether the time comes from the first timestamp of the line, instead of a group.
    pub(crate) fn uses_line_time(&self) -> bool {
        let is_timed = self.has(Role::Time) || (self.has(Role::Sent) && self.has(Role::Rtt));
        !is_timed
    }

    pub(crate) fn has(&self, wanted: Role) -> bool {
        self.groups.iter().any(|(role, ..)| *role == wanted)
    }
}

impl FromStr for Pattern {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let regex = Regex::new(text).map_err(|error| error.to_string())?;
        let mut groups = Vec::new();
        for (index, name) in regex.capture_names().enumerate() {
            if let Some(name) = name {
                let (role, unit) = Role::parse(name)?;
                groups.push((role, unit, index));
            }
        }
        let pattern = Self { regex, groups };
        let mut roles = Vec::from_iter(pattern.groups.iter().map(|(role, ..)| *role));
        roles.extend(pattern.uses_line_time().then_some(Role::Time));
        Role::check(&roles)?;
        Ok(pattern)
    }
}
