//! Writes the headline, which describes the state of the cluster in a few sentences.

use gossip::NodeId;
use gossip::report::{QuorumStatus, Storage, VoterCondition};

use crate::collector::Collector;
use crate::overview::{Sentence, Severity, State, Summary};
use crate::phrase::Phrase;

#[derive(Debug, Default)]
struct Writer(Vec<(Severity, Sentence)>);

impl Writer {
    fn push(&mut self, mood: Severity, text: Phrase) {
        self.0.push((mood, Sentence { text, at: None }));
    }

    /// Adds a sentence about `nodes`, if there are any, with the singular or the plural predicate.
    fn about(&mut self, mood: Severity, nodes: &[&NodeId], singular: &str, plural: &str) {
        if !nodes.is_empty() {
            self.push(
                mood,
                Phrase::default().names(nodes).say(if nodes.len() == 1 {
                    singular
                } else {
                    plural
                }),
            );
        }
    }
}

impl Summary {
    /// Summarises the members, each given with its state, the number of observers that suspect it,
    /// and the time of its end, if this node has seen that.
    pub(crate) fn of(
        collector: &Collector,
        members: &[(&NodeId, State, usize, Option<f64>)],
        others: usize,
    ) -> Self {
        if collector.stopped {
            let own = Phrase::default().name(&collector.own);
            let text = own.say(" has stopped, so this page is out of date");
            return Self { mood: Severity::Bad, sentences: vec![Sentence { text, at: None }] };
        }
        let mut writer = Writer::default();
        own_problems(&mut writer, collector);
        store_problems(&mut writer, collector);
        voter_problems(&mut writer, collector);
        let in_state = |state: State| -> Vec<&NodeId> {
            members.iter().filter(|(_, of, ..)| *of == state).map(|(node, ..)| *node).collect()
        };
        writer.about(
            Severity::Uneasy,
            &in_state(State::Suspended),
            " is suspended",
            " are suspended",
        );
        match members.iter().find(|(_, state, ..)| *state == State::Suspected) {
            Some((node, _, by @ 1.., _)) if in_state(State::Suspected).len() == 1 => {
                let by = if *by == 1 { "one member".to_owned() } else { format!("{by} members") };
                let text = Phrase::default().name(node).say(&format!(" is suspected by {by}"));
                writer.push(Severity::Uneasy, text);
            }
            _ => writer.about(
                Severity::Uneasy,
                &in_state(State::Suspected),
                " is suspected",
                " are suspected",
            ),
        }
        for (state, mood, verb) in
            [(State::Dead, Severity::Uneasy, " died"), (State::Left, Severity::Well, " left")]
        {
            writer.about(mood, &in_state(state), verb, verb);
            let ends = members.iter().filter(|(_, of, ..)| *of == state).filter_map(|(.., at)| *at);
            if let (Some(last), Some((_, sentence))) = (ends.reduce(f64::max), writer.0.last_mut())
            {
                sentence.at = Some(last);
            }
        }
        writer.about(
            Severity::Well,
            &in_state(State::Pausing),
            " has announced a pause",
            " have announced a pause",
        );
        writer.about(
            Severity::Well,
            &in_state(State::Undecided),
            " has no verdict yet",
            " have no verdict yet",
        );
        let wrong: Vec<&NodeId> = collector.wrong_clocks.iter().collect();
        writer.about(Severity::Uneasy, &wrong, " has a wrong clock", " have wrong clocks");
        let well = others + in_state(State::Alive).len() + in_state(State::Heard).len();
        writer.push(Severity::Well, Phrase::default().say(&count_well(well, writer.0.is_empty())));
        // The sort is stable, so sentences of equal severity keep this order.
        writer.0.sort_by_key(|(mood, _)| std::cmp::Reverse(*mood));
        let mood = writer.0.first().map_or(Severity::Well, |(mood, _)| *mood);
        Self { mood, sentences: writer.0.into_iter().map(|(_, sentence)| sentence).collect() }
    }
}

