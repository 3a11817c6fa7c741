//! One node of a gossip cluster, for real hosts: events as JSON Lines on standard output, commands
//! on standard input.
//!
//! ```text
//! cargo run --example node -- --cluster demo --name n1 --bind 127.0.0.1:7001
//! cargo run --example node -- --cluster demo --name n2 --bind 127.0.0.1:7002 --seed 127.0.0.1:7001
//! ```
//!
//! `examples/src/node/README.md` describes the commands, and `docs/reference/events.md` the events.

mod advice;
mod args;
mod command;
mod host;
mod leader;
mod output;
mod pool;
#[cfg(test)]
mod session_tests;
#[cfg(test)]
mod tests;
mod writer;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;

use anyhow::Context;
use gossip::error::{NodeError, StopReason, Stopped};
use gossip::faults::LinkFaults;
use gossip::report::Report;
use gossip::{Event, Events, Node, NodeId};
use tokio::sync::{Mutex, mpsc};

pub use args::Args;
use command::Command;
use output::Printer;
use pool::PoolWatch;

/// Runs a node until it has left the cluster, or has to stop. Returns the exit status.
pub fn run(args: &Args) -> ExitCode {
    if let Err(error) = host::init_log(&args.log) {
        eprintln!("error: {error:#}");
        return ExitCode::from(2);
    }
    if args.exit_with_parent
        && let Err(error) = fleet::die_with_parent()
    {
        eprintln!("error: {error:#}");
        return ExitCode::FAILURE;
    }
    // The node has a thread of its own. One more is enough for the rest, and idle threads have a
    // cost.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let result = runtime
        .context("cannot start the tokio runtime")
        .and_then(|runtime| runtime.block_on(run_node(args)));
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

async fn run_node(args: &Args) -> anyhow::Result<()> {
    let mut signals = host::Signals::new()?;
    let faults = LinkFaults::new(u64::from(std::process::id()));
    let start = args.builder()?.faults(faults.clone()).start_on_thread();
    let node = tokio::select! {
        node = start => node?,
        () = signals.next() => return Ok(()),
    };
    let printer = Printer::start(std::io::stdout());
    let (write_sender, writes) = mpsc::channel(1);
    let inputs = Inputs {
        events: node.events(),
        writes,
        pool: if args.pool { Some(PoolWatch::start(&node).await?) } else { None },
        commands: host::read_lines(),
        commands_open: true,
        exit_with_commands: args.exit_with_parent,
    };
    if let Some(lease) = &args.lead {
        tokio::spawn(leader::lead(node.clone(), lease.to_string(), write_sender));
    }
    let (error_sender, errors) = mpsc::channel(16);
    let session = Session {
        node,
        faults,
        printer,
        opinions: args.opinions,
        workers: args.workers.then(Vec::new),
        write_to: args.write_to.clone(),
        writing: Arc::default(),
        error_sender,
        errors,
        quitting: false,
    };
    let reason = session.run(inputs, async || signals.next().await).await;
    match reason {
        StopReason::Left { .. } | StopReason::Shutdown => Ok(()),
        other => Err(Stopped(other).into()),
    }
}

/// A running node, and what it needs to talk to its user.
struct Session {
    node: Node,
    faults: LinkFaults,
    printer: Printer,
    /// Whether to print other nodes' opinions too.
    opinions: bool,
    /// With `--workers`, the names that were last printed.
    workers: Option<Vec<String>>,
    /// The socket to write to while this node holds a lease (`--write-to`).
    write_to: Option<PathBuf>,
    /// Locked while such a write is under way.
    writing: Arc<Mutex<()>>,
    /// Errors of background tasks, to be printed.
    error_sender: mpsc::Sender<String>,
    errors: mpsc::Receiver<String>,
    /// Whether the node has been told to stop without leaving.
    quitting: bool,
}

/// The inputs of a session, except signals.
struct Inputs {
    events: Events,
    writes: mpsc::Receiver<leader::Write>,
    pool: Option<PoolWatch>,
    commands: mpsc::Receiver<String>,
    commands_open: bool,
    /// Whether the node leaves when standard input ends.
    exit_with_commands: bool,
}

/// What the session does after an event.
enum Next {
    Continue,
    Leave,
    /// The node has stopped, or the user does not want to wait until it has left.
    Stop,
}

impl Session {
    /// Runs until the node has stopped, for whatever reason. `signal` returns each time the process
    /// is asked to end.
    async fn run(mut self, mut inputs: Inputs, mut signal: impl AsyncFnMut()) -> StopReason {
        let (mut leaving, mut leave_started) = (false, false);
        loop {
            let next = tokio::select! {
                next = self.step(&mut inputs, leaving) => next,
                // A signal interrupts the current step: the node may answer it only when its disk
                // does, and the disk may hang.
                () = signal() => if leaving { Next::Stop } else { Next::Leave },
            };
            match next {
                Next::Continue => {}
                Next::Leave => leaving = true,
                Next::Stop => break,
            }
            leaving |= self.quitting;
            if leaving && !leave_started {
                leave_started = true;
                if !self.quitting {
                    self.leave();
                }
            }
        }
        let reason = tokio::select! {
            reason = self.node.shutdown() => reason,
            // `shutdown` waits for the disk, which may hang. Giving up is safe: a write in progress
            // reaches the disk whole or not at all.
            () = signal() => StopReason::Shutdown,
        };
        self.printer.print(Report::stopped(self.node.id(), &reason));
        self.printer.finish(signal()).await;
        reason
    }

    /// Waits for the next event, change of the pool, command or error, and handles it.
    async fn step(&mut self, inputs: &mut Inputs, leaving: bool) -> Next {
        tokio::select! {
            event = inputs.events.next() => match event {
                Some(event) => {
                    self.on_event(event).await;
                    self.report_workers().await;
                }
                None => return Next::Stop,
            },
            line = inputs.commands.recv(), if inputs.commands_open => match line {
                Some(line) => self.on_line(&line).await,
                None => {
                    // A daemon's standard input is often closed from the start, so its end alone
                    // means nothing.
                    inputs.commands_open = false;
                    if inputs.exit_with_commands {
                        return Next::Leave;
                    }
                }
            },
            Some(names) = async { inputs.pool.as_mut()?.next().await } => {
                self.printer.print_names("pool", names);
            }
            Some(write) = inputs.writes.recv() => self.printer.print_write(write),
            Some(message) = self.errors.recv() => self.printer.print(Report::error(message)),
            // If the output is closed, the node leaves, as any filter in a pipe would end.
            () = self.printer.closed(), if !leaving => return Next::Leave,
        }
        Next::Continue
    }

    /// Stops the node in the background. The events end when this is done.
    fn quit(&mut self) {
        self.quitting = true;
        let node = self.node.clone();
        tokio::spawn(async move { node.shutdown().await });
    }

    /// Leaves the cluster in the background. The events end when this is done.
    fn leave(&self) {
        let (node, writing) = (self.node.clone(), self.writing.clone());
        tokio::spawn(async move {
            let _write_guard = writing.lock().await;
            node.leave().await
        });
    }

    /// Acquires a lease in the background and keeps it until it ends. Events report its state.
    fn acquire(&self, name: String) {
        let (node, error_sender) = (self.node.clone(), self.error_sender.clone());
        let (write_to, writing) = (self.write_to.clone(), self.writing.clone());
        tokio::spawn(async move {
            match node.acquire(name).await {
                Ok(lease) => {
                    if let Some(path) = write_to
                        && let Err(error) =
                            writer::write_while_held(&node, &lease, &path, &writing).await
                    {
                        _ = error_sender
                            .send(format!("--write-to {}: {error:#}", path.display()))
                            .await;
                    }
                    lease.expired().await;
                }
                // Events have reported these already.
                Err(
                    NodeError::Released { .. } | NodeError::Denied { .. } | NodeError::Stopped(_),
                ) => {}
                Err(error) => _ = error_sender.send(error.to_string()).await,
            }
        });
    }

    async fn on_line(&mut self, line: &str) {
        let result = match line.parse::<Command>() {
            Ok(command) => self.execute(command).await,
            Err(error) => Err(error),
        };
        if let Err(error) = result {
            self.printer.print(Report::error(format!("{error:#}")));
        }
    }

    async fn execute(&mut self, command: Command) -> anyhow::Result<()> {
        match command {
            Command::Members => {
                let members = self.node.members().await?;
                self.printer.print(Report::members(&members));
            }
            Command::Workers => {
                let workers = running_members(&self.node).await?;
                self.printer.print(Report::members(&workers));
            }
            Command::Levels => {
                let levels = self.levels().await?;
                let detectors = self.node.detectors().await?.into_iter();
                let timeouts = detectors.map(|(id, reading)| (id, reading.timeout.as_secs_f64()));
                self.printer.print_levels(levels, timeouts.collect());
            }
            Command::Suspicions => {
                let matrix = self.node.matrix().await?;
                self.printer.print(Report::suspicions(&matrix));
            }
            Command::Detector { target } => {
                let reading = self.node.detector(&target).await?;
                let level = self.node.suspicion_level(&target).await?.map(|level| level.value);
                self.printer.print_detector(target, level, reading);
            }
            Command::Counters => {
                let counters = self.node.counters().await?;
                self.printer.print(Report::counters(&counters));
            }
            Command::Set { key, value } => {
                self.node.set_metadata(key, value).await?;
                self.report_metadata(self.node.id().clone()).await;
            }
            Command::Remove { key } => {
                self.node.remove_metadata(key).await?;
                self.report_metadata(self.node.id().clone()).await;
            }
            Command::Tell { topic, body } => self.node.broadcast(&topic, body.as_bytes()).await?,
            Command::Pause { max } => self.node.announce_pause(max).await?,
            Command::Resume => self.node.resume().await?,
            Command::View => {
                let view = self.node.view().await?.context(
                    "there is no view yet: the first one needs all nodes of --voters to be running",
                )?;
                self.printer.print(Report::view(&view));
            }
            Command::Holders => {
                let was_current = self.node.has_current_view();
                let mut holders = Vec::new();
                if let Some(view) = self.node.view().await? {
                    for (lease, ..) in view.leases() {
                        let holder = self.node.holder(lease.as_str()).await?;
                        holders.extend(holder.map(|holder| (lease.clone(), holder)));
                    }
                }
                self.printer.print_holders(holders, was_current && self.node.has_current_view());
            }
            Command::Votes => match self.node.voter_health().await? {
                Some(votes) => self.printer.print(Report::votes(&votes)),
                None => self.printer.print(Report::error("there are no voters yet")),
            },
            Command::Keys => match self.node.keys().await? {
                Some(keys) => self.printer.print(Report::keys(&keys)),
                None => {
                    self.printer
                        .print(Report::error("this node has no keys: start it with --keys"));
                }
            },
            Command::Clocks => {
                let clock = self.node.clock();
                let members = clock.members().await?;
                self.printer.print(Report::clocks(&clock, &members));
            }
            Command::Standing => {
                let epoch = self.node.view().await?.map(|view| view.epoch());
                let (standing, storage) = (self.node.quorum_status(), self.node.storage());
                self.printer.print(Report::standing(self.node.id(), standing, epoch, storage));
            }
            Command::Acquire { lease } => self.acquire(lease),
            Command::Release { lease } => {
                let _write_guard = self.writing.lock().await;
                anyhow::ensure!(
                    self.node.release(&lease).await?,
                    "this node neither holds nor asks for lease \"{lease}\""
                );
            }
            Command::Voters { names } => self.node.change_voters(&names).await?,
            Command::Lease { length } => self.node.change_lease_length(length).await?,
            Command::Level => match self.node.cluster_version().await? {
                Some(level) => self.printer.print(Report::level(&level)),
                None => self.printer.print(Report::error("there are no voters yet")),
            },
            Command::RaiseLevel => self.node.raise_cluster_version().await?,
            Command::Fault(fault) => {
                fault.apply(&self.faults);
                self.printer.print(Report::fault(fault.to_string()));
            }
            Command::Help => self.printer.print(Report::help(Command::HELP)),
            Command::Leave => self.leave(),
            Command::Quit => self.quit(),
            Command::Nothing => {}
        }
        Ok(())
    }

    /// The suspicion levels of the members, and of the dead.
    async fn levels(&self) -> Result<BTreeMap<NodeId, f64>, Stopped> {
        let mut levels = self.node.suspicion_levels().await?;
        if let Some(view) = self.node.view().await? {
            for id in view.departed() {
                levels.extend(self.node.suspicion_level(id).await?.map(|it| (id.clone(), it)));
            }
        }
        Ok(levels.into_iter().map(|(id, level)| (id, level.value)).collect())
    }

    async fn on_event(&mut self, event: Event) {
        match event {
            Event::Ready => {
                let members = self.node.members().await.map_or(0, |m| m.len());
                self.printer.print(Report::ready(self.node.id(), members));
            }
            Event::Updated { id } => self.report_metadata(id).await,
            Event::Opinion { ref observer, .. } | Event::SuspicionReason { ref observer, .. }
                if observer != self.node.id() && !self.opinions => {}
            Event::Started { incarnation } => {
                let (id, addr) = (self.node.id(), self.node.addr());
                self.printer.print(Report::started(id, incarnation, addr, std::process::id()));
            }
            event => {
                if let Some(report) = Report::of(self.node.id(), &event, advice::on) {
                    self.printer.print(report);
                }
            }
        }
    }

    async fn report_workers(&mut self) {
        let Some(printed) = &mut self.workers else { return };
        let Ok(workers) = running_members(&self.node).await else { return };
        let names = Vec::from_iter(workers.iter().map(|it| it.record.identity.id.to_string()));
        if *printed != names {
            printed.clone_from(&names);
            self.printer.print_names("workers", names);
        }
    }

    async fn report_metadata(&mut self, id: NodeId) {
        if let Ok(Some(member)) = self.node.member(&id).await {
            self.printer.print(Report::metadata(&member));
        }
    }
}

/// The other members that are running and not suspected. Unlike a pool, this has no hold time.
async fn running_members(node: &Node) -> Result<Vec<gossip::Member>, Stopped> {
    let mut members = node.members().await?;
    members.retain(|member| member.takes_work() && member.record.identity.id != *node.id());
    Ok(members)
}
