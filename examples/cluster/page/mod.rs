//! Shows the cluster in a browser with `gossipd`'s dashboard, plus buttons that inject faults and
//! charts of one link's detector.

mod chart;
mod holders;
mod order;
mod server;
#[cfg(all(test, unix))]
mod tests;
mod watched;

use std::io::{self, Write};
use std::time::{Duration, Instant};

use fleet::{Heard, Printed, State};
use gossip::report::{Line, Report};

use crate::event_log::is_warning;
use crate::levels;
use crate::nodes::Nodes;
use crate::storage::Request;
use server::Server;
use watched::Watched;

/// How often the main loop polls for the user's commands, and samples the detector that is drawn.
/// With the default settings, φ rises to the threshold in about ten such steps.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// How often the samples are sent to the browser.
const CHART_INTERVAL: Duration = Duration::from_millis(100);
/// How often the main loop queries the nodes for state that events do not carry.
const QUERY_INTERVAL: Duration = Duration::from_millis(500);
/// The shorter delay of the query after an event. One query covers a burst of events.
const QUERY_AFTER_EVENT: Duration = Duration::from_millis(60);

/// Serves the page on a local port, or on any free one if `port` is 0, until the user ends the
/// program.
pub(crate) fn show(nodes: &mut Nodes, port: u16) -> anyhow::Result<()> {
    let server = Server::open(port)?;
    // The page is served even if standard output is closed.
    _ = writeln!(io::stdout(), "open {} in a browser; Ctrl-C ends the cluster", server.address());
    run(nodes, &server, || false)
}

/// Starts the nodes, and shows them until the time limit, or until `is_over`.
fn run(nodes: &mut Nodes, server: &Server, is_over: impl Fn() -> bool) -> anyhow::Result<()> {
    for index in 0..nodes.len() {
        nodes.start(index)?;
    }
    let mut watched = Watched::new(nodes.plan())?;
    let (mut ask_at, mut chart_at) = (Instant::now(), Instant::now());
    while !is_over() {
        while let Some(order) = server.next_order() {
            watched.obey(nodes, order);
            ask_at = ask_at.min(Instant::now() + QUERY_AFTER_EVENT);
        }
        if Instant::now() >= ask_at {
            // Query the nodes only while a browser is connected.
            watched.choose_view(nodes);
            if server.is_watched() {
                watched.ask(nodes);
                // Without a running node, no reply will come.
                if nodes.state(watched.seen_by()) != State::Running {
                    server.publish_overview(&watched.picture(nodes)?);
                }
            }
            ask_at = Instant::now() + QUERY_INTERVAL;
        }
        if server.is_watched() {
            watched.chart().ask(nodes);
            if Instant::now() >= chart_at {
                server.publish_samples(&watched.chart().to_json(nodes.elapsed())?);
                chart_at = Instant::now() + CHART_INTERVAL;
            }
        }
        let until = ask_at.min(Instant::now() + POLL_INTERVAL);
        while let Some(Heard { at, by, what }) = nodes.hear(until)? {
            let report = match what {
                Printed::Line(line) if let Some(readings) = levels::parse(&line) => {
                    watched.set_levels(by, readings.levels);
                    None
                }
                Printed::Line(line) if let Some(holders) = holders::parse(&line) => {
                    watched.set_holders(by, holders);
                    None
                }
                Printed::Line(line) if let Some(request) = Request::parse(&line) => {
                    watched.write(at, by, &request);
                    None
                }
                Printed::Line(line) => match serde_json::from_str(&line) {
                    Ok(answer) => {
                        watched.chart().hear(at, by, answer);
                        None
                    }
                    Err(_) => serde_json::from_str::<Line>(&line).map(|line| line.report).ok(),
                },
                Printed::Complaint(line) if is_warning(&line) => None,
                Printed::Complaint(line) => {
                    _ = writeln!(io::stderr(), "{}: {}", Nodes::name(by), line.escape_debug());
                    None
                }
                Printed::End => {
                    watched.ended(by, at);
                    None
                }
            };
            let Some(report) = report else { continue };
            let is_answer = watched.hear(at, by, &report);
            if matches!(report, Report::Members { .. }) && watched.seen_by() == by {
                // The member list is the reply to the last query.
                server.publish_overview(&watched.picture(nodes)?);
            } else if !is_answer {
                ask_at = ask_at.min(Instant::now() + QUERY_AFTER_EVENT);
            }
        }
    }
    Ok(())
}
