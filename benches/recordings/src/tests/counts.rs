//! Files whose heartbeats and intervals are easily miscounted.

use super::read_all;
use crate::Hints;
use crate::trace::Recording;

fn read(head: &str, count: u64, row: impl Fn(u64) -> String) -> Recording {
    let text = head.to_owned() + &String::from_iter((0..count).map(|at| row(at) + "\n"));
    read_all(text.as_bytes(), &Hints::default()).unwrap().remove(0)
}

#[test]
fn whole_seconds_on_lines_of_their_own_are_not_exact() {
    let run = |at| {
        format!(
            "Thu Oct 09 08:00:{:02} UTC 2025\nPING db (192.0.2.7) 56(84) bytes of data.\n\
             64 bytes from 192.0.2.7: icmp_seq=1 ttl=57 time=20.{} ms",
            at * 23 / 100,
            at % 7
        )
    };
    let interval_ms = read("", 250, run).trace.interval_ns() / 1_000_000;
    assert!((225..235).contains(&interval_ms), "{interval_ms}");
}

#[test]
fn a_french_duplicate_does_not_hide_the_last_outage() {
    let reply = |seq| format!("64 octets de 192.0.2.7 : icmp_seq={seq} ttl=57 temps=20.1 ms");
    let line = |at| match at {
        100 => reply(100) + " (DUPLIQUÉ !)",
        101 => "120 paquets transmis, 100 reçus, +1 dupliqués, temps 11900 ms".to_owned(),
        _ => reply(at + 1),
    };
    let trace = read("PING db (192.0.2.7) 56(84) octets de données.\n", 102, line).trace;
    assert_eq!((trace.rows.len(), trace.lost()), (120, 20));
}

#[test]
fn translated_messages_about_losses_are_understood() {
    for loss in [
        "encore aucune réponse pour icmp_seq=51",
        "64 octets de 192.0.2.7 : icmp_seq=51 ttl=57 temps=20.1 ms (MAUVAISE SOMME DE CONTRÔLE !)",
        "64 Bytes von 192.0.2.7: icmp_seq=51 ttl=57 Zeit=20.1 ms (FEHLERHAFTE PRÜFSUMME!)",
    ] {
        let line = |at| match at {
            50 => loss.to_owned(),
            100 => "100 paquets transmis, 99 reçus, temps 9900 ms".to_owned(),
            _ => format!("64 octets de 192.0.2.7 : icmp_seq={} ttl=57 temps=20.1 ms", at + 1),
        };
        let trace = read("PING db (192.0.2.7) 56(84) octets de données.\n", 101, line).trace;
        assert_eq!((trace.rows.len(), trace.lost()), (100, 1), "{loss}");
    }
}
