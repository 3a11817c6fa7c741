//! Shared by programs that write a report: the command line, to show in the report, and the exit
//! status.

use std::io::{self, Write as _};
use std::path::Path;
use std::process::ExitCode;

/// The exit status of a run: whether everything met its target, or an error if that is unknown.
pub fn exit_status(outcome: anyhow::Result<bool>) -> ExitCode {
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            // With standard error closed, the status alone has to tell.
            let _ = writeln!(io::stderr(), "error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// The command line as it can be typed again, without directories of this machine. `program` is the
/// options of `cargo run` that select it.
pub fn command_line(program: &str, arguments: impl Iterator<Item = String>) -> String {
    let mut text = format!("cargo run --release {program}");
    for (place, argument) in arguments.enumerate() {
        text.push_str(if place == 0 { " -- " } else { " " });
        let path = Path::new(&argument);
        match path.file_name() {
            Some(name) if path.has_root() => {
                text.push_str(&format!("…/{}", shell_word(&name.to_string_lossy())));
            }
            _ => text.push_str(&shell_word(&argument)),
        }
    }
    text
}

/// Quotes an argument for a POSIX shell. Characters that would end a code span in Markdown, or
/// control a terminal, are replaced.
pub(crate) fn shell_word(argument: &str) -> String {
    let printable =
        argument.replace(|character: char| character.is_control() || character == '`', "\u{fffd}");
    // Only a NUL cannot be quoted, and none is left.
    shlex::try_quote(&printable).unwrap_or_default().into_owned()
}

#[cfg(test)]
mod tests {
    use super::command_line;

    #[test]
    fn the_command_line_is_shown_without_machine_paths() {
        let arguments = ["--trace", "/home/me/a.csv", "--seed", "2"].map(String::from);
        let shown = command_line("-p benches --bin accuracy", arguments.into_iter());
        assert_eq!(
            shown,
            "cargo run --release -p benches --bin accuracy -- --trace …/a.csv --seed 2"
        );
    }

    #[test]
    fn a_shell_reads_each_argument_as_one_word() {
        for (argument, expected) in [
            ("foca, tuned", "'foca, tuned'"),
            ("/home/me/ping (1).log", "…/'ping (1).log'"),
            ("", "''"),
            ("a`\n\0", "'a\u{fffd}\u{fffd}\u{fffd}'"),
        ] {
            let shown = command_line("--bin x", [argument.to_owned()].into_iter());
            assert_eq!(shown, format!("cargo run --release --bin x -- {expected}"));
        }
    }
}
