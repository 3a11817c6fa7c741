//! Escapes text from other nodes, which must not move a terminal's cursor or reverse the text
//! around it.

use std::fmt::Write as _;

/// The text with all that would garble a terminal shown as `\u{…}`.
pub(crate) fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    // Quotes do no harm. Backslashes may be those of a text that is plain already.
    let harmless = ['\'', '"', '\\'];
    for part in text.split_inclusive(harmless) {
        let bare = part.trim_end_matches(harmless);
        // Writing to a string does not fail.
        _ = write!(plain, "{}{}", bare.escape_debug(), &part[bare.len()..]);
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(plain("n1 it's \"ok\""), "n1 it's \"ok\"");
        assert_eq!(plain("a\u{1b}[2Jb\u{202e}c\u{200b}\n"), r"a\u{1b}[2Jb\u{202e}c\u{200b}\n");
        assert_eq!(plain("żółć 日本"), "żółć 日本");
        assert_eq!(plain(&plain("a\u{1b}\\")), plain("a\u{1b}\\"), "once is enough");
    }
}
