//! Shortens a list of events, so that frequent ones do not push out suspicions and verdicts.

/// Keeps the newest of `events`, which come oldest first, up to a total `size` of `room`.
///
/// Those that are not `important` get a third of the room, and what the others leave.
pub fn keep_newest<T>(
    events: &mut Vec<T>,
    room: usize,
    size: impl Fn(&T) -> usize,
    important: impl Fn(&T) -> bool,
) {
    let mut total: usize = events.iter().map(&size).sum();
    let mut others: usize = events.iter().filter(|event| !important(event)).map(&size).sum();
    events.retain(|event| {
        let is_dropped = total > room && others > room.div_ceil(3) && !important(event);
        if is_dropped {
            total -= size(event);
            others -= size(event);
        }
        !is_dropped
    });
    events.retain(|event| {
        let is_dropped = total > room;
        if is_dropped {
            total -= size(event);
        }
        !is_dropped
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn important_events_stay_and_leave_room_for_the_newest_others() {
        let kept = |events: &str| {
            let mut events: Vec<char> = events.chars().collect();
            keep_newest(&mut events, 6, |_| 1, char::is_ascii_uppercase);
            String::from_iter(events)
        };
        assert_eq!(kept("aBc"), "aBc");
        assert_eq!(kept("ABcdefghij"), "ABghij");
        assert_eq!(kept("ABCDEFghij"), "CDEFij");
        assert_eq!(kept("abcDEFGHIJ"), "EFGHIJ");
    }
}
