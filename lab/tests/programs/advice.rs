//! `accuracy` advises settings for `gossip` without depending on it.

use std::time::Duration;

use benches::accuracy::answer::settings::Settings;
use benches::accuracy::report::GOSSIP_INTERVALS;

#[test]
fn the_advised_intervals_are_those_that_gossip_accepts() {
    let accepted = |interval| gossip::Config::builder("demo").interval(interval).build().is_ok();
    let (least, most) = GOSSIP_INTERVALS.into_inner();
    let step = Duration::from_millis(1);
    assert_eq!([least - step, least, most, most + step].map(accepted), [false, true, true, false]);
}

#[test]
fn gossip_accepts_exactly_the_settings_that_are_advised_for_it() {
    let (step, day) = (Duration::from_millis(1), Duration::from_secs(86_400));
    for interval in [9_000, 10_000, 16_670, 17_000, 100_000, 60_000_000].map(Duration::from_micros)
    {
        let default = Settings::new(interval, 1.0);
        for timeout_max in [5 * interval - step, 5 * interval, default.timeout_max, day, day + step]
        {
            let settings = Settings { timeout_max, ..default };
            for disruption in [Duration::ZERO, Duration::from_micros(1_234_567), day] {
                let config = gossip::Config::builder("demo")
                    .interval(interval)
                    .threshold(settings.threshold)
                    .silence_max(timeout_max)
                    .lease(settings.lease(disruption))
                    .build();
                assert_eq!(config.is_ok(), settings.suit_gossip(), "{settings:?}, {disruption:?}");
            }
        }
    }
}
