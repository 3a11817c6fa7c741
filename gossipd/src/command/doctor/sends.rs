//! Whether the agent's datagrams leave the host.

use gossip::report::Counters;

use super::finding::Finding;
use super::input::AgentState;

const CHECK: &str = "sends";
/// The counters cover the agent's whole run. Below this share of all datagrams, a past fault is
/// only noted.
const FAILED_SHARE_MAX: f64 = 0.01;

pub(super) fn check(state: &AgentState) -> Finding {
    judge(&state.counters, state.setting("socket-buffer").unwrap_or("4194304"))
}

fn judge(&Counters { sent, send_errors, sends_throttled, .. }: &Counters, buffer: &str) -> Finding {
    let raise = format!(
        "run `sysctl net.core.wmem_max={buffer}` or raise --socket-buffer, and restart the agent"
    );
    if send_errors > 0 {
        let message = format!(
            "the system refused to send {send_errors} of {sent} datagrams: `gossip.send_failed` \
             in the log has the address and the reason. Check routes and firewall rules; if the \
             buffer was full, {raise}"
        );
        let often = send_errors as f64 > FAILED_SHARE_MAX * sent as f64;
        if often { Finding::wrong(CHECK, message) } else { Finding::note(CHECK, message) }
    } else if sends_throttled > 0 {
        let message = format!(
            "{sends_throttled} datagrams for silent hosts were dropped to keep room in the send \
             buffer: {raise}"
        );
        Finding::note(CHECK, message)
    } else {
        Finding::good(CHECK, "the system accepted every datagram")
    }
}

#[cfg(test)]
mod tests {
    use super::super::finding::Severity;
    use super::*;

    #[test]
    fn only_frequent_errors_are_wrong() {
        for (errors, throttled, state) in [
            (0, 0, Severity::Good),
            (0, 500, Severity::Note),
            (10, 0, Severity::Note),
            (11, 500, Severity::Wrong),
        ] {
            let mut counters = Counters::default();
            (counters.sent, counters.send_errors, counters.sends_throttled) =
                (1000, errors, throttled);
            assert_eq!(judge(&counters, "4096").state, state, "{counters:?}");
        }
    }
}
