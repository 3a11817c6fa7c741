//! Searches the settings of each rival detector on the built-in recordings, and prints the best.
//!
//!     cargo run --release -p benches --example tune_rivals > benches/results/accuracy/rivals.md
//!
//! Copy the winners to `baselines/tuned.rs`. A test checks that the two files agree.

use benches::accuracy::baselines::{
    akka, bertier, cassandra, chen, chitchat, empirical, normal, pause, published_phi_accrual,
    two_window, weibull,
};
use benches::accuracy::bootstrap::Draws;
use benches::accuracy::detector::{Detector, Link, Spec};
use benches::accuracy::qos::{Segment, geometric_mean};
use benches::accuracy::replay::Replay;
use benches::accuracy::study::BUDGETS;
use benches::accuracy::tune::{Tuning, allowed};
use benches::accuracy::{sweep, trace};
use benches::number::{rate, short};
use rayon::prelude::*;

/// Enough to find a knob to 0.4 %.
const BISECTIONS: usize = 12;

const INTRODUCTION: &str = "\
# The settings of the rivals

From `cargo run --release -p benches --example tune_rivals`. It tries every combination of the
values below on the eight long built-in recordings. For each budget of mistakes per heartbeat, the
detector's knob is set so that the worst link keeps the budget. The figures are mean timeouts, as a
geometric mean over links. All times are in intervals.

The combination with the least geometric mean over all budgets is the *tuned* one of `accuracy`.
Where the knob influences what a detector learns, it is found by bisection here and from a grid
there, so the figures can differ. The Cantelli bound sets the deadlines of the normal φ, and the
other detectors have no setting but their knob.";

struct Rival {
    spec: Spec,
    /// The name of each setting, and the values to try.
    settings: &'static [(&'static str, &'static [f64])],
    /// Builds the detector from a value for each setting, and the knob.
    build: fn(&Link, &[f64], f64) -> Box<dyn Detector>,
}

const RIVALS: &[Rival] = &[
    Rival {
        spec: chen::SPEC,
        settings: &[("window", &[1.0, 2.0, 4.0, 10.0, 32.0, 100.0, 1e3])],
        build: |link, values, _| chen::with(link, values[0] as usize),
    },
    Rival {
        spec: bertier::SPEC,
        settings: &[
            ("window", &[1.0, 3.0, 10.0, 100.0, 1e3]),
            ("γ", &[1e-4, 1e-3, 0.003, 0.01, 0.03, 0.1, 0.3]),
            ("β", &[0.0, 1.0, 2.0]),
        ],
        build: |link, values, _| bertier::with(link, values[0] as usize, values[1], values[2]),
    },
    Rival {
        spec: two_window::SPEC,
        settings: &[("short window", &[1.0, 2.0, 10.0]), ("long window", &[10.0, 100.0, 1e3])],
        build: |link, values, _| two_window::with(link, values[0] as usize, values[1] as usize),
    },
    Rival {
        spec: normal::SPEC,
        settings: &[
            ("window", &[10.0, 30.0, 100.0, 300.0, 1e3, 3e3, 1e4]),
            ("least deviation", &[0.01, 0.1, 0.2, 0.3, 0.5, 1.0, 2.0, 3.0]),
        ],
        build: |link, values, _| normal::with(link, values[0] as usize, values[1]),
    },
    Rival {
        spec: Spec { knob: pause::KNOB, ..akka::SPEC },
        settings: &[
            ("threshold", &[1.0, 8.0, 16.0, 50.0, 300.0]),
            ("window", &[10.0, 30.0, 100.0, 1e3, 1e4]),
            ("least deviation", &[0.01, 0.1, 1.0]),
        ],
        build: |link, values, pause| akka::with(link, akka_settings(values, pause)),
    },
    Rival {
        spec: cassandra::SPEC,
        settings: &[("longest recorded", &[1.5, 2.0, 3.0, 5.0, 10.0, 30.0, 100.0, 1e3, 1e4])],
        build: |link, values, _| cassandra::with(link, values[0]),
    },
    Rival {
        spec: chitchat::SPEC,
        settings: &[
            ("window", &[10.0, 100.0, 1e3, 1e4]),
            ("longest recorded", &[10.0, 100.0, 1e4]),
            ("initial interval", &[1.0, 5.0, 25.0, 125.0, 625.0]),
        ],
        build: |link, values, threshold| {
            chitchat::with(link, threshold, values[0] as usize, values[1], values[2])
        },
    },
    Rival {
        spec: weibull::SPEC,
        settings: &[
            ("window", &[30.0, 100.0, 300.0, 1e3]),
            ("least gap", &[0.1, 0.5, 1.0]),
            ("greatest shape", &[1.0, 2.0, 4.0, 128.0]),
        ],
        build: |link, values, _| weibull::with(link, values[0] as usize, values[1], values[2]),
    },
    Rival {
        spec: empirical::SPEC,
        settings: &[("window", &[30.0, 100.0, 300.0, 1e3, 3e3, 1e4, 3e4])],
        build: |link, values, _| empirical::with(link, values[0] as usize),
    },
    Rival {
        spec: Spec { knob: pause::KNOB, ..published_phi_accrual::SPEC },
        settings: &[
            ("threshold", &[8.0, 50.0, 300.0]),
            ("window", &[100.0, 1e3, 1e4]),
            ("least deviation", &[0.01, 0.1]),
        ],
        build: |link, values, pause| {
            published_phi_accrual::with(link, akka_settings(values, pause))
        },
    },
];

