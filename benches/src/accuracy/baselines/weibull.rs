//! The accrual failure detector with a Weibull distribution.
//!
//! Liu, Wu, Wu, Dong, Zhao and Wen, *A Weibull distribution accrual failure detector for cloud
//! computing*, PLoS ONE 12(3), 2017: the inter-arrival times in a window are assumed to have the
//! distribution F(t) = 1 − exp(−(t / scale)^shape), and the suspicion level is F of the silence.
//!
//! These choices are ours. The level is given as φ = −log₁₀(1 − F), which sets the same deadlines.
//! The window holds 1,000 times, as for the other detectors. Scale and shape are fitted at every
//! heartbeat, by least squares on the Weibull plot with Bernard's median ranks.

use std::collections::VecDeque;
use std::f64::consts::LN_10;

use crate::accuracy::detector::{Claim, Detector, Heartbeat, Knob, Link, Spec};

const WINDOW: usize = 1_000;
/// The greatest shape. It gives a deviation of 1 % of the mean, the least that the normal
/// distribution is allowed too.
const SHAPE_MAX: f64 = 128.0;
/// Shorter inter-arrival times count as this many intervals, because their logarithm is taken. With
/// a much smaller value, heartbeats that arrive in a burst decide the fit.
const GAP_MIN: f64 = 0.1;
/// How many sums the fit keeps side by side, so that the compiler can use vector instructions.
const LANES: usize = 4;

/// Registry entry. The knob is φ.
pub const SPEC: Spec = Spec {
    name: "weibull",
    label: "Weibull (Liu)",
    source: "Liu et al., PLoS ONE 12(3), 2017; window 1,000, least squares, least gap 0.1",
    knob: Knob { unit: "φ", min: 0.3, max: 1e24, default: 8.0, level: |phi| (phi * LN_10).ln() },
    claim: Claim::Phi { phi_max: f64::INFINITY },
    feedback: false,
    ours: false,
    build: |link, _| with(link, WINDOW, GAP_MIN, SHAPE_MAX),
};

/// The detector with another window, least inter-arrival time in intervals, and greatest shape.
pub fn with(link: &Link, window: usize, gap_min: f64, shape_max: f64) -> Box<dyn Detector> {
    let gap_min_ns = gap_min * link.interval_ns;
    Box::new(Weibull { capacity: window, gap_min_ns, shape_max, ..Weibull::new(link) })
}

#[derive(Debug)]
struct Weibull {
    capacity: usize,
    shape_max: f64,
    gap_min_ns: f64,
    last_ns: Option<f64>,
    /// The logarithms of the inter-arrival times, the oldest first.
    window: VecDeque<f64>,
    /// The same, the smallest first.
    sorted: Vec<f64>,
    /// For each rank in `sorted`, ln(−ln(1 − F)), less the mean of all ranks.
    ordinates: Vec<f64>,
    ordinate_mean: f64,
    ln_scale: f64,
    shape: f64,
}

impl Weibull {
    fn new(link: &Link) -> Self {
        Self {
            capacity: WINDOW,
            shape_max: SHAPE_MAX,
            gap_min_ns: GAP_MIN * link.interval_ns,
            last_ns: None,
            window: VecDeque::with_capacity(WINDOW),
            sorted: Vec::with_capacity(WINDOW),
            ordinates: Vec::new(),
            ordinate_mean: 0.0,
            ln_scale: link.interval_ns.ln(),
            shape: 1.0,
        }
    }

    fn push(&mut self, ln_gap: f64) {
        if self.window.len() == self.capacity
            && let Some(oldest) = self.window.pop_front()
        {
            self.sorted.remove(self.sorted.partition_point(|other| *other < oldest));
        }
        self.window.push_back(ln_gap);
        self.sorted.insert(self.sorted.partition_point(|other| *other < ln_gap), ln_gap);
        if self.ordinates.len() != self.sorted.len() {
            self.rank();
        }
    }

    fn rank(&mut self) {
        let count = self.sorted.len() as f64;
        let ordinate = |rank: usize| (-(1.0 - (rank as f64 - 0.3) / (count + 0.4)).ln()).ln();
        self.ordinates = (1..=self.sorted.len()).map(ordinate).collect();
        self.ordinate_mean = self.ordinates.iter().sum::<f64>() / count;
        for ordinate in &mut self.ordinates {
            *ordinate -= self.ordinate_mean;
        }
    }

