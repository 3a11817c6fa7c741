//! Which lines of a server's log are heartbeats, and who has sent them.

use std::io::Cursor;

use super::{EPOCH_S, hints, losses, read, refusal};
use crate::records::Senders;
use crate::{Hints, clients, formats};

const CLIENTS: u64 = 300;
const ROUNDS: u64 = 12;

/// Each client sends every 2 s. In the text of `row(client, round)`, `@` is the time.
fn log(header: &str, row: impl Fn(u64, u64) -> String) -> String {
    let mut text = format!("{header}\n");
    for (round, client) in (0..ROUNDS).flat_map(|round| (0..CLIENTS).map(move |it| (round, it))) {
        let ms = 2_000 * round + 6 * client;
        let time = format!("2026-03-01T12:00:{:02}.{:03}Z", ms / 1_000, ms % 1_000);
        text += &(row(client, round).replace('@', &time) + "\n");
    }
    text
}

/// Checks that all heartbeats are read, each with its client. Returns how they were read.
fn assert_complete(header: &str, row: impl Fn(u64, u64) -> String) -> String {
    let (text, hints) = (log(header, &row), Hints::default());
    let [how, _] = [Senders::Unknown, Senders::Clients].map(|senders| {
        let log = formats::read_as(Cursor::new(text.clone()), &hints, senders).and_then(|it| {
            assert!(clients::is_log_of_clients(&it, &hints), "{}", row(1, 1));
            clients::merge(it, "server".into())
        });
        let log = log.unwrap_or_else(|error| panic!("{}: {error:?}", row(1, 1)));
        assert_eq!(log.arrivals.len() as u64, CLIENTS * ROUNDS, "{}", log.how);
        assert!(log.intervals_ns == [2_000_000_000; CLIENTS as usize], "{}", log.how);
        log.how
    });
    how
}

fn refused(text: String) -> String {
    refusal(formats::read(Cursor::new(text), &Hints::default()).unwrap_err()).1
}

#[test]
fn connections_that_follow_one_another_are_one_sender() {
    for (header, row, lasts) in [
        ("", "@ heartbeat from db session=#", 300),
        ("", "@ heartbeat from db conn=#", 20),
        ("", "@ heartbeat from db id=#", 1),
        ("", "@ heartbeat from 10.0.0.1:4#", 1),
        ("received,session", "@,#", 20),
        ("received,ip,port", "@,10.0.0.1,4#", 20),
    ] {
        let line = |second: u64| {
            let time = (EPOCH_S + second).to_string();
            row.replace('@', &time).replace('#', &(second / lasts).to_string()) + "\n"
        };
        let text = format!("{header}\n") + &String::from_iter((0..400).chain(440..900).map(line));
        let (rows, _) = read(text.as_bytes(), &hints(1_000, None)).expect(row);
        assert_eq!((rows.len(), losses(&rows)), (900, Vec::from_iter(400..440)), "{row}");
    }
}

#[test]
fn a_sender_that_keeps_the_given_interval_is_not_split_among_workers() {
    let line = |second| format!("{} heartbeat from db worker={}\n", EPOCH_S + second, second % 4);
    let text = String::from_iter((0..200).map(line));
    assert_eq!(read(text.as_bytes(), &hints(1_000, None)).unwrap().0.len(), 200);
}

#[test]
fn one_key_names_the_clients() {
    for (other, count) in [("on worker ", 16), ("user=u", 100), ("node=gw", 2), ("id=", 9_999)] {
        let how = assert_complete("", |client, round| {
            format!("@ heartbeat from client {client} {other}{}", (client + 307 * round) % count)
        });
        assert!(how.contains("the value of `client` is the client"), "{how}");
    }
}

#[test]
fn other_words_of_a_heartbeat_may_have_digits_or_say_ok() {
    for row in [
        "@ [worker-$] heartbeat from client #",
        "@ [worker-$] heartbeat from h#",
        "@ heartbeat ok client=#",
        "@ heartbeat from client #: status=ok",
        "@ INFO conn{id=#}: server::ws: ping received",
        "time=@ level=info msg=\"heartbeat\" client=#",
    ] {
        assert_complete("", |client, round| {
            row.replace('#', &client.to_string()).replace('$', &((client + round) % 4).to_string())
        });
    }
}

