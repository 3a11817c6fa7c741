//! The command line: its commands, and the dispatch to them. Each command has its own arguments in
//! `command`.

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Arg, Args as _, CommandFactory as _, Parser, Subcommand};

use crate::args::Run;
use crate::command::{
    self, Shell, doctor, keys, lease, level, members, own, pool, store, voters, wait, watch, why,
};
use crate::failure::Failure;
use crate::settings::{Settings, with_variable};
use crate::{run, socket};

/// Runs a member of a gossip cluster (the agent), or sends commands to a running agent
///
/// DURATION is a number with a unit: us, ms, s, m or h.
#[derive(Debug, Parser)]
#[command(
    name = "gossipd",
    version,
    after_help = "Exit status: 0 success, 1 failure or a negative answer, 2 invalid arguments, 69 \
                  the agent is unavailable, 75 timed out."
)]
pub(crate) struct Args {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// What all commands understand.
#[derive(Debug, clap::Args)]
pub(crate) struct Common {
    /// Unix socket of the agent [default: /run/gossipd/api.sock, else
    /// $XDG_RUNTIME_DIR/gossipd/api.sock]
    #[arg(long, global = true, value_name = "PATH")]
    pub(crate) socket: Option<PathBuf>,
    /// Print JSON, for programs
    #[arg(long, global = true)]
    pub(crate) json: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Run a member of a cluster
    Run(Box<Run>),
    /// Print the settings of `run`, and where each value comes from
    Settings(Box<command::settings::Of>),
    /// List the members
    Members(members::Members),
    /// List the members that can receive requests, including this one. A member stays listed during
    /// a brief suspicion
    Pool(pool::Pool),
    /// Show which member of the pool owns a key. During a partition, each side chooses its own
    /// owner, so use a lease if there must be only one
    Place(pool::Place),
    /// Print the name of the member that holds a lease, to send requests there. Status 1 if the
    /// lease is free
    Holder(pool::Holder),
    /// Explain a node's state: its verdict, and who suspects it, since when and how strongly
    Why(why::Why),
    /// Remove a crashed member from a cluster without voters now, instead of after --forget-after.
    /// If it is alive, it rejoins
    Forget(members::Forget),
    /// Check seeds, addresses, store, voters, disk, CPU, clocks and keys, and say how to fix
    /// problems. Status 1 if there are any
    Doctor,
    /// Print events as they happen
    Watch(watch::Watch),
    /// Wait for a condition, for scripts
    Wait(wait::Wait),
    /// Run a command under a lease, or list, check and release leases
    #[command(subcommand)]
    Lease(lease::Lease),
    /// Show the health of the voters, or change them
    Voters(voters::Voters),
    /// Show whether this member can use its external store (--store), write the initial record, or
    /// take over from lost voters
    Store {
        #[command(subcommand)]
        command: Option<store::Store>,
    },
    /// Generate an encryption key, or show which members use which key
    #[command(subcommand)]
    Keys(keys::Keys),
    /// Change this member's metadata. With --data, changes survive a restart
    #[command(subcommand)]
    Meta(own::Meta),
    /// Write this member's key/value state, or read that of any member. A member's state does not
    /// survive its restart
    #[command(subcommand)]
    State(command::state::StateCommand),
    /// Set whether this member's application is ready for requests. Pools exclude the member while
    /// it is not ready
    SetReady(own::SetReady),
    /// Take this member out of all pools. It stays a member, and keeps its vote and its leases.
    /// Without --data, a reboot ends the drain
    Drain,
    /// End draining
    Undrain,
    /// Replace this member's seeds, until the agent restarts. No member is removed
    Seeds(own::SetSeeds),
    /// Announce that this member may stop responding for a while, so that it is not declared dead
    Pause(own::Pause),
    /// End a pause that was announced with `pause`
    Resume,
    /// Leave the cluster and stop the agent. Commands that hold leases on this host are stopped
    /// first
    Leave,
    /// Stop the agent for an upgrade, as SIGUSR2 does. Commands keep their leases if the next agent
    /// starts within a third of the lease length
    Handover,
    /// Tell the cluster that the process of a node on this host has ended, if its exit file proves
    /// that. For supervisors
    NotifyExit(command::exit::NotifyExit),
    /// Run a program that links the gossip library, and tell the cluster when it ends. Exits with
    /// the program's status or signal
    Wrap(command::exit::Wrap),
    /// Show the cluster version (not a suspicion level), and the members that prevent raising it
    Level {
        #[command(subcommand)]
        raise: Option<level::Level>,
    },
    /// Print a shell completion script
    Completions(command::help_files::Completions),
    /// Write a manual page for each command
    Man(command::help_files::Man),
}

/// The command line, with a variable for each option of `run`, and the host's name as that of the
/// member.
pub(crate) fn command() -> clap::Command {
    command_on(&rustix::system::uname().nodename().to_string_lossy())
}

/// For files that are installed on other hosts too.
fn command_on_any_host() -> clap::Command {
    command_on("HOSTNAME")
}

fn command_on(host: &str) -> clap::Command {
    let run = |command: clap::Command| {
        let named = |name: Arg| name.required(false).default_value(host.to_owned());
        // A wrapper script can override an option by repeating it.
        command.args_override_self(true).mut_arg("name", named).mut_args(with_variable)
    };
    // Without any options, this is a question to the agent.
    let settings = |command| {
        // clap leaves the group of a struct with a flattened field empty, but uses it to tell
        // whether any option was given.
        let options = Run::augment_args(clap::Command::new("run"));
        let command = run(command)
            .mut_group("Run", |group| group.args(options.get_arguments().map(Arg::get_id)));
        command.mut_arg("cluster", |cluster| cluster.required(false))
    };
    let command = Args::command().mut_arg("socket", with_variable);
    let store =
        |store: clap::Command| store.mut_subcommand("init", |init| init.mut_args(with_variable));
    command
        .mut_subcommand("run", run)
        .mut_subcommand("settings", settings)
        .mut_subcommand("store", store)
}

/// Does what the command line says, and returns the exit status.
pub(crate) fn dispatch(args: Args, settings: Settings) -> Result<ExitCode, Failure> {
    // One thread is enough, and idle ones have a cost. The member has its own.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let runtime = runtime.map_err(Failure::system("cannot start the tokio runtime"))?;
    runtime.block_on(async {
        let given = args.common.socket;
        if let Command::Run(run) = args.command {
            return run::run(&run, given, settings).await.map(|()| ExitCode::SUCCESS);
        }
        let shell = Shell { socket: socket::to_ask(given), json: args.common.json };
        match args.command {
            Command::Run(_) => {}
            Command::Settings(of) => of.run(&shell, settings).await?,
            Command::Members(members) => members.run(&shell).await?,
            Command::Pool(pool) => pool.run(&shell).await?,
            Command::Place(place) => place.run(&shell).await?,
            Command::Holder(holder) => holder.run(&shell).await?,
            Command::Why(why) => why.run(&shell).await?,
            Command::Forget(forget) => forget.run(&shell).await?,
            Command::Doctor => return doctor::run(&shell).await,
            Command::Watch(watch) => watch.run(&shell).await?,
            Command::Wait(wait) => wait.run(&shell).await?,
            Command::Lease(lease) => return lease.run(&shell).await,
            Command::Voters(voters) => voters.run(&shell).await?,
            Command::Store { command } => store::run(command, &shell).await?,
            Command::Keys(keys) => keys.run(&shell).await?,
            Command::Meta(meta) => meta.run(&shell).await?,
            Command::State(state) => state.run(&shell).await?,
            Command::SetReady(ready) => ready.run(&shell).await?,
            Command::Drain => own::drain(&shell).await?,
            Command::Undrain => own::undrain(&shell).await?,
            Command::Seeds(seeds) => seeds.run(&shell).await?,
            Command::Pause(pause) => pause.run(&shell).await?,
            Command::Resume => own::resume(&shell).await?,
            Command::Leave => command::leave::run(&shell).await?,
            Command::Handover => command::handover::run(&shell).await?,
            Command::NotifyExit(notify) => return notify.run(&shell),
            Command::Wrap(wrap) => return wrap.run(),
            Command::Level { raise } => level::run(raise, &shell).await?,
            Command::Completions(completions) => completions.run(command_on_any_host())?,
            Command::Man(man) => man.run(command_on_any_host())?,
        }
        Ok(ExitCode::SUCCESS)
    })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use clap::{Arg, Args as _, Command};

    use crate::args::StoreOptions;

    #[test]
    fn the_definitions_are_consistent() {
        super::command().debug_assert();
    }

    /// The code spans in the first column of a table of the manual.
    fn first_column(page: &str, header: &str) -> Vec<String> {
        let path = format!("{}/../docs/{page}", env!("CARGO_MANIFEST_DIR"));
        let page = std::fs::read_to_string(path).expect("the page exists");
        let table = page.split("\n\n").find(|block| block.starts_with(header)).expect("a table");
        let cells = table.lines().skip(2).filter_map(|row| row.split(" | ").next());
        cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)).map(str::to_owned).collect()
    }

    fn options(command: &Command) -> impl Iterator<Item = String> {
        let shown = command.get_arguments().filter(|arg| !arg.is_hide_set());
        shown.filter_map(Arg::get_long).map(|name| format!("--{name}"))
    }

    /// Adds each command below `path` as `lease hold`, and each option as `lease hold --wait`.
    fn list(path: &str, parent: &Command, all: &mut BTreeSet<String>) {
        for command in parent.get_subcommands().filter(|command| !command.is_hide_set()) {
            let path = format!("{path} {}", command.get_name()).trim_start().to_owned();
            // For these, the manual refers to `run --help`.
            if !["run", "settings", "store init"].contains(&path.as_str()) {
                all.extend(options(command).map(|option| format!("{path} {option}")));
            }
            list(&path, command, all);
            all.insert(path);
        }
    }

    #[test]
    fn the_manual_has_exactly_the_commands_and_their_options() {
        let mut defined = BTreeSet::new();
        list("", &super::command(), &mut defined);

        let mut documented = BTreeSet::new();
        let usages = ["reference/commands.md", "reference/lease-commands.md"]
            .map(|page| first_column(page, "| command |"));
        for usage in usages.concat() {
            // `wait ready\|quorum` are two commands, and `--all\|--past` two options.
            let usage =
                usage.replace("FILTER", "--meta --zone --include-unready").replace('\\', "");
            let words = usage.split([' ', '[', ']', '|', '=']).filter(|word| {
                word.contains(char::is_lowercase) && !["true", "false"].contains(word)
            });
            let (options, names): (Vec<_>, Vec<_>) = words.partition(|word| word.starts_with("--"));
            let (first, below) = names.split_first().expect("a command");
            documented.insert((*first).to_owned());
            documented.extend(below.iter().map(|name| format!("{first} {name}")));
            let owner = if below.len() > 1 { (*first).to_owned() } else { names.join(" ") };
            documented.extend(options.iter().map(|option| format!("{owner} {option}")));
        }
        let missing: Vec<_> = defined.difference(&documented).collect();
        let unknown: Vec<_> = documented.difference(&defined).collect();
        assert!(
            missing.is_empty() && unknown.is_empty(),
            "missing {missing:?}, unknown {unknown:?}"
        );
    }

    #[test]
    fn the_manual_has_the_options_of_stores() {
        let usages = first_column("how-to/stores.md", "| option of `gossipd run` |");
        let documented: BTreeSet<_> =
            usages.iter().filter_map(|usage| usage.split(' ').next()).map(str::to_owned).collect();
        let of_stores = options(&StoreOptions::augment_args(Command::new("run"))).collect();
        let of_run = options(super::command().find_subcommand("run").expect("it exists")).collect();
        assert!(documented.is_superset(&of_stores), "{documented:?} lacks some of {of_stores:?}");
        assert!(documented.is_subset(&of_run), "`run` lacks some of {documented:?}");
    }
}
