//! Several hosts in one file.

use super::{assert_refused, hints, losses, read_all};

/// Five requests to `db` and to `web`, which loses the third. `@` is the host, `~` the end of its
/// address, `#` the number of the request and `%` that of the row.
pub(super) fn forms() -> Vec<String> {
    let start = "PING @ (192.0.2.~) 56(84) bytes of data.\n";
    let reply = "64 bytes from 192.0.2.~: icmp_seq=# ttl=57 time=5 ms\n";
    let request = "#.0 IP me > @: ICMP echo request, id ~, seq #, length 64\n";
    let file = |header: &str, up: &str, down: &str| {
        let of = |text: &str, row: usize| {
            text.replace('@', ["db", "web"][row % 2])
                .replace('~', ["7", "8"][row % 2])
                .replace('#', &(row / 2 + 1).to_string())
                .replace('%', &row.to_string())
        };
        let rows: String = (0..10).map(|row| of(if row == 5 { down } else { up }, row)).collect();
        of(header, 0) + &of(header, 1) + &rows
    };
    vec![
        file(start, reply, "no answer yet for icmp_seq=#\n"),
        file(
            "",
            &format!("{start}{}", reply.replace('#', "1")),
            &format!("{start}1 packets transmitted, 0 received\n"),
        ),
        file(
            "",
            &format!("{start}{}", reply.replace('#', "1")),
            "ping: @: Name or service not known\n",
        ),
        file("", "@ : [#], 64 bytes, 5.0 ms\n", "@ : [#], timed out\n"),
        file("", &format!("{request}#.1 IP @ > me: ICMP echo reply, id ~, seq #\n"), request),
        file("id,time_s,host,rtt_ms\n", "%,#,@,5\n", "%,#,@,\n"),
        file("peer,seq,send_s,recv_s\n", "@,#,#,#.1\n", ""),
        file("", "12:00:0#,@,up\n", "12:00:0#,@,down\n"),
        file("", "12:00:0# @ up\n", "12:00:0# @ down\n"),
        file("", "12:00:0# heartbeat from @ seq=#\n", ""),
    ]
}

#[test]
fn each_host_is_one_recording() {
    for text in forms() {
        let all = read_all(text.as_bytes(), &hints(1_000, None)).expect(&text);
        let found: Vec<_> = all
            .iter()
            .map(|one| (&*one.trace.name, one.trace.rows.len(), losses(&one.trace.rows)))
            .collect();
        assert_eq!(found, [("link-db", 5, vec![]), ("link-web", 5, vec![2])], "{text}");
        assert!(all[1].how.contains("; host `web`"), "{}", all[1].how);
    }
}

#[test]
fn a_host_that_never_replies_is_named() {
    let all = read_all(b"a/b : 1.0 2.0 1.0\nweb : - - -\n", &hints(1_000, None)).unwrap();
    assert_eq!((all.len(), &*all[0].trace.name), (1, "link-a_b"));
    assert!(all[0].how.contains("never replied (web): 1"), "{}", all[0].how);
}

#[test]
fn a_loss_without_a_host_is_not_guessed() {
    let text = "time_s,host,rtt_ms\n0,db,5\n0,web,5\n1,,\n";
    assert_refused(text, &hints(0, None), 4, "does not say which of the hosts");
}

/// A file with this header, and a row for each of 120 seconds and each host.
fn file(header: &str, hosts: usize, row: impl Fn(&str, usize, usize) -> String) -> String {
    let rows = (0..120 * hosts).map(|at| {
        let second = at / hosts;
        row(&format!("2026-03-01 12:{:02}:{:02}", second / 60, second % 60), at % hosts, second)
            + "\n"
    });
    header.to_owned() + &rows.collect::<String>()
}

fn lengths(text: &str) -> Vec<usize> {
    let all = read_all(text.as_bytes(), &hints(1_000, None)).expect(&text[..100]);
    all.iter().map(|one| one.trace.rows.len()).collect()
}

#[test]
fn a_host_may_be_a_number() {
    for (header, row) in [
        ("timestamp,peer,rtt_ms\n", ",@,5"),
        ("timestamp,node_id,rtt_ms\n", ",@,5"),
        ("timestamp,host,status\n", ",@,up"),
        ("", " heartbeat from @"),
        ("", " heartbeat from @ seq #"),
        ("", " node @ up"),
        ("", " peer=@ is up"),
        ("", " PING 192.168.100.10@ OK - 0.#/1.#/2.5"),
    ] {
        let text = file(header, 3, |time, host, second| {
            time.to_owned() + &row.replace('@', &host.to_string()).replace('#', &second.to_string())
        });
        assert_eq!(lengths(&text), [120; 3], "{row}");
    }
}

#[test]
fn a_log_of_outcomes_may_have_many_hosts() {
    let text = file("", 200, |time, host, _| format!("{time} - PING 192.0.2.{host} OK"));
    assert_eq!(lengths(&text), [120; 200]);
}

