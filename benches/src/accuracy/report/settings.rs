//! Settings as code for the detector and for `gossip::Node`, and as options of `gossipd`.

use std::time::Duration;

use super::phrases::{counted, time};
use super::text::Block;
use crate::accuracy::answer::cluster::{ClusterAdvice, ClusterSettings};
use crate::accuracy::answer::settings::Settings;
use crate::accuracy::replay::Replay;
use crate::number::seconds;

/// The agent's default lease length, which is longer than the library's.
const AGENT_LEASE: Duration = Duration::from_secs(5);

pub(super) fn for_detector(settings: &Settings) -> [Block; 2] {
    let interval = in_rust(settings.interval);
    let config = if settings.learns_limit() {
        format!("recommended({interval})")
    } else {
        let [min, max] = [settings.timeout_min(), settings.timeout_max].map(in_rust);
        format!("unbounded({interval})\n    .timeout_min({min})\n    .timeout_max({max})")
    };
    let code = format!(
        "let config = phi_detector::Config::{config};\nlet threshold = {:?};",
        settings.threshold
    );
    [Block::Paragraph("For the detector:".into()), Block::Rust(code)]
}

pub(super) fn for_fixed(timeout: Duration) -> [Block; 2] {
    let code = format!("let timeout = {};", in_rust(timeout));
    [Block::Paragraph("For a fixed timeout, as advised:".into()), Block::Rust(code)]
}

/// The longest timeout, `written` as a time unless it is learnt.
pub(super) fn longest_timeout(settings: &Settings, written: fn(Duration) -> String) -> String {
    if settings.learns_limit() { "learnt".to_owned() } else { written(settings.timeout_max) }
}

pub(super) fn for_cluster(replay: &Replay, advice: &ClusterAdvice) -> Vec<Block> {
    if advice.is_unfounded(replay) {
        let interval = seconds(replay.interval());
        let text =
            format!("For a cluster: no advice, because the heartbeats are {interval} apart.");
        return vec![Block::Paragraph(text), finer_recording()];
    }
    let (options, _) = changes(&advice.settings);
    let mut blocks = Vec::new();
    let mut text = match advice.survived {
        _ if options.is_empty() => "For a cluster: keep the defaults. ".to_owned(),
        Some(length) => {
            format!("That outlasts the recorded outage or delay of {} or less. ", time(length))
        }
        None => String::new(),
    };
    if !options.is_empty() {
        blocks.push(Block::Options("For a cluster:", options.join(" ")));
    }
    let [usual, longest] = advice.settings.failover();
    text += &format!("A failover takes about {}", time(usual));
    if longest > usual && (advice.survived.is_some() || advice.failures > 0) {
        text += &format!(", and up to {} while outages recur", time(longest));
    }
    text += ".";
    let lease = advice.settings.lease;
    if ClusterSettings::DEFAULT.lease < lease && lease < AGENT_LEASE {
        text += &format!(" For the agent, keep its lease length of {}.", time(AGENT_LEASE));
    }
    if advice.failures > 0 {
        text += &format!(
            " The recording has {} of over {}. Each counts as a failure, unless `--timeout-max` \
             allows it.",
            counted(advice.failures, "interruption"),
            time(advice.limit)
        );
    }
    blocks.push(Block::Paragraph(text));
    if advice.is_coarse {
        blocks.push(finer_recording());
    }
    blocks
}

fn finer_recording() -> Block {
    let warning = "This recording is too coarse to show the short outages that matter to a \
                   cluster. For a finer one, run this (on macOS, with `--apple-time` for `-D`):";
    Block::Options(warning, "LC_ALL=C ping -n -D -i 0.2 -c 18000 HOST".into())
}

/// The settings of the cluster for the library, unless they are the defaults.
pub(super) fn for_builder(replay: &Replay, advice: &ClusterAdvice) -> Option<Block> {
    let (_, calls) = changes(&advice.settings);
    let code =
        format!("// The same for a gossip::Node:\nlet builder = builder.configure(|c| c{calls});");
    (!calls.is_empty() && !advice.is_unfounded(replay)).then_some(Block::Rust(code))
}

/// What differs from the defaults, as options and as calls.
fn changes(settings: &ClusterSettings) -> (Vec<String>, String) {
    let ClusterSettings { threshold, silence_max, lease } = *settings;
    let (mut options, mut calls) = (Vec::new(), String::new());
    if threshold != ClusterSettings::DEFAULT.threshold {
        options.push(format!("--threshold {threshold}"));
        calls += &format!(".threshold({threshold:?})");
    }
    if silence_max != ClusterSettings::DEFAULT.silence_max {
        options.push(format!("--silence-max {}", as_option(silence_max)));
        calls += &format!(".silence_max({})", in_rust(silence_max));
    }
    if lease != ClusterSettings::DEFAULT.lease {
        options.push(format!("--lease-length {}", as_option(lease)));
        calls += &format!(".lease({})", in_rust(lease));
    }
    (options, calls)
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

pub(super) fn in_rust(time: Duration) -> String {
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
    use crate::accuracy::answer::tests::replay;

    fn said(replay: &Replay) -> String {
        markdown(&for_cluster(replay, &ClusterAdvice::new(replay, None, None)), 3)
    }

    #[test]
    fn the_lease_outlasts_the_longest_outage_that_fits_the_recording() {
        // An outage of almost 3 s, and one of just over 1 s, both lose two of these pings.
        let said = said(&replay(600, 1_000, |seq| (!matches!(seq, 401 | 402)).then_some(0)));
        assert!(
            said.contains("--lease-length 4500ms") && said.contains("3.00 s or less"),
            "{said}"
        );
        assert!(said.replace('\n', " ").contains("keep its lease length of 5.00 s"), "{said}");
    }

    #[test]
    fn hourly_checks_give_no_advice_for_a_cluster() {
        let said = said(&replay(100, 3_600_000, |_| Some(0)));
        assert!(said.contains("no advice") && !said.contains("failover"), "{said}");
    }

    #[test]
    fn all_three_forms_are_complete() {
        let text = markdown(&for_detector(&Settings::new(Duration::from_millis(17), 4.6)), 3);
        for wanted in [
            "Config::unbounded(Duration::from_millis(17))\n    .timeout_min(Duration::from_micros(42500))",
            ".timeout_max(Duration::from_secs(5));\nlet threshold = 4.6;",
        ] {
            assert!(text.contains(wanted), "{wanted}: {text}");
        }
        let (silence_max, lease) = (Duration::from_secs(6), Duration::from_millis(1_500));
        let (options, calls) = changes(&ClusterSettings { threshold: 4.6, silence_max, lease });
        assert_eq!(options, ["--threshold 4.6", "--silence-max 6s", "--lease-length 1500ms"]);
        assert_eq!(
            calls,
            ".threshold(4.6).silence_max(Duration::from_secs(6)).lease(Duration::from_millis(1500))"
        );
    }
}
