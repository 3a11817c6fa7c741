//! The table, the chart, the readout and the advice agree on generated recordings.

use std::time::Duration;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use recordings::{ClientArrival, ClientLog, Request};
use serde_json::Value;

use super::settings::in_rust;
use super::{clients, measurement, page, phrases, requests, results, terminal};
use crate::accuracy::answer::budget::Budget;
use crate::accuracy::answer::choice::Choice;
use crate::accuracy::answer::tests::replay;
use crate::accuracy::answer::{Advice, Question, silences};
use crate::accuracy::bootstrap::Draws;
use crate::accuracy::clients::answer::Answer;

fn one_of<T: Copy>(random: &mut impl RngExt, choices: &[T]) -> T {
    choices[random.random_range(0..choices.len())]
}

fn question(random: &mut impl RngExt, interval_ms: u64) -> Question {
    let budget = one_of(random, &[None, None, Some(3e-2), Some(1e-3)]).map(Budget::PerHeartbeat);
    let limit = one_of(random, &[None, None, Some(1_500), Some(3_000), Some(20_000)]);
    let timeout_max = limit.map(|it| Duration::from_micros(it * interval_ms));
    Question { budget, timeout_max, ..Question::default() }
}

/// The delay of each heartbeat, with jitter, loss and outages, or without.
fn delays(random: &mut impl RngExt, count: usize, interval_ms: u64) -> Vec<Option<u64>> {
    let jitter_ns = one_of(random, &[0, 10_000, 300_000]) * interval_ms;
    let (loss, outages) = (one_of(random, &[0.0, 0.01, 0.05]), one_of(random, &[0.0, 0.005]));
    let mut down_until = 0;
    let mut delay = |seq: usize| {
        if random.random_bool(outages) {
            down_until = seq + random.random_range(3..15);
        }
        (seq >= down_until && !random.random_bool(loss)).then(|| random.random_range(0..=jitter_ns))
    };
    (0..count).map(&mut delay).collect()
}

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

/// Checks what the page gets against the `table` block and the `printed` text. `outlasting` counts
/// the silences above a timeout, straight from the recording.
fn assert_agreement(
    table: &Value,
    chart: &Value,
    printed: &str,
    hours: f64,
    outlasting: impl Fn(f64) -> usize,
) {
    let (detectors, stops) = (items(&chart["detectors"]), items(&chart["stops"]));
    let points = || detectors.iter().flat_map(|it| items(&it["points"]));
    let count = |point: &Value| (number(&point["rate"]) * hours).round() as usize;
    let readout = |stop: &Value| {
        let picks = detectors.iter().zip(items(&stop["picks"]));
        Vec::from_iter(
            picks.filter_map(|(it, pick)| Some((it, &it["points"][pick.as_u64()? as usize]))),
        )
    };

    for row in &items(&table[1])[1..] {
        assert!(points().any(|point| point["cells"] == *row), "{row} is not drawn: {printed}");
    }
    for point in points() {
        let written = point["cells"][3].as_str().unwrap().split(' ').next().unwrap();
        let written = written.replace(',', "").replace("none", "0");
        assert_eq!(written, count(point).to_string(), "{point}");
    }
    for point in
        detectors.iter().filter(|it| it["isFixed"] == false).flat_map(|it| items(&it["points"]))
    {
        let written = point["ofFixed"].as_str().unwrap().split(' ').next().unwrap();
        let written: usize = written.replace(',', "").replace("none", "0").parse().unwrap();
        let at = number(&point["timeout"]);
        assert!(
            (outlasting(at * 1.000_01)..=outlasting(at * 0.999_99)).contains(&written),
            "{point}"
        );
    }
    assert!(stops.array_windows().all(|[one, next]| one["label"] != next["label"]));
    for stop in stops {
        let (at, picked) = (number(&stop["timeout"]), readout(stop));
        assert!(picked.iter().all(|(_, point)| number(&point["timeout"]) <= at));
        assert!(picked.iter().any(|(_, point)| point["cells"][1] == stop["label"]), "{stop}");
        // The height of the steps is true wherever a setting is compared with them.
        let (_, fixed) = picked.iter().find(|(it, _)| it["isFixed"] == true).unwrap();
        let possible = outlasting(at * 1.000_01)..=outlasting(at * 0.999_99);
        assert!(possible.contains(&count(fixed)), "{fixed} at {stop}: {possible:?}\n{printed}");
    }

    let rings = Vec::from_iter(points().filter(|point| point["isAdvised"] == true));
    let marked = table[2].as_u64().expect(printed);
    assert_eq!(rings.len(), 1, "{printed}");
    assert_eq!(rings[0]["cells"], table[1][marked as usize]);
    let opened = readout(&stops[number(&chart["start"]) as usize]);
    let (detector, _) = opened.iter().find(|(_, point)| *point == rings[0]).expect(printed);
    let (name, timeout) = (rings[0]["cells"][0].as_str().unwrap(), number(&rings[0]["timeout"]));
    if detector["isFixed"] == true {
        let code = format!("let timeout = {};", in_rust(Duration::from_secs_f64(timeout)));
        assert!(printed.contains(&code), "{printed}");
        let is_as_good = |it: &Value| {
            number(&it["timeout"]) < timeout
                && it["inTable"] == true
                && count(it) <= count(rings[0])
        };
        let words = Vec::from_iter(printed.split_whitespace()).join(" ");
        let is_slower = items(&detector["points"]).iter().any(is_as_good);
        assert!(!is_slower || words.contains("longer than the silence of"), "{printed}");
    } else {
        let threshold = name.split_once("φ ").unwrap().1.split([' ', ',']).next().unwrap();
        let threshold: f64 = threshold.parse().unwrap();
        let codes = [format!("let threshold = {threshold:?};"), format!("(config, {threshold:?})")];
        assert!(codes.iter().any(|code| printed.contains(code)), "{printed}");
    }
}

