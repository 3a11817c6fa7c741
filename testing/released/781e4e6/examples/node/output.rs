//! The node's output: JSON Lines, one event per line. `docs/node-events.md` describes the schema; keep both in step.

use std::collections::BTreeMap;
use std::future::Future;
use std::io::{self, Write};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use crate::decided::{LeaseReport, ViewReport, denial_name, standing_name, storage_name, verdict_name};
use gossip::{
    Counters, Epoch, Event, HeldOpinion, Incarnation, Member, NodeId, Opinion, Refusal, Standing, Status,
    StopReason, StorageState, Verdict,
};
use serde::Serialize;
use tokio::sync::{mpsc, oneshot};

/// One line of output, without its time.
#[derive(Debug, Serialize)]
#[serde(tag = "event", rename_all = "snake_case")]
pub(crate) enum Report {
    Started {
        node: String,
        incarnation: u64,
        addr: SocketAddr,
        pid: u32,
    },
    Ready {
        node: String,
        members: usize,
    },
    Joined {
        node: String,
        incarnation: u64,
        addr: SocketAddr,
    },
    Left {
        node: String,
        incarnation: u64,
    },
    Unobserved {
        node: String,
        incarnation: u64,
    },
    Suspected {
        node: String,
        incarnation: u64,
        phi: f64,
    },
    Trusted {
        node: String,
        incarnation: u64,
        phi: f64,
    },
    Unsure {
        node: String,
        incarnation: u64,
        phi: f64,
    },
    Opinion {
        observer: String,
        node: String,
        incarnation: u64,
        opinion: &'static str,
        phi: f64,
    },
    Metadata {
        node: String,
        status: &'static str,
        metadata: BTreeMap<String, String>,
    },
    Moved {
        node: String,
        addr: SocketAddr,
    },
    Paused {
        node: String,
        seconds: f64,
    },
    SeedsSilent {
        rounds: u32,
    },
    Refused {
        by: SocketAddr,
        reason: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        highest: Option<u64>,
    },
    Conflict {
        node: String,
        incarnation: u64,
    },
    Superseded {
        node: String,
        incarnation: u64,
    },
    Verdict {
        node: String,
        incarnation: u64,
        verdict: &'static str,
        /// The epoch of the view that decided the verdict. `None` if it is only this node's own reading.
        #[serde(skip_serializing_if = "Option::is_none")]
        epoch: Option<u64>,
    },
    View(ViewReport),
    Standing {
        node: String,
        standing: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        epoch: Option<u64>,
        /// Only in answers to the command `standing`.
        #[serde(skip_serializing_if = "Option::is_none")]
        storage: Option<&'static str>,
    },
    Lease(LeaseReport),
    FoundersDiffer {
        by: String,
        theirs: Vec<String>,
        ours: Vec<String>,
        /// In seconds. `None` if that node has told only the names of its founders.
        #[serde(skip_serializing_if = "Option::is_none")]
        their_lease: Option<f64>,
        our_lease: f64,
        message: String,
    },
    FoundersMissing {
        names: Vec<String>,
        message: &'static str,
    },
    LeaseLengthUnfit {
        /// In seconds.
        length: f64,
        message: String,
    },
    RequestDenied {
        reason: &'static str,
    },
    StorageFailed {
        node: String,
    },
    Lagged {
        lost: u64,
    },
    Members {
        members: Vec<MemberReport>,
    },
    Suspicions {
        suspicions: Vec<Suspicion>,
    },
    Counters {
        #[serde(flatten)]
        counters: BTreeMap<&'static str, u64>,
    },
    Fault {
        fault: String,
    },
    Help {
        commands: &'static [&'static str],
    },
    Error {
        message: String,
    },
    Stopped {
        node: String,
        reason: String,
    },
}

