//! Settings as code for the detector and for `gossip::Node`, and as options of `gossipd`.

use std::time::Duration;

use super::text::Block;
use crate::accuracy::answer::settings::{GOSSIP_INTERVALS, Settings};

pub(super) fn to_copy(settings: &Settings, lease: Duration) -> Vec<Block> {
    let threshold = settings.threshold;
    let times = [settings.interval, settings.timeout_max, lease];
    let [interval, timeout_max, lease] = times.map(in_rust);
    let mut code = vec![
        "// For the detector alone:".to_owned(),
        format!("let config = phi_detector::Config::new({interval})"),
        format!("    .timeout_max({timeout_max});"),
        format!("let threshold = {threshold:?};"),
    ];
    if !settings.suit_gossip() {
        let (least, most) = GOSSIP_INTERVALS.into_inner();
        let refusal = format!(
            "`gossip` and `gossipd` cannot use these settings. They need an interval of {least:?} \
             to {most:?} in whole milliseconds, and a longest timeout of five intervals to 24 h."
        );
        return vec![Block::Rust(code.join("\n")), Block::Paragraph(refusal)];
    }
    code.extend([
        "// For the builder of a gossip::Node:".to_owned(),
        format!(
            "let builder = builder.configure(|c| c.interval({interval}).threshold({threshold:?})"
        ),
        format!("    .silence_max({timeout_max}).lease({lease}));"),
    ]);
    let [interval, timeout_max, lease] = times.map(as_option);
    let options = format!(
        "--interval {interval} --threshold {threshold} --silence-max {timeout_max} \
         --lease-length {lease}"
    );
    vec![Block::Rust(code.join("\n")), Block::Options("For `gossipd run`:", options)]
}

/// A time in the largest unit that makes it a whole number, with the unit's name and its symbol.
fn whole(time: Duration) -> (u128, &'static str, &'static str) {
    match time.as_nanos() {
        nanos if nanos % 1_000_000_000 == 0 => (nanos / 1_000_000_000, "secs", "s"),
        nanos if nanos % 1_000_000 == 0 => (nanos / 1_000_000, "millis", "ms"),
        nanos if nanos % 1_000 == 0 => (nanos / 1_000, "micros", "us"),
        nanos => (nanos, "nanos", "ns"),
    }
}

fn in_rust(time: Duration) -> String {
    let (count, unit, _) = whole(time);
    format!("Duration::from_{unit}({count})")
}

pub(super) fn as_option(time: Duration) -> String {
    let (count, _, symbol) = whole(time);
    format!("{count}{symbol}")
}

#[cfg(test)]
mod tests {
    use super::super::text::markdown;
    use super::*;

    #[test]
    fn all_three_forms_are_complete() {
        let settings = Settings::new(Duration::from_millis(17), 4.6);
        let text = markdown(&to_copy(&settings, Duration::from_millis(1_500)), 3);
        for wanted in [
            "Config::new(Duration::from_millis(17))\n    .timeout_max(Duration::from_secs(5));",
            "let threshold = 4.6;",
            "c.interval(Duration::from_millis(17)).threshold(4.6)",
            ".silence_max(Duration::from_secs(5)).lease(Duration::from_millis(1500)));",
            "`--interval 17ms --threshold 4.6 --silence-max 5s --lease-length 1500ms`",
        ] {
            assert!(text.contains(wanted), "{wanted}: {text}");
        }
    }

    #[test]
    fn what_gossip_would_refuse_is_not_printed() {
        let settings = Settings::new(Duration::from_micros(16_700), 5.0);
        let text = markdown(&to_copy(&settings, Duration::from_secs(1)), 3);
        assert!(text.contains("cannot use") && !text.contains("--interval"), "{text}");
    }
}
