//! Replacing this process by the program of `wrap` or `lease hold`.

use std::io;
use std::os::unix::process::CommandExt as _;
use std::process::Command;

use rustix::io::Errno;

/// Becomes the program, and returns only if that fails. A script without `#!` is run by `/bin/sh`,
/// as POSIX asks of `execvp`. glibc does that itself, and musl does not.
pub(crate) fn exec(command: &mut Command) -> io::Error {
    let error = command.exec();
    if Errno::from_io_error(&error) == Some(Errno::NOEXEC) {
        // If there is no shell, the first error says more.
        _ = through_shell(command).exec();
    }
    error
}

/// The same command, started by the shell. That searches `PATH`, and reads a file that the kernel
/// refuses as a script.
fn through_shell(command: &Command) -> Command {
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", r#"exec "$0" "$@""#]).arg(command.get_program()).args(command.get_args());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => shell.env(name, value),
            None => shell.env_remove(name),
        };
    }
    shell
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shell_finds_a_script_and_passes_on_its_arguments_variables_and_process_id() {
        let dir = tempfile::tempdir().expect("a directory");
        // If this process wrote it, a child of another test could inherit the open file, which
        // could then not be executed.
        let write = r#"echo 'echo "$$|$1|$2|$SET|$HOME"' > "$0" && chmod +x "$0""#;
        let written = Command::new("sh").args(["-c", write]).arg(dir.path().join("a job")).status();
        assert!(written.expect("a shell").success());

        let mut command = Command::new("a job");
        command.args(["a b", "$c"]).env("PATH", dir.path()).env("SET", "d").env_remove("HOME");
        let child = through_shell(&command).stdout(std::process::Stdio::piped()).spawn();
        let child = child.expect("a shell");
        let expected = format!("{}|a b|$c|d|\n", child.id());
        assert_eq!(child.wait_with_output().expect("it ends").stdout, expected.as_bytes());
    }
}
