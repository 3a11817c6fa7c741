//! Sentences that keep node names separate from the surrounding text, since a node may be named
//! `all members are well`.

use std::fmt;

use serde::Serialize;

/// How many names a list shows before it only counts the rest.
const NAMES_MAX: usize = 3;

/// A sentence as alternating pieces: the first is text, the second a name, and so on.
///
/// `Display` escapes characters that would garble a terminal.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Phrase(Vec<String>);

impl Phrase {
    /// The pieces, starting with text.
    pub fn pieces(&self) -> &[String] {
        &self.0
    }

    /// Whether both have the same words and names, whatever their numbers. In a sentence without a
    /// name the numbers count too, as they may be an address.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        fn letters(text: &str) -> impl Iterator<Item = char> {
            text.chars().filter(|c| c.is_alphabetic())
        }
        if self.0.len() == 1 {
            return self == other;
        }
        let mut pairs = self.0.iter().zip(&other.0).enumerate();
        self.0.len() == other.0.len()
            && pairs
                .all(|(at, (a, b))| if at % 2 == 0 { letters(a).eq(letters(b)) } else { a == b })
    }

    pub(crate) fn say(mut self, words: &str) -> Self {
        match self.0.len() % 2 {
            0 => self.0.push(words.to_owned()),
            _ => self.0.last_mut().into_iter().for_each(|last| last.push_str(words)),
        }
        self
    }

    pub(crate) fn name(self, name: impl fmt::Display) -> Self {
        let mut phrase = self.say("");
        phrase.0.push(name.to_string());
        phrase
    }

    /// Appends a list such as `a`, `a and b`, or `a, b, c and 4 others`.
    pub(crate) fn names(mut self, names: &[impl fmt::Display]) -> Self {
        let shown = if names.len() > NAMES_MAX + 1 { NAMES_MAX } else { names.len() };
        for (at, name) in names[..shown].iter().enumerate() {
            let before = match at {
                0 => "",
                _ if at + 1 == names.len() => " and ",
                _ => ", ",
            };
            self = self.say(before).name(name);
        }
        match names.len() - shown {
            0 => self,
            others => self.say(&format!(" and {others} others")),
        }
    }
}

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|piece| write!(f, "{}", piece.escape_debug()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_listed_and_stay_apart_from_words() {
        let say = |names: &[&str]| Phrase::default().names(names).say(" died").to_string();
        assert_eq!(say(&["a"]), "a died");
        assert_eq!(say(&["a", "b"]), "a and b died");
        assert_eq!(say(&["a", "b", "c", "d"]), "a, b, c and d died");
        assert_eq!(say(&["a", "b", "c", "d", "e"]), "a, b, c and 2 others died");
        let phrase = Phrase::default().say("see ").say("what ").name("x\u{202e}").say(" does");
        assert_eq!(phrase.pieces(), ["see what ", "x\u{202e}", " does"]);
        assert_eq!(phrase.to_string(), "see what x\\u{202e} does");
    }
}
