//! The guarantees of every accrual detector, as properties that can be tested on any
//! implementation.
//!
//! [`check`] drives a detector through random histories (regular, lost, duplicated, reordered and
//! simultaneous heartbeats, stalls of up to centuries, a clock that goes backwards), and queries it
//! at many instants after each step. It returns the violation instead of panicking, so that
//! `accrual.rs` can also show that it catches faulty detectors.

use phi_detector::{AccrualDetector, Arrival};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use std::time::Duration;

/// Tests the detectors that `make` creates, with different histories in each run. The error says
/// which guarantee was violated, and how.
pub(crate) fn check<D: AccrualDetector + Clone>(make: impl Fn() -> D) -> Result<(), String> {
    check_with(TestRunner::new(config()), make)
}

/// The same with fixed histories, so that a bug that is found once is always found.
pub(crate) fn check_again<D: AccrualDetector + Clone>(make: impl Fn() -> D) -> Result<(), String> {
    let rng = TestRng::deterministic_rng(RngAlgorithm::default());
    check_with(TestRunner::new_with_rng(config(), rng), make)
}

/// The histories are short and shrink well, so failures are not persisted to a file.
fn config() -> Config {
    Config { failure_persistence: None, ..Config::default() }
}

fn check_with<D: AccrualDetector + Clone>(
    mut runner: TestRunner,
    make: impl Fn() -> D,
) -> Result<(), String> {
    runner
        .run(&history(), |history| keeps_the_contract(make(), &history))
        .map_err(|error| error.to_string())
}

/// The heartbeats that a detector receives, and the queries made after each.
#[derive(Debug, Clone)]
struct History {
    first_seq: u64,
    origin_ns: u64,
    heartbeats: Vec<Heartbeat>,
    /// The instants at which to query, as distances from the newest heartbeat.
    probes_ns: Vec<u64>,
    thresholds: Vec<f64>,
}

/// One heartbeat, relative to the newest one before it.
#[derive(Debug, Clone, Copy)]
struct Heartbeat {
    seq_step: i64,
    time_step_ns: i64,
}

const SECOND_NS: i64 = 1_000_000_000;

fn history() -> impl Strategy<Value = History> {
    let seq_step = prop_oneof![12 => Just(1), 3 => 2..10_i64, 3 => -3..=0_i64, 1 => any::<i64>()];
    let time_step_ns = prop_oneof![
        12 => SECOND_NS / 2..SECOND_NS * 3 / 2,
        2 => 0..3_i64,
        2 => -2 * SECOND_NS..0,
        1 => (any::<i64>(), 0..63_u32).prop_map(|(ns, shift)| ns >> shift),
    ];
    let heartbeat = (seq_step, time_step_ns)
        .prop_map(|(seq_step, time_step_ns)| Heartbeat { seq_step, time_step_ns });
    let first_seq = prop_oneof![Just(0), Just(1), any::<u64>()];
    let origin_ns = prop_oneof![Just(0), Just(1_700_000_000 * SECOND_NS as u64), any::<u64>()];
    let probe_ns = prop_oneof![
        3 => 0..20 * SECOND_NS as u64,
        2 => (any::<u64>(), 0..64_u32).prop_map(|(ns, shift)| ns >> shift),
    ];
    let threshold =
        prop_oneof![4 => 0.0..20.0_f64, 2 => 0.0..1e4_f64, 1 => 0.0..1e30_f64, 1 => any::<f64>()];
    (
        first_seq,
        origin_ns,
        prop::collection::vec(heartbeat, 0..24),
        prop::collection::vec(probe_ns, 4),
        prop::collection::vec(threshold, 3),
    )
        .prop_map(|(first_seq, origin_ns, heartbeats, probes_ns, thresholds)| History {
            first_seq,
            origin_ns,
            heartbeats,
            probes_ns,
            thresholds,
        })
}

fn ns(ns: u64) -> Duration {
    Duration::from_nanos(ns)
}

const ONE_NS: Duration = Duration::from_nanos(1);
const LAST_NS: Duration = Duration::from_nanos(u64::MAX);

