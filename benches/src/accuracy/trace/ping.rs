//! Parses the output of `ping -D`. The time in brackets is the arrival of the reply, and the
//! request was sent `time=` earlier.

use super::number::{Style, Unit};
use super::series::Sample;
use super::text::Lines;
use super::{Fault, ParseError, quoted};

/// The sequence numbers of ping have 16 bits.
const NUMBERS: u64 = 1 << 16;

/// Whether a line is from a log of ping.
pub(super) fn is_from(line: &str) -> bool {
    line.starts_with("PING ") || (line.contains("icmp_seq=") || line.contains(" bytes from "))
}

/// An echo reply: its arrival time, sequence number and round-trip time.
#[derive(Debug, PartialEq, Eq)]
struct Answer {
    at_ns: i64,
    number: u64,
    took_ns: i64,
}

impl Answer {
    /// `None` for any line that is not a reply, and for a duplicate.
    fn parse(line: &str) -> Result<Option<Self>, Fault> {
        let Some((before, after)) = line.split_once(" bytes from ") else { return Ok(None) };
        if line.contains("(DUP!)") {
            return Ok(None);
        }
        let Some(at) = before.trim_start().strip_prefix('[').and_then(|rest| rest.split_once(']'))
        else {
            return Err(Fault::PingWithoutTimes {
                found: quoted(line),
                advice: "the time of day: record with `ping -D`",
            });
        };
        if !after.contains(" time") {
            let advice = "`time=`: let ping send at least 16 bytes";
            return Err(Fault::PingWithoutTimes { found: quoted(line), advice });
        }
        let value = |names: [&str; 2]| {
            let rest = names.iter().find_map(|name| Some(after.split_once(name)?.1))?;
            rest.split([' ', '\t']).next()
        };
        let ns = |text: &str, unit: Unit| {
            let style = if text.contains(',') { Style::COMMA } else { Style::PLAIN };
            style.scaled(text, unit.ns()).filter(|ns| *ns >= 0)
        };
        let answer = || {
            Some(Self {
                at_ns: ns(at.0, Unit::S)?,
                number: value([" icmp_seq=", " seq="])?
                    .parse()
                    .ok()
                    .filter(|number| *number < NUMBERS)?,
                took_ns: ns(value([" time=", " time<"])?, Unit::Ms)?,
            })
        };
        answer()
            .map(Some)
            .ok_or_else(|| Fault::Unclear { what: "answer to ping", found: quoted(line) })
    }
}

pub(super) fn read(lines: &mut Lines) -> Result<Vec<Sample>, ParseError> {
    let mut samples: Vec<Sample> = Vec::new();
    let mut newest: Option<Sample> = None;
    // A log whose program was killed may end within a line.
    let mut unclear = None;
    while let Some((line, text)) = lines.next()? {
        if let Some(error) = unclear.take() {
            return Err(error);
        }
        if text.starts_with("PING ") && newest.is_some() {
            return Err(ParseError::Malformed(line, Fault::SecondPing { found: quoted(text) }));
        }
        let answer = match Answer::parse(text) {
            Ok(Some(answer)) => answer,
            Ok(None) => continue,
            Err(fault) => {
                unclear = Some(ParseError::Malformed(line, fault));
                continue;
            }
        };
        let sent_ns = answer.at_ns - answer.took_ns;
        let seq = newest.map_or(answer.number, |newest| follow(newest, answer.number, sent_ns));
        let sample = Sample { seq, sent_ns, received_ns: answer.at_ns, line: line as u32 };
        if newest.is_none_or(|newest| newest.seq < seq) {
            newest = Some(sample);
        }
        samples.push(sample);
    }
    match unclear {
        Some(error) if samples.is_empty() => Err(error),
        _ => Ok(samples),
    }
}

/// Extends a 16-bit sequence number to its full value, which is either after the newest one or that
/// of a late reply.
fn follow(newest: Sample, number: u64, sent_ns: i64) -> u64 {
    let ahead = number.wrapping_sub(newest.seq) % NUMBERS;
    if sent_ns > newest.sent_ns || ahead == 0 {
        newest.seq + ahead
    } else {
        (newest.seq + ahead).saturating_sub(NUMBERS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sequence number, send time and arrival time in milliseconds.
    type Ping = (u64, i64, i64);

    fn samples(log: &str) -> Result<Vec<Ping>, (u64, String)> {
        let mut lines = Lines::new(std::io::Cursor::new(log.as_bytes().to_vec())).unwrap();
        let ms = |sample: Sample| {
            (sample.seq, sample.sent_ns / 1_000_000, sample.received_ns / 1_000_000)
        };
        match read(&mut lines) {
            Ok(samples) => Ok(samples.into_iter().map(ms).collect()),
            Err(ParseError::Malformed(line, fault)) => Err((line, fault.to_string())),
            Err(other) => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_forms_of_ping_are_read() {
        let log = "PING db (10.0.0.2) 56(84) bytes of data.\n[1.200000] 64 bytes from db \
                   (10.0.0.2): icmp_seq=65535 ttl=64 time=100 ms\n[2.1] no answer yet for \
                   icmp_seq=0\n[3.250000] 64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=150 \
                   ms\n[3.260000] 64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=160 ms \
                   (DUP!)\n[3.300000] 64 bytes from 10.0.0.2: icmp_seq=0 ttl=64 time=1200 \
                   ms\n[4.000000] From 10.0.0.1 icmp_seq=2 Destination Host \
                   Unreachable\n[5.100500] 64 bytes from 10.0.0.2: seq=3 ttl=64 time=0.500 \
                   ms\n\n--- db ping statistics ---\n5 packets transmitted, 4 received, +1 \
                   duplicates, 20% packet loss, time 4001ms\n[6.1005] 64 bytes from 10";
        let wanted = [
            (65_535, 1_100, 1_200),
            (65_537, 3_100, 3_250),
            (65_536, 2_100, 3_300),
            (65_539, 5_100, 5_100),
        ];
        assert_eq!(samples(log), Ok(wanted.to_vec()));
    }

    #[test]
    fn ambiguous_logs_are_rejected() {
        let answer = "[1.2] 64 bytes from db: icmp_seq=1 ttl=64 time=100 ms\n";
        for (log, line, complaint) in [
            (
                "64 bytes from db: icmp_seq=1 ttl=64 time=1 ms\n".repeat(2),
                1,
                "lacks the time of day: record with `ping -D`",
            ),
            (
                "[1.2] 16 bytes from db: icmp_seq=1 ttl=64\n".repeat(2),
                1,
                "let ping send at least 16 bytes",
            ),
            (
                format!("{answer}PING db (10.0.0.2) 56(84) bytes of data.\n"),
                2,
                "a second ping begins",
            ),
            (
                format!("[x] 64 bytes from db: icmp_seq=1 ttl=64 time=1 ms\n{answer}"),
                1,
                "is no answer to ping",
            ),
        ] {
            let (found, message) = samples(&log).unwrap_err();
            assert!(found == line && message.contains(complaint), "{found}: {message}");
        }
    }
}
