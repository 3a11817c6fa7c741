//! Logs of ping and fping.

use super::{EPOCH_S, assert_refused, each_second, hints, timing};

/// Six probes, of which the third and the last are lost.
const RTTS_MS: [u64; 6] = [20, 35, 0, 21, 22, 0];

/// A log in which `{n}` counts from `first`, `{ms}` is the round trip, `{s}` the second and
/// `{unix}` the Unix second. A loss has no line if `loss` is empty.
fn log(start: &str, first: u64, reply: &str, loss: &str, end: &str) -> String {
    let line = |(second, ms): (u64, u64)| {
        (if ms > 0 { reply } else { loss })
            .replace("{n}", &(first + second).to_string())
            .replace("{ms}", &ms.to_string())
            .replace("{s}", &format!("{second:02}"))
            .replace("{unix}", &(EPOCH_S + second).to_string())
    };
    format!("{start}\n{}\n{end}\n", (0..).zip(RTTS_MS).map(line).collect::<Vec<_>>().join("\n"))
}

pub(super) const START: &str = "PING db (192.0.2.7) 56(84) bytes of data.";
const REPLY: &str = "64 bytes from db (192.0.2.7): icmp_seq={n} ttl=57 time={ms}.0 ms";
const END: &str = "--- db ping statistics ---\n6 packets transmitted, 4 received, 33% packet loss, \
                   time 5000ms\nrtt min/avg/max/mdev = 20.0/24.5/35.0/6.1 ms";

/// Each form, and whether it needs `--interval`.
pub(super) fn forms() -> Vec<(String, bool)> {
    let bsd = "PING db (192.0.2.7): 56 data bytes";
    let bsd_end = "6 packets transmitted, 4 packets received, 33.3% packet loss";
    let windows = "Pinging db [192.0.2.7] with 32 bytes of data:";
    let windows_reply = "Reply from 192.0.2.7: bytes=32 time={ms}ms TTL=57";
    let windows_end = "Ping statistics for 192.0.2.7:\n    Packets: Sent = 6, Received = 4, Lost = \
                       2 (33% loss),\n    Minimum = 20ms, Maximum = 35ms, Average = 24ms";
    let fping = "db : [{n}], 64 bytes, {ms}.0 ms (20.0 avg, 0% loss)";
    let stamped = |stamp: &str| (log(START, 1, &format!("{stamp} {REPLY}"), "", END), false);
    vec![
        (log(START, 1, REPLY, "", END), false),
        (log("", 1, REPLY, "", END), false),
        (log(START, 1, REPLY, "no answer yet for icmp_seq={n}", ""), true),
        (
            log(START, 1, REPLY, "From 192.0.2.1 icmp_seq={n} Destination Host Unreachable", ""),
            true,
        ),
        (log(START, 1, REPLY, "ping: sendmsg: Network is unreachable", END), false),
        (log(START, 1, &REPLY.replace("icmp_seq", "icmp_req"), "", END), false),
        (log(START, 1, &format!("{REPLY}\n{REPLY} (DUP!)"), "", END), false),
        stamped("[{unix}.0{ms}000]"),
        stamped("[2026-03-01 12:00:{s}.0{ms}]"),
        stamped("Mar 01 12:00:{s}"),
        stamped("Sun Mar  1 12:00:{s} CET 2026:"),
        stamped("{unix}"),
        (
            log(
                "PING db (192.0.2.7) 56(84) Bytes an Daten.",
                1,
                "64 Bytes von 192.0.2.7: icmp_seq={n} ttl=57 Zeit={ms},0 ms",
                "",
                "6 Pakete übertragen, 4 empfangen, 33% Paketverlust, Zeit 5000ms",
            ),
            false,
        ),
        (
            log(
                "PING db (192.0.2.7) 56(84) octets de données.",
                1,
                "64 octets de 192.0.2.7\u{a0}: icmp_seq={n} ttl=57 temps={ms}.0 ms",
                "",
                "6 paquets transmis, 4 reçus, 33% packet loss, time 5000ms",
            ),
            false,
        ),
        (log(bsd, 0, REPLY, "Request timeout for icmp_seq {n}", bsd_end), true),
        (log(bsd, 0, REPLY, "Request timeout for seq {n}", bsd_end), true),
        (log(bsd, 0, &format!("12:00:{{s}}.0{{ms}}000 {REPLY}"), "", bsd_end), false),
        (log(bsd, 0, &REPLY.replace("icmp_seq", "seq"), "", bsd_end), true),
        (log(windows, 0, windows_reply, "Request timed out.", windows_end), true),
        (log("", 0, "Reply from 2001:db8::7: time={ms}ms", "General failure.", ""), true),
        (
            log(
                windows,
                0,
                &format!("3/1/2026 1:00:{{s}} PM - {windows_reply}"),
                "3/1/2026 1:00:{s} PM - Reply from 192.0.2.1: Destination host unreachable.",
                "",
            ),
            false,
        ),
        (
            log(
                "Ping wird ausgeführt für db mit 32 Bytes Daten:",
                0,
                "Antwort von 192.0.2.7: Bytes=32 Zeit={ms}ms TTL=57",
                "Zeitüberschreitung der Anforderung.",
                "    Pakete: Gesendet = 6, Empfangen = 4, Verloren = 2",
            ),
            true,
        ),
        (
            log(
                "Envoi d'une requête 'Ping'  db avec 32 octets de données\u{a0}:",
                0,
                "Réponse de 192.0.2.7\u{a0}: octets=32 temps={ms} ms TTL=57",
                "Délai d'attente de la demande dépassé.",
                "",
            ),
            true,
        ),
        (log("", 0, fping, "db : [{n}], timed out (20.0 avg, 33% loss)", ""), true),
        (log("", 0, fping, "", "db : 20.0 35.0 - 21.0 22.0 -"), true),
        (
            log("", 0, &format!("[{{unix}}.0{{ms}}] {fping}"), "", "db : xmt/rcv/%loss = 6/4/33%"),
            false,
        ),
        ("db : 20.0 35.0 - 21.0 22.0 -\n".into(), true),
    ]
}