#[derive(Debug, Serialize)]
pub(crate) struct MemberReport {
    node: String,
    incarnation: u64,
    addr: SocketAddr,
    status: &'static str,
    opinion: Option<&'static str>,
    accusers: usize,
    verdict: &'static str,
    metadata: BTreeMap<String, String>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Suspicion {
    observer: String,
    node: String,
    opinion: &'static str,
    phi: f64,
}

impl Report {
    /// The line for an event that needs no further data. `None` for events that are not printed.
    pub(crate) fn of(own: &NodeId, event: Event) -> Option<Self> {
        Some(match event {
            Event::Joined { id, incarnation, addr } => {
                Self::Joined { node: id.to_string(), incarnation: incarnation.get(), addr }
            }
            Event::Left { id, incarnation } => {
                Self::Left { node: id.to_string(), incarnation: incarnation.get() }
            }
            Event::Unobserved { id, incarnation } => {
                Self::Unobserved { node: id.to_string(), incarnation: incarnation.get() }
            }
            Event::AddrChanged { id, addr } => Self::Moved { node: id.to_string(), addr },
            Event::Opinion { observer, target, incarnation, opinion, phi } => {
                let (node, incarnation, phi) = (target.to_string(), incarnation.get(), rounded(phi));
                match opinion {
                    _ if observer != *own => {
                        let (observer, opinion) = (observer.to_string(), opinion_name(opinion));
                        Self::Opinion { observer, node, incarnation, opinion, phi }
                    }
                    Opinion::Suspect => Self::Suspected { node, incarnation, phi },
                    Opinion::Trust => Self::Trusted { node, incarnation, phi },
                    Opinion::Unsure => Self::Unsure { node, incarnation, phi },
                }
            }
            Event::ProcessPaused { length } => {
                Self::Paused { node: own.to_string(), seconds: length.as_secs_f64() }
            }
            Event::SeedsSilent { rounds } => Self::SeedsSilent { rounds },
            Event::Refused { by, reason } => {
                let highest = reason.highest().map(Incarnation::get);
                let reason = match reason {
                    Refusal::Incarnation { .. } => "incarnation",
                    Refusal::NameConflict => "name_conflict",
                    Refusal::Rewound { .. } => "rewound",
                    Refusal::BelowFloor { .. } => "below_floor",
                    Refusal::Full => "full",
                    _ => "other",
                };
                Self::Refused { by, reason, highest }
            }
            Event::NameConflict { id, incarnation, .. } => {
                Self::Conflict { node: id.to_string(), incarnation: incarnation.get() }
            }
            Event::Superseded { incarnation } => {
                Self::Superseded { node: own.to_string(), incarnation: incarnation.get() }
            }
            Event::Lagged { lost } => Self::Lagged { lost },
            event => return Self::of_decided(own, event),
        })
    }

    /// The same, for events about the quorum.
    fn of_decided(own: &NodeId, event: Event) -> Option<Self> {
        let names = |ids: Vec<NodeId>| ids.iter().map(NodeId::to_string).collect();
        Some(match event {
            Event::Verdict { id, incarnation, verdict } => Self::verdict(&id, incarnation, verdict),
            Event::View { view } => Self::View(ViewReport::of(&view)),
            Event::Standing { standing, epoch } => Self::standing(own, standing, Some(epoch), None),
            Event::Lease { lease, token, state } => Self::Lease(LeaseReport::of(&lease, token, state)),
            Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } => Self::FoundersDiffer {
                by: by.0.iter().map(|byte| format!("{byte:02x}")).collect(),
                message: advice_to_founders(theirs == ours, their_lease.map(|theirs| theirs == our_lease)),
                theirs: names(theirs),
                ours: names(ours),
                their_lease: their_lease.map(|length| length.as_secs_f64()),
                our_lease: our_lease.as_secs_f64(),
            },
            Event::FoundersMissing { names: missing } => Self::FoundersMissing {
                message: match missing.is_empty() {
                    true => {
                        "the cluster has no voters yet, and this node was given none: start some nodes with --voters, or look at the output of those that were"
                    }
                    false => {
                        "start these nodes, each with --data and the same --voters: no lease can be granted before all founders have met"
                    }
                },
                names: names(missing),
            },
            Event::LeaseLengthUnfit { length, problem } => Self::LeaseLengthUnfit {
                length: length.as_secs_f64(),
                message: format!(
                    "{problem}: change it for all nodes with the command lease, or restart this node with its former --interval"
                ),
            },
            Event::RequestDenied { reason } => Self::RequestDenied { reason: denial_name(reason) },
            Event::StorageFailed => Self::StorageFailed { node: own.to_string() },
            _ => return None,
        })
    }