fn keeps_the_contract<D: AccrualDetector + Clone>(
    mut detector: D,
    history: &History,
) -> Result<(), TestCaseError> {
    check_initial_state(&detector, history)?;

    let (mut seq, mut newest_ns) = (history.first_seq, history.origin_ns);
    prop_assert_eq!(
        detector.heartbeat(seq, ns(newest_ns)),
        Arrival::Fresh,
        "the first heartbeat is fresh"
    );
    check_queries(&detector, newest_ns, history)?;

    for step in &history.heartbeats {
        let (next_seq, at_ns) = (
            seq.saturating_add_signed(step.seq_step),
            newest_ns.saturating_add_signed(step.time_step_ns),
        );
        if next_seq <= seq {
            check_stale_is_ignored(&mut detector, next_seq, ns(at_ns), newest_ns, history)?;
            continue;
        }
        if at_ns < newest_ns {
            check_clock_step_back(&detector, next_seq, at_ns, newest_ns, history)?;
        }
        let arrival = detector.heartbeat(next_seq, ns(at_ns));
        prop_assert_eq!(arrival, Arrival::Fresh, "{} is above {}", next_seq, seq);
        (seq, newest_ns) = (next_seq, at_ns);
        check_queries(&detector, newest_ns, history)?;
    }
    Ok(())
}

/// Before the first heartbeat, the level is zero and there is no deadline.
fn check_initial_state<D: AccrualDetector>(
    detector: &D,
    history: &History,
) -> Result<(), TestCaseError> {
    for now in instants(history.origin_ns, history) {
        prop_assert_eq!(detector.phi(now), 0.0, "phi before the first heartbeat, at {:?}", now);
    }
    for threshold in thresholds(detector, history.origin_ns, history) {
        let deadline = detector.deadline(threshold);
        prop_assert_eq!(
            deadline,
            Duration::MAX,
            "deadline({}) before the first heartbeat",
            threshold
        );
    }
    Ok(())
}

fn check_queries<D: AccrualDetector>(
    detector: &D,
    newest_ns: u64,
    history: &History,
) -> Result<(), TestCaseError> {
    check_level(detector, newest_ns, history)?;
    check_deadlines(detector, newest_ns, history)
}

/// The level is finite, non-negative and monotone, from before the newest heartbeat to the largest
/// time.
fn check_level<D: AccrualDetector>(
    detector: &D,
    newest_ns: u64,
    history: &History,
) -> Result<(), TestCaseError> {
    let at_newest = detector.phi(ns(newest_ns));
    let mut before = 0.0;
    for now in instants(newest_ns, history) {
        let phi = detector.phi(now);
        prop_assert!(phi.is_finite() && phi >= 0.0, "phi({:?}) is {:?}", now, phi);
        prop_assert!(phi >= before, "phi falls from {:?} to {:?} at {:?}", before, phi, now);
        prop_assert!(
            now > ns(newest_ns) || phi == at_newest,
            "phi({:?}), before the newest, is not clamped",
            now
        );
        before = phi;
    }
    Ok(())
}

/// At the deadline, the level has reached the threshold. One nanosecond earlier, it has not.
fn check_deadlines<D: AccrualDetector>(
    detector: &D,
    newest_ns: u64,
    history: &History,
) -> Result<(), TestCaseError> {
    let mut before = Duration::ZERO;
    for threshold in thresholds(detector, newest_ns, history) {
        let deadline = detector.deadline(threshold);
        if threshold.is_nan() {
            prop_assert_eq!(deadline, Duration::MAX, "deadline(NaN)");
            continue;
        }
        prop_assert!(deadline >= before, "a higher threshold, {:?}, is reached earlier", threshold);
        before = deadline;
        if deadline == Duration::MAX {
            let level = detector.phi(LAST_NS);
            prop_assert!(
                level < threshold,
                "{:?} is called out of reach, but phi gets to {:?}",
                threshold,
                level
            );
            continue;
        }
        prop_assert!(deadline <= LAST_NS, "a deadline beyond the clock: {:?}", deadline);
        prop_assert!(
            deadline >= ns(newest_ns),
            "a deadline before the newest heartbeat: {:?}",
            deadline
        );
        let level = detector.phi(deadline);
        prop_assert!(level >= threshold, "phi is {:?} at the deadline of {:?}", level, threshold);
        if deadline > ns(newest_ns) {
            let level = detector.phi(deadline - ONE_NS);
            prop_assert!(
                level < threshold,
                "phi is {:?} 1 ns before the deadline of {:?}",
                level,
                threshold
            );
        }
    }
    Ok(())
}

