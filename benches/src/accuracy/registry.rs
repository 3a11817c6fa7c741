//! All compared detectors, in the order of the legends.
//!
//! To add one, write its `SPEC` in a file of its own and list it here.

use phi_detector::Config;

use crate::accuracy::detector::Spec;
use crate::accuracy::{ablation, baselines as b, ours};

/// The detectors that run by default.
pub const DETECTORS: &[Spec] = &[
    b::fixed::SPEC,
    b::tuned::CHEN,
    b::chen::SPEC,
    b::tuned::BERTIER,
    b::bertier::SPEC,
    b::tuned::TWO_WINDOW,
    b::two_window::SPEC,
    b::tuned::NORMAL,
    b::normal::SPEC,
    b::tuned::AKKA,
    b::akka::SPEC,
    b::akka::WITHOUT_PAUSE,
    b::akka::IN_LOGARITHMS,
    b::tuned::CASSANDRA,
    b::cassandra::SPEC,
    b::tuned::CHITCHAT,
    b::chitchat::SPEC,
    b::tuned::WEIBULL,
    b::weibull::SPEC,
    b::tuned::EMPIRICAL,
    b::empirical::SPEC,
    b::longest::SPEC,
    b::cantelli::SPEC,
    b::published_phi_accrual::SPEC,
    b::published_phi_detector::SPEC,
    ours::RECOMMENDED,
    ours::SPEC,
];

/// The detectors with which a report begins, by name, and what it calls them there.
pub const KNOWN: [(&str, &str); 7] = [
    ("ours", "phi-detector (ours)"),
    ("ours-recommended", "ours, learnt limit"),
    ("fixed", "fixed timeout"),
    ("normal", "original φ"),
    ("akka", "Akka"),
    ("cassandra", "Cassandra"),
    ("longest-silence", "multiple of longest silence"),
];

/// The name of a detector as it is shipped: `akka` for both `akka` and `akka-tuned`.
pub fn shipped_name(spec: &Spec) -> &'static str {
    spec.name.strip_suffix(b::tuned::SUFFIX).unwrap_or(spec.name)
}

/// Whether a detector is one of the [`KNOWN`], tuned or not.
pub fn is_known(spec: &Spec) -> bool {
    KNOWN.iter().any(|(name, _)| *name == shipped_name(spec))
}

/// The points of a detector's sweep, if `usual` is their number. The variants of Akka and the two
/// crates get half, because they are slow to replay.
pub fn grid(spec: &Spec, usual: usize) -> Vec<f64> {
    let is_slow =
        matches!(spec.name, "akka-0" | "akka-log" | "crate-phi-accrual" | "crate-phi-detector");
    spec.knob.grid(if is_slow { usual / 2 } else { usual })
}

/// The detectors that `--ablations` adds: the estimator with one part changed in each, and the
/// detector that is not told the interval.
pub const ABLATIONS: &[Spec] = &{
    let [a, b, c, d, e, f, g, h, i] = ablation::SPECS;
    let learning =
        ours::spec("ours-learning", "ours, interval learnt", "Config::learning()", |_, _| {
            ours::calibrated(Config::learning())
        });
    [a, b, c, d, e, f, g, h, i, learning]
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_distinct_and_fit_a_command_line_and_a_csv_cell() {
        let mut names: Vec<&str> =
            DETECTORS.iter().chain(ABLATIONS).map(|spec| spec.name).collect();
        assert!(
            names.iter().all(|name| name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')),
            "{names:?}"
        );
        names.sort_unstable();
        let count = names.len();
        names.dedup();
        assert_eq!(names.len(), count);
    }

    #[test]
    fn the_tuned_settings_are_the_winners_of_the_published_search() {
        let search = include_str!("../../results/accuracy/rivals.md");
        let tuned: Vec<_> =
            DETECTORS.iter().filter(|spec| spec.name != shipped_name(spec)).collect();
        assert_eq!(tuned.len(), 9);
        for spec in tuned {
            let title = spec.label.replace(", tuned", "\n");
            let section = search.split("## ").find(|section| section.starts_with(&title)).unwrap();
            assert!(section.contains(&format!("| all budgets | {} |", spec.source)), "{section}");
        }
    }

    #[test]
    fn every_sweep_covers_the_default() {
        for spec in DETECTORS.iter().chain(ABLATIONS) {
            let knob = spec.knob;
            assert!(
                knob.min > 0.0 && (knob.min..=knob.max).contains(&knob.default),
                "{}",
                spec.name
            );
        }
    }
}
