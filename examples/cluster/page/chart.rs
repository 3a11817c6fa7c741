//! Samples the detector with which one node observes another. `chart.js` collects and draws the
//! samples.

use std::collections::VecDeque;
use std::time::Duration;

use fleet::State;
use gossip::report::Opinion;
use serde::{Deserialize, Serialize};

use crate::nodes::Nodes;

/// How many samples each message repeats, so that a browser may skip the messages of about two
/// seconds and miss nothing.
const SAMPLES_KEPT: usize = 200;

/// The link that is drawn, and its latest samples.
#[derive(Debug)]
pub(crate) struct Chart {
    observer: usize,
    target: usize,
    samples: VecDeque<Sample>,
}

/// A node's answer to the command `detector`.
#[derive(Debug, Deserialize)]
#[serde(tag = "event", rename_all = "snake_case")]
pub(crate) enum Answer {
    Detector { node: String, suspicion_level: Option<f64>, reading: Option<Reading> },
}

/// A [`gossip::member::DetectorReading`], with times in seconds.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Reading {
    opinion: Opinion,
    phi: f64,
    threshold: f64,
    silence: f64,
    timeout: f64,
}

#[derive(Debug, Serialize)]
struct Sample {
    /// Seconds since the cluster was created.
    at: f64,
    level: f64,
    /// There is none while the target is not observed.
    #[serde(flatten)]
    reading: Option<Reading>,
}

#[derive(Debug, Serialize)]
struct Message<'a> {
    link: [String; 2],
    now: f64,
    samples: &'a VecDeque<Sample>,
}

impl Chart {
    pub(crate) fn new(observer: usize, target: usize) -> Self {
        Self { observer, target, samples: VecDeque::new() }
    }

    /// The names of the observer and the target.
    pub(crate) fn link(&self) -> [String; 2] {
        [self.observer, self.target].map(Nodes::name)
    }

    /// Asks the observer for a sample.
    pub(crate) fn ask(&self, nodes: &mut Nodes) {
        if nodes.state(self.observer) == State::Running {
            nodes.command(self.observer, &format!("detector {}", Nodes::name(self.target)));
        }
    }

    /// Keeps a node's answer, unless it is about a link that was drawn before.
    pub(crate) fn hear(&mut self, at: Duration, by: usize, answer: Answer) {
        let Answer::Detector { node, suspicion_level: Some(level), reading } = answer else {
            return;
        };
        if by != self.observer || node != Nodes::name(self.target) {
            return;
        }
        if self.samples.len() == SAMPLES_KEPT {
            self.samples.pop_front();
        }
        self.samples.push_back(Sample { at: at.as_secs_f64(), level, reading });
    }

    /// The latest samples, for the browser.
    pub(crate) fn to_json(&self, now: Duration) -> serde_json::Result<String> {
        let message = Message { link: self.link(), now: now.as_secs_f64(), samples: &self.samples };
        serde_json::to_string(&message)
    }
}
