//! Parses a ping as `tcpdump -tt` prints it: echo requests are heartbeats, and the replies are
//! their arrivals.

use super::notes::Notes;
use super::number::{Style, Unit, date_and_time, time_of_day};
use super::series::{LOST, Sample};
use super::text::Lines;
use super::{Fault, ParseError, quoted};

const NUMBERS: usize = 1 << 16;
const DAY_NS: i64 = 86_400_000_000_000;

/// Whether a line shows an echo request or reply.
pub(super) fn is_from(line: &str) -> bool {
    line.contains("echo request") || line.contains("echo reply")
}

/// An echo request or reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Packet {
    at_ns: i64,
    /// Whether `at_ns` is only the time of the day.
    of_day: bool,
    is_answer: bool,
    id: u64,
    number: u64,
}

impl Packet {
    fn parse(line: &str) -> Option<Self> {
        let mut words = line.split_ascii_whitespace();
        let (first, second) = (words.next()?, words.next()?);
        let of_day = time_of_day(first);
        let at_ns = of_day
            .or_else(|| date_and_time(&format!("{first} {second}")))
            .or_else(|| Style::PLAIN.scaled(first, Unit::S.ns()))?;
        let value = |name| line.split_once(name)?.1.split([',', ' ']).next()?.parse::<u64>().ok();
        let number = value(" seq ").filter(|number| *number < NUMBERS as u64)?;
        let id = value(" id ").unwrap_or(0);
        Some(Self {
            at_ns,
            of_day: of_day.is_some(),
            is_answer: line.contains("echo reply"),
            id,
            number,
        })
    }
}

pub(super) fn read(lines: &mut Lines, notes: &mut Notes) -> Result<Vec<Sample>, ParseError> {
    let mut samples: Vec<Sample> = Vec::new();
    // The index of the newest request with each sequence number.
    let mut asked = vec![u32::MAX; NUMBERS];
    let (mut id, mut days_ns, mut before_ns) = (None, 0, i64::MIN);
    let mut unclear = None;
    while let Some((line, text)) = lines.next()? {
        if let Some(error) = unclear.take() {
            return Err(error);
        }
        if !is_from(text) {
            notes.skip(line, text);
            continue;
        }
        let Some(packet) = Packet::parse(text) else {
            let fault =
                Fault::Unclear { what: "ping as tcpdump shows it with -tt", found: quoted(text) };
            unclear = Some(ParseError::Malformed(line, fault));
            notes.skip(line, text);
            continue;
        };
        if *id.get_or_insert(packet.id) != packet.id {
            return Err(ParseError::Malformed(line, Fault::OtherPing { id: packet.id }));
        }
        if packet.of_day
            && packet.at_ns.saturating_add(days_ns) < before_ns.saturating_sub(DAY_NS / 2)
        {
            days_ns += DAY_NS;
        }
        let at_ns = packet.at_ns.saturating_add(days_ns);
        before_ns = at_ns;
        let place = &mut asked[packet.number as usize];
        if packet.is_answer {
            // Only the first reply counts, and replies to requests from before the capture are
            // ignored.
            if let Some(sample) =
                samples.get_mut(*place as usize).filter(|sample| sample.received_ns == LOST)
            {
                sample.received_ns = at_ns;
            }
            continue;
        }
        let newest = samples.last().map_or(packet.number, |sample| sample.seq);
        let ahead = packet.number.wrapping_sub(newest) % NUMBERS as u64;
        // A capture on all interfaces shows a packet on each.
        if ahead > 0 || samples.is_empty() {
            *place = samples.len() as u32;
            samples.push(Sample {
                seq: newest + ahead,
                sent_ns: at_ns,
                received_ns: LOST,
                line: line as u32,
            });
        }
    }
    let unseen = samples.windows(2).map(|pair| (pair[1].seq - pair[0].seq - 1) as usize).sum();
    notes.count("requests missing from the capture, which are left out", unseen);
    match unclear {
        Some(error) if samples.is_empty() => Err(error),
        _ => Ok(samples),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Sequence number, send time and arrival time in milliseconds.
    type Ping = (u64, i64, Option<i64>);

    fn samples(log: &str) -> Result<Vec<Ping>, (u64, String)> {
        let mut lines = Lines::new(std::io::Cursor::new(log.as_bytes().to_vec())).unwrap();
        let ms = |ns: i64| ns / 1_000_000;
        let in_ms = |s: Sample| {
            (s.seq, ms(s.sent_ns), Some(s.received_ns).filter(|ns| *ns != LOST).map(ms))
        };
        match read(&mut lines, &mut Notes::default()) {
            Ok(samples) => Ok(samples.into_iter().map(in_ms).collect()),
            Err(ParseError::Malformed(line, fault)) => Err((line, fault.to_string())),
            Err(other) => panic!("{other:?}"),
        }
    }

    #[test]
    fn replies_are_matched_to_requests() {
        let log = "tcpdump: listening on eth0\n10.000000 IP a > b: ICMP echo request, id 7, seq \
                   65535, length 64\n10.000100 IP a > b: ICMP echo request, id 7, seq 65535, \
                   length 64\n10.020000 IP b > a: ICMP echo reply, id 7, seq 65535, length \
                   64\n10.100000 IP a > b: ICMP echo request, id 7, seq 0, length 64\n10.200000 \
                   IP a > b: ICMP echo request, id 7, seq 1, length 64\n10.230000 IP b > a: ICMP \
                   echo reply, id 7, seq 1, length 64\n10.240000 IP b > a: ICMP echo reply, id 7, \
                   seq 1, length 64\n10.250000 IP a.22 > b.4000: Flags [P.], seq 1:5, ack 1, \
                   length 4\n10.3000";
        let wanted = [
            (65_535, 10_000, Some(10_020)),
            (65_536, 10_100, None),
            (65_537, 10_200, Some(10_230)),
        ];
        assert_eq!(samples(log), Ok(wanted.to_vec()));
    }

    #[test]
    fn every_clock_of_tcpdump_is_read() {
        let day = 86_400_000;
        for (first, second, passed) in [
            ("1700000000.5", "1700000000.6", 100),
            ("2024-03-01 23:59:59.9", "2024-03-02 00:00:00.0", 100),
            ("23:59:59.900000", "00:00:00.000000", 100),
        ] {
            let log = format!(
                "{first} IP6 a > b: ICMP6, echo request, id 1, seq 1, length 64\n{second} IP6 a > \
                 b: ICMP6, echo request, id 1, seq 2, length 64\n"
            );
            let found = samples(&log).unwrap();
            assert_eq!(found[1].1 - found[0].1, passed, "{first} of {day}");
        }
    }

    #[test]
    fn two_pings_are_not_mixed() {
        let log = "1.0 IP a > b: ICMP echo request, id 7, seq 1, length 64\n1.1 IP a > c: ICMP \
                   echo request, id 8, seq 1, length 64\n";
        let (line, message) = samples(log).unwrap_err();
        assert!(line == 2 && message.contains("grep 'id 8,'"), "{message}");
    }
}
