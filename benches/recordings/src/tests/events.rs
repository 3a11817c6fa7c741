//! Timestamps with "up or down", and logs with a line for each heartbeat.

use super::{hints, losses, read, read_all};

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

/// A log of 200 outages at scattered times, with the given lines for their starts and their ends.
fn changes(header: &str, down: &str, up: &str) -> String {
    let mut text = format!("{header}\n");
    let mut time = 1_772_366_400;
    for outage in 0..200_u64 {
        time += 60 << (outage * 3 % 7);
        text += &format!("{}\n", down.replace('#', &time.to_string()));
        time += 5 + outage * 7 % 90;
        text += &format!("{}\n", up.replace('#', &time.to_string()));
    }
    text
}

#[test]
fn a_log_of_changes_is_refused_whatever_its_wording() {
    for (header, down, up) in [
        ("", "# db is down", "# db is up"),
        ("", "# db went down", "# db is up again\n# web is up again"),
        ("", "# db is down\n# db is down", "# db is up"),
        ("", "# heartbeat stopped", "# heartbeat resumed"),
        ("", "", "# ping is back"),
        ("timestamp,event,rtt_ms", "#,gone,", "#,back,20.5"),
        ("timestamp,duration_s", "", "#,12.5"),
    ] {
        for interval_ms in [0, 1_000, 300_000] {
            let text = changes(header, down, up);
            let (_, said) = read_all(text.as_bytes(), &hints(interval_ms, None)).expect_err(up);
            let causes = ["a line only when a host goes down", "a list of the changes"];
            assert!(causes.iter().any(|cause| said.contains(cause)), "{up}: {said}");
        }
    }
}

#[test]
fn checks_that_are_rare_late_or_often_lost_are_read() {
    let line = |check: u64| {
        let late = check * check % 41;
        let outcome = if check * check % 7 < 2 { "down" } else { "up" };
        format!("{} db is {outcome}\n", 1_772_366_400 + 300 * check + late)
    };
    let text: String = (0..200).map(line).collect();
    assert_eq!(read(text.as_bytes(), &hints(0, None)).unwrap().0.len(), 200);
}
