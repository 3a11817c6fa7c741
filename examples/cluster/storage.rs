//! The storage to which the holder of the lease writes, behind a fencing gate.
//!
//! It runs in this process, so that it is never paused. A node's standard output is its connection
//! to the storage.

use std::collections::VecDeque;
use std::time::Duration;

use fencing_gate::{FencingGate, Token};
use gossip::lease::ClusterId;
use gossip::report::Report;
use serde::{Deserialize, Serialize};

use crate::nodes::{LEASE, Nodes};

/// How many series of writes are kept.
const SERIES_KEPT: usize = 6;

/// A node's request to write.
#[derive(Debug, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
pub(crate) enum Request {
    Write { cluster_id: ClusterId, token: u64 },
}

impl Request {
    pub(crate) fn parse(line: &str) -> Option<Self> {
        serde_json::from_str(line).ok()
    }
}

/// The writes with the same token and the same outcome.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Series {
    /// When the first arrived, in seconds since the cluster was created.
    pub(crate) at: f64,
    pub(crate) node: String,
    pub(crate) token: u64,
    pub(crate) count: u64,
    /// Why the gate has rejected them, if it has.
    pub(crate) rejection: Option<String>,
}

impl Series {
    pub(crate) fn in_words(&self) -> String {
        let Self { node, token, .. } = self;
        match &self.rejection {
            None => format!("the storage accepts writes from {node} with token {token}"),
            Some(why) => {
                format!("the storage rejects a write from {node} with token {token}: {why}")
            }
        }
    }
}

#[derive(Debug, Default)]
pub(crate) struct Storage {
    gate: Option<FencingGate>,
    /// The oldest first.
    series: VecDeque<Series>,
}

impl Storage {
    /// Creates the gate once the voters have bootstrapped the cluster, as an operator would.
    pub(crate) fn hear(&mut self, report: &Report) {
        if let (None, Report::View(view)) = (&self.gate, report) {
            self.gate = FencingGate::new(view.genesis.0, LEASE).ok();
        }
    }

    /// Passes a write through the gate. Returns its series if it begins a new one.
    pub(crate) fn write(&mut self, at: Duration, by: usize, request: &Request) -> Option<&Series> {
        let &Request::Write { cluster_id, token } = request;
        let gate = self.gate.as_mut()?;
        let rejection = gate.admit(cluster_id.0, LEASE, Token::new(token)).err().map(|refusal| {
            let highest = gate.highest().filter(|highest| highest.get() > token);
            highest.map_or_else(|| refusal.to_string(), |it| format!("it has seen token {it}"))
        });
        let is_same = |series: &&mut Series| series.token == token && series.rejection == rejection;
        if let Some(series) = self.series.iter_mut().rev().find(is_same) {
            series.count += 1;
            return None;
        }
        if self.series.len() == SERIES_KEPT {
            self.series.pop_front();
        }
        let (at, node) = (at.as_secs_f64(), Nodes::name(by));
        self.series.push_back(Series { at, node, token, count: 1, rejection });
        self.series.back()
    }

    pub(crate) fn series(&self) -> &VecDeque<Series> {
        &self.series
    }

    /// The latest series that was accepted, or the latest that was not.
    pub(crate) fn latest(&self, is_accepted: bool) -> Option<&Series> {
        self.series.iter().rfind(|series| series.rejection.is_none() == is_accepted)
    }
}
