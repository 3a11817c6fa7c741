//! Parses a key file. Operators write it by hand, so the parser tolerates what common editors
//! produce.

use base64ct::{Base64, Encoding};
use zeroize::Zeroizing;

use super::key::Key;
use super::keys::{Keys, Listed};
use crate::core::types::identity::NodeId;
use crate::input_error::IdError;

/// Why a key list is invalid. No message contains a key, or any text that might be one.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum KeysError {
    /// The file has only comments and blank lines.
    #[error("it lists no key: write a line `key KEY`, with a KEY from `openssl rand -base64 32`")]
    Empty,
    /// The file is not UTF-8.
    #[error("it is not UTF-8 text{}", if *wide { " but UTF-16, as some editors and shells write \
        it: save it as UTF-8" } else { "" })]
    Encoding {
        /// Whether it begins with a UTF-16 byte order mark.
        wide: bool,
    },
    /// A line begins with neither `key` nor `plain`.
    #[error(
        "line {line} begins with a word of {found} characters: write `key KEY`, with a KEY from \
         `openssl rand -base64 32`, or `plain`"
    )]
    Word {
        /// The number of the line, from 1.
        line: usize,
        /// How many characters the word has.
        found: usize,
    },
    /// A line has too many words.
    #[error(
        "line {line} has {found} words: write one entry a line, `key KEY` or `plain`, and `#` \
         before a comment"
    )]
    Words {
        /// The number of the line, from 1.
        line: usize,
        /// How many words it has.
        found: usize,
    },
    /// A key has the wrong length.
    #[error(
        "the key in line {line} has {found} characters instead of 44: it is 32 random bytes in \
         base64, as from `openssl rand -base64 32`, not a password"
    )]
    Length {
        /// The number of the line, from 1.
        line: usize,
        /// How many characters the key has.
        found: usize,
    },
    /// A key has the right length, but is not base64.
    #[error(
        "the key in line {line} is not 32 bytes in base64 (letters, digits, + and /, then one =): \
         copy it again, or make another with `openssl rand -base64 32`"
    )]
    Base64 {
        /// The number of the line, from 1.
        line: usize,
    },
    /// Two lines have the same entry.
    #[error("line {line} repeats line {first}: remove one of them")]
    Twice {
        /// The number of the later line, from 1.
        line: usize,
        /// The number of the earlier line.
        first: usize,
    },
    /// A key's tag collides with that of another key, or with the tag reserved for plaintext.
    #[error(
        "the key in line {line} happens to have a tag that is already taken: replace it on all \
         nodes with a new key from `openssl rand -base64 32`"
    )]
    Tag {
        /// The number of the line, from 1.
        line: usize,
    },
    /// There are more than [`Keys::MAX`] entries.
    #[error(
        "line {line} is entry {}: list at most {}, and remove those that no node uses",
        Keys::MAX + 1,
        Keys::MAX
    )]
    Many {
        /// The number of the first line over the limit, from 1.
        line: usize,
    },
    /// The name of the cluster is invalid.
    #[error("the name of the cluster cannot be used: {0}")]
    Cluster(#[from] IdError),
}

type Bytes = Zeroizing<[u8; Key::LEN]>;

impl Keys {
    /// Parses a key list, newest first, for the cluster with this name.
    ///
    /// Each line is `key KEY`, where KEY is 32 bytes in base64, or `plain`. Blank lines and
    /// everything after a `#` are ignored.
    ///
    /// # Errors
    ///
    /// [`KeysError`] names the line and says what to do. One invalid line invalidates the whole
    /// list.
    pub fn parse(text: &[u8], cluster: &str) -> Result<Self, KeysError> {
        let cluster = NodeId::new(cluster)?;
        let wide = text.starts_with(&[0xff, 0xfe]) || text.starts_with(&[0xfe, 0xff]);
        let text = std::str::from_utf8(text).map_err(|_| KeysError::Encoding { wide })?;
        // Some editors begin a UTF-8 file with a byte order mark.
        let text = text.strip_prefix('\u{feff}').unwrap_or(text);

        // The vector never grows, because that would leave copies of the keys in freed memory.
        let mut found: Vec<(usize, Option<Bytes>)> = Vec::with_capacity(Self::MAX);
        let mut listed = Vec::with_capacity(Self::MAX);
        for (line, text) in (1..).zip(text.lines()) {
            let Some(bytes) = parse_line(line, text)? else { continue };
            if let Some((first, _)) = found.iter().find(|(_, known)| *known == bytes) {
                return Err(KeysError::Twice { line, first: *first });
            }
            if found.len() == Self::MAX {
                return Err(KeysError::Many { line });
            }
            listed.push(match &bytes {
                None => Listed::Plain,
                Some(bytes) => {
                    let key = Key::new(bytes, cluster.clone());
                    if check_tag(key.tag, &listed).is_err() {
                        return Err(KeysError::Tag { line });
                    }
                    Listed::Key(Box::new(key))
                }
            });
            found.push((line, bytes));
        }
        Self::new(listed).ok_or(KeysError::Empty)
    }
}

/// Parses one line: `None` if it is blank, `Some(None)` for `plain`, and otherwise the key.
fn parse_line(line: usize, text: &str) -> Result<Option<Option<Bytes>>, KeysError> {
    let text = text.split('#').next().unwrap_or_default();
    let mut words = text.split_whitespace();
    let Some(first) = words.next() else { return Ok(None) };
    let second = words.next();
    let found = text.split_whitespace().count();
    match (first.to_ascii_lowercase().as_str(), second) {
        ("plain", None) => Ok(Some(None)),
        ("key", Some(key)) if found == 2 => decode_key(line, key).map(|bytes| Some(Some(bytes))),
        ("key", None) => Err(KeysError::Length { line, found: 0 }),
        ("key" | "plain", _) => Err(KeysError::Words { line, found }),
        // Report only the length, because the word may be a key or a password.
        _ => Err(KeysError::Word { line, found: first.chars().count() }),
    }
}

fn decode_key(line: usize, key: &str) -> Result<Bytes, KeysError> {
    let found = key.chars().count();
    // Base64 has four characters for every three bytes, with padding.
    if found != Key::LEN.div_ceil(3) * 4 {
        return Err(KeysError::Length { line, found });
    }
    let mut bytes = Bytes::default();
    match Base64::decode(key, bytes.as_mut_slice()) {
        Ok(all) if all.len() == Key::LEN => Ok(bytes),
        _ => Err(KeysError::Base64 { line }),
    }
}

/// Checks that a tag differs from the earlier ones, and from the tag reserved for plaintext.
pub(super) fn check_tag(tag: [u8; 4], before: &[Listed]) -> Result<(), ()> {
    let taken = tag == [0; 4] || before.iter().any(|listed| listed.entry().tag() == tag);
    if taken { Err(()) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Finding two keys with the same tag takes some four billion tries, so this tests the check
    /// directly.
    #[test]
    fn tags_must_differ_from_each_other_and_from_plain_text() {
        let key = Key::new(&[1; 32], NodeId::new("golden").expect("a name"));
        let tag = key.tag;
        let before = [Listed::Key(Box::new(key))];
        assert_eq!(check_tag(tag, &before), Err(()));
        assert_eq!(check_tag(tag, &[Listed::Plain]), Ok(()));
        assert_eq!(check_tag([0; 4], &[]), Err(()));
    }
}