    /// Fits the line ln(−ln(1 − F)) = shape · (ln t − ln scale).
    fn fit(&mut self) {
        let count = self.sorted.len() as f64;
        // Distances from the median keep the sum of squares from cancelling.
        let median = self.sorted[self.sorted.len() / 2];
        let [mut sum, mut squares, mut products] = [[0.0; LANES]; 3];
        let mut add = |ln_gaps: &[f64], ordinates: &[f64]| {
            for (lane, (ln_gap, ordinate)) in ln_gaps.iter().zip(ordinates).enumerate() {
                let x = ln_gap - median;
                sum[lane] += x;
                squares[lane] += x * x;
                products[lane] += x * ordinate;
            }
        };
        let (ln_gaps, last_ln_gaps) = self.sorted.as_chunks::<LANES>();
        let (ordinates, last_ordinates) = self.ordinates.as_chunks::<LANES>();
        for (ln_gaps, ordinates) in ln_gaps.iter().zip(ordinates) {
            add(ln_gaps, ordinates);
        }
        add(last_ln_gaps, last_ordinates);
        let [sum, squares, products] =
            [sum, squares, products].map(|lanes| lanes.iter().sum::<f64>());
        let variation = squares - sum * sum / count;
        self.shape = if variation > 0.0 {
            (products / variation).min(self.shape_max)
        } else {
            self.shape_max
        };
        self.ln_scale = median + sum / count - self.ordinate_mean / self.shape;
    }
}

impl Detector for Weibull {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        let now_ns = heartbeat.received_ns as f64;
        if let Some(last_ns) = self.last_ns.replace(now_ns) {
            self.push((now_ns - last_ns).max(self.gap_min_ns).ln());
            self.fit();
        }
    }

    fn deadline(&self, ordinate: f64) -> f64 {
        self.last_ns.unwrap_or(0.0) + (self.ln_scale + ordinate / self.shape).exp()
    }

    fn score(&self, now_ns: f64) -> f64 {
        let silence_ns = (now_ns - self.last_ns.unwrap_or(0.0)).max(0.0);
        (self.shape * (silence_ns.ln() - self.ln_scale)).exp() / LN_10
    }
}

#[cfg(test)]
mod tests {
    use statrs::distribution::{self, ContinuousCDF as _};

    use super::super::testing::{assert_score_meets_deadline, show};
    use super::*;

    #[test]
    fn recovers_the_distribution_of_the_last_thousand_gaps() {
        let mut detector = Weibull::new(&Link { interval_ns: 1e7 });
        let mut arrivals = vec![0];
        let law = distribution::Weibull::new(2.5, 1e8).unwrap();
        let forgotten = std::iter::repeat_n(5e9, 50);
        let quantile = |i: u32| law.inverse_cdf((f64::from(i * 377 % 1_000) + 0.7) / 1_000.4);
        for gap in forgotten.chain((0..1_000).map(quantile)) {
            arrivals.push(arrivals[arrivals.len() - 1] + gap as u64);
        }
        show(&mut detector, 100_000_000, &arrivals);
        assert!((detector.shape - 2.5).abs() < 1e-3, "{}", detector.shape);
        let phi = detector.score(arrivals[1_050] as f64 + 2e8);
        assert!((phi + law.sf(2e8).log10()).abs() < 1e-2, "{phi}");
        assert_score_meets_deadline(&detector, &SPEC.knob, &[0.5, 3.0, 1e4]);
    }

    #[test]
    fn equal_and_empty_gaps_give_finite_deadlines() {
        for arrivals in [[0, 100, 200, 300], [0, 100, 100, 100]] {
            let mut detector = Weibull::new(&Link { interval_ns: 100.0 });
            show(&mut detector, 100, &arrivals);
            let deadline = detector.deadline((SPEC.knob.level)(8.0));
            assert!(deadline.is_finite() && deadline > arrivals[3] as f64, "{deadline}");
        }
    }
}