fn akka_settings(values: &[f64], pause: f64) -> akka::Settings {
    akka::Settings {
        threshold: values[0],
        pause,
        window: values[1] as usize,
        deviation_min: values[2],
    }
}

/// A value for each setting, and the mean timeout at each budget.
struct Candidate {
    values: Vec<f64>,
    timeouts: [f64; BUDGETS.len()],
}

impl Rival {
    fn combinations(&self) -> Vec<Vec<f64>> {
        let mut combinations = vec![Vec::new()];
        for (_, values) in self.settings {
            let mut longer = Vec::new();
            for start in &combinations {
                longer.extend(values.iter().map(|value| [&start[..], &[*value]].concat()));
            }
            combinations = longer;
        }
        combinations
    }

    fn measure(&self, values: Vec<f64>, replays: &[Replay]) -> Candidate {
        let knobs = if self.spec.feedback {
            BUDGETS.map(|budget| self.knob_by_bisection(&values, replays, budget))
        } else {
            self.knobs_by_scores(&values, replays)
        };
        let draws = Draws::new(1);
        let timeout = |replay: &Replay, knob| {
            let mut detector = (self.build)(&replay.link, &values, knob);
            let tallies = sweep::at_levels(&mut *detector, replay, &[(self.spec.knob.level)(knob)]);
            tallies[0].qos(replay, Segment::All, &draws).timeout
        };
        let timeouts = knobs.map(|knob| match knob {
            Some(knob) => geometric_mean(replays.iter().map(|replay| timeout(replay, knob))),
            None => f64::INFINITY,
        });
        Candidate { values, timeouts }
    }

    fn knobs_by_scores(&self, values: &[f64], replays: &[Replay]) -> [Option<f64>; BUDGETS.len()] {
        let mut knobs = [Some(f64::NEG_INFINITY); BUDGETS.len()];
        for replay in replays {
            let mut detector = (self.build)(&replay.link, values, self.spec.knob.default);
            let tuning = Tuning::from_scores(replay, &sweep::scores_of(&mut *detector, replay));
            for (knob, budget) in knobs.iter_mut().zip(BUDGETS) {
                let needed = tuning.knob(&self.spec, replay, Segment::All, budget);
                *knob = knob.zip(needed).map(|(knob, needed)| knob.max(needed));
            }
        }
        knobs
    }

    fn knob_by_bisection(&self, values: &[f64], replays: &[Replay], budget: f64) -> Option<f64> {
        let keeps_budget = |replay: &Replay, knob| {
            let mut detector = (self.build)(&replay.link, values, knob);
            let (level, gaps) = ((self.spec.knob.level)(knob), replay.gaps().len());
            sweep::is_within(&mut *detector, replay, level, gaps, allowed(budget, gaps))
        };
        let (mut low, mut high) = (self.spec.knob.min, self.spec.knob.max);
        for _ in 0..BISECTIONS {
            let middle = (low * high).sqrt();
            if replays.iter().all(|replay| keeps_budget(replay, middle)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        (high < self.spec.knob.max).then_some(high)
    }

    fn print_best(
        &self,
        purpose: &str,
        candidates: &[Candidate],
        cost: impl Fn(&Candidate) -> f64,
    ) {
        let Some(best) = candidates.iter().min_by(|a, b| cost(a).total_cmp(&cost(b))) else {
            return;
        };
        let settings = self.settings.iter().zip(&best.values);
        let settings: Vec<_> =
            settings.map(|((name, _), value)| format!("{name} {value}")).collect();
        println!(
            "| {purpose} | {} | {} |",
            settings.join(", "),
            best.timeouts.map(short).join(" | ")
        );
    }
}

fn main() -> anyhow::Result<()> {
    let mut replays = Vec::new();
    for trace in trace::own() {
        replays.push(Replay::new(&trace, 0, 1)?);
    }
    replays.retain(Replay::is_long);
    println!("{INTRODUCTION}");
    for rival in RIVALS {
        println!("\n## {}\n\n- knob: {}", rival.spec.label, rival.spec.knob.unit);
        for (name, values) in rival.settings {
            let values: Vec<_> = values.iter().map(f64::to_string).collect();
            println!("- {name}: {}", values.join(", "));
        }
        let combinations = rival.combinations().into_par_iter();
        let candidates: Vec<_> =
            combinations.map(|values| rival.measure(values, &replays)).collect();
        println!("\n| best for | settings | {} |", BUDGETS.map(rate).join(" | "));
        println!("| --- | --- |{}", " --- |".repeat(BUDGETS.len()));
        rival.print_best("all budgets", &candidates, |one| geometric_mean(one.timeouts));
        for (column, budget) in BUDGETS.into_iter().enumerate() {
            rival.print_best(&rate(budget), &candidates, |one| one.timeouts[column]);
        }
    }
    Ok(())
}
