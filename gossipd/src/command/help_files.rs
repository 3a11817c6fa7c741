//! `gossipd completions` and `gossipd man`: files that follow from the definitions of the commands.
//! Neither needs an agent.

use std::fs;
use std::path::PathBuf;

use crate::failure::Failure;
use crate::print;

#[derive(Debug, clap::Args)]
pub(crate) struct Completions {
    /// The shell
    shell: clap_complete::Shell,
}

#[derive(Debug, clap::Args)]
pub(crate) struct Man {
    /// The directory to write to, such as /usr/local/share/man/man1
    dir: PathBuf,
}

impl Completions {
    pub(crate) fn run(&self, mut commands: clap::Command) -> Result<(), Failure> {
        // The generator would panic if standard output were closed.
        let mut script = Vec::new();
        clap_complete::generate(self.shell, &mut commands, "gossipd", &mut script);
        print::bytes(&script)
    }
}

impl Man {
    pub(crate) fn run(&self, commands: clap::Command) -> Result<(), Failure> {
        fs::create_dir_all(&self.dir)
            .and_then(|()| clap_mangen::generate_to(commands, &self.dir))
            .map_err(Failure::system(format!("cannot write pages to {}", self.dir.display())))
    }
}