#[test]
fn every_form_of_ping_reads_the_same() {
    for (text, needs_interval) in forms() {
        let given = hints(if needs_interval { 1_000 } else { 0 }, None);
        let (found, how) = timing(&text, &given);
        // Whole seconds leave the send times open by as much as the round trips differ.
        let slack_us = if how.contains("spread evenly") { 15_000 } else { 0 };
        let wanted = each_second(&RTTS_MS);
        let agree =
            found.iter().zip(&wanted).all(|(a, b)| a.0.abs_diff(b.0) <= slack_us && a.1 == b.1);
        assert!(agree && found.len() == wanted.len(), "{text}\n{how}\n{found:?}");
        assert_eq!(how.contains("skipped"), text.contains("sendmsg"), "{text}\n{how}");
        if needs_interval {
            let message = super::read(text.as_bytes(), &hints(0, None)).unwrap_err().1;
            assert!(message.contains("--interval 1s"), "{message}");
        }
    }
}

#[test]
fn windows_is_read_in_its_encodings() {
    let given = hints(1_000, None);
    let code_page = b"R\x82ponse de 192.0.2.7\xff: octets=32 temps<1ms TTL=57\r\n\
                      D\x82lai d'attente de la demande d\x82pass\x82.\r\n";
    let text = "\u{feff}Antwort von ::1: Zeit<1ms\r\nZeitüberschreitung der Anforderung.\r\n";
    let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [&code_page[..], &utf16] {
        assert_eq!(timing(bytes, &given).0, [(0, Some(500)), (1_000_000, None)]);
    }
}

/// A reply of `ping -D` to a probe that was sent `sent_ms` after the start.
pub(super) fn reply(number: u64, sent_ms: u64, rtt_ms: u64) -> String {
    let at_ms = EPOCH_S * 1_000 + sent_ms + rtt_ms;
    let (seconds, ms) = (at_ms / 1_000, at_ms % 1_000);
    format!("[{seconds}.{ms:03}] 64 bytes from db: icmp_seq={number} ttl=57 time={rtt_ms} ms\n")
}