    fn verdict(id: &NodeId, incarnation: Incarnation, verdict: Verdict) -> Self {
        let (verdict, epoch) = verdict_name(verdict);
        Self::Verdict {
            node: id.to_string(),
            incarnation: incarnation.get(),
            verdict,
            epoch: epoch.map(Epoch::get),
        }
    }

    pub(crate) fn standing(
        own: &NodeId,
        standing: Standing,
        epoch: Option<Epoch>,
        storage: Option<StorageState>,
    ) -> Self {
        let (node, standing, storage) = (own.to_string(), standing_name(standing), storage.map(storage_name));
        Self::Standing { node, standing, epoch: epoch.map(Epoch::get), storage }
    }

    pub(crate) fn members(members: &[Member]) -> Self {
        let mut members: Vec<_> = members.iter().map(MemberReport::of).collect();
        members.sort_by(|a, b| a.node.cmp(&b.node));
        Self::Members { members }
    }

    pub(crate) fn suspicions(matrix: &[HeldOpinion]) -> Self {
        let mut suspicions: Vec<_> = matrix
            .iter()
            .map(|held| Suspicion {
                observer: held.observer.to_string(),
                node: held.target.to_string(),
                opinion: opinion_name(held.opinion),
                phi: rounded(held.phi),
            })
            .collect();
        suspicions.sort_by(|a, b| (&a.observer, &a.node).cmp(&(&b.observer, &b.node)));
        Self::Suspicions { suspicions }
    }

    pub(crate) fn metadata(member: &Member) -> Self {
        let MemberReport { node, status, metadata, .. } = MemberReport::of(member);
        Self::Metadata { node, status, metadata }
    }

    pub(crate) fn counters(counters: &Counters) -> Self {
        Self::Counters {
            counters: BTreeMap::from([
                ("received", counters.received),
                ("received_bytes", counters.received_bytes),
                ("sent", counters.sent),
                ("sent_bytes", counters.sent_bytes),
                ("rejected", counters.rejected_all()),
                ("heartbeats", counters.heartbeats),
                ("heartbeats_stale", counters.heartbeats_stale),
                ("strangers", counters.strangers),
                ("senseless", counters.senseless),
                ("members_refused", counters.members_refused),
                ("conflicts", counters.conflicts),
                ("syncs", counters.syncs),
                ("probes", counters.probes),
                ("pauses", counters.pauses),
                ("paused_us", counters.paused_us),
                ("news_dropped", counters.news_dropped),
                ("sends_dropped", counters.sends_dropped),
            ]),
        }
    }

    pub(crate) fn stopped(own: &NodeId, reason: &StopReason) -> Self {
        let reason = match reason {
            StopReason::Left { .. } => "left".to_owned(),
            StopReason::Shutdown => "quit".to_owned(),
            other => other.to_string(),
        };
        Self::Stopped { node: own.to_string(), reason }
    }
}

impl MemberReport {
    fn of(member: &Member) -> Self {
        let record = &member.record;
        Self {
            node: record.identity.id.to_string(),
            incarnation: record.identity.incarnation.get(),
            addr: record.addr,
            status: match record.status {
                Status::Running => "running",
                Status::Pausing { .. } => "pausing",
                Status::Left => "left",
                _ => "other",
            },
            opinion: member.opinion.map(opinion_name),
            accusers: member.accusers,
            verdict: verdict_name(member.verdict).0,
            metadata: record.metadata.iter().map(|(k, v)| (k.to_owned(), v.to_owned())).collect(),
        }
    }
}

