//! Prints the progress of a demo and the results of its checks.

use std::io::{self, Write};

/// Prints a line. Ignores a closed standard output, since the exit status still reports the result.
pub fn say(line: &str) {
    _ = writeln!(io::stdout(), "{line}");
}

/// Prints the result of each check and counts the failures.
#[derive(Debug, Default)]
pub struct Checks {
    failures: usize,
}

impl Checks {
    /// Prints what was checked, and whether the check passed.
    pub fn check(&mut self, what: &str, good: bool) {
        if good {
            say(&format!("  ✓ {what}"));
        } else {
            self.failures += 1;
            say(&format!("  ✗ FAILED: {what}"));
        }
    }

    /// Prints the summary line, and returns whether all checks passed.
    pub fn conclude(&self) -> bool {
        say(&match self.failures {
            0 => "\nall checks passed".to_owned(),
            1 => "\n1 check failed".to_owned(),
            n => format!("\n{n} checks failed"),
        });
        self.failures == 0
    }
}