#[test]
fn heartbeats_in_other_words_are_refused_unless_they_accompany_the_usual_ones() {
    let region = |client| if client % 3 == 0 { "us" } else { "eu" };
    let said = refused(log("", |it, _| format!("@ heartbeat client={it} region={}", region(it))));
    assert!(said.contains("region=us` and many other lines may be heartbeats"), "{said}");
    assert_complete("", |it, _| format!("@ heartbeat client={it}\n@ heartbeat stored client={it}"));
}

#[test]
fn only_one_event_is_the_heartbeat() {
    for (header, start, events) in [
        ("time,client,event", "@,#,", &["ping", "pong"][..]),
        ("time,client,msg", "@,#,", &["heartbeat received", "message received"]),
        ("time,client,op", "@,#,", &["ping", "message"]),
        ("time,client,msg", "@,#,", &["CONNECT", "PINGREQ", "PUBLISH"]),
        ("", "@ client # ", &["ping", "message received", "message received"]),
    ] {
        assert_complete(header, |client, _| {
            let start = start.replace('#', &client.to_string());
            Vec::from_iter(events.iter().map(|event| format!("{start}{event}"))).join("\n")
        });
    }
}

#[test]
fn pings_that_the_server_may_have_sent_are_refused() {
    let said = refused(log("time,client,event", |client, round| match (client + round) % 50 {
        0 => format!("@,{client},ping"),
        _ => format!("@,{client},ping\n@,{client},pong"),
    }));
    assert!(said.contains("lists pings and fewer answers"), "{said}");
}

#[test]
fn ports_tell_the_clients_behind_one_address_apart() {
    for (header, row) in [
        ("time,ip,port", "@,$,#"),
        ("time,client_ip,client_port", "@,$,#"),
        ("time,ip,port", "@,10.0.0.1,#"),
        ("", "@ heartbeat from $:#"),
        ("", "@ heartbeat from $ port #"),
    ] {
        assert_complete(header, |client, _| {
            let address = format!("10.0.0.{}", client / 5);
            row.replace('$', &address).replace('#', &(40_000 + client).to_string())
        });
    }
}

#[test]
fn a_client_may_change_its_address() {
    assert_complete("time,ip,device", |it, round| format!("@,a{it}-{},d{it}", round / 6));
}

#[test]
fn a_column_of_events_may_begin_with_nothing_but_new_connections() {
    let connections = "2026-03-01T12:00:00.000Z,1,connect\n2026-03-01T12:00:00.000Z,2,connect\n";
    let header = format!("time,client,op\n{}", connections.repeat(1_500));
    assert_complete(&header, |client, _| format!("@,{client},ping"));
}

/// The lines with which the log of a server begins when `count` clients connect at once.
fn connections(message: &str, count: u64) -> String {
    let line = |client: u64| message.replace('#', &client.to_string());
    String::from_iter((0..count).map(|it| format!("2026-03-01T12:00:00.000Z {}\n", line(it))))
}

#[test]
fn a_log_may_begin_with_nothing_but_new_connections() {
    for (connected, heartbeat) in [
        ("client # connected", "@ heartbeat from client #"),
        ("accepted conn=#", "@ ping conn=#"),
        ("new connection from 10.0.0.1:4#", "@ heartbeat from 10.0.0.1:4#"),
    ] {
        assert_complete(&connections(connected, 5_000), |client, _| {
            heartbeat.replace('#', &client.to_string())
        });
    }
}

#[test]
fn heartbeats_that_begin_too_late_are_not_taken_for_remarks_among_checks() {
    let start = connections("db is up", 2_200);
    let said = refused(log(&start, |_, _| "@ heartbeat\n@ heartbeat".into()));
    assert!(said.contains("delete the lines above this one"), "{said}");
}

#[test]
fn a_few_clients_may_have_a_column_for_their_status() {
    let text = log("time,client,status", |client, _| format!("@,c{},alive", client % 12));
    let contents = formats::read(Cursor::new(text), &Hints::default()).expect("is read");
    assert!(clients::is_log_of_clients(&contents, &Hints::default()));
    assert_eq!(contents.hosts.len(), 12);
}

#[test]
fn the_workers_that_check_one_link_are_not_its_clients() {
    let row = |second| format!("{},12.5,{}\n", EPOCH_S + second, second % 16);
    let text = format!("timestamp,rtt_ms,worker\n{}", String::from_iter((0..400).map(row)));
    assert_eq!(read(text.as_bytes(), &Hints::default()).expect("is read").0.len(), 400);
}