/// Says how two lists of founders differ, and what to do about it. Whether the lease lengths agree is not always known.
fn advice_to_founders(same_names: bool, same_lease: Option<bool>) -> String {
    let differ = match (same_names, same_lease) {
        (false, _) => "the founders were given different --voters",
        (true, Some(false)) => "the founders were given different --lease",
        (true, Some(true)) => "--voters and --lease agree, but a founder's data directory was replaced",
        (true, None) => "--voters agree, so --lease differs or a founder's data directory was replaced",
    };
    format!(
        "{differ}: start all founders with the same --voters and --lease; if this message comes again, start every founder \
         once with --abandon-founding"
    )
}

fn opinion_name(opinion: Opinion) -> &'static str {
    match opinion {
        Opinion::Trust => "trust",
        Opinion::Suspect => "suspect",
        Opinion::Unsure => "unsure",
    }
}

/// Rounds φ to three places and limits it, as JSON has no infinity.
fn rounded(phi: f64) -> f64 {
    (phi.min(1e6) * 1e3).round() / 1e3
}

#[derive(Serialize)]
pub(crate) struct Line {
    pub(crate) t: f64,
    #[serde(flatten)]
    pub(crate) report: Report,
}

/// How many lines may wait for a slow reader. Further lines are dropped, and a later line says how many.
const LINES_MAX: usize = 4096;
/// How long to wait at the end for the last lines to be written.
const FINISH_MAX: Duration = Duration::from_secs(5);

/// Prints in a separate thread, so that a reader that stops reading does not stop the node.
pub(crate) struct Printer {
    started: Instant,
    lines: mpsc::Sender<Line>,
    lost: u64,
    /// Closed once the thread has ended.
    written: oneshot::Receiver<()>,
}

impl Printer {
    pub(crate) fn start(out: impl Write + Send + 'static) -> Self {
        let (lines, receiver) = mpsc::channel(LINES_MAX);
        let (writing, written) = oneshot::channel();
        std::thread::spawn(move || {
            // Closes the channel when the thread ends, even by a panic.
            let _writing = writing;
            _ = write_lines(receiver, out);
        });
        Self { started: Instant::now(), lines, lost: 0, written }
    }

    pub(crate) fn print(&mut self, report: Report) {
        let t = (self.started.elapsed().as_secs_f64() * 1e6).round() / 1e6;
        if self.lost > 0
            && self.lines.try_send(Line { t, report: Report::Lagged { lost: self.lost } }).is_ok()
        {
            self.lost = 0;
        }
        if self.lines.try_send(Line { t, report }).is_err() {
            self.lost += 1;
        }
    }

    /// Waits until the output is closed.
    pub(crate) async fn closed(&self) {
        self.lines.closed().await;
    }

    /// Waits until all lines are written. Gives up after a while, since nobody may be reading, or as soon as `hurried` completes.
    pub(crate) async fn finish(self, hurried: impl Future<Output = ()>) {
        drop(self.lines);
        tokio::select! {
            _ = self.written => {}
            () = hurried => {}
            () = tokio::time::sleep(FINISH_MAX) => {}
        }
    }
}

fn write_lines(mut lines: mpsc::Receiver<Line>, out: impl Write) -> io::Result<()> {
    let mut out = io::BufWriter::new(out);
    while let Some(line) = lines.blocking_recv() {
        let mut next = Some(line);
        while let Some(line) = next {
            serde_json::to_writer(&mut out, &line)?;
            out.write_all(b"\n")?;
            next = lines.try_recv().ok();
        }
        out.flush()?;
    }
    Ok(())
}
