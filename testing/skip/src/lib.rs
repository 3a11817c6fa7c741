//! Lets a test say that this machine lacks what it needs.
//!
//! Such a test is skipped, with a notice. With `REQUIRE_TOOLS=1` it fails instead, unless
//! `MAY_SKIP` names what is missing, as in `MAY_SKIP=go,cgroup`. The variable `CI` has no effect,
//! because other people's pipelines set it too.

#[cfg(target_os = "linux")]
pub mod kernel;

use std::env;
use std::io::{self, Write as _};
use std::net::{ToSocketAddrs as _, UdpSocket};

/// Reports that `need` is missing. The caller then skips its test. `advice` says how to get it.
///
/// # Panics
///
/// `REQUIRE_TOOLS` is 1, and `MAY_SKIP` does not name `need`.
#[track_caller]
pub fn missing(need: &str, advice: &str) {
    let variable = |name| env::var(name).unwrap_or_default();
    assert!(
        may_skip(need, &variable("REQUIRE_TOOLS"), &variable("MAY_SKIP")),
        "this test needs {need}. {advice} To skip it under REQUIRE_TOOLS=1, add {need} to \
         MAY_SKIP."
    );
    // The test harness would hide `eprintln!`.
    _ = io::stderr().write_all(format!("\nSKIPPED: a test needs {need}. {advice}\n").as_bytes());
}

/// Whether loopback has IPv6. If not, this calls [`missing`].
#[must_use]
#[track_caller]
pub fn has_ipv6() -> bool {
    let bound = UdpSocket::bind("[::1]:0");
    if let Err(error) = &bound {
        missing("ipv6", &format!("Enable it on loopback ({error})."));
    }
    bound.is_ok()
}

/// Loopback with port 0: for IPv4, and for IPv6 if [`has_ipv6`].
#[must_use]
#[track_caller]
pub fn loopback_addrs() -> &'static [&'static str] {
    if has_ipv6() { &["127.0.0.1:0", "[::1]:0"] } else { &["127.0.0.1:0"] }
}

/// Whether the resolver takes `127.1` for an address, which gives tests a name that needs no server.
/// If not, as on Windows, this calls [`missing`].
#[must_use]
#[track_caller]
pub fn resolves_short_addrs() -> bool {
    let resolves = "127.1:1".to_socket_addrs().is_ok();
    if !resolves {
        missing("short-addresses", "The resolver does not take 127.1 for 127.0.0.1.");
    }
    resolves
}

fn may_skip(need: &str, require_tools: &str, exceptions: &str) -> bool {
    require_tools != "1" || exceptions.split(',').any(|exception| exception.trim() == need)
}

#[cfg(test)]
mod tests {
    use super::may_skip;

    #[test]
    fn required_tools_are_skipped_only_if_named() {
        assert!(may_skip("go", "0", ""));
        assert!(may_skip("go", "", ""));
        assert!(may_skip("go", "1", "cgroup, go"));
        assert!(!may_skip("go", "1", ""));
        assert!(!may_skip("go", "1", "cargo"));
    }
}
