//! Recognises the columns of a table by their names: `seq`, `Sent (ms)`, `rx_time_us`.

use super::number::Unit;
use super::quoted;

/// A column of the table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Column {
    pub(super) place: usize,
    /// Its name in the file.
    pub(super) name: String,
    /// Its unit, from the name or from a row of units below the header.
    pub(super) unit: Option<Unit>,
}

/// The columns that matter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Columns {
    /// Without it, each row is the next heartbeat.
    pub(super) seq: Option<Column>,
    /// Without it, an interval must be known.
    pub(super) sent: Option<Column>,
    pub(super) received: Column,
    /// How many columns there are in all.
    pub(super) width: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Role {
    Seq,
    Sent,
    Received,
}

/// The words that name each role, most specific first. If several columns match, the most specific
/// word wins.
const WORDS: [(Role, &[&str]); 3] = [
    (
        Role::Seq,
        &["seq", "sequence", "seqno", "number", "nr", "no", "n", "index", "counter", "count", "id"],
    ),
    (Role::Sent, &["send", "sent", "sending", "tx", "transmit", "transmitted"]),
    (
        Role::Received,
        &["recv", "received", "receive", "rcvd", "rcv", "rx", "arrival", "arrived", "arrive"],
    ),
];
/// The names in this project's own recordings, which take precedence over all others.
const OWN: [&str; 3] = ["seq", "send_ns", "recv_ns"];
/// Words that may accompany those in a name, and are ignored.
const FILLERS: [&str; 13] = [
    "time",
    "times",
    "timestamp",
    "ts",
    "at",
    "on",
    "clock",
    "date",
    "utc",
    "of",
    "heartbeat",
    "packet",
    "icmp",
];

impl Columns {
    /// Assigns roles to these names. `None` unless one is the arrival time. Next to only a sequence
    /// number, any time column is.
    pub(super) fn named<'a>(names: impl Iterator<Item = &'a str>) -> Option<Self> {
        let mut best: [Option<(usize, Column)>; 3] = [None, None, None];
        let mut width = 0;
        let mut time = None;
        for (place, name) in names.enumerate() {
            width = place + 1;
            time = time
                .or_else(|| just_time(name).map(|unit| Column { place, name: quoted(name), unit }));
            if let Some((role, rank, unit)) = meaning(name)
                && best[role as usize].as_ref().is_none_or(|(found, _)| rank < *found)
            {
                best[role as usize] = Some((rank, Column { place, name: quoted(name), unit }));
            }
        }
        let [seq, sent, received] = best.map(|best| best.map(|(_, column)| column));
        let received = received.or(time.filter(|_| seq.is_some() && sent.is_none()))?;
        Some(Self { seq, sent, received, width })
    }

    /// A single column of arrival times. Its title may give the unit.
    pub(super) fn one(name: Option<&str>) -> Self {
        let unit = name.and_then(|name| words(name).iter().find_map(|word| unit(word)));
        let received = Column { place: 0, name: quoted(name.unwrap_or("its column").trim()), unit };
        Self { seq: None, sent: None, received, width: 1 }
    }

    /// Applies a row of units below the header, such as `-;ms;ms`. Returns whether `cells` is such
    /// a row.
    pub(super) fn take_units(&mut self, cells: &[&str]) -> bool {
        let bare = |cell: &str| cell.trim_matches(['(', ')', '[', ']']).to_owned();
        let is_unit = |cell: &&str| matches!(*cell, "" | "-" | "#") || unit(&bare(cell)).is_some();
        // A lone dash is a lost heartbeat.
        let is_row = cells.iter().all(is_unit)
            && cells.iter().any(|cell| !cell.is_empty())
            && cells != ["-"];
        if is_row {
            for column in self.sent.iter_mut().chain([&mut self.received]) {
                column.unit =
                    column.unit.or(cells.get(column.place).and_then(|cell| unit(&bare(cell))));
            }
        }
        is_row
    }
}

pub(super) fn unit(word: &str) -> Option<Unit> {
    word.to_lowercase().parse().ok()
}

/// The unit of a column whose name says only that it holds times. The inner value is `None` if the
/// name has no unit.
fn just_time(name: &str) -> Option<Option<Unit>> {
    let words = words(name);
    let is_time = words.iter().any(|word| matches!(word.as_str(), "time" | "timestamp" | "ts"));
    let all_known =
        words.iter().all(|word| FILLERS.contains(&word.as_str()) || unit(word).is_some());
    (is_time && all_known).then(|| words.iter().find_map(|word| unit(word)))
}

