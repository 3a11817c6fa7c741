//! φ as Akka computes it: a logistic approximation to the normal tail, with a minimum deviation and
//! an acceptable pause.
//!
//! Follows `PhiAccrualFailureDetector.scala` with the defaults of `akka.cluster.failure-detector`,
//! scaled from its heartbeat interval of 1 s to the link's: window 1,000, minimum standard
//! deviation 100 ms, acceptable heartbeat pause 3 s, first estimate 1 s ± 250 ms. An interval that
//! ends a suspicion is not recorded.
//!
//! The exponential of the logistic form underflows beyond some 21.6 deviations, where φ becomes
//! infinite. No threshold gives a longer timeout than that, so some links need a longer pause. A
//! third entry computes the same φ in logarithms, where nothing underflows, so that Akka's method
//! is not penalised for its arithmetic alone. Akka counts whole milliseconds, but time is
//! continuous here, so that fast links can be compared.

use super::pause::ByPause;
use super::window::Window;
use crate::accuracy::detector::{Claim, Detector, Heartbeat, Knob, Link, Spec};

/// The settings of `akka.cluster.failure-detector`.
#[derive(Debug, Clone, Copy)]
pub struct Settings {
    /// `threshold`.
    pub threshold: f64,
    /// `acceptable-heartbeat-pause`, in intervals.
    pub pause: f64,
    /// `max-sample-size`.
    pub window: usize,
    /// `min-std-deviation`, in intervals.
    pub deviation_min: f64,
}

const SHIPPED: Settings =
    Settings { threshold: 8.0, pause: 3.0, window: 1_000, deviation_min: 0.1 };
/// Coefficients of the logistic approximation's exponent.
const LINEAR: f64 = 1.5976;
const CUBIC: f64 = 0.070566;
/// The exponent at which `exp` is zero in double precision, and φ infinite in Akka and its ports.
pub(super) const UNDERFLOW: f64 = 745.133_219_101_941_2;

/// Registry entry with the default acceptable pause. The knob is φ.
pub const SPEC: Spec = Spec {
    name: "akka",
    label: "φ as Akka",
    source: "Akka, PhiAccrualFailureDetector.scala; defaults scaled to the interval, pause 3 \
             intervals",
    build: |link, threshold| {
        Box::new(Akka::new(link, Settings { threshold, ..SHIPPED }, UNDERFLOW))
    },
    ..WITHOUT_PAUSE
};

/// Registry entry with the default acceptable pause and without underflow. The knob is φ.
pub const IN_LOGARITHMS: Spec = Spec {
    name: "akka-log",
    label: "φ as Akka, no underflow",
    source: "the same as Akka's defaults, with φ computed in logarithms",
    knob: Knob { max: 1e6, level: |phi| deviations_at(phi, f64::INFINITY), ..WITHOUT_PAUSE.knob },
    build: |link, threshold| {
        Box::new(Akka::new(link, Settings { threshold, ..SHIPPED }, f64::INFINITY))
    },
    ..WITHOUT_PAUSE
};

/// Registry entry with an acceptable pause of zero. The knob is φ.
pub const WITHOUT_PAUSE: Spec = Spec {
    name: "akka-0",
    label: "φ as Akka, no pause",
    source: "Akka, PhiAccrualFailureDetector.scala; defaults scaled to the interval, pause 0",
    knob: Knob {
        unit: "φ",
        min: 0.3,
        max: 320.0,
        default: 8.0,
        level: |phi| deviations_at(phi, UNDERFLOW),
    },
    claim: Claim::Phi { phi_max: f64::INFINITY },
    feedback: true,
    ours: false,
    build: |link, threshold| {
        Box::new(Akka::new(link, Settings { threshold, pause: 0.0, ..SHIPPED }, UNDERFLOW))
    },
};

/// The detector with these settings. Its knob is the [acceptable pause](super::pause).
pub fn with(link: &Link, settings: Settings) -> Box<dyn Detector> {
    let detector = Akka::new(link, settings, UNDERFLOW);
    Box::new(ByPause {
        level: detector.threshold,
        detector,
        pause: settings.pause,
        interval_ns: link.interval_ns,
    })
}

#[derive(Debug)]
struct Akka {
    window: Window,
    last_ns: Option<u64>,
    pause_ns: f64,
    deviation_min_ns: f64,
    /// The mean of the window plus the acceptable pause.
    mean_ns: f64,
    /// The standard deviation of the window, at least `deviation_min_ns`.
    deviation_ns: f64,
    /// The threshold in deviations. It also decides which intervals are recorded.
    threshold: f64,
    /// The exponent beyond which φ is infinite.
    exponent_max: f64,
}

impl Akka {
    fn new(link: &Link, settings: Settings, exponent_max: f64) -> Self {
        let Settings { threshold, pause, window, deviation_min } = settings;
        let mut window = Window::new(window);
        for share in [0.75, 1.25] {
            window.push((share * link.interval_ns) as i64);
        }
        let mut akka = Self {
            window,
            last_ns: None,
            pause_ns: pause * link.interval_ns,
            deviation_min_ns: deviation_min * link.interval_ns,
            mean_ns: 0.0,
            deviation_ns: 0.0,
            threshold: deviations_at(threshold, exponent_max),
            exponent_max,
        };
        akka.summarise();
        akka
    }

