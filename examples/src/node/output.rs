//! The node's output: JSON Lines, as `gossip::report` defines them, the events `pool`, `workers`
//! and `write` and the answers `levels`, `holders` and `detector`.

use std::collections::BTreeMap;
use std::future::Future;
use std::io::{self, Write};
use std::time::{Duration, Instant};

use gossip::NodeId;
use gossip::lease::{Holder, LeaseName};
use gossip::member::DetectorReading;
use gossip::report::{Line, Opinion, Report};
use serde_json::json;
use tokio::sync::{mpsc, oneshot};

use super::leader;

/// How many lines may wait for a slow reader. Further lines are dropped, and a later line says how
/// many.
const LINES_MAX: usize = 4096;
/// How long to wait at the end for the last lines to be written.
const FINISH_MAX: Duration = Duration::from_secs(5);

/// A line that waits to be written.
enum Output {
    Report(Line),
    Write { at: Duration, write: leader::Write },
    Names { at: Duration, event: &'static str, members: Vec<String> },
    Levels { at: Duration, levels: BTreeMap<NodeId, f64>, timeouts: BTreeMap<NodeId, f64> },
    Holders { at: Duration, holders: Vec<(LeaseName, Holder)>, current: bool },
    Detector { at: Duration, target: NodeId, level: Option<f64>, reading: Option<DetectorReading> },
}

/// Prints in a separate thread, so that a reader that stops reading does not stop the node.
pub(crate) struct Printer {
    started: Instant,
    lines: mpsc::Sender<Output>,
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
        self.send(|at| Output::Report(Line::new(at, report)));
    }

    pub(crate) fn print_write(&mut self, write: leader::Write) {
        self.send(|at| Output::Write { at, write });
    }

    pub(crate) fn print_names(&mut self, event: &'static str, members: Vec<String>) {
        self.send(|at| Output::Names { at, event, members });
    }

    pub(crate) fn print_levels(
        &mut self,
        levels: BTreeMap<NodeId, f64>,
        timeouts: BTreeMap<NodeId, f64>,
    ) {
        self.send(|at| Output::Levels { at, levels, timeouts });
    }

    pub(crate) fn print_holders(&mut self, holders: Vec<(LeaseName, Holder)>, current: bool) {
        self.send(|at| Output::Holders { at, holders, current });
    }

    pub(crate) fn print_detector(
        &mut self,
        target: NodeId,
        level: Option<f64>,
        reading: Option<DetectorReading>,
    ) {
        self.send(|at| Output::Detector { at, target, level, reading });
    }

    fn send(&mut self, line: impl FnOnce(Duration) -> Output) {
        let now = self.started.elapsed();
        let lagged = |lost| Output::Report(Line::new(now, Report::lagged(lost)));
        if self.lost > 0 && self.lines.try_send(lagged(self.lost)).is_ok() {
            self.lost = 0;
        }
        if self.lines.try_send(line(now)).is_err() {
            self.lost += 1;
        }
    }

    /// Waits until the output is closed.
    pub(crate) async fn closed(&self) {
        self.lines.closed().await;
    }

    /// Waits until all lines are written. Gives up after a while, since the reader may be stuck, or
    /// as soon as `interrupt` completes.
    pub(crate) async fn finish(self, interrupt: impl Future<Output = ()>) {
        drop(self.lines);
        tokio::select! {
            _ = self.written => {}
            () = interrupt => {}
            () = tokio::time::sleep(FINISH_MAX) => {}
        }
    }
}

fn reading_as_json(reading: &DetectorReading) -> serde_json::Value {
    json!({
        "opinion": Opinion::from(reading.opinion),
        "phi": reading.phi,
        "threshold": reading.threshold,
        "silence": reading.silence.as_secs_f64(),
        "timeout": reading.timeout.as_secs_f64(),
    })
}

fn holder_as_json((lease, holder): &(LeaseName, Holder)) -> serde_json::Value {
    json!({ "lease": lease, "node": holder.id(), "token": holder.token, "ended": holder.has_ended })
}

fn write_lines(mut lines: mpsc::Receiver<Output>, out: impl Write) -> io::Result<()> {
    let mut out = io::BufWriter::new(out);
    while let Some(line) = lines.blocking_recv() {
        let mut next = Some(line);
        while let Some(line) = next {
            match line {
                Output::Report(line) => serde_json::to_writer(&mut out, &line)?,
                Output::Write { at, write: leader::Write { cluster_id, token } } => {
                    let (t, id) = (at.as_secs_f64(), json!(cluster_id));
                    write!(
                        out,
                        r#"{{"t":{t:.6},"event":"write","cluster_id":{id},"token":{token}}}"#
                    )?;
                }
                Output::Names { at, event, members } => {
                    let t = at.as_secs_f64();
                    write!(out, r#"{{"t":{t:.6},"event":"{event}","members":"#)?;
                    serde_json::to_writer(&mut out, &members)?;
                    out.write_all(b"}")?;
                }
                Output::Levels { at, levels, timeouts } => {
                    let (t, levels, timeouts) = (at.as_secs_f64(), json!(levels), json!(timeouts));
                    write!(
                        out,
                        r#"{{"t":{t:.6},"event":"levels","levels":{levels},"timeouts":{timeouts}}}"#
                    )?;
                }
                Output::Holders { at, holders, current } => {
                    let (t, holders) = (at.as_secs_f64(), holders.iter().map(holder_as_json));
                    let holders = serde_json::Value::from_iter(holders);
                    write!(out, r#"{{"t":{t:.6},"event":"holders","holders":{holders},"#)?;
                    write!(out, r#""current":{current}}}"#)?;
                }
                Output::Detector { at, target, level, reading } => {
                    let (t, node) = (at.as_secs_f64(), json!(target));
                    let reading = json!(reading.as_ref().map(reading_as_json));
                    write!(out, r#"{{"t":{t:.6},"event":"detector","node":{node},"#)?;
                    write!(out, r#""reading":{reading},"suspicion_level":{}}}"#, json!(level))?;
                }
            }
            out.write_all(b"\n")?;
            next = lines.try_recv().ok();
        }
        out.flush()?;
    }
    Ok(())
}
