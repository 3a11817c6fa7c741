//! The incarnations that views have restored within the last half of `deaf_after`.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::context::Context;
use crate::core::types::view::Subject;

#[derive(Debug, Clone, Default)]
pub(super) struct Restorations {
    recent_until: BTreeMap<Subject, Duration>,
}

impl Restorations {
    pub(super) fn note(&mut self, cx: &Context, subject: Subject) {
        self.recent_until.retain(|_, until| cx.now.boot < *until);
        self.recent_until.insert(subject, cx.now.boot + cx.deaf_after / 2);
    }

    pub(super) fn is_recent(&self, cx: &Context, subject: &Subject) -> bool {
        self.recent_until.get(subject).is_some_and(|&until| cx.now.boot < until)
    }
}