    fn summarise(&mut self) {
        self.mean_ns = self.window.mean() + self.pause_ns;
        self.deviation_ns = self.window.deviation().max(self.deviation_min_ns);
    }
}

impl Detector for Akka {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        if let Some(last) = self.last_ns {
            let available = (heartbeat.received_ns as f64) < self.deadline(self.threshold);
            if available {
                self.window.push((heartbeat.received_ns - last).cast_signed());
                self.summarise();
            }
        }
        self.last_ns = Some(heartbeat.received_ns);
    }

    fn deadline(&self, deviations: f64) -> f64 {
        self.last_ns.unwrap_or(0) as f64 + self.mean_ns + deviations * self.deviation_ns
    }

    fn score(&self, now_ns: f64) -> f64 {
        let elapsed = now_ns - self.last_ns.unwrap_or(0) as f64;
        phi_at((elapsed - self.mean_ns) / self.deviation_ns, self.exponent_max)
    }
}

/// Akka's φ, −log10(e / (1 + e)) with e = exp(−exponent), written so that no precision is lost
/// before `exponent_max`.
fn phi_at(deviations: f64, exponent_max: f64) -> f64 {
    let x = exponent(deviations);
    if x > exponent_max {
        return f64::INFINITY;
    }
    (x.max(0.0) + (-x.abs()).exp().ln_1p()) / std::f64::consts::LN_10
}

fn exponent(y: f64) -> f64 {
    y * (LINEAR + CUBIC * y * y)
}

/// The inverse of [`phi_at`]. For a φ beyond the jump to infinity, the deviations at the jump.
pub(super) fn deviations_at(phi: f64, exponent_max: f64) -> f64 {
    let odds = phi * std::f64::consts::LN_10;
    // ln(10^φ − 1), without overflow.
    let wanted = (odds + (-(-odds).exp()).ln_1p()).min(exponent_max);
    // The one real root of the cubic, in Viète's hyperbolic form.
    let (p, q) = (LINEAR / CUBIC, wanted / CUBIC);
    2.0 * (p / 3.0).sqrt() * ((1.5 * q / p * (3.0 / p).sqrt()).asinh() / 3.0).sinh()
}

#[cfg(test)]
mod tests {
    use super::super::testing::{assert_score_meets_deadline, beat, show};
    use super::*;

    #[test]
    fn the_logistic_form_is_near_the_normal_tail_and_ends_at_21_6_deviations() {
        let literal = |y: f64| {
            let e = (-y * (1.5976 + 0.070566 * y * y)).exp();
            if y > 0.0 { -(e / (1.0 + e)).log10() } else { -(1.0 - 1.0 / (1.0 + e)).log10() }
        };
        for y in [-3.0, -0.1, 0.0, 0.1, 2.0, 8.0, 21.0] {
            assert!((phi_at(y, UNDERFLOW) / literal(y) - 1.0).abs() < 1e-9, "{y}");
        }
        // P(Z > 2) = 0.02275
        assert!((10f64.powf(-phi_at(2.0, UNDERFLOW)) - 0.02275).abs() < 2e-4);
        assert_eq!((literal(21.7), phi_at(21.7, UNDERFLOW)), (f64::INFINITY, f64::INFINITY));
        assert!((deviations_at(1e9, UNDERFLOW) - 21.6).abs() < 0.1);
        assert!(phi_at(21.7, f64::INFINITY) > 323.0);
    }

    #[test]
    fn the_inverse_round_trips() {
        for phi in [0.31, 1.0, 8.0, 300.0, 1e6] {
            let back = phi_at(deviations_at(phi, f64::INFINITY), f64::INFINITY);
            assert!((back / phi - 1.0).abs() < 1e-9, "{phi}: {back}");
        }
    }

    #[test]
    fn mean_pause_and_least_deviation() {
        let mut detector = (SPEC.build)(&Link { interval_ns: 100.0 }, 8.0);
        show(&mut *detector, 100, &[0, 100, 200]);
        // 75, 125, 100, 100: mean 100, deviation sqrt(1250/4) = 17.68.
        let two = 2.0 * (1250f64 / 4.0).sqrt();
        assert!((detector.deadline(2.0) - (200.0 + 100.0 + 300.0 + two)).abs() < 1e-9);
        assert_score_meets_deadline(&*detector, &SPEC.knob, &[0.5, 8.0, 100.0]);
        let received: Vec<u64> = (0..100).map(|i| i * 100).collect();
        let mut steady = (WITHOUT_PAUSE.build)(&Link { interval_ns: 100.0 }, 8.0);
        show(&mut *steady, 100, &received);
        assert!(
            (steady.deadline(1.0) - (9_900.0 + 110.0)).abs() < 1e-6,
            "the least deviation holds"
        );
    }

    #[test]
    fn an_interval_that_ends_a_suspicion_is_not_recorded() {
        let mut wary = (WITHOUT_PAUSE.build)(&Link { interval_ns: 100.0 }, 1.0);
        let mut calm = (WITHOUT_PAUSE.build)(&Link { interval_ns: 100.0 }, 300.0);
        for detector in [&mut wary, &mut calm] {
            show(&mut **detector, 100, &[0, 100]);
            detector.arrive(&beat(2, 100, 300));
        }
        assert_eq!(wary.deadline(0.0), 400.0);
        assert_eq!(calm.deadline(0.0), 300.0 + 500.0 / 4.0);
    }
}