/// A stale heartbeat has no observable effect, either immediately or after the next fresh one.
fn check_stale_is_ignored<D: AccrualDetector + Clone>(
    detector: &mut D,
    seq: u64,
    now: Duration,
    newest_ns: u64,
    history: &History,
) -> Result<(), TestCaseError> {
    let before = detector.clone();
    prop_assert_eq!(
        detector.heartbeat(seq, now),
        Arrival::Stale,
        "{} is not above the newest",
        seq
    );
    check_equivalent(&before, detector, newest_ns, history, "a stale heartbeat changed something")
}

/// A heartbeat with a time before the newest one counts as a gap of zero, on a clock that was set
/// back.
fn check_clock_step_back<D: AccrualDetector + Clone>(
    detector: &D,
    seq: u64,
    at_ns: u64,
    newest_ns: u64,
    history: &History,
) -> Result<(), TestCaseError> {
    let (mut set_back, mut steady) = (detector.clone(), detector.clone());
    set_back.heartbeat(seq, ns(at_ns));
    steady.heartbeat(seq, ns(newest_ns));
    let probes_ns = history.probes_ns.iter().chain(&[3 * SECOND_NS as u64]);
    for &probe_ns in probes_ns.filter(|&&probe_ns| probe_ns <= u64::MAX - newest_ns) {
        let levels = (set_back.phi(ns(at_ns + probe_ns)), steady.phi(ns(newest_ns + probe_ns)));
        prop_assert_eq!(
            levels.0,
            levels.1,
            "a clock that was set back is not followed, after {}",
            probe_ns
        );
    }
    Ok(())
}

fn check_equivalent<D: AccrualDetector + Clone>(
    a: &D,
    b: &D,
    newest_ns: u64,
    history: &History,
    what: &str,
) -> Result<(), TestCaseError> {
    prop_assert_eq!(observe(a, newest_ns, history), observe(b, newest_ns, history), "{}", what);
    let (mut a, mut b) = (a.clone(), b.clone());
    let later = ns(newest_ns.saturating_add(3 * SECOND_NS as u64));
    prop_assert_eq!(
        a.heartbeat(u64::MAX, later),
        b.heartbeat(u64::MAX, later),
        "{}, for the next heartbeat",
        what
    );
    prop_assert_eq!(
        observe(&a, newest_ns, history),
        observe(&b, newest_ns, history),
        "{}, seen later",
        what
    );
    Ok(())
}

/// All observable outputs of a detector, bit for bit.
fn observe<D: AccrualDetector>(
    detector: &D,
    newest_ns: u64,
    history: &History,
) -> (Vec<u64>, Vec<Duration>) {
    (
        instants(newest_ns, history).into_iter().map(|now| detector.phi(now).to_bits()).collect(),
        history.thresholds.iter().map(|&threshold| detector.deadline(threshold)).collect(),
    )
}

/// The instants at which to query, in order: adjacent nanoseconds, and the extremes.
fn instants(newest_ns: u64, history: &History) -> Vec<Duration> {
    let mut instants =
        vec![Duration::ZERO, ns(newest_ns / 2), LAST_NS, LAST_NS + ONE_NS, Duration::MAX];
    for &probe_ns in history.probes_ns.iter().chain(&[0]) {
        let probe_ns = newest_ns.saturating_add(probe_ns);
        instants.extend((0..4).map(|k| ns(probe_ns.saturating_add(k))));
    }
    instants.sort_unstable();
    instants
}

/// The thresholds to query, in order: the useful range, the exact levels of some instants, and
/// invalid values.
fn thresholds<D: AccrualDetector>(detector: &D, newest_ns: u64, history: &History) -> Vec<f64> {
    let mut thresholds = vec![0.0, -0.0, 1e-300, 0.3, 1.0, 8.0, 1e4, f64::MAX, f64::INFINITY];
    thresholds.extend([f64::NAN, f64::NEG_INFINITY, -1.0]);
    thresholds.extend(&history.thresholds);
    thresholds.extend(
        history.probes_ns.iter().map(|&probe| detector.phi(ns(newest_ns.saturating_add(probe)))),
    );
    thresholds.sort_unstable_by(f64::total_cmp);
    thresholds
}
