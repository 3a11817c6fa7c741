//! The released messages that name this program's options and commands. All other events have the
//! library's text and advice.

use gossip::Event;

/// The `message` of the line for an event.
pub(super) fn on(event: &Event) -> String {
    match event {
        Event::FoundersMissing { names } if names.is_empty() => {
            "the cluster has no voters yet, and this node was given none: start some nodes with \
             --voters, or look at the output of those that were"
                .to_owned()
        }
        Event::FoundersMissing { .. } => "start these nodes, each with --data and the same \
                                          --voters: no lease can be granted before all founders \
                                          have met"
            .to_owned(),
        Event::FoundersDiffer { theirs, ours, their_lease, our_lease, .. } => {
            to_founders(theirs == ours, their_lease.map(|theirs| theirs == *our_lease))
        }
        Event::LeaseLengthUnfit { problem, .. } => format!(
            "{problem}: change it for all nodes with the command lease, or restart this node with \
             its former --interval"
        ),
        _ => event.to_string(),
    }
}

/// Says how two lists of initial voters differ, and what to do about it. Whether the lease lengths
/// agree is not always known.
fn to_founders(same_names: bool, same_lease: Option<bool>) -> String {
    let differ = match (same_names, same_lease) {
        (false, _) => "the founders were given different --voters",
        (true, Some(false)) => "the founders were given different --lease",
        (true, Some(true)) => {
            "--voters and --lease agree, but a founder's data directory was replaced"
        }
        (true, None) => {
            "--voters agree, so --lease differs or a founder's data directory was replaced"
        }
    };
    format!(
        "{differ}: start all founders with the same --voters and --lease; if this message comes \
         again, start every founder once with --abandon-founding"
    )
}
