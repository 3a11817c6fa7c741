//! Settings that are read from a file, or written to one.

use phi_detector::{Config, PhiDetector};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;
use std::time::Duration;

fn ms(ms: u64) -> Duration {
    Duration::from_millis(ms)
}

fn read(text: &str) -> Result<Config, String> {
    serde_json::from_str(text).map_err(|error| error.to_string())
}

#[test]
fn missing_fields_have_their_defaults() {
    assert_eq!(read("{}"), Ok(Config::learning()));
    assert_eq!(read(r#"{"interval_ms": 0.25}"#), Ok(Config::unbounded(Duration::from_micros(250))));
    assert_eq!(
        read(r#"{"interval_ms": 100, "timeout_min_ms": null, "timeout_max_ms": 5e3}"#),
        Ok(Config::unbounded(ms(100)).timeout_max(ms(5_000)))
    );
}

#[test]
fn every_setting_has_a_field() {
    let config = Config::unbounded(ms(100))
        .first_interval(ms(500))
        .timeout_min(ms(250))
        .timeout_max(ms(3_650 * 86_400_000 - 1))
        .fast_memory(200)
        .slow_memory(50_000);
    let written = json!({
        "interval_ms": 100.0,
        "first_interval_ms": 500.0,
        "timeout_min_ms": 250.0,
        "timeout_max_ms": 315_359_999_999.0,
        "fast_memory": 200,
        "slow_memory": 50_000,
    });
    assert_eq!(serde_json::to_value(config).unwrap(), written);
    assert_eq!(read(&written.to_string()), Ok(config));
}

#[test]
fn a_refusal_names_the_field_as_it_is_in_the_file() {
    for (text, expected) in [
        (r#"{"interval": "100ms"}"#, "unknown field `interval`, expected one of `interval_ms`"),
        (r#"{"interval_ms": 1, "interval_ms": 2}"#, "duplicate field `interval_ms`"),
        (r#"{"interval_ms": 0}"#, "`interval_ms` is 0; set it to between 0.001 and 31536000000"),
        (r#"{"timeout_max_ms": -1}"#, "`timeout_max_ms` is -1.0, which is not a duration"),
        (r#"{"timeout_max_ms": 1e300}"#, "`timeout_max_ms` is 1e300, which is not a duration"),
        (r#"{"interval_ms": 100, "timeout_max_ms": 5}"#, "`timeout_max_ms` is 5; set it to"),
        (
            r#"{"timeout_min_ms": 900, "timeout_max_ms": 800}"#,
            "`timeout_min_ms` is 900; set it to between 0 and 800",
        ),
        (r#"{"fast_memory": 5}"#, "`fast_memory` is 5; set it to between 100 and 10000"),
        ("100", "expected the settings of a failure detector"),
    ] {
        let message = read(text).unwrap_err();
        assert!(message.contains(expected), "{text}: {message}");
    }
}

#[test]
fn the_documented_keys_are_read_from_binary_formats_with_field_names() {
    let settings = json!({ "interval_ms": 100, "recommended": true, "timeout_max_ms": 5_000.0 });
    let expected = Config::recommended(ms(100)).timeout_max(ms(5_000));

    let packed = rmp_serde::to_vec_named(&settings).unwrap();
    assert_eq!(rmp_serde::from_slice::<Config>(&packed).unwrap(), expected);

    let mut cbor = Vec::new();
    ciborium::into_writer(&settings, &mut cbor).unwrap();
    assert_eq!(ciborium::from_reader::<Config, _>(&cbor[..]).unwrap(), expected);

    let misspelt = rmp_serde::to_vec_named(&json!({ "recomended": true })).unwrap();
    let message = rmp_serde::from_slice::<Config>(&misspelt).unwrap_err().to_string();
    assert!(message.contains("unknown field `recomended`"), "{message}");
}

#[test]
fn settings_survive_binary_formats_with_and_without_field_names() {
    let configs = [Config::recommended(ms(100)), Config::unbounded(ms(7)), Config::learning()];
    for packed in [rmp_serde::to_vec(&configs), rmp_serde::to_vec_named(&configs)] {
        assert_eq!(rmp_serde::from_slice::<[Config; 3]>(&packed.unwrap()).unwrap(), configs);
    }
    let mut cbor = Vec::new();
    ciborium::into_writer(&configs, &mut cbor).unwrap();
    assert_eq!(ciborium::from_reader::<[Config; 3], _>(&cbor[..]).unwrap(), configs);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn durations_of_up_to_a_week_are_read_back_exactly(
        ns in 0..7 * 86_400_000_000_000_u64, shift in 0..50_u32,
    ) {
        let config = Config::learning().timeout_min(Duration::from_nanos(ns >> shift));
        let written = serde_json::to_string(&config).unwrap();
        prop_assert_eq!(read(&written), Ok(config));
    }

    #[test]
    fn whatever_is_read_makes_a_detector(
        ms in prop::array::uniform4(prop::option::of(prop_oneof![any::<f64>(), 0.0..1e4])),
    ) {
        let written = json!({
            "interval_ms": ms[0],
            "first_interval_ms": ms[1],
            "timeout_min_ms": ms[2],
            "timeout_max_ms": ms[3],
        });
        match read(&written.to_string()) {
            Ok(config) => prop_assert!(PhiDetector::new(config).is_ok()),
            Err(message) => prop_assert!(message.contains("_ms` is "), "{}", message),
        }
    }
}