#[test]
fn table_chart_readout_and_advice_agree_on_links() {
    let (draws, mut fixed) = (Draws::new(1), 0);
    for seed in 0..150 {
        let random = &mut Xoshiro256PlusPlus::seed_from_u64(seed);
        let interval_ms = one_of(random, &[10, 200, 1_000, 60_000]);
        let count = random.random_range(150..500);
        let delays = delays(random, count, interval_ms);
        let replay = replay(count as u64, interval_ms, |seq| delays[seq as usize]);
        let advice = Advice::new(&replay, &question(random, interval_ms), &draws);
        fixed += u32::from(advice.fixed.is_some());
        let table = page::blocks(&measurement::table(&replay, &advice));
        let chart = results::chart(
            &measurement::entries(&replay, &advice),
            &[],
            f64::INFINITY,
            phrases::of_fixed(&silences::waits(&replay, replay.gaps()), replay.judged_length()),
        );
        let printed =
            terminal::measurement(&replay, &advice) + &terminal::settings(&replay, &advice);
        let outlasting = |timeout| {
            replay.gaps().filter(|gap| replay.silence(*gap).as_secs_f64() > timeout).count()
        };
        assert_agreement(&table[0], &chart, &printed, replay.judged_length() / 3_600.0, outlasting);
    }
    assert!((10..140).contains(&fixed), "both kinds of advice are tested: {fixed}");
}

/// The log of a few clients, and the start and the length of each silence in it.
fn server(
    random: &mut impl RngExt,
    interval_ms: u64,
    beats: usize,
) -> (ClientLog, Vec<(u64, f64)>) {
    let clients = random.random_range(5..15);
    let (mut arrivals, mut silences) = (Vec::new(), Vec::new());
    for client in 0..clients {
        let delays = (0..).zip(delays(random, beats, interval_ms));
        let at = |(seq, delay): (u64, Option<u64>)| {
            Some((seq * 1_000_000 + u64::from(client) * 40_000) * interval_ms + delay?)
        };
        let times = Vec::from_iter(delays.filter_map(at));
        silences.extend(times.array_windows().map(|&[a, b]| (a, (b - a) as f64 / 1e9)));
        arrivals.extend(times.iter().map(|&at_ns| ClientArrival { at_ns, client }));
    }
    arrivals.sort_by_key(|arrival| arrival.at_ns);
    let intervals_ns = vec![interval_ms * 1_000_000; clients as usize];
    (ClientLog { name: "server".into(), how: "table".into(), arrivals, intervals_ns }, silences)
}