#[test]
fn late_replies_find_their_place_across_a_wrap() {
    let text = [(65_534, 0, 20), (0, 2_000, 20), (65_535, 1_000, 1_500), (1, 3_000, 20)]
        .map(|(number, sent_ms, rtt_ms)| reply(number, sent_ms, rtt_ms))
        .join("no answer yet for icmp_seq=65535\n");
    assert_eq!(timing(text, &hints(0, None)).0, each_second(&[20, 1_500, 20, 20]));
}

#[test]
fn an_outage_may_be_longer_than_the_numbers() {
    for lost in [40_000, 65_500, 65_535, 70_000] {
        let text: String = (1..50)
            .chain(50 + lost..100 + lost)
            .map(|seq| reply(seq % 65_536, seq * 10, 5))
            .collect();
        let (found, how) = timing(text, &hints(0, None));
        assert_eq!(found.iter().filter(|row| row.1.is_none()).count() as u64, lost, "{how}");
    }
}

#[test]
fn losses_before_the_first_reply_count() {
    let text = format!("{START}\n{}{}", reply(3, 2_000, 5), reply(4, 3_000, 5));
    assert_eq!(timing(text, &hints(0, None)).0, each_second(&[0, 0, 5, 5]));
}

#[test]
fn runs_are_joined_without_the_time_between_them() {
    let run = |from_ms: u64| (1..=3).map(|n| reply(n, from_ms + n * 1_000, 5)).collect::<String>();
    for start in [format!("{START}\n"), String::new()] {
        let (found, how) =
            timing(format!("{start}{}{start}{}", run(0), run(3_600_000)), &hints(0, None));
        assert_eq!(found, each_second(&[5; 6]));
        let remark =
            "runs joined: 2; gaps between runs, which are left out: 1, the longest 60.0 min";
        assert!(how.contains(remark), "{how}");
    }
}

#[test]
fn a_loop_of_date_and_one_ping_is_one_series() {
    let once = |(second, ms): (u64, u64)| {
        let reply = format!("64 bytes from db: icmp_seq=1 ttl=57 time={ms} ms\n");
        format!(
            "Sun Mar  1 12:00:0{second} UTC 2026\n{START}\n{}1 packets transmitted, {} received\n",
            if ms > 0 { &reply } else { "" },
            ms.min(1)
        )
    };
    let text: String = (0..).zip([5, 5, 0, 5, 5]).map(once).collect();
    assert_eq!(timing(text, &hints(0, None)).0, each_second(&[5, 5, 0, 5, 5]));
}

/// An interval of 1.003 s skips a second now and then, which is no delay.
#[test]
fn whole_seconds_add_no_jitter() {
    let line = |n: u64| {
        format!(
            "{} 64 bytes from db: icmp_seq={n} ttl=57 time=5 ms\n",
            EPOCH_S + (n * 1_003 + 400) / 1_000
        )
    };
    let (found, _) = timing((1..2_000).map(line).collect::<String>(), &hints(0, None));
    for pair in found.windows(2) {
        assert!((pair[1].0 - pair[0].0).abs_diff(1_003_000) < 1_000, "{pair:?}");
    }
}

#[test]
fn what_is_left_out_or_doubtful_is_reported() {
    let replies = [1, 2, 3].map(|n| reply(n, n * 1_000, 5)).concat();
    for (more, remark) in [
        (
            "hello\u{7}\n[1772366409.0] 64 bytes from db: icmp_seq=9 ttl=57 ti",
            r"skipped: 2, first line 4, `hello\u{7}`",
        ),
        (
            "9 packets transmitted, 8 received",
            "lines may be missing: 1, first line 4, `9 packets transmitted, 8 received`",
        ),
        (&reply(4, 33_000, 5), "count as silences: 1, the longest 30.0 s before line 4"),
        (&reply(4, 603_000, 5), "stops of the logger: 1, the longest 9.98 min before line 4"),
        (&reply(4, 4_000, 5).replace('\n', " (odd)"), "ignored: 1, first line 4, `(odd)`"),
        (
            &reply(4, 4_000, 5).replace('\n', " (BAD CHECKSUM!)"),
            "read as losses: 1, first line 4, `(BAD CHECKSUM!)`",
        ),
        ("icmp_seq=4 what", "skipped: 1, first line 4, `icmp_seq=4 what`"),
        ("12:00:05 link down", "skipped: 1, first line 4, `12:00:05 link down`"),
        ("Packets: Sent = 4", "may be missing: 1, first line 4, `Packets: Sent = 4`"),
        ("db : [4], timed out", "-t), read as losses: 1, first line 4, `db : [4], timed out`"),
    ] {
        let (_, how) = timing(format!("{replies}{more}"), &hints(0, None));
        assert!(how.ends_with(remark), "{how}");
    }
}

