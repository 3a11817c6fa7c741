//! `accuracy` advises settings for `gossip` without depending on it.

use std::time::Duration;

use benches::accuracy::report::GOSSIP_INTERVALS;

#[test]
fn the_advised_intervals_are_those_that_gossip_accepts() {
    let accepted = |interval| gossip::Config::builder("demo").interval(interval).build().is_ok();
    let (least, most) = GOSSIP_INTERVALS.into_inner();
    let step = Duration::from_millis(1);
    assert_eq!([least - step, least, most, most + step].map(accepted), [false, true, true, false]);
}
