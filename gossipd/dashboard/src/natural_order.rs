//! Natural ordering of names: `n2` before `n10`.

use std::cmp::Ordering;

/// Compares two names, treating each run of digits as a number.
pub(crate) fn by_name(a: &str, b: &str) -> Ordering {
    let (mut rest_a, mut rest_b) = (a, b);
    loop {
        let ((word_a, number_a, next_a), (word_b, number_b, next_b)) =
            (split(rest_a), split(rest_b));
        let (digits_a, digits_b) =
            (number_a.trim_start_matches('0'), number_b.trim_start_matches('0'));
        // Of two numbers without leading zeros, the longer one is greater.
        let order = word_a
            .cmp(word_b)
            .then(digits_a.len().cmp(&digits_b.len()))
            .then(digits_a.cmp(digits_b));
        if order != Ordering::Equal || next_a.is_empty() || next_b.is_empty() {
            return order.then(next_a.len().cmp(&next_b.len())).then(a.cmp(b));
        }
        (rest_a, rest_b) = (next_a, next_b);
    }
}

/// Splits `text` into the part before the first digit, the run of digits, and the rest.
fn split(text: &str) -> (&str, &str, &str) {
    let start = text.find(|c: char| c.is_ascii_digit()).unwrap_or(text.len());
    let (word, rest) = text.split_at(start);
    let end = rest.find(|c: char| !c.is_ascii_digit()).unwrap_or(rest.len());
    let (number, rest) = rest.split_at(end);
    (word, number, rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_in_names_count_as_numbers() {
        let mut names = [
            "n10",
            "n2",
            "n1",
            "web",
            "n2a",
            "n02",
            "a1b10",
            "a1b9",
            "",
            "n99999999999999999999999",
        ];
        names.sort_by(|a, b| by_name(a, b));
        assert_eq!(
            names,
            [
                "",
                "a1b9",
                "a1b10",
                "n1",
                "n02",
                "n2",
                "n2a",
                "n10",
                "n99999999999999999999999",
                "web"
            ]
        );
    }
}
