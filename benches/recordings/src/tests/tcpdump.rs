//! Captures of tcpdump.

use crate::Hints;
use crate::error::ParseError;
use crate::records::Record;

/// Sequence number, send time and arrival time in milliseconds.
type Ping = (u64, i64, Option<i64>);

fn samples(log: &str) -> Result<Vec<Ping>, (u64, String)> {
    let ms = |ns: i64| ns / 1_000_000;
    let in_ms = |record: &Record| {
        let sent_ns = record.at_ns.unwrap();
        (record.seq, ms(sent_ns), record.delay_ns.map(|ns| ms(sent_ns + ns)))
    };
    match crate::formats::read(std::io::Cursor::new(log.to_owned()), &Hints::default()) {
        Ok(contents) => Ok(contents.hosts[0].records.iter().map(in_ms).collect()),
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
    let wanted =
        [(65_535, 10_000, Some(10_020)), (65_536, 10_100, None), (65_537, 10_200, Some(10_230))];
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
    let log = "1.0 IP a > b: ICMP echo request, id 7, seq 1, length 64\n1.1 IP a > b: ICMP \
               echo request, id 8, seq 1, length 64\n";
    let (line, message) = samples(log).unwrap_err();
    assert!(line == 2 && message.contains("grep 'id 8,'"), "{message}");
}
