//! Parses what serf's log says about members:
//! `2026/11/28 05:37:54 [INFO] serf: EventMemberJoin: n3 10.77.0.3`.
//!
//! The library writes these lines when it emits an event. The agent passes events on to scripts and
//! over RPC only when no further event of the same kind has come for a second. So these lines are
//! earlier.

/// An event about a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Event<'a> {
    Up(&'a str),
    /// The member has failed.
    Down(&'a str),
    /// The member has left on purpose.
    Left(&'a str),
}

/// Parses a line. `None` for all other lines, for example about changed tags.
pub(crate) fn parse(line: &str) -> Option<Event<'_>> {
    let (_, text) = line.split_once(" serf: Event")?;
    let (kind, rest) = text.split_once(": ")?;
    let name = rest.split_whitespace().next()?;
    match kind {
        "MemberJoin" => Some(Event::Up(name)),
        "MemberFailed" => Some(Event::Down(name)),
        // The second form is for a member that was considered failed before its leave notice
        // arrived.
        "MemberLeave" | "MemberLeave (forced)" => Some(Event::Left(name)),
        _ => None,
    }
}

/// Whether the agent is now part of the cluster. If it never gets there, the lines before this one
/// say why.
pub(crate) fn is_running(line: &str) -> bool {
    line.contains("Serf agent running!")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_of_members_are_understood_and_nothing_else() {
        let line = |text: &str| format!("    2026/11/28 05:37:54 [INFO] {text}");
        assert_eq!(parse(&line("serf: EventMemberJoin: n3 10.77.0.3")), Some(Event::Up("n3")));
        assert_eq!(parse(&line("serf: EventMemberFailed: n3 10.77.0.3")), Some(Event::Down("n3")));
        assert_eq!(
            parse(&line("serf: EventMemberLeave: n12 10.77.0.12")),
            Some(Event::Left("n12"))
        );
        assert_eq!(
            parse(&line("serf: EventMemberLeave (forced): n2 10.77.0.2")),
            Some(Event::Left("n2"))
        );
        for text in [
            "serf: EventMemberUpdate: n3",
            "agent: Received event: member-failed",
            "memberlist: Suspect n3 has failed, no acks received",
            "serf: attempting reconnect to n3 10.77.0.3:7946",
        ] {
            assert_eq!(parse(&line(text)), None, "{text}");
        }
        assert!(is_running("==> Serf agent running!") && !is_running("==> Starting Serf agent..."));
    }
}
