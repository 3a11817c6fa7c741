//! The command line. Each command has its own arguments in `command`.

mod run;
pub(crate) mod value;

use std::path::PathBuf;

use clap::{Parser, Subcommand};

pub(crate) use run::Run;

use crate::command::{keys, lease, members, own, settings, voters, wait, watch, why};

/// A member of a gossip cluster, and the commands that ask it
///
/// DURATION is a number with a unit: us, ms, s, m or h.
#[derive(Debug, Parser)]
#[command(
    name = "gossipd",
    version,
    after_help = "Exit status: 0 done, 1 no or failed, 2 wrong arguments, 69 the agent could not be asked, 75 out of time."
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
    /// Unix socket of the agent [default: /run/gossipd/api.sock, else $XDG_RUNTIME_DIR/gossipd/api.sock]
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
    /// Print what `run` goes by, and where each value comes from
    Settings(Box<settings::Of>),
    /// List the members
    Members(members::Members),
    /// Explain what is thought of a node and what was decided about it: who suspects it, since when and how strongly
    Why(why::Why),
    /// Look for what is wrong, and say what to do about it: seeds, voters, disk, processor, clocks, keys. Status 1 if anything is
    Doctor,
    /// Print events as they happen
    Watch(watch::Watch),
    /// Wait until something is so, for scripts
    Wait(wait::Wait),
    /// Hold a lease, or see who does
    #[command(subcommand)]
    Lease(lease::Lease),
    /// Show how the voters are, or name other ones
    Voters(voters::Voters),
    /// Make a key for the cluster, or see who uses which
    #[command(subcommand)]
    Keys(keys::Keys),
    /// Change what this member tells the others of itself
    #[command(subcommand)]
    Meta(own::Meta),
    /// Tell the others that this member will be silent on purpose
    Pause(own::Pause),
    /// End such a pause
    Resume,
    /// Leave the cluster, and end the agent. Commands that hold leases here are ended first
    Leave,
    /// Show who keeps the voters from relying on this release
    Level {
        #[command(subcommand)]
        raise: Option<voters::Level>,
    },
}
