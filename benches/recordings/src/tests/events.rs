//! Timestamps with "up or down", and logs with a line for each heartbeat.

use super::{hints, losses, read};

/// Ten heartbeats, of which the fourth and the fifth are lost. `#` counts them.
pub(super) fn forms() -> Vec<String> {
    let forms = [
        ("timestamp,status", "2026-03-01 12:00:0#,up", "2026-03-01 12:00:0#,down"),
        ("Time,probe_success", "177236640#,1", "177236640#,0"),
        ("time;online", "12:00:0#;True", "12:00:0#;False"),
        ("My link,\n,\ntime,status", "12:00:0#,up", "12:00:0#,down"),
        ("", "12:00:0#,INFO,up", "12:00:0#,WARN,down"),
        ("", "12:00:0#,192.0.2.7,OK,1.5,2.5", "12:00:0#,192.0.2.7,FAILED,-1,-1"),
        ("time,host,status", "12:00:0#,db,up", "12:00:0#,DB.,down"),
        ("time,lost", "12:00:0#,no", "12:00:0#,yes"),
        ("", "177236640#,OK", "177236640#,FAIL"),
        ("", "177236640# up", "177236640# down"),
        ("", "Sun Mar 1 12:00:0# CET 2026: online", "Sun Mar 1 12:00:0# CET 2026: offline"),
        ("", "[12:00:0#] INFO db is reachable", "[12:00:0#] ERROR db is not reachable"),
        ("", "Sun Mar 1 12:00:0# UTC 2026", ""),
        ("", "Mar 1 12:00:0# app: heartbeat", "Mar 1 12:00:0# app: no heartbeat"),
        ("", "2026-03-01T12:00:0#.02Z INFO heartbeat from n2 seq=#", ""),
        ("", "2026-03-01 12:00:0#,020 heartbeat received", "2026-03-01 12:00:0#,020 compacting"),
        ("", "12:00:0# heartbeat sent\n12:00:0# heartbeat received", "12:00:0# heartbeat sent"),
    ];
    let file = |(header, up, down): (&str, &str, &str)| {
        let line =
            |n: u8| if matches!(n, 3 | 4) { down } else { up }.replace('#', &n.to_string()) + "\n";
        format!("{header}\n{}", (0..10).map(line).collect::<String>())
    };
    forms.map(file).into()
}

#[test]
fn every_form_has_the_same_losses() {
    for text in forms() {
        let (rows, how) = read(text.as_bytes(), &hints(1_000, None)).expect(&text);
        assert_eq!((rows.len(), losses(&rows)), (10, vec![3, 4]), "{text}\n{how}");
        let has_other_lines =
            ["My link", "compacting", "sent", "no heart"].iter().any(|word| text.contains(word));
        assert_eq!(how.contains("lines skipped"), has_other_lines, "{how}");
    }
}

#[test]
fn an_unknown_outcome_is_refused() {
    let text = forms()[0].replace("down", "slow");
    super::assert_refused(&text, &hints(0, None), 5, "status is `slow`; write `up` or `down`");
    super::assert_refused(&text.replace("up", "1"), &hints(0, None), 2, "status is `1`; write");
}
