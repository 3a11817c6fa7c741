//! Which members should vote (K7): a pure function of the members and their zones and hosts.

use std::collections::BTreeMap;

use crate::core::types::identity::NodeId;

/// A healthy member that is willing to vote.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Candidate<'a> {
    pub(crate) name: &'a NodeId,
    pub(crate) zone: Option<&'a str>,
    pub(crate) host: Option<&'a str>,
    /// Whether it is a voter now.
    pub(crate) votes: bool,
}

/// The best voters among the candidates: five, three or one, but at least `at_least`. `None` if
/// there are too few candidates.
///
/// Three are better than five if only the three survive the loss of any one zone, or of any one
/// host.
pub(crate) fn choose<'a>(
    candidates: &[Candidate<'a>],
    at_least: usize,
) -> Option<Vec<Candidate<'a>>> {
    let most = [5, 3, 1].into_iter().find(|&count| count <= candidates.len())?.max(at_least);
    let chosen = pick(candidates, most)?;
    if most == 5
        && at_least <= 3
        && let Some(three) = pick(candidates, 3)
        && survives(&three) > survives(&chosen)
    {
        return Some(three);
    }
    Some(chosen)
}

/// Picks one candidate after another: from the zone with the fewest picks, then the host with the
/// fewest, then a current voter, then by name. The current voters stay unless that spreads them
/// better.
fn pick<'a>(candidates: &[Candidate<'a>], count: usize) -> Option<Vec<Candidate<'a>>> {
    let mut chosen: Vec<Candidate<'a>> = Vec::new();
    while chosen.len() < count {
        let others =
            candidates.iter().filter(|candidate| chosen.iter().all(|c| c.name != candidate.name));
        let best = others.min_by_key(|candidate| {
            let in_zone = chosen.iter().filter(|c| c.zone == candidate.zone).count();
            let on_host =
                chosen.iter().filter(|c| c.host.is_some() && c.host == candidate.host).count();
            (in_zone, on_host, !candidate.votes, candidate.name)
        });
        chosen.push(*best?);
    }
    // A reconfiguration is only worth its cost if it improves the spread.
    let current: Vec<_> = candidates.iter().filter(|candidate| candidate.votes).copied().collect();
    Some(if current.len() == count && crowding(&current) <= crowding(&chosen) {
        current
    } else {
        chosen
    })
}

/// How many voters are in each zone, and on each host.
fn counts(voters: &[Candidate<'_>]) -> [Vec<usize>; 2] {
    let mut zones = BTreeMap::new();
    let mut hosts = BTreeMap::new();
    for voter in voters {
        *zones.entry(voter.zone).or_insert(0) += 1;
        // A voter that names no host counts as being alone on one.
        *hosts.entry(voter.host.ok_or(voter.name)).or_insert(0) += 1;
    }
    [zones.into_values().collect(), hosts.into_values().collect()]
}

/// A measure that is lowest for an even spread, over zones and over hosts.
fn crowding(voters: &[Candidate<'_>]) -> [usize; 2] {
    counts(voters).map(|counts| counts.iter().map(|count| count * count).sum())
}

/// Whether a majority remains after the loss of any one zone, and of any one host.
fn survives(voters: &[Candidate<'_>]) -> [bool; 2] {
    counts(voters).map(|counts| counts.iter().all(|count| 2 * count < voters.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each member is `name/zone/host`, with a `*` in front if it votes. Returns the chosen names,
    /// sorted.
    fn chosen(members: &str, at_least: usize) -> Option<String> {
        let fields: Vec<Vec<&str>> =
            members.split_whitespace().map(|m| m.split('/').collect()).collect();
        let name =
            |fields: &Vec<&str>| NodeId::new(fields[0].trim_start_matches('*')).expect("a name");
        let names: Vec<NodeId> = fields.iter().map(name).collect();
        let candidates = fields.iter().zip(&names).map(|(fields, name)| Candidate {
            name,
            zone: fields.get(1).copied(),
            host: fields.get(2).copied(),
            votes: fields[0].starts_with('*'),
        });
        let voters = choose(&candidates.collect::<Vec<_>>(), at_least)?;
        let mut names: Vec<_> = voters.iter().map(|voter| voter.name.as_str()).collect();
        names.sort_unstable();
        Some(names.concat())
    }

    #[test]
    fn the_number_of_voters_is_five_three_or_one() {
        assert_eq!(chosen("", 1), None);
        assert_eq!(chosen("a *b", 1).as_deref(), Some("b"));
        assert_eq!(chosen("a b c *d", 1).as_deref(), Some("abd"));
        assert_eq!(chosen("a b c d e *f", 1).as_deref(), Some("abcdf"));
    }

    #[test]
    fn a_minimum_is_kept_or_nothing_is_chosen() {
        assert_eq!(chosen("*a *b", 3), None);
        assert_eq!(chosen("*a *b *c d", 4).as_deref(), Some("abcd"));
    }

    #[test]
    fn voters_are_spread_over_zones_and_then_hosts() {
        assert_eq!(chosen("*a/1 *b/1 *c/2 d/3", 1).as_deref(), Some("acd"));
        assert_eq!(chosen("*a/1/x *b/1/x *c/1/y d/1/z", 1).as_deref(), Some("acd"));
        assert_eq!(chosen("a/1 b/1 c/1 d/2 e/2 f/2 g/3", 1).as_deref(), Some("abdeg"));
    }

    #[test]
    fn voters_that_are_spread_as_well_as_possible_stay() {
        assert_eq!(chosen("a/1 *b/1 *c/2 *d/3", 1).as_deref(), Some("bcd"));
        assert_eq!(chosen("a/1 b/1 *c/1 *d/2 *e/2 *f/3 *g/3", 1).as_deref(), Some("cdefg"));
    }

    #[test]
    fn three_voters_are_preferred_if_five_would_have_a_majority_in_one_zone() {
        assert_eq!(chosen("a/1 b/1 c/1 d/2 e/3", 1).as_deref(), Some("ade"));
        assert_eq!(chosen("a/1 b/1 c/1 d/2 e/2", 1).as_deref(), Some("abcde"));
    }
}