/// The role of a column with this name, how specific the name is (0 is best), and its unit.
fn meaning(name: &str) -> Option<(Role, usize, Option<Unit>)> {
    let own = OWN.iter().position(|own| *own == name);
    let mut found = None;
    let mut in_unit = None;
    for word in words(name) {
        let role = WORDS.iter().find_map(|(role, words)| {
            Some((*role, words.iter().position(|known| *known == word)?))
        });
        match role {
            Some((role, rank)) if found.is_none_or(|(found, _)| found == role) => {
                found = Some((role, found.map_or(rank, |(_, found)| rank.min(found))));
            }
            _ if FILLERS.contains(&word.as_str()) => {}
            _ => in_unit = Some(unit(&word).filter(|_| in_unit.is_none())?),
        }
    }
    let (role, rank) = found?;
    Some((role, if own.is_some() { 0 } else { rank + 1 }, in_unit))
}

/// The words of a name in lower case: `sendTime_ns`, `Send Time (ns)` and `sendtimens` have the
/// same three.
pub(super) fn words(name: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut after_small = false;
    for c in name.chars() {
        if !c.is_alphanumeric() || (after_small && c.is_uppercase()) {
            words.push(String::new());
        }
        if c.is_alphanumeric() {
            words.last_mut().into_iter().for_each(|word| word.extend(c.to_lowercase()));
        }
        after_small = c.is_lowercase();
    }
    words.into_iter().filter(|word| !word.is_empty()).flat_map(|word| parts(&word)).collect()
}

/// Splits a word such as `sendtime` or `rxms`, if all that follows a known word is known too.
fn parts(word: &str) -> Vec<String> {
    let is_rest = |rest: &str| FILLERS.contains(&rest) || unit(rest).is_some();
    let known = WORDS.iter().filter(|(role, _)| *role != Role::Seq).flat_map(|(_, words)| *words);
    let split = known
        .filter_map(|known| Some((*known, word.strip_prefix(known)?)))
        .find(|(_, rest)| is_rest(rest));
    split.map_or_else(|| vec![word.into()], |(known, rest)| vec![known.into(), rest.into()])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn places(names: &str) -> Option<(Option<usize>, Option<usize>, usize)> {
        let columns = Columns::named(names.split(','))?;
        let place = |column: Option<Column>| column.map(|column| column.place);
        Some((place(columns.seq), place(columns.sent), columns.received.place))
    }

    #[test]
    fn columns_go_by_many_names() {
        for names in [
            "seq,send_ns,recv_ns",
            "SEQ,Send Ns,Recv Ns",
            "Sequence number,Sent (ms),Received (ms)",
            "no,tx,rx",
            "icmp_seq,sendTime,recvTime",
            "id,txTimestamp,rxTimestamp",
            "packet,sendtime,arrivalms",
        ] {
            let wanted = if names.starts_with("packet") { None } else { Some(0) };
            assert_eq!(places(names), Some((wanted, Some(1), 2)), "{names}");
        }
        assert_eq!(
            places("host,recv_ns,id,seq,send_ns,sent_wall,received"),
            Some((Some(3), Some(4), 1))
        );
        assert_eq!(places("arrival"), Some((None, None, 0)));
        assert_eq!(places("seq,timestamp_ms"), Some((Some(0), None, 1)));
        for names in ["time,rtt", "sender,receiver", "receive errors,send errors", "1,2,3", ""] {
            assert_eq!(places(names), None, "{names}");
        }
    }

    #[test]
    fn units_stand_in_names_or_below_them() {
        let units = |names: &str, below: &str| {
            let mut columns = Columns::named(names.split(',')).unwrap();
            let taken = columns.take_units(&below.split(',').collect::<Vec<_>>());
            (taken, columns.sent.unwrap().unit, columns.received.unit)
        };
        assert_eq!(units("seq,sent (ms),rx_us", "0,5,6"), (false, Some(Unit::Ms), Some(Unit::Us)));
        assert_eq!(units("seq,sent,received", "-,[s],µs"), (true, Some(Unit::S), Some(Unit::Us)));
        assert_eq!(units("seq,sent,received", "1,1,"), (false, None, None), "a lost heartbeat");
        assert_eq!(units("seq,send_ns,recv_ns", "-,-,-"), (true, Some(Unit::Ns), Some(Unit::Ns)));
    }
}