#[test]
fn a_log_without_timestamps_is_said_to_hide_pauses() {
    let stamped = [1, 2, 3].map(|n| reply(n, n * 1_000, 5)).concat();
    let plain = [1, 2, 3].map(|n| format!("64 bytes from db: icmp_seq={n} ttl=57 time=5 ms\n"));
    for (text, interval_ms, hides_pauses) in [(stamped, 0, false), (plain.concat(), 1_000, true)] {
        let (_, how) = timing(text, &hints(interval_ms, None));
        assert_eq!(how.contains("pauses of the sender do not show"), hides_pauses, "{how}");
    }
}

/// A run whose replies have no timestamps.
fn plain_run(replies: u64) -> String {
    let line = |n| format!("64 bytes from db: icmp_seq={n} ttl=57 time=5 ms\n");
    format!("{START}\n{}", (1..=replies).map(line).collect::<String>())
}

/// Send times from the interval would hide the pauses that the timestamps show.
#[test]
fn runs_with_and_without_timestamps_are_not_mixed() {
    let line = |n: u64| match n % 2 {
        0 => reply(n, n * 1_000, 5),
        _ => format!("[{}.0] no answer yet for icmp_seq={n}\n", EPOCH_S + n + 1),
    };
    let stamped = format!("{START}\n{}", (1..=100).map(line).collect::<String>());
    let plain = plain_run(10);
    for (text, line, from) in [(stamped.clone() + &plain, 103, 3), (plain + &stamped, 2, 14)] {
        let complaint = format!("no timestamp, but 50 replies starting at line {from} do");
        assert_refused(&text, &hints(1_000, None), line, &complaint);
    }
}

#[test]
fn a_few_timestamps_leave_the_send_times_to_the_interval() {
    let dated = |minute| format!("Sun Mar  1 12:{minute:02}:00 UTC 2026\n{}", plain_run(3));
    let short_run = [1, 2, 3].map(|n| reply(n, n * 1_000, 5)).concat();
    for text in [(0..60).map(dated).collect(), short_run + &plain_run(177)] {
        let (found, how) = timing(text, &hints(1_000, None));
        assert_eq!(found, each_second(&[5; 180]), "{how}");
    }
}

#[test]
fn a_refusal_names_the_cause() {
    let first = reply(1, 9_000, 5);
    for (text, line, complaint) in [
        ("[1.2] 16 bytes from db: icmp_seq=1 ttl=64\n".into(), 1, "send at least 16 bytes"),
        ("Respuesta desde 192.0.2.7: bytes=32 tiempo=5ms TTL=57\n".into(), 1, "is in a language"),
        (
            format!("{START}\nsomething else\n"),
            2,
            "`something else` is no reply with a round-trip time",
        ),
        (format!("{START}\n{END}\n"), 3, "is a summary"),
        (
            first.clone() + &reply(2, 10_000, 5).replace("db", "web"),
            2,
            "about `web`, and earlier lines about `db`",
        ),
        (first.clone() + "seq=2 what\nseq=3 what\n", 2, "neither a reply nor a loss"),
        (first + &reply(2, 0, 5), 2, "the time goes back by 8.99 s"),
    ] {
        assert_refused(&text, &hints(1_000, None), line, complaint);
    }
}

#[test]
fn a_round_trip_in_another_unit_is_no_loss() {
    let text = "seq=0 rtt=2ms rd=1ms\nseq=1 rtt=1000µs rd=500µs\nseq=3 rtt=1.2s rd=600ms\n";
    assert_eq!(timing(text, &hints(1_000, None)).0, each_second(&[2, 1, 0, 1_200]));
}