fn count_well(well: usize, all: bool) -> String {
    match (well, all) {
        (0, _) => "no member is known to be healthy".to_owned(),
        (1, true) => "this node is the only member, and is healthy".to_owned(),
        (1, false) => "one member is healthy".to_owned(),
        (_, true) => format!("all {well} members are healthy"),
        (_, false) => format!("{well} members are healthy"),
    }
}

/// Adds the problems of the reporting node.
fn own_problems(writer: &mut Writer, collector: &Collector) {
    let own = || Phrase::default().name(&collector.own);
    match collector.standing {
        Some(QuorumStatus::Isolated) => {
            writer.push(
                Severity::Bad,
                own().say(" has lost the majority of the voters: it cannot hold leases"),
            );
        }
        Some(QuorumStatus::Evicted) => {
            writer.push(Severity::Bad, own().say(" was declared dead: it cannot hold leases"));
        }
        _ => {}
    }
    if collector.storage == Some(Storage::Failed) {
        writer.push(Severity::Bad, own().say(" has a failing disk: free some space or replace it"));
    }
}

/// Adds the problems of the external store.
fn store_problems(writer: &mut Writer, collector: &Collector) {
    let Some(store) = &collector.store else { return };
    if let Some(error) = &store.error {
        let outlook = match store.vouches_for {
            Some(left) if !left.is_zero() => {
                format!(", and stops renewing leases in {} s", left.as_secs())
            }
            _ => String::new(),
        };
        let text = Phrase::default()
            .name(&collector.own)
            .say(&format!(" cannot use the store{outlook}: {error}"));
        writer.push(Severity::Bad, text);
    }
    if let Some(takeover) = &store.takeover {
        let cause = if takeover.record_lost {
            " found the record in the store missing or rolled back"
        } else {
            " hears no majority of the voters"
        };
        let outlook = match takeover.remaining {
            Some(left) => format!(", so a member takes over in {} s", left.as_secs()),
            None => ", and waits for an operator to order a takeover".to_owned(),
        };
        writer.push(Severity::Bad, Phrase::default().name(&takeover.by).say(cause).say(&outlook));
    }
}

/// Adds the problems of the voters.
fn voter_problems(writer: &mut Writer, collector: &Collector) {
    let Some(votes) = &collector.votes else {
        match &collector.founders_missing[..] {
            _ if collector.founders_differ && collector.view.is_none() => {
                let text =
                    "nothing can be decided, since the initial voters have different settings";
                writer.push(Severity::Uneasy, Phrase::default().say(text));
            }
            [] if collector.view.is_none() => {
                writer.push(
                    Severity::Well,
                    Phrase::default().say("there are no voters, so there are no verdicts"),
                );
            }
            [] => {}
            missing => {
                let text = Phrase::default().say("nothing can be decided until ").names(missing);
                writer.push(
                    Severity::Uneasy,
                    text.say(if missing.len() == 1 { " has started" } else { " have started" }),
                );
            }
        }
        return;
    };
    let unhealthy: Vec<&NodeId> = votes
        .voters
        .iter()
        .filter(|voter| voter.condition != VoterCondition::Well)
        .map(|voter| &voter.node)
        .collect();
    let text = Phrase::default();
    if votes.lost {
        writer.push(
            Severity::Bad,
            text.say(
                "nothing can be decided any more: a majority of the voters have lost their storage",
            ),
        );
    } else if votes.may_fail.is_none() {
        // The voters may still be deciding beyond a partition.
        let text = text.name(&collector.own).say(" hears too few healthy voters for a decision");
        let text = match collector.store {
            Some(_) => text,
            None => text.say(": reconnect or bring back ").names(&unhealthy),
        };
        writer.push(Severity::Bad, text);
    } else if votes.may_fail == Some(0) && !unhealthy.is_empty() {
        writer.push(
            Severity::Uneasy,
            text.say("no other voter may fail before ").names(&unhealthy).say(
                if unhealthy.len() == 1 { " is back or replaced" } else { " are back or replaced" },
            ),
        );
    }
}
