//! Fencing tokens.

use core::fmt;

/// A fencing token. Of two grants of the same lease under the same cluster id, the later one has
/// the higher token.
///
/// ```
/// use fencing_gate::Token;
///
/// assert!(Token::new(12) > Token::new(9));
/// assert_eq!(Token::from(12).to_string(), "12");
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token(u64);

impl Token {
    /// Creates the token with this number.
    pub const fn new(number: u64) -> Self {
        Self(number)
    }

    /// The number of this token.
    pub const fn get(self) -> u64 {
        self.0
    }
}

impl From<u64> for Token {
    fn from(number: u64) -> Self {
        Self(number)
    }
}

impl From<Token> for u64 {
    fn from(token: Token) -> u64 {
        token.0
    }
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
