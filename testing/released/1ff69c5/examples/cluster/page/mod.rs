//! Shows the cluster in a browser, as `gossipd` does, with buttons that break it.

mod order;
mod server;
#[cfg(all(test, unix))]
mod tests;
mod watched;

use std::io::{self, Write};
use std::time::{Duration, Instant};

use crate::fleet::{Heard, Printed};
use gossip::report::{Line, Report};

use crate::cluster::nodes::Nodes;
use server::Server;
use watched::Watched;

/// How often orders of the user are looked for.
const LOOK_EVERY: Duration = Duration::from_millis(20);
/// How often the nodes are asked for what events do not tell.
const ASK_EVERY: Duration = Duration::from_millis(500);
/// After an event they are asked sooner, once for all that happens together.
const ASK_SOON: Duration = Duration::from_millis(60);

/// Serves the page at a port of this machine, or at any free one if it is 0, until the user ends the program.
pub(crate) fn show(nodes: &mut Nodes, port: u16) -> anyhow::Result<()> {
    let server = Server::open(port)?;
    // If nobody reads standard output, the page is there all the same.
    _ = writeln!(io::stdout(), "open {} in a browser; Ctrl-C ends the cluster", server.address());
    run(nodes, &server)
}

/// Starts the nodes, and shows them until the time is over.
fn run(nodes: &mut Nodes, server: &Server) -> anyhow::Result<()> {
    for index in 0..nodes.len() {
        nodes.start(index)?;
    }
    let mut watched = Watched::new(nodes.len())?;
    let mut ask_at = Instant::now();
    loop {
        while let Some(order) = server.next_order() {
            watched.obey(nodes, order);
            ask_at = ask_at.min(Instant::now() + ASK_SOON);
        }
        if Instant::now() >= ask_at {
            // Nobody has to answer while nobody looks.
            if server.is_watched() {
                watched.ask(nodes);
            }
            ask_at = Instant::now() + ASK_EVERY;
        }
        let until = ask_at.min(Instant::now() + LOOK_EVERY);
        while let Some(Heard { at, by, what }) = nodes.hear(until)? {
            let report = match what {
                Printed::Line(line) => serde_json::from_str::<Line>(&line).map(|line| line.report).ok(),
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
            if matches!(report, Report::Members { .. }) && watched.seen_by(nodes) == by {
                // It was asked for the members last.
                server.publish(&watched.picture(nodes)?);
            } else if !is_answer {
                ask_at = ask_at.min(Instant::now() + ASK_SOON);
            }
        }
    }
}
