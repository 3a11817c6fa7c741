//! `gossipd completions` and `gossipd man`: files that follow from the definitions of the commands.
//! Neither needs an agent.

use std::path::{Path, PathBuf};
use std::{fs, io};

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
        let mut commands = commands.disable_help_subcommand(true);
        commands.build();
        fs::create_dir_all(&self.dir)
            .and_then(|()| write_pages(&commands, &self.dir))
            .map_err(Failure::system(format!("cannot write pages to {}", self.dir.display())))
    }
}

/// Writes the page of a command, and those of its subcommands.
fn write_pages(command: &clap::Command, dir: &Path) -> io::Result<()> {
    for subcommand in command.get_subcommands().filter(|subcommand| !subcommand.is_hide_set()) {
        write_pages(subcommand, dir)?;
    }
    let man = clap_mangen::Man::new(command.clone());
    let mut page = Vec::new();
    man.render(&mut page)?;
    let mut page = String::from_utf8_lossy(&page).into_owned();
    // The generator leaves out the `--` that must precede such an argument. The argument's first
    // mention is in the synopsis.
    let last = command.get_positionals().find(|argument| argument.is_last_set());
    if let Some([name]) = last.and_then(clap::Arg::get_value_names) {
        let argument = format!(r"<\fI{name}\fR>");
        page = page.replacen(&argument, &format!(r"\fB\-\-\fR {argument}"), 1);
    }
    fs::write(dir.join(man.get_filename()), page)
}