#[test]
fn table_chart_readout_and_advice_agree_on_servers() {
    for seed in 0..150 {
        let random = &mut Xoshiro256PlusPlus::seed_from_u64(seed);
        let interval_ms = one_of(random, &[1_000, 10_000]);
        let (log, mut silences) = server(random, interval_ms, 80);
        let answer = Answer::new(log, &question(random, interval_ms), true).unwrap();
        silences.retain(|(from_ns, length)| {
            u128::from(*from_ns) >= answer.warm_up.as_nanos()
                && *length <= answer.limit.as_secs_f64()
        });
        let outlasting = |timeout| silences.iter().filter(|(_, length)| *length > timeout).count();
        let (view, printed) = (clients::view(&answer), clients::terminal(&answer));
        let hours = answer.judged_length() / 3_600.0;
        assert_agreement(&view["measurement"][0], &view["chart"], &printed, hours, outlasting);
    }
}

/// Asks for ever stricter budgets. `answer` returns the choice and what is printed. Returns how
/// often a threshold was advised.
fn assert_one_rule(
    present: Option<Duration>,
    answer: impl Fn(&Question) -> (Choice, String),
) -> u32 {
    let (mut before, mut thresholds) = (u64::MAX, 0);
    for rate in [0.1, 3e-2, 1e-2, 3e-3, 1e-3, 1e-5] {
        let budget = Some(Budget::PerHeartbeat(rate));
        let (choice, printed) =
            answer(&Question { budget, timeout_max: present, ..Question::default() });
        assert!(choice.advised.mistakes <= before, "{rate} is less accurate: {printed}");
        assert!(choice.advised.mistakes as f64 <= choice.goal.allowed, "{printed}");
        let words = Vec::from_iter(printed.split_whitespace()).join(" ");
        let (first, _) = words.split_once(". let ").expect(&printed);
        assert!(first.contains("Use a ") || first.contains("Keep your "), "{printed}");
        assert!(first.contains("as accurate") && !first.contains(". "), "{printed}");
        assert_eq!(first.contains("your present timeout"), present.is_some(), "{printed}");
        before = choice.advised.mistakes;
        thresholds += u32::from(choice.advised.threshold.is_some());
    }
    thresholds
}

#[test]
fn a_stricter_budget_is_kept_and_never_gets_less_accurate_advice_for_a_server() {
    let mut thresholds = 0;
    for seed in 0..20 {
        let random = &mut Xoshiro256PlusPlus::seed_from_u64(seed);
        let (mut log, _) = server(random, 1_000, 400);
        // In half of the logs, one client often stalls, which a set can learn.
        if seed % 2 == 0 {
            let mut at_ns = 0;
            for client in (20..30).cycle().take(4_000) {
                at_ns += 100_000_000;
                log.arrivals.push(ClientArrival { at_ns, client });
            }
            log.arrivals.retain(|it| it.client != 20 || random.random_bool(0.25));
            log.arrivals.sort_by_key(|arrival| arrival.at_ns);
        }
        let (present, disconnects) = (question(random, 1_000).timeout_max, seed % 4 == 1);
        thresholds += assert_one_rule(present, |question| {
            let answer = Answer::new(log.clone(), question, disconnects).unwrap();
            (answer.choice, clients::terminal(&answer))
        });
    }
    assert!((3..100).contains(&thresholds), "both kinds of advice are tested: {thresholds}");
}

#[test]
fn a_stricter_budget_is_kept_and_never_gets_less_accurate_advice_for_requests() {
    let mut thresholds = 0;
    for seed in 0..20 {
        let random = &mut Xoshiro256PlusPlus::seed_from_u64(seed);
        let (slowdown, tail) = (one_of(random, &[1.0, 20.0]), one_of(random, &[0.05, 0.5]));
        let request = |place: u64| {
            let usual_ns = if place > 3_500 { 2e7 * slowdown } else { 2e7 };
            let response_ns = (usual_ns / random.random_range(1e-4..1f64).powf(tail)) as u64;
            Request { sent_ns: place * 1_000_000_000, response_ns: Some(response_ns) }
        };
        let log = Vec::from_iter((0..4_000).map(request));
        thresholds += assert_one_rule(question(random, 100).timeout_max, |question| {
            let answer = crate::requests::Answer::new(log.clone(), 0, question).unwrap();
            (answer.choice, requests::terminal(&answer))
        });
    }
    assert!((3..100).contains(&thresholds), "both kinds of advice are tested: {thresholds}");
}
