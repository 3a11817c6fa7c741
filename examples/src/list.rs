//! Command-line arguments whose value is a list.

use anyhow::ensure;

/// The list in one argument. This is an alias because `clap` treats a plain `Vec` as a repeated
/// argument.
pub type List = Vec<String>;

/// Parses a list whose parts are separated by commas, blanks or both: `n1,n2`, `n1 n2` or `n1, n2`.
///
/// # Errors
///
/// If the text is empty or has an empty item, which happens when a shell variable is unset.
pub fn parse_list(text: &str) -> anyhow::Result<List> {
    let parts = text.split(',').map(str::split_whitespace);
    ensure!(
        parts.clone().all(|mut part| part.next().is_some()),
        "a name is missing: write for instance n1,n2,n3"
    );
    Ok(parts.flatten().map(str::to_owned).collect())
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;

    #[test]
    fn names_are_told_apart_however_they_are_separated() {
        for text in ["n1,n2,n3", "n1 n2 n3", "n1, n2, n3", " n1  n2 ,n3 "] {
            assert_eq!(parse_list(text).expect(text), ["n1", "n2", "n3"], "{text}");
        }
        for text in ["", " ", "n1,,n2", "n1,", ", n1"] {
            assert!(parse_list(text).is_err(), "{text}");
        }
    }
}
