//! The calls of `Handler::prepare`, and their results.

use std::collections::{BTreeMap, BTreeSet};
use std::task::Poll;

use tokio::time::Instant;

use super::tasks::Call;
use crate::placement::ShardId;

pub(super) struct Preparations<T>(BTreeMap<ShardId, Preparation<T>>);

enum Preparation<T> {
    /// With its deadline.
    Begun(Call<T>, Instant),
    /// `None` if it has missed its deadline, which must not hold up the move.
    Done(Option<T>),
    Panicked,
}

impl<T> Preparations<T> {
    pub(super) fn new() -> Self {
        Self(BTreeMap::new())
    }

    /// Begins a preparation, unless the shard has one.
    pub(super) fn begin(&mut self, id: ShardId, deadline: Instant, call: impl FnOnce() -> Call<T>) {
        self.0.entry(id).or_insert_with(|| Preparation::Begun(call(), deadline));
    }

    pub(super) fn retain(&mut self, wanted: &BTreeSet<ShardId>) {
        self.0.retain(|id, _| wanted.contains(id));
    }

    pub(super) fn collect_results(&mut self, now: Instant) {
        for preparation in self.0.values_mut() {
            let Preparation::Begun(call, deadline) = preparation else { continue };
            match call.try_take() {
                Poll::Ready(None) => *preparation = Preparation::Panicked,
                Poll::Ready(prepared) => *preparation = Preparation::Done(prepared),
                Poll::Pending if now >= *deadline => *preparation = Preparation::Done(None),
                Poll::Pending => {}
            }
        }
    }

    /// Ends a shard's preparation, and returns its result if there is one.
    pub(super) fn take(&mut self, id: ShardId) -> Option<T> {
        match self.0.remove(&id)? {
            Preparation::Done(prepared) => prepared,
            Preparation::Begun(..) | Preparation::Panicked => None,
        }
    }

    pub(super) fn panics(&self) -> usize {
        self.0.values().filter(|it| matches!(it, Preparation::Panicked)).count()
    }

    /// The shards that their owners may stop. Those whose preparations have panicked are among them
    /// once it is certain that there will be at most `panics_max`.
    pub(super) fn ready(&self, panics_max: usize) -> impl Iterator<Item = ShardId> {
        let undone = self.0.values().filter(|it| !matches!(it, Preparation::Done(_))).count();
        self.0.iter().filter_map(move |(&id, preparation)| match preparation {
            Preparation::Done(_) => Some(id),
            Preparation::Panicked if undone <= panics_max => Some(id),
            Preparation::Panicked | Preparation::Begun(..) => None,
        })
    }

    pub(super) fn next_deadline(&self) -> Option<Instant> {
        let deadlines = self.0.values().filter_map(|preparation| match preparation {
            Preparation::Begun(_, deadline) => Some(*deadline),
            Preparation::Done(_) | Preparation::Panicked => None,
        });
        deadlines.min()
    }
}
