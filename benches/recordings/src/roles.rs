//! What a column of a table, or a group of a pattern, can mean.

use crate::number::Unit;

/// The meaning of a value in a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Time,
    Sent,
    Rtt,
    Seq,
    Host,
    Client,
    Status,
}

impl Role {
    pub(crate) const ALL: [Self; 7] =
        [Self::Time, Self::Sent, Self::Rtt, Self::Seq, Self::Host, Self::Client, Self::Status];

    pub(crate) fn word(self) -> &'static str {
        self.column_names()[0]
    }

    /// The names of columns that need no option, as [`plain_name`] gives them.
    fn column_names(self) -> &'static [&'static str] {
        match self {
            Self::Time => {
                &["time", "timestamp", "ts", "datetime", "date", "received", "recv", "arrival"]
            }
            Self::Sent => &["sent", "send"],
            Self::Rtt => &["rtt", "latency", "response_time"],
            Self::Seq => &["seq", "sequence"],
            Self::Host => &["host", "target", "peer"],
            Self::Client => &["client", "client_id"],
            Self::Status => &["status", "success"],
        }
    }

    /// The role of a column with this name, if the name is a known one.
    pub(crate) fn of_column(name: &str) -> Option<Self> {
        let name = plain_name(name);
        let (name, _) = split_unit(&name);
        Self::ALL.into_iter().find(|role| role.column_names().contains(&name))
    }

    /// Parses a role as the user writes it. That of a time may end with a unit, as in `rtt_ms`.
    pub(crate) fn parse(text: &str) -> Result<(Self, Option<Unit>), String> {
        let (word, unit) = split_unit(text);
        let role = Self::ALL.into_iter().find(|role| role.word() == word);
        role.filter(|role| unit.is_none() || matches!(role, Self::Time | Self::Sent | Self::Rtt))
            .map(|role| (role, unit))
            .ok_or_else(|| format!("`{text}` is no role; use {ROLES}"))
    }

    /// Checks that these roles together describe a heartbeat.
    pub(crate) fn check(roles: &[Self]) -> Result<(), String> {
        let has = |role| roles.contains(&role);
        if let Some(place) = (0..roles.len()).find(|place| roles[..*place].contains(&roles[*place]))
        {
            return Err(format!("the role `{}` occurs twice; give it once", roles[place].word()));
        }
        let problem = if has(Self::Host) && has(Self::Client) {
            "give `host` for separate links or `client` for the clients of a server, but not both"
        } else if has(Self::Time) && has(Self::Sent) && has(Self::Rtt) {
            "give only two of `time`, `sent` and `rtt`"
        } else if !has(Self::Time) && !has(Self::Rtt) && !has(Self::Status) {
            "nothing shows that a heartbeat arrived; give `time`, `rtt` or `status`"
        } else {
            return Ok(());
        };
        Err(problem.into())
    }
}

/// All roles, for messages.
pub(crate) const ROLES: &str = "time, sent, rtt, seq, host, client or status";

/// A name in lower case, with underscores between its words: `RTT (ms)` becomes `rtt_ms`.
pub(crate) fn plain_name(name: &str) -> String {
    // A character that could not be decoded may be the `µ` of a unit.
    let is_letter = |c: char| c.is_alphanumeric() || c == char::REPLACEMENT_CHARACTER;
    let words = name.split(|c| !is_letter(c)).filter(|word| !word.is_empty());
    Vec::from_iter(words).join("_").to_lowercase()
}

/// Splits off the unit with which a plain name ends.
pub(crate) fn split_unit(name: &str) -> (&str, Option<Unit>) {
    let split = name.rsplit_once('_').and_then(|(start, end)| Some((start, end.parse().ok()?)));
    split.map_or((name, None), |(start, unit)| (start, Some(unit)))
}
