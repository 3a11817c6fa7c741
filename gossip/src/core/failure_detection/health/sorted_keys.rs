//! A merge join: compares two sorted lists of keys in one pass.

use std::iter::Peekable;

use crate::core::types::identity::Key;

pub(super) struct SortedKeys<I: Iterator>(Peekable<I>);

impl<I: Iterator<Item = Key>> SortedKeys<I> {
    /// The keys must be in ascending order.
    pub(super) fn new(keys: I) -> Self {
        Self(keys.peekable())
    }

    /// Skips all lower keys, and returns whether the list has this one.
    pub(super) fn advance_to(&mut self, key: Key) -> bool {
        while self.0.next_if(|&next| next < key).is_some() {}
        self.0.peek() == Some(&key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_keys_that_both_lists_have() {
        let mut keys = SortedKeys::new([2, 3, 4, 6, 7].into_iter().map(Key));
        let found = [1, 2, 5, 6, 7, 8].map(|key| keys.advance_to(Key(key)));
        assert_eq!(found, [false, true, false, true, true, false]);
    }
}
