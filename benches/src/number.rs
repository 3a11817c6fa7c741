//! Formats numbers for people.

pub use recordings::readable::{grouped, losses, seconds, short};

/// Formats a rate, such as 1e-3 or 4.2e-4.
pub fn rate(value: f64) -> String {
    if value == 0.0 {
        return "0".into();
    }
    let text = format!("{value:.1e}");
    text.replace(".0e", "e")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_are_set_apart() {
        assert_eq!([1, 100, 1000, 1_234_567].map(grouped), ["1", "100", "1,000", "1,234,567"]);
    }

    #[test]
    fn numbers_are_written_for_people() {
        for (value, text) in [
            (0.0, "0"),
            (9.996, "10.0"),
            (3.217, "3.22"),
            (68.81, "68.8"),
            (1538.4, "1538"),
            (2e7, "2.00e7"),
        ] {
            assert_eq!(short(value), text);
        }
        assert_eq!(
            (rate(1e-3), rate(4.25e-4), rate(0.0)),
            ("1e-3".into(), "4.2e-4".into(), "0".into())
        );
        assert_eq!(seconds(0.999_999), "1.00 s");
        let times = [0.055, 2.5, 600.0, 7_200.0, 864_000.0].map(seconds);
        assert_eq!(times, ["55.0 ms", "2.50 s", "10.0 min", "2.00 h", "10.0 days"]);
    }
}