#[test]
fn a_short_host_is_left_out() {
    let text = file("timestamp,host,rtt_ms\n", 2, |time, host, _| format!("{time},n{host},5"));
    assert_eq!(lengths(&(text + "2026-03-01 12:02:00,late,5\n")), [120; 2]);
}

#[test]
fn an_unused_column_refuses_a_table_only_if_it_names_hosts_or_failures() {
    // The column has its second value in one row of `period`.
    for (values, period, refusal) in [
        (["a.example", "b.example"], 30, Some("hosts (`a.example`, `b.example`)")),
        (["db", "web"], 2, Some("hosts (`db`, `web`)")),
        (["True", "False"], 30, Some("says `False`")),
        (["", "request timed out"], 30, Some("says `request timed out`")),
        (["web1", "web2"], 4, Some("hosts (`web1`, `web2`)")),
        (["", "504 Gateway Timeout"], 30, Some("says `504 Gateway Timeout`")),
        (["", "TimeoutError"], 30, Some("says `TimeoutError`")),
        (["0% packet loss", "100% packet loss"], 30, Some("says `100% packet loss`")),
        (["run1", "run2"], 30, None),
        (["LTE", "NR"], 30, None),
        (["False", "True"], 30, None),
        (["upload", "download"], 30, None),
        (["a.csv", "b.csv"], 30, None),
    ] {
        let text = file("timestamp,other,rtt_ms\n", 1, |time, _, second| {
            format!("{time},{},5", values[usize::from(second % period == 1)])
        });
        match refusal {
            Some(refusal) => assert_refused(&text, &hints(0, None), 3, refusal),
            None => assert_eq!(lengths(&text), [120]),
        }
    }
}

#[test]
fn several_links_to_one_host_are_refused() {
    for (column, names) in [
        ("source", ["192.0.2.1", "192.0.2.2", "192.0.2.3"]),
        ("source", ["1", "2", "3"]),
        ("prb_id", ["1001", "6042", "23817"]),
        ("ip", ["192.0.2.1", "192.0.2.2", "192.0.2.3"]),
        ("site", ["berlin", "paris", "rome"]),
    ] {
        for targets in [1, 2] {
            let header = format!("timestamp,{column},target,rtt_ms\n");
            let text = file(&header, 3 * targets, |time, link, _| {
                format!("{time},{},db{},5", names[link % 3], link / 3)
            });
            let (_, said) = read_all(text.as_bytes(), &hints(0, None)).unwrap_err();
            let wanted = format!("`{column}` is not used, but seems to name several links");
            assert!(said.starts_with(&wanted), "{said}");
        }
    }
}

#[test]
fn a_source_that_never_gets_a_reply_is_a_link_too() {
    let text = file("timestamp,source,target,rtt_ms\n", 2, |time, link, _| {
        format!("{time},n{link},db,{}", ["5", ""][link])
    });
    let text = text.replacen("n1,db,\n", "n0,db,5\n", 1);
    assert_refused(&text, &hints(0, None), 5, "several links to the same `target` (`n0`, `n1`)");
}

#[test]
fn each_host_may_have_its_own_source_and_address() {
    let text = file("timestamp,source,target,ip,rtt_ms\n", 2, |time, host, _| {
        format!("{time},n{host},db{host},192.0.2.{host},5")
    });
    assert_eq!(lengths(&text), [120; 2]);
}

#[test]
fn rows_that_summarise_several_requests_are_refused() {
    for (column, values) in
        [("packet_loss", ["0", "40"]), ("Loss %", ["0.0%", "2.5%"]), ("lost", ["0", "3"])]
    {
        let text = file(&format!("timestamp,{column},avg_rtt_ms\n"), 1, |time, _, second| {
            format!("{time},{},5", values[usize::from(second % 30 == 1)])
        });
        assert_refused(&text, &hints(0, None), 3, &format!("`{column}` is `{}` in a", values[1]));
    }
}

#[test]
fn a_running_total_of_losses_hides_none() {
    let text = file("timestamp,total_losses,rtt_ms\n", 1, |time, _, second| {
        format!("{time},{},{}", second / 50, if second % 50 == 49 { "" } else { "5" })
    });
    assert_eq!(lengths(&text), [120]);
}

#[test]
fn nothing_is_called_lossless_unless_the_file_would_show_a_loss() {
    for (header, wanted) in [("seq", "none lost"), ("size", "no line read as a loss")] {
        let text = file(&format!("timestamp,{header},rtt_ms\n"), 1, |time, _, second| {
            format!("{time},{second},5")
        });
        let outline = read_all(text.as_bytes(), &hints(0, None)).unwrap()[0].outline();
        assert!(outline.contains(wanted), "{outline}");
    }
}
