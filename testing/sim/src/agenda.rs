//! The queue of scheduled things.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::Nanos;

/// A priority queue by time. Things scheduled for the same time come out in the order in which they were put in.
///
/// Only times and places are sorted. The things themselves are larger, and stay where they are.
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

    /// The next thing, if its time is not after `until`.
    pub(crate) fn pop(&mut self, until: Nanos) -> Option<(Nanos, T)> {
        let &Reverse((at, _, place)) = self.order.peek().filter(|Reverse((at, ..))| *at <= until)?;
        self.order.pop();
        self.free.push(place);
        Some((at, self.things[place].take().expect("what is sorted is there")))
    }
}
