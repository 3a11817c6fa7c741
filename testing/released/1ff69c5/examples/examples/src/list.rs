//! Arguments that list something.

use anyhow::ensure;

/// What one argument lists. An alias, because `clap` takes a plain `Vec` for what several arguments say.
pub type List = Vec<String>;

/// Parses a list whose parts are separated by commas, blanks or both: `n1,n2`, `n1 n2` or `n1, n2`.
///
/// # Errors
///
/// If there is nothing between two commas, or nothing at all: a variable of the shell may be empty.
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
