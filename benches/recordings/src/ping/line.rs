//! What one line of ping or fping says, on any system, in English, German or French.

use super::super::number::{Style, Unit};
use super::super::probes::RTT_MAX_NS;

/// What precedes a sequence number. `seq=` also ends `icmp_seq=`.
const NUMBER_KEYS: [&str; 3] = ["seq=", "icmp_req=", "icmp_seq "];
/// The names of the round trip in the languages in which [`FAILURES`] are known.
const RTT_KEYS: [&str; 3] = ["time", "zeit", "temps"];
/// What Windows writes for a lost probe. The parts avoid accents, which depend on the code page.
const FAILURES: [&str; 15] = [
    "timed out",
    "unreachable",
    "general failure",
    "transmit failed",
    "ttl expired",
    "no resources",
    "hardware error",
    "berschreitung der anforderung",
    "nicht erreichbar",
    "allgemeiner fehler",
    "abgelaufen",
    "attente de la demande",
    "impossible de joindre",
    "faillance g",
    "lors du transit",
];
/// Parts of the lines around the statistics, which tell nothing more.
const SUMMARIES: [&str; 10] = [
    "statisti",
    "min/",
    "minimum",
    "packets:",
    "pakete:",
    "paquets",
    "verlust",
    "approximat",
    "zeitangaben",
    "^c",
];

/// The meaning of a line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Line<'a> {
    /// The first line of a run, and the number of its first probe.
    Start {
        target: &'a str,
        first_number: u64,
    },
    /// Windows prints no number.
    Reply {
        host: &'a str,
        number: Option<u64>,
        rtt_ns: i64,
    },
    /// A probe has had no reply, so far.
    Loss {
        number: Option<u64>,
    },
    /// A second reply to a probe.
    Duplicate,
    /// The statistics at the end of a run. Only iputils gives the time from first to last probe.
    Totals {
        sent: u64,
        received: u64,
        first_number: Option<u64>,
        took_ns: Option<i64>,
    },
    /// All round trips of a run, as `fping -C` lists them.
    List {
        host: &'a str,
        rtts_ns: Vec<Option<i64>>,
    },
    /// Another line of the statistics.
    Summary,
    /// A reply that cannot be used, and what to do about it.
    Unusable(&'static str),
    Other,
}

impl<'a> Line<'a> {
    pub(super) fn parse(text: &'a str) -> Self {
        // This keeps the place of every character.
        let lower = text.to_ascii_lowercase();
        if lower.contains("dup!") || lower.contains("duplicate for") {
            return Self::Duplicate;
        }
        Self::of_fping(text)
            .or_else(|| Self::of_probe(text, &lower))
            .or_else(|| Self::start(text, &lower))
            .or_else(|| Self::totals(&lower))
            .unwrap_or_else(|| match SUMMARIES.iter().any(|part| lower.contains(part)) {
                true => Self::Summary,
                false => Self::Other,
            })
    }

    /// Whether only ping writes such a line.
    pub(super) fn is_typical(&self) -> bool {
        !matches!(self, Self::Loss { number: None } | Self::Summary | Self::Other)
    }

    fn of_probe(text: &'a str, lower: &str) -> Option<Self> {
        let key = NUMBER_KEYS.iter().find_map(|key| Some((lower.find(key)?, key.len())));
        let number = key.and_then(|(place, length)| leading(&lower[place + length..]));
        let has_ttl = lower.contains("ttl=") || lower.contains("hlim=");
        let is_windows =
            ["reply from", "antwort von", "ponse de"].iter().any(|s| lower.contains(s));
        let Some((name, rtt_ns)) = round_trip(lower) else {
            let is_failure = FAILURES.iter().any(|part| lower.contains(part));
            return if has_ttl && !is_failure {
                Some(Self::Unusable(
                    "has no round-trip time that is understood; record with `LC_ALL=C ping -D`, \
                     and let ping send at least 16 bytes",
                ))
            } else {
                (number.is_some() || is_failure).then_some(Self::Loss { number })
            };
        };
        if number.is_none() && !has_ttl && !is_windows {
            return None;
        }
        if number.is_none() && key.is_some() {
            return Some(Self::Unusable("has a damaged sequence number; remove the line"));
        }
        if number.is_none() && !RTT_KEYS.iter().any(|key| name.ends_with(key)) {
            return Some(Self::Unusable(
                "is in a language whose lines for losses are not known; record in English, German \
                 or French",
            ));
        }
        Some(Self::Reply { host: host(text), number, rtt_ns })
    }

