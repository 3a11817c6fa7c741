//! Lets a test say that this machine lacks what it needs.
//!
//! On a developer's machine such a test is skipped, with a notice. If the variable `CI` is set, it
//! fails instead, unless `MAY_SKIP` names what is missing, as in `MAY_SKIP=go,cgroup`.

use std::env;
use std::io::{self, Write as _};

/// Reports that `need` is missing. The caller then skips its test. `advice` says how to get it.
///
/// # Panics
///
/// `CI` is set, and `MAY_SKIP` does not name `need`.
#[track_caller]
pub fn missing(need: &str, advice: &str) {
    let variable = |name| env::var(name).unwrap_or_default();
    assert!(
        may_skip(need, &variable("CI"), &variable("MAY_SKIP")),
        "this test needs {need}. {advice} To skip it in CI, add {need} to MAY_SKIP."
    );
    // The test harness would hide `eprintln!`.
    _ = io::stderr().write_all(format!("\nSKIPPED: a test needs {need}. {advice}\n").as_bytes());
}

fn may_skip(need: &str, ci: &str, exceptions: &str) -> bool {
    ci.is_empty() || exceptions.split(',').any(|exception| exception.trim() == need)
}

#[cfg(test)]
mod tests {
    use super::may_skip;

    #[test]
    fn ci_skips_only_what_is_named() {
        assert!(may_skip("go", "", ""));
        assert!(may_skip("go", "true", "cgroup, go"));
        assert!(!may_skip("go", "true", ""));
        assert!(!may_skip("go", "true", "cargo"));
    }
}
