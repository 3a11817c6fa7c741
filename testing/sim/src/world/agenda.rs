//! The simulator's event queue.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::Nanos;

/// A priority queue ordered by time. Items scheduled for the same time come out in insertion order.
///
/// The heap holds only times and slot indexes. The items are larger, and stay in their slots.
#[derive(Debug, Clone)]
pub(crate) struct Agenda<T> {
    order: BinaryHeap<Reverse<(Nanos, u64, usize)>>,
    things: Vec<Option<T>>,
    free: Vec<usize>,
    count: u64,
}

impl<T> Default for Agenda<T> {
    fn default() -> Self {
        Self { order: BinaryHeap::new(), things: Vec::new(), free: Vec::new(), count: 0 }
    }
}

impl<T> Agenda<T> {
    pub(crate) fn push(&mut self, at: Nanos, thing: T) {
        let place = self.free.pop().unwrap_or_else(|| {
            self.things.push(None);
            self.things.len() - 1
        });
        self.things[place] = Some(thing);
        self.count += 1;
        self.order.push(Reverse((at, self.count, place)));
    }

    /// Removes the next item, unless its time is after `until`.
    pub(crate) fn pop(&mut self, until: Nanos) -> Option<(Nanos, T)> {
        let &Reverse((at, _, place)) =
            self.order.peek().filter(|Reverse((at, ..))| *at <= until)?;
        self.order.pop();
        self.free.push(place);
        Some((at, self.things[place].take().expect("every heap entry has an item")))
    }
}
