//! Formats numbers for people.

/// Separates thousands: 10,000.
pub fn grouped(number: usize) -> String {
    let digits = number.to_string();
    let groups =
        digits.as_bytes().rchunks(3).rev().filter_map(|group| std::str::from_utf8(group).ok());
    groups.collect::<Vec<_>>().join(",")
}

/// Formats a number with three significant digits.
pub fn short(value: f64) -> String {
    if value == 0.0 || !value.is_finite() {
        return format!("{value}");
    }
    // 9.996 is rounded up to 10.0, which has one decimal less.
    let digits = 2 - (value.abs() / 0.9995).log10().floor() as i32;
    if (-3..=5).contains(&digits) {
        format!("{value:.*}", digits.max(0) as usize)
    } else {
        format!("{value:.2e}")
    }
}

/// Formats a rate, such as 1e-3 or 4.2e-4.
pub fn rate(value: f64) -> String {
    if value == 0.0 {
        return "0".into();
    }
    let text = format!("{value:.1e}");
    text.replace(".0e", "e")
}

/// Formats a length of time in a suitable unit.
pub fn seconds(value: f64) -> String {
    match value {
        v if v < 1.0 => format!("{} ms", short(v * 1e3)),
        v if v < 300.0 => format!("{} s", short(v)),
        v if v < 2.0 * 3600.0 => format!("{} min", short(v / 60.0)),
        v if v < 48.0 * 3600.0 => format!("{} h", short(v / 3600.0)),
        v => format!("{} days", short(v / 86_400.0)),
    }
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
        let times = [0.055, 2.5, 600.0, 7_200.0, 864_000.0].map(seconds);
        assert_eq!(times, ["55.0 ms", "2.50 s", "10.0 min", "2.00 h", "10.0 days"]);
    }
}