    /// `db : [3], 64 bytes, 1.20 ms (1.10 avg, 0% loss)`, `db : 1.20 - 1.31`, or the totals.
    fn of_fping(text: &'a str) -> Option<Self> {
        let (before, after) = text.rsplit_once(" : ")?;
        let host = before.split_whitespace().next_back()?;
        if let Some(counts) = after.strip_prefix("xmt/rcv/%loss = ") {
            let (sent, received) = (leading(counts)?, leading(counts.split_once('/')?.1)?);
            return Some(Self::Totals { sent, received, first_number: Some(0), took_ns: None });
        }
        if let Some((number, outcome)) = after.strip_prefix('[').and_then(|s| s.split_once("], ")) {
            let number = Some(number.parse().ok()?);
            if outcome.starts_with("timed out") {
                return Some(Self::Loss { number });
            }
            let rtt = outcome.split_once("bytes, ")?.1.split_once(" ms")?.0;
            return Some(Self::Reply { host, number, rtt_ns: milliseconds(rtt)? });
        }
        let entry = |word: &str| match word {
            "-" => Some(None),
            _ if word.contains('.') || word.len() >= 3 => milliseconds(word).map(Some),
            _ => None,
        };
        let rtts_ns: Vec<_> = after.split_whitespace().map(entry).collect::<Option<_>>()?;
        (rtts_ns.len() > 2).then_some(Self::List { host, rtts_ns })
    }

    fn start(text: &'a str, lower: &str) -> Option<Self> {
        let sizes = ["bytes of data", "data bytes", "daten", "octets de donn", "bytes) "];
        if !sizes.iter().any(|size| lower.contains(size)) {
            return None;
        }
        let after = ["pinging ", "ping wird ausgef", "'ping'", "ping6(", "ping "]
            .iter()
            .find_map(|start| Some((*start, &text[lower.find(start)? + start.len()..])));
        let target = match after? {
            ("ping wird ausgef", rest) => rest.split_whitespace().nth(2),
            ("ping6(", rest) => rest.split_whitespace().next_back(),
            (_, rest) => rest.split_whitespace().next(),
        }?;
        // iputils counts from 1. The pings of BSD, macOS and BusyBox count from 0, and have a colon
        // after the address.
        let from_zero = lower.contains("): ") || lower.contains("ping6(");
        Some(Self::Start { target, first_number: u64::from(!from_zero) })
    }

    /// `5 packets transmitted, 4 received, 20% packet loss, time 4001ms`.
    fn totals(lower: &str) -> Option<Self> {
        let words = [" packets transmitted", " pakete ", " paquets transmis"];
        let (before, after) = words.iter().find_map(|words| lower.split_once(words))?;
        let sent = before.split_whitespace().next_back()?.parse().ok()?;
        let received = leading(after.split_once(", ")?.1)?;
        let took = after.trim_end().strip_suffix("ms").and_then(|rest| {
            Style::PLAIN.scaled(rest.split_whitespace().next_back()?, Unit::Ms.ns())
        });
        Some(Self::Totals { sent, received, first_number: took.map(|_| 1), took_ns: took })
    }
}

/// The number with which `text` begins.
fn leading(text: &str) -> Option<u64> {
    text.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

fn milliseconds(text: &str) -> Option<i64> {
    let style = if text.contains(',') { Style::COMMA } else { Style::PLAIN };
    style.scaled(text, Unit::Ms.ns()).filter(|ns| (0..=RTT_MAX_NS).contains(ns))
}

/// The value of the first `name=12.3 ms`, and the text up to its name. `name<1ms` counts as half.
fn round_trip(lower: &str) -> Option<(&str, i64)> {
    lower.match_indices(['=', '<']).find_map(|(place, sign)| {
        let rest = &lower[place + 1..];
        let (value, unit) =
            rest.split_at(rest.find(|c: char| !c.is_ascii_digit() && !".,".contains(c))?);
        let ns = unit.trim_start().starts_with("ms").then(|| milliseconds(value))??;
        Some((&lower[..place], if sign == "<" { ns / 2 } else { ns }))
    })
}

/// Who replied: the last word before the first `name=value`.
fn host(text: &str) -> &str {
    let words = text.split_whitespace().take_while(|word| !word.contains(['=', '<']));
    // French has a space before the colon, which a code page may turn into any character.
    let words = words.map(|word| word.trim_matches(|c: char| !c.is_ascii_alphanumeric()));
    words.filter(|word| !word.is_empty()).last().unwrap_or("")
}
